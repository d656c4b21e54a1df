//! The audit, which detects lost writes, duplicate payments and stale reads. It observes every
//! event of a run, and changes nothing.
//!
//! A database *holds* what is in the log of its latest primary, whether or not that machine is up.
//! A write is lost if a client was told that it succeeded, and no database or queue holds it.
//! If that primary's disk is lost, the database holds what its other disks have of the log.
//! A write that failed may be held or not, and neither is an anomaly.
//!
//! Each store is checked separately, and so is an outside service's record of charges. A queue
//! holds a copy for every store behind it.
//!
//! Nothing is kept of a read. A write keeps one entry for each of its stores, because a disk can be
//! lost at any time.

mod disks;
mod duplicates;
mod findings;
mod misdirection;
mod promises;
mod reads;
mod skips;
mod sources;

use std::collections::BTreeSet;
use std::ops::Range;

use faultline_sim::{NodeId, Status, Time, World};

use crate::Machine;
use crate::design::Kind;
use crate::event::{Event, Notice};
use crate::message::{LogEntry, Operation, Outcome, Record, Request, RequestId};
use crate::parts::Store;
use crate::plan::Plan;
use crate::status::{AnomalyKind, LossCause};
use crate::table::Table;
use duplicates::Applications;
pub(crate) use findings::{Cases, Findings};
use misdirection::Destinations;
use promises::Obligation;
use reads::Confirmations;
use skips::Skip;
use sources::Receipts;

/// A request's id and a store's index, packed into one key.
type Slot = u64;

#[derive(Clone)]
pub(crate) struct Audit {
    /// How many stores there are.
    stores: u8,
    /// The record of each write in each store, by slot.
    writes: Table<Write>,
    /// The contents of each database and queue, by part.
    holdings: Vec<Holding>,
    /// The applications of each payment that was applied more than once, by slot.
    repeats: Table<Applications>,
    /// The writes whose last disk is lost, but which may still reach another. `last_search` is the
    /// time of the last search for them.
    unsaved: BTreeSet<Slot>,
    last_search: Time,
    /// The failed optional calls of each write that had any, by request.
    skips: Table<Skip>,
    confirmations: Confirmations,
    destinations: Destinations,
    receipts: Receipts,
    pub findings: Findings,
}

/// A write that has reached a store, or is expected there.
#[derive(Clone, Copy)]
struct Write {
    request: Request,
    store: u8,
    obligation: Obligation,
    /// Whether the client was told that it had failed. This is set only for providers, to find
    /// payments that failed but were charged.
    has_failed: bool,
    /// Whether a queue has held it for this store.
    was_queued: bool,
    confirmed: Option<Time>,
    /// When a database applied it, or `Time::MAX` while it has only been queued.
    stored: Time,
    /// The machine that applied it, or else the one that queued it.
    machine: NodeId,
    /// How many copies databases and queues hold.
    copies: u32,
    /// How many of those are in databases.
    stored_copies: u32,
    /// Why it has no copy, if it has none.
    cause: LossCause,
    /// The part that has lost it.
    lost_by: Option<u16>,
    /// Whether that loss is in the findings. A write that several stores have lost counts once.
    is_counted: bool,
}

/// The contents of a database or a queue. The audit keeps its own record, so that it knows what a
/// lost disk held.
#[derive(Clone)]
struct Holding {
    primary: NodeId,
    /// When `primary` took over.
    since: Time,
    epoch: u32,
    /// The primary's incarnation, which shows whether it has crashed since.
    incarnation: u32,
    /// The log of a primary that has lost its disk, until there is a primary again.
    wiped_log: Option<Table<LogEntry>>,
    /// Whether the latest loss was of a whole disk, or of what had not been flushed.
    wiped_by: LossCause,
    log: Table<LogEntry>,
    /// How many copies of each request are queued, on each machine.
    queued: Vec<Table<u32>>,
}

impl Audit {
    pub fn new(plan: &Plan) -> Self {
        let holdings = plan.parts.iter().map(|part| Holding {
            primary: part.node(0),
            since: Time::ZERO,
            epoch: 1,
            incarnation: 0,
            wiped_log: None,
            log: Table::default(),
            wiped_by: LossCause::DiskLost,
            queued: vec![Table::default(); part.nodes().len()],
        });
        Self {
            stores: plan.stores.len() as u8,
            writes: Table::default(),
            holdings: holdings.collect(),
            repeats: Table::default(),
            unsaved: BTreeSet::new(),
            last_search: Time::ZERO,
            skips: Table::default(),
            confirmations: Confirmations::default(),
            destinations: Destinations::new(plan),
            receipts: Receipts::default(),
            findings: Findings::new(plan.parts.len()),
        }
    }

    /// A database's latest primary.
    pub fn primary(&self, part: usize) -> NodeId {
        self.holdings[part].primary
    }

    fn slot(&self, id: RequestId, store: u8) -> Slot {
        id.0 * u64::from(self.stores) + u64::from(store)
    }

    fn slots(&self, id: RequestId) -> Range<Slot> {
        self.slot(id, 0)..self.slot(id, self.stores)
    }

    /// A write's record in each store.
    fn writes_of(&self, id: RequestId) -> impl Iterator<Item = &Write> {
        self.slots(id).filter_map(|slot| self.writes.get(slot))
    }

    pub fn is_lost(&self, id: RequestId) -> bool {
        self.lost_slot(id).is_some()
    }

    /// The fewest copies that any store has of a write, or `None` if it has reached no store.
    pub fn fewest_copies(&self, id: RequestId) -> Option<u32> {
        let writes = self.slots(id).filter_map(|slot| self.writes.get(slot));
        writes.map(|write| write.copies).min()
    }

    fn lost_slot(&self, id: RequestId) -> Option<Slot> {
        self.slots(id).find(|&slot| {
            self.writes
                .get(slot)
                .is_some_and(|write| write.lost_by.is_some())
        })
    }

    pub fn observe(&mut self, world: &World<Machine>, node: NodeId, event: &Event) {
        let plan = world.config();
        match *event {
            Event::Finished { request, answer } => self.on_finished(world, request, answer),
            Event::Stored { position, .. } => self.on_stored(world, node, position),
            Event::Adopted { .. } | Event::Notice(Notice::Promoted(_)) => {
                self.sync_with_primary_log(world, node)
            }
            Event::Copied { .. } => self.sync_with_surviving_disks(world, node),
            Event::Replied { id, to, answer, .. }
                if answer.outcome == Outcome::Done && plan.kind_of(answer.by) == Kind::Service =>
            {
                self.on_done(world, id, to)
            }
            Event::Returned { id, answer, .. }
                if plan.branches
                    && plan.kind_of(node) == Kind::Queue
                    && answer.outcome.failure().is_none() =>
            {
                self.on_consumed(world, node, id, answer)
            }
            Event::Enqueued { request } | Event::Mirrored { request } => {
                *self
                    .queued(world, node)
                    .get_or_insert_with(request.id.0, || 0) += 1;
                self.add_queued(world, node, request);
            }
            Event::Dequeued { id } | Event::Unmirrored { id } => self.on_dequeued(world, node, id),
            _ => {}
        }
        if plan.branches {
            self.receipts.observe(event);
        }
    }

    fn write(&mut self, request: Request, store: u8, machine: NodeId) -> &mut Write {
        self.writes
            .get_or_insert_with(self.slot(request.id, store), || Write {
                request,
                store,
                obligation: Obligation::Open,
                has_failed: false,
                was_queued: false,
                confirmed: None,
                stored: Time::MAX,
                machine,
                copies: 0,
                stored_copies: 0,
                cause: LossCause::DiskLost,
                lost_by: None,
                is_counted: false,
            })
    }

    /// Handles a service's reply that it has finished a request. If the request came through a
    /// queue that leads to no store, being consumed is all that can happen to it. It therefore gets
    /// a permanent copy here, so that leaving the queue does not count as a loss. In a design with
    /// branches, only a reply to the queue itself proves that it was consumed.
    fn on_done(&mut self, world: &World<Machine>, id: RequestId, caller: NodeId) {
        let plan = world.config();
        for (slot, store) in self.slots(id).zip(&plan.stores) {
            if plan.parts[store.part].kind == Kind::Queue
                && (!plan.branches || plan.part_of(caller) == store.part)
                && let Some(write) = self.writes.get_mut(slot)
            {
                write.copies += 1;
                self.update_loss_status(world, slot);
            }
        }
    }

    fn add_queued(&mut self, world: &World<Machine>, queue: NodeId, request: Request) {
        let plan = world.config();
        if plan.branches {
            self.receipts.retain(request);
        }
        for store in plan
            .route(plan.part_of(queue), request.operation)
            .stores
            .iter()
        {
            let write = self.write(request, store, queue);
            write.copies += 1;
            write.was_queued = true;
            self.update_loss_status(world, self.slot(request.id, store));
        }
    }

    /// Takes away a queue's copies of a write, and returns the slots that had them.
    fn drop_queued(
        &mut self,
        world: &World<Machine>,
        queue: NodeId,
        id: RequestId,
        copies: u32,
    ) -> Vec<Slot> {
        let plan = world.config();
        let mut slots = Vec::new();
        self.receipts.release(id, copies);
        for slot in self.slots(id) {
            if let Some(write) = self.writes.get_mut(slot)
                && plan
                    .route(plan.part_of(queue), write.request.operation)
                    .stores
                    .contains(write.store)
            {
                write.copies -= copies;
                slots.push(slot);
            }
        }
        slots
    }

    fn on_dequeued(&mut self, world: &World<Machine>, node: NodeId, id: RequestId) {
        let queued = self.queued(world, node);
        if let Some(copies @ 2..) = queued.remove(id.0) {
            queued.insert(id.0, copies - 1);
        }
        for slot in self.drop_queued(world, node, id, 1) {
            self.update_loss_status(world, slot);
        }
    }

    fn on_stored(&mut self, world: &World<Machine>, node: NodeId, position: u32) {
        self.sync_with_primary_log(world, node);
        let successor = self.primary(world.config().part_of(node));
        if successor != node
            && let Some(record) = world
                .disk(node)
                .store
                .entry(position)
                .and_then(LogEntry::record)
            && let Some(store) = record.value.store
        {
            let write = self.write(record.request, store, node);
            if write.stored_copies == 0 && write.lost_by.is_none() {
                write.machine = node;
                write.cause = LossCause::SplitBrain { successor };
            }
        }
    }

    /// Updates a database's holding to match a primary's log, unless that primary has been
    /// replaced.
    fn sync_with_primary_log(&mut self, world: &World<Machine>, node: NodeId) {
        let part = world.config().part_of(node);
        let store = &world.disk(node).store;
        let holding = &mut self.holdings[part];
        if store.epoch < holding.epoch && holding.wiped_log.is_none() {
            return;
        }
        let old = holding.primary;
        let crashed = world.status(old) == Some(Status::Down)
            || world.incarnation(old) != holding.incarnation;
        let cause = match holding.wiped_log.take() {
            Some(_) => holding.wiped_by,
            None => LossCause::NotCopied {
                successor: node,
                crashed,
            },
        };
        if old != node {
            self.findings.failovers += 1;
            holding.since = world.now();
        }
        holding.primary = node;
        holding.epoch = store.epoch;
        holding.incarnation = world.incarnation(node);

        let length = shared_length(&holding.log, store);
        let dropped = self.truncate_log(part, length, cause);
        self.extend_log(world, node, store.entries_after(length));
        for slot in dropped {
            if let Some(write) = self.writes.get_mut(slot).filter(|write| write.copies == 0) {
                write.machine = old;
            }
            self.update_loss_status(world, slot);
        }
    }

    /// Shortens what a database holds, and returns the writes that it drops, oldest first.
    fn truncate_log(&mut self, part: usize, length: u32, cause: LossCause) -> Vec<Slot> {
        let mut dropped = Vec::new();
        for position in (length + 1..=self.holdings[part].log.len() as u32).rev() {
            let entry = self.holdings[part].log.remove(position);
            dropped.extend(entry.and_then(|entry| self.drop_copy(&entry, cause)));
        }
        dropped.reverse();
        dropped
    }

    fn extend_log<'a>(
        &mut self,
        world: &World<Machine>,
        node: NodeId,
        entries: impl Iterator<Item = &'a LogEntry>,
    ) {
        for entry in entries {
            let log = &mut self.holdings[world.config().part_of(node)].log;
            log.insert(log.len() as u32 + 1, *entry);
            self.add_copy(world, node, entry);
        }
    }

    fn drop_copy(&mut self, entry: &LogEntry, cause: LossCause) -> Option<Slot> {
        let record = entry.record()?;
        let slot = self.slot(record.request.id, record.value.store?);
        let write = self.writes.get_mut(slot)?;
        write.copies -= 1;
        write.stored_copies -= 1;
        write.cause = cause;
        if let Some(applications) = self.repeats.get_mut(slot) {
            applications.drop_copy(record.value.stored, record.request.branch);
        }
        Some(slot)
    }

    fn add_copy(&mut self, world: &World<Machine>, node: NodeId, entry: &LogEntry) {
        let Some(&Record { request, value }) = entry.record() else {
            return;
        };
        let Some(store) = value.store else { return };
        let slot = self.slot(request.id, store);
        let applied = value.stored;
        let write = self.write(request, store, node);
        if write.stored_copies == 0 {
            write.stored = applied;
            write.machine = node;
            write.request.branch = request.branch;
        }
        let before = *write;
        write.copies += 1;
        write.stored_copies += 1;
        let is_charge = world.config().kind_of(node) == Kind::Outside;
        if is_charge {
            self.findings.charges += 1;
            self.count_skip(world.config(), request.id);
        }
        if before.has_failed && self.failed_charges(request.id) == 1 {
            self.findings.add_orphan(before.request, node);
        }
        let branch = before.request.branch;
        if request.operation == Operation::Payment
            && (applied, request.branch) != (before.stored, branch)
        {
            self.repeats.get_or_insert_with(slot, || {
                Applications::starting_with(before.stored, branch, before.stored_copies)
            });
        }
        if let Some(applications) = self.repeats.get_mut(slot)
            && let Some(earlier) = applications.add_copy(applied, request.branch)
        {
            let kind = AnomalyKind::Duplicate {
                first: if request.branch == branch {
                    before.stored
                } else {
                    earlier
                },
                first_machine: before.machine,
            };
            self.findings.duplicate_charges += u64::from(is_charge);
            self.findings.add(world.now(), request, node, kind);
        }
        self.update_loss_status(world, slot);
    }

    /// Records that a write is lost, or that it is no longer lost. A lost write can come back
    /// through a late retry or another failover.
    fn update_loss_status(&mut self, world: &World<Machine>, slot: Slot) {
        let Some(&(mut write)) = self.writes.get(slot) else {
            return;
        };
        if write.copies > 0 {
            self.unsaved.remove(&slot);
        }
        let Some(confirmed) = write.confirmed else {
            return;
        };
        match (write.copies, write.lost_by) {
            (0, None)
                if write.obligation != Obligation::Skipped && !self.unsaved.contains(&slot) =>
            {
                let part = world.config().part_of(write.machine);
                write.lost_by = Some(part as u16);
                write.is_counted = !self.is_lost(write.request.id);
                self.writes.insert(slot, write);
                self.confirmations.remove(confirmed, &write);
                self.findings.lost_by_part[part] += u64::from(write.is_counted);
                if write.is_counted {
                    let kind = AnomalyKind::Lost {
                        confirmed,
                        cause: write.cause,
                    };
                    self.findings
                        .add(world.now(), write.request, write.machine, kind);
                }
            }
            (1.., Some(part)) => {
                write.lost_by = None;
                self.writes.insert(slot, write);
                self.confirmations.add(confirmed, &write);
                if write.is_counted {
                    self.findings.lost_by_part[usize::from(part)] -= 1;
                    self.count_other_loss(write.request.id);
                }
            }
            _ => {}
        }
    }

    /// Counts a write's loss against another store. A write that has come back to one store is
    /// still lost if another lacks it.
    fn count_other_loss(&mut self, id: RequestId) {
        if let Some(write) = self
            .lost_slot(id)
            .and_then(|slot| self.writes.get_mut(slot))
            && let Some(part) = write.lost_by
        {
            write.is_counted = true;
            self.findings.lost_by_part[usize::from(part)] += 1;
        }
    }

    /// How many records of writes the audit keeps.
    pub fn records(&self) -> usize {
        let logs = self.holdings.iter().map(|holding| holding.log.len());
        logs.sum::<usize>() + self.writes.len() + self.repeats.len() + self.skips.len()
    }

    /// How many answers the audit keeps for the requests that are still open.
    pub fn gathered_answers(&self) -> usize {
        self.receipts.answer_count()
    }

    pub fn size_bytes(&self) -> usize {
        let holdings = self.holdings.iter().map(|holding| {
            holding.log.log_size_bytes()
                + holding
                    .queued
                    .iter()
                    .map(Table::log_size_bytes)
                    .sum::<usize>()
        });
        holdings.sum::<usize>()
            + self.writes.log_size_bytes()
            + self.repeats.log_size_bytes()
            + self.unsaved.len() * size_of::<Slot>()
            + self.skips.log_size_bytes()
            + self.destinations.size_bytes()
            + self.receipts.size_bytes()
            + self.confirmations.size_bytes()
            + self.findings.size_bytes()
    }
}

/// The length of the prefix that a disk shares with a log. Two logs that agree at a position agree
/// up to it.
fn shared_length(log: &Table<LogEntry>, store: &Store) -> u32 {
    let mut length = store.length().min(log.len() as u32);
    while log.get(length) != store.entry(length) {
        length -= 1;
    }
    length
}
