//! The instructor's record of one device: its last report, and when things happened.

use serde::{Deserialize, Serialize};

use super::report::{Place, Progress, Report, Request, Task};

/// How many of the steps that a student has visited are remembered.
const MAX_VISITED: usize = 50;

#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub(super) struct Student {
    pub progress: Option<Progress>,
    /// The call for help, with any run that came with it.
    #[serde(flatten)]
    help: Slot,
    /// A run that was shared without a call for help, and so is not linked to the student's desk.
    #[serde(default)]
    sent: Slot,
    pub heard_ms: u64,
    pub advanced_ms: u64,
    visited: Vec<Place>,
}

/// Holds one of a student's two possible requests: a call for help, or a shared run.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub(super) struct Slot {
    pub request: Option<Request>,
    /// The ticket of a request that the instructor has resolved, kept until the device stops
    /// sending it.
    pub closed_ticket: Option<u32>,
    pub asked_ms: u64,
}

impl Student {
    pub fn update(&mut self, report: Report, now_ms: u64) {
        self.heard_ms = now_ms;
        self.update_progress(report.progress, now_ms);
        let mut first = report.request;
        let help = first.take_if(|request| request.wants_help());
        let sent = first.or(report.sent).filter(|sent| !sent.wants_help());
        self.help.update(help, now_ms);
        self.sent.update(sent, now_ms);
    }

    pub fn slots(&self) -> [&Slot; 2] {
        [&self.help, &self.sent]
    }

    pub fn close_request(&mut self, ticket: u32) {
        for slot in [&mut self.help, &mut self.sent] {
            if slot.holds(ticket) {
                slot.request = None;
                slot.closed_ticket = Some(ticket);
            }
        }
    }

    /// Stores the reported progress, and notes the time if the student has advanced: by reaching a
    /// new step, or with a better attempt than any before.
    fn update_progress(&mut self, progress: Option<Progress>, now_ms: u64) {
        match &progress {
            None => self.visited.clear(),
            Some(progress) if !self.visited.contains(&progress.place) => {
                self.visited.truncate(MAX_VISITED - 1);
                self.visited.insert(0, progress.place.clone());
                self.advanced_ms = now_ms;
            }
            Some(progress) if progress.tasks.iter().any(|task| self.is_better(task)) => {
                self.advanced_ms = now_ms;
            }
            Some(_) => {}
        }
        self.progress = progress;
    }

    fn is_better(&self, task: &Task) -> bool {
        let score = |task: &Task| (task.is_solved, task.best);
        let mut known = self.progress.iter().flat_map(|progress| &progress.tasks);
        let before = known.find(|known| known.place == task.place);
        score(task) > before.map(score).unwrap_or_default()
    }
}

impl Slot {
    pub fn holds(&self, ticket: u32) -> bool {
        self.request
            .as_ref()
            .is_some_and(|request| request.ticket == ticket)
    }

    fn update(&mut self, request: Option<Request>, now_ms: u64) {
        let Some(request) = request else {
            self.request = None;
            self.closed_ticket = None;
            return;
        };
        if self.closed_ticket == Some(request.ticket) {
            return;
        }
        // A call for help keeps its place in the queue if the student only attaches a run or
        // corrects their desk.
        let keeps_place = self.request.as_ref().is_some_and(|old| {
            old.wants_help() == request.wants_help()
                && (old.wants_help() || old.ticket == request.ticket)
        });
        if !keeps_place {
            self.asked_ms = now_ms;
        }
        self.request = Some(request);
        self.closed_ticket = None;
    }
}
