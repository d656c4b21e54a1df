//! Tests the incremental checker against the batch checker, and bounds its cost.

use faultline_consistency::linearizability::{
    Action, Incremental, Model, Operation, Verdict, check,
};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use crate::linearizability::all_orders::histories;
use crate::linearizability::stores::{Store, corrupt_late_read, hard_history, record};

/// How long a client waits before it abandons an operation.
const TIMEOUT: u64 = 30;

/// The index of the first response that no order explains; an error if that is undecided.
fn outcome(verdict: Verdict) -> Result<Option<usize>, Verdict> {
    match verdict {
        Verdict::Linearizable => Ok(None),
        Verdict::NotLinearizable {
            operation,
            is_first: true,
            ..
        } => Ok(Some(operation)),
        other => Err(other),
    }
}

/// Sorts a history by start time, and feeds it to a new checker event by event.
fn check_incrementally(model: Model, history: &mut [Operation]) -> Incremental {
    history.sort_by_key(|operation| operation.start);
    let mut events = Vec::new();
    for (index, operation) in history.iter().enumerate() {
        events.push((operation.start, false, index));
        events.push((
            operation.end.unwrap_or(operation.start + TIMEOUT),
            true,
            index,
        ));
    }
    events.sort_unstable();
    let mut checker = Incremental::new(model);
    for (_, is_end, index) in events {
        let operation = &history[index];
        match (is_end, operation.end) {
            (false, _) => assert_eq!(checker.begin(&operation.key, &operation.action), index),
            (true, Some(_)) => checker.end(index, &operation.action),
            (true, None) => checker.abandon(index),
        }
    }
    checker
}

proptest! {
    #![proptest_config(Config {
        cases: 20_000,
        rng_seed: RngSeed::Fixed(76),
        failure_persistence: None,
        ..Config::default()
    })]

    #[test]
    fn short_histories_get_the_batch_verdict((model, mut history) in histories()) {
        let found = outcome(check_incrementally(model, &mut history).verdict());
        prop_assert_eq!(found, outcome(check(model, &history, &mut || true)));
    }
}

#[test]
fn recordings_with_timeouts_and_a_corrupted_response_get_the_batch_verdict() {
    let mut linearizable = 0;
    let mut violations = 0;
    let mut undecided = 0;
    for seed in 0..1_500 {
        let rng = &mut Pcg64Mcg::seed_from_u64(seed);
        let store = Store {
            model: [Model::Register, Model::Kv][usize::from(seed % 4 == 0)],
            operations: 30,
            clients: rng.random_range(1..5),
            lost: rng.random_range(0..5),
            values: rng.random_range(0..4),
        };
        let mut history = record(store, seed);
        for operation in &mut history {
            operation.end = operation.end.filter(|_| !rng.random_ratio(1, 15));
        }
        let [changed, other] = [0; 2].map(|_| rng.random_range(0..history.len()));
        history[changed].action = history[other].action.clone();
        let mut second_key = record(Store { lost: 0, ..store }, seed + 1);
        second_key
            .iter_mut()
            .for_each(|operation| operation.key = "y".into());
        history.extend(second_key.into_iter().filter(|_| seed % 3 == 0));
        let Ok(found) = outcome(check_incrementally(store.model, &mut history).verdict()) else {
            undecided += 1;
            continue;
        };
        let expected = outcome(check(store.model, &history, &mut || true));
        assert_eq!(Ok(found), expected, "seed {seed}");
        *if found.is_none() {
            &mut linearizable
        } else {
            &mut violations
        } += 1;
    }
    let counts = [linearizable, violations, undecided];
    assert!(
        linearizable > 300 && violations > 300 && undecided < 150,
        "{counts:?}"
    );
}

const BUSY: Store = Store {
    model: Model::Register,
    operations: 1_000,
    clients: 8,
    lost: 0,
    values: 0,
};

#[test]
fn ten_times_the_history_takes_ten_times_the_work_and_no_more_memory() {
    for store in [BUSY, Store { values: 5, ..BUSY }] {
        let [short, long] = [500, 5_000].map(|operations| {
            let store = Store {
                operations,
                ..store
            };
            check_incrementally(store.model, &mut record(store, 1))
        });
        assert_eq!(long.verdict(), Verdict::Linearizable);
        let work = [short.work(), long.work()];
        assert!(work[1] < 14 * work[0], "{store:?}: {work:?}");
        assert!(long.size_bytes() < 1_000, "{}", long.size_bytes());
    }
}

#[test]
fn timeouts_do_not_slow_down_later_operations() {
    let [short, long] = [500, 5_000].map(|operations| {
        let mut history = record(Store { operations, ..BUSY }, 1);
        // Every fifth operation times out, although it has taken effect.
        history
            .iter_mut()
            .step_by(5)
            .for_each(|operation| operation.end = None);
        let work = check_incrementally(BUSY.model, &mut history).work();
        let corrupted = loop {
            let corrupted = corrupt_late_read(&mut history);
            if history[corrupted].end.is_some() {
                break corrupted;
            }
            history.remove(corrupted);
        };
        let verdict = check_incrementally(BUSY.model, &mut history).verdict();
        assert_eq!(outcome(verdict), Ok(Some(corrupted)));
        work
    });
    assert!(long < 14 * short, "{short} and {long}");
}

#[test]
fn an_unanswered_write_takes_effect_at_any_time_but_only_once() {
    let write = |text: &str| Action::Write {
        value: Some(text.into()),
    };
    let read = |text: &str| Action::Read {
        result: Some(text.into()),
    };
    let mut checker = Incremental::new(Model::Register);
    let lost = checker.begin("x", &write("lost"));
    checker.abandon(lost);
    // The operation has been abandoned, so this response is ignored.
    checker.end(lost, &read("never written"));
    for action in [write("a"), read("lost"), write("b"), read("lost")] {
        assert_eq!(checker.verdict(), Verdict::Linearizable);
        let index = checker.begin("x", &action);
        checker.end(index, &action);
    }
    assert_eq!(outcome(checker.verdict()), Ok(Some(4)));
}

#[test]
fn too_many_orders_leave_a_history_undecided() {
    let mut history = hard_history();
    history
        .retain(|operation| operation.end.is_none() || !(500..100_000).contains(&operation.start));
    let checker = check_incrementally(Model::Register, &mut history);
    assert_eq!(checker.verdict(), Verdict::Undecided);
}
