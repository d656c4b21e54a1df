//! What each step of a lesson puts on the stage.

use faultline_view::arrangement::Shown;
use faultline_view::mechanism::{CONTROLS, Focus};
use serde::{Deserialize, Serialize};

use crate::goal::Goal;
use crate::session::Session;

/// A step's stage directions.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Staging {
    /// What the stage shows.
    pub view: Shown,
    /// Where only one of both fits, that is the mechanism rather than the result.
    pub mechanism_first: bool,
    /// Parts of the mechanism that are hidden before this step.
    pub reveal: Vec<String>,
    /// The id of the pane whose mechanism is shown; empty for the last.
    pub follow: String,
}

impl Staging {
    /// What the stage shows unless the reader has chosen. While time runs, that includes the
    /// mechanism.
    pub fn shown(&self, has_room_for_both: bool, is_playing: bool) -> Shown {
        match self.view {
            Shown::Mechanism => Shown::Mechanism,
            Shown::Result if !is_playing => Shown::Result,
            _ if has_room_for_both && self.view == Shown::Both => Shown::Both,
            _ if is_playing || self.mechanism_first => Shown::Mechanism,
            _ => Shown::Result,
        }
    }
}

impl Session {
    /// The stage directions of the current step; the defaults without a lesson.
    pub fn staging(&self) -> Staging {
        let step = self.current_step();
        step.map(|step| step.staging.clone()).unwrap_or_default()
    }

    /// The pane whose mechanism the current step follows.
    pub fn followed_pane(&self) -> usize {
        let follow = self.current_step().map(|step| &*step.staging.follow);
        let named = (0..self.pane_count()).find(|pane| Some(self.pane_id(*pane)) == follow);
        named.unwrap_or(self.pane_count() - 1)
    }

    /// What the current step highlights, and what later steps have yet to reveal.
    pub fn focus(&self) -> Focus {
        let steps = self.lesson().map_or(&[][..], |lesson| &lesson.steps);
        let later = steps.iter().skip(self.step_index() + 1);
        Focus {
            marks: self
                .current_step()
                .map(|step| step.marks())
                .unwrap_or_default(),
            hidden: later.flat_map(|step| step.staging.reveal.clone()).collect(),
            hint: "",
        }
    }

    /// The same during a goal, which hides more.
    pub fn focus_during(&self, goal: &Goal) -> Focus {
        let mut focus = match goal.is_challenge() {
            true => Focus::default(),
            false => self.focus(),
        };
        focus.hidden.extend(goal.hide.iter().cloned());
        focus.hidden.push(CONTROLS.to_owned());
        focus
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mechanism_is_on_the_stage_whenever_time_runs() {
        let (both, mechanism, result) = (Shown::Both, Shown::Mechanism, Shown::Result);
        // Large and at rest, large and playing, small and at rest, small and playing.
        for (view, mechanism_first, expected) in [
            (both, false, [both, both, result, mechanism]),
            (both, true, [both, both, mechanism, mechanism]),
            (mechanism, false, [mechanism; 4]),
            (result, false, [result, mechanism, result, mechanism]),
        ] {
            let staging = Staging {
                view,
                mechanism_first,
                ..Staging::default()
            };
            let cases = [(true, false), (true, true), (false, false), (false, true)];
            let shown = cases.map(|(room, playing)| staging.shown(room, playing));
            assert_eq!(shown, expected, "{staging:?}");
        }
    }
}
