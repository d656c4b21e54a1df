//! An exercise is done only when its test suite passes, and is left only when the reader says so.

use faultline_run::RunError;

use super::Walkthrough;
use crate::Session;

impl Walkthrough {
    /// Records whether the editor's program has passed the current step's tests: `passed` is that
    /// program if it has. The step stays done when a later program fails.
    pub fn tested(&mut self, session: &mut Session, passed: Option<String>) {
        self.passed = passed.map(|code| (session.step_index(), code));
        if let (Some(_), Some(step)) = (&self.passed, session.current_step()) {
            let id = step.id.clone();
            session.mark_done([id.as_str()]);
        }
    }

    /// Whether the editor's program has passed the current step's tests.
    pub fn has_passed(&self, session: &Session) -> bool {
        (self.passed.as_ref()).is_some_and(|(step, _)| *step == session.step_index())
    }

    /// Goes on to the next step with the program that passed, whatever is on the stage. Does
    /// nothing unless one has.
    ///
    /// # Errors
    /// A program that is too long for a link.
    pub fn leave_exercise(&mut self, session: &mut Session) -> Result<(), RunError> {
        let index = session.step_index();
        let Some((_, code)) = self.passed.take_if(|(step, _)| *step == index) else {
            return Ok(());
        };
        session.run_step(&code)?;
        session.finish_step();
        self.go_back();
        session.go_to_step(index + 1)
    }

    /// Says that the step was just taken with the exercise's solution. The lesson goes on once that
    /// has played, and the exercise stays unsolved.
    pub fn demonstrate(&mut self, session: &Session) {
        self.is_demonstrating = true;
        // If the step plays for no time, `arrive` may already have cleared `playing_to`. Set it
        // again, so that the next `arrive` advances the lesson.
        self.playing_to.get_or_insert(session.now());
    }
}
