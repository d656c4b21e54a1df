//! The guarantees that each design of lesson 51 gives a client.

use crate::trials::{Trials, violated};

const REPLICAS: [&str; 3] = ["R1", "R2", "R3"];

fn options_without_workload(design: &str) -> String {
    format!("--set posts=0 --set lag=3s --set latency=100ms --set design={design}")
}

#[test]
fn an_immediate_read_misses_the_write_at_two_replicas_in_three() {
    let trials = Trials::new("sessions", "figure");
    for (design, metric) in [("any", "missed_own"), ("causal", "postponed")] {
        let counts = REPLICAS.map(|replica| {
            let timeline = format!("0s post Alice Hi R2; 0s refresh Alice {replica}");
            let report = trials.run(&options_without_workload(design), &timeline);
            assert_eq!(report["metrics"]["reads"], 1);
            report["metrics"][metric].clone()
        });
        assert_eq!(counts, [1, 0, 1], "{design}");
    }
}

#[test]
fn sticky_routing_works_until_the_replica_crashes() {
    let trials = Trials::new("sessions", "sticky");
    let timeline = "0s post Alice Hi; 0s refresh Alice; 2s refresh Alice";
    assert!(violated(&trials.run(&options_without_workload("sticky"), timeline)).is_empty());
    let timeline = format!("{timeline}; 1s crash R1");
    let report = trials.run(&options_without_workload("sticky"), &timeline);
    assert_eq!(violated(&report), ["monotonic_reads", "read_your_writes"]);
}

#[test]
fn tokens_alone_show_another_reader_an_effect_without_its_cause() {
    let trials = Trials::new("sessions", "causes");
    let timeline = "0s post Alice One R1; 0s post Alice Two R2; 1s refresh Bob R2";
    assert_eq!(
        violated(&trials.run(&options_without_workload("tokens"), timeline)),
        ["causes_included"]
    );
    assert!(violated(&trials.run(&options_without_workload("causal"), timeline)).is_empty());
}

#[test]
fn a_read_waits_for_as_long_as_the_only_copy_is_down() {
    let trials = Trials::new("sessions", "liveness");
    let options = format!("{} --until 60s", options_without_workload("causal"));
    let timeline = "0s post Alice Hi R1; 1s crash R1; 2s refresh Alice";
    assert_eq!(
        violated(&trials.run(&options, timeline)),
        ["posts_spread", "reads_answered"]
    );
    let timeline = format!("{timeline}; 20s restart R1");
    assert!(violated(&trials.run(&options, &timeline)).is_empty());
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_the_naive_design_but_not_the_causal_one() {
    let trials = Trials::new("sessions", "search");
    assert!(trials.search("--set design=any --runs 16").is_some());
    for seed in faultline_testing::seeds(1, 3) {
        assert_eq!(trials.search(&format!("--runs 16 --seed {seed}")), None);
    }
}
