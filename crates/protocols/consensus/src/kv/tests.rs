//! Linearizability under each way of reading, with and without faults.

use std::sync::Arc;

use faultline_consistency::linearizability::{Action, Operation, Verdict};
use faultline_runtime::Lab;
use faultline_runtime::testing::{
    is_violated, number, play, replay, seek, told, troubles, undecided_history,
};
use faultline_testing::seeds;

use super::{HistoryChecker, Kv};

/// Checks that the incremental checker agrees with the lab's, which sees the whole history at once.
fn expect_verdict(lab: &Lab, is_linearizable: bool) {
    let all = lab.judge(&lab.operations()).unwrap();
    assert_eq!(
        all == Verdict::Linearizable,
        is_linearizable,
        "{all:?}: {}",
        replay(lab)
    );
    assert_eq!(
        number(lab, "linearizable") > 0.0,
        is_linearizable,
        "{}",
        replay(lab)
    );
    assert_eq!(
        is_violated(lab, "linearizable"),
        !is_linearizable,
        "{}",
        replay(lab)
    );
}

#[test]
fn leader_and_log_reads_are_linearizable_under_random_faults() {
    for seed in seeds(200, 5_000) {
        let reads = ["leader", "log"][seed as usize % 2];
        let params = format!("reads={reads} every=300ms keys=2");
        let mut lab = play::<Kv>(&params, "", "0s", seed);
        for (at, text) in troubles(seed, &["1", "2", "3", "Ann", "Bob"], 30) {
            lab.insert(at, &text)
                .unwrap_or_else(|error| panic!("{text}: {error}"));
        }
        seek(&mut lab, "45s");
        expect_verdict(&lab, true);
        assert!(number(&lab, "answered") > 60.0, "{}", replay(&lab));
    }
}

/// The unsafe setting: the nearest replica may lag, and in a partition it cannot catch up.
#[test]
fn follower_reads_can_be_stale() {
    for seed in seeds(50, 500) {
        let lab = play::<Kv>("reads=follower partition=true", "", "30s", seed);
        expect_verdict(&lab, false);
        for reads in ["leader", "log"] {
            let lab = play::<Kv>(&format!("reads={reads} partition=true"), "", "30s", seed);
            expect_verdict(&lab, true);
            // Clients on the minority side time out.
            assert!(number(&lab, "given_up") > 0.0, "{}", replay(&lab));
        }
    }
}

/// Linearizable reads cost a round trip, because the leader must first hear from a majority.
#[test]
fn follower_reads_are_faster() {
    for seed in seeds(20, 200) {
        let read_latency = |reads| {
            number(
                &play::<Kv>(&format!("reads={reads}"), "", "30s", seed),
                "read_ms",
            )
        };
        let [near, leader, log] = ["follower", "leader", "log"].map(read_latency);
        assert!(
            near * 1.5 < leader.min(log),
            "{near} {leader} {log}: seed {seed}"
        );
    }
}

#[test]
fn an_undecided_history_has_no_verdict() {
    let mut history: Vec<_> = undecided_history().into_iter().map(Arc::new).collect();
    let mut checker = HistoryChecker::default();
    checker.observe(&history[..1], 1);
    assert_eq!(
        (checker.is_linearizable(), checker.explained),
        (Some(true), 1)
    );
    checker.observe(&history, 31);
    assert_eq!((checker.is_linearizable(), checker.explained), (None, 1));
    // A correct read of another key leaves the verdict undecided, while an impossible read makes it
    // a violation.
    for (answered, read, expected) in [(32, "", None), (33, "7", Some(false))] {
        history.push(Arc::new(Operation {
            client: 0,
            key: "y".into(),
            action: Action::Read {
                result: Some(read.into()),
            },
            start: answered * 10,
            end: Some(answered * 10 + 1),
        }));
        checker.observe(&history, answered);
        assert_eq!(
            (checker.is_linearizable(), checker.explained),
            (expected, 1)
        );
    }
}

#[test]
fn the_mechanism_shows_a_stale_read_and_the_replica_that_served_it() {
    let lab = play::<Kv>("reads=follower", "4s cut 2>3", "6700ms", 1);
    let view = lab.view();
    let mut nodes = view.cluster.nodes.iter();
    let replica = nodes.find(|node| &*node.name == "3").unwrap();
    assert_eq!(&*replica.caption, "stale");
    let description = view.mechanism.describe().join("\n");
    let expected = format!("Bob read {}, which is a stale read.", replica.state);
    assert!(description.contains(&expected), "{description}");
}

#[test]
fn the_mechanism_never_calls_a_linearizable_read_stale() {
    for reads in ["leader", "log"] {
        let params = format!("reads={reads} partition=true every=300ms keys=2");
        let mut lab = play::<Kv>(&params, "", "0s", 1);
        for at in (0..25_000).step_by(70) {
            seek(&mut lab, &format!("{at}ms"));
            let description = lab.view().mechanism.describe().join("\n");
            assert!(
                !description.contains("stale read"),
                "{description}\n{}",
                replay(&lab)
            );
        }
    }
}

#[test]
fn responses_and_timeouts_are_narrated() {
    let lab = play::<Kv>("latency=150ms every=1500ms reads=follower", "", "4450ms", 1);
    assert_eq!(
        told(&lab, 2),
        ["Bob reads x = 2, which is stale.", "Cem reads x = 3."]
    );
    assert!(told(&lab, 9).contains(&"Ann's write of x = 1 is acknowledged.".into()));
    let lab = play::<Kv>("clients=1", "3500ms partition Ann", "6s", 1);
    assert_eq!(told(&lab, 1), ["Ann times out waiting for a result."]);
}

#[test]
fn the_incremental_checker_blames_the_same_operation_as_a_full_search() {
    for seed in seeds(30, 2_000) {
        let mut lab = play::<Kv>(
            "reads=follower clients=5 every=300ms keys=3",
            "",
            "0s",
            seed,
        );
        for (at, text) in troubles(seed, &["1", "2", "3", "Ann", "Bob"], 20) {
            lab.insert(at, &text).unwrap();
        }
        seek(&mut lab, "25s");
        let expected = match lab.judge_all().unwrap() {
            Verdict::NotLinearizable { operation, .. } => Some(&lab.shared_operations()[operation]),
            _ => None,
        };
        let violation = lab.scene::<Kv>().system.history.violation.as_ref();
        assert_eq!(
            violation.map(|violation| &violation.answer),
            expected,
            "{}",
            replay(&lab)
        );
    }
}

#[test]
fn the_checkers_work_is_linear_in_the_length_of_the_run() {
    // In the partition, every one of Ann's writes stays unanswered for good.
    for commands in ["", "4s partition Ann"] {
        let [short, long] = ["1m", "10m"].map(|until| {
            let lab = play::<Kv>("", commands, until, 1);
            assert_eq!(number(&lab, "explained"), number(&lab, "answered"));
            lab.scene::<Kv>().system.history.checker.work()
        });
        assert!(short > 100 && long < 13 * short, "{short} and {long}");
    }
}
