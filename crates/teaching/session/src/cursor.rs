//! Moves the cursor, which keeps all panes at the same time.
//!
//! Events have one order over all panes: by time, then by pane, then as the pane has them. A
//! session has always processed a prefix of that order; a step lengthens or shortens it by one.
//!
//! Seeking can be deferred. After an edit, a heavy run such as a design's then catches up with the
//! cursor over several frames, so that input never waits for it.

use faultline_run::{MAX_STEPS, SETTLE_EVENTS};
use faultline_sim::Time;
use faultline_systems::{Lab, Progress};

use crate::Session;

/// The events that a change simulates at once if seeking is deferred: enough for a command at the
/// cursor.
const DEFERRED_EVENTS: u64 = 2_000;

impl Session {
    /// The cursor's time. During a long seek, the time of the pane that is furthest ahead.
    pub fn now(&self) -> Time {
        // While a deferred seek is under way, report its target. A fault placed or a link made
        // meanwhile belongs where the user put the cursor, not where the panes have got to.
        if let Some(seek_target) = self.seek_target.filter(|_| self.is_deferring()) {
            return seek_target;
        }
        self.panes
            .iter()
            .map(|pane| pane.lab.now())
            .max()
            .unwrap_or(Time::ZERO)
    }

    /// Events processed up to the cursor, in all panes.
    pub fn events(&self) -> u64 {
        self.panes.iter().map(|pane| pane.lab.events()).sum()
    }

    /// When the next event or command is due in any pane; none when all are over.
    pub fn next_time(&self) -> Option<Time> {
        self.panes
            .iter()
            .filter_map(|pane| pane.lab.next_time())
            .min()
    }

    /// Moves the cursor forward or back to `to`, processing at most about `max_events`; call again
    /// until the target is reached. By then, every event due at `to` has been processed. If the
    /// cursor is between two events of one instant, seeking to that instant changes nothing.
    pub fn seek(&mut self, to: Time, max_events: u64) -> Progress {
        if self.within_instant && to == self.now() {
            return Progress {
                events: 0,
                reached: true,
            };
        }
        self.seek_target = Some(to);
        self.settle(max_events)
    }

    /// Continues the seek in progress, if any.
    pub fn settle(&mut self, max_events: u64) -> Progress {
        let Some(to) = self.seek_target else {
            return Progress {
                events: 0,
                reached: true,
            };
        };
        let to = to.min(self.failed_at().unwrap_or(Time::MAX));
        self.within_instant = false;
        let events_per_pane = (max_events / self.panes.len() as u64).max(1);
        let mut total = Progress {
            events: 0,
            reached: true,
        };
        for pane in &mut self.panes {
            let progress = pane.lab.skip_to(to, events_per_pane);
            total.events += progress.events;
            total.reached &= progress.reached;
        }
        if total.reached {
            self.seek_target = None;
            self.defers_once = false;
        }
        total
    }

    /// Whether the cursor has reached its seek target.
    pub fn is_settled(&self) -> bool {
        self.seek_target.is_none()
    }

    /// The target of the seek in progress, or else the cursor's time.
    pub(crate) fn target(&self) -> Time {
        self.seek_target.unwrap_or_else(|| self.now())
    }

    /// Makes later changes to a [heavy](Lab::is_heavy) run return before the cursor is back in
    /// place, so that they do not block the page. Finish the seek with [`Session::settle`].
    pub fn defer_seeking(&mut self) {
        self.defers_seeking = self.panes.iter().any(|pane| pane.lab.is_heavy());
    }

    /// Makes one change with seeking deferred even for a light run, since a setting may make it
    /// heavy.
    pub fn deferring<R>(&mut self, change: impl FnOnce(&mut Self) -> R) -> R {
        let was_deferring = std::mem::replace(&mut self.defers_seeking, true);
        let result = change(self);
        self.defers_seeking = was_deferring;
        self.defers_once = !self.is_settled();
        result
    }

    fn is_deferring(&self) -> bool {
        self.defers_seeking || self.defers_once
    }

    /// Whether seeking is deferred and the panes are still behind the cursor.
    pub fn is_catching_up(&self) -> bool {
        self.is_deferring() && !self.is_settled()
    }

    fn events_at_once(&self) -> u64 {
        if self.is_deferring() {
            DEFERRED_EVENTS
        } else {
            SETTLE_EVENTS
        }
    }

    /// If seeking is deferred, rewinds the panes to `at`, the time of a command that is about to
    /// change. A pane would otherwise recompute everything from there to its cursor at once.
    pub(crate) fn rewind_for(&mut self, at: Time) {
        for pane in &mut self.panes {
            if self.defers_seeking && pane.lab.now() > at {
                pane.lab.seek(at, 0);
            }
        }
    }

    /// Brings the cursor to `to` after a change.
    pub(crate) fn return_to(&mut self, to: Time) {
        self.seek_target = Some(to);
        self.settle(self.events_at_once());
    }

    /// Moves the cursor to a run's saved position: `steps` events into the instant `at`.
    pub(crate) fn open_at(&mut self, at: Time, steps: u64) {
        if steps == 0 || at == Time::ZERO {
            return self.return_to(at);
        }
        self.return_to(Time::from_nanos(at.as_nanos() - 1));
        for _ in 0..steps.min(MAX_STEPS) {
            if self.next_time() != Some(at) || !self.step() {
                // The instant has fewer events than when the run was shared, so process them all.
                return self.return_to(at);
            }
        }
    }

    /// Moves the cursor to just after the event that wrote one of a pane's trace entries, or else
    /// after all the events of that time.
    pub fn seek_entry(&mut self, pane: usize, at: Time, entry: Option<u64>) {
        let Some(entry) = entry else {
            return self.return_to(at);
        };
        self.return_to(Time::from_nanos(at.as_nanos().saturating_sub(1)));
        while self.lab(pane).last_entry() < entry && self.next_time() == Some(at) && self.step() {}
    }

    /// Lets the next event or command of any pane happen, and moves the cursor to its time;
    /// false when there is none.
    pub fn step(&mut self) -> bool {
        if !self.settle(self.events_at_once()).reached {
            return false;
        }
        let last = self.failed_at().unwrap_or(Time::MAX);
        let Some(at) = self.next_time().filter(|at| *at <= last) else {
            return false;
        };
        // Of panes with events at the same time, the first one steps.
        let next = self
            .panes
            .iter_mut()
            .find(|pane| pane.lab.next_time() == Some(at));
        if !next.is_some_and(|pane| pane.lab.step()) {
            return false;
        }
        self.align(at);
        true
    }

    /// Takes the last event or command of any pane back, restoring the exact state; false when
    /// nothing happened after the first instant.
    pub fn step_back(&mut self) -> bool {
        if !self.settle(self.events_at_once()).reached {
            return false;
        }
        let last: Vec<Option<Time>> = self
            .panes
            .iter_mut()
            .map(|p| last_time(&mut p.lab))
            .collect();
        let at = match last.iter().flatten().max() {
            Some(&at) if at > Time::ZERO => at,
            _ => return false,
        };
        let Some(index) = last.iter().rposition(|&time| time == Some(at)) else {
            return false;
        };
        let lab = &mut self.panes[index].lab;
        lab.step_back();
        let before = last_time(lab);
        let others = last.iter().enumerate().filter(|&(other, _)| other != index);
        let now = others
            .filter_map(|(_, &time)| time)
            .chain(before)
            .max()
            .unwrap_or(Time::ZERO);
        self.align(now);
        true
    }

    /// Moves the clock of every pane to `at`, but processes nothing that is due there.
    fn align(&mut self, at: Time) {
        self.within_instant = false;
        for pane in &mut self.panes {
            if pane.lab.next_time().is_some_and(|next| next <= at) {
                self.within_instant = true;
            } else {
                pane.lab.seek(at, u64::MAX);
            }
        }
    }

    /// How many events of the current instant have been processed; 0 if the instant is complete.
    pub(crate) fn steps_within_instant(&self) -> u64 {
        if !self.within_instant {
            return 0;
        }
        let now = self.now();
        let mut steps = 0;
        for pane in &self.panes {
            let mut past = pane.lab.untraced();
            while steps < MAX_STEPS && past.step_back() && past.next_time() == Some(now) {
                steps += 1;
            }
        }
        steps
    }
}

/// The time of a run's last processed event; none at its start.
fn last_time(lab: &mut Lab) -> Option<Time> {
    if !lab.step_back() {
        return None;
    }
    let at = lab.next_time();
    lab.step();
    at
}
