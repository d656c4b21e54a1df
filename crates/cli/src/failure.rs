//! How a command ends when it cannot do what was asked: one line on standard error.

use std::io;
use std::process::ExitCode;

use crate::progress;

/// Why a command stopped.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    /// The request names something that does not exist or is not allowed. The text lists what is
    /// allowed. Exit code 2.
    #[error("{0}")]
    Refused(String),
    /// The program calls a service, but the run has no services. Exit code 2.
    #[error("{0}")]
    NeedsServices(String),
    /// The request was valid, but failed. Exit code 1.
    #[error("{0}")]
    Failed(String),
    /// Faultline itself broke down, so nothing is known about the program. Exit code 3.
    #[error("{0}")]
    Undecided(String),
    /// The output could not be written.
    #[error("cannot write the output: {0}")]
    Output(#[from] io::Error),
}

impl Failure {
    /// A refusal with this text.
    pub fn refused(text: impl ToString) -> Self {
        Self::Refused(text.to_string())
    }

    /// Prints the error on standard error, and returns the exit code.
    ///
    /// A closed pipe (`faultline run ... | head`) is not an error, so nothing is printed.
    pub fn report(&self) -> ExitCode {
        match self {
            Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => {
                return ExitCode::SUCCESS;
            }
            _ => say(&format!("error: {}", one_line(&self.to_string()))),
        }
        match self {
            Self::Refused(_) | Self::NeedsServices(_) => ExitCode::from(2),
            Self::Undecided(_) => ExitCode::from(3),
            Self::Failed(_) | Self::Output(_) => ExitCode::from(1),
        }
    }
}

/// Writes a line to standard error. A failure is ignored, since there is nowhere to report it.
pub fn say(line: &str) {
    use io::Write as _;
    let _ = progress::suspend(|| writeln!(io::stderr(), "{line}"));
}

/// Escapes control characters, so that an argument can neither break the line nor control the
/// terminal.
pub fn one_line(text: &str) -> String {
    text.chars()
        .flat_map(|c| {
            let escaped: Vec<char> = if c.is_control() {
                c.escape_default().collect()
            } else {
                vec![c]
            };
            escaped
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::one_line;

    #[test]
    fn a_hostile_argument_stays_on_one_line() {
        assert_eq!(one_line("a\nb\u{1b}[2Jc ✅"), "a\\nb\\u{1b}[2Jc ✅");
    }
}
