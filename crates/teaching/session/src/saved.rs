//! Saving a run with its fingerprint, and checking that fingerprint when the run is replayed.

use faultline_run::{Run, SavedRun};
use faultline_sim::Time;

use crate::{Session, SessionPane};

impl Session {
    /// The run as links and run files hold it: with all its parameters and its fingerprint. A run
    /// with a program has no fingerprint until it is recorded.
    pub fn saved(&self) -> SavedRun {
        let run = self.run();
        SavedRun {
            fingerprint: self.fingerprint_at(Time::from_nanos(run.at), run.steps),
            run: run.with_all_params(self.system()),
        }
    }

    /// The fingerprint that a replay of `run` gives, wherever this session's cursor is. None if the
    /// session holds a different run, has yet to record it, or is too far from that moment.
    pub fn fingerprint_of(&self, run: &Run) -> Option<u64> {
        let given = Run {
            lesson: self.run.lesson.clone(),
            step: self.run.step.clone(),
            ..self.setup.normal_form(run).ok()?
        };
        if given != self.run || run.commands != self.edits().commands {
            return None;
        }
        self.fingerprint_at(Time::from_nanos(run.at), run.steps)
    }

    fn fingerprint_at(&self, at: Time, steps: u64) -> Option<u64> {
        if !self.run.code.is_empty() && !self.is_recorded(at) {
            return None;
        }
        let has_arrived = |pane: &SessionPane| {
            pane.lab.now() == at && pane.lab.next_time().is_none_or(|next| next > at)
        };
        if steps == 0 && self.panes.iter().all(has_arrived) {
            return Some(self.fingerprint());
        }
        // During playback a pane may lag behind or stop within an instant, so hash a copy that is
        // moved to exactly where a replay would stop.
        let mut copy = self.copy_of_panes();
        copy.open_at(at, steps);
        copy.is_settled().then(|| copy.fingerprint())
    }

    /// A minimal copy of the session, which supports only moving the cursor.
    fn copy_of_panes(&self) -> Session {
        let copy = |pane: &SessionPane| SessionPane {
            pane: pane.pane.clone(),
            lab: pane.lab.clone(),
        };
        Session {
            setup: self.setup.clone(),
            run: Run::default(),
            panes: self.panes.iter().map(copy).collect(),
            placed: Vec::new(),
            undo: Vec::new(),
            redo: Vec::new(),
            learner_code: String::new(),
            done: Vec::new(),
            last_recording: None,
            ..*self
        }
    }
}
