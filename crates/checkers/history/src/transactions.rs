//! A history of transactions, and the isolation levels that it satisfies.

use std::collections::BTreeMap;

use faultline_consistency::isolation::{
    Action, Anomaly, Level, Operation, Outcome, Transaction, check, key_in_words,
};
use faultline_input::nearest::did_you_mean;
use faultline_input::records::{TransactionRecord, TransactionsLine};
use serde::Serialize;
use serde_json::Value;

use crate::operations::OWN_FORMAT;
use crate::stats::Skipped;
use crate::syntax::json;
use crate::value::{SCALARS, brief, called, refusal, scalar, shortened, whole};
use crate::{Initial, Options, ReadError, Source, Stats};

pub const EXAMPLE: &str =
    r#"{"txns":[{"txn":"T1","state":"ok","start":0,"end":5,"ops":[["w","x",1],["r","y",null]]}]}"#;

/// The maximum size of one history in Faultline's own format, which is about a hundred thousand
/// transactions.
const MAX_BYTES: usize = 16 << 20;

/// A history of transactions.
pub struct Transactions {
    pub(crate) format: &'static str,
    pub(crate) id: Value,
    pub(crate) initial: Option<Initial>,
    /// An assumption that was needed to interpret the file, if any.
    pub assumption: Option<&'static str>,
    pub(crate) all: Vec<Transaction>,
    pub(crate) names: Vec<String>,
    pub(crate) sources: Vec<Source>,
    /// Whether each key that was written is a list.
    pub(crate) lists: BTreeMap<String, bool>,
    pub(crate) skipped: Skipped,
}

/// The result of [`Transactions::check`]. It serialises to the JSON report.
#[derive(Serialize)]
pub struct TransactionsReport {
    id: Value,
    read_committed: Option<bool>,
    snapshot_isolation: Option<bool>,
    serialisable: Option<bool>,
    strict: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) anomaly: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) common_name: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) because: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    assumption: Option<&'static str>,
    #[serde(flatten)]
    stats: Stats,
    #[serde(skip)]
    pub(crate) found: Option<Anomaly>,
}

impl Transactions {
    pub(crate) fn new(format: &'static str, id: Value, options: &Options) -> Self {
        Self {
            format,
            id,
            initial: options.initial.clone(),
            assumption: None,
            all: Vec::new(),
            names: Vec::new(),
            sources: Vec::new(),
            lists: BTreeMap::new(),
            skipped: Skipped::default(),
        }
    }

    /// Adds a transaction, unless it uses a list as a register or a register as a list.
    pub(crate) fn push(
        &mut self,
        name: String,
        transaction: Transaction,
        source: Source,
    ) -> Result<(), String> {
        for Operation { key, action } in &transaction.operations {
            let is_list = match action {
                Action::Read(Some(found)) if found.len() > 1 => true,
                Action::Read(_) => continue,
                Action::Write(_) => false,
                Action::Append(_) => true,
            };
            match self.lists.get(key) {
                None => drop(self.lists.insert(key.clone(), is_list)),
                Some(known) if *known == is_list => {}
                Some(_) => {
                    let key = key_in_words(key);
                    return Err(format!(
                        "{name}: {key} is used both as a list and as a register; allowed: w for a \
                         register, a for a list"
                    ));
                }
            }
        }
        self.all.push(transaction);
        self.names.push(name);
        self.sources.push(source);
        Ok(())
    }

    /// Whether `value` appears to be the registers' initial value: it is read before any write has
    /// completed, and no key is ever found empty.
    pub(crate) fn reads_initially(&self, value: &str) -> bool {
        let committed = self
            .all
            .iter()
            .filter(|transaction| transaction.outcome == Outcome::Committed);
        let steps = committed.flat_map(|transaction| {
            transaction
                .operations
                .iter()
                .map(move |step| (transaction, step))
        });
        let writes = steps
            .clone()
            .filter(|(_, step)| matches!(step.action, Action::Write(_)));
        let first_write_end = writes
            .filter_map(|(transaction, _)| transaction.end)
            .min()
            .unwrap_or(u64::MAX);
        let mut reads = steps.filter_map(|(transaction, step)| match &step.action {
            Action::Read(Some(found)) => Some((transaction.start, found)),
            _ => None,
        });
        reads.clone().all(|(_, found)| !found.is_empty())
            && reads.any(|(start, found)| start < first_write_end && *found == [value])
    }

    /// Checks the history at every isolation level, giving up when `should_continue` returns
    /// `false`.
    pub fn check(&self, should_continue: &mut dyn FnMut() -> bool) -> TransactionsReport {
        let verdict = match self.with_initial_writes() {
            Some(history) => check(&history, should_continue),
            None => check(&self.all, should_continue),
        };
        let anomaly = verdict.anomaly.as_ref();
        TransactionsReport {
            id: self.id.clone(),
            read_committed: verdict.allows(Level::ReadCommitted),
            snapshot_isolation: verdict.allows(Level::SnapshotIsolation),
            serialisable: verdict.allows(Level::Serializable),
            strict: verdict.allows(Level::Strict),
            anomaly: anomaly.map(Anomaly::name),
            common_name: anomaly.and_then(Anomaly::common_name),
            because: anomaly.map(|anomaly| anomaly.text(|index| self.name(index))),
            assumption: self.assumption,
            stats: self.stats(),
            found: verdict.anomaly,
        }
    }

    fn stats(&self) -> Stats {
        let name = |step: &Operation| match step.action {
            Action::Read(_) => "read",
            Action::Write(_) => "write",
            Action::Append(_) => "append",
        };
        let all = self.all.iter();
        Stats::of_transactions(
            all.map(|transaction| (transaction.outcome, transaction.operations.iter().map(name))),
        )
        .with_skipped(self.skipped)
    }

    pub(crate) fn name(&self, index: usize) -> String {
        self.names
            .get(index)
            .map_or("the set-up", String::as_str)
            .to_owned()
    }

    /// The history with one more transaction, which writes the initial value to every register.
    fn with_initial_writes(&self) -> Option<Vec<Transaction>> {
        // Every other transaction reads this extra key, which forces the initial writes to come
        // first at every isolation level.
        const MARKER: &str = "the initial state";
        let value = scalar(&self.initial.as_ref()?.0)?;
        let step = |key: &str, action| Operation {
            key: key.to_owned(),
            action,
        };
        let steps = self
            .all
            .iter()
            .flat_map(|transaction| &transaction.operations);
        let mut keys: Vec<&str> = steps.map(|step| step.key.as_str()).collect();
        keys.sort_unstable();
        keys.dedup();
        keys.retain(|key| self.lists.get(*key) != Some(&true));
        keys.push(MARKER);
        let mut history = self.all.clone();
        for transaction in &mut history {
            transaction
                .operations
                .push(step(MARKER, Action::Read(Some(vec![value.clone()]))));
        }
        let writes = keys
            .iter()
            .map(|key| step(key, Action::Write(value.clone())));
        history.push(Transaction {
            outcome: Outcome::Committed,
            operations: writes.collect(),
            start: 0,
            end: Some(0),
        });
        Some(history)
    }

    /// A transaction's name and steps: `T1: read x = 1, append 2 to y`.
    pub(crate) fn label(&self, index: usize) -> String {
        let Transaction {
            outcome,
            operations,
            ..
        } = &self.all[index];
        let step = |Operation { key, action }: &Operation| {
            let is_list = self.lists.get(key);
            let key = key_in_words(key);
            match action {
                Action::Read(Some(found)) if *outcome != Outcome::Aborted => {
                    let found = match (is_list, found.as_slice()) {
                        (Some(true), list) => format!("[{}]", list.join(" ")),
                        (_, []) => "nothing".to_owned(),
                        (_, values) => values.join(" "),
                    };
                    format!("read {key} = {}", shortened(found))
                }
                Action::Read(_) => format!("read {key}"),
                Action::Write(value) => format!("write {key} = {}", shortened(value.clone())),
                Action::Append(value) => format!("append {} to {key}", shortened(value.clone())),
            }
        };
        let steps: Vec<String> = operations.iter().map(step).collect();
        format!("{}: {}", self.names[index], steps.join(", "))
    }

    /// A legend that gives the steps and lines of each transaction in the anomaly. It is empty for
    /// Faultline's own format, in which the file names the transactions.
    pub fn legend(&self, report: &TransactionsReport) -> Vec<String> {
        let indices = match &report.found {
            _ if self.format == OWN_FORMAT => Vec::new(),
            Some(Anomaly::Read { reader, .. }) => vec![*reader],
            Some(Anomaly::Cycle(cycle)) => cycle.iter().map(|step| step.first).collect(),
            None => Vec::new(),
        };
        let entry = |index| {
            let source: &Source = self.sources.get(index)?;
            Some(format!("{} ({})", self.label(index), source.lines()))
        };
        indices.into_iter().filter_map(entry).collect()
    }
}

impl TransactionsReport {
    /// How many of the transactions committed.
    pub fn stats(&self) -> &Stats {
        &self.stats
    }

    /// Whether no anomaly was found, but only because nothing committed.
    pub fn is_vacuous(&self) -> bool {
        self.stats.nothing_succeeded() && !self.levels().contains(&Some(false))
    }

    /// Whether each of [`Level::ALL`] is satisfied; `None` if the budget was too small.
    pub fn levels(&self) -> [Option<bool>; 4] {
        [
            self.read_committed,
            self.snapshot_isolation,
            self.serialisable,
            self.strict,
        ]
    }

    /// The verdict in one line.
    pub fn sentence(&self) -> String {
        if self.is_vacuous() {
            return format!(
                "{}: inconclusive, because nothing succeeded",
                called(&self.id)
            );
        }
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
        let common = self
            .common_name
            .map_or(String::new(), |name| format!("{name}, "));
        let because = match (self.anomaly, &self.because) {
            (Some(name), Some(because)) => format!(" ({common}{name}: {because})"),
            _ => String::new(),
        };
        format!("{}: {}{because}", called(&self.id), levels.join(", "))
    }
}

/// Reads Faultline's own format, in which each entry is a history.
pub fn read(text: &str, options: &Options) -> Result<Vec<Transactions>, ReadError> {
    let mut histories = Vec::new();
    json::each(text, EXAMPLE, |number, length, line: TransactionsLine| {
        if length > MAX_BYTES {
            return Err(format!("a history may have at most {MAX_BYTES} bytes"));
        }
        let id = match line.id {
            Value::Null => number.into(),
            id => id,
        };
        let mut history = Transactions::new(OWN_FORMAT, id, options);
        for record in &line.txns {
            let name = called(&record.txn);
            let transaction = transaction(record).map_err(|why| format!("{name}: {why}"))?;
            let source = Source {
                client: Value::Null,
                line: number,
                completion: None,
            };
            history.push(name, transaction, source)?;
        }
        histories.push(history);
        Ok(())
    })?;
    if histories.is_empty() {
        Err(ReadError::of_file(format!(
            "the file has no histories; expected lines such as {EXAMPLE}"
        )))
    } else {
        Ok(histories)
    }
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
    Ok(Transaction {
        outcome,
        operations: steps(&line.ops, outcome)?,
        start,
        end,
    })
}

/// Reads steps such as `["r","x",1]`.
pub fn steps(steps: &[Value], outcome: Outcome) -> Result<Vec<Operation>, String> {
    let read = |value| step(value, outcome).map_err(|why| format!("{}: {why}", brief(value)));
    steps.iter().map(read).collect()
}

fn step(step: &Value, outcome: Outcome) -> Result<Operation, String> {
    let Some([action, key, value]) = step.as_array().map(Vec::as_slice) else {
        return Err("expected an operation such as [\"r\",\"x\",1]".to_owned());
    };
    let to_stored = |value| scalar(value).ok_or_else(|| refusal("value", value, SCALARS));
    let action = match action.as_str().unwrap_or_default() {
        "r" | "read" => Action::Read(match value {
            Value::Null if outcome == Outcome::Unknown => None,
            Value::Null => Some(Vec::new()),
            Value::Array(list) => Some(list.iter().map(to_stored).collect::<Result<_, _>>()?),
            value => Some(vec![to_stored(value)?]),
        }),
        "w" | "write" => Action::Write(to_stored(value)?),
        "a" | "append" => Action::Append(to_stored(value)?),
        _ => return Err(refusal("operation type", action, "r, w, a")),
    };
    let key = match key {
        Value::String(_) | Value::Number(_) => called(key),
        other => return Err(refusal("key", other, "a string, a whole number")),
    };
    Ok(Operation { key, action })
}
