//! The linearizability check on real runs.

use faultline_linearizability::{Action, Operation, Verdict};
use faultline_systems::testing::replay;
use faultline_systems::{Lab, Values, find};

fn run(system: &str, set: &[(&str, &str)]) -> Lab {
    let info = find(system).unwrap();
    let values = Values::parse(info.params, set).unwrap();
    let mut lab = (info.start)(&values, 1);
    lab.seek(faultline_sim::Time::from_secs(20), 1_000_000);
    lab
}

#[test]
fn every_store_is_judged_by_its_own_kind_of_keys() {
    let unlucky = [("scenario", "stale"), ("r", "1"), ("w", "1")];
    for (system, set, fits) in [
        ("raft", &[][..], true),
        ("quorum", &unlucky[..1], true),
        ("quorum", &unlucky, false),
    ] {
        let lab = run(system, set);
        let verdict = lab.judge(&lab.operations()).unwrap();
        let found = verdict == Verdict::Linearizable;
        assert_eq!(found, fits, "{verdict:?}: {}", replay(&lab));
    }
    assert_eq!(run("gossip", &[]).judge(&[]), None);
}

#[test]
fn a_search_that_takes_too_long_ends_undecided() {
    // Any of these may have taken effect, at any time; and nobody wrote what is read at last.
    let value = |number: u64| Some(number.to_string());
    let operation = |action, start, end| Operation {
        client: 0,
        key: "x".into(),
        action,
        start,
        end,
    };
    let cas = |pair: u64| Action::Cas {
        expected: value(pair / 8),
        new: value(pair % 8),
        changed: false,
    };
    let mut history = vec![operation(Action::Write { value: value(0) }, 0, Some(1))];
    history.extend((0..64).map(|pair| operation(cas(pair), 2, None)));
    history.extend((1..=30).map(|i| {
        let result = value(if i == 30 { 9 } else { i * 3 % 8 });
        operation(Action::Read { result }, i * 2 + 1, Some(i * 2 + 2))
    }));
    let verdict = run("quorum", &[]).judge(&history);
    assert_eq!(verdict, Some(Verdict::Undecided));
}
