//! A program's errors, and their locations.

use std::fmt;

use faultline_run::{ErrorCause, StackFrame};

/// The category of an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The text is not a valid program.
    Syntax,
    /// It failed while it ran.
    Runtime,
    /// It exceeded a limit on steps, memory or size.
    Limit,
    /// It returned a value that the system cannot use.
    Answer,
    /// It was stopped from outside, for example at the time limit.
    Stopped,
}

impl Kind {
    /// The cause to report for an error of this kind, unless the meter (which enforces the limits)
    /// raised it and supplied its own. Outside the meter, only a panic in the compiler gives
    /// `Stopped`, so the engine is blamed for that.
    pub(crate) fn default_cause(self) -> ErrorCause {
        match self {
            Self::Stopped => ErrorCause::Engine,
            Self::Syntax | Self::Runtime | Self::Limit | Self::Answer => ErrorCause::Program,
        }
    }
}

/// A call in an error's traceback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The function that was called.
    pub function: String,
    /// The line of the call, from 1; 0 for the first, which the system made.
    pub line: u32,
}

/// A program's error, worded for a beginner, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeError {
    /// The program's name, e.g. "hash.py".
    pub file: String,
    /// The first line, from 1.
    pub line: u32,
    /// The column in that line, in characters from 1.
    pub column: u32,
    /// The last line, from 1.
    pub end_line: u32,
    /// The character after the last one, from 1.
    pub end_column: u32,
    /// The category of the error.
    pub kind: Kind,
    /// Whether the program, a limit or the engine is to blame.
    pub cause: ErrorCause,
    /// One or two sentences, without a full stop at the end.
    pub message: String,
    /// The program's calls that led to the error, the outermost first.
    pub trace: Vec<Call>,
    /// The lines that the program printed before the error.
    pub printed: Vec<String>,
    /// Whether the message ends in advice about a slip.
    pub has_advice: bool,
}

impl CodeError {
    /// The same error, with a cause other than the default for its kind.
    pub(crate) fn caused_by(self, cause: ErrorCause) -> Self {
        Self { cause, ..self }
    }

    /// For a `RecursionError`, the line of the call that went too deep. The error's own line is
    /// less useful, because it is raised as the called function is entered.
    pub(crate) fn recursive_call(&self) -> Option<u32> {
        let call = self.trace.last()?;
        self.message
            .starts_with("RecursionError")
            .then_some(call.line)
    }

    /// The line that each function was running, outermost first.
    pub fn traceback(&self) -> Vec<StackFrame> {
        let later_calls = self.trace.get(1..).unwrap_or_default();
        let lines = later_calls.iter().map(|call| call.line).chain([self.line]);
        let frame = |(call, line): (&Call, u32)| StackFrame {
            function: call.function.clone(),
            line,
        };
        self.trace.iter().zip(lines).map(frame).collect()
    }
}

impl fmt::Display for CodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            file,
            line,
            column,
            message,
            ..
        } = self;
        write!(f, "{file}:{line}:{column}: {message}")
    }
}

impl std::error::Error for CodeError {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::{Source, Text};

    #[test]
    fn a_panic_in_the_compiler_is_not_blamed_on_the_program() {
        let text = Text::new(Source {
            name: "hash.py",
            text: "pass",
        });
        let cause = |kind| text.fault(kind, Default::default(), "why").cause;
        assert_eq!(cause(Kind::Stopped), ErrorCause::Engine);
        assert_eq!(cause(Kind::Syntax), ErrorCause::Program);
    }
}
