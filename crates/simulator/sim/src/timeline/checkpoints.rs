//! Checkpoints: clones of the model along the run, evenly spread, bounded in number and bytes.

use std::sync::Arc;

use super::destination::{Destination, steps};
use super::{Limits, Model};
use crate::{EntryId, Time};

/// The maximum number of steps between two drains of the trace, so that the recorder stays small.
const BATCH_STEPS_MAX: u64 = 4096;

pub(super) struct Checkpoint<M> {
    /// Shared by forks; never changed.
    pub(super) model: Arc<M>,
    /// The number of commands applied to the model.
    pub(super) applied: usize,
    /// The number of events and commands so far.
    pub(super) steps: u64,
    bytes: usize,
}

impl<M> Clone for Checkpoint<M> {
    fn clone(&self) -> Self {
        Self {
            model: Arc::clone(&self.model),
            ..*self
        }
    }
}

#[derive(Clone)]
pub(super) struct Checkpoints<M> {
    /// Sorted by steps. The first is the start of the run.
    list: Vec<Checkpoint<M>>,
    interval_steps: u64,
    bytes: usize,
    limits: Limits,
}

impl<M: Model> Checkpoints<M> {
    pub(super) fn new(start: &M, limits: Limits) -> Self {
        let mut checkpoints = Self {
            list: Vec::new(),
            interval_steps: limits.interval_steps.max(1),
            bytes: 0,
            limits,
        };
        checkpoints.push(start, 0);
        checkpoints
    }

    fn push(&mut self, model: &M, applied: usize) {
        let bytes = model.size_bytes();
        self.bytes += bytes;
        self.list.push(Checkpoint {
            model: Arc::new(model.clone()),
            applied,
            steps: steps(model, applied),
            bytes,
        });
    }

    /// The latest checkpoint from which a destination can be reached by going forwards.
    pub(super) fn latest(&self, destination: Destination) -> &Checkpoint<M> {
        let reachable = self.list.partition_point(|point| {
            destination.is_at_or_after(point.model.as_ref(), point.applied)
        });
        // The start of the run is before every destination.
        &self.list[reachable.saturating_sub(1)]
    }

    /// The latest checkpoint from which a replay records an entry.
    pub(super) fn before_entry(&self, id: EntryId) -> &Checkpoint<M> {
        let before = self
            .list
            .partition_point(|point| point.model.next_entry() <= id);
        &self.list[before.saturating_sub(1)]
    }

    /// Leaves at least this many steps between checkpoints from now on.
    pub(super) fn space_by(&mut self, steps: u64) {
        self.interval_steps = self.interval_steps.max(steps);
    }

    fn last_steps(&self) -> u64 {
        self.list.last().map_or(0, |last| last.steps)
    }

    /// The number of steps to run before stopping to drain the trace and offer a checkpoint.
    pub(super) fn steps_to_next(&self, steps: u64) -> u64 {
        (self.last_steps() + self.interval_steps)
            .saturating_sub(steps)
            .clamp(1, BATCH_STEPS_MAX)
    }

    /// Takes a checkpoint if enough steps have passed since the last one.
    pub(super) fn offer(&mut self, model: &M, applied: usize) {
        if steps(model, applied) < self.last_steps() + self.interval_steps {
            return;
        }
        self.push(model, applied);
        while self.list.len() > 1 && self.exceeds_limits() {
            self.thin();
        }
    }

    fn exceeds_limits(&self) -> bool {
        self.list.len() > self.limits.checkpoints || self.bytes > self.limits.checkpoint_bytes
    }

    /// Removes every other checkpoint, but never the first.
    fn thin(&mut self) {
        let mut odd = true;
        self.list.retain(|_| {
            odd = !odd;
            !odd
        });
        self.bytes = self.list.iter().map(|point| point.bytes).sum();
        self.interval_steps = self.interval_steps.saturating_mul(2);
    }

    /// Discards the checkpoints invalidated by a change to the commands from `index` on, at time
    /// `at`. Checkpoints at exactly `at` are discarded too, because their trace entries are
    /// discarded.
    pub(super) fn forget(&mut self, index: usize, at: Time) {
        let keep = self
            .list
            .partition_point(|point| point.applied <= index && point.model.now() < at);
        self.list.truncate(keep.max(1));
        self.bytes = self.list.iter().map(|point| point.bytes).sum();
    }

    /// The number of checkpoints and their size in bytes.
    pub(super) fn size(&self) -> (usize, usize) {
        (self.list.len(), self.bytes)
    }
}
