//! A run with its history, which can seek to any time, edit past commands and fork.
//!
//! The commands are the source of truth, and every state is computed from them. Checkpoints (clones
//! of the model) only make seeking fast.
//!
//! A command at time t applies when no event at or before t is pending; commands of equal time
//! keep the order in which they were inserted.
//! The state *at* t has all events and all commands up to and including t.

mod checkpoints;
mod chunked;
mod destination;
mod entries;
mod model;
mod untraced;

pub use model::{Action, Model, Refusal};

use checkpoints::Checkpoints;
use destination::{Destination, steps};
use entries::Entries;

use std::ops::Range;

use crate::{Entry, EntryId, Time};

/// The ID of a command on a timeline; never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CommandId(pub u64);

/// A command with its time.
#[derive(Clone, Debug)]
pub struct Placed<M: Model> {
    /// The command's ID.
    pub id: CommandId,
    /// When it applies.
    pub at: Time,
    /// The command.
    pub command: M::Command,
    /// The reason that it was refused when last applied, such as crashing a node that was already
    /// down.
    pub refused: Option<M::Refused>,
    /// The trace entries that it directly produced when last applied; may be empty.
    pub entries: Range<EntryId>,
}

/// Limits on a timeline's memory and work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The most bytes that checkpoints may hold, by [`Model::size_bytes`]. The first checkpoint,
    /// the start of the run, is kept in any case.
    pub checkpoint_bytes: usize,
    /// The maximum number of checkpoints.
    pub checkpoints: usize,
    /// The minimum number of steps between two checkpoints; it doubles whenever they are thinned.
    pub interval_steps: u64,
    /// The maximum number of trace entries. The latest are kept.
    pub entries: usize,
    /// The most events that one call of [`Timeline::seek`] runs.
    pub seek_events: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            checkpoint_bytes: 128 << 20,
            checkpoints: 128,
            interval_steps: 256,
            entries: 200_000,
            seek_events: 20_000_000,
        }
    }
}

/// The result of a seek, which may have run out of its event budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Events that ran in this call.
    pub events: u64,
    /// Whether the destination is reached; if not, call again to go on.
    pub done: bool,
}

/// A run that can be rewound, edited and forked, by replaying its commands from checkpoints.
///
/// The *cursor* is the current point in virtual time. A command at time t applies after all events
/// up to and including t, and simultaneous commands apply in the order of insertion.
pub struct Timeline<M: Model> {
    model: M,
    /// How many of the commands are applied to `model`.
    applied: usize,
    /// Sorted by time, then by insertion order.
    commands: Vec<Placed<M>>,
    next_command: u64,
    checkpoints: Checkpoints<M>,
    entries: Entries,
    /// Whether an unfinished [skip](Self::skip_within) has left entries out.
    has_skipped: bool,
    furthest: Time,
    limits: Limits,
}

/// Cloning forks the timeline: the clone continues independently, and shares existing checkpoints.
impl<M: Model> Clone for Timeline<M> {
    fn clone(&self) -> Self {
        self.fork_with(self.entries.clone())
    }
}

impl<M: Model> Timeline<M> {
    fn fork_with(&self, entries: Entries) -> Self {
        Self {
            model: self.model.clone(),
            applied: self.applied,
            commands: self.commands.clone(),
            next_command: self.next_command,
            checkpoints: self.checkpoints.clone(),
            entries,
            has_skipped: self.has_skipped,
            furthest: self.furthest,
            limits: self.limits,
        }
    }

    /// A timeline that starts with the model as it is.
    pub fn new(model: M) -> Self {
        Self::with_limits(model, Limits::default())
    }

    /// Like [`new`](Self::new), with custom limits.
    pub fn with_limits(mut model: M, limits: Limits) -> Self {
        let mut entries = Entries::new(limits.entries);
        entries.take_from(&mut model);
        Self {
            checkpoints: Checkpoints::new(&model, limits),
            entries,
            has_skipped: false,
            furthest: model.now(),
            model,
            applied: 0,
            commands: Vec::new(),
            next_command: 1,
            limits,
        }
    }

    /// The state at the cursor.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// The cursor.
    pub fn now(&self) -> Time {
        self.model.now()
    }

    /// The time of the next event or command; `None` if nothing is pending.
    pub fn next_time(&self) -> Option<Time> {
        let command = self.commands.get(self.applied).map(|placed| placed.at);
        match (self.model.next_time(), command) {
            (Some(event), Some(command)) => Some(event.min(command)),
            (event, command) => event.or(command),
        }
    }

    /// How many events have run up to the cursor.
    pub fn event_count(&self) -> u64 {
        self.model.event_count()
    }

    /// How many events and commands have happened up to the cursor.
    pub fn step_count(&self) -> u64 {
        steps(&self.model, self.applied)
    }

    /// The latest time that the cursor has reached. Editing the past does not reset it, although
    /// the run after the edit is recomputed.
    pub fn furthest(&self) -> Time {
        self.furthest
    }

    /// The fingerprint of the run up to the cursor.
    pub fn fingerprint(&self) -> u64 {
        self.model.fingerprint()
    }

    /// The commands, by time, then by insertion.
    pub fn commands(&self) -> &[Placed<M>] {
        &self.commands
    }

    /// The number of checkpoints and their size in bytes.
    pub fn checkpoint_size(&self) -> (usize, usize) {
        self.checkpoints.size()
    }

    /// Goes to a time, forwards or back, running at most [`Limits::seek_events`] events.
    pub fn seek(&mut self, time: Time) -> Progress {
        self.seek_within(time, self.limits.seek_events)
    }

    /// Seeks towards a time, running at most `max_events` events so that the caller stays
    /// responsive. Call it again with the same time until it is done.
    pub fn seek_within(&mut self, time: Time, max_events: u64) -> Progress {
        self.seek_to(Destination::Time(time), max_events)
    }

    /// Goes to the moment just after the `n`-th event (0 is the start), or to the end of a run
    /// that has fewer.
    pub fn seek_event(&mut self, n: u64) -> Progress {
        self.seek_to(Destination::Event(n), self.limits.seek_events)
    }

    /// Runs the next event or command; false if there is none.
    pub fn step(&mut self) -> bool {
        let next = self.step_count() + 1;
        self.seek_to(Destination::Step(next), 1);
        self.step_count() == next
    }

    /// Undoes the last event or command; false at the start.
    pub fn step_back(&mut self) -> bool {
        let Some(previous) = self.step_count().checked_sub(1) else {
            return false;
        };
        self.seek_to(Destination::Step(previous), self.limits.seek_events)
            .done
    }

    /// A second timeline with the same past, cursor and commands.
    pub fn fork(&self) -> Self {
        self.clone()
    }

    /// Inserts a command. If `at` is before the cursor, the cursor rewinds to `at`. A command at
    /// the cursor applies at once, unless events of the same time are still pending.
    pub fn insert(&mut self, at: Time, command: M::Command) -> CommandId {
        let id = CommandId(self.next_command);
        self.next_command += 1;
        self.place(Placed {
            id,
            at,
            command,
            refused: None,
            entries: EntryId(0)..EntryId(0),
        });
        id
    }

    /// Removes a command, or returns `None` if there is no such command. If the command was before
    /// the cursor, the cursor rewinds to the command's time.
    pub fn remove(&mut self, id: CommandId) -> Option<Placed<M>> {
        let index = self.commands.iter().position(|placed| placed.id == id)?;
        let placed = self.commands.remove(index);
        self.recompute(index, placed.at);
        Some(placed)
    }

    /// Moves a command to another time; false if there is no such command. If the cursor is after
    /// the old or the new time, it rewinds to the earlier of the two.
    pub fn move_to(&mut self, id: CommandId, at: Time) -> bool {
        self.replace(id, |placed| placed.at = at)
    }

    /// Replaces what a command does; false if there is no such command.
    /// It keeps its time, and comes last among those of equal time.
    pub fn edit(&mut self, id: CommandId, command: M::Command) -> bool {
        self.replace(id, |placed| placed.command = command)
    }

    fn replace(&mut self, id: CommandId, change: impl FnOnce(&mut Placed<M>)) -> bool {
        match self.remove(id) {
            Some(mut placed) => {
                change(&mut placed);
                self.place(placed);
                true
            }
            None => false,
        }
    }

    fn place(&mut self, placed: Placed<M>) {
        let at = placed.at;
        let index = self.commands.partition_point(|other| other.at <= at);
        self.commands.insert(index, placed);
        self.recompute(index, at);
    }

    /// Discards the checkpoints, trace entries and state that depend on the commands from `index`
    /// on, after one of those commands has changed at time `at`.
    fn recompute(&mut self, index: usize, at: Time) {
        self.checkpoints.forget(index, at);
        let cursor_is_valid = self.applied <= index && self.model.now() <= at;
        if cursor_is_valid {
            // If the cursor has been rewound, there are retained entries ahead of it. Keep those up
            // to the change, because a later seek may restore a checkpoint past them instead of
            // recording them again.
            self.entries.forget_at(at, self.model.next_entry());
            self.resume_recording();
            // At the cursor's own time, the command applies now if nothing else comes first.
            if self.model.now() == at && self.model.next_time().is_none_or(|next| next > at) {
                self.seek_to(Destination::Time(at), 0);
            }
        } else {
            self.restore(Destination::Time(at));
            self.entries.forget_from(self.model.next_entry());
            self.model.keep_entries_from(EntryId(0));
            self.seek_to(Destination::Time(at), self.limits.seek_events);
        }
    }

    /// Goes back to the latest checkpoint at or before a destination.
    fn restore(&mut self, destination: Destination) {
        let checkpoint = self.checkpoints.latest(destination);
        self.model = checkpoint.model.as_ref().clone();
        self.applied = checkpoint.applied;
        self.resume_recording();
    }

    /// Makes the model record only the entries that are not already retained.
    fn resume_recording(&mut self) {
        let from = self.entries.resume_from(self.model.next_entry());
        self.model.keep_entries_from(from);
    }

    fn seek_to(&mut self, destination: Destination, max_events: u64) -> Progress {
        self.restore_if_needed(destination);
        self.run(destination, max_events)
    }

    /// Restores the latest checkpoint before the destination, unless the cursor is also before the
    /// destination and at least as close.
    fn restore_if_needed(&mut self, destination: Destination) {
        let cursor_is_before = destination.is_at_or_after(&self.model, self.applied);
        let checkpoint = self.checkpoints.latest(destination);
        if !cursor_is_before || checkpoint.steps > self.step_count() {
            self.restore(destination);
        }
    }

    fn run(&mut self, destination: Destination, max_events: u64) -> Progress {
        let progress = self.advance(destination, max_events);
        self.entries.take_from(&mut self.model);
        self.furthest = self.furthest.max(self.model.now());
        progress
    }

    fn advance(&mut self, destination: Destination, max_events: u64) -> Progress {
        let start = self.model.event_count();
        let horizon = match destination {
            Destination::Time(time) => time,
            Destination::Event(_) | Destination::Step(_) => Time::MAX,
        };
        loop {
            let events = self.model.event_count() - start;
            let left = destination.steps_left(&self.model, self.applied);
            if left == 0 {
                return Progress { events, done: true };
            }
            let command = self.commands.get(self.applied).map(|placed| placed.at);
            let until = command.map_or(horizon, |at| at.min(horizon));
            if self.model.next_time().is_some_and(|event| event <= until) {
                let batch = left
                    .min(max_events - events)
                    .min(self.checkpoints.steps_to_next(self.step_count()));
                if batch == 0 {
                    return Progress {
                        events,
                        done: false,
                    };
                }
                self.model.run_until(until, batch);
                self.entries.take_from(&mut self.model);
            } else {
                // No event is pending up to here: this only moves the clock.
                self.model.run_until(until, 1);
                if command.is_none_or(|at| at > horizon) {
                    return Progress { events, done: true };
                }
                self.apply_next();
            }
            self.checkpoints.offer(&self.model, self.applied);
        }
    }

    fn apply_next(&mut self) {
        if let Some(placed) = self.commands.get_mut(self.applied) {
            let first = self.model.next_entry();
            placed.refused = self.model.apply(&placed.command).err();
            placed.entries = first..self.model.next_entry();
            self.applied += 1;
        }
    }

    /// The entries after `after` up to the cursor, the oldest first, at most `limit`.
    pub fn entries_since(&self, after: EntryId, limit: usize) -> impl Iterator<Item = &Entry> {
        self.entries
            .range(EntryId(after.0.saturating_add(1)), self.model.next_entry())
            .take(limit)
    }

    /// The retained entries between two times, inclusive. This includes entries after the cursor,
    /// if it has been there before.
    pub fn entries_between(&self, from: Time, to: Time) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.between(from, to)
    }

    /// An entry, if it is still kept.
    pub fn entry(&self, id: EntryId) -> Option<&Entry> {
        self.entries.get(id)
    }

    /// How many of the entries before the cursor are not kept any more.
    pub fn entries_dropped(&self) -> u64 {
        self.entries.dropped(self.model.next_entry())
    }
}
