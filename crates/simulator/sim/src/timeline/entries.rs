//! The trace entries that a timeline keeps: a contiguous range of ids, bounded in number.

use super::Model;
use super::chunked::Chunked;
use crate::{Entry, EntryId, Time};

/// An id that no entry reaches. Passing it to `keep_entries_from` makes a model keep no entries.
pub(super) const NEVER: EntryId = EntryId(u64::MAX);

#[derive(Clone)]
pub(super) struct Entries {
    list: Chunked<Entry>,
    limit: usize,
    /// A buffer for draining the model's entries, reused to save an allocation.
    scratch: Vec<Entry>,
}

impl Entries {
    pub(super) fn new(limit: usize) -> Self {
        Self {
            list: Chunked::new(),
            limit,
            scratch: Vec::new(),
        }
    }

    /// The half-open range of retained ids; `None` if there are none.
    fn ids(&self) -> Option<(u64, u64)> {
        let first = self.list.get(0)?.id.0;
        Some((first, first + self.list.len() as u64))
    }

    /// Drains a model's recorded entries into the list.
    pub(super) fn take_from<M: Model>(&mut self, model: &mut M) {
        model.drain_entries(&mut self.scratch);
        self.append_scratch();
    }

    /// Appends `scratch`, whose ids must be consecutive.
    fn append_scratch(&mut self) {
        let Some(from) = self.scratch.first().map(|entry| entry.id.0) else {
            return;
        };
        let mut duplicates = 0;
        if let Some((first, end)) = self.ids() {
            if (first..=end).contains(&from) {
                // Skip the entries that an earlier pass recorded.
                duplicates = ((end - from) as usize).min(self.scratch.len());
            } else {
                // The new entries are not contiguous with the retained range, so start a new range.
                self.list.truncate(0);
            }
        }
        let fresh = self.scratch.len() - duplicates;
        // A busy run records a thousand entries a frame, so evict the oldest in one batch.
        let skipped = fresh.saturating_sub(self.limit);
        let excess = (self.list.len() + fresh - skipped).saturating_sub(self.limit);
        self.list.remove_first(excess);
        self.list
            .extend(self.scratch.drain(..).skip(duplicates + skipped));
    }

    /// The first id that a model must record, given that its next id is `next`.
    pub(super) fn resume_from(&self, next: EntryId) -> EntryId {
        match self.ids() {
            _ if self.limit == 0 => NEVER,
            Some((first, end)) if (first..=end).contains(&next.0) => EntryId(end),
            _ => EntryId(0),
        }
    }

    /// Forgets entries from an id on, because the past has changed.
    pub(super) fn forget_from(&mut self, id: EntryId) {
        if let Some((first, _)) = self.ids() {
            self.list.truncate(id.0.saturating_sub(first) as usize);
        }
    }

    /// Discards the entries at or after `time`, but keeps any whose id is below `id`.
    pub(super) fn forget_at(&mut self, time: Time, id: EntryId) {
        let first = self.list.partition_point(|entry| entry.time < time);
        if let Some(entry) = self.list.get(first) {
            self.forget_from(entry.id.max(id));
        }
    }

    /// The entries from an id up to another, the end excluded.
    pub(super) fn range(
        &self,
        from: EntryId,
        end: EntryId,
    ) -> impl DoubleEndedIterator<Item = &Entry> {
        let (first, all_end) = self.ids().unwrap_or((0, 0));
        let from = from.0.clamp(first, all_end);
        let end = end.0.clamp(from, all_end);
        self.list
            .range((from - first) as usize..(end - first) as usize)
    }

    /// The entries from one time to another, both included.
    pub(super) fn between(&self, from: Time, to: Time) -> impl DoubleEndedIterator<Item = &Entry> {
        let start = self.list.partition_point(|entry| entry.time < from);
        let end = self.list.partition_point(|entry| entry.time <= to);
        self.list.range(start..end.max(start))
    }

    pub(super) fn get(&self, id: EntryId) -> Option<&Entry> {
        let (first, _) = self.ids()?;
        self.list
            .get(usize::try_from(id.0.checked_sub(first)?).ok()?)
    }

    /// The number of entries before `next` that are no longer retained.
    pub(super) fn dropped(&self, next: EntryId) -> u64 {
        let recorded = next.0.saturating_sub(1);
        match self.ids() {
            Some((first, _)) => (first - 1).min(recorded),
            None => recorded,
        }
    }
}
