//! Tracks which of a goal's hints is shown. They are shown one at a time.

use faultline_lesson::goals::Goal;

use crate::{Effect, LessonState, Region};

#[derive(Default)]
pub(crate) struct Hints {
    seen: usize,
    is_shown: bool,
}

impl Hints {
    /// The hint that is shown, with its label.
    pub fn shown<'a>(&self, goal: &'a Goal) -> Option<(String, &'a str)> {
        let label = || format!("Hint {} of {}: ", self.seen, goal.hints.len());
        self.is_shown
            .then(|| (label(), goal.hints[self.seen - 1].as_str()))
    }

    /// Shows the next hint, wrapping round after the last.
    pub fn show_next(&mut self, page: &mut LessonState, goal: &Goal) {
        if goal.hints.is_empty() {
            return;
        }
        self.seen = self.seen % goal.hints.len() + 1;
        self.is_shown = true;
        page.status
            .announce(format!("Hint: {}", goal.hints[self.seen - 1]));
        page.emit(Effect::Reveal(Region::Hint));
    }

    /// The number of the last hint that was shown.
    pub fn seen(&self) -> usize {
        self.seen
    }

    pub fn hide(&mut self) {
        self.is_shown = false;
    }
}
