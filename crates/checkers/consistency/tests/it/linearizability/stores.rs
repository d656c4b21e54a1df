//! Long, highly concurrent recordings of simulated stores, whose verdicts are known by
//! construction.

use faultline_consistency::linearizability::{Action, Model, Operation, Verdict, check};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

/// The settings of a simulated store and its clients.
#[derive(Clone, Copy, Debug)]
pub struct Store {
    pub model: Model,
    pub operations: usize,
    pub clients: usize,
    /// The number of initial operations that never get a response.
    pub lost: usize,
    /// The number of distinct values written; 0 makes every value unique.
    pub values: usize,
}

/// Records clients that each send a new request shortly after a response, or after a lost operation
/// would have ended.
pub fn record(store: Store, seed: u64) -> Vec<Operation> {
    let mut rng = Pcg64Mcg::seed_from_u64(seed);
    let mut free_at = vec![0; store.clients];
    let mut history = Vec::new();
    let mut effects = Vec::new();
    for index in 0..store.operations {
        let client = (0..store.clients).min_by_key(|client| free_at[*client]);
        let client = client.expect("a client");
        let start = free_at[client] + rng.random_range(1..4);
        let effect = start + rng.random_range(0..10);
        let end = effect + rng.random_range(0..10);
        free_at[client] = end;
        let is_lost = index < store.lost;
        if !is_lost {
            effects.push((effect, index));
        } else if rng.random() {
            effects.push((start + rng.random_range(0..200), index));
        }
        let mut value = || match store.values {
            0 => format!("<{index}>"),
            values => rng.random_range(0..values).to_string(),
        };
        let (value, other) = (value(), value());
        let action = match (rng.random_range(usize::from(is_lost)..3), store.model) {
            (0, _) => Action::Read { result: None },
            (1, Model::Kv) if index % 5 > 0 => Action::Append { text: value },
            (2, Model::Register) if store.values > 0 => Action::Cas {
                expected: Some(value),
                new: Some(other),
                changed: false,
            },
            (2, Model::Kv) => Action::Append { text: value },
            _ => Action::Write { value: Some(value) },
        };
        history.push(Operation {
            client: client as u64,
            key: String::new(),
            action,
            start,
            end: (!is_lost).then_some(end),
        });
    }
    effects.sort_unstable();
    let mut current = (store.model == Model::Kv).then(String::new);
    for (_, index) in effects {
        match &mut history[index].action {
            Action::Read { result } => result.clone_from(&current),
            Action::Write { value } => current.clone_from(value),
            Action::Append { text } => current = Some(current.unwrap_or_default() + text),
            Action::Cas {
                expected,
                new,
                changed,
            } => {
                *changed = current == *expected;
                if *changed {
                    current.clone_from(new);
                }
            }
        }
    }
    history
}

/// Makes a late read return a value that was never written, and returns its index.
pub fn corrupt_late_read(history: &mut [Operation]) -> usize {
    let late = history.len() * 9 / 10;
    let mut late_indices = late..history.len();
    let index = late_indices
        .find(|index| matches!(history[*index].action, Action::Read { .. }))
        .expect("a late read");
    history[index].action = Action::Read {
        result: Some("?".to_owned()),
    };
    index
}

const SMALL_STORE: Store = Store {
    model: Model::Register,
    operations: 80,
    clients: 5,
    lost: 19,
    values: 5,
};

#[test]
fn large_recordings_are_decided() {
    let kv = Store {
        model: Model::Kv,
        ..SMALL_STORE
    };
    let long = Store {
        operations: 5_000,
        lost: 0,
        ..SMALL_STORE
    };
    let many_clients = Store {
        operations: 200,
        clients: 30,
        lost: 0,
        ..SMALL_STORE
    };
    let with_unique_values = |store| Store { values: 0, ..store };
    let stores = [
        SMALL_STORE,
        with_unique_values(SMALL_STORE),
        kv,
        with_unique_values(kv),
        long,
        with_unique_values(Store {
            model: Model::Kv,
            ..long
        }),
        many_clients,
        with_unique_values(Store {
            clients: 15,
            ..many_clients
        }),
        with_unique_values(Store {
            clients: 15,
            model: Model::Kv,
            ..many_clients
        }),
    ];
    for store in stores {
        for seed in 1..=3 {
            let mut history = record(store, seed);
            let verdict = check(store.model, &history, &mut || true);
            assert_eq!(verdict, Verdict::Linearizable, "{store:?}, seed {seed}");
            let corrupted = corrupt_late_read(&mut history);
            match check(store.model, &history, &mut || true) {
                Verdict::NotLinearizable {
                    operation,
                    is_first: true,
                    possible,
                } => {
                    assert_eq!(operation, corrupted, "{store:?}, seed {seed}");
                    // A key-value store's possible result is known only if another read has seen it
                    // too.
                    let has_hint = store.model == Model::Kv || !possible.is_empty();
                    assert!(has_hint, "{store:?}, seed {seed}");
                }
                other => panic!("{store:?}, seed {seed}: {other:?}"),
            }
        }
    }
}

/// A recording that is too hard to decide quickly.
pub fn hard_history() -> Vec<Operation> {
    let store = Store {
        operations: 1_000,
        lost: 200,
        values: 20,
        ..SMALL_STORE
    };
    let mut history = record(store, 1);
    // An unanswered write that would have to take effect twice.
    let value = |text: &str| Some(text.to_owned());
    let read = || Action::Read { result: value("?") };
    let write = |text| Action::Write { value: value(text) };
    let actions = [write("?"), read(), write("0"), read()];
    history.extend(
        actions
            .into_iter()
            .zip(0..)
            .map(|(action, index)| Operation {
                client: 0,
                key: String::new(),
                action,
                start: 100_000 + 2 * index,
                end: (index > 0).then_some(100_001 + 2 * index),
            }),
    );
    history
}

#[test]
fn long_recordings_with_timeouts_take_little_work() {
    let store = Store {
        operations: 3_000,
        lost: 100,
        ..SMALL_STORE
    };
    let check_within_polls = |poll_limit: u32, history: &[Operation]| {
        let mut polls = 0..poll_limit;
        check(Model::Register, history, &mut || polls.next().is_some())
    };
    for seed in 1..=3 {
        let mut history = record(store, seed);
        assert_eq!(
            check_within_polls(10, &history),
            Verdict::Linearizable,
            "seed {seed}"
        );
        let corrupted = corrupt_late_read(&mut history);
        let verdict = check_within_polls(200, &history);
        assert!(
            matches!(verdict, Verdict::NotLinearizable { operation, is_first: true, .. } if operation == corrupted),
            "seed {seed}: {verdict:?}"
        );
    }
}

#[test]
fn an_exhausted_budget_gives_undecided() {
    let mut polls = 0;
    let verdict = check(Model::Register, &hard_history(), &mut || {
        polls += 1;
        polls < 10
    });
    assert_eq!((verdict, polls), (Verdict::Undecided, 10));
}

#[test]
fn a_certain_violation_is_reported_even_if_another_key_is_undecided() {
    let mut history = hard_history();
    let wrong = Operation {
        client: 0,
        key: "another".to_owned(),
        action: Action::Read {
            result: Some("?".to_owned()),
        },
        start: 0,
        end: Some(u64::MAX),
    };
    history.push(wrong);
    let mut polls = 0;
    let verdict = check(Model::Register, &history, &mut || {
        polls += 1;
        polls < 100
    });
    match verdict {
        Verdict::NotLinearizable {
            operation,
            is_first: false,
            ..
        } => assert_eq!(operation, history.len() - 1),
        other => panic!("{other:?}"),
    }
}
