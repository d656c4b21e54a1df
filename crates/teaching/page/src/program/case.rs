//! One case of an exercise's tests, which stays on the stage while the learner works on it.

use faultline_lesson::suite::{Feedback, Verdict};
use faultline_view::arrangement::Shown;

/// The note on a case that passes, so that it is not mistaken for the whole suite.
const PASSED_CASE_NOTE: &str = "That is only one case; Run tests checks them all.";

/// A run that has failed a test.
#[derive(Clone, Debug, PartialEq)]
pub struct TestCase {
    /// The name of its scenario.
    pub scenario: String,
    /// That name with the run's number or seed.
    pub title: String,
    /// How the program on the stage does in it; none while that is being found out.
    pub result: Option<CaseResult>,
    /// Whether the program on the stage has passed all the other tests too.
    pub has_passed_all: bool,
}

/// How one program does in a case.
#[derive(Clone, Debug, PartialEq)]
pub struct CaseResult {
    /// The program.
    pub code: String,
    /// Whether it passes.
    pub verdict: Verdict,
    /// The requirement that it does not meet.
    pub expected: String,
    /// The behaviour that was observed instead.
    pub found: String,
    /// Where the failure can be seen; `None` for a result from a link, which does not include it.
    pub evidence: Option<Evidence>,
}

/// Where a failure can be seen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Evidence {
    /// Its time, in nanoseconds.
    pub at: u64,
    /// The end of the test's run, in nanoseconds.
    pub until: u64,
    /// The view that shows it; none for the step's own.
    pub view: Option<Shown>,
    /// The names to highlight on the stage.
    pub marks: Vec<String>,
    /// Whether the evidence names a node, in which case that node's state is worth showing.
    pub has_node: bool,
    /// All of the evidence, in JSON as the engine wrote it, for the debugger.
    pub json: String,
}

impl TestCase {
    /// Its verdict, once that is known.
    pub fn verdict(&self) -> Option<Verdict> {
        self.result.as_ref().map(|result| result.verdict)
    }

    /// Where its failure can be seen.
    pub fn evidence(&self) -> Option<&Evidence> {
        self.result.as_ref()?.evidence.as_ref()
    }

    /// Whether the engine has yet to judge the program on the stage.
    pub fn needs_judging(&self) -> bool {
        matches!(self.verdict(), None | Some(Verdict::Failed)) && self.evidence().is_none()
    }

    /// The heading above the stage.
    pub fn heading(&self) -> String {
        let prefix = match self.verdict() {
            None => "Checking",
            Some(Verdict::Passed) => "This case now passes",
            Some(Verdict::Undecided) => "Undecided",
            Some(Verdict::Failed) => "Failed",
        };
        format!("{prefix}: {}", self.title)
    }

    /// The text beneath the heading.
    pub fn finding(&self) -> &str {
        match &self.result {
            None => "Running this case with your latest program\u{2026}",
            Some(_) if self.has_passed_all => "All the other tests pass too.",
            Some(result) if result.verdict == Verdict::Passed => PASSED_CASE_NOTE,
            Some(result) => &result.found,
        }
    }

    /// Encodes the case for the address, so that it survives a reload. The expected and actual
    /// results are included only for a failure.
    pub(crate) fn link_code(&self) -> Option<String> {
        let result = self.result.as_ref();
        let failure = result.filter(|result| result.verdict == Verdict::Failed);
        let (expected, found) =
            failure.map_or(("", ""), |failure| (&failure.expected, &failure.found));
        Feedback::link_code([&self.scenario, expected, found])
    }
}
