//! Checks whether a read returned a stale value, or the value of a write that has been lost.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::{NodeId, Time, World};

use super::{Audit, Obligation, Write};
use crate::Machine;
use crate::design::Kind;
use crate::message::{Answer, Outcome, Request, RequestId};
use crate::status::{AnomalyKind, StaleCause};
use crate::table::Table;

/// The confirmed writes to each key, in the order of their confirmation. Lost ones are left out, or
/// a single loss would make every later read of its key stale.
#[derive(Clone, Default)]
pub(super) struct Confirmations {
    by_key: Table<Rc<VecDeque<Confirmation>>>,
    count: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Confirmation {
    at: Time,
    id: RequestId,
    user: (u16, u32),
}

impl Confirmation {
    fn new(at: Time, request: Request) -> Self {
        Self {
            at,
            id: request.id,
            user: (request.group, request.user),
        }
    }
}

fn store_key(store: u8, key: u32) -> u64 {
    u64::from(store) << 32 | u64::from(key)
}

impl Confirmations {
    fn list_for(&mut self, write: &Write) -> &mut VecDeque<Confirmation> {
        Rc::make_mut(
            self.by_key
                .get_or_insert_with(store_key(write.store, write.request.key), Rc::default),
        )
    }

    pub fn add(&mut self, at: Time, write: &Write) {
        let list = self.list_for(write);
        let new = Confirmation::new(at, write.request);
        list.insert(list.partition_point(|other| *other < new), new);
        self.count += 1;
    }

    pub fn remove(&mut self, at: Time, write: &Write) {
        let list = self.list_for(write);
        if let Ok(index) = list.binary_search(&Confirmation::new(at, write.request)) {
            list.remove(index);
            self.count -= 1;
        }
    }

    pub fn size_bytes(&self) -> usize {
        self.by_key.size_bytes() + self.count * size_of::<Confirmation>()
    }
}

impl Audit {
    /// Checks one value of a response, and returns whether it is an anomaly. A read that fans out
    /// also returns other keys' values, but read-your-writes covers only the key that the user
    /// asked for, which `is_own_key` marks.
    pub(super) fn check_read(
        &mut self,
        world: &World<Machine>,
        read: Request,
        answer: Answer,
        is_own_key: bool,
    ) -> bool {
        let found = self.anomaly_of(world, read, answer, is_own_key);
        if let Some(kind) = found {
            self.findings.add(world.now(), read, answer.by, kind);
        }
        found.is_some()
    }

    fn anomaly_of(
        &self,
        world: &World<Machine>,
        read: Request,
        answer: Answer,
        is_own_key: bool,
    ) -> Option<AnomalyKind> {
        let Outcome::Value(value) = answer.outcome else {
            return None;
        };
        let store = value.store?;
        let is_in_session = is_own_key
            && world
                .config()
                .session_store
                .is_none_or(|session_store| session_store == store);
        let source = self.writes.get(self.slot(value.write, store));
        if let Some(write) = source.filter(|write| write.lost_by.is_some()) {
            return Some(AnomalyKind::Ghost {
                write: write.request,
            });
        }
        let list = self.confirmations.by_key.get(store_key(store, read.key))?;
        let (began, confirmed) = source.map_or((Time::ZERO, None), |write| {
            (write.request.began, write.confirmed)
        });
        // A write is newer than the value read if it was applied later, or began after that value's
        // write had ended.
        let newer = |confirmation: &Confirmation| {
            let write = self
                .writes
                .get(self.slot(confirmation.id, store))
                .filter(|_| confirmation.id != value.write)?;
            // A skipped write was never applied, so use the earliest time at which it could have
            // been.
            let applied = match (write.obligation, write.stored_copies) {
                (Obligation::Skipped, 0) => write.request.began,
                _ => write.stored,
            };
            let is_newer =
                applied > value.stored || confirmed.is_some_and(|at| at < write.request.began);
            is_newer.then_some((confirmation.at, write))
        };
        let end = list.partition_point(|confirmation| confirmation.at <= read.began);
        let start = list
            .partition_point(|confirmation| confirmation.at < began)
            .min(end);
        let first = list.range(start..end).find_map(newer)?;
        let own_write = list
            .range(start..end)
            .filter(|confirmation| is_in_session && confirmation.user == (read.group, read.user))
            .find_map(newer);
        let (confirmed, missed) = own_write.unwrap_or(first);
        let cause = if missed.stored_copies > 0 && missed.stored <= value.stored {
            StaleCause::Overwritten
        } else {
            self.stale_cause(world, read, missed, answer.by)
        };
        Some(AnomalyKind::Stale {
            missed: missed.request,
            confirmed,
            age: read.began.since(first.0),
            own: own_write.is_some(),
            cause,
        })
    }

    fn stale_cause(
        &self,
        world: &World<Machine>,
        read: Request,
        missed: &Write,
        responder: NodeId,
    ) -> StaleCause {
        let plan = world.config();
        let holding = &self.holdings[plan.part_of(responder)];
        let is_replaced = world.node(responder).part.is_primary() && holding.primary != responder;
        // Why the client had its confirmation, although the store could not serve the write.
        let absence_cause = if self.was_skipped(missed) {
            StaleCause::Skipped
        } else if missed.was_queued {
            StaleCause::Queued
        } else {
            StaleCause::Missing
        };
        match plan.parts[plan.part_of(responder)].database {
            _ if missed.stored_copies == 0 || missed.stored > read.began => absence_cause,
            // A synchronous primary hides a write that it has stored until a replica has it too. So
            // if the current primary missed the write, treat the write as not having arrived.
            Some(_) if holding.primary == responder && holding.since <= read.began => absence_cause,
            Some(database) if database.replica_reads && !is_replaced => StaleCause::Replica,
            Some(_) => StaleCause::OldPrimary,
            None if plan.kind_of(responder) == Kind::Cache => StaleCause::Cache,
            None => StaleCause::SharedFetch,
        }
    }
}
