//! A history of operations on independent keys, and whether it is linearizable.

use std::collections::BTreeSet;

use faultline_consistency::isolation::Outcome;
use faultline_consistency::linearizability::{
    Action, Model, Operation, Value as Held, Verdict, check,
};
use faultline_input::nearest::did_you_mean;
use faultline_input::records::HistoryLine;
use serde::Serialize;
use serde_json::{Value, json};

use crate::stats::Skipped;
use crate::syntax::json;
use crate::value::{SCALARS, brief, called, refusal, scalar, whole};
use crate::{Initial, Options, ReadError, Source, Stats};

pub const EXAMPLE: &str =
    r#"{"client":1,"op":"read","key":"x","value":null,"result":7,"start":3,"end":5}"#;

/// The name of Faultline's own formats.
pub const OWN_FORMAT: &str = "Faultline JSON";

const REGISTER: [&str; 3] = ["read", "write", "cas"];
const KV: [&str; 3] = ["get", "put", "append"];

/// A history of operations on independent keys.
pub struct Operations {
    pub(crate) format: &'static str,
    pub(crate) model: Model,
    initial: Option<Initial>,
    /// The operations to check. Their keys are JSON text, so that 1 and "1" differ.
    pub(crate) all: Vec<Operation>,
    pub(crate) sources: Vec<Source>,
    /// Operations that are known not to have happened. They are shown, but not checked.
    pub(crate) failed: Vec<(Operation, Source)>,
    pub(crate) skipped: Skipped,
}

/// The result of [`Operations::check`]. It serialises to the JSON report.
#[derive(Serialize)]
pub struct OperationsReport {
    /// Whether the history is linearizable; `None` if the search gave up.
    pub linearizable: Option<bool>,
    breaks_at: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    operation: Option<HistoryLine>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    possible: Vec<Value>,
    /// The line of the offending response. It is given only for formats whose times are just
    /// positions in the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<usize>,
    #[serde(flatten)]
    stats: Stats,
    /// The index of the offending operation in the history.
    #[serde(skip)]
    pub(crate) offending_index: Option<usize>,
}

impl Operations {
    pub(crate) fn new(format: &'static str, model: Model, options: &Options) -> Self {
        Self {
            format,
            model,
            initial: options.initial.clone(),
            all: Vec::new(),
            sources: Vec::new(),
            failed: Vec::new(),
            skipped: Skipped::default(),
        }
    }

    pub(crate) fn push(&mut self, operation: Operation, source: Source) {
        self.all.push(operation);
        self.sources.push(source);
    }

    /// The format, model and counts detected in a Jepsen file, so that a user can spot a
    /// misreading. `None` for Faultline's own format.
    pub fn summary(&self) -> Option<String> {
        let keys: BTreeSet<&String> = self.all.iter().map(|operation| &operation.key).collect();
        (self.format != OWN_FORMAT).then(|| {
            format!(
                "Read as {} ({}). Keys: {}. {}",
                self.format,
                self.model_name(),
                keys.len(),
                self.stats().sentence()
            )
        })
    }

    /// Counts the operations by outcome. As in Jepsen, a cas whose comparison did not match counts
    /// as failed.
    fn stats(&self) -> Stats {
        let checked = self.all.iter().map(|operation| {
            let outcome = match (operation.end, &operation.action) {
                (None, _) => Outcome::Unknown,
                (_, Action::Cas { changed: false, .. }) => Outcome::Aborted,
                _ => Outcome::Committed,
            };
            (outcome, operation)
        });
        let failed = self
            .failed
            .iter()
            .map(|(operation, _)| (Outcome::Aborted, operation));
        let all = checked.chain(failed);
        Stats::of_operations(
            all.map(|(outcome, operation)| (outcome, self.name(&operation.action))),
        )
        .with_skipped(self.skipped)
    }

    fn name(&self, action: &Action) -> &'static str {
        let [read, write, _] = match self.model {
            Model::Register => REGISTER,
            Model::Kv => KV,
        };
        match action {
            Action::Read { .. } => read,
            Action::Write { .. } => write,
            Action::Append { .. } => "append",
            Action::Cas { .. } => "cas",
        }
    }

    pub(crate) fn model_name(&self) -> &'static str {
        match self.model {
            Model::Register => "register",
            Model::Kv => "key-value store",
        }
    }

    /// Checks the history for linearizability, giving up when `should_continue` returns `false`.
    pub fn check(&self, should_continue: &mut dyn FnMut() -> bool) -> OperationsReport {
        let verdict = match self.with_initial_writes() {
            Some(history) => check(self.model, &history, should_continue),
            None => check(self.model, &self.all, should_continue),
        };
        let mut report = OperationsReport {
            linearizable: verdict.is_linearizable(),
            breaks_at: None,
            operation: None,
            possible: Vec::new(),
            line: None,
            stats: self.stats(),
            offending_index: None,
        };
        if let Verdict::NotLinearizable {
            operation,
            is_first,
            possible,
        } = verdict
        {
            let source = &self.sources[operation];
            let line = self.line(&self.all[operation], source);
            report.breaks_at = is_first.then(|| line.end.clone());
            report.operation = Some(line);
            report.possible = possible
                .iter()
                .map(|value| self.value_to_json(value))
                .collect();
            report.line = source.completion.map(|(line, _)| line);
            report.offending_index = Some(operation);
        }
        report
    }

    /// The history, preceded in time by a write of the initial value to every key.
    fn with_initial_writes(&self) -> Option<Vec<Operation>> {
        let value = match (&self.initial.as_ref()?.0, self.model) {
            (Value::Null, _) => return None,
            (value, Model::Register) => value.to_string(),
            (value, Model::Kv) => value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned),
        };
        let shifted = self.all.iter().map(|operation| Operation {
            start: operation.start.saturating_add(1),
            end: operation.end.map(|end| end.saturating_add(1)),
            ..operation.clone()
        });
        let keys: BTreeSet<&String> = self.all.iter().map(|operation| &operation.key).collect();
        let writes = keys.into_iter().map(|key| Operation {
            client: 0,
            key: key.clone(),
            action: Action::Write {
                value: Some(value.clone()),
            },
            start: 0,
            end: Some(0),
        });
        Some(shifted.chain(writes).collect())
    }

    /// Converts an operation to a line of Faultline's own format.
    pub(crate) fn line(&self, operation: &Operation, source: &Source) -> HistoryLine {
        let (value, result) = match &operation.action {
            Action::Read { result } => (Value::Null, self.value_to_json(result)),
            Action::Write { value } => (self.value_to_json(value), Value::Null),
            Action::Append { text } => (json!(text), Value::Null),
            Action::Cas {
                expected,
                new,
                changed,
            } => (
                json!([self.value_to_json(expected), self.value_to_json(new)]),
                json!(changed),
            ),
        };
        HistoryLine {
            client: source.client.clone(),
            op: self.name(&operation.action).into(),
            key: serde_json::from_str(&operation.key).unwrap_or_default(),
            value,
            result,
            start: operation.start.into(),
            end: operation.end.into(),
        }
    }

    /// Converts a key's value back to JSON, as the file spelt it.
    pub(crate) fn value_to_json(&self, value: &Held) -> Value {
        match (self.model, value) {
            (_, None) => Value::Null,
            (Model::Kv, Some(text)) => text.as_str().into(),
            (Model::Register, Some(text)) => serde_json::from_str(text).unwrap_or_default(),
        }
    }
}

impl OperationsReport {
    /// How many of the operations succeeded.
    pub fn stats(&self) -> &Stats {
        &self.stats
    }

    /// Whether no violation was found, but only because nothing succeeded.
    pub fn is_vacuous(&self) -> bool {
        self.stats.nothing_succeeded() && self.linearizable != Some(false)
    }

    /// Whether the reported violation is certainly the first in the history.
    pub fn is_first(&self) -> bool {
        self.breaks_at.is_some()
    }

    /// The response that violates linearizability, in words.
    pub fn violation(&self) -> Option<String> {
        let line = self.operation.as_ref()?;
        let client = match &line.client {
            Value::Null => "the client".to_owned(),
            name => format!("client {}", called(name)),
        };
        let op = line.op.as_str().unwrap_or_default();
        let unless_null = |before: &str, value: &Value| match value {
            Value::Null => String::new(),
            value => format!("{before}{}", brief(value)),
        };
        let value = unless_null(" ", &line.value);
        let preposition = if value.is_empty() { "of" } else { "on" };
        let key = unless_null(&format!(" {preposition} key "), &line.key);
        let location = match self.line {
            Some(line) => format!("line {line}"),
            None => format!("start {}, end {}", line.start, line.end),
        };
        let examples: Vec<_> = self.possible.iter().take(5).map(brief).collect();
        let possible = match examples.split_last() {
            None => String::new(),
            Some((only, [])) => format!("; {only} would have been valid"),
            Some((last, others)) => {
                format!("; {} or {last} would have been valid", others.join(", "))
            }
        };
        Some(format!(
            "{client}'s {op}{value}{key} ({location}) returned {}, which no valid order of the \
             operations explains{possible}.",
            brief(&line.result)
        ))
    }
}

/// Reads Faultline's own format.
pub fn read(text: &str, model: Option<Model>, options: &Options) -> Result<Operations, ReadError> {
    match model {
        Some(model) => read_as(text, model, options),
        None => read_as(text, Model::Register, options).or_else(|error| {
            if is_mostly_kv(text) {
                read_as(text, Model::Kv, options)
            } else {
                Err(error)
            }
        }),
    }
}

/// Whether most operations belong to a key-value store, so that an error blames one stray operation
/// instead of all the others. The first operation breaks a tie.
fn is_mostly_kv(text: &str) -> bool {
    let mut kv_margin = 0_i64;
    let mut first = None;
    // Only lines before a malformed one count. `read_as` reports that line.
    let _ = json::each(text, EXAMPLE, |_, _, line: HistoryLine| {
        let is_among = |names: [&str; 3]| names.iter().any(|op| line.op == *op);
        kv_margin += i64::from(is_among(KV)) - i64::from(is_among(REGISTER));
        first.get_or_insert(is_among(KV));
        Ok(())
    });
    kv_margin > 0 || kv_margin == 0 && first == Some(true)
}

fn read_as(text: &str, model: Model, options: &Options) -> Result<Operations, ReadError> {
    let mut history = Operations::new(OWN_FORMAT, model, options);
    json::each(text, EXAMPLE, |number, _, line: HistoryLine| {
        let operation = operation(&line, history.model)?;
        let source = Source {
            client: line.client,
            line: number,
            completion: None,
        };
        history.push(operation, source);
        Ok(())
    })?;
    if history.all.is_empty() {
        Err(ReadError::of_file(format!(
            "the file has no operations; expected lines such as {EXAMPLE}"
        )))
    } else {
        Ok(history)
    }
}

/// Converts a line to an operation, or explains which part is invalid.
fn operation(line: &HistoryLine, model: Model) -> Result<Operation, String> {
    let start = whole("start", &line.start, 0)?;
    let end = match line.end {
        Value::Null => None,
        _ => Some(
            whole("end", &line.end, start)
                .map_err(|why| why + "; null if there was no response")?,
        ),
    };
    if !line.client.is_string() {
        whole("client", &line.client, 0).map_err(|why| why + ", a string")?;
    }
    let key = scalar(&line.key).filter(|_| !line.key.is_boolean());
    Ok(Operation {
        client: 0,
        key: key.ok_or_else(|| refusal("key", &line.key, "a string, a whole number"))?,
        action: action(line, model, end.is_some())?,
        start,
        end,
    })
}

fn action(line: &HistoryLine, model: Model, is_answered: bool) -> Result<Action, String> {
    let (names, others) = match model {
        Model::Register => (REGISTER, KV),
        Model::Kv => (KV, REGISTER),
    };
    let op = line.op.as_str().unwrap_or_default();
    if !names.contains(&op) {
        let hint = if others.contains(&op) {
            "; it belongs to the other --model".to_owned()
        } else {
            did_you_mean(op, names)
        };
        return Err(refusal("op", &line.op, &names.join(", ")) + &hint);
    }
    let require_null = |part: &str, value: &Value| match value {
        Value::Null => Ok(()),
        _ => Err(refusal(&format!("{part} of a {op}"), value, "null")),
    };
    let written = |part: &str, value: &Value| written(model, op, part, value);
    if !is_answered && !line.result.is_null() {
        let allowed = "null, because end is null (there was no response)";
        return Err(refusal("result", &line.result, allowed));
    }
    Ok(match op {
        "read" | "get" => {
            require_null("value", &line.value)?;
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
            require_null("result", &line.result)?;
            let text = written("value", &line.value)?;
            match op {
                "append" => Action::Append { text },
                _ => Action::Write { value: Some(text) },
            }
        }
    })
}

/// Converts a written value to its stored form, if the model allows it. `op` and `part` are for the
/// error message.
pub fn written(model: Model, op: &str, part: &str, value: &Value) -> Result<String, String> {
    let (text, allowed) = match model {
        Model::Register => (scalar(value), SCALARS),
        Model::Kv => (value.as_str().map(str::to_owned), "a string"),
    };
    text.ok_or_else(|| refusal(&format!("{part} of a {op}"), value, allowed))
}
