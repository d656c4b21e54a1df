//! A load balancer with health checks.

use faultline_load::service::policy::{Picker, Worker};
use faultline_runtime::NodeState;
use faultline_sim::NodeId;

use super::Behaviour;
use crate::design::settings;
use crate::event::Notice;
use crate::machine::{Call, Context, Members, Signal, Timer};
use crate::message::{Failure, Message};
use crate::plan::{PartPlan, Plan};

#[derive(Clone)]
pub(crate) struct Balancer {
    settings: settings::Balancer,
    picker: Picker,
    healthy: Vec<Worker>,
    unhealthy: Vec<Worker>,
    /// The instances that their autoscaler does not have in service.
    spare: Vec<Worker>,
    /// How many checks each instance in service has been sent since it last answered one.
    unanswered: Vec<(NodeId, u32)>,
    /// By part index, the balancer's connection to that part, if it has one.
    connections: Vec<Option<usize>>,
}

impl Balancer {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let design = &plan.design;
        let values = &plan.design.parts[part].settings;
        let instances = design
            .outgoing(part)
            .flat_map(|connection| plan.target(connection).nodes());
        let mut balancer = Self {
            settings: settings::Balancer::read(values),
            picker: Picker::new(values.read("policy")),
            healthy: Vec::new(),
            unhealthy: Vec::new(),
            spare: instances.map(|node| Worker::new(node, 1.0)).collect(),
            unanswered: Vec::new(),
            connections: (0..plan.parts.len())
                .map(|to| design.connection(part, to))
                .collect(),
        };
        for connection in design.outgoing(part) {
            let members = plan.links[connection].listed.unwrap_or(Members::ALL);
            balancer.register(plan.target(connection), members);
        }
        balancer
    }

    /// Puts the instances of a service that are in `members` into use, and stops using its others.
    fn register(&mut self, service: &PartPlan, members: Members) {
        for (index, node) in service.nodes().enumerate() {
            if !members.contains(index) {
                transfer(node, &mut self.healthy, &mut self.spare);
                transfer(node, &mut self.unhealthy, &mut self.spare);
                self.unanswered.retain(|(other, _)| *other != node);
            } else if transfer(node, &mut self.spare, &mut self.healthy) {
                self.unanswered.push((node, 0));
            }
        }
    }

    pub fn avoids(&self, node: NodeId) -> bool {
        self.unhealthy.iter().any(|worker| worker.node == node)
    }

    fn check_health(&mut self, cx: &mut Context) {
        for (node, unanswered) in &mut self.unanswered {
            if *unanswered >= self.settings.unhealthy_after
                && transfer(*node, &mut self.healthy, &mut self.unhealthy)
            {
                cx.notice(Notice::Unhealthy(*node));
            }
            *unanswered += 1;
            cx.send(*node, Message::Probe);
        }
        cx.out
            .set_timer(Timer::HealthCheck, self.settings.check_interval);
    }
}

/// Moves an instance between two lists, if it is in the first.
fn transfer(node: NodeId, from: &mut Vec<Worker>, to: &mut Vec<Worker>) -> bool {
    let index = from.iter().position(|worker| worker.node == node);
    to.extend(index.map(|index| from.remove(index)));
    index.is_some()
}

impl Behaviour for Balancer {
    fn on_start(&mut self, cx: &mut Context) {
        if self.settings.health_checks {
            self.check_health(cx);
        }
    }

    fn dispatch(&mut self, call: Call, cx: &mut Context) {
        if self.settings.policy == settings::Policy::Adaptive {
            for worker in &mut self.healthy {
                worker.fade(cx.out.clock());
            }
        }
        let Some(mut index) = self.picker.pick(&self.healthy, cx.out.random()) else {
            return cx.refuse(call.task, Failure::Unavailable);
        };
        // A retry avoids the instance that has just failed it.
        if call.retries > 0 && self.healthy[index].node == call.to {
            index = (index + 1) % self.healthy.len();
        }
        self.healthy[index].active += 1;
        let node = self.healthy[index].node;
        let connection = self.connections[cx.plan.part_of(node)].unwrap_or(call.connection);
        cx.call_machine(node, Call { connection, ..call });
    }

    /// A hedge stays on its connection, and prefers another instance with little to do.
    fn hedge_receiver(&mut self, call: &Call, cx: &mut Context) -> Option<NodeId> {
        let service = cx.plan.part_of(call.to);
        let candidates = self
            .healthy
            .iter_mut()
            .filter(|worker| cx.plan.part_of(worker.node) == service);
        let worker = candidates
            .min_by_key(|worker| (worker.node == call.to, worker.active, worker.node < call.to))?;
        worker.active += 1;
        Some(worker.node)
    }

    fn on_attempt_ended(&mut self, call: &Call, cx: &mut Context) {
        let mut workers = self
            .healthy
            .iter_mut()
            .chain(&mut self.unhealthy)
            .chain(&mut self.spare);
        if let Some(worker) = workers.find(|worker| worker.node == call.to) {
            worker.end_call(cx.out.clock().since(call.sent), cx.out.clock());
        }
    }

    fn on_message(&mut self, from: NodeId, _healthy: Message, cx: &mut Context) {
        if let Some((_, unanswered)) = self.unanswered.iter_mut().find(|(node, _)| *node == from) {
            *unanswered = 0;
        }
        if transfer(from, &mut self.unhealthy, &mut self.healthy) {
            cx.notice(Notice::Recovered(from));
        }
    }

    fn on_signal(&mut self, signal: Signal, cx: &mut Context) {
        if let Signal::Listed {
            connection,
            members,
        } = signal
        {
            self.register(cx.plan.target(connection), members);
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context) {
        self.check_health(cx);
    }

    fn inspect(&self, plan: &Plan, into: &mut NodeState) {
        for (health, workers) in [("healthy", &self.healthy), ("unhealthy", &self.unhealthy)] {
            for worker in workers {
                into.state(
                    &plan.name(worker.node),
                    &format_args!("{health}, {} in progress", worker.active),
                );
            }
        }
    }

    fn size_bytes(&self) -> usize {
        (self.unanswered.len() + self.spare.len()) * size_of::<(Worker, NodeId, u32)>()
    }
}
