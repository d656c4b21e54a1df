//! Checks which isolation levels a history of transactions satisfies.
//!
//! [`check`] takes the [`Transaction`]s that a database's clients observed. It gives a verdict for
//! each [`Level`], from read committed to strict serializability, with an [`Anomaly`] as evidence.
//!
//! # Example
//!
//! Each of two concurrent transactions finds one key empty and writes the other. This is *write
//! skew*, which snapshot isolation allows but no serial order could produce.
//!
//! ```
//! use faultline_consistency::isolation::{Action, Level, Operation, Outcome, Transaction, check};
//!
//! let transaction = |read: &str, written: &str| Transaction {
//!     outcome: Outcome::Committed,
//!     operations: vec![
//!         Operation { key: read.into(), action: Action::Read(Some(vec![])) },
//!         Operation { key: written.into(), action: Action::Write("1".into()) },
//!     ],
//!     start: 0,
//!     end: Some(10),
//! };
//!
//! // The closure can end a long search by returning false.
//! let verdict = check(&[transaction("x", "y"), transaction("y", "x")], &mut || true);
//! assert_eq!(verdict.allows(Level::SnapshotIsolation), Some(true));
//! assert_eq!(verdict.allows(Level::Serializable), Some(false));
//! assert_eq!(verdict.anomaly.unwrap().common_name(), Some("write skew"));
//! ```
//!
//! # Algorithm
//!
//! A level allows a history if each key has a version order under which the dependency graph has no
//! forbidden cycle (Adya, Liskov and O'Neil, "Generalized isolation level definitions", 2000).
//! [`DependencyKind`] lists the graph's edges; only strict serializability uses the real-time ones.
//!
//! Reading a list reveals the order of its appends (Kingsbury and Alvaro, "Elle: inferring
//! isolation anomalies from experimental observations", 2020). For registers, and for appends that
//! were never read, [`check`] searches for a version order.

mod anomaly;
mod graph;
mod order;
mod replay;
mod rules;
mod search;
mod versions;

use std::ops::ControlFlow;

pub use anomaly::{Anomaly, Dependency, DependencyKind, ReadFault, key_in_words};
use search::{Budget, Found, search};
use versions::{History, Reading};

/// A number or text that a transaction wrote or read.
pub type Value = String;

/// A transaction as its client observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// Whether it committed.
    pub outcome: Outcome,
    /// Its reads and writes, in program order.
    pub operations: Vec<Operation>,
    /// The time at which it began, in any unit.
    pub start: u64,
    /// The time at which it completed, if known. A transaction that ends exactly when another
    /// starts is concurrent with it.
    pub end: Option<u64>,
}

/// Whether a transaction committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// All its writes took effect.
    Committed,
    /// It was rolled back, so no other transaction may see its writes.
    Aborted,
    /// Indeterminate, as after a timeout: it may have committed at any time after its start, or
    /// never.
    Unknown,
}

/// One read, write or append within a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// A key is a register, which is written, or a list, which is appended to.
    pub key: String,
    /// The access to that key.
    pub action: Action,
}

/// An access to a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A read and its result: empty for an unwritten key, one value for a register, or the whole of
    /// a list. `None` if the result is unknown.
    Read(Option<Vec<Value>>),
    /// A write to a register.
    Write(Value),
    /// An append to a list.
    Append(Value),
}

/// An isolation level. Weaker levels compare as less than stronger ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Transactions see only committed writes. This forbids G0 and G1.
    ReadCommitted,
    /// Each transaction reads from one consistent snapshot, and no two concurrent transactions both
    /// commit a write to the same key.
    SnapshotIsolation,
    /// The history is equivalent to running its transactions one at a time.
    Serializable,
    /// Strict serializability: the serial order also respects real time, so a transaction follows
    /// all those that completed before it began.
    Strict,
}

impl Level {
    /// From the weakest to the strictest; each allows only what those before it allow.
    pub const ALL: [Self; 4] = [
        Self::ReadCommitted,
        Self::SnapshotIsolation,
        Self::Serializable,
        Self::Strict,
    ];
}

/// The result of [`check`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether each of [`Level::ALL`] allows the history; `None` if the search gave up.
    pub allowed: [Option<bool>; 4],
    /// An anomaly that violates the weakest of the levels that the history fails.
    pub anomaly: Option<Anomaly>,
}

impl Verdict {
    /// Whether this level allows the history; `None` if the search gave up.
    pub fn allows(&self, level: Level) -> Option<bool> {
        self.allowed[level as usize]
    }

    /// Merges in the verdict on another reading (possible interpretation) of the history. A level
    /// allows the history if it allows either reading.
    fn add(&mut self, other: Self) {
        let known_allowed = |verdict: &Self| verdict.allowed.map(|allowed| allowed == Some(true));
        if self.anomaly.is_none() || known_allowed(&other) > known_allowed(self) {
            self.anomaly = other.anomaly;
        }
        for (allowed, other) in self.allowed.iter_mut().zip(other.allowed) {
            if *allowed != Some(true) && other != Some(false) {
                *allowed = other;
            }
        }
    }
}

/// The first search at each level is limited to `INITIAL_WORK_LIMIT`, or to `WORK_PER_OPERATION`
/// for each operation if that is more, so that a hard level leaves time for the others. Each
/// further round multiplies the limit by `WORK_GROWTH`.
const INITIAL_WORK_LIMIT: usize = 1 << 16;
const WORK_PER_OPERATION: usize = 1 << 8;
const WORK_GROWTH: usize = 1 << 5;
/// The work charged per transaction for constructing a `Reading`, one interpretation of the
/// history.
const READING_WORK: usize = 64;

/// Checks which levels allow a history. Its transactions may be listed in any order.
///
/// The time needed can grow exponentially with the number of writes whose order no read reveals.
/// `should_continue` is polled every few milliseconds, and the search gives up when it returns
/// `false`.
pub fn check(transactions: &[Transaction], should_continue: &mut dyn FnMut() -> bool) -> Verdict {
    let history = History::new(transactions);
    let mut budget = Budget::new(should_continue);
    let operations: usize = transactions
        .iter()
        .map(|transaction| transaction.operations.len())
        .sum();
    let mut work_max = INITIAL_WORK_LIMIT.max(operations.saturating_mul(WORK_PER_OPERATION));
    let mut settled = Verdict {
        allowed: [None; 4],
        anomaly: None,
    };
    loop {
        let mut best = Verdict {
            allowed: [Some(false); 4],
            anomaly: None,
        };
        // If several readings are possible, a level allows the history if it allows one of them.
        let all_seen = history.readings(&mut |reading| {
            if budget.is_over {
                return ControlFlow::Break(());
            }
            let found = match reading {
                Ok(reading) => {
                    check_reading(transactions, &reading, &settled, work_max, &mut budget)
                }
                Err(anomaly) => {
                    // There can be exponentially many readings, so even an invalid one must use up
                    // budget.
                    budget.spend(READING_WORK * transactions.len());
                    Verdict {
                        allowed: [Some(false); 4],
                        anomaly: Some(anomaly),
                    }
                }
            };
            best.add(found);
            match best.allowed {
                [.., Some(true)] => ControlFlow::Break(()),
                _ => ControlFlow::Continue(()),
            }
        });
        if all_seen.is_break() {
            // A reading that was not examined might be allowed.
            best.allowed = best
                .allowed
                .map(|allowed| allowed.filter(|allowed| *allowed));
        }
        for (settled, found) in settled.allowed.iter_mut().zip(best.allowed) {
            *settled = settled.or(found);
        }
        if all_seen.is_continue() || !settled.allowed.contains(&Some(false)) {
            settled.anomaly = best.anomaly;
        }
        if budget.is_over || !settled.allowed.contains(&None) {
            return settled;
        }
        if !settled.allowed.contains(&Some(false)) {
            // The anomaly was found in one reading, and another reading may yet be allowed.
            settled.anomaly = None;
        }
        work_max = work_max.saturating_mul(WORK_GROWTH);
    }
}

/// Checks one reading at the levels that are not settled yet.
fn check_reading(
    transactions: &[Transaction],
    reading: &Reading,
    settled: &Verdict,
    work_max: usize,
    budget: &mut Budget,
) -> Verdict {
    let mut verdict = settled.clone();
    // Read committed goes first because it is quick to decide. Strict goes next: it leaves the
    // fewest orders to try, and if it allows the history, so do all the other levels.
    for level in [
        Level::ReadCommitted,
        Level::Strict,
        Level::Serializable,
        Level::SnapshotIsolation,
    ] {
        let index = level as usize;
        if verdict.allowed[index].is_some() {
            continue;
        }
        let found = match &reading.internal {
            Some(anomaly) if level > Level::ReadCommitted => Found::Nothing(anomaly.clone()),
            _ if budget.is_over => Found::GaveUp,
            _ => search(transactions, reading, level, work_max, budget),
        };
        match found {
            Found::Order => verdict.allowed[..=index].fill(Some(true)),
            Found::GaveUp => {}
            Found::Nothing(anomaly) => {
                verdict.allowed[index..].fill(Some(false));
                verdict.anomaly = Some(anomaly);
            }
        }
    }
    verdict
}
