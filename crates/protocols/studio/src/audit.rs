//! What happened to the data. The audit sees everything, and changes nothing.
//!
//! A database *holds* what is in the log of its latest primary, whether or not that machine is up.
//! A write is lost if a client was told that it succeeded, and no database or queue holds it.
//! A write that failed may be held or not, and neither is an anomaly.
//!
//! Nothing is kept of a read. A write keeps one entry, because a disk can be lost at any time.

mod findings;
mod reads;

use faultline_sim::{NodeId, Status, Time, World};

use crate::Machine;
use crate::event::{Event, Notice};
use crate::message::{Change, LogEntry, Operation, Request, RequestId};
use crate::plan::Plan;
use crate::status::{AnomalyKind, LossCause};
use crate::table::Table;
pub(crate) use findings::{Cases, Findings};
use reads::Confirmations;

#[derive(Clone)]
pub(crate) struct Audit {
    /// By request.
    writes: Table<Write>,
    /// By part.
    holdings: Vec<Holding>,
    confirmations: Confirmations,
    pub findings: Findings,
}

/// A write that has reached a database or a queue.
#[derive(Clone, Copy)]
struct Write {
    request: Request,
    confirmed: Option<Time>,
    /// When a database applied it; never, while it has only been queued.
    stored: Time,
    /// Where that was, or else its queue.
    machine: NodeId,
    /// How many copies databases and queues hold.
    copies: u32,
    /// How many of those are applications of the write, rather than queued or moved.
    applications: u32,
    /// Why it has no copy, if it has none.
    cause: LossCause,
    /// The part that has lost it.
    lost_by: Option<u16>,
}

/// What a database or a queue holds. The audit needs its own record, to know what a lost disk had.
#[derive(Clone)]
struct Holding {
    primary: NodeId,
    epoch: u32,
    /// The primary's life, which tells whether it has crashed since.
    life: u32,
    has_lost_disk: bool,
    log: Table<LogEntry>,
    /// How many copies of each request are queued.
    queued: Table<u32>,
}

impl Audit {
    pub fn new(plan: &Plan) -> Self {
        let holdings = plan.parts.iter().map(|part| Holding {
            primary: part.node(0),
            epoch: 1,
            life: 0,
            has_lost_disk: false,
            log: Table::default(),
            queued: Table::default(),
        });
        Self {
            writes: Table::default(),
            holdings: holdings.collect(),
            confirmations: Confirmations::default(),
            findings: Findings::new(plan.parts.len()),
        }
    }

    /// A database's latest primary.
    pub fn primary(&self, part: usize) -> NodeId {
        self.holdings[part].primary
    }

    pub fn is_lost(&self, id: RequestId) -> bool {
        self.writes
            .get(id.0)
            .is_some_and(|write| write.lost_by.is_some())
    }

    pub fn observe(&mut self, world: &World<Machine>, node: NodeId, event: &Event) {
        match *event {
            Event::Finished { request, answer } if answer.outcome.failure().is_none() => {
                match request.is_read() {
                    true => self.check_read(world, request, answer),
                    false => self.confirm(world, request),
                }
            }
            Event::Stored { position, .. } => self.on_stored(world, node, position),
            Event::Adopted { .. } | Event::Notice(Notice::Promoted(_)) => {
                self.follow_log(world, node)
            }
            Event::Enqueued { request } => {
                let holding = &mut self.holdings[world.config().part_of(node)];
                *holding.queued.get_or_insert_with(request.id.0, || 0) += 1;
                self.write(request, node).copies += 1;
                self.judge(world, request.id);
            }
            Event::Dequeued { id } => self.on_dequeued(world, node, id),
            _ => {}
        }
    }

    pub fn on_disk_lost(&mut self, world: &World<Machine>, node: NodeId) {
        let holding = &mut self.holdings[world.config().part_of(node)];
        // What a database has lost is known once it has a primary again.
        holding.has_lost_disk |= holding.primary == node;
        for (id, copies) in std::mem::take(&mut holding.queued).iter_from(0) {
            if let Some(write) = self.writes.get_mut(id) {
                write.copies -= copies;
                if write.copies == 0 {
                    (write.machine, write.cause) = (node, LossCause::DiskLost);
                }
            }
            self.judge(world, RequestId(id));
        }
    }

    fn write(&mut self, request: Request, machine: NodeId) -> &mut Write {
        self.writes.get_or_insert_with(request.id.0, || Write {
            request,
            confirmed: None,
            stored: Time::MAX,
            machine,
            copies: 0,
            applications: 0,
            cause: LossCause::DiskLost,
            lost_by: None,
        })
    }

    fn confirm(&mut self, world: &World<Machine>, request: Request) {
        self.findings.confirmed_writes += 1;
        if let Some(write) = self.writes.get_mut(request.id.0) {
            write.confirmed = Some(world.now());
            self.confirmations.add(world.now(), request);
            self.judge(world, request.id);
        }
    }

    fn on_dequeued(&mut self, world: &World<Machine>, node: NodeId, id: RequestId) {
        let queued = &mut self.holdings[world.config().part_of(node)].queued;
        if let Some(copies @ 2..) = queued.remove(id.0) {
            queued.insert(id.0, copies - 1);
        }
        // Without a database, a write that has been consumed has arrived for good.
        if let Some(write) = self
            .writes
            .get_mut(id.0)
            .filter(|_| world.config().shards.is_some())
        {
            write.copies -= 1;
            self.judge(world, id);
        }
    }

    fn on_stored(&mut self, world: &World<Machine>, node: NodeId, position: u32) {
        self.follow_log(world, node);
        let successor = self.primary(world.config().part_of(node));
        if successor != node
            && let Some(record) = world
                .disk(node)
                .store
                .entry(position)
                .and_then(LogEntry::record)
        {
            let write = self.write(record.request, node);
            if write.applications == 0 && write.lost_by.is_none() {
                (write.machine, write.cause) = (node, LossCause::SplitBrain { successor });
            }
        }
    }

    /// Takes in how a primary's log differs from what its database held, unless it has been replaced.
    fn follow_log(&mut self, world: &World<Machine>, node: NodeId) {
        let (part, store) = (world.config().part_of(node), &world.disk(node).store);
        let holding = &mut self.holdings[part];
        if store.epoch < holding.epoch && !holding.has_lost_disk {
            return;
        }
        let old = holding.primary;
        let crashed = world.status(old) == Some(Status::Down) || world.life(old) != holding.life;
        let cause = match std::mem::take(&mut holding.has_lost_disk) {
            true => LossCause::DiskLost,
            false => LossCause::NotCopied {
                successor: node,
                crashed,
            },
        };
        self.findings.failovers += u64::from(old != node);
        (holding.primary, holding.epoch, holding.life) = (node, store.epoch, world.life(node));

        let mut log = std::mem::take(&mut holding.log);
        let (mut length, mut dropped) = (log.len() as u32, Vec::new());
        while log.get(length) != store.entry(length) {
            dropped.extend(
                log.remove(length)
                    .and_then(|entry| self.drop_copy(&entry, cause)),
            );
            length -= 1;
        }
        for (position, entry) in (length + 1..).zip(store.entries_after(length)) {
            log.insert(position, *entry);
            self.add_copy(world, node, entry);
        }
        self.holdings[part].log = log;
        for id in dropped.into_iter().rev() {
            if let Some(write) = self.writes.get_mut(id.0).filter(|write| write.copies == 0) {
                write.machine = old;
            }
            self.judge(world, id);
        }
    }

    fn drop_copy(&mut self, entry: &LogEntry, cause: LossCause) -> Option<RequestId> {
        let write = self.writes.get_mut(entry.record()?.request.id.0)?;
        write.copies -= 1;
        write.cause = cause;
        if let Change::Write(_) = entry.change {
            self.findings.duplicate_writes -= u64::from(write.is_duplicate());
            write.applications -= 1;
        }
        Some(write.request.id)
    }

    fn add_copy(&mut self, world: &World<Machine>, node: NodeId, entry: &LogEntry) {
        let Some(record) = entry.record() else { return };
        let write = self.write(record.request, node);
        write.copies += 1;
        if write.applications == 0 {
            (write.stored, write.machine) = (record.value.stored, node);
        }
        if let Change::Write(_) = entry.change {
            write.applications += 1;
            if write.is_duplicate() {
                let kind = AnomalyKind::Duplicate {
                    first: write.stored,
                    first_machine: write.machine,
                };
                self.findings.duplicate_writes += 1;
                self.findings.add(world.now(), record.request, node, kind);
            }
        }
        self.judge(world, record.request.id);
    }

    /// Decides whether a write is lost. One can come back, through a late retry or another failover.
    fn judge(&mut self, world: &World<Machine>, id: RequestId) {
        let Some(write) = self.writes.get_mut(id.0) else {
            return;
        };
        let Some(confirmed) = write.confirmed else {
            return;
        };
        match (write.copies, write.lost_by) {
            (0, None) => {
                let part = world.config().part_of(write.machine);
                write.lost_by = Some(part as u16);
                self.findings.lost_by_part[part] += 1;
                self.confirmations.remove(confirmed, write.request);
                let kind = AnomalyKind::Lost {
                    confirmed,
                    cause: write.cause,
                };
                self.findings
                    .add(world.now(), write.request, write.machine, kind);
            }
            (1.., Some(part)) => {
                write.lost_by = None;
                self.findings.lost_by_part[usize::from(part)] -= 1;
                self.confirmations.add(confirmed, write.request);
            }
            _ => {}
        }
    }

    pub fn size_bytes(&self) -> usize {
        let holdings = self
            .holdings
            .iter()
            .map(|holding| holding.log.log_size_bytes() + holding.queued.log_size_bytes());
        holdings.sum::<usize>()
            + self.writes.log_size_bytes()
            + self.confirmations.size_bytes()
            + self.findings.size_bytes()
    }
}

impl Write {
    fn is_duplicate(&self) -> bool {
        self.request.operation == Operation::Payment && self.applications > 1
    }
}
