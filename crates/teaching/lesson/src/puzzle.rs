//! Puzzles: violate an invariant with as few faults as possible.

use faultline_run::Run;
use faultline_sim::{FaultKind, Time};
use serde::{Deserialize, Serialize};

/// An invariant for the learner to violate.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Puzzle {
    /// The property's name.
    pub property: String,
    /// The kinds of fault that the learner may inject.
    pub faults: Vec<FaultKind>,
    /// A run in which the property is violated, with the fewest faults that a search has found.
    pub par: Run,
}

/// A run's progress in a puzzle.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// How many faults there are.
    pub faults: usize,
    /// A command that is not allowed.
    pub refused: Option<String>,
    /// When the property was violated, if it was.
    pub broken: Option<Time>,
}

impl Puzzle {
    /// The run with which the puzzle begins: the `par` run, rewound and without its faults.
    pub fn start(&self) -> Run {
        let mut run = Run {
            at: 0,
            ..self.par.clone()
        };
        run.commands.retain(|command| !command.is_fault());
        run
    }

    /// How many faults are known to be enough.
    pub fn par(&self) -> usize {
        self.par.fault_count()
    }

    /// Evaluates a session's run as an attempt; none if it is not a run of this puzzle.
    pub fn attempt(&self, session: &dyn PuzzleSession) -> Option<Attempt> {
        session.attempt_at(self)
    }
}

/// A `Session`. This is a trait because this crate cannot name that type: a session
/// holds a lesson, so its crate depends on this one.
pub trait PuzzleSession {
    /// Evaluates the run as an attempt at a puzzle, using the goal checker.
    fn attempt_at(&self, puzzle: &Puzzle) -> Option<Attempt>;
}
