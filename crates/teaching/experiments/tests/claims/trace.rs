//! One pane's whole trace, which is all that an oracle sees.

use faultline_sim::Time;
use faultline_systems::{Lab, LogEntry, Values};

/// Few enough that a lab still has their entries.
const EVENTS_PER_SLICE: u64 = 200;

pub struct Trace {
    pub entries: Vec<LogEntry>,
    pub values: Values,
    /// When the reader acted, and when the period ends.
    pub since: Time,
    pub end: Time,
}

impl Trace {
    /// Plays a lab from its start to `end`.
    pub fn of(lab: &mut Lab, since: Time, end: Time) -> Self {
        let mut entries: Vec<LogEntry> = Vec::new();
        loop {
            let is_over = lab.seek(end, EVENTS_PER_SLICE).reached;
            entries.extend(lab.trace(entries.len() as u64 + 1, usize::MAX));
            assert_eq!(
                entries.len() as u64,
                lab.last_entry(),
                "the trace has a gap"
            );
            if is_over {
                return Self {
                    entries,
                    values: lab.values().clone(),
                    since,
                    end,
                };
            }
        }
    }

    /// The entries of a kind, such as "sent", "delivered" or "noted".
    pub fn of_kind<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a LogEntry> {
        self.entries.iter().filter(move |entry| entry.kind == kind)
    }
}
