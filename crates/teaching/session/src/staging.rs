//! What the current step puts on the stage.

use faultline_curriculum::staging::Staging;
use faultline_goals::Goal;
use faultline_view::mechanism::{CONTROLS, Focus};

use crate::Session;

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
