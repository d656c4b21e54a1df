//! The outcome of an exercise's tests, and one of their cases on the stage.

use faultline_lesson::suite::{Feedback, Verdict};
use faultline_run::Run;
use faultline_session::Session;

use crate::intent::Tested;
use crate::program::case::{CaseResult, TestCase};

#[derive(Default)]
pub(crate) struct ExerciseState {
    /// The test results of the exercise that was open last.
    tested: Tested,
    /// The case that was put on the stage last, with its run.
    case: Option<(Run, TestCase)>,
    /// The grader's feedback from the link that brought that case.
    graded: Option<Graded>,
}

pub(crate) struct Graded {
    /// The program from the grader's link or, if that could not start, the lesson's starter program
    /// that runs instead. The feedback applies only while the stage runs this program.
    program: String,
    pub feedback: Feedback,
    /// Whether the link's program could not start, so that the stage runs another.
    pub has_error: bool,
}

impl ExerciseState {
    /// The summary of the current exercise's tests; `None` before they have run.
    pub fn summary(&self, session: &Session) -> Option<&str> {
        let Tested { step, summary, .. } = &self.tested;
        (*step == session.step_index() && !summary.is_empty()).then_some(summary)
    }

    /// The test case on the stage. Changing the program keeps the case but clears its result.
    pub fn case(&self, session: &Session) -> Option<TestCase> {
        let (run, case) = self.case.as_ref()?;
        let mut case = (run_conditions(session) == *run).then(|| case.clone())?;
        case.result.take_if(|result| result.code != session.code());
        case.has_passed_all = case.verdict() == Some(Verdict::Passed)
            && self.tested.step == session.step_index()
            && self.tested.passed.as_deref() == Some(session.code());
        Some(case)
    }

    /// A link's feedback, for as long as its case and its program are on the stage.
    pub fn graded(&self, session: &Session) -> Option<&Graded> {
        let graded = self.graded.as_ref()?;
        (graded.program == session.code() && self.case(session).is_some()).then_some(graded)
    }

    pub fn set_tested(&mut self, tested: Tested) {
        self.tested = tested;
    }

    pub fn set_case(&mut self, session: &Session, case: TestCase) {
        self.case = Some((run_conditions(session), case));
        self.graded = None;
    }

    pub fn set_case_result(&mut self, result: CaseResult) {
        if let Some((_, case)) = &mut self.case {
            case.result = Some(result);
        }
    }

    /// Returns whether there was a case.
    pub fn forget_case(&mut self) -> bool {
        self.case.take().is_some()
    }

    pub fn set_graded(&mut self, session: &Session, feedback: Feedback) {
        self.graded = Some(Graded {
            program: session.code().to_owned(),
            feedback,
            has_error: false,
        });
    }

    /// Notes that the program on the stage stands in for the link's.
    pub fn note_graded_error(&mut self, session: &Session) {
        if let Some(graded) = &mut self.graded {
            graded.program = session.code().to_owned();
            graded.has_error = true;
        }
    }
}

/// The run without its cursor and its program.
fn run_conditions(session: &Session) -> Run {
    Run {
        at: 0,
        code: String::new(),
        ..session.edits()
    }
}
