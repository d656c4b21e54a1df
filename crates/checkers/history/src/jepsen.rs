//! Jepsen's histories, in which an operation is two events: its invocation and its completion.
//!
//! As in Jepsen, events are ordered by their position in the file, and `:time` is ignored.

use std::collections::BTreeMap;

use faultline_consistency::isolation::{Outcome, Transaction};
use faultline_consistency::linearizability::{Action, Model, Operation};
use faultline_input::nearest::did_you_mean;
use serde_json::Value;

use crate::operations::{self, Operations};
use crate::stats::Skipped;
use crate::syntax::{Syntax, clojure, edn, json, log};
use crate::transactions::{self, Transactions};
use crate::value::{brief, called, refusal};
use crate::{Initial, Kind, Options, ReadError, Recording, Source};

const FIELDS: [&str; 6] = ["type", "process", "f", "key", "value", "index"];
pub const TYPES: [&str; 4] = ["invoke", "ok", "fail", "info"];
const FUNCTIONS: [&str; 6] = ["read", "write", "cas", "get", "put", "append"];
const EXAMPLE: &str = r#"{"process":0,"type":"invoke","f":"read","value":null}"#;

/// Whether `name` is a function of one of the supported workloads.
pub fn is_function(name: &str) -> bool {
    name == "txn" || FUNCTIONS.contains(&name)
}

/// An invocation with its completion.
struct Call {
    source: Source,
    f: Value,
    key: Value,
    /// The value of the invocation.
    invoked_value: Value,
    /// The value of the completion, if that is `ok`.
    completed_value: Value,
    outcome: Outcome,
    /// The position of the invocation among the events.
    start: u64,
    /// The invocation's `:index` field, or its position if it has none.
    index: u64,
}

impl Call {
    /// The completion's value if it has one, and otherwise the invocation's.
    fn value(&self) -> &Value {
        match self.completed_value {
            Value::Null => &self.invoked_value,
            _ => &self.completed_value,
        }
    }

    /// The position of the completion among the events; `None` if the outcome is unknown, since the
    /// operation may then take effect later.
    fn end(&self) -> Option<u64> {
        let (_, end) = self.source.completion?;
        (self.outcome != Outcome::Unknown).then_some(end)
    }

    fn name(&self) -> &str {
        self.f.as_str().unwrap_or_default()
    }

    /// Whether the call is a transaction. The value's shape is checked too, because Elle's
    /// histories may omit `:f :txn`.
    fn is_transaction(&self) -> bool {
        let step = self.value()[0].as_array();
        self.f == "txn" || step.is_some_and(|step| step.len() == 3 && step[0].is_string())
    }

    /// Whether the invocation wraps its value as [key value], as jepsen.independent does.
    fn is_keyed(&self) -> bool {
        self.has_key(&self.invoked_value)
    }

    fn has_key(&self, value: &Value) -> bool {
        match self.name() {
            "cas" => value[1].is_array(),
            _ => value.as_array().is_some_and(|pair| pair.len() == 2),
        }
    }

    fn is_read(&self) -> bool {
        matches!(self.name(), "read" | "get")
    }

    /// Checks that a successful completion is about the invocation's key. A read's invocation may
    /// give the key in place of its value.
    fn complete_key(&mut self, key: Value, is_required: bool) -> Result<(), String> {
        if self.key.is_null() && !key.is_null() && self.is_read() && self.invoked_value == key {
            self.key = self.invoked_value.take();
        }
        if key == self.key || key.is_null() && !is_required {
            return Ok(());
        }
        let name = |key: &Value| match key {
            Value::Null => "no key".to_owned(),
            key => format!("the key {}", brief(key)),
        };
        Err(format!(
            "this completion has {}, but its invocation on line {} has {}",
            name(&key),
            self.source.line,
            name(&self.key)
        ))
    }

    /// The error for an invocation with an unknown function.
    fn unknown_function(&self) -> ReadError {
        let hint = match did_you_mean(&self.name().to_lowercase(), FUNCTIONS) {
            hint if hint.is_empty() && self.f.is_string() => {
                "; other workloads, such as sets, counters and locks, are not supported".to_owned()
            }
            hint => hint,
        };
        let allowed = FUNCTIONS.join(", ") + ", txn";
        let cause = match self.f {
            Value::Null => format!("f is missing; allowed: {allowed}"),
            _ => refusal("f", &self.f, &allowed) + &hint,
        };
        ReadError::at(self.source.line, cause)
    }

    /// An error at the invocation's line, or at the completion's if that supplied a different
    /// value.
    fn error_at_value(&self, cause: String) -> ReadError {
        let is_changed =
            !self.completed_value.is_null() && self.completed_value != self.invoked_value;
        let completion = self.source.completion.filter(|_| is_changed);
        ReadError::at(completion.map_or(self.source.line, |(line, _)| line), cause)
    }
}

/// Pairs up the events of a file.
#[derive(Default)]
struct Calls {
    all: Vec<Call>,
    /// The index in `all` of each process's uncompleted call.
    pending: BTreeMap<String, usize>,
    events: u64,
    /// An error on an earlier line that caused the current event to be refused, and so should be
    /// reported instead.
    earlier_error: Option<ReadError>,
    /// Whether a key is given by its position, so that a completion without one is ambiguous.
    has_positional_keys: bool,
}

impl Calls {
    fn add(&mut self, line: usize, mut event: Value) -> Result<(), String> {
        let position = self.events;
        self.events += 1;
        if !event.is_object() {
            return Err(refusal(
                "an event",
                &event,
                "a map with type, process, f and value",
            ));
        }
        let has_value = event.get("value").is_some();
        let f = event["f"].clone();
        let name_of_f = f.as_str().unwrap_or_default();
        let mut take = |field| event.get_mut(field).map(Value::take).unwrap_or_default();
        let kind = take("type");
        let process = take("process");
        if process == "nemesis" {
            return Ok(());
        }
        let outcome = match kind.as_str().unwrap_or_default() {
            "invoke" => None,
            "ok" => Some(Outcome::Committed),
            "fail" => Some(Outcome::Aborted),
            "info" => Some(Outcome::Unknown),
            other => {
                return Err(refusal("type", &kind, &TYPES.join(", ")) + &did_you_mean(other, TYPES));
            }
        };
        // A misspelt field would otherwise be taken for nil.
        let needs_value = match outcome {
            None => matches!(name_of_f, "write" | "put"),
            Some(Outcome::Committed) => matches!(name_of_f, "read" | "get" | "txn"),
            Some(_) => false,
        };
        if needs_value && !has_value {
            return Err("value is missing; write nil or null for an empty value".into());
        }
        let name = called(&process);
        match (outcome, self.pending.remove(&name)) {
            (None, None) => {
                self.pending.insert(name, self.all.len());
                self.all.push(Call {
                    source: Source {
                        client: process,
                        line,
                        completion: None,
                    },
                    f,
                    key: take("key"),
                    invoked_value: take("value"),
                    completed_value: Value::Null,
                    outcome: Outcome::Unknown,
                    start: position,
                    index: take("index").as_u64().unwrap_or(position),
                });
            }
            (None, Some(earlier)) if process.is_null() => {
                let cause = "process is missing, so overlapping operations cannot be told apart";
                self.earlier_error = Some(ReadError::at(self.all[earlier].source.line, cause));
                return Err(cause.into());
            }
            (None, Some(earlier)) => {
                return Err(format!(
                    "process {name} invokes an operation before the one on line {} has completed",
                    self.all[earlier].source.line
                ));
            }
            (Some(outcome), Some(pending)) => {
                let call = &mut self.all[pending];
                if !f.is_null() && f != call.f {
                    let is_known = |f: &Value| f.as_str().is_some_and(is_function);
                    if !is_known(&call.f) && (is_known(&f) || !call.is_transaction()) {
                        self.earlier_error = Some(call.unknown_function());
                    }
                    let allowed = format!(
                        "{}, as invoked on line {}",
                        called(&call.f),
                        call.source.line
                    );
                    return Err(refusal("f", &f, &allowed));
                }
                call.outcome = outcome;
                call.source.completion = Some((line, position));
                if outcome == Outcome::Committed {
                    call.complete_key(take("key"), self.has_positional_keys)?;
                    call.completed_value = take("value");
                }
            }
            // An informational event, such as one from a nemesis with another process name.
            (Some(Outcome::Unknown), None) if !is_function(name_of_f) => {}
            (Some(_), None) => {
                self.earlier_error = self.misnamed_invocation(&process, line);
                return Err(match process {
                    Value::Null => "process is missing, so this completes no operation".to_owned(),
                    _ => format!("process {name} completes an operation that it has not invoked"),
                });
            }
        }
        Ok(())
    }

    /// Looks for the cause of a completion without an invocation: an open invocation whose process
    /// is missing, or is not a number although the completion's is.
    fn misnamed_invocation(&self, process: &Value, line: usize) -> Option<ReadError> {
        let is_inconsistent =
            |other: &Value| other.is_null() || process.is_u64() && !other.is_u64();
        let open = self.pending.values().map(|index| &self.all[*index].source);
        let source = open
            .filter(|source| is_inconsistent(&source.client))
            .min_by_key(|source| source.line)?;
        let found = match &source.client {
            Value::Null => "missing".to_owned(),
            other => brief(other),
        };
        let cause = format!(
            "process is {found}, but line {line} completes an operation of process {}",
            called(process)
        );
        Some(ReadError::at(source.line, cause))
    }
}

pub fn read(text: &str, syntax: Syntax, options: &Options) -> Result<Recording, ReadError> {
    let mut calls = Calls::default();
    let mut skipped = Skipped::default();
    let format = match syntax {
        Syntax::Edn => {
            let mut read = |text: &str| {
                calls = Calls::default();
                edn::each(text, &FIELDS, |line, event| calls.add(line, event))
            };
            // Retry with Clojure-only forms rewritten as plain EDN. Few files need this, so it is
            // done only after a failure.
            let result = read(text).or_else(|_| read(&clojure::simplified(text)));
            result.map(|()| "Jepsen EDN")
        }
        Syntax::Json => json::each(text, EXAMPLE, |line, _, event| calls.add(line, event))
            .map(|()| "Jepsen JSON"),
        Syntax::Log => {
            calls.has_positional_keys = true;
            log::each(text, |line, event| calls.add(line, event)).map(|lines| {
                skipped = lines;
                if log::is_from_jepsen(text) {
                    "Jepsen log"
                } else {
                    "plain text"
                }
            })
        }
    };
    let format = format.map_err(|error| calls.earlier_error.take().unwrap_or(error))?;
    let mut recording = interpret(calls.all, format, options)?;
    match &mut recording {
        Recording::Operations(history) => history.skipped = skipped,
        Recording::Transactions(histories) => histories[0].skipped = skipped,
    }
    Ok(recording)
}

/// Detects the workload, and converts the calls for its checker.
fn interpret(
    calls: Vec<Call>,
    format: &'static str,
    options: &Options,
) -> Result<Recording, ReadError> {
    if calls.is_empty() {
        let cause = "the file has no client operations; expected events whose type is invoke";
        return Err(ReadError::of_file(cause));
    }
    let transaction = calls.iter().find(|call| call.is_transaction());
    match (options.kind, transaction) {
        (Some(Kind::Keys(_)), Some(call)) => {
            let cause = "this is a transaction; leave out --model, or choose transactions";
            Err(ReadError::at(call.source.line, cause))
        }
        (None, Some(call)) if is_mostly(&calls, is_single_key) => {
            let cause = "this is a transaction, but most operations of this history are not";
            Err(ReadError::at(call.source.line, cause))
        }
        (Some(Kind::Transactions), _) | (None, Some(_)) => {
            let history = read_transactions(calls, format, options)?;
            Ok(Recording::Transactions(vec![history]))
        }
        (Some(Kind::Keys(model)), None) => read_operations(calls, format, model, options),
        (None, None) => {
            let is_text = |call: &Call| {
                call.name() == "get" || call.value().is_string() || call.value()[1].is_string()
            };
            let is_kv = |call: &Call| FUNCTIONS[3..].contains(&call.name());
            let is_number = |call: &Call| !is_kv(call) && !is_text(call) && !call.value().is_null();
            let model = if calls.iter().any(|call| call.name() == "append")
                && !is_mostly(&calls, is_number)
                || calls.iter().all(|call| is_kv(call) && is_text(call))
            {
                Model::Kv
            } else {
                Model::Register
            };
            read_operations(calls, format, model, options)
        }
    }
}

/// Whether most calls satisfy a predicate. The majority decides the kind of history, so that an
/// error blames a single stray line rather than all the others.
fn is_mostly(calls: &[Call], predicate: impl Fn(&Call) -> bool) -> bool {
    2 * calls.iter().filter(|call| predicate(call)).count() > calls.len()
}

/// Whether a call is one operation on one key.
fn is_single_key(call: &Call) -> bool {
    let is_empty = call.value().as_array().is_some_and(Vec::is_empty);
    FUNCTIONS.contains(&call.name()) && !call.is_transaction() && !is_empty
}

/// Whether the values are [key value] pairs. An invocation that differs from the majority is refused.
fn is_keyed(calls: &[Call]) -> Result<bool, ReadError> {
    let Some(first) = calls.iter().find(|call| call.is_keyed()) else {
        return Ok(false);
    };
    let vote = |call: &Call, value: &Value| match value {
        Value::Null => 0,
        _ if call.has_key(value) => 1,
        _ => -1,
    };
    let votes = calls
        .iter()
        .map(|call| vote(call, &call.invoked_value) + vote(call, &call.completed_value));
    let invalid_value = |call: &Call, allowed| {
        Err(ReadError::at(
            call.source.line,
            refusal("value", &call.invoked_value, allowed),
        ))
    };
    if votes.sum::<i64>() < 0 {
        return invalid_value(first, "a value without a key, as in the other operations");
    }
    // If no read has a key, the file may be using lists as register values. Skip the reads here,
    // because that mistake gets a more specific error later.
    let reads_name_keys = calls.iter().any(|call| call.is_read() && call.is_keyed());
    let is_inconsistent = |call: &&Call| !call.is_keyed() && (reads_name_keys || !call.is_read());
    match calls.iter().find(is_inconsistent) {
        Some(call) => invalid_value(call, "[key value], as in the other operations"),
        None => Ok(true),
    }
}

/// Refuses a history in which only some operations name their key, because the others would be
/// checked as a register of their own.
fn check_named_keys(calls: &[Call], is_keyed: bool) -> Result<(), ReadError> {
    let has_key = |call: &Call| !call.key.is_null();
    let (stray, cause) = if is_keyed {
        let has_two = |call: &&Call| has_key(call) && call.key != call.invoked_value[0];
        let cause = "this has a key, but its value reads as [key value] too";
        (calls.iter().find(has_two), cause)
    } else if is_mostly(calls, has_key) {
        let cause = "this has no key, but most operations have one, as in 3 :invoke :read x nil";
        (calls.iter().find(|call| !has_key(call)), cause)
    } else {
        let cause = "this has a key and a value, but other operations have only a value";
        (calls.iter().find(|call| has_key(call)), cause)
    };
    stray.map_or(Ok(()), |call| Err(ReadError::at(call.source.line, cause)))
}

fn read_operations(
    calls: Vec<Call>,
    format: &'static str,
    model: Model,
    options: &Options,
) -> Result<Recording, ReadError> {
    if let Some(call) = calls.iter().find(|call| !FUNCTIONS.contains(&call.name())) {
        return Err(call.unknown_function());
    }
    let is_keyed = is_keyed(&calls)?;
    check_named_keys(&calls, is_keyed)?;
    let mut history = Operations::new(format, model, options);
    let mut failed = Vec::new();
    for call in calls {
        let operation =
            operation(&call, model, is_keyed).map_err(|cause| call.error_at_value(cause))?;
        match call.outcome {
            Outcome::Aborted => failed.push((operation, call.source)),
            _ => history.push(operation, call.source),
        }
    }
    history.failed = failed;
    Ok(Recording::Operations(history))
}

fn operation(call: &Call, model: Model, is_keyed: bool) -> Result<Operation, String> {
    let name = call.name();
    let is_read = call.is_read();
    let is_answered = call.outcome == Outcome::Committed;
    // The invocation of a read may carry any value, so a result of nil must not fall back on it.
    let (key, value) = match (is_keyed, call.value().as_array().map(Vec::as_slice)) {
        (true, Some([key, value])) if call.invoked_value[0] == *key => (key, value),
        (true, Some([_, _])) => {
            return Err(format!(
                "value is {}, which reads as [key value], but the invocation on line {} does not \
                 name that key; a register cannot hold a list",
                brief(call.value()),
                call.source.line
            ));
        }
        (true, _) => {
            return Err(refusal(
                "value",
                call.value(),
                "[key value], as in the other operations",
            ));
        }
        (false, _) if is_read => (&call.key, &call.completed_value),
        (false, _) => (&call.key, call.value()),
    };
    let to_stored = |part: &str, value: &Value| match (value, model) {
        (Value::Null, Model::Register) => Ok(None),
        (Value::Null, Model::Kv) => Ok(Some(String::new())),
        _ => operations::written(model, name, part, value).map(Some),
    };
    let action = match (name, model) {
        _ if is_read && !is_answered => Action::Read { result: None },
        _ if is_read => Action::Read {
            result: to_stored("result", value)?,
        },
        ("cas", _) => match value.as_array().map(Vec::as_slice) {
            Some([expected, new]) => Action::Cas {
                expected: to_stored("expected value", expected)?,
                new: to_stored("new value", new)?,
                changed: is_answered,
            },
            _ => return Err(refusal("value of a cas", value, "[expected new]")),
        },
        ("append", Model::Kv) => Action::Append {
            text: operations::written(model, name, "value", value)?,
        },
        ("append", Model::Register) => {
            return Err("a register has no append; choose the model kv".into());
        }
        _ => Action::Write {
            value: to_stored("value", value)?,
        },
    };
    if !is_read && !call.invoked_value.is_null() && *call.value() != call.invoked_value {
        let line = call.source.line;
        let allowed = format!("{}, as invoked on line {line}", brief(&call.invoked_value));
        return Err(refusal("value", call.value(), &allowed));
    }
    Ok(Operation {
        client: 0,
        key: key.to_string(),
        action,
        start: call.start,
        end: call.end(),
    })
}

fn read_transactions(
    calls: Vec<Call>,
    format: &'static str,
    options: &Options,
) -> Result<Transactions, ReadError> {
    let mut history = Transactions::new(format, "history".into(), options);
    // Knossos's multi-register histories name their steps `read` and `write` instead of `r` and
    // `w`, and its tests start every key at 0.
    let is_knossos =
        |call: &Call| call.invoked_value[0][0] == "read" || call.invoked_value[0][0] == "write";
    let may_start_at_zero = options.initial.is_none() && calls.iter().all(is_knossos);
    for call in calls {
        let Some(steps) = call.value().as_array() else {
            let allowed = "a list of steps such as [[:r 1 nil] [:append 1 2]]";
            return Err(call.error_at_value(refusal("value", call.value(), allowed)));
        };
        let transaction = Transaction {
            outcome: call.outcome,
            operations: transactions::steps(steps, call.outcome)
                .map_err(|why| call.error_at_value(why))?,
            start: call.start,
            end: call.end(),
        };
        let line = call.source.line;
        history
            .push(format!("T{}", call.index), transaction, call.source)
            .map_err(|cause| ReadError::at(line, cause))?;
    }
    if may_start_at_zero && history.reads_initially("0") {
        history.initial = Some(Initial(0.into()));
        history.assumption = Some(
            "Every register is taken to start at 0, as in Knossos's multi-register tests: the \
             history reads 0 before any write has completed, and never reads nil.",
        );
    }
    Ok(history)
}
