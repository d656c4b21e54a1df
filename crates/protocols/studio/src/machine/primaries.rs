//! How a caller keeps track of a database's primary, from its announcements alone.

use faultline_sim::{NodeId, Span, Time};

use super::Context;
use crate::message::Message;
use crate::plan::PartPlan;

/// The primary that a caller last heard from. Parts other than databases announce nothing, so for
/// them this stays the first machine.
#[derive(Clone)]
pub(super) struct KnownPrimary {
    pub node: NodeId,
    epoch: u32,
    last_heard: Time,
    /// A bit for each replica that may be read from.
    readers: u64,
    last_reader: u32,
}

impl KnownPrimary {
    pub fn new(node: NodeId) -> Self {
        Self {
            node,
            epoch: 0,
            last_heard: Time::ZERO,
            readers: 0,
            last_reader: 0,
        }
    }

    /// Each readable replica in turn, or the primary if there is none.
    pub fn next_reader(&mut self, database: &PartPlan) -> NodeId {
        if self.readers == 0 {
            return self.node;
        }
        let next = self.last_reader + 1;
        self.last_reader = (next + self.readers.rotate_right(next).trailing_zeros()) % u64::BITS;
        database.node(self.last_reader as usize)
    }
}

impl Context<'_, '_> {
    /// The known primary of a machine's database, and that database's detection delay.
    fn known_primary(&mut self, machine: NodeId) -> Option<(&mut KnownPrimary, Span)> {
        let plan = self.plan;
        let part = self.plan.part_of(machine);
        let lane = self
            .lanes
            .iter_mut()
            .find(|lane| plan.links[lane.connection].to == part)?;
        Some((&mut lane.primary, plan.parts[part].database?.failover_after))
    }

    pub(super) fn find_primaries(&mut self) {
        for index in 0..self.lanes.len() {
            self.lanes[index].primary.last_heard = self.out.clock();
            let target = self.plan.target(self.lanes[index].connection);
            for node in target.nodes().filter(|_| target.database.is_some()) {
                self.send(node, Message::FindPrimary);
            }
        }
    }

    pub(super) fn learn_primary(&mut self, node: NodeId, epoch: u32, readers: u64) {
        let last_heard = self.out.clock();
        // Accept a lower epoch once the known primary has long been silent, because epochs start
        // again if disks are lost.
        if let Some((known, delay)) = self.known_primary(node)
            && (epoch >= known.epoch || last_heard.since(known.last_heard) > delay * 2)
        {
            *known = KnownPrimary {
                node,
                epoch,
                last_heard,
                readers,
                ..*known
            };
        }
    }

    /// Acts as a witness for a database's only replica, and votes for it if this caller has not
    /// heard from the primary either.
    pub(super) fn witness(&mut self, candidate: NodeId, epoch: u32) {
        let now = self.out.clock();
        if let Some((known, delay)) = self.known_primary(candidate)
            && (known.node == candidate || now.since(known.last_heard) * 2 > delay)
        {
            self.send(
                candidate,
                Message::Vote {
                    epoch,
                    in_sync: false,
                },
            );
        }
    }
}
