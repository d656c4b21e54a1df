//! The report that a student's device sends, and its limits. A test writes those that the device
//! needs into `static/live/lab/limits.js`.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;

const MAX_NAME_BYTES: usize = 64;
const MAX_TASKS: usize = 30;
const MAX_CONDITIONS: usize = 6;
const MAX_CONDITION_CHARS: usize = 200;
const MAX_DESK_CHARS: usize = 8;
const MAX_LINK_BYTES: usize = 16_000;

#[derive(Deserialize)]
pub(super) struct Report {
    /// The lab's number.
    pub lab: u32,
    /// The student's progress; `None` unless they have agreed to share it.
    pub progress: Option<Progress>,
    pub request: Option<Request>,
    /// A run that was shared separately, when `request` holds a call for help.
    pub sent: Option<Request>,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub(super) struct Progress {
    pub place: Place,
    /// The goal conditions that the last failed attempt at this step did not meet.
    pub unmet: BTreeSet<String>,
    /// The goals, briefs and exercises that the student has reached.
    pub tasks: Vec<Task>,
}

/// A step of a lesson. Both are empty outside the lessons.
#[derive(Clone, Debug, Default, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub(super) struct Place {
    pub lesson: String,
    pub step: String,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Task {
    pub place: Place,
    pub is_solved: bool,
    pub is_shown: bool,
    pub failures: u16,
    pub hints: u16,
    /// The most conditions that an attempt has met, or the most test runs that one has passed.
    pub best: u16,
    /// How many test runs an exercise has; 0 for a goal, and before the tests have run.
    pub tests: u16,
}

/// A call for help, a run, or both. Every change to it has a new ticket.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub(super) struct Request {
    pub ticket: u32,
    /// The desk at which the student wants help; empty if they want none.
    pub desk: String,
    pub run: Option<Run>,
}

/// A run that a student has shared. The instructor's page validates it before opening it; see
/// `SentRun` in `faultline-page`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Run {
    link: String,
    program: Option<u16>,
    is_design: bool,
    place: Place,
}

impl Report {
    pub fn read(value: Value) -> Option<Self> {
        let report: Self = serde_json::from_value(value).ok()?;
        let is_valid = report.progress.as_ref().is_none_or(Progress::is_valid)
            && (report.request.iter().chain(&report.sent)).all(Request::is_valid);
        is_valid.then_some(report)
    }
}

impl Progress {
    /// The task at the student's step.
    pub fn current_task(&self) -> Option<&Task> {
        self.tasks.iter().find(|task| task.place == self.place)
    }

    fn is_valid(&self) -> bool {
        let places: BTreeSet<_> = self.tasks.iter().map(|task| &task.place).collect();
        let is_short = |condition: &String| condition.chars().count() <= MAX_CONDITION_CHARS;
        self.tasks.len() <= MAX_TASKS
            && places.len() == self.tasks.len()
            && places.into_iter().chain([&self.place]).all(Place::is_valid)
            && self.unmet.len() <= MAX_CONDITIONS
            && self.unmet.iter().all(is_short)
    }
}

impl Place {
    fn is_valid(&self) -> bool {
        self.lesson.len().max(self.step.len()) <= MAX_NAME_BYTES
    }
}

impl Request {
    pub fn wants_help(&self) -> bool {
        !self.desk.is_empty()
    }

    fn is_valid(&self) -> bool {
        let fits = |run: &Run| run.link.len() <= MAX_LINK_BYTES && run.place.is_valid();
        self.desk.chars().count() <= MAX_DESK_CHARS && self.run.as_ref().is_none_or(fits)
    }
}
