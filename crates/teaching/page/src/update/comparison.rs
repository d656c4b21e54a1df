//! The effect of a new program on a comparison. A run, and so its link, holds only one program.

use crate::LessonState;

const SHARED_PROGRAM_NOTICE: &str =
    "Both runs now use the new program, because a comparison holds only one.";
const COMPARISON_ENDED_NOTICE: &str =
    "Running the tests ended the comparison, which holds only one program.";

impl LessonState {
    /// Why the stage does not show the reader's last two programs side by side.
    pub fn comparison_notice(&self) -> Option<&'static str> {
        let session = self.session();
        if session.is_compared() {
            return session
                .has_new_program_since_fork()
                .then_some(SHARED_PROGRAM_NOTICE);
        }
        let has_ended = self.editor.has_ended_comparison_at(session.step_index());
        has_ended.then_some(COMPARISON_ENDED_NOTICE)
    }

    pub(super) fn report_on_comparison(&mut self, was_compared: bool) {
        let session = self.session();
        let ended_at = (was_compared && !session.is_compared()).then(|| session.step_index());
        self.editor.set_comparison_ended_at(ended_at);
        if let Some(notice) = self.comparison_notice() {
            self.status.announce(notice);
        }
    }
}
