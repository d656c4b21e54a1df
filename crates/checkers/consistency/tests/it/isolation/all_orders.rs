//! The checker against a search through all orders of small random histories.

use std::collections::BTreeMap;

use faultline_consistency::isolation::{
    Action, Anomaly, DependencyKind, Operation, Outcome, Transaction, Verdict, check,
};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, TestRunner};

/// The value of each key.
type Store<'a> = BTreeMap<&'a str, Vec<String>>;

/// Applies an action to a key's value.
fn write(contents: &mut Vec<String>, action: &Action) {
    match action {
        Action::Read(_) => {}
        Action::Write(value) => *contents = vec![value.clone()],
        Action::Append(value) => contents.push(value.clone()),
    }
}

/// Runs a transaction alone; `None` if one of its reads does not match.
fn run<'a>(store: &Store<'a>, transaction: &'a Transaction) -> Option<Store<'a>> {
    let mut store = store.clone();
    for Operation { key, action } in &transaction.operations {
        let contents = store.entry(key).or_default();
        if matches!(action, Action::Read(Some(found)) if found != contents) {
            return None;
        }
        write(contents, action);
    }
    Some(store)
}

fn writes(transaction: &Transaction) -> impl Iterator<Item = &str> {
    let operations = transaction.operations.iter();
    let writes = operations.filter(|operation| !matches!(operation.action, Action::Read(_)));
    writes.map(|operation| operation.key.as_str())
}

/// Whether the remaining transactions can run serially.
fn is_serial(store: &Store, remaining: &[&Transaction], strict: bool) -> bool {
    remaining.is_empty()
        || (0..remaining.len()).any(|next| {
            let (transaction, others) = without(remaining, next);
            let is_late = |other: &&Transaction| {
                let end = other.end.filter(|_| other.outcome == Outcome::Committed);
                end.is_some_and(|end| end < transaction.start)
            };
            !(strict && others.iter().any(is_late))
                && run(store, transaction).is_some_and(|store| is_serial(&store, &others, strict))
        })
}

fn without<T: Clone>(all: &[T], index: usize) -> (T, Vec<T>) {
    let mut others = all.to_vec();
    let removed = others.remove(index);
    (removed, others)
}

/// A transaction that has begun, with the store that would result from running it on its snapshot.
type OpenTransaction<'a> = (&'a Transaction, Store<'a>);

/// Whether all can begin and commit in some order, so that each sees the store as it was when it
/// began, and the first of two that write the same key commits before the second begins.
fn is_snapshot(store: &Store, remaining: &[&Transaction], begun: &[OpenTransaction]) -> bool {
    let begins = |next| {
        let (transaction, others) = without(remaining, next);
        run(store, transaction).is_some_and(|own_view| {
            let begun = [begun, &[(transaction, own_view)]].concat();
            is_snapshot(store, &others, &begun)
        })
    };
    let commits = |next| {
        let ((transaction, own_view), others): (OpenTransaction, _) = without(begun, next);
        let has_changed = |key| {
            others
                .iter()
                .any(|(other, _)| writes(other).any(|same| same == key))
        };
        !writes(transaction).any(has_changed) && {
            let mut store = store.clone();
            store.extend(writes(transaction).map(|key| (key, own_view[key].clone())));
            is_snapshot(&store, remaining, &others)
        }
    };
    remaining.is_empty() && begun.is_empty()
        || (0..remaining.len()).any(begins)
        || (0..begun.len()).any(commits)
}

/// Whether the transactions have an order in which each reads only its own writes or a state that
/// an earlier one committed. `past` holds the store after each transaction so far.
fn is_committed(past: &[Store], remaining: &[&Transaction]) -> bool {
    remaining.is_empty()
        || (0..remaining.len()).any(|next| {
            let (transaction, others) = without(remaining, next);
            // The store, including this transaction's writes so far.
            let mut own_view = past[past.len() - 1].clone();
            let mut seen: Vec<Store> = Vec::new();
            let reads_are_valid = transaction
                .operations
                .iter()
                .all(|Operation { key, action }| {
                    if let Action::Read(Some(found)) = action {
                        let nothing = Vec::new();
                        let mut contents = past
                            .iter()
                            .map(|store| store.get(&**key).unwrap_or(&nothing));
                        let mut own_view = seen.iter().filter_map(|store| store.get(&**key));
                        return contents.any(|contents| contents == found)
                            || own_view.any(|contents| contents == found);
                    }
                    write(own_view.entry(key).or_default(), action);
                    if !matches!(action, Action::Read(_)) {
                        seen.push(BTreeMap::from([(&**key, own_view[&**key].clone())]));
                    }
                    true
                });
            reads_are_valid && is_committed(&[past, &[own_view]].concat(), &others)
        })
}

/// Whether each level allows a history, by its definition.
fn allowed_by_definition(history: &[Transaction]) -> [bool; 4] {
    let with = |outcome| {
        history
            .iter()
            .filter(move |transaction| transaction.outcome == outcome)
    };
    let committed: Vec<&Transaction> = with(Outcome::Committed).collect();
    let unknown: Vec<&Transaction> = with(Outcome::Unknown).collect();
    let mut allowed = [false; 4];
    for choice in 0..1 << unknown.len() {
        let chosen = unknown.iter().enumerate();
        let chosen = chosen.filter(|(index, _)| choice >> index & 1 == 1);
        let all: Vec<_> = committed
            .iter()
            .copied()
            .chain(chosen.map(|(_, transaction)| *transaction))
            .collect();
        let store = Store::new();
        let allowed_here = [
            is_committed(&[Store::new()], &all),
            is_snapshot(&store, &all, &[]),
            is_serial(&store, &all, false),
            is_serial(&store, &all, true),
        ];
        allowed = std::array::from_fn(|level| allowed[level] || allowed_here[level]);
    }
    allowed
}

/// The random choices for one transaction: its outcome, its start and duration, and for each
/// operation the kind, key, value and any corruption of the result.
type RandomChoices = (u8, (u64, u64), Vec<(u8, usize, u8, u8)>);

/// Builds transactions that read either a snapshot from their start or the state at their end, with
/// a few corrupted results.
fn history(
    draws: &[RandomChoices],
    sees_snapshot: bool,
    has_unique_values: bool,
) -> Vec<Transaction> {
    const KEYS: [&str; 3] = ["register", "list", "other register"];
    let mut values = 0;
    let mut all: Vec<Transaction> = draws
        .iter()
        .map(|(outcome, (start, length), operations)| Transaction {
            outcome: match outcome {
                0 => Outcome::Aborted,
                1 => Outcome::Unknown,
                _ => Outcome::Committed,
            },
            operations: operations
                .iter()
                .map(|(kind, key, value, _)| {
                    values += 1;
                    let value = if has_unique_values { values } else { *value };
                    Operation {
                        key: KEYS[*key].to_owned(),
                        action: match (kind, key) {
                            (0, 1) => Action::Append(value.to_string()),
                            (0, _) => Action::Write(value.to_string()),
                            _ => Action::Read(None),
                        },
                    }
                })
                .collect(),
            start: *start,
            end: Some(start + length),
        })
        .collect();
    // Fill in the results of the reads.
    let mut stores: BTreeMap<u64, Store> = BTreeMap::from([(0, Store::new())]);
    let mut order: Vec<usize> = (0..all.len()).collect();
    order.sort_by_key(|index| all[*index].end);
    for index in order {
        let (start, end) = (
            all[index].start,
            all[index].end.expect("every transaction has an end"),
        );
        let at = |time| {
            stores
                .range(..=time)
                .next_back()
                .expect("a store exists at time 0")
                .1
                .clone()
        };
        let mut seen = at(if sees_snapshot { start } else { end });
        let mut next = at(end);
        for (operation, draw) in all[index].operations.iter_mut().zip(&draws[index].2) {
            let key = KEYS[draw.1];
            let contents = seen.entry(key).or_default();
            if let Action::Read(found) = &mut operation.action {
                *found = match draw.3 {
                    0 => None,
                    1 => Some(Vec::new()),
                    2 => Some(contents.iter().skip(1).cloned().collect()),
                    3 => Some(contents.iter().rev().skip(1).rev().cloned().collect()),
                    4 => Some(vec![draw.2.to_string()]),
                    _ => Some(contents.clone()),
                };
            }
            write(contents, &operation.action);
            write(next.entry(key).or_default(), &operation.action);
        }
        if draws[index].0 != 0 {
            stores.insert(end, next);
        }
    }
    all
}

fn histories() -> impl Strategy<Value = Vec<Transaction>> {
    let operation = (0..2_u8, 0..3_usize, 0..3_u8, 0..24_u8);
    let operations = prop::collection::vec(operation, 1..4);
    let draw = (0..10_u8, (0..6_u64, 0..6_u64), operations);
    (prop::collection::vec(draw, 2..5), any::<bool>(), 0..4_u8)
        .prop_map(|(draws, snapshot, unique)| history(&draws, snapshot, unique > 0))
}

fn config(cases: u32) -> Config {
    Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    }
}

proptest! {
    #![proptest_config(config(20_000))]

    #[test]
    fn the_verdict_is_that_of_all_orders(history in histories()) {
        let verdict = check(&history, &mut || true);
        let expected = allowed_by_definition(&history).map(Some);
        prop_assert_eq!(verdict.allowed, expected, "{:?}", verdict);
        assert_witness(&history, &verdict);
    }
}

/// Overlapping transactions that each write two registers blindly or read two, so that little is
/// known of the order and the search has to guess and backtrack.
fn blind_writes() -> impl Strategy<Value = Vec<Transaction>> {
    let draw = (0..3_usize, any::<[prop::sample::Index; 2]>(), 0..6_u64);
    prop::collection::vec(draw, 7..9).prop_map(|draws| {
        const WRITERS: usize = 4;
        let keys = |index: usize| [draws[index].0, (draws[index].0 + 1) % 3];
        // The first and the last writer write the same value, so that reads of it are ambiguous and
        // the search has more to guess.
        let value = |writer: usize| (writer % 3).to_string();
        let transaction = |index: usize| {
            let (_, picks, start) = draws[index];
            let operations = keys(index).into_iter().zip(picks).map(|(key, pick)| {
                let writers = (0..WRITERS).filter(|writer| keys(*writer).contains(&key));
                let values: Vec<String> = writers.map(value).collect();
                let action = match index {
                    ..WRITERS => Action::Write(value(index)),
                    _ if values.is_empty() => Action::Read(Some(values)),
                    _ => Action::Read(Some(vec![pick.get(&values).clone()])),
                };
                Operation {
                    key: key.to_string(),
                    action,
                }
            });
            Transaction {
                outcome: Outcome::Committed,
                operations: operations.collect(),
                start,
                end: Some(start + 4),
            }
        };
        (0..draws.len()).map(transaction).collect()
    })
}

#[test]
fn guesses_lead_to_the_verdict_of_all_orders() {
    let mut runner = TestRunner::deterministic();
    let mut seen: BTreeMap<[bool; 2], u32> = BTreeMap::new();
    for _ in 0..1_500 {
        let history = blind_writes()
            .new_tree(&mut runner)
            .expect("a history")
            .current();
        let all: Vec<&Transaction> = history.iter().collect();
        let [serial, strict] = [false, true].map(|strict| is_serial(&Store::new(), &all, strict));
        let verdict = check(&history, &mut || true);
        // If no transaction both reads and writes, snapshot isolation equals serialisability.
        assert_eq!(
            verdict.allowed,
            [true, serial, serial, strict].map(Some),
            "{history:?}"
        );
        assert_witness(&history, &verdict);
        *seen.entry([serial, strict]).or_default() += 1;
    }
    assert!(
        seen.len() == 3 && seen.values().all(|times| *times >= 50),
        "{seen:?}"
    );
}

/// Asserts that a violation has a witness, and that each edge of a cycle matches its transactions'
/// operations.
fn assert_witness(history: &[Transaction], verdict: &Verdict) {
    assert_eq!(
        verdict.anomaly.is_some(),
        verdict.allowed.contains(&Some(false))
    );
    let Some(Anomaly::Cycle(cycle)) = &verdict.anomaly else {
        return;
    };
    assert!(cycle.len() > 1, "{cycle:?} in {history:?}");
    for (step, next) in cycle.iter().zip(cycle.iter().cycle().skip(1)) {
        let (first, second) = (&history[step.first], &history[next.first]);
        let key = step.key.as_deref().unwrap_or_default();
        let wrote = |transaction| writes(transaction).any(|written| written == key);
        let read = |transaction: &Transaction, predicate: &dyn Fn(&[String]) -> bool| {
            let mut operations = transaction
                .operations
                .iter()
                .filter(|operation| operation.key == key);
            operations
                .any(|step| matches!(&step.action, Action::Read(Some(found)) if predicate(found)))
        };
        let mut first_writes = Vec::new();
        for operation in first
            .operations
            .iter()
            .filter(|operation| operation.key == key)
        {
            write(&mut first_writes, &operation.action);
        }
        let is_true = match step.kind {
            DependencyKind::WriteWrite => wrote(first) && wrote(second),
            DependencyKind::WriteRead => {
                wrote(first) && read(second, &|found| found.ends_with(&first_writes))
            }
            DependencyKind::ReadWrite => read(first, &|_| true) && wrote(second),
            DependencyKind::Time => first.end.is_some_and(|end| end < second.start),
        };
        assert!(
            is_true && first.outcome != Outcome::Aborted,
            "{step:?} of {cycle:?} in {history:?}"
        );
    }
}

/// The generator covers every level, so a checker that confuses two levels is caught.
#[test]
fn canary_every_kind_of_history_is_drawn() {
    let mut runner = TestRunner::deterministic();
    let mut seen: BTreeMap<[bool; 4], u32> = BTreeMap::new();
    for _ in 0..5_000 {
        let history = histories()
            .new_tree(&mut runner)
            .expect("a history")
            .current();
        *seen.entry(allowed_by_definition(&history)).or_default() += 1;
    }
    for levels in 0..=4 {
        let allowed = std::array::from_fn(|level| level < levels);
        assert!(
            seen.get(&allowed).is_some_and(|times| *times >= 20),
            "{allowed:?}: {seen:?}"
        );
    }
}
