//! The lines of a script, such as a goal's solution: `wait`, `at TIME` and the commands of moves.

use faultline_sim::Time;

/// The line that lets time run until the goal next pauses.
pub const WAIT: &str = "wait";

/// The time that a line runs to, if it names one.
pub fn time_in(line: &str) -> Option<Time> {
    line.strip_prefix("at ")?.parse().ok()
}

/// Whether a line makes a move, rather than letting time pass.
pub fn is_move(line: &str) -> bool {
    line != WAIT && time_in(line).is_none()
}
