//! Whether a lesson's tools are in sight, or wait behind *Explore this run*.

use crate::state::Placement;
use crate::{Effect, LessonState};

impl LessonState {
    /// Whether there are steps to follow, from which the tools would distract.
    pub fn can_hide_tools(&self) -> bool {
        self.content.placement() == Placement::Page && !self.content.is_playground()
    }

    /// Whether the panels' buttons and the finer controls of playback are in sight.
    pub fn shows_tools(&self) -> bool {
        !self.can_hide_tools() || self.panels.wants_tools() || self.panels.has_tools_open()
    }

    /// Whether the switch between the stage's views is in sight. Even with the tools hidden, a
    /// reader who has left the step's picture needs a way back to it.
    pub fn shows_view_switch(&self) -> bool {
        let plays_by_itself = self.is_leading_in() || self.walkthrough.is_playing();
        self.shows_tools()
            || self.shows_workspace()
            || self.session().is_compared()
            || !plays_by_itself && self.stage_view.differs_from_step(&self.playback)
    }

    pub(super) fn toggle_tools(&mut self) {
        let wants_tools = !self.shows_tools();
        self.panels.set_wants_tools(wants_tools);
        self.emit(Effect::SaveShowsTools(wants_tools));
        if !wants_tools {
            self.panels.close_if(|panel| !panel.is_text());
            // A pinned panel would bring the tools back in the next lesson.
            if self.panels.is_pinning() {
                self.pin_panel(false);
            }
        }
    }
}
