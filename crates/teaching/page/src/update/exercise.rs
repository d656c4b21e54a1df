//! An exercise in its lesson: running its program, and the outcome of its tests.

use crate::intent::Tested;
use crate::panel::Panel;
use crate::{Control, Effect, LessonState};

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
        if self.exercise.case(self.session()).is_some() {
            self.run_case(code);
        } else if self.is_exercise() {
            self.panels.close_if(Panel::is_text);
            self.take_step(|session| session.run_step(code));
            // If the run will not play past the time at which it opens, keep showing the step's own
            // view while the program is recorded.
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
        self.walkthrough.tested(
            self.playback.session_without_repaint(),
            tested.passed.clone(),
        );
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
        self.forget_case();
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
        let viewed_before = progress.viewed.len();
        for step in lesson.steps.iter().filter(|step| step.by_code) {
            if lesson.solution(Some(step)).trim() == code.trim() {
                progress.view_solution(&step.id);
            }
        }
        if self.content.is_course_lesson() && progress.viewed.len() > viewed_before {
            self.emit(Effect::SaveProgress(progress));
        }
    }
}
