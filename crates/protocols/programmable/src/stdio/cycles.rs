//! Describing a cycle of transactions without claiming more than the history shows.
//!
//! No read shows the order of a register's writes, so the checker tries every order, and returns
//! the cycle that it found in one of them. If the history gives no evidence for that order, the
//! finding instead names the few transactions that cannot be ordered.

use std::collections::BTreeSet;

use faultline_consistency::isolation::{
    Action, Anomaly, Dependency, DependencyKind, Level, Operation, Transaction, Value,
};
use faultline_runtime::text::listed;

use crate::host::finding::Finding;
use crate::host::history::{History, transaction_name};
use crate::host::workload::transactions::{self, Violation};

/// How often the checker is run to narrow the transactions down.
const CHECKS_MAX: usize = 300;
/// More transactions than this are counted instead of named.
const LISTED_TRANSACTIONS_MAX: usize = 8;

pub fn explain(violation: &Violation, history: &History) -> Finding {
    let mut finding = transactions::explain(violation, history);
    let (Anomaly::Cycle(cycle), Some(level)) = (&violation.anomaly, violation.level) else {
        return finding;
    };
    let name = match level {
        Level::ReadCommitted => "Not read committed (G1)",
        Level::SnapshotIsolation => "Not snapshot isolated (G-SI)",
        Level::Serializable => "Not serializable (G2)",
        Level::Strict => "Not in real-time order",
    };
    // If snapshot isolation allows the history, some order of writes has only G2 cycles, so any
    // other name comes from the order that the checker happened to try.
    let is_misnamed = level == Level::Serializable && violation.anomaly.name() != "G2";
    if !is_misnamed && is_evident(cycle, violation.transactions) {
        // The checker has seen only a part of the history, so it cannot call it serializable.
        if level == Level::Strict {
            finding.name = name.into();
        }
        return finding;
    }
    let needed = small_violating_subset(violation.transactions, level).into_iter();
    let places: Vec<usize> = needed.map(|index| violation.places[index]).collect();
    let names = match places.len() {
        ..=LISTED_TRANSACTIONS_MAX => {
            listed(places.iter().map(|place| transaction_name(*place)), "and")
        }
        count => {
            let [first, last] = [places[0], places[count - 1]].map(transaction_name);
            format!("{count} transactions between {first} and {last}")
        }
    };
    let text = match level {
        Level::Strict => format!("no order of {names} explains both their reads and their times"),
        _ => format!("no order of {names} explains their reads"),
    };
    Finding::new(name, text, history, &places)
}

/// The results of a transaction's reads of a key.
fn reads<'a>(transaction: &'a Transaction, key: &'a str) -> impl Iterator<Item = &'a [Value]> {
    let operations = transaction.operations.iter();
    operations.filter_map(move |operation| match &operation.action {
        Action::Read(Some(found)) if operation.key == key => Some(&found[..]),
        _ => None,
    })
}

/// The key and the value of a write or an append.
fn written(operation: &Operation) -> Option<(&str, &str)> {
    match &operation.action {
        Action::Write(value) | Action::Append(value) => Some((&operation.key, value)),
        Action::Read(_) => None,
    }
}

/// Where a read has the first of a transaction's writes to its key.
fn position(found: &[Value], writer: &Transaction, key: &str) -> Option<usize> {
    let writes = || writer.operations.iter().filter_map(written);
    found
        .iter()
        .position(|value| writes().any(|write| write == (key, value.as_str())))
}

fn has_lists(all: &[Transaction]) -> bool {
    let mut operations = all.iter().flat_map(|transaction| &transaction.operations);
    operations.any(|operation| matches!(operation.action, Action::Append(_)))
}

/// Whether a reader can confirm every step of a cycle from the transactions' reads and times.
fn is_evident(cycle: &[Dependency], all: &[Transaction]) -> bool {
    let has_lists = has_lists(all);
    let wrote_before = |first: &Transaction, second: &Transaction, key: &str| {
        let has_first = |found: &[Value]| position(found, first, key).is_some();
        let is_listed_before = |found: &[Value]| {
            let at = |writer| position(found, writer, key).unwrap_or(usize::MAX);
            at(first) < at(second)
        };
        let mut lists = all.iter().flat_map(|transaction| reads(transaction, key));
        if has_lists {
            lists.any(is_listed_before)
        } else {
            first.end.is_some_and(|end| end < second.start) || reads(second, key).any(has_first)
        }
    };
    let next = cycle.iter().cycle().skip(1);
    cycle.iter().zip(next).all(|(step, next)| {
        let first = &all[step.first];
        let second = &all[next.first];
        let key = step.key.as_deref().unwrap_or_default();
        let is_shared = |found: &[Value]| reads(second, key).any(|other| other == found);
        let is_older = |found: &[Value]| {
            let writer = all
                .iter()
                .find(|transaction| position(found, transaction, key).is_some());
            writer.is_none_or(|writer| wrote_before(writer, second, key))
        };
        match step.kind {
            DependencyKind::WriteRead | DependencyKind::Time => true,
            DependencyKind::ReadWrite => has_lists || reads(first, key).any(is_older),
            // If both updated the same version, one update was lost whichever came first.
            DependencyKind::WriteWrite => {
                let is_lost_update = cycle.len() == 2 && step.key == next.key;
                wrote_before(first, second, key)
                    || is_lost_update && reads(first, key).any(is_shared)
            }
        }
    })
}

/// A small set of transactions that violates a level by itself. It is found by removing ever
/// shorter stretches of consecutive transactions.
fn small_violating_subset(all: &[Transaction], level: Level) -> Vec<usize> {
    let mut remaining: Vec<usize> = (0..all.len()).collect();
    let mut chunk_length = remaining.len().div_ceil(2);
    let mut start = 0;
    for _ in 0..CHECKS_MAX {
        let end = (start + chunk_length).min(remaining.len());
        let rest = [&remaining[..start], &remaining[end..]].concat();
        let verdict =
            faultline_consistency::isolation::check(&restricted(all, &rest), &mut || false);
        match verdict.allows(level) {
            Some(false) => remaining = rest,
            _ => start = end,
        }
        if start == remaining.len() {
            if chunk_length == 1 {
                break;
            }
            chunk_length = chunk_length.div_ceil(2);
            start = 0;
        }
    }
    remaining
}

/// The transactions at `indices`, without their reads of the other transactions' writes. Any
/// violation among them is also a violation in the whole history.
fn restricted(all: &[Transaction], indices: &[usize]) -> Vec<Transaction> {
    let has_lists = has_lists(all);
    let operations = indices.iter().flat_map(|index| &all[*index].operations);
    let writes: BTreeSet<_> = operations.filter_map(written).collect();
    let mut subset: Vec<Transaction> = indices.iter().map(|index| all[*index].clone()).collect();
    for Operation { key, action } in subset
        .iter_mut()
        .flat_map(|transaction| &mut transaction.operations)
    {
        if let Action::Read(Some(found)) = action {
            let length = found.len();
            found.retain(|value| writes.contains(&(key.as_str(), value.as_str())));
            if !has_lists && found.len() < length {
                *action = Action::Read(None);
            }
        }
    }
    subset
}
