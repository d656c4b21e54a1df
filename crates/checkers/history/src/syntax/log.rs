//! The events in Jepsen's log and in its history.txt, such as
//! `INFO jepsen.util - 3 :ok :cas [1 2]`. All other lines are skipped.

use serde_json::{Value, json};

use super::edn;
use crate::ReadError;

/// The loggers that print events, in older and newer versions of Jepsen.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

/// Whether a line records an event of a client.
pub fn is_event(line: &str) -> bool {
    event(line).is_some()
}

/// Visits every event with its line.
pub fn each(
    text: &str,
    mut visit: impl FnMut(usize, Value) -> Result<(), String>,
) -> Result<(), ReadError> {
    for (number, line) in (1..).zip(text.lines()) {
        if let Some((process, rest)) = event(line) {
            entry(process, rest)
                .and_then(|entry| visit(number, entry))
                .map_err(|cause| ReadError::at(number, cause))?;
        }
    }
    Ok(())
}

/// An error for the last line before line `before` that was skipped although it looks like an
/// invocation.
pub fn damaged_invocation(text: &str, before: usize) -> Option<ReadError> {
    let is_damaged = |line: &str| {
        let mut words = line
            .split_whitespace()
            .map(|word| word.trim_start_matches(':'));
        !is_event(line)
            && !line.contains("nemesis")
            && words.any(|word| word.to_lowercase().ends_with("invoke"))
    };
    let lines = (1..before).zip(text.lines());
    let (number, _) = lines.filter(|(_, line)| is_damaged(line)).last()?;
    let cause = format!(
        "this invocation is malformed; expected a process, a type, a function and a value, such \
         as 3 :invoke :read nil (line {before} completes an operation that was not invoked)"
    );
    Some(ReadError::at(number, cause))
}

/// An event's process, and the rest of its line.
fn event(line: &str) -> Option<(u64, &str)> {
    let logged = LOGGERS.iter().find_map(|logger| line.split_once(logger));
    split_process(line)
        .or_else(|| split_process(logged?.1.trim_start_matches([' ', '\t', '-', ':'])))
}

fn split_process(text: &str) -> Option<(u64, &str)> {
    let (process, rest) = split_word(text);
    Some((process.parse().ok()?, rest.strip_prefix(':')?))
}

fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim_start())
}

fn entry(process: u64, text: &str) -> Result<Value, String> {
    let (kind, rest) = split_word(text);
    let (f, rest) = split_word(rest);
    if rest.is_empty() {
        return Err(
            "the line is cut short; expected a process, a type, a function and a value, \
                    such as 3 :ok :read 1"
                .to_owned(),
        );
    }
    let value = match kind {
        "invoke" | "ok" => edn::value(rest).map_err(|error| error.cause)?.0,
        // The rest of the line is often an error message, in no particular syntax.
        _ => Value::Null,
    };
    let f = f.trim_start_matches(':');
    Ok(json!({ "process": process, "type": kind, "f": f, "value": value }))
}
