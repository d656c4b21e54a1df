//! The outcome of an exercise's tests, and a failed test on the stage.

use faultline_curriculum::suite::Feedback;
use faultline_run::Run;
use faultline_session::Session;

use crate::intent::Tested;

#[derive(Default)]
pub(crate) struct ExerciseState {
    /// How the tests of the exercise that was open last stand.
    tested: Tested,
    /// The failed test that was put on the stage last, and its heading.
    failed_test: Option<(Run, String)>,
    /// The words that point the stage at what that test found.
    mark: Option<String>,
    /// What a link from `faultline grade` says about that test.
    graded: Option<Graded>,
}

pub(crate) struct Graded {
    /// As it stands in the address.
    pub code: String,
    pub feedback: Feedback,
    /// Whether its program raised an error, so that the stage runs another.
    pub has_error: bool,
}

impl ExerciseState {
    /// What the current exercise's tests have come to; none before they have run.
    pub fn summary(&self, session: &Session) -> Option<&str> {
        let Tested { step, summary, .. } = &self.tested;
        (*step == session.step_index() && !summary.is_empty()).then_some(summary)
    }

    /// The heading of the failed test, until the reader changes the run or its program.
    pub fn failed_test(&self, session: &Session) -> Option<&str> {
        let (run, heading) = self.failed_test.as_ref()?;
        (without_cursor(session) == *run).then_some(heading)
    }

    /// What to highlight, for as long as the failed test is on the stage.
    pub fn mark(&self, session: &Session) -> Option<String> {
        self.failed_test(session).and(self.mark.clone())
    }

    /// The grader's feedback, for as long as its test is on the stage.
    pub fn graded(&self, session: &Session) -> Option<&Graded> {
        let graded = self.graded.as_ref()?;
        self.failed_test(session).map(|_| graded)
    }

    pub fn set_tested(&mut self, tested: Tested) {
        self.tested = tested;
    }

    pub fn name_failed_test(&mut self, session: &Session, heading: String, found: &str) {
        self.mark = value_named_in(found).map(|value| format!("value {value}"));
        self.failed_test = Some((without_cursor(session), heading));
    }

    pub fn set_graded(&mut self, code: String, feedback: Feedback) {
        self.graded = Some(Graded {
            code,
            feedback,
            has_error: false,
        });
    }

    pub fn forget_graded(&mut self) {
        self.graded = None;
    }

    /// Notes that the graded program has raised an error, and returns the name of its scenario.
    pub fn note_graded_error(&mut self) -> Option<&str> {
        let graded = self.graded.as_mut()?;
        graded.has_error = true;
        Some(&graded.feedback.scenario)
    }
}

/// The broadcast value in a finding such as "n4 never received 17." A grader's link carries only
/// these words.
fn value_named_in(found: &str) -> Option<i64> {
    let words: Vec<_> = found.split_whitespace().collect();
    words.windows(2).find_map(|pair| match pair {
        ["received" | "got", value] => value.trim_end_matches('.').parse().ok(),
        _ => None,
    })
}

fn without_cursor(session: &Session) -> Run {
    Run {
        at: 0,
        ..session.edits()
    }
}
