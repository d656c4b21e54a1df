//! Reads cargo's progress and errors from a command's standard error.
//!
//! Only cargo's progress bar gives the total; its JSON messages do not. The bar is requested
//! through the environment, which also reaches a cargo that the command starts.

use std::env;
use std::io::{self, BufRead, BufReader, Write as _};
use std::process::{Command, ExitStatus, Stdio};

use anstream::adapter::strip_str;

/// How many lines of errors a page shows.
const PROBLEM_LINES_MAX: usize = 200;
/// Cargo aligns verbs such as "Compiling" to end at this column.
const VERB_WIDTH: usize = 12;

/// How many of its compilation units cargo has finished.
#[derive(Debug, PartialEq)]
pub(super) struct Count {
    pub done: u32,
    pub total: u32,
    /// The crates that are being compiled.
    pub crates: String,
}

#[derive(Debug, PartialEq)]
pub(super) enum Line {
    /// A progress bar, which the next line overwrites. A download's bar has no count.
    Bar(Option<Count>),
    /// Any other line, without colours.
    Text(String),
}

/// Runs a command, and reports each line of its standard error, both raw and parsed.
pub(super) fn run(
    command: &mut Command,
    is_terminal: bool,
    on_line: impl FnMut(&str, Line),
) -> io::Result<ExitStatus> {
    let colour_settings = ["CARGO_TERM_COLOR", "NO_COLOR"].map(env::var_os);
    if supports_ansi_escapes(is_terminal) && colour_settings == [None, None] {
        command.env("CARGO_TERM_COLOR", "always");
    }
    let mut child = command
        .env("CARGO_TERM_PROGRESS_WHEN", "always")
        .env("CARGO_TERM_PROGRESS_WIDTH", "80")
        .stderr(Stdio::piped())
        .spawn()?;
    let output = child.stderr.take().map(BufReader::new);
    let read = output.map_or(Ok(()), |output| read(output, on_line));
    read.and(child.wait())
}

/// Passes a line on to our own standard error.
pub(super) fn echo(raw: &str, is_terminal: bool) {
    // Erase any progress bar left on the line. Write errors are ignored, since a closed terminal is
    // no reason to stop building.
    let _ = match (supports_ansi_escapes(is_terminal), is_terminal) {
        (true, _) => write!(io::stderr(), "\x1b[K{raw}"),
        (false, true) => write!(io::stderr(), "{:79}\r{}", "", strip_str(raw)),
        (false, false) => write!(io::stderr(), "{}", strip_str(raw)),
    };
}

/// Whether to use ANSI escape sequences. A Windows console supports them only once they are
/// enabled.
fn supports_ansi_escapes(is_terminal: bool) -> bool {
    is_terminal && !cfg!(windows)
}

fn read(output: impl BufRead, mut on_line: impl FnMut(&str, Line)) -> io::Result<()> {
    let mut pending = Vec::new();
    let mut bytes = output.bytes();
    loop {
        let byte = bytes.next().transpose()?;
        pending.extend(byte);
        if pending.is_empty() {
            return Ok(());
        }
        if !matches!(byte, None | Some(b'\r' | b'\n')) {
            continue;
        }
        let raw = String::from_utf8_lossy(&pending);
        let text = strip_str(&raw).to_string();
        let line = match (byte, status(&text)) {
            (Some(b'\r'), Some(("Building", bar))) => Line::Bar(count(bar)),
            (Some(b'\r'), Some(_)) => Line::Bar(None),
            // The first half of a Windows line ending, or the blanks that erase a bar there.
            (Some(b'\r'), None) => continue,
            _ => Line::Text(text.trim_end().rsplit('\r').take(1).collect()),
        };
        on_line(&raw, line);
        pending.clear();
    }
}

/// Splits a line such as "   Compiling serde" after its verb.
fn status(line: &str) -> Option<(&str, &str)> {
    let (padded, rest) = line.split_at_checked(VERB_WIDTH)?;
    let verb = padded.strip_prefix(' ')?.trim_start();
    let is_verb = verb.starts_with(char::is_uppercase) && verb.chars().all(char::is_alphabetic);
    is_verb.then_some((verb, rest.strip_prefix(' ')?))
}

/// Reads "[==>  ] 12/345: serde, syn".
fn count(bar: &str) -> Option<Count> {
    let (_, rest) = bar.split_once(']')?;
    let (numbers, crates) = rest.split_once(':').unwrap_or((rest, ""));
    let (done, total) = numbers.trim().split_once('/')?;
    let done = done.parse().ok()?;
    let total = total.parse().ok()?;
    (0 < total && done <= total).then(|| Count {
        done,
        total,
        crates: crates.trim().to_owned(),
    })
}

/// A command's output without cargo's status lines and warnings, which would bury the first error.
#[derive(Default)]
pub(super) struct Problems {
    lines: Vec<String>,
    is_in_warning: bool,
    is_truncated: bool,
}

impl Problems {
    pub fn note(&mut self, line: &str) {
        if status(line).is_some() || line.starts_with("error") {
            self.is_in_warning = false;
        }
        if self.is_in_warning || line.starts_with("warning") {
            self.is_in_warning = !line.is_empty();
        } else if self.lines.len() == PROBLEM_LINES_MAX {
            self.is_truncated = true;
        } else if status(line).is_none() {
            self.lines.push(line.to_owned());
        }
    }

    pub fn text(mut self) -> String {
        if self.is_truncated {
            self.lines.push("(The terminal has the rest.)".to_owned());
        }
        self.lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use sha2::{Digest as _, Sha256};

    use super::*;

    const OUTPUT: &str = " Downloading 3 crates\r\
        \x1b[1m\x1b[96m    Building\x1b[0m [=>   ] 12/345: syn, serde(build)   \r\
        \x1b[K   Compiling syn v2.0.0\n\
        \x1b[91merror\x1b[0m: é\r\nno ending";

    #[test]
    fn bars_are_distinguished_from_text() {
        let mut lines = Vec::new();
        read(OUTPUT.as_bytes(), |_, line| lines.push(line)).unwrap();
        let count = Count {
            done: 12,
            total: 345,
            crates: "syn, serde(build)".into(),
        };
        assert_eq!(lines[..2], [Line::Bar(None), Line::Bar(Some(count))]);
        let texts = ["   Compiling syn v2.0.0", "error: é", "no ending"];
        assert_eq!(lines[2..], texts.map(|text| Line::Text(text.into())));
    }

    #[test]
    fn damaged_output_is_passed_on_whole_and_never_counts_past_its_total() {
        for seed in 0..500_u32 {
            let mut output = OUTPUT.as_bytes().to_vec();
            for draw in Sha256::digest(seed.to_le_bytes()).chunks(2).take(4) {
                let [from, to] = [0, 1].map(|index| usize::from(draw[index]) % output.len());
                output.swap(from, to);
            }
            let mut passed_on = String::new();
            let on_line = |raw: &str, line| {
                passed_on.push_str(raw);
                if let Line::Bar(Some(count)) = line {
                    assert!(count.done <= count.total, "seed {seed}");
                }
            };
            read(&output[..], on_line).unwrap();
            assert_eq!(passed_on, String::from_utf8_lossy(&output), "seed {seed}");
        }
    }

    #[test]
    fn the_first_error_comes_first_however_much_surrounds_it() {
        let before = "   Compiling a v1\nwarning: unused\n --> a.rs\n\n".repeat(300);
        let after = "error: more\n".repeat(300);
        let output = format!("{before}warning: 300 warnings\nerror: first\n --> b.rs\n{after}");
        let mut problems = Problems::default();
        output.lines().for_each(|line| problems.note(line));
        let text = problems.text();
        assert!(text.starts_with("error: first\n --> b.rs\n"), "{text}");
        assert!(text.ends_with("the rest.)"));
        assert_eq!(text.lines().count(), PROBLEM_LINES_MAX + 1);
    }
}
