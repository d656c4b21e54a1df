//! The end of a lesson's main part, and the way from there into its optional steps.

use faultline_lesson::MainPart;
use faultline_session::Session;

use crate::{Control, Effect, LessonState};

impl LessonState {
    /// Whether the current step closes the main part, and optional steps follow.
    pub fn offers_deeper(&self) -> bool {
        self.content.deeper_start() == Some(self.session().step_index() + 1)
    }

    /// The main part, if the current step closes it.
    pub fn ended_part(&self) -> Option<MainPart> {
        let main_part = self.content.main_part();
        main_part.filter(|_| self.offers_deeper())
    }

    /// Goes on from the main part's closing step to the first optional step.
    pub(super) fn go_deeper(&mut self) {
        if self.offers_deeper() && !self.walkthrough.is_playing() {
            self.panels.set_modal(None);
            self.take_step(Session::take_step);
            self.emit(Effect::Focus(Control::Page));
        }
    }

    /// Goes to the end of the main part, or of the optional one if the learner has been there.
    pub(crate) fn go_to_end(&mut self) {
        let last = self.lesson().steps.last();
        let has_seen_all = last.is_some_and(|step| self.session().is_done(&step.id));
        let start = self.content.deeper_start().filter(|_| !has_seen_all);
        self.go_to_step(start.map_or(usize::MAX, |start| start - 1));
    }

    /// Marks the main part's closing step as done once it is reached. Like a lesson's last step, it
    /// has no task.
    pub(super) fn mark_closing_step(&mut self) {
        let steps = &self.content.lesson().steps;
        let index = self.session().step_index();
        let before = steps[..index].last();
        if self.offers_deeper() && before.is_none_or(|step| self.session().is_done(&step.id)) {
            self.playback
                .session_without_repaint()
                .mark_done([&*steps[index].id]);
        }
    }
}
