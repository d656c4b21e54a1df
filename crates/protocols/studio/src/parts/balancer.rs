//! A load balancer with health checks.

use faultline_design::settings;
use faultline_load::service::policy::{Picker, Worker};
use faultline_runtime::NodeState;
use faultline_sim::NodeId;

use super::Behaviour;
use crate::event::Notice;
use crate::machine::{Call, Context, Timer};
use crate::message::{Failure, Message};
use crate::plan::Plan;

#[derive(Clone)]
pub(crate) struct Balancer {
    settings: settings::Balancer,
    picker: Picker,
    healthy: Vec<Worker>,
    unhealthy: Vec<Worker>,
    /// How many checks each instance has been sent since it last answered one.
    unanswered: Vec<(NodeId, u32)>,
}

impl Balancer {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let values = &plan.design.parts[part].settings;
        let instances = plan.parts[part]
            .next
            .into_iter()
            .flat_map(|next| plan.target(next).nodes());
        Self {
            settings: settings::Balancer::read(values),
            picker: Picker::new(values.read("policy")),
            healthy: instances
                .clone()
                .map(|node| Worker::new(node, 1.0))
                .collect(),
            unhealthy: Vec::new(),
            unanswered: instances.map(|node| (node, 0)).collect(),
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
        cx.call_machine(self.healthy[index].node, call);
    }

    fn on_attempt_ended(&mut self, call: &Call, cx: &mut Context) {
        let mut workers = self.healthy.iter_mut().chain(&mut self.unhealthy);
        if let Some(worker) = workers.find(|worker| worker.node == call.to) {
            worker.end_call(cx.out.clock().since(call.sent), cx.out.clock());
        }
    }

    fn on_message(&mut self, from: NodeId, _healthy: Message, cx: &mut Context) {
        let index = cx.plan.parts[cx.plan.part_of(from)].index_of(from);
        self.unanswered[index].1 = 0;
        if transfer(from, &mut self.unhealthy, &mut self.healthy) {
            cx.notice(Notice::Recovered(from));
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
        self.unanswered.len() * size_of::<(Worker, NodeId, u32)>()
    }
}
