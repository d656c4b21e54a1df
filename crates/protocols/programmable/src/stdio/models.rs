//! The consistency models for transactions, and the checker for read atomic, which the host's own
//! `Consistency` levels do not include.

use std::collections::{BTreeMap, BTreeSet};

use faultline_derive::Choice;
use faultline_runtime::code::Datum;

use crate::host::finding::Finding;
use crate::host::history::{History, Request, numbered, transaction_name};
use crate::host::message::int;
use crate::host::workload::transactions::Consistency;

/// The names are Elle's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Model {
    #[choice("Read uncommitted")]
    ReadUncommitted,
    #[choice("Read committed")]
    ReadCommitted,
    #[choice("Read atomic")]
    ReadAtomic,
    #[choice("Snapshot isolation")]
    SnapshotIsolation,
    #[choice("Repeatable read")]
    RepeatableRead,
    #[choice("Serializable")]
    Serializable,
    #[choice("Strict serializable")]
    StrictSerializable,
}

impl Model {
    /// The level that the host checks for it. Read atomic also needs [`atomicity`].
    pub const fn level(self) -> Consistency {
        match self {
            Self::ReadUncommitted => Consistency::ReadUncommitted,
            Self::ReadCommitted | Self::ReadAtomic => Consistency::ReadCommitted,
            Self::SnapshotIsolation => Consistency::SnapshotIsolation,
            // These two differ only over reads by predicate, which no workload has.
            Self::RepeatableRead | Self::Serializable => Consistency::Serializable,
            Self::StrictSerializable => Consistency::StrictSerializable,
        }
    }

    /// The model as an adjective, to complete "the history is …".
    pub const fn adjective(self) -> &'static str {
        match self {
            Self::ReadAtomic => "read atomic",
            Self::RepeatableRead => "repeatable read",
            _ => self.level().adjective(),
        }
    }
}

/// A read's result as a slice: empty, a register's value or a list's elements. No client writes 0,
/// so it counts as empty.
pub fn contents(value: &Datum) -> &[Datum] {
    match value {
        Datum::None | Datum::Int(0) => &[],
        Datum::List(items) => items,
        value => std::slice::from_ref(value),
    }
}

/// The index of the transaction that wrote each value to each key.
pub struct Writers(BTreeMap<(i64, i64), usize>);

impl Writers {
    pub fn new(history: &History) -> Self {
        let writes = numbered(history).flat_map(|(index, request)| {
            let writes = request
                .operations()
                .filter(|(function, ..)| *function != "r");
            writes.filter_map(move |(_, key, value)| Some(((key, int(value)?), index)))
        });
        Self(writes.collect())
    }

    pub fn of(&self, key: i64, value: &Datum) -> Option<usize> {
        self.0.get(&(key, int(value)?)).copied()
    }
}

/// Checks the anomalies that read atomic forbids beyond read committed: a transaction that
/// contradicts itself, or that sees only some of another's writes.
pub fn atomicity(history: &History) -> Option<Finding> {
    let internal = committed(history).find_map(|(index, request)| {
        let name = transaction_name(index);
        let key = contradiction(request)?;
        let text = format!("{name} read k{key} and contradicted its own earlier read or write");
        Some(Finding::new("Internal", text, history, &[index]))
    });
    internal.or_else(|| fractured_read(history))
}

fn committed(history: &History) -> impl Iterator<Item = (usize, &Request)> {
    numbered(history).filter(|(_, request)| request.is_ok())
}

/// A key whose read does not follow from what the transaction had read and written before.
fn contradiction(request: &Request) -> Option<i64> {
    // For each key: the values that its contents must end with, and whether they are its entire
    // contents.
    let mut known = BTreeMap::<i64, (Vec<Datum>, bool)>::new();
    for (function, key, value) in request.operations() {
        let (end, is_whole) = known.entry(key).or_default();
        let found = contents(value);
        match function {
            "append" => end.push(value.clone()),
            "r" if !found.ends_with(end) || *is_whole && found.len() > end.len() => {
                return Some(key);
            }
            _ => (*end, *is_whole) = (found.to_vec(), true),
        }
    }
    None
}

/// A transaction's first read of each key, unless it had already written to that key.
fn external_reads(request: &Request) -> Vec<(i64, &[Datum])> {
    let mut touched = BTreeSet::new();
    let firsts = request
        .operations()
        .filter(|(_, key, _)| touched.insert(*key));
    let reads = firsts.filter(|(function, ..)| *function == "r");
    reads
        .map(|(_, key, value)| (key, contents(value)))
        .collect()
}

/// A possible fractured read: a reader saw a transaction's write to one key, but a different value
/// in another key that the transaction wrote.
struct Suspect {
    reader: usize,
    writer: usize,
    seen: i64,
    missed: i64,
    /// The writer of the value that the reader found instead. There is no anomaly if this
    /// transaction can have come after `writer`.
    overwriter: Option<usize>,
}

/// Finds a transaction that saw only some of another's writes. A register does not show the order
/// of its writes, so each suspect adds an edge to the order of transactions, which must stay
/// acyclic (Biswas and Enea, "On the complexity of checking transactional consistency", 2019).
fn fractured_read(history: &History) -> Option<Finding> {
    let writers = Writers::new(history);
    let mut successors = vec![Vec::new(); history.len()];
    let mut suspects = Vec::new();
    for (reader, request) in committed(history) {
        let reads = external_reads(request);
        for &(seen, found) in &reads {
            let Some(writer) = found.last().and_then(|value| writers.of(seen, value)) else {
                continue;
            };
            successors[writer].push(reader);
            for &(missed, found) in &reads {
                let writes = history[writer].operations();
                let write = writes
                    .filter(|(function, key, _)| *function != "r" && *key == missed)
                    .last();
                if let Some((function, _, value)) = write
                    && !found.contains(value)
                {
                    let instead = found.first().filter(|_| function == "w");
                    let overwriter = instead.and_then(|value| writers.of(missed, value));
                    successors[writer].extend(overwriter);
                    suspects.push(Suspect {
                        reader,
                        writer,
                        seen,
                        missed,
                        overwriter,
                    });
                }
            }
        }
    }
    let Suspect {
        reader,
        writer,
        seen,
        missed,
        ..
    } = suspects.into_iter().find(|suspect| {
        let overwriter = suspect.overwriter;
        overwriter.is_none_or(|overwriter| precedes(overwriter, suspect.writer, &successors))
    })?;
    let [name, other] = [reader, writer].map(transaction_name);
    let text = format!("{name} saw {other}'s write to k{seen}, but missed its write to k{missed}");
    Some(Finding::new(
        "Fractured read",
        text,
        history,
        &[writer, reader],
    ))
}

/// Whether the edges in `successors` lead from `first` to `second`. The search stays within one
/// group of keys, so it is short.
fn precedes(first: usize, second: usize, successors: &[Vec<usize>]) -> bool {
    let mut open = vec![first];
    let mut reached = BTreeSet::new();
    while let Some(current) = open.pop() {
        if current == second {
            return true;
        }
        open.extend(
            successors[current]
                .iter()
                .filter(|next| reached.insert(**next)),
        );
    }
    false
}
