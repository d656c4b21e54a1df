//! A run computed to its end, a slice at a time.

use faultline_run::{Run, RunError};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::Lab;

/// A copy of every pane of a run, which is simulated to the end independently of the reader's
/// cursor.
#[derive(Clone)]
pub struct Outcome {
    run: Run,
    labs: Vec<Lab>,
    end: Time,
    /// The panes before this one have reached the end.
    next_pane: usize,
}

impl Outcome {
    /// Continues from wherever a session's panes are, to the end of its timeline.
    pub fn of(session: &Session) -> Self {
        let panes = 0..session.pane_count();
        let labs = panes.map(|pane| session.lab(pane).untraced()).collect();
        Self::new(&session.edits(), labs, session.end())
    }

    /// Starts another run of a session's system, which ends when the session's does.
    ///
    /// # Errors
    /// The system refuses one of the run's values or commands.
    pub fn of_run(session: &Session, run: &Run) -> Result<Self, RunError> {
        let labs = session.labs_of(run)?.iter().map(Lab::untraced).collect();
        Ok(Self::new(run, labs, session.end()))
    }

    fn new(run: &Run, labs: Vec<Lab>, end: Time) -> Self {
        Self {
            run: run.clone(),
            labs,
            end,
            next_pane: 0,
        }
    }

    /// The run. Its cursor and step mean nothing.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Whether this is the outcome of a run, wherever its cursor is.
    pub fn is_of(&self, run: &Run) -> bool {
        is_same_run(&self.run, run)
    }

    /// The panes, which are at the end once the outcome is [complete](Self::is_complete).
    pub fn labs(&self) -> &[Lab] {
        &self.labs
    }

    /// When the run ends.
    pub fn end(&self) -> Time {
        self.end
    }

    /// Makes the run end earlier or later.
    pub fn set_end(&mut self, end: Time) {
        if end != self.end {
            self.end = end;
            self.next_pane = 0;
        }
    }

    /// Whether every pane has reached the end.
    pub fn is_complete(&self) -> bool {
        self.next_pane == self.labs.len()
    }

    /// Processes up to `max_events` more events, and returns how many that was.
    pub fn advance(&mut self, max_events: u64) -> u64 {
        let Some(lab) = self.labs.get_mut(self.next_pane) else {
            return 0;
        };
        let progress = lab.seek(self.end, max_events);
        self.next_pane += usize::from(progress.reached);
        progress.events
    }

    /// The share of the run's time that has been computed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let share = |lab: &Lab| lab.now().as_secs_f64() / self.end.as_secs_f64().max(1e-9);
        let total: f64 = self.labs.iter().map(|lab| share(lab).min(1.0)).sum();
        total / self.labs.len() as f64
    }
}

/// Whether two runs in normal form are the same, wherever their cursors are.
pub fn is_same_run(first: &Run, second: &Run) -> bool {
    (first.seed, &first.params, &first.panes) == (second.seed, &second.params, &second.panes)
        && (&first.commands, &first.code) == (&second.commands, &second.code)
}

/// Whether two runs have the same panes. A fork replaces a lesson's panes with two new ones, which
/// have no earlier run to be compared with.
pub fn has_same_panes(first: &Run, second: &Run) -> bool {
    let [first, second] = [first, second].map(|run| run.panes.iter().map(|pane| &pane.id));
    first.eq(second)
}
