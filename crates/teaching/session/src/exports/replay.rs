//! The whole trace of a run, from its first entry.
//!
//! A lab keeps only the end of a long trace. The run is therefore restarted and advanced in
//! stretches short enough that no entries are dropped, and the entries are read after each stretch.
//! Rewinding the existing lab would not work, because it skips ahead to checkpoints when it seeks
//! forward.

use faultline_sim::Time;
use faultline_systems::{Lab, LogEntry};

use crate::Session;
use crate::exports::{ExportError, Progress};

/// The number of events between reads of the trace. Even if all of them were broadcasts, which
/// write the most entries, the lab would keep far more entries than they write.
const EVENTS_PER_BATCH: u64 = 200;
/// How many entries are read at a time. They take more memory as text than they do in the lab.
const PAGE_ENTRIES: usize = 1_000;

/// A replay of a run, which yields its whole trace.
pub(crate) struct Replay {
    lab: Lab,
    until: Time,
    /// The id of the last entry wanted: the cursor may stand between two events of one instant.
    last: u64,
    /// The id of the next entry.
    next: u64,
}

impl Replay {
    pub(crate) fn of(session: &Session, pane: usize) -> Result<Self, ExportError> {
        let lab = crate::exports::lab(session, pane)?;
        Ok(Self {
            until: lab.now(),
            last: lab.last_entry(),
            next: 1,
            lab: session.rebuild()?.swap_remove(pane),
        })
    }

    /// The simulated time at which the replay ends.
    pub(crate) fn until(&self) -> Time {
        self.until
    }

    /// Advances by about `max_events`, and calls `visit` with every new entry in order.
    pub(crate) fn step(
        &mut self,
        max_events: u64,
        visit: &mut dyn FnMut(&LogEntry) -> Result<(), ExportError>,
    ) -> Result<Progress, ExportError> {
        let mut left = max_events.max(1);
        loop {
            let progress = self.lab.seek(self.until, left.min(EVENTS_PER_BATCH));
            self.visit_new_entries(visit)?;
            if self.next > self.last {
                return Ok(Progress::DONE);
            }
            if progress.reached {
                return Err(ExportError::Gap {
                    from: self.next,
                    to: self.last,
                });
            }
            left = left.saturating_sub(progress.events.max(1));
            if left == 0 {
                return Ok(Progress::at(self.lab.now(), self.until));
            }
        }
    }

    fn visit_new_entries(
        &mut self,
        visit: &mut dyn FnMut(&LogEntry) -> Result<(), ExportError>,
    ) -> Result<(), ExportError> {
        loop {
            let page = self.lab.trace(self.next, PAGE_ENTRIES);
            for entry in page.iter().take_while(|entry| entry.id <= self.last) {
                if entry.id != self.next {
                    return Err(ExportError::Gap {
                        from: self.next,
                        to: entry.id - 1,
                    });
                }
                visit(entry)?;
                self.next += 1;
            }
            if page.len() < PAGE_ENTRIES || self.next > self.last {
                return Ok(());
            }
        }
    }
}
