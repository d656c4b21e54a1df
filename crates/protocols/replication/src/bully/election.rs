//! The steps of the latest election, in order, as the nodes' logs report them.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Status, Time, World};

use super::log::Line;
use super::process::Node;

/// Only this many of the latest steps are kept.
const STEPS_MAX: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    Election,
    Ok,
    Coordinator,
    /// The leader did not answer a ping in time.
    PingTimeout,
    /// No higher node answered in time.
    OkTimeout,
    /// A higher node answered, but none announced itself in time.
    CoordinatorTimeout,
}

/// One step of an election: a timeout, an Election or Coordinator message sent to several nodes, or
/// all the OKs that answer one Election.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    pub at: Time,
    pub kind: Kind,
    /// The node that sends or times out; for OKs, the node that receives them.
    pub node: NodeId,
    /// The recipients or, for OKs, the senders, as a bit mask of node indexes.
    peers: u16,
    /// The peers whose message is dropped or goes to a crashed node.
    lost: u16,
}

impl Step {
    /// The recipients or, for OKs, the senders, each with whether its message is lost.
    pub fn peers(self) -> impl Iterator<Item = (NodeId, bool)> + Clone {
        let peers = (0..u16::BITS).filter(move |bit| self.peers >> bit & 1 == 1);
        peers.map(move |bit| (NodeId(bit), self.lost >> bit & 1 == 1))
    }
}

#[derive(Clone, Debug, Default)]
pub struct LatestElection {
    pub steps: VecDeque<Step>,
    /// How many Election, OK and Coordinator messages this election has taken.
    pub sent: [u32; 3],
    /// The messages of all elections so far.
    pub total_sent: u64,
}

impl LatestElection {
    pub fn clear(&mut self) {
        self.steps.clear();
        self.sent = [0; 3];
    }

    pub fn record(&mut self, world: &World<Node>, node: NodeId, line: Line) {
        let higher = || (node.0 + 1..world.node_count()).map(NodeId);
        match line {
            Line::ChallengedBy(challenger) => {
                self.add(world, Kind::Ok, challenger, &mut [node].into_iter())
            }
            Line::Starts if higher().next().is_some() => {
                self.add(world, Kind::Election, node, &mut higher())
            }
            Line::Leads => {
                if higher().next().is_some() {
                    self.add(world, Kind::OkTimeout, node, &mut [].into_iter());
                }
                let mut others = world.ids().filter(|other| *other != node);
                self.add(world, Kind::Coordinator, node, &mut others);
            }
            Line::Restarts => self.add(world, Kind::CoordinatorTimeout, node, &mut [].into_iter()),
            Line::LeaderIsDown(_) => self.add(world, Kind::PingTimeout, node, &mut [].into_iter()),
            _ => {}
        }
    }

    fn add(
        &mut self,
        world: &World<Node>,
        kind: Kind,
        node: NodeId,
        peers: &mut dyn Iterator<Item = NodeId>,
    ) {
        let at = world.now();
        // An election is over once a winner's announcement has been followed by a long silence.
        let silence = world.config().timeout.max(world.config().latency * 3);
        let is_over = |last: &Step| last.kind == Kind::Coordinator && at.since(last.at) > silence;
        if self.steps.back().is_some_and(is_over) {
            self.clear();
        }
        let mut step = Step {
            at,
            kind,
            node,
            peers: 0,
            lost: 0,
        };
        for peer in peers {
            let (from, to, counter) = match kind {
                Kind::Election => (node, peer, 0),
                Kind::Ok => (peer, node, 1),
                _ => (node, peer, 2),
            };
            self.sent[counter] += 1;
            self.total_sent += 1;
            step.peers |= 1 << peer.0;
            step.lost |= u16::from(!is_in_flight(world, from, to)) << peer.0;
        }
        let previous = self
            .steps
            .iter_mut()
            .rev()
            .find(|earlier| earlier.node == node);
        match previous.filter(|previous| {
            kind == Kind::Ok && previous.kind == kind && previous.peers & step.peers == 0
        }) {
            Some(previous) => {
                previous.peers |= step.peers;
                previous.lost |= step.lost;
            }
            None => self.steps.push_back(step),
        }
        if self.steps.len() > STEPS_MAX {
            self.steps.pop_front();
        }
    }
}

/// Whether an election message that `from` has just sent to `to` is in flight and can arrive.
fn is_in_flight(world: &World<Node>, from: NodeId, to: NodeId) -> bool {
    world.status(to) != Some(Status::Down)
        && world.in_flight().any(|flight| {
            (flight.from, flight.to, flight.sent) == (from, to, world.now())
                && !flight.message.is_ping()
        })
}
