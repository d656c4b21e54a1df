//! A copy of a session, which can be played without moving the reader's cursor.

use faultline_run::placing::{Placed, SessionPane};

use crate::Session;

impl Session {
    /// The same run at the same moment, with nothing to undo or redo.
    #[must_use]
    pub fn duplicate(&self) -> Self {
        let panes = self.panes.iter().map(|pane| SessionPane {
            pane: pane.pane.clone(),
            lab: pane.lab.clone(),
        });
        let placed = self.placed.iter().map(|placed| Placed {
            text: placed.text.clone(),
            in_panes: placed.in_panes.clone(),
            ..*placed
        });
        Self {
            setup: self.setup.clone(),
            run: self.run.clone(),
            panes: panes.collect(),
            placed: placed.collect(),
            undo: Vec::new(),
            redo: Vec::new(),
            learner_code: self.learner_code.clone(),
            done: self.done.clone(),
            last_recording: self.last_recording.clone(),
            ..*self
        }
    }
}
