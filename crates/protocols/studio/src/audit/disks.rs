//! Writes that are lost with a disk, or with the unflushed end of its log in a power cut.
//!
//! A write that no other disk has is lost at once, unless it is already on its way to one, as when
//! a consumer is working on it. Such a write is *unsaved* until it arrives or the attempt fails.

use std::collections::BTreeSet;

use faultline_sim::{NodeId, Span, World};

use super::{Audit, Obligation, Slot, shared_length};
use crate::Machine;
use crate::machine::Timer;
use crate::message::{Failure, LogEntry, Message, RequestId};
use crate::status::LossCause;
use crate::table::Table;

/// How often to look for unsaved writes. No event reports a message that vanishes, and searching
/// the world after every event is too slow.
const SEARCH_INTERVAL: Span = Span::from_millis(10);

impl Audit {
    pub(super) fn queued(&mut self, world: &World<Machine>, node: NodeId) -> &mut Table<u32> {
        let part = world.config().part_of(node);
        &mut self.holdings[part].queued[world.config().parts[part].index_of(node)]
    }

    pub fn on_disk_lost(&mut self, world: &World<Machine>, node: NodeId, cause: LossCause) {
        let holding = &mut self.holdings[world.config().part_of(node)];
        holding.wiped_by = cause;
        if holding.primary == node && holding.wiped_log.is_none() {
            holding.wiped_log = Some(holding.log.clone());
        }
        for (id, copies) in std::mem::take(self.queued(world, node)).iter_from(0) {
            for slot in self.drop_queued(world, node, RequestId(id), *copies) {
                self.mark_if_unsaved(slot, node, cause);
            }
        }
        self.sync_with_surviving_disks(world, node);
    }

    /// Updates a database's holding after the disk of `node` has changed. While the primary's disk
    /// is lost, the database holds the longest prefix of its log that another disk has.
    pub(super) fn sync_with_surviving_disks(&mut self, world: &World<Machine>, node: NodeId) {
        let part = world.config().part_of(node);
        let Some(wiped) = self.holdings[part].wiped_log.take() else {
            return;
        };
        let machines = world.config().parts[part].nodes();
        let lengths = machines.map(|machine| shared_length(&wiped, &world.disk(machine).store));
        let length = lengths.max().unwrap_or(0);
        let cause = self.holdings[part].wiped_by;
        for slot in self.truncate_log(part, length, cause) {
            self.mark_if_unsaved(slot, node, cause);
        }
        let held = self.holdings[part].log.len() as u32;
        let arrived = (held + 1..=length).filter_map(|position| wiped.get(position));
        self.extend_log(world, node, arrived);
        self.holdings[part].wiped_log = Some(wiped);
    }

    fn mark_if_unsaved(&mut self, slot: Slot, wiped: NodeId, cause: LossCause) {
        if let Some(write) = self.writes.get_mut(slot).filter(|write| write.copies == 0) {
            write.machine = wiped;
            write.cause = cause;
            self.unsaved.insert(slot);
        }
    }

    /// How many confirmed writes are on no disk, but may yet reach one.
    pub fn unsaved_writes(&self) -> u64 {
        let writes = self
            .unsaved
            .iter()
            .filter_map(|slot| self.writes.get(*slot))
            .filter(|write| write.obligation != Obligation::Skipped);
        let mut ids: Vec<_> = writes
            .filter_map(|write| write.confirmed.and(Some(write.request.id)))
            .collect();
        ids.dedup();
        ids.len() as u64
    }

    /// Whether to search for the unsaved writes now. A search can only follow an event, so it is
    /// made early, after the last event before it falls due.
    pub fn is_search_due(&self, world: &World<Machine>) -> bool {
        !self.unsaved.is_empty()
            && world
                .next_time()
                .is_none_or(|next| next > self.last_search + SEARCH_INTERVAL)
    }

    /// Gives up on each unsaved write that is no longer in a message or in progress at a running
    /// machine. If it was confirmed, it then counts as lost.
    pub fn search_for_unsaved(&mut self, world: &World<Machine>) {
        if self.unsaved.is_empty() {
            return;
        }
        self.last_search = world.now();
        let mut missing = std::mem::take(&mut self.unsaved);
        let found = requests_in_progress(world)
            .into_iter()
            .flat_map(|id| self.slots(id))
            .filter(|slot| missing.remove(slot));
        self.unsaved = BTreeSet::from_iter(found);
        for slot in missing {
            self.update_loss_status(world, slot);
        }
    }
}

/// The requests that a running machine is about to receive, is working on, or will send again.
fn requests_in_progress(world: &World<Machine>) -> Vec<RequestId> {
    let mut ids = Vec::new();
    for flight in world.in_flight().filter(|flight| world.is_up(flight.to)) {
        match flight.message {
            Message::Call { request, .. } | Message::Mirror { request, .. } => ids.push(request.id),
            Message::Reply { id, answer, .. }
                if answer.outcome.failure().is_some_and(Failure::is_redirect) =>
            {
                ids.push(*id)
            }
            Message::Replicate { entries, .. } => {
                let records = entries.iter().filter_map(LogEntry::record);
                ids.extend(records.map(|record| record.request.id));
            }
            Message::Keys { records, .. } => {
                ids.extend(records.iter().map(|record| record.request.id))
            }
            _ => {}
        }
    }
    for node in world.running() {
        let machine = world.node(node);
        ids.extend(machine.unfinished_requests());
        if let Some(workers) = machine.part.workers() {
            ids.extend(workers.requests());
        }
        for (_, timer, _) in world.timers(node) {
            match timer {
                Timer::Send { call } => ids.push(call.task.request.id),
                Timer::Respond { task, .. } => ids.push(task.request.id),
                _ => {}
            }
        }
    }
    ids
}
