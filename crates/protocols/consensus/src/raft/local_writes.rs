//! Tracks the outcome of the writes that users make directly at a node.
//!
//! The client retries its writes until they are committed, but nobody retries a direct write, so it
//! can be lost. A deposed leader cannot tell whether that happened, but this recorder can, because
//! it sees every log.

use faultline_sim::{NodeId, Time, World};
use faultline_view::Label;

use super::log::{Entry, EntryId, Update};
use super::process::Node;
use super::state_machine::Request;
use super::{most_applied, servers};

/// The writes that users have made directly at a node, the oldest first.
#[derive(Clone, Default)]
pub struct LocalWrites {
    all: Vec<LocalWrite>,
    /// How many of them have no outcome yet.
    undecided: usize,
}

#[derive(Clone)]
pub struct LocalWrite {
    pub at: Time,
    pub node: NodeId,
    pub text: Label,
    pub outcome: WriteOutcome,
    /// Its entry and its request number, once it is in a log.
    logged_as: Option<(EntryId, u32)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum WriteOutcome {
    Uncommitted,
    Committed,
    Overwritten {
        at: Time,
        /// How many public messages had been committed by then.
        after_texts: usize,
    },
}

impl LocalWrites {
    pub fn begin(&mut self, at: Time, node: NodeId, text: Label) {
        self.undecided += 1;
        self.all.push(LocalWrite {
            at,
            node,
            text,
            outcome: WriteOutcome::Uncommitted,
            logged_as: None,
        });
    }

    pub fn newest_first(&self) -> impl DoubleEndedIterator<Item = &LocalWrite> {
        self.all.iter().rev()
    }

    pub fn observe(&mut self, world: &World<Node>) {
        if self.undecided == 0 {
            return;
        }
        for index in 0..self.all.len() {
            if self.all[index].outcome != WriteOutcome::Uncommitted {
                continue;
            }
            if self.all[index].logged_as.is_none() {
                self.all[index].logged_as = self.find(&self.all[index], world);
            }
            let write = &mut self.all[index];
            write.outcome = write.outcome_in(world);
            self.undecided -= usize::from(write.outcome != WriteOutcome::Uncommitted);
        }
    }

    /// Looks for a write among the latest entries of every log. It may be in another node's log,
    /// because a paused node handles the write only when it resumes, and may then forward it to a
    /// new leader.
    fn find(&self, write: &LocalWrite, world: &World<Node>) -> Option<(EntryId, u32)> {
        servers(world).find_map(|(id, _)| {
            let log = &world.disk(id).log;
            let indices = (1..=log.last().index).rev().take(self.undecided);
            let unclaimed = indices.filter_map(|index| {
                let number = write.number_in(log.entry(index)?)?;
                let claims = |other: &LocalWrite| {
                    other.node == write.node
                        && other
                            .logged_as
                            .is_some_and(|(_, claimed)| claimed == number)
                };
                (!self.all.iter().any(claims)).then_some((log.id_at(index)?, number))
            });
            unclaimed.min()
        })
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}

impl LocalWrite {
    /// The index at which it was appended, if it has been.
    pub fn index(&self) -> Option<u32> {
        Some(self.logged_as?.0.index)
    }

    /// The request number of an entry that has this text from this node.
    fn number_in(&self, entry: &Entry) -> Option<u32> {
        match &entry.update {
            Update::Request {
                client,
                number,
                request: Request::Say { text },
            } if *client == self.node && *text == self.text => Some(*number),
            _ => None,
        }
    }

    /// Determines whether the write is committed, lost or still open. Being overwritten in one log
    /// is not enough to lose it, since another node may still have the entry and become the leader.
    /// It is lost only once a conflicting entry is also committed.
    fn outcome_in(&self, world: &World<Node>) -> WriteOutcome {
        let Some((id, number)) = self.logged_as else {
            return WriteOutcome::Uncommitted;
        };
        let holds = |node: NodeId| {
            let entry = world.disk(node).log.entry(id.index);
            entry.and_then(|entry| self.number_in(entry)) == Some(number)
        };
        let mut is_ruled_out = false;
        for (node, server) in servers(world) {
            let log = &world.disk(node).log;
            if server.commit_index < id.index {
                // Terms never decrease along a log, so a committed entry of a later term at an
                // earlier index rules out this write.
                let last = log.id_at(server.commit_index);
                is_ruled_out |= last.is_some_and(|last| last.term > id.term);
            } else if holds(node)
                || log.entry(id.index).is_none()
                    && server.state_machine.response(self.node, number).is_some()
            {
                return WriteOutcome::Committed;
            } else {
                is_ruled_out = true;
            }
        }
        if !is_ruled_out || holds(self.node) {
            return WriteOutcome::Uncommitted;
        }
        WriteOutcome::Overwritten {
            at: world.now(),
            after_texts: most_applied(world)
                .map_or(0, |(_, server)| server.state_machine.texts.len()),
        }
    }
}
