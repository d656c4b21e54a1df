//! The limits of *Compare*, whose two panes share one seed and one program.

use faultline_run::Run;

use crate::LessonState;

const SHARED_PROGRAM_NOTICE: &str =
    "Both runs now use the new program, because a comparison holds only one.";
const COMPARISON_ENDED_NOTICE: &str =
    "Running the tests ended the comparison, which holds only one program.";
const OTHER_SEED_NOTICE: &str = "Runs with different seeds are compared in Results, with the \
    earlier one in grey. Press Compare again to work on a copy of this run.";
const OTHER_PROGRAM_NOTICE: &str = "Runs with different programs are compared in Results, with \
    the earlier one in grey. Press Compare again to work on a copy of this run.";

impl LessonState {
    /// Why the stage does not show the reader's last two programs or seeds side by side.
    pub fn comparison_notice(&self) -> Option<&'static str> {
        let session = self.session();
        if session.is_compared() {
            return session
                .has_new_program_since_fork()
                .then_some(SHARED_PROGRAM_NOTICE);
        }
        let is_on_stage = |run: &&Run| {
            let earlier = self.playback.outlook.earlier();
            earlier.is_some_and(|earlier| earlier.is_of(run)) || session.needs_recording()
        };
        if let Some(earlier) = self.overlaid_run().filter(is_on_stage) {
            return Some(if earlier.code == session.code() {
                OTHER_SEED_NOTICE
            } else {
                OTHER_PROGRAM_NOTICE
            });
        }
        let has_ended = self.editor.has_ended_comparison_at(session.step_index());
        has_ended.then_some(COMPARISON_ENDED_NOTICE)
    }

    pub(super) fn report_on_comparison(&mut self, was_compared: bool) {
        let session = self.session();
        let ended_at = (was_compared && !session.is_compared()).then(|| session.step_index());
        self.editor.set_comparison_ended_at(ended_at);
        self.announce_comparison_notice();
    }

    pub(super) fn announce_comparison_notice(&mut self) {
        if let Some(notice) = self.comparison_notice() {
            self.status.announce(notice);
        }
    }
}
