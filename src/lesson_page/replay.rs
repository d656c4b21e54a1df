//! Tells the reader when a link no longer replays as it did for its author.

use yew::Context;

use super::LessonPage;
use crate::workspace::player::Player;

const DIFFERENT: &str = "This run replays differently from when it was saved. Either Faultline's \
     simulation has changed since then, or the run was edited.";

impl LessonPage {
    /// Checks each saved fingerprint once, as soon as its run is on the stage and recorded.
    pub(super) fn check_replay(&mut self, ctx: &Context<Self>, player: &Player) {
        let mut differs = false;
        self.expected.retain(|saved| {
            let found = player.read(|session| session.fingerprint_of(&saved.run));
            differs |= found.is_some() && found != saved.fingerprint;
            found.is_none()
        });
        if differs {
            self.expected.clear();
            ctx.props().site.on_notice.emit(DIFFERENT.to_owned());
        }
    }
}
