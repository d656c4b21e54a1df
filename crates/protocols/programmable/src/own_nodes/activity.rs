//! Recent activity, for the results and the list of events.

use std::rc::Rc;

use faultline_runtime::{Curve, Latest};
use faultline_sim::{NodeId, Time, World};

use super::OwnNodes;
use super::hub::HubDetector;
use super::knowledge::Knowledge;
use super::replicas::Replicas;
use crate::host::judge::Judge;
use crate::host::message::Body;
use crate::host::process::{Line, Node};
use crate::host::settings::Settings;
use crate::host::workload::Workload;

/// The largest cluster in which each node and client gets a lane.
pub const LANES_MAX: usize = 8;

/// Searching the nodes' state for values is slow, so it is done once in this many nanoseconds.
const SAMPLE_INTERVAL_NS: u64 = 50_000_000;

#[derive(Clone, Debug)]
pub struct Message {
    pub from: NodeId,
    pub to: NodeId,
    pub body: Body,
    pub arrived: Option<Time>,
}

#[derive(Clone, Debug, Default)]
pub struct Activity {
    /// The latest messages. They are not kept for a large cluster with clients, whose views do not
    /// show them.
    pub messages: Latest<Message>,
    /// The acknowledged values of a broadcast, or the acknowledged total of a counter.
    pub acknowledged: Curve,
    /// How many of a broadcast's acknowledged values every node has.
    pub everywhere: Curve,
    /// How many messages the nodes of a broadcast have sent each other.
    pub traffic: Curve,
    /// Whether the program has ever set a timer.
    pub has_timers: bool,
    pub was_partitioned: bool,
    pub hub_detector: HubDetector,
}

impl Activity {
    pub fn observe(&mut self, world: &World<Node<OwnNodes>>, judge: &Judge, replicas: &Replicas) {
        let now = world.now();
        let sample = |time: Time| time.as_nanos() / SAMPLE_INTERVAL_NS;
        match world.config().workload {
            Workload::GCounter => self.acknowledged.record(now, replicas.added as f64),
            // Sample after the last event of each interval, so that a change does not have to wait
            // for a later event to be recorded.
            Workload::Broadcast if world.next_time().map(sample) != Some(sample(now)) => {
                let missing = Knowledge::in_world(world, replicas)
                    .missing(replicas)
                    .count();
                let total = replicas.acknowledged().count();
                self.everywhere.record(now, (total - missing) as f64);
                self.acknowledged.record(now, total as f64);
                self.traffic.record(now, judge.server_messages as f64);
            }
            _ => {}
        }
        self.was_partitioned |= world.network().is_partitioned();
        let has_timer =
            |node: &Node<_>| matches!(node, Node::Server(server) if !server.timers.is_empty());
        self.has_timers = self.has_timers || world.nodes().iter().any(has_timer);
    }

    pub fn record(&mut self, now: Time, node: NodeId, line: &Line, settings: &Settings) {
        if let Line::Sent(to, _) = line
            && node.max(*to).0 < settings.nodes
        {
            self.hub_detector.record(node, *to);
        }
        match line {
            Line::Sent(to, body)
                if settings.nodes as usize <= LANES_MAX || settings.clients == 0 =>
            {
                let message = Message {
                    from: node,
                    to: *to,
                    body: body.clone(),
                    arrived: None,
                };
                self.messages.record(now, message);
            }
            Line::Received(from, body) => {
                let is_match = |message: &&mut Message| {
                    (message.from, message.to) == (*from, node)
                        && message.arrived.is_none()
                        && Rc::ptr_eq(&message.body.0, &body.0)
                };
                if let Some(message) = self.messages.latest_mut().find(is_match) {
                    message.arrived = Some(now);
                }
            }
            _ => {}
        }
    }
}
