//! A database machine's disk: its log, and the indexes that follow from it.

use faultline_sim::{Span, Time};

use crate::message::{Change, Handover, LogEnd, LogEntry, RequestId, Value};
use crate::table::Table;

#[derive(Clone, Default)]
pub(crate) struct Store {
    /// The latest epoch that this machine knows of. The machine refuses the primaries of earlier
    /// epochs.
    pub epoch: u32,
    /// Whether an election can rely on this log; see [`election`](super::election).
    pub in_sync: bool,
    /// The log's entries, by position from 1.
    log: Table<LogEntry>,
    /// The position of each key's latest record.
    latest: Table<u32>,
    /// The position of each request's first record.
    requests: Table<u32>,
    /// The position of the latest entry of each handover, by [`handover_slot`].
    handovers: Table<u32>,
    /// Until `next_flush`, only this many entries are on disk, and the rest are in the page cache.
    flushed: u32,
    next_flush: Time,
}

fn handover_slot(stage: u16, shard: u16, is_adoption: bool) -> u64 {
    u64::from(stage) << 17 | u64::from(shard) << 1 | u64::from(is_adoption)
}

impl Store {
    pub fn length(&self) -> u32 {
        self.log.len() as u32
    }

    /// How many entries would survive a power cut. The operating system flushes on schedule even
    /// if the database's process has crashed, so this needs no timer.
    pub fn flushed_length(&self, now: Time) -> u32 {
        if now < self.next_flush {
            self.flushed
        } else {
            self.length()
        }
    }

    /// Leaves whatever is written now in the page cache, until the next periodic flush.
    pub(super) fn defer_flush(&mut self, now: Time, every: Span) {
        if every > Span::ZERO && now >= self.next_flush {
            // Offset the flushes by half a period. People cut the power at round times, which would
            // otherwise always be the best or the worst moment.
            let half = every.0 / 2;
            self.flushed = self.length();
            self.next_flush = Time((now.0 + half + 1).next_multiple_of(every.0) - half);
        }
    }

    /// Empties the page cache, and returns how many writes that discards.
    pub fn lose_unflushed(&mut self, now: Time) -> u32 {
        self.truncate(self.flushed_length(now))
    }

    pub fn keys(&self) -> u32 {
        self.latest.len() as u32
    }

    pub fn entry(&self, position: u32) -> Option<&LogEntry> {
        self.log.get(position)
    }

    pub fn entries_after(&self, length: u32) -> impl Iterator<Item = &LogEntry> {
        self.log
            .iter_from(u64::from(length) + 1)
            .map(|(_, entry)| entry)
    }

    pub fn end_at(&self, length: u32) -> LogEnd {
        LogEnd {
            epoch: self.entry(length).map_or(0, |entry| entry.epoch),
            length,
        }
    }

    pub fn end(&self) -> LogEnd {
        self.end_at(self.length())
    }

    /// A key's entries with their positions, newest first.
    pub(super) fn history(&self, key: u32) -> impl Iterator<Item = (u32, &LogEntry)> {
        let mut next = self.latest.get(key).copied().unwrap_or(0);
        std::iter::from_fn(move || {
            let entry = self.entry(next)?;
            Some((std::mem::replace(&mut next, entry.previous), entry))
        })
    }

    pub(super) fn value(&self, key: u32) -> Value {
        self.value_at(key, u32::MAX)
    }

    /// A key's value without the writes after a position. An import was confirmed by the shard
    /// that it came from, so it always counts.
    pub(super) fn value_at(&self, key: u32, visible: u32) -> Value {
        let found = self
            .history(key)
            .find_map(|(position, entry)| match entry.change {
                Change::Write(_) if position > visible => None,
                _ => entry.record(),
            });
        found.map(|record| record.value).unwrap_or_default()
    }

    pub(super) fn written_by(&self, id: RequestId) -> Option<Value> {
        Some(self.entry(*self.requests.get(id.0)?)?.record()?.value)
    }

    /// How far this shard has got in adopting keys from `shard` in a stage: it has all those below
    /// the returned key.
    pub fn adopted(&self, stage: u16, shard: usize) -> u32 {
        self.handed_over(handover_slot(stage, shard as u16, true))
    }

    /// How far this shard has got in releasing keys to `shard` in a stage: it has released all
    /// those below the returned key.
    pub(super) fn released(&self, stage: u16, shard: usize) -> u32 {
        self.handed_over(handover_slot(stage, shard as u16, false))
    }

    fn handed_over(&self, slot: u64) -> u32 {
        let entry = self
            .handovers
            .get(slot)
            .and_then(|position| self.entry(*position));
        match entry.map(|entry| entry.change) {
            Some(Change::Release(handover) | Change::Adopt(handover)) => handover.below,
            _ => 0,
        }
    }

    /// The index that tracks the latest change to the same key or handover, and the slot within
    /// that index.
    fn index(&mut self, change: Change) -> Option<(&mut Table<u32>, u64)> {
        match change {
            Change::Epoch => None,
            Change::Write(record) | Change::Import(record) => {
                Some((&mut self.latest, record.request.key.into()))
            }
            Change::Release(Handover { stage, shard, .. })
            | Change::Adopt(Handover { stage, shard, .. }) => {
                let is_adoption = matches!(change, Change::Adopt(_));
                Some((
                    &mut self.handovers,
                    handover_slot(stage, shard, is_adoption),
                ))
            }
        }
    }

    /// Adds a change as the primary, and returns its position.
    pub(super) fn append(&mut self, change: Change) -> u32 {
        self.push(self.epoch, change);
        self.length()
    }

    pub(super) fn push(&mut self, epoch: u32, change: Change) {
        let position = self.length() + 1;
        let previous = self.index(change).map_or(0, |(index, slot)| {
            std::mem::replace(index.get_or_insert_with(slot, || 0), position)
        });
        let entry = LogEntry {
            epoch,
            previous,
            change,
        };
        if let Some(record) = entry.record() {
            self.requests
                .get_or_insert_with(record.request.id.0, || position);
        }
        self.log.insert(position, entry);
        // Elections and handovers are only safe if they are flushed at once.
        if entry.record().is_none() {
            self.flushed = position;
        }
    }

    /// Undoes all but the first `length` entries, and returns how many writes that discards.
    pub(super) fn truncate(&mut self, length: u32) -> u32 {
        self.flushed = self.flushed.min(length);
        let mut writes = 0;
        for position in (length + 1..=self.length()).rev() {
            let Some(entry) = self.log.remove(position) else {
                break;
            };
            match self.index(entry.change) {
                Some((index, slot)) if entry.previous == 0 => _ = index.remove(slot),
                Some((index, slot)) => index.insert(slot, entry.previous),
                None => {}
            }
            if let Some(record) = entry.record() {
                writes += 1;
                if self.requests.get(record.request.id.0) == Some(&position) {
                    self.requests.remove(record.request.id.0);
                }
            }
        }
        writes
    }

    pub fn size_bytes(&self) -> usize {
        self.log.log_size_bytes()
            + self.requests.log_size_bytes()
            + self.latest.size_bytes()
            + self.handovers.size_bytes()
    }
}
