//! The traits through which goals and puzzles evaluate a session.

use faultline_lesson::goals::game::GoalSession;
use faultline_lesson::goals::judge_puzzle;
use faultline_lesson::puzzle::{Attempt, Puzzle, PuzzleSession};
use faultline_run::{Run, RunError};
use faultline_sim::Time;
use faultline_systems::{Lab, SystemInfo};

use crate::Session;

impl PuzzleSession for Session {
    fn attempt_at(&self, puzzle: &Puzzle) -> Option<Attempt> {
        if self.needs_recording() {
            return None;
        }
        judge_puzzle(puzzle, self)
    }
}

impl GoalSession for Session {
    fn system(&self) -> &'static SystemInfo {
        Session::system(self)
    }

    fn seed(&self) -> u64 {
        Session::seed(self)
    }

    fn code(&self) -> &str {
        Session::code(self)
    }

    fn pane_count(&self) -> usize {
        Session::pane_count(self)
    }

    fn lab(&self, pane: usize) -> &Lab {
        Session::lab(self, pane)
    }

    fn now(&self) -> Time {
        Session::now(self)
    }

    fn recorded_until(&self) -> Time {
        Session::recorded_until(self)
    }

    fn edits(&self) -> Run {
        Session::edits(self)
    }

    fn go_to(&mut self, run: &Run) -> Result<(), RunError> {
        Session::go_to(self, run)
    }
}
