//! The linearizability check on real runs.

use faultline_consistency::linearizability::Verdict;
use faultline_systems::testing::{replay, undecided_history};
use faultline_systems::{Lab, Values, find};

fn run(system: &str, set: &[(&str, &str)]) -> Lab {
    let info = find(system).unwrap();
    let values = Values::parse(info.params, set).unwrap();
    let mut lab = (info.start)(&values, 1);
    lab.seek(faultline_sim::Time::from_secs(20), 1_000_000);
    lab
}

#[test]
fn every_store_is_checked_with_its_own_kind_of_keys() {
    let stale_settings = [("scenario", "stale"), ("r", "1"), ("w", "1")];
    for (system, set, is_linearizable) in [
        ("raft", &[][..], true),
        ("quorum", &stale_settings[..1], true),
        ("quorum", &stale_settings, false),
    ] {
        let lab = run(system, set);
        let verdict = lab.judge(&lab.operations()).unwrap();
        let found = verdict == Verdict::Linearizable;
        assert_eq!(found, is_linearizable, "{verdict:?}: {}", replay(&lab));
    }
    assert_eq!(run("gossip", &[]).judge(&[]), None);
}

#[test]
fn a_search_that_takes_too_long_ends_undecided() {
    let verdict = run("quorum", &[]).judge(&undecided_history());
    assert_eq!(verdict, Some(Verdict::Undecided));
}
