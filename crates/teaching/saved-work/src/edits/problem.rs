//! Problems with an edited copy, and their locations.

use crate::edits::field::{Field, Place};

/// How much a problem matters.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Severity {
    /// The change is not applied, so the copy is not ready to be shared or published.
    Error,
    /// The original has been reworded since the change, which still applies.
    Outdated,
    /// The original no longer has this place or label. The change is kept, but not applied.
    Orphaned,
    /// The change applies, and has a consequence that its author should know of.
    Warning,
}

/// A problem with one change.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Problem {
    /// Where it is.
    pub place: Place,
    /// The text at fault; none if it concerns the place as a whole.
    pub field: Option<Field>,
    /// How much it matters.
    pub severity: Severity,
    /// One or two sentences for the copy's author.
    pub message: String,
}

/// Collects the problems at one place.
pub(crate) struct Reporter<'a> {
    pub place: Place,
    pub problems: &'a mut Vec<Problem>,
}

impl Reporter<'_> {
    pub fn add(&mut self, field: Option<Field>, severity: Severity, message: impl Into<String>) {
        self.problems.push(Problem {
            place: self.place.clone(),
            field,
            severity,
            message: message.into(),
        });
    }

    /// The value, or none after reporting why there is none.
    pub fn accept<T>(&mut self, field: Field, outcome: Result<T, String>) -> Option<T> {
        outcome
            .map_err(|why| self.add(Some(field), Severity::Error, why))
            .ok()
    }
}
