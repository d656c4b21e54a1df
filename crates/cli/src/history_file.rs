//! A recorded history: a file with one operation a line, as JSON.

use std::path::Path;

use faultline_course::export::HistoryLine;
use faultline_course::format::text::decode;
use faultline_linearizability::{Action, Model, Operation, Value as Held};
use serde_json::Value;

use crate::failure::Failure;
use crate::input;
use faultline_course::nearest::did_you_mean;

/// The largest file: some two million operations.
const MAX_BYTES: usize = 256 << 20;

const EXAMPLE: &str =
    r#"{"client":1,"op":"read","key":"x","value":null,"result":7,"start":3,"end":5}"#;

/// A history, with the text that it was read from.
pub struct HistoryFile {
    pub operations: Vec<Operation>,
    text: String,
    /// Which line each operation is, counted from 0.
    lines: Vec<usize>,
}

impl HistoryFile {
    /// Reads a file, or standard input if the name is `-`.
    pub fn read(path: &Path, model: Model) -> Result<Self, Failure> {
        let refused = |why| Failure::Refused(format!("{}:{why}", path.display()));
        let text = text(path).map_err(|why| refused(format!(" {why}")))?;
        let mut operations = Vec::new();
        let mut lines = Vec::new();
        for (number, line) in text.lines().enumerate() {
            if line.trim().is_empty() {
                continue;
            }
            let operation = parse(line).and_then(|line| operation(&line, model));
            operations.push(operation.map_err(|why| refused(format!("{}: {why}", number + 1)))?);
            lines.push(number);
        }
        if operations.is_empty() {
            let why = format!(
                " the file is empty; a history has one operation per line, such as {EXAMPLE}"
            );
            return Err(refused(why));
        }
        Ok(Self {
            operations,
            text,
            lines,
        })
    }

    /// The line that an operation was read from.
    pub fn line(&self, operation: usize) -> HistoryLine {
        let line = self.text.lines().nth(self.lines[operation]);
        parse(line.unwrap_or_default()).expect("it was read before")
    }
}

/// The text of a file, or of standard input if the name is `-`.
pub fn text(path: &Path) -> Result<String, String> {
    let bytes = input::bytes(path, "a history", MAX_BYTES)?;
    decode(&bytes).map_err(|why| why.to_string())
}

fn parse(line: &str) -> Result<HistoryLine, String> {
    serde_json::from_str(line).map_err(|error| {
        // Its own place is always in line 1.
        let text = error.to_string();
        let why = text.split(" at line ").next().unwrap_or_default();
        format!("{why}; expected a line such as {EXAMPLE}")
    })
}

/// What a line says, or what in it is not allowed.
fn operation(line: &HistoryLine, model: Model) -> Result<Operation, String> {
    let start = whole("start", &line.start, 0)?;
    let end = match line.end {
        Value::Null => None,
        _ => Some(
            whole("end", &line.end, start)
                .map_err(|why| why + "; null if there was no response")?,
        ),
    };
    Ok(Operation {
        client: whole("client", &line.client, 0)?,
        key: match &line.key {
            Value::String(key) => key.clone(),
            other => return Err(refusal("key", other, "a string")),
        },
        action: action(line, model, end.is_some())?,
        start,
        end,
    })
}

fn action(line: &HistoryLine, model: Model, is_answered: bool) -> Result<Action, String> {
    const REGISTER: [&str; 3] = ["read", "write", "cas"];
    const KV: [&str; 3] = ["get", "put", "append"];
    let (names, others, held) = match model {
        Model::Register => (REGISTER, KV, "a whole number, a string, true, false"),
        Model::Kv => (KV, REGISTER, "a string"),
    };
    let op = line.op.as_str().unwrap_or_default();
    if !names.contains(&op) {
        let hint = match others.contains(&op) {
            true => "; it belongs to the other --model".to_owned(),
            false => did_you_mean(op, names),
        };
        return Err(refusal("op", &line.op, &names.join(", ")) + &hint);
    }
    let null = |part: &str, value: &Value| match value {
        Value::Null => Ok(()),
        _ => Err(refusal(&format!("{part} of a {op}"), value, "null")),
    };
    let written = |part: &str, value: &Value| match from_json(model, value) {
        Some(text) => Ok(text),
        None => Err(refusal(&format!("{part} of a {op}"), value, held)),
    };
    if !is_answered && !line.result.is_null() {
        let allowed = "null, because end is null (there was no response)";
        return Err(refusal("result", &line.result, allowed));
    }
    Ok(match op {
        "read" | "get" => {
            null("value", &line.value)?;
            let result = match (is_answered, model, &line.result) {
                (false, ..) | (_, Model::Register, Value::Null) => None,
                (.., result) => Some(written("result", result)?),
            };
            Action::Read { result }
        }
        "cas" => {
            let Some([expected, new]) = line.value.as_array().map(Vec::as_slice) else {
                return Err(refusal("value of a cas", &line.value, "[expected, new]"));
            };
            let changed = match line.result {
                Value::Bool(changed) => changed,
                Value::Null if !is_answered => false,
                _ => return Err(refusal("result of a cas", &line.result, "true, false")),
            };
            Action::Cas {
                expected: match expected {
                    Value::Null => None,
                    _ => Some(written("expected value", expected)?),
                },
                new: Some(written("new value", new)?),
                changed,
            }
        }
        _ => {
            null("result", &line.result)?;
            let text = written("value", &line.value)?;
            match op {
                "append" => Action::Append { text },
                _ => Action::Write { value: Some(text) },
            }
        }
    })
}

pub fn whole(part: &str, value: &Value, from: u64) -> Result<u64, String> {
    let number = value.as_u64().filter(|number| *number >= from);
    number.ok_or_else(|| refusal(part, value, &format!("a whole number of at least {from}")))
}

pub fn refusal(part: &str, value: &Value, allowed: &str) -> String {
    format!("{part} is {}; allowed: {allowed}", brief(value))
}

/// What a key holds after this was written, if it may be. Of a register it is the JSON, so that 1
/// and "1" differ.
fn from_json(model: Model, value: &Value) -> Held {
    match (model, value) {
        (Model::Register, Value::Number(number)) if number.is_f64() => None,
        (Model::Register, Value::Number(_) | Value::String(_) | Value::Bool(_)) => {
            Some(value.to_string())
        }
        (Model::Kv, Value::String(text)) => Some(text.clone()),
        _ => None,
    }
}

/// The same back again.
pub fn to_json(model: Model, held: Held) -> Value {
    match (model, held) {
        (_, None) => Value::Null,
        (Model::Kv, Some(text)) => Value::String(text),
        (Model::Register, Some(text)) => serde_json::from_str(&text).unwrap_or_default(),
    }
}

/// A value as JSON; of a long one the beginning and the end.
pub fn brief(value: &Value) -> String {
    const SHOWN: usize = 40;
    let text = value.to_string();
    let length = text.chars().count();
    if length <= 2 * SHOWN {
        return text;
    }
    let begin: String = text.chars().take(SHOWN).collect();
    let end: String = text.chars().skip(length - SHOWN).collect();
    format!("{begin}...{end} ({length} characters)")
}
