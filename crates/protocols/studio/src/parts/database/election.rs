//! Failover: choosing a new primary, and fencing off the old one.
//!
//! Each epoch belongs to one machine. A machine votes only for a log that is as up to date as its
//! own, and then refuses earlier epochs, so an old primary can confirm no synchronous write.
//!
//! A candidate needs the votes of all machines, or of a majority that is *in sync*. A machine that
//! has lost its disk is not in sync until it has caught up.
//!
//! With two machines, a majority would need both, so pairs have their own rule: at most one of the
//! two is in sync, and that one may take over alone. Usually it is the replica, without which no
//! synchronous write is confirmed. It first asks the callers whether they have also lost contact
//! with the primary, in case it is the one that is cut off. It then confirms writes alone, and
//! hands the in-sync status to the other machine once that has caught up.

use faultline_sim::{NodeId, Span};

use super::replication::Primary;
use super::{Database, Role, heartbeat_period, migration};
use crate::design::settings;
use crate::event::Notice;
use crate::machine::Context;
use crate::message::{Change, LogEnd, Message};

#[derive(Clone, Default)]
pub(super) struct Replica {
    pub primary: Option<NodeId>,
    /// How long this replica has not heard from a primary. The time is counted in heartbeats, so a
    /// replica does not blame the primary for its own pause.
    silence: Span,
    /// If this replica is a candidate, each voter and whether that voter is in sync.
    votes: Vec<(NodeId, bool)>,
}

/// The first epoch after `known` that belongs to this machine.
fn next_epoch(known: u32, cx: &Context) -> u32 {
    let count = cx.own_part().nodes().len() as u32;
    let index = cx.own_part().index_of(cx.out.me()) as u32;
    known + 1 + (index + count - known % count) % count
}

impl Replica {
    pub fn following(primary: NodeId) -> Self {
        Self {
            primary: Some(primary),
            ..Self::default()
        }
    }

    /// Handles a candidate's request for a vote.
    pub fn on_vote_request(
        &mut self,
        candidate: NodeId,
        epoch: u32,
        end: LogEnd,
        settings: &settings::Database,
        cx: &mut Context,
    ) {
        let store = cx.store();
        let has_primary = self.primary.is_some_and(|node| node != candidate)
            && self.silence * 2 < settings.failover_after;
        // Without failover, replicas follow the first machine even if it has lost its disk.
        if has_primary || settings.failover && end < store.end() {
            return;
        }
        // Break a tie between candidates by epoch. If they voted for each other, both would have to
        // start again.
        if !self.votes.is_empty() && end == store.end() && epoch < next_epoch(store.epoch, cx) {
            return;
        }
        if epoch < store.epoch || epoch <= store.end().epoch {
            return cx.send(
                candidate,
                Message::Resend {
                    epoch: store.epoch,
                    length: store.length(),
                },
            );
        }
        let in_sync = store.in_sync;
        if epoch > store.epoch {
            cx.write_store(|store| store.epoch = epoch);
            *self = Self::default();
        }
        cx.send(candidate, Message::Vote { epoch, in_sync });
    }
}

impl Database {
    fn is_pair(&self) -> bool {
        self.settings.replicas == 1 && self.settings.failover
    }

    pub(super) fn assume_initial_role(&mut self, cx: &mut Context) {
        let first = cx.own_part().node(0);
        if cx.out.incarnation() == 0 {
            let is_first_primary = cx.out.me() == first;
            cx.write_store(|store| {
                store.epoch = 1;
                store.in_sync = !(is_first_primary && self.is_pair());
            });
            self.role = if is_first_primary {
                Role::Primary(Primary::start(self.settings, false, cx))
            } else {
                Role::Replica(Replica::following(first))
            };
            return;
        }
        // A restarted primary may have been replaced while it was down, so it has to be elected
        // again. It knows that the primary (itself) has been absent, so it skips the detection
        // delay.
        let epoch = cx.store().epoch;
        if self.settings.replicas == 0 || epoch > 0 && next_epoch(epoch - 1, cx) == epoch {
            self.role = Role::Replica(Replica {
                silence: self.settings.failover_after,
                ..Replica::default()
            });
            self.watch_primary(cx);
        }
    }

    pub(super) fn learn_epoch(&mut self, epoch: u32, cx: &mut Context) {
        if epoch > cx.store().epoch {
            cx.write_store(|store| store.epoch = epoch);
            match std::mem::replace(&mut self.role, Role::Replica(Replica::default())) {
                Role::Primary(primary) => primary.step_down(cx),
                // Keep `silence`, so that a candidate tries again at its next heartbeat, with a
                // later epoch.
                Role::Replica(Replica { silence, .. }) => {
                    self.role = Role::Replica(Replica {
                        silence,
                        ..Replica::default()
                    })
                }
            }
        }
    }

    /// Asks for votes at every heartbeat, once the primary has been silent for too long.
    pub(super) fn watch_primary(&mut self, cx: &mut Context) {
        let me = cx.out.me();
        let is_pair = self.is_pair();
        let Role::Replica(replica) = &mut self.role else {
            return;
        };
        replica.silence += heartbeat_period(&self.settings);
        let may_lead = self.settings.failover || me == cx.own_part().node(0);
        if replica.silence < self.settings.failover_after || !may_lead {
            return;
        }
        let epoch = next_epoch(cx.store().epoch, cx);
        let end = cx.store().end();
        let in_sync = cx.store().in_sync;
        let witnesses = cx.plan.callers(cx.part()).filter(|_| is_pair && in_sync);
        for node in cx.peers().chain(witnesses) {
            cx.send(node, Message::Elect { epoch, end });
        }
        self.count_vote(me, epoch, in_sync, cx);
    }

    pub(super) fn count_vote(&mut self, from: NodeId, epoch: u32, in_sync: bool, cx: &mut Context) {
        let is_pair = self.is_pair();
        let Role::Replica(Replica { votes, .. }) = &mut self.role else {
            return;
        };
        let is_candidate = from == cx.out.me() || !votes.is_empty();
        if !is_candidate || epoch != next_epoch(cx.store().epoch, cx) {
            return;
        }
        let is_witness = cx.plan.part_of(from) != cx.part();
        if !is_witness && votes.iter().all(|(voter, _)| *voter != from) {
            votes.push((from, in_sync));
        }
        let machines = cx.own_part().nodes().len();
        let has_majority = 2 * votes.iter().filter(|(_, in_sync)| *in_sync).count() > machines;
        let needs_no_peer = cx.store().in_sync && (is_witness || !self.settings.failover);
        if votes.len() == machines || has_majority || needs_no_peer {
            let is_empty = cx.store().length() == 0;
            cx.write_store(|store| {
                store.epoch = epoch;
                store.in_sync = is_witness || !is_pair;
                store.append(Change::Epoch);
            });
            if is_empty {
                migration::release_all(cx);
            }
            cx.notice(Notice::Promoted(epoch));
            self.role = Role::Primary(Primary::start(self.settings, is_witness, cx));
        }
    }
}
