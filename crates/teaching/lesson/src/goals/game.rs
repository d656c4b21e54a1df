//! The interface of every kind of goal, and of the session in which it is played.

use faultline_run::{Run, RunError};
use faultline_sim::Time;
use faultline_systems::{Lab, SystemInfo};

use crate::goals::board::Board;

/// The behaviour that differs between the kinds of goal. A returned time is the time to play to,
/// and an error names the rule that was broken.
pub trait Game {
    /// Judges the session's run, which has changed and is recorded.
    fn judge(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String>;
    /// Whether [`Game::judge`] must be called again, even if the run has not changed.
    fn is_busy(&self) -> bool {
        false
    }
    /// Makes a move, a choice or a setting, by its command.
    fn make_move(&mut self, session: &mut dyn GoalSession, command: &str) -> Result<(), String>;
    /// Presses the button that continues the attempt.
    fn continue_attempt(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String>;
    /// Whether `continue_attempt` would produce the verdict, with no further chance to act.
    fn is_last_chance(&self, _session: &dyn GoalSession) -> bool {
        false
    }
    /// Called just before the session returns to an earlier run.
    fn before_rewind(&mut self) {}
    /// The state of the attempt at the session's cursor.
    fn board(&self, session: &dyn GoalSession) -> Board;
}

/// The methods of `Session` that a game uses. This is a trait because `Session` depends on this
/// crate to judge its puzzles, and so cannot be named here.
pub trait GoalSession {
    /// The system's entry in the registry.
    fn system(&self) -> &'static SystemInfo;
    /// The seed of all panes.
    fn seed(&self) -> u64;
    /// The run's program.
    fn code(&self) -> &str;
    /// How many panes there are: at least one.
    fn pane_count(&self) -> usize;
    /// A pane's run, for reading.
    fn lab(&self, pane: usize) -> &Lab;
    /// Where the cursor is.
    fn now(&self) -> Time;
    /// How far the run's program has been recorded.
    fn recorded_until(&self) -> Time;
    /// The run as the user has made it.
    fn edits(&self) -> Run;
    /// Changes to another run.
    fn go_to(&mut self, run: &Run) -> Result<(), RunError>;
}

/// Changes a session's run, and converts any error to the text that a [`Game`] returns.
pub fn go_to(session: &mut dyn GoalSession, run: &Run) -> Result<(), String> {
    session.go_to(run).map_err(|why| why.to_string())
}
