//! A history and its verdict as the page draws them; static/history reads these types as JSON.

mod finding;

use std::collections::BTreeMap;

use faultline_consistency::isolation::Outcome;
use faultline_consistency::linearizability::{Action, Operation};
use serde::Serialize;
use serde_json::Value;

pub use finding::{Finding, Mark};

use crate::value::{brief, called};
use crate::{Operations, Source, Transactions};

/// All the clients' operations or transactions.
#[derive(Debug, Default, Serialize)]
pub struct Timeline {
    /// The format of the file.
    pub format: &'static str,
    /// The name of the data model.
    pub model: &'static str,
    /// The singular noun for a bar, which is an operation or a transaction.
    pub noun: &'static str,
    /// The names of the clients.
    pub clients: Vec<String>,
    /// The names of the keys.
    pub keys: Vec<String>,
    /// The operations or transactions, indexed by [`Mark::bar`].
    pub bars: Vec<Bar>,
}

/// An operation or a transaction.
#[derive(Debug, Serialize)]
pub struct Bar {
    /// An index into [`Timeline::clients`]; `None` if the file names no client.
    pub client: Option<usize>,
    /// Indices into [`Timeline::keys`].
    pub keys: Vec<usize>,
    /// The rank of its start among all starts and ends. Ranks replace the times, which can be too
    /// large for JavaScript's numbers.
    pub start: u64,
    /// The rank of its response, or of the moment when the client gave up.
    pub end: Option<u64>,
    /// `ok`, `failed` or `unknown`.
    pub outcome: &'static str,
    /// The request and its result, in words.
    pub label: String,
    /// Its location in the file, in words.
    pub place: String,
}

/// Assigns each distinct name an index, in order of first use.
#[derive(Default)]
struct Names(BTreeMap<String, usize>);

impl Names {
    fn index_of(&mut self, name: String) -> usize {
        let next = self.0.len();
        *self.0.entry(name).or_insert(next)
    }

    fn client(&mut self, source: &Source) -> Option<usize> {
        (!source.client.is_null()).then(|| self.index_of(called(&source.client)))
    }

    fn into_list(self) -> Vec<String> {
        let mut list = vec![String::new(); self.0.len()];
        for (name, index) in self.0 {
            list[index] = name;
        }
        list
    }
}

impl Timeline {
    /// Replaces times with ranks. At equal times, starts come before ends, as they do for the
    /// checkers.
    fn with_ranked_times(mut self) -> Self {
        let starts = self.bars.iter().map(|bar| (bar.start, false));
        let ends = self.bars.iter().filter_map(|bar| Some((bar.end?, true)));
        let mut events: Vec<(u64, bool)> = starts.chain(ends).collect();
        events.sort_unstable();
        let rank = |event| events.partition_point(|other| *other < event) as u64;
        for bar in &mut self.bars {
            bar.start = rank((bar.start, false));
            bar.end = bar.end.map(|end| rank((end, true)));
        }
        self
    }
}

impl Operations {
    /// The operations to draw: those that were checked, then those that failed.
    fn drawn_operations(&self) -> impl Iterator<Item = (&Operation, &Source)> {
        let failed = self
            .failed
            .iter()
            .map(|(operation, source)| (operation, source));
        self.all.iter().zip(&self.sources).chain(failed)
    }

    /// The history, for drawing.
    pub fn timeline(&self) -> Timeline {
        let mut clients = Names::default();
        let mut keys = Names::default();
        let bars = self
            .drawn_operations()
            .enumerate()
            .map(|(index, (operation, source))| {
                let line = self.line(operation, source);
                let outcome = match operation.end {
                    _ if index >= self.all.len() => "failed",
                    Some(_) => "ok",
                    None => "unknown",
                };
                let op = called(&line.op);
                let value = brief(&line.value);
                let label = match operation.action {
                    Action::Read { .. } if outcome == "ok" => {
                        format!("{op} → {}", brief(&line.result))
                    }
                    Action::Read { .. } => op,
                    Action::Cas { changed, .. } => {
                        let refused = if outcome == "ok" && !changed {
                            " → false"
                        } else {
                            ""
                        };
                        format!(
                            "cas {} to {}{refused}",
                            brief(&line.value[0]),
                            brief(&line.value[1])
                        )
                    }
                    Action::Write { .. } | Action::Append { .. } => format!("{op} {value}"),
                };
                Bar {
                    client: clients.client(source),
                    keys: match line.key {
                        Value::Null => Vec::new(),
                        key => vec![keys.index_of(brief(&key))],
                    },
                    start: operation.start,
                    end: operation.end.or(source.completion.map(|(_, end)| end)),
                    outcome,
                    label,
                    place: source.lines(),
                }
            });
        Timeline {
            format: self.format,
            model: self.model_name(),
            noun: "operation",
            bars: bars.collect(),
            clients: clients.into_list(),
            keys: keys.into_list(),
        }
        .with_ranked_times()
    }
}

impl Transactions {
    /// The history's name in the file.
    pub fn title(&self) -> String {
        called(&self.id)
    }

    /// The history, for drawing.
    pub fn timeline(&self) -> Timeline {
        let mut clients = Names::default();
        let mut keys = Names::default();
        let all = self.all.iter().zip(&self.sources).enumerate();
        let bars = all.map(|(index, (transaction, source))| {
            let steps = transaction.operations.iter();
            let mut key_indices: Vec<usize> =
                steps.map(|step| keys.index_of(step.key.clone())).collect();
            key_indices.sort_unstable();
            key_indices.dedup();
            Bar {
                client: clients.client(source),
                keys: key_indices,
                start: transaction.start,
                end: transaction.end.or(source.completion.map(|(_, end)| end)),
                outcome: match transaction.outcome {
                    Outcome::Committed => "ok",
                    Outcome::Aborted => "failed",
                    Outcome::Unknown => "unknown",
                },
                label: self.label(index),
                place: source.lines(),
            }
        });
        Timeline {
            format: self.format,
            model: if self.lists.values().any(|is_list| *is_list) {
                "list-append"
            } else {
                "read-write registers"
            },
            noun: "transaction",
            bars: bars.collect(),
            clients: clients.into_list(),
            keys: keys.into_list(),
        }
        .with_ranked_times()
    }
}
