//! Collects one line for each failed test, to repeat at the end of a run, because CI shows only the
//! tail of the log.

use std::fmt;
use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, Result};

use crate::process;

const CAUSE_CHARS_MAX: usize = 400;
/// How long to wait for the last output. A process that a test left behind may keep the pipe open
/// for ever.
const FINAL_OUTPUT_TIMEOUT: Duration = Duration::from_secs(5);

/// The error of a test command that failed.
#[derive(Debug)]
pub struct FailedTests {
    pub summary: String,
    pub causes: Vec<String>,
}

impl fmt::Display for FailedTests {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.summary)
    }
}

impl std::error::Error for FailedTests {}

/// Like [`process::run`] for tests that run with `--nocapture`, but fails with [`FailedTests`].
pub fn run_tests(command: &mut Command) -> Result<()> {
    let description = process::describe(command);
    let child = command.stderr(Stdio::piped()).spawn();
    let mut child = child.with_context(|| format!("could not start: {description}"))?;
    let stderr = child.stderr.take().context("stderr is piped")?;
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        for bytes in BufReader::new(stderr).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&bytes).into_owned();
            eprintln!("{line}");
            let _ = sender.send(line);
        }
    });
    let status = child.wait()?;
    let lines: Vec<_> =
        std::iter::from_fn(|| receiver.recv_timeout(FINAL_OUTPUT_TIMEOUT).ok()).collect();
    if status.success() {
        return Ok(());
    }
    let summary = format!("failed ({status}): {description}");
    let causes = causes(&lines);
    Err(FailedTests { summary, causes }.into())
}

/// Each returned error and each panic, without its backtrace.
fn causes(stderr: &[String]) -> Vec<String> {
    let begins = |line: &str| line.starts_with("Error: ") || line.contains(" panicked at ");
    let ends = |line: &str| {
        let endings = ["Stack backtrace:", "stack backtrace:", "note: ", "error: "];
        endings.iter().any(|ending| line.starts_with(ending))
    };
    let cause = |report: &[String]| {
        let lines = report.iter().take_while(|line| !ends(line));
        let words: Vec<_> = lines.flat_map(|line| line.split_whitespace()).collect();
        words.join(" ").chars().take(CAUSE_CHARS_MAX).collect()
    };
    stderr
        .chunk_by(|_, next| !begins(next))
        .filter(|report| begins(&report[0]))
        .map(cause)
        .collect()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::steps::Steps;

    const STDERR: &str = "Running tests
Error: example

Caused by:
    no element #x

Stack backtrace:
   0: main
thread 'other' panicked at other.rs:1:1:
too small
note: run with a backtrace";

    #[test]
    fn a_failed_run_ends_with_each_cause() {
        for keep_going in [false, true] {
            let mut tests = Command::new("sh");
            tests.args(["-c", "echo \"$0\" >&2; exit 1", STDERR]);
            let mut steps = Steps::new(keep_going);
            let outcome = steps.run("e2e", "", "", || run_tests(&mut tests).context("outer"));
            let error = outcome.and_then(|()| steps.finish()).unwrap_err();
            assert_eq!(
                error.to_string().lines().skip(1).collect::<Vec<_>>(),
                [
                    "  Error: example Caused by: no element #x",
                    "  thread 'other' panicked at other.rs:1:1: too small"
                ]
            );
        }
    }
}
