//! Recognising the limits that even a correct program reaches if its run is long enough.

use std::fmt;

use faultline_run::ErrorCause;

/// A limit on a whole run, as opposed to one call or one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exceeded {
    /// The wall clock.
    Time,
    /// The steps of all calls together.
    Steps,
    /// The program's memory, or that of its recorded results.
    Memory,
    /// The simulator's events.
    Events,
}

impl Exceeded {
    /// The limit that ended a program, if it is one of these.
    pub fn of(cause: ErrorCause) -> Option<Self> {
        match cause {
            ErrorCause::Time => Some(Self::Time),
            ErrorCause::RunSteps => Some(Self::Steps),
            ErrorCause::Memory | ErrorCause::TapeSize => Some(Self::Memory),
            ErrorCause::Events => Some(Self::Events),
            ErrorCause::Program
            | ErrorCause::Engine
            | ErrorCause::CallSteps
            | ErrorCause::Runaway => None,
        }
    }
}

impl fmt::Display for Exceeded {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Time => "time limit",
            Self::Steps => "step limit",
            Self::Memory => "memory limit",
            Self::Events => "event limit",
        })
    }
}
