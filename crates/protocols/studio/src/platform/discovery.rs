//! Service discovery: telling each caller which of a part's machines it may use.
//!
//! Its health checks are not sent as messages, which would add events to every healthy run. Only a
//! fault can change their result, so each fault is passed on to the callers after a delay.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Span, Time, World};

use super::{Autoscaler, Instance};
use crate::Machine;
use crate::design::Kind;
use crate::machine::{Members, Signal};
use crate::plan::Plan;

/// How long it takes to notice that a machine has gone, or has come back.
const DETECTION_DELAY: Span = Span::from_secs(1);

#[derive(Clone)]
pub(super) struct Discovery {
    /// Each machine that chooses among a part's machines, with its connection to that part.
    callers: Vec<(NodeId, usize)>,
    /// For each entry of `callers`, the machines that are believed to answer it.
    healthy: Vec<Members>,
    /// Future values of `healthy`, each with the time at which it takes effect.
    pending: VecDeque<(Time, Vec<Members>)>,
}

impl Discovery {
    pub fn new(plan: &Plan) -> Self {
        let mut callers = Vec::new();
        for (index, connection) in plan.design.connections.iter().enumerate() {
            if plan.links[index].listed.is_some() {
                let nodes = plan.parts[connection.from].nodes();
                callers.extend(nodes.map(|node| (node, index)));
            }
        }
        Self {
            healthy: vec![Members::ALL; callers.len()],
            callers,
            pending: VecDeque::new(),
        }
    }

    pub fn next_time(&self) -> Option<Time> {
        self.pending.front().map(|(due, _)| *due)
    }

    pub fn check_health(&mut self, world: &World<Machine>) {
        if self.callers.is_empty() {
            return;
        }
        let plan = world.config();
        let network = world.network();
        let check = |&(caller, connection): &(NodeId, usize)| {
            let target = plan.target(connection);
            match plan.kind_of(caller) {
                // Balancers and queues detect failures themselves, with health checks and
                // heartbeats.
                Kind::Balancer | Kind::Queue => Members::ALL,
                _ => Members::from_predicate(target.nodes().len(), &|index| {
                    let node = target.node(index);
                    world.is_up(node)
                        && !network.is_cut(caller, node)
                        && !network.is_cut(node, caller)
                }),
            }
        };
        let due = world.now() + DETECTION_DELAY;
        self.pending.retain(|(other, _)| *other != due);
        self.pending
            .push_back((due, self.callers.iter().map(check).collect()));
    }

    /// Brings every running caller's list up to date.
    pub fn publish(&mut self, world: &mut World<Machine>, autoscalers: &[Autoscaler]) {
        if self.next_time() == Some(world.now())
            && let Some((_, healthy)) = self.pending.pop_front()
        {
            self.healthy = healthy;
        }
        for (&(caller, connection), healthy) in self.callers.iter().zip(&self.healthy) {
            let part = world.config().links[connection].to;
            let count = world.config().parts[part].nodes().len();
            let scaler = autoscalers.iter().find(|scaler| scaler.part == part);
            let serving = Members::from_predicate(count, &|index| {
                scaler.is_none_or(|scaler| scaler.instances[index] == Instance::Serving)
            });
            let members = serving.preferring(*healthy);
            if world.is_up(caller) && world.node(caller).listed(connection) != members {
                let signal = Signal::Listed {
                    connection,
                    members,
                };
                world.command(caller, signal);
            }
        }
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.callers[..]) + (1 + self.pending.len()) * size_of_val(&self.healthy[..])
    }
}
