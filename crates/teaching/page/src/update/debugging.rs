//! A test's case on the stage, and following the debugger from call to call.

use faultline_lesson::suite::{Feedback, Verdict};
use faultline_run::Run;
use faultline_session::Session;
use faultline_sim::Time;

use crate::intent::Selected;
use crate::panel::Panel;
use crate::program::case::{CaseResult, TestCase};
use crate::state::ViewChoice;
use crate::{Control, Effect, LessonState, Region};

impl LessonState {
    /// The test's case that is on the stage with the learner's program.
    pub fn test_case(&self) -> Option<TestCase> {
        let graded = self.exercise.graded(self.session());
        let runs_substitute = graded.is_some_and(|graded| graded.has_error);
        self.exercise
            .case(self.session())
            .filter(|_| !runs_substitute)
    }

    pub(super) fn show_failed_test(&mut self, run: &Run, case: TestCase) {
        self.playback.pause();
        self.clear_stage();
        self.walkthrough.stop();
        if self.try_change(|session| session.go_to(run)).is_none() {
            return;
        }
        self.stage_case(case);
        self.show_evidence();
        // Presenter mode has no Play button, so the presenter plays the case with Space. Focus the
        // page, or Space would press whichever button has the focus.
        if self.is_presenting() {
            self.emit(Effect::Focus(Control::Page));
        }
    }

    pub(super) fn show_graded_test(&mut self, feedback: Feedback) {
        let has_failed = !feedback.found.is_empty();
        self.stage_case(TestCase {
            has_passed_all: false,
            scenario: feedback.scenario.clone(),
            title: format!("{}, seed {}", feedback.scenario, self.session().seed()),
            result: has_failed.then(|| CaseResult {
                code: self.session().code().to_owned(),
                verdict: Verdict::Failed,
                expected: feedback.expected.clone(),
                found: feedback.found.clone(),
                evidence: None,
            }),
        });
        if has_failed {
            self.exercise.set_graded(self.playback.session(), feedback);
        }
    }

    fn stage_case(&mut self, case: TestCase) {
        self.stage_view.begin_step();
        let announcement = format!("The stage shows a test. {}.", case.heading());
        self.status.announce(announcement);
        self.exercise.set_case(self.playback.session(), case);
        self.mark_stage_for_step();
    }

    /// Goes to the moment of the case's failure, in the view that shows it.
    pub(super) fn show_evidence(&mut self) {
        let Some(evidence) = self.test_case().and_then(|case| case.result?.evidence) else {
            return;
        };
        self.panels.close_if(Panel::is_text);
        self.playback
            .change(|session| session.keep_until(Time::from_nanos(evidence.until)));
        self.seek(Time::from_nanos(evidence.at));
        self.stage_view.begin_step();
        let view = evidence
            .view
            .unwrap_or(self.stage_view.shown(&self.playback));
        self.stage_view.choose(ViewChoice::Show(view));
        self.emit(Effect::Debug(Box::new(evidence)));
        self.emit(Effect::Reveal(Region::Heading));
    }

    /// Runs another program in the same case, with the cursor where it is.
    pub(super) fn run_case(&mut self, code: &str) {
        self.panels.close_if(Panel::is_text);
        if code != self.session().code() {
            self.try_change(|session| session.set_code(code));
        }
        self.announce_case();
    }

    pub(super) fn note_case_result(&mut self, result: CaseResult) {
        if result.code == self.session().code() {
            self.exercise.set_case_result(result);
            self.announce_case();
            self.mark_stage_for_step();
            self.schedule_address();
        }
    }

    fn announce_case(&mut self) {
        if let Some(case) = self.test_case() {
            let announcement = format!("{}. {}", case.heading(), case.finding());
            self.status.announce(announcement);
        }
    }

    /// Goes back to the lesson's own run, with the same program.
    pub(super) fn leave_case(&mut self) {
        let code = self.session().code().to_owned();
        self.forget_case();
        self.stage_view.begin_step();
        self.run_program(&code);
        self.emit(Effect::Focus(Control::Page));
    }

    pub(super) fn forget_case(&mut self) {
        if self.exercise.forget_case() {
            self.playback.change(Session::shorten);
        }
    }

    /// Puts the cursor just after a call, and highlights its node.
    pub(super) fn show_call(&mut self, node: Selected, at: Time, entry: Option<u64>) {
        if self.session().needs_recording() || node.pane >= self.session().pane_count() {
            return;
        }
        self.clear_stage();
        // Stop the step from playing, so that debugging past its end does not advance the lesson.
        self.walkthrough.go_back();
        self.playback.hold();
        self.playback.pause();
        self.playback
            .change(|session| session.seek_entry(node.pane, at, entry));
        self.stage_view.set_live(true);
        self.selection.select(node);
    }
}
