//! Checkers: checks that a test suite can apply to a finished run, beyond its metrics.
//!
//! A checker says what went wrong, and where to look for it. Checkers are listed apart from
//! [`SystemInfo`](crate::SystemInfo) so that they stay out of the page's download, since the page
//! runs no tests itself.

mod call;
mod violation;

use faultline_sim::Entry;

use crate::Lab;

pub use call::{Call, activity};
pub use violation::{Clue, StageView, Violation};

/// A named check of a finished run.
pub struct Checker {
    /// How `tests.toml` names it, e.g. "unique-ids".
    pub name: &'static str,
    /// The requirement that it checks, and the meaning of `limit` if it is used.
    pub help: &'static str,
    /// Checks a run that has reached its end. `limit` is the requirement's `value`, or 0.
    pub check: fn(lab: &Lab, limit: f64) -> Result<(), Violation>,
}

/// Every entry of the run's trace, so that entry `n` is at index `n - 1`.
///
/// # Errors
///
/// The run is so long that its first entries have been discarded. The violation is then marked as
/// undecided.
pub fn whole_trace(lab: &Lab) -> Result<Vec<&Entry>, Violation> {
    let entries: Vec<_> = lab.entries(0, usize::MAX).collect();
    match entries.first() {
        Some(first) if first.id.0 > 1 => Err(Violation::undecided("The run is too long to check.")),
        _ => Ok(entries),
    }
}

/// A field of the message or timer in an entry, as the log shows it.
pub fn field(entry: &Entry, name: &str) -> Option<String> {
    let mut found = None;
    entry.payload.as_ref()?.details(&mut |field, value| {
        if field == name {
            found = Some(value.to_string());
        }
    });
    found
}
