//! The audits of lesson 53, with and without markers.

use crate::trials::{Trials, violated};

const NO_WORKLOAD: &str = "--set auto=false";
const LATE_PAYMENT: &str = "0s pay A B 10; 0s audit Auditor; 100ms delay A.1 5s";

#[test]
fn an_audit_without_markers_misses_coins_or_counts_them_twice() {
    let trials = Trials::new("snapshots", "asking");
    let options = format!("{NO_WORKLOAD} --set markers=false");
    let missed = trials.run(&options, LATE_PAYMENT);
    assert_eq!(missed["metrics"]["coins_found"], 290);
    assert_eq!(violated(&missed), ["coins_conserved"]);
    let late_request = "0s audit Auditor; 100ms delay Auditor.2 5s; 2s pay A B 10";
    let doubled = trials.run(&options, late_request);
    assert_eq!(doubled["metrics"]["coins_found"], 310);
    assert_eq!(violated(&doubled), ["coins_conserved", "consistent_cut"]);
}

#[test]
fn markers_catch_a_late_payment_only_on_fifo_channels() {
    let trials = Trials::new("snapshots", "fifo");
    for (fifo, in_flight) in [(true, 10), (false, 0)] {
        let report = trials.run(&format!("{NO_WORKLOAD} --set fifo={fifo}"), LATE_PAYMENT);
        assert_eq!(report["metrics"]["coins_in_channels"], in_flight);
        assert_eq!(report["metrics"]["coins_found"], 290 + in_flight);
    }
}

#[test]
fn a_snapshot_takes_six_markers_whoever_starts_it() {
    let trials = Trials::new("snapshots", "figure");
    for start in ["A", "C", "all"] {
        let report = trials.run(NO_WORKLOAD, &format!("0s audit Auditor {start}"));
        assert_eq!(report["metrics"]["markers_sent"], 6, "{start}");
        assert_eq!(report["metrics"]["coins_found"], 300, "{start}");
    }
}

#[test]
fn a_lost_marker_leaves_the_audit_unfinished() {
    let trials = Trials::new("snapshots", "liveness");
    let report = trials.run(NO_WORKLOAD, "0s cut A>C; 0s audit Auditor; 4s heal");
    assert_eq!(violated(&report), ["audits_finish"]);
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_an_audit_that_lacks_markers_or_fifo() {
    let trials = Trials::new("snapshots", "search");
    for flaw in ["markers=false", "fifo=false"] {
        let found = trials.search(&format!("--set {flaw} --runs 48"));
        assert_eq!(found.as_deref(), Some("coins_conserved"), "{flaw}");
    }
    for seed in faultline_testing::seeds(1, 3) {
        assert_eq!(trials.search(&format!("--runs 16 --seed {seed}")), None);
    }
}
