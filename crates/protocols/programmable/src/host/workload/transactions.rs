//! `txn-rw-register` and `txn-list-append`: the history keeps the chosen isolation level.

use faultline_consistency::isolation::{
    Action, Anomaly, Dependency, DependencyKind, Level, Operation, Outcome, ReadFault, Transaction,
    Verdict,
};
use faultline_derive::Choice;
use faultline_runtime::code::Datum;

use super::{Index, Workload};
use crate::host::finding::{Finding, FindingKind, Safety};
use crate::host::highlights::Highlights;
use crate::host::history::{History, Request, final_reads, numbered, transaction_name};
use crate::host::message::{Body, int, items, plain};
use crate::host::schema::Field;
use crate::host::settings::Settings;

pub const TXN: Field = Field::list("txn");

/// The search's budget, in calls of its progress callback. It bounds work rather than time, so all
/// machines agree.
const SEARCH_BUDGET: u32 = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Consistency {
    #[choice("Read uncommitted")]
    ReadUncommitted,
    #[choice("Read committed")]
    ReadCommitted,
    #[choice("Snapshot isolation")]
    SnapshotIsolation,
    #[choice("Serializable")]
    Serializable,
    #[choice("Strict serializable")]
    StrictSerializable,
}

impl Consistency {
    /// The level as an adjective, to complete "the history is …".
    pub const fn adjective(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "read uncommitted",
            Self::ReadCommitted => "read committed",
            Self::SnapshotIsolation => "snapshot isolated",
            Self::Serializable => "serializable",
            Self::StrictSerializable => "strictly serializable",
        }
    }
}

/// A transaction of these operations, each a key with the value to write, or none to read it.
pub fn request(
    workload: Workload,
    operations: &mut dyn Iterator<Item = (i64, Option<i64>)>,
) -> Body {
    let operations = operations.map(|(key, value)| {
        let function = match (value, workload) {
            (None, _) => "r",
            (_, Workload::TxnListAppend) => "append",
            _ => "w",
        };
        let value = value.map_or(Datum::None, Datum::Int);
        Datum::List(vec![Datum::Text(function.into()), Datum::Int(key), value])
    });
    Body::new("txn", [("txn", Datum::List(operations.collect()))])
}

/// Checks that a response repeats its request's operations, with the reads filled in.
pub fn validate(request: &Body, response: &Body, settings: &Settings) -> Result<(), String> {
    let sent = items(request.get("txn"));
    let returned = items(response.get("txn"));
    if sent.len() != returned.len() {
        let sent = sent.len();
        let returned = returned.len();
        return Err(format!(
            "txn must list all {sent} operations, not {returned}"
        ));
    }
    let is_lists = settings.workload == Workload::TxnListAppend;
    for (sent, returned) in sent.iter().zip(returned) {
        let is_complete = match (items(Some(sent)), items(Some(returned))) {
            (sent @ [.., Datum::None], [function, key, value]) => {
                (function, key) == (&sent[0], &sent[1])
                    && (*value == Datum::None || matches!(value, Datum::List(_)) == is_lists)
            }
            _ => sent == returned,
        };
        if !is_complete {
            let [sent, returned] = [sent, returned].map(|datum| settings.excerpt(datum));
            let result = if is_lists { "list" } else { "value" };
            return Err(format!(
                "{sent} came back as {returned}, but a node may only fill in the {result} of a read"
            ));
        }
    }
    Ok(())
}

fn operation(request: &Request, (function, key, value): (&str, i64, &Datum)) -> Operation {
    let action = match (function, value) {
        ("w", _) => Action::Write(value.to_string()),
        ("append", _) => Action::Append(value.to_string()),
        _ if !request.is_ok() => Action::Read(None),
        (_, Datum::None) => Action::Read(Some(Vec::new())),
        (_, Datum::List(items)) => Action::Read(Some(items.iter().map(Datum::to_string).collect())),
        _ => Action::Read(Some(vec![value.to_string()])),
    };
    let key = format!("k{key}");
    Operation { key, action }
}

fn transaction(request: &Request, operations: Vec<Operation>) -> Transaction {
    let outcome = match (request.is_ok(), request.is_rejected()) {
        (true, _) => Outcome::Committed,
        (_, true) => Outcome::Aborted,
        _ => Outcome::Unknown,
    };
    let end = request.end.filter(|_| outcome != Outcome::Unknown);
    Transaction {
        outcome,
        operations,
        start: request.start.as_nanos(),
        end: end.map(|end| end.as_nanos()),
    }
}

pub fn export(history: &History) -> Vec<Transaction> {
    let requests = history
        .iter()
        .filter(|request| request.body.kind() == "txn");
    let to_transaction = |request: &Request| {
        transaction(
            request,
            request
                .operations()
                .map(|step| operation(request, step))
                .collect(),
        )
    };
    requests.map(|request| to_transaction(request)).collect()
}

/// For each transaction, whether it was aborted and none of its writes was read. Such transactions
/// take part in no anomaly and are worth skipping, since an outage can produce thousands of them.
fn unobserved_aborts(history: &History) -> Vec<bool> {
    let mut is_unobserved: Vec<bool> = history
        .iter()
        .map(|request| request.is_rejected())
        .collect();
    let mut writes = Index::new();
    for (index, request) in numbered(history).filter(|(_, request)| request.is_rejected()) {
        for (_, key, value) in request.operations() {
            if let Some(value) = int(value) {
                writes.insert((key, value), (0, index));
            }
        }
    }
    for request in history.iter().filter(|request| request.is_ok()) {
        for (_, key, read) in request.operations() {
            for value in items(Some(read)).iter().chain([read]).filter_map(int) {
                if let Some((_, writer)) = writes.get(&(key, value)) {
                    is_unobserved[*writer] = false;
                }
            }
        }
    }
    is_unobserved
}

/// Splits the history into groups that can be checked separately, each with its transactions'
/// indices in the history. Clients use one group of keys at a time and then move on, so only a
/// final read spans groups, and it is split among them.
fn groups(history: &History, settings: &Settings) -> Vec<(Vec<usize>, Vec<Transaction>)> {
    let mut groups: Vec<(Vec<usize>, Vec<Transaction>)> = Vec::new();
    let is_skipped = if settings.is_external {
        unobserved_aborts(history)
    } else {
        vec![false; history.len()]
    };
    for (index, request) in numbered(history).filter(|(index, _)| !is_skipped[*index]) {
        for mut step in request.operations() {
            // Treat 0 as a missing value: no client writes 0, and a Go map returns it for a missing
            // key.
            if settings.is_external && *step.2 == Datum::Int(0) {
                step.2 = &Datum::None;
            }
            let group = (step.1 - 1) as usize / settings.keys as usize;
            groups.resize_with(groups.len().max(group + 1), Default::default);
            let (places, transactions) = &mut groups[group];
            if places.last() != Some(&index) {
                places.push(index);
                transactions.push(transaction(request, Vec::new()));
            }
            transactions[places.len() - 1]
                .operations
                .push(operation(request, step));
        }
    }
    groups
}

/// An anomaly in the transactions on one group of keys.
pub struct Violation<'a> {
    pub anomaly: Anomaly,
    /// The weakest level that forbids it, unless it was found at read uncommitted.
    pub level: Option<Level>,
    /// Whether only real time rules out an order of these transactions.
    pub is_serializable: bool,
    pub transactions: &'a [Transaction],
    /// The transactions' indices in the history.
    pub places: &'a [usize],
}

/// Which levels allow some transactions, as far as a bounded search can tell.
fn search(transactions: &[Transaction]) -> Verdict {
    let mut calls = 0;
    faultline_consistency::isolation::check(transactions, &mut || {
        calls += 1;
        calls < SEARCH_BUDGET
    })
}

pub fn check(
    history: &History,
    settings: &Settings,
    explain: fn(&Violation, &History) -> Finding,
) -> Safety {
    let level = match settings.consistency {
        Consistency::ReadUncommitted => None,
        Consistency::ReadCommitted => Some(Level::ReadCommitted),
        Consistency::SnapshotIsolation => Some(Level::SnapshotIsolation),
        Consistency::Serializable => Some(Level::Serializable),
        Consistency::StrictSerializable => Some(Level::Strict),
    };
    // Elle objects to lists in conflicting orders only from read committed upwards.
    let may_diverge = settings.is_external && settings.workload == Workload::TxnListAppend;
    let mut safety = Safety::Kept;
    for (places, transactions) in groups(history, settings) {
        let mut weakest = None;
        let mut is_serializable = false;
        let anomaly = match level {
            None => dirty_write(&transactions, may_diverge).err(),
            Some(level) => {
                let verdict = search(&transactions);
                weakest = Level::ALL
                    .into_iter()
                    .find(|candidate| verdict.allows(*candidate) == Some(false));
                let is_allowed = verdict.allows(level);
                is_serializable = verdict.allows(Level::Serializable) == Some(true);
                if is_allowed.is_none() {
                    safety = Safety::Undecided;
                }
                verdict.anomaly.filter(|_| is_allowed == Some(false))
            }
        };
        if let Some(anomaly) = anomaly {
            let violation = Violation {
                anomaly,
                level: weakest,
                is_serializable,
                transactions: &transactions,
                places: &places,
            };
            return Safety::Violated(explain(&violation, history));
        }
    }
    safety
}

/// Turns a violation into a finding, in the checker's own wording.
pub fn explain(violation: &Violation, history: &History) -> Finding {
    let anomaly = &violation.anomaly;
    let transactions = violation.transactions;
    let places = violation.places;
    let involved: Vec<usize> = match anomaly {
        Anomaly::Cycle(cycle) => cycle.iter().map(|edge| edge.first).collect(),
        Anomaly::Read { reader, key, .. } => {
            let mut involved = vec![*reader];
            // Include the transaction that wrote the value, which is the other half of an aborted
            // or intermediate read.
            let reads = transactions[*reader].operations.iter();
            for read in reads.filter(|operation| operation.key == *key) {
                if let Action::Read(Some(found)) = &read.action
                    && let Some(last) = found.last()
                    && let Some(writer) = writer(transactions, key, last)
                {
                    involved.insert(0, writer);
                }
            }
            involved
        }
    };
    let requests: Vec<_> = involved.iter().map(|index| places[*index]).collect();
    let name = |index: usize| transaction_name(places[index]);
    let text = lost_update(anomaly, name).unwrap_or_else(|| anomaly.text(name));
    // A serializable history can fail only on real-time order. The cycle may not show that, since
    // real time can fix the order of writes without being one of its edges, so say it in the title.
    let title = if violation.is_serializable {
        "Serializable, but not in real-time order".into()
    } else {
        title(anomaly)
    };
    let is_aborted_read = matches!(
        anomaly,
        Anomaly::Read {
            fault: ReadFault::Aborted,
            ..
        }
    );
    Finding {
        kind: is_aborted_read.then_some(FindingKind::AbortedTransaction),
        highlights: highlights(anomaly, &involved, transactions),
        ..Finding::new(&title, text, history, &requests)
    }
}

/// The keys and values to keep when an anomaly's transactions are quoted: its keys, the values that
/// those transactions wrote to them, and any element of a faulty read that may be the reason.
fn highlights(anomaly: &Anomaly, involved: &[usize], transactions: &[Transaction]) -> Highlights {
    let keys: Vec<String> = match anomaly {
        Anomaly::Cycle(cycle) => cycle.iter().filter_map(|edge| edge.key.clone()).collect(),
        Anomaly::Read { key, .. } => vec![key.clone()],
    };
    let mut values = Vec::new();
    let operations = involved
        .iter()
        .flat_map(|index| &transactions[*index].operations);
    for Operation { key, action } in operations.filter(|operation| keys.contains(&operation.key)) {
        match (action, anomaly) {
            (Action::Write(value) | Action::Append(value), _) => values.push(value.clone()),
            (Action::Read(Some(found)), Anomaly::Read { fault, .. }) => {
                let is_suspect = |value: &&String| match fault {
                    ReadFault::Unwritten => writer(transactions, key, value).is_none(),
                    ReadFault::Aborted => writer(transactions, key, value)
                        .is_some_and(|index| transactions[index].outcome == Outcome::Aborted),
                    ReadFault::Intermediate | ReadFault::Future => false,
                    // The order of the whole list is in question.
                    ReadFault::OtherOrder | ReadFault::Torn | ReadFault::Internal => true,
                };
                values.extend(found.iter().filter(is_suspect).cloned());
            }
            _ => {}
        }
    }
    Highlights { keys, values }
}

/// Describes a lost update between two transactions as one event, which is easier to follow than a
/// cycle. None for any other anomaly.
fn lost_update(anomaly: &Anomaly, name: impl Fn(usize) -> String) -> Option<String> {
    let Anomaly::Cycle(cycle) = anomaly else {
        return None;
    };
    let edge = |kind| cycle.iter().find(|edge| edge.kind == kind);
    let read = edge(DependencyKind::ReadWrite)?;
    let write = edge(DependencyKind::WriteWrite)?;
    let reader = name(read.first);
    let writer = name(write.first);
    let key = read.key.as_ref()?;
    (cycle.len() == 2 && read.key == write.key)
        .then(|| format!("{reader} updated {key} without seeing {writer}'s write"))
}

fn title(anomaly: &Anomaly) -> String {
    let (name, formal) = match anomaly.common_name() {
        Some(name) => (name, anomaly.name()),
        None => (anomaly.name(), ""),
    };
    let name = name[..1].to_ascii_uppercase() + &name[1..];
    if formal.starts_with('G') {
        format!("{name} ({formal})")
    } else {
        name
    }
}

/// The transaction that wrote a value. Clients never write a value twice, so there is at most one.
fn writer(transactions: &[Transaction], key: &str, value: &str) -> Option<usize> {
    let writes = |operation: &Operation| {
        matches!(&operation.action, Action::Write(it) | Action::Append(it) if it == value)
            && operation.key == key
    };
    let mut all = transactions.iter();
    all.position(|transaction| transaction.operations.iter().any(writes))
}

/// Checks for a cycle of writes (G0), the only anomaly that read uncommitted forbids. The order of
/// writes is inferred: a list shows the order of its appends, and a transaction that reads a
/// register and then writes it follows the write that it read. If lists may diverge, the longest
/// read of each decides its order.
fn dirty_write(transactions: &[Transaction], may_diverge: bool) -> Result<(), Anomaly> {
    let mut edges: Vec<Vec<(usize, &str)>> = vec![Vec::new(); transactions.len()];
    let mut longest: Vec<(&str, &[String])> = if may_diverge {
        longest_reads(transactions)
    } else {
        Vec::new()
    };
    for (reader, transaction) in transactions.iter().enumerate() {
        for (index, Operation { key, action }) in transaction.operations.iter().enumerate() {
            let Action::Read(Some(found)) = action else {
                continue;
            };
            let fault = |fault| {
                let key = key.clone();
                Anomaly::Read { reader, key, fault }
            };
            let mut order = Vec::new();
            for (at, value) in found.iter().enumerate() {
                if found[..at].contains(value) {
                    return Err(fault(ReadFault::Torn));
                }
                let writer_index = writer(transactions, key, value);
                order.push(writer_index.ok_or_else(|| fault(ReadFault::Unwritten))?);
            }
            let conflicts =
                |known: &(&str, &[String])| known.0 == key && !known.1.starts_with(found);
            if may_diverge && longest.iter().any(conflicts) {
                continue;
            }
            let writes = |operation: &Operation| {
                operation.key == *key && !matches!(operation.action, Action::Read(_))
            };
            if transaction.operations[index..].iter().any(writes) {
                order.push(reader);
            }
            order.retain(|writer_index| transactions[*writer_index].outcome != Outcome::Aborted);
            for pair in order.windows(2).filter(|pair| pair[0] != pair[1]) {
                if !edges[pair[0]].contains(&(pair[1], key)) {
                    edges[pair[0]].push((pair[1], key));
                }
            }
            let is_append = |operation: &Operation| matches!(operation.action, Action::Append(_));
            let first = order
                .first()
                .map(|writer_index| &transactions[*writer_index].operations);
            if first.is_some_and(|operations| operations.iter().any(is_append)) {
                match longest.iter_mut().find(|known| known.0 == key) {
                    None => longest.push((key, found)),
                    Some(known) if found.starts_with(known.1) => known.1 = found,
                    Some(known) if known.1.starts_with(found) => {}
                    Some(_) => return Err(fault(ReadFault::OtherOrder)),
                }
            }
        }
    }
    let mut is_acyclic = vec![false; edges.len()];
    (0..edges.len()).try_for_each(|from| visit(from, &edges, &mut Vec::new(), &mut is_acyclic))
}

fn longest_reads(transactions: &[Transaction]) -> Vec<(&str, &[String])> {
    let mut longest: Vec<(&str, &[String])> = Vec::new();
    for Operation { key, action } in transactions
        .iter()
        .flat_map(|transaction| &transaction.operations)
    {
        if let Action::Read(Some(found)) = action {
            match longest.iter_mut().find(|known| known.0 == key) {
                None => longest.push((key, found)),
                Some(known) if found.len() > known.1.len() => known.1 = found,
                Some(_) => {}
            }
        }
    }
    longest
}

/// A depth-first search for a cycle. A group of keys has few transactions, so it stays shallow.
fn visit(
    first: usize,
    edges: &[Vec<(usize, &str)>],
    path: &mut Vec<Dependency>,
    is_acyclic: &mut [bool],
) -> Result<(), Anomaly> {
    if is_acyclic[first] {
        return Ok(());
    }
    if let Some(start) = path.iter().position(|step| step.first == first) {
        return Err(Anomaly::Cycle(path.split_off(start)));
    }
    for (next, key) in &edges[first] {
        path.push(Dependency {
            first,
            kind: DependencyKind::WriteWrite,
            key: Some((*key).into()),
        });
        visit(*next, edges, path, is_acyclic)?;
        path.pop();
    }
    is_acyclic[first] = true;
    Ok(())
}

/// Final reads that disagree, or that lack an acknowledged write.
pub fn divergence(history: &History, settings: &Settings) -> Option<Finding> {
    let (first, read) = final_reads(history).next()?;
    let node = settings.name(read.node);
    let final_values: Vec<_> = read.operations().map(|(.., value)| value).collect();
    let is_empty = |value: &Datum| matches!(value, Datum::None) || *value == Datum::List(vec![]);
    for (index, other) in final_reads(history) {
        for ((_, key, theirs), ours) in other.operations().zip(&final_values) {
            if theirs != *ours && !(is_empty(theirs) && is_empty(ours)) {
                let highlights = first_difference(key, ours, theirs);
                let [ours, theirs] = [*ours, theirs].map(|value| match value {
                    Datum::List(elements) => highlights.list(elements, 4),
                    other => plain(other),
                });
                let other = settings.name(other.node);
                let text =
                    format!("{node} ends with k{key}={ours} and {other} with k{key}={theirs}");
                let finding = Finding::new("Divergence", text, history, &[first, index]);
                return Some(Finding {
                    highlights,
                    ..finding
                });
            }
        }
    }
    let mut acknowledged =
        numbered(history).filter(|(_, request)| request.is_ok() && request.end <= Some(read.start));
    acknowledged.find_map(|(index, request)| {
        let (_, key, value) = request.operations().find(|(function, key, value)| {
            let final_values = final_values.get(*key as usize - 1).copied();
            match *function {
                "w" => final_values == Some(&Datum::None),
                "append" => !items(final_values).contains(value),
                _ => false,
            }
        })?;
        let name = transaction_name(index);
        let text = format!("{name}'s acknowledged write of {value} to k{key} is gone at the end");
        let finding = Finding::of(FindingKind::LostWrite, text, history, &[index, first]);
        Some(finding.highlighting(format!("k{key}"), &[value]))
    })
}

/// A key, with the first elements at which its two lists differ.
fn first_difference(key: i64, ours: &Datum, theirs: &Datum) -> Highlights {
    let lists = [ours, theirs].map(|list| items(Some(list)));
    let common = lists[0]
        .iter()
        .zip(lists[1])
        .take_while(|(ours, theirs)| ours == theirs)
        .count();
    let elements = lists.iter().filter_map(|list| list.get(common));
    Highlights {
        keys: vec![format!("k{key}")],
        values: elements.map(Datum::to_string).collect(),
    }
}

#[cfg(test)]
mod tests {
    use faultline_consistency::isolation::Dependency;
    use faultline_consistency::isolation::DependencyKind::{ReadWrite, WriteRead, WriteWrite};

    use super::*;

    #[test]
    fn lists_that_end_alike_are_quoted_where_they_differ() {
        let [ours, theirs] = [[1, 2, 3, 4, 5, 6, 7], [1, 3, 2, 4, 5, 6, 7]]
            .map(|list| Datum::List(list.map(Datum::Int).into()));
        let highlights = first_difference(1, &ours, &theirs);
        assert_eq!(highlights.list(items(Some(&ours)), 4), "[…, 2, 3, …, 6, 7]");
        assert_eq!(
            highlights.list(items(Some(&theirs)), 4),
            "[…, 3, 2, …, 6, 7]"
        );
    }

    #[test]
    fn only_a_lost_update_of_two_transactions_is_described_as_one_event() {
        let described = |edges: &[(DependencyKind, &str)]| {
            let edges = edges.iter().zip(1..).map(|(&(kind, key), first)| {
                let key = Some(key.to_owned());
                Dependency { first, kind, key }
            });
            lost_update(&Anomaly::Cycle(edges.collect()), |index| {
                format!("T{index}")
            })
        };
        let read = (ReadWrite, "x");
        let write = (WriteWrite, "x");
        assert_eq!(
            described(&[read, write]).unwrap(),
            "T1 updated x without seeing T2's write"
        );
        assert_eq!(
            described(&[write, read]).unwrap(),
            "T2 updated x without seeing T1's write"
        );
        assert_eq!(described(&[read, (WriteWrite, "y")]), None);
        assert_eq!(described(&[read, (WriteRead, "x")]), None);
        assert_eq!(described(&[read, write, write]), None);
    }
}
