//! `faultline history --model transactions`: judges recorded transactions.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use faultline_course::export::{TransactionRecord, TransactionsLine};
use faultline_course::nearest::did_you_mean;
use faultline_isolation::{Action, Level, Operation, Outcome, Transaction, check};
use serde::Serialize;
use serde_json::Value;

use crate::failure::Failure;
use crate::history_file::{brief, refusal, text, whole};
use crate::output::{Plain, json};

/// The longest line: some hundred thousand transactions.
const MAX_BYTES: usize = 16 << 20;

const EXAMPLE: &str =
    r#"{"txns":[{"txn":"T1","state":"ok","start":0,"end":5,"ops":[["w","x",1],["r","y",null]]}]}"#;

/// A history, with the names that its file gives to it and its transactions.
struct History {
    id: Value,
    names: Vec<String>,
    transactions: Vec<Transaction>,
}

/// A verdict as JSON shows it.
#[derive(Serialize)]
struct Report {
    id: Value,
    read_committed: Option<bool>,
    snapshot_isolation: Option<bool>,
    serialisable: Option<bool>,
    strict: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    anomaly: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    because: Option<String>,
}

/// Judges all histories of a file, within this time.
pub fn command(
    path: &Path,
    budget: Duration,
    format: Plain,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    let histories = read(path)?;
    let end = Instant::now() + budget;
    let mut is_decided = true;
    for (place, history) in histories.iter().enumerate() {
        // What one leaves of its share, the others have.
        let left = end.saturating_duration_since(Instant::now());
        let end = Instant::now() + left / (histories.len() - place) as u32;
        let report = judge(history, &mut || Instant::now() < end);
        is_decided &= !report.levels().contains(&None);
        match format {
            Plain::Json => json::line(&report, out)?,
            Plain::Text => writeln!(out, "{}", report.sentence())?,
        }
    }
    Ok(ExitCode::from(if is_decided { 0 } else { 3 }))
}

fn judge(history: &History, go_on: &mut dyn FnMut() -> bool) -> Report {
    let verdict = check(&history.transactions, go_on);
    let name = |place: usize| history.names[place].clone();
    Report {
        id: history.id.clone(),
        read_committed: verdict.allows(Level::ReadCommitted),
        snapshot_isolation: verdict.allows(Level::SnapshotIsolation),
        serialisable: verdict.allows(Level::Serializable),
        strict: verdict.allows(Level::Strict),
        anomaly: verdict.anomaly.as_ref().map(|anomaly| anomaly.name()),
        because: verdict.anomaly.as_ref().map(|anomaly| anomaly.text(name)),
    }
}

impl Report {
    fn levels(&self) -> [Option<bool>; 4] {
        let Self {
            read_committed,
            snapshot_isolation,
            serialisable,
            strict,
            ..
        } = *self;
        [read_committed, snapshot_isolation, serialisable, strict]
    }

    /// The verdict for people.
    fn sentence(&self) -> String {
        let names = [
            "read committed",
            "snapshot isolation",
            "serialisable",
            "strict",
        ];
        let levels = names.iter().zip(self.levels()).map(|(name, allowed)| {
            let allowed = match allowed {
                Some(true) => "yes",
                Some(false) => "no",
                None => "undecided",
            };
            format!("{name} {allowed}")
        });
        let levels: Vec<_> = levels.collect();
        let because = match (self.anomaly, &self.because) {
            (Some(name), Some(because)) => format!(" ({name}: {because})"),
            _ => String::new(),
        };
        format!("{}: {}{because}", called(&self.id), levels.join(", "))
    }
}

/// A name as a sentence has it.
fn called(name: &Value) -> String {
    match name {
        Value::String(name) => name.clone(),
        other => brief(other),
    }
}

/// Reads a file with a history a line.
fn read(path: &Path) -> Result<Vec<History>, Failure> {
    let refused = |why| Failure::Refused(format!("{}:{why}", path.display()));
    let text = text(path).map_err(|why| refused(format!(" {why}")))?;
    let lines = text.lines().enumerate();
    let lines = lines.filter(|(_, line)| !line.trim().is_empty());
    let histories: Result<Vec<_>, _> = lines
        .map(|(place, line)| {
            let number = place + 1;
            history(line, number).map_err(|why| refused(format!("{number}: {why}")))
        })
        .collect();
    let histories = histories?;
    if histories.is_empty() {
        let why = format!(
            " the file is empty; expected one transaction history per line, such as {EXAMPLE}"
        );
        return Err(refused(why));
    }
    Ok(histories)
}

fn history(line: &str, number: usize) -> Result<History, String> {
    if line.len() > MAX_BYTES {
        return Err(format!("a history may have at most {MAX_BYTES} bytes"));
    }
    let line: TransactionsLine = serde_json::from_str(line).map_err(|error| {
        // Its own place is always in line 1.
        let text = error.to_string();
        let why = text.split(" at line ").next().unwrap_or_default();
        format!("{why}; expected a line such as {EXAMPLE}")
    })?;
    let names: Vec<String> = line.txns.iter().map(|one| called(&one.txn)).collect();
    let transactions = line.txns.iter().zip(&names);
    let transactions: Result<Vec<_>, _> = transactions
        .map(|(line, name)| transaction(line).map_err(|why| format!("{name}: {why}")))
        .collect();
    let transactions = transactions?;
    check_keys(&transactions, &names)?;
    Ok(History {
        id: if line.id.is_null() {
            number.into()
        } else {
            line.id
        },
        names,
        transactions,
    })
}

fn transaction(line: &TransactionRecord) -> Result<Transaction, String> {
    const STATES: [&str; 3] = ["ok", "aborted", "unknown"];
    let outcome = match line.state.as_str().unwrap_or_default() {
        "ok" => Outcome::Committed,
        "aborted" => Outcome::Aborted,
        "unknown" => Outcome::Unknown,
        other => {
            let hint = did_you_mean(other, STATES);
            return Err(refusal("state", &line.state, &STATES.join(", ")) + &hint);
        }
    };
    let start = whole("start", &line.start, 0)?;
    let end = match (&line.end, outcome) {
        (Value::Null, Outcome::Aborted | Outcome::Unknown) => None,
        (end, _) => Some(whole("end", end, start)?),
    };
    let operations = line.ops.iter().map(|operation| {
        let text = brief(operation);
        self::operation(operation, outcome).map_err(|why| format!("{text}: {why}"))
    });
    Ok(Transaction {
        outcome,
        operations: operations.collect::<Result<_, _>>()?,
        start,
        end,
    })
}

fn operation(operation: &Value, outcome: Outcome) -> Result<Operation, String> {
    let Some([action, key, value]) = operation.as_array().map(Vec::as_slice) else {
        return Err("expected an operation such as [\"r\",\"x\",1]".to_owned());
    };
    let action = match action.as_str().unwrap_or_default() {
        "r" => Action::Read(match value {
            Value::Null if outcome == Outcome::Unknown => None,
            Value::Null => Some(Vec::new()),
            Value::Array(list) => Some(list.iter().map(written).collect::<Result<_, _>>()?),
            value => Some(vec![written(value)?]),
        }),
        "w" => Action::Write(written(value)?),
        "a" | "append" => Action::Append(written(value)?),
        _ => return Err(refusal("operation type", action, "r, w, a")),
    };
    let key = match key {
        Value::String(key) => key.clone(),
        Value::Number(key) => key.to_string(),
        other => return Err(refusal("key", other, "a string, a whole number")),
    };
    Ok(Operation { key, action })
}

/// A value as JSON, so that 1 and "1" differ.
fn written(value: &Value) -> Result<String, String> {
    match value {
        Value::Number(number) if number.is_f64() => {}
        Value::Number(_) | Value::String(_) | Value::Bool(_) => return Ok(value.to_string()),
        _ => {}
    }
    Err(refusal(
        "value",
        value,
        "a whole number, a string, true, false",
    ))
}

/// Refuses a key that is a register here and a list there.
fn check_keys(transactions: &[Transaction], names: &[String]) -> Result<(), String> {
    let mut lists: BTreeMap<&str, bool> = BTreeMap::new();
    for (transaction, name) in transactions.iter().zip(names) {
        for Operation { key, action } in &transaction.operations {
            let is_list = match action {
                Action::Read(Some(found)) if found.len() > 1 => true,
                Action::Read(_) => continue,
                Action::Write(_) => false,
                Action::Append(_) => true,
            };
            if *lists.entry(key).or_insert(is_list) != is_list {
                return Err(format!(
                    "{name}: {key} is used both as a list and as a register; allowed: w for a \
                     register, a for a list"
                ));
            }
        }
    }
    Ok(())
}
