//! Running without keeping trace entries that nobody will read. They are still numbered and
//! fingerprinted.

use super::destination::Destination;
use super::entries::{Entries, NEVER};
use super::{Model, Progress, Timeline};
use crate::{EntryId, Time};

/// The number of events between two estimates of how far the destination is.
const EVENTS_PER_ESTIMATE: u64 = 1_024;
/// The fewest steps between two new checkpoints of an untraced fork. Nobody scrubs through one, and
/// a checkpoint of a busy run costs as much as a thousand events.
const CHECKPOINT_INTERVAL_STEPS: u64 = 8_192;

impl<M: Model> Timeline<M> {
    /// A fork that keeps no trace, for a caller that only reads states.
    pub fn untraced(&self) -> Self {
        let mut fork = self.fork_with(Entries::new(0));
        fork.limits.entries = 0;
        fork.checkpoints.space_by(CHECKPOINT_INTERVAL_STEPS);
        fork.resume_recording();
        fork
    }

    /// Like [`seek_within`](Self::seek_within), for a caller that reads no entries on the way. It
    /// saves time by not building entries that would be evicted before the seek ends.
    pub fn skip_within(&mut self, time: Time, max_events: u64) -> Progress {
        let destination = Destination::Time(time);
        self.restore_if_needed(destination);
        let mut events = 0;
        loop {
            if self.is_far_from(time) {
                self.has_skipped = true;
                self.model.keep_entries_from(NEVER);
            }
            let progress = self.run(destination, EVENTS_PER_ESTIMATE.min(max_events - events));
            self.resume_recording();
            events += progress.events;
            if progress.done && std::mem::take(&mut self.has_skipped) {
                self.record_missing_entries(destination);
            }
            if progress.done || events >= max_events {
                return Progress { events, ..progress };
            }
        }
    }

    /// Whether `time` is so far ahead that, at its mean rate so far, the run will record more than
    /// twice the retained number of entries before reaching it.
    fn is_far_from(&self, time: Time) -> bool {
        let recorded = self.model.next_entry().0 as f64;
        let limit = self.limits.entries as f64;
        let past = self.now().as_nanos() as f64;
        let ahead = time.since(self.now()).as_nanos() as f64;
        recorded > limit && recorded * ahead > 2.0 * limit * past
    }

    /// Replays the last part of a skip to record any entries that are missing. That happens when
    /// the event rate drops, so that `is_far_from` overestimated how many entries were still to
    /// come.
    fn record_missing_entries(&mut self, destination: Destination) {
        let next = self.model.next_entry().0;
        let oldest = EntryId(next.saturating_sub(self.limits.entries as u64).max(1));
        if oldest.0 >= next
            || self
                .entry(oldest)
                .and(self.entry(EntryId(next - 1)))
                .is_some()
        {
            return;
        }
        let checkpoint = self.checkpoints.before_entry(oldest);
        self.model = checkpoint.model.as_ref().clone();
        self.applied = checkpoint.applied;
        self.resume_recording();
        self.run(destination, u64::MAX);
    }
}
