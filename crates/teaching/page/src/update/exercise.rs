//! An exercise in its lesson: running its program, the outcome of its tests, and a failed test on
//! the stage.

use faultline_curriculum::suite::Feedback;
use faultline_run::Run;

use crate::intent::Tested;
use crate::panel::Panel;
use crate::{Control, Effect, LessonState, Region};

impl LessonState {
    pub(super) fn is_exercise(&self) -> bool {
        let step = self.session().current_step();
        step.is_some_and(|step| step.by_code)
    }

    /// Whether the stage runs another program than the one that the lesson has at this step.
    pub(super) fn runs_own_program(&self) -> bool {
        let session = self.session();
        session.code() != session.system().source()
            && session.code() != self.lesson().moment(session.step_index()).code
    }

    pub(super) fn run_program(&mut self, code: &str) {
        self.playback.pause();
        self.editor.note_run_at(self.session().step_index());
        let was_compared = self.session().is_compared();
        if self.is_exercise() {
            self.panels.close_if(Panel::is_text);
            self.take_step(|session| session.run_step(code));
            // With nothing to play, the step's picture stays while the program is recorded.
            if self.playback.playing_until() <= Some(self.session().opens_at()) {
                self.stage_view.set_live(false);
            }
        } else {
            self.try_change(|session| session.set_code(code));
        }
        self.report_on_comparison(was_compared);
    }

    pub(super) fn note_tests(&mut self, tested: Tested) {
        if tested.step != self.session().step_index() {
            return;
        }
        self.walkthrough
            .tested(self.playback.session_unseen(), tested.passed.clone());
        if tested.passed.is_some() {
            self.save_progress();
        }
        if !tested.summary.is_empty() {
            self.status.announce(&tested.summary);
        }
        self.exercise.set_tested(tested);
    }

    pub(super) fn leave_exercise(&mut self) {
        self.playback.pause();
        self.clear_stage();
        self.panels.close_if(Panel::is_text);
        let outcome = self
            .playback
            .change(|session| self.walkthrough.leave_exercise(session));
        self.status.report(outcome);
        self.begin_step();
        self.emit(Effect::Focus(Control::Page));
    }

    /// Notes that the learner was shown a program, which may be the solution to exercises.
    pub(super) fn note_program_seen(&mut self, code: &str) {
        let lesson = self.lesson();
        let mut progress = self.environment.progress.of(&lesson.slug);
        let known = progress.viewed.len();
        for step in lesson.steps.iter().filter(|step| step.by_code) {
            if lesson.solution(Some(step)).trim() == code.trim() {
                progress.view_solution(&step.id);
            }
        }
        if self.content.is_course_lesson() && progress.viewed.len() > known {
            self.emit(Effect::SaveProgress(progress));
        }
    }

    pub(super) fn show_failed_test(&mut self, run: &Run, heading: String, found: &str) {
        self.playback.pause();
        self.clear_stage();
        self.panels.close_if(Panel::is_text);
        self.walkthrough.stop();
        if self.try_change(|session| session.go_to(run)).is_none() {
            return;
        }
        self.exercise.forget_graded();
        self.name_failed_test(heading, found);
        self.emit(Effect::Reveal(Region::Heading));
        // Presenter mode has no Play button, and Space would press the focused one instead.
        if self.is_presenting() {
            self.emit(Effect::Focus(Control::Page));
        }
    }

    pub(super) fn show_graded_test(&mut self, code: String, feedback: Feedback) {
        let seed = self.session().edits().seed;
        self.name_failed_test(
            format!("{}, seed {seed}", feedback.scenario),
            &feedback.found,
        );
        self.exercise.set_graded(code, feedback);
    }

    /// Goes on naming a grader's test after its program's error, which the editor shows.
    pub(super) fn note_graded_error(&mut self) {
        if let Some(scenario) = self.exercise.note_graded_error() {
            let heading = format!("{scenario}: the program has an error");
            self.name_failed_test(heading, "");
        }
    }

    /// Presents the run on the stage as a failed test.
    fn name_failed_test(&mut self, heading: String, found: &str) {
        // The step's own choice of cluster or results shows its failures best.
        self.stage_view.begin_step();
        self.status
            .announce(format!("The stage shows a failed test. {heading}."));
        self.exercise
            .name_failed_test(self.playback.session(), heading, found);
        self.mark_stage_for_step();
    }
}
