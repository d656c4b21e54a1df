//! Events as lines of text, such as `3 :ok :cas [1 2]`: Jepsen's log and its history.txt, and
//! histories that people type.
//!
//! A line that resembles an event is read whole or refused. Other lines are skipped and counted.

use serde_json::{Value, json};

use super::edn;
use crate::ReadError;
use crate::jepsen::{TYPES, is_function};
use crate::stats::Skipped;
use crate::value::shortened;

/// The loggers that print events, in older and newer versions of Jepsen.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];
const COMMENTS: [&str; 3] = [";", "#", "//"];
const EXPECTED: &str = "expected a process, a type, a function, an optional key and a value, \
                        such as 3 :ok :read 1 or 3 :ok :read x 1";

/// An event's line, split into words up to its values.
struct Event<'a> {
    process: &'a str,
    kind: &'a str,
    f: &'a str,
    values: &'a str,
}

/// Whether a line records an event of a client.
pub fn is_event(line: &str) -> bool {
    Event::of(message(line)).is_some()
}

/// Whether Jepsen's logger wrote the text. Its history.txt is plain text like any other.
pub fn is_from_jepsen(text: &str) -> bool {
    LOGGERS.iter().any(|logger| text.contains(logger))
}

/// Visits every event with its line, and returns the lines that were skipped.
pub fn each(
    text: &str,
    mut visit: impl FnMut(usize, Value) -> Result<(), String>,
) -> Result<Skipped, ReadError> {
    let is_log = is_from_jepsen(text);
    let mut skipped = Skipped::default();
    for (number, line) in (1..).zip(text.lines()) {
        let message = message(line);
        if message.is_empty() || split_word(message).0.trim_matches(':') == "nemesis" {
            continue;
        }
        match Event::of(message) {
            Some(event) => event.entry().and_then(|entry| visit(number, entry)),
            None if resembles_event(message, is_log) => {
                Err(format!("this event is malformed; {EXPECTED}"))
            }
            None => {
                skipped.add(number);
                Ok(())
            }
        }
        .map_err(|cause| ReadError::at(number, cause))?;
    }
    Ok(skipped)
}

/// A line without the time and the logger's name that Jepsen puts in front of an event.
fn message(line: &str) -> &str {
    let logged = LOGGERS.iter().find_map(|logger| line.split_once(logger));
    match logged {
        // An event's error can name a logger too.
        Some((before, after)) if Event::of(before).is_none() => {
            after.trim_start_matches([' ', '\t', '-', ':'])
        }
        _ => line.trim(),
    }
}

/// Whether the author may have meant a line as an event. Jepsen's log also quotes events in its
/// analysis and its stack traces, so there it takes a type directly followed by a function.
fn resembles_event(line: &str, is_log: bool) -> bool {
    if is_comment(line) {
        return false;
    }
    let words: Vec<_> = line.split_whitespace().collect();
    let is_type_and_function = |pair: &[&str]| {
        let keyword = |index: usize| pair[index].strip_prefix(':').unwrap_or_default();
        TYPES.contains(&keyword(0)) && is_function(keyword(1))
    };
    if is_log {
        return words.windows(2).any(is_type_and_function);
    }
    let line = line.to_lowercase();
    let names = line.split(|c: char| !c.is_alphanumeric());
    let names: Vec<_> = names.filter(|name| !name.is_empty()).collect();
    let has = |wanted: &[&str]| names.iter().any(|name| wanted.contains(name));
    let starts_with_client = words[0].contains(|c: char| c.is_ascii_digit());
    has(&["invoke"])
        || words.windows(2).any(is_type_and_function)
        || has(&["ok", "fail"]) && names.iter().any(|name| is_function(name))
        || starts_with_client && names.iter().take(3).any(|name| is_function(name))
}

fn is_comment(text: &str) -> bool {
    COMMENTS.iter().any(|mark| text.starts_with(mark))
}

fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim_start())
}

impl<'a> Event<'a> {
    fn of(line: &'a str) -> Option<Self> {
        let (process, rest) = split_word(line);
        let (kind, rest) = split_word(rest);
        let (f, values) = split_word(rest);
        let is_keyword = kind.starts_with(':');
        let event = Self {
            process: process.trim_end_matches(':'),
            kind: kind.trim_start_matches(':'),
            f: f.trim_start_matches(':'),
            values,
        };
        let is_numbered = event.process.parse::<u64>().is_ok();
        let is_typed = TYPES.contains(&event.kind) && (is_keyword || is_function(event.f));
        let is_event = process.starts_with(char::is_alphanumeric) && is_typed;
        (is_event || is_numbered && is_keyword).then_some(event)
    }

    /// The event as EDN and JSON files have it.
    fn entry(&self) -> Result<Value, String> {
        let needs_value = self.kind != "invoke" || !matches!(self.f, "read" | "get");
        if self.values.is_empty() && needs_value {
            return Err(format!("the line is cut short; {EXPECTED}"));
        }
        let values = match self.kind {
            "invoke" => values(self.values)?,
            "ok" => values(without_error(self.values))?,
            // The rest of the line is often an error message, in no particular syntax.
            _ => Vec::new(),
        };
        let (key, value) = match &values[..] {
            [] if !needs_value || !matches!(self.kind, "invoke" | "ok") => {
                (&Value::Null, &Value::Null)
            }
            [value] => (&Value::Null, value),
            [key, value] if (key.is_string() || key.is_number()) && self.f != "txn" => (key, value),
            _ => {
                let text = shortened(self.values.escape_debug().to_string());
                return Err(format!("cannot read {text} as a value; {EXPECTED}"));
            }
        };
        let process = (self.process.parse::<u64>()).map_or(self.process.into(), Value::from);
        Ok(json!({
            "process": process, "type": self.kind, "f": self.f, "key": key, "value": value,
        }))
    }
}

/// Removes the column in which Jepsen prints a completion's `:error`.
fn without_error(values: &str) -> &str {
    let is_error = |text: &str| text.trim_start_matches(['[', '{']).starts_with(':');
    match values.split_once('\t') {
        Some((value, error)) if is_error(error) => value,
        _ => values,
    }
}

/// Parses every value up to the end of the line or a comment.
fn values(mut text: &str) -> Result<Vec<Value>, String> {
    let mut values = Vec::new();
    // Sets and tagged values begin with # too.
    while !text.is_empty() && (!is_comment(text) || values.is_empty() && text.starts_with('#')) {
        let (value, rest) = edn::value(text).map_err(|error| error.cause)?;
        let word = &text[..text.len() - rest.len()];
        if value.is_string() && !word.starts_with('"') && word.contains('=') {
            return Err(format!(
                "separate a key and its value by a space; {EXPECTED}"
            ));
        }
        values.push(if word == "null" { Value::Null } else { value });
        text = rest.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
    }
    Ok(values)
}
