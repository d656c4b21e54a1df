//! Time to elect against timeout randomness, as in section 9.3 and figure 16 of the Raft paper.
//!
//! As in the paper, five nodes have a broadcast time of 15 ms and a timeout of at least 150 ms, and
//! the leader crashes anywhere in its heartbeat interval of 75 ms. Unlike in the paper, all logs
//! are equally long, so every follower can win. The paper's median of 287 ms with 5 ms of
//! randomness is not reproduced: here that takes over a second.

use faultline_runtime::testing::{number, play, seek};

use super::Raft;

const PAPER_SETTINGS: &str =
    "election_timeout=150ms heartbeat_every=75ms write_every=60s pre_vote=false check_quorum=false";

/// The times without a leader in milliseconds, ascending. A trial is given up after 10 s.
fn downtimes(random_ms: f64, trials: u64) -> Vec<f64> {
    let params = format!("{PAPER_SETTINGS} timeout_randomness={}", random_ms / 1.5);
    let trial = |seed| {
        let crash = 300 + seed * 75 / trials;
        let commands = format!("0s latency 7-8ms; {crash}ms crash 2");
        let mut lab = play::<Raft>(&params, &commands, "1s", seed);
        if number(&lab, "leader") == 0.0 {
            seek(&mut lab, "10500ms");
        }
        number(&lab, "election_ms")
    };
    let mut all: Vec<f64> = (1..=trials).map(trial).collect();
    all.sort_by(f64::total_cmp);
    all
}

#[test]
fn without_randomness_every_election_takes_over_ten_seconds() {
    assert!(downtimes(0.0, 10)[0] > 10_000.0);
}

#[test]
fn each_increase_up_to_fifty_milliseconds_at_least_halves_the_median() {
    let medians = [5.0, 10.0, 50.0].map(|random| downtimes(random, 41)[20]);
    let mut before = 10_000.0;
    for median in medians {
        assert!(median < before / 2.0, "{medians:?}");
        before = median;
    }
}

#[test]
fn with_fifty_milliseconds_nearly_all_trials_are_within_the_papers_range() {
    let all = downtimes(50.0, 100);
    // In the paper, the minimum downtime is half a timeout, and the worst case is 513 ms.
    assert!(all[0] > 75.0 && all[94] < 513.0, "{all:?}");
}

#[test]
fn with_much_randomness_the_first_of_four_timeouts_decides() {
    let mean = downtimes(600.0, 200).iter().sum::<f64>() / 200.0;
    // The smallest of four random timeouts averages a fifth of their range. The last heartbeat was
    // sent half an interval before the crash. That heartbeat, the vote request and the vote each
    // take 7.5 ms.
    let expected = 150.0 + 600.0 / 5.0 - 37.5 + 3.0 * 7.5;
    assert!((mean - expected).abs() < 20.0, "{mean}");
}
