//! *Test my design*. The browser runs the fault search, and reports here how far it has come.

use faultline_design::{Design, Kind};
use faultline_run::Run;
use faultline_run::explore::{Counterexample, Explored};
use faultline_systems::text::{counted, listed};

use super::Studio;
use crate::{LessonState, clock};

/// The search crashes and cuts off each machine, and then tries about so many random schedules. A
/// count, unlike a time limit, gives the same verdict on every device.
const RANDOM_RUNS: u64 = 40;

/// How a test stands.
#[derive(Clone, Debug, PartialEq)]
pub enum Test {
    /// The search is running.
    Searching(Explored),
    /// It has ended, with these words.
    Over {
        /// Whether it broke the design.
        is_broken: bool,
        /// The verdict.
        words: String,
    },
}

impl Test {
    /// Its progress or its verdict.
    pub fn words(&self) -> String {
        match self {
            Self::Searching(Explored { found: Some(_), .. }) => {
                "Found a way to break it. Looking for a simpler one\u{2026}".to_owned()
            }
            Self::Searching(explored) => format!(
                "Looking for faults that lose a write or duplicate a payment\u{2026} {} so far.",
                counted(explored.runs, "run", "runs")
            ),
            Self::Over { words, .. } => words.clone(),
        }
    }
}

impl Studio {
    pub(super) fn start_or_stop_test(&mut self, page: &mut LessonState) {
        if let Some(Test::Searching(explored)) = self.test.take() {
            return self.conclude_test(page, &explored);
        }
        page.playback.pause();
        self.select(page, None);
        self.test = Some(Test::Searching(Explored::default()));
        page.status.announce("Testing the design.");
    }

    pub(super) fn note_search(
        &mut self,
        page: &mut LessonState,
        progress: Result<Explored, String>,
    ) {
        // An edit ends the search, but its last report may still be on the way.
        if self
            .test
            .take_if(|test| matches!(test, Test::Searching(_)))
            .is_none()
        {
            return;
        }
        let enough = runs_needed(&self.design);
        match progress {
            Ok(explored)
                if explored.is_over || explored.found.is_none() && explored.runs >= enough =>
            {
                self.conclude_test(page, &explored)
            }
            Ok(explored) => self.test = Some(Test::Searching(explored)),
            Err(why) => page.status.refuse(why),
        }
    }

    fn conclude_test(&mut self, page: &mut LessonState, explored: &Explored) {
        let words = match &explored.found {
            None if explored.runs == 0 => return,
            None => describe_pass(&self.design, explored.runs),
            Some(found) => {
                let session = page.session();
                let run = Run {
                    step: session.edits().step,
                    ..session.disturbed(self.pane, found)
                };
                page.playback.pause();
                if page
                    .status
                    .report(page.playback.change(|session| session.go_to(&run)))
                    .is_none()
                {
                    return;
                }
                // The faults are timed for this design, and the cursor is at the very instant of its
                // failure. The earlier design would look sound even if it failed a moment later.
                self.baseline = None;
                self.follow_run(page);
                describe(found)
            }
        };
        page.status.announce(&words);
        self.test = Some(Test::Over {
            is_broken: explored.found.is_some(),
            words,
        });
    }
}

fn runs_needed(design: &Design) -> u64 {
    RANDOM_RUNS + 2 * u64::from(design.machines())
}

fn describe(found: &Counterexample) -> String {
    let fault =
        |(at, text): &(u64, String)| format!("\u{201c}{text}\u{201d} at {}", clock::seconds(*at));
    match found.commands.len() {
        0 => "The design fails the test even without a fault.".to_owned(),
        1 | 2 => format!(
            "The test broke the design with {}.",
            listed(found.commands.iter().map(fault), "and")
        ),
        count => format!("The test broke the design with the {count} faults on the timeline."),
    }
}

/// Claims nothing about traffic that the design does not have.
fn describe_pass(design: &Design, runs: u64) -> String {
    let sends = |setting| {
        design
            .parts_of(Kind::Clients)
            .any(|part| design.parts[part].settings.int(setting) > 0)
    };
    let has_database = design.parts_of(Kind::Database).next().is_some();
    // A test that was cut short may not have reached every kind of fault.
    let extent = match runs >= runs_needed(design) {
        true => "with crashes, partitions, pauses and message loss",
        false => "before the test stopped",
    };
    let runs = counted(runs, "run", "runs");
    match (has_database, sends("writes"), sends("payments")) {
        (true, _, true) => {
            format!("In {runs} {extent}, no write was lost and no payment was duplicated.")
        }
        (true, true, false) => format!(
            "In {runs} {extent}, no write was lost. The clients send no payments, so duplicates were not tested."
        ),
        _ => "This design stores no writes, so the test had nothing to check.".to_owned(),
    }
}
