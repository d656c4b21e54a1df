//! Causal order, the sequencer and its hasty failover in lesson 52.

use serde_json::Value;

use crate::trials::{Trials, violated};

const DELAYED_DEPOSIT: &str = "0s deposit A; 100ms delay A.1 4s; 2s interest B";

const FORGETFUL: &str = "
import protocol

class Replica(protocol.Replica):
    def delivered_keys(self):
        return []
";

fn balances(report: &Value) -> [u64; 2] {
    ["lowest_balance", "highest_balance"].map(|name| report["metrics"][name].as_u64().unwrap())
}

#[test]
fn one_delay_splits_the_balances_unless_there_is_a_sequencer() {
    let trials = Trials::new("total-order", "figure");
    let causal = trials.run("--set order=causal", DELAYED_DEPOSIT);
    assert_eq!(balances(&causal), [1110, 1111]);
    assert_eq!(violated(&causal), ["same_order"]);
    let sequenced = trials.run("", DELAYED_DEPOSIT);
    assert_eq!(balances(&sequenced), [1110, 1110]);
    assert!(violated(&sequenced).is_empty());
}

#[test]
fn commands_wait_for_a_crashed_sequencer_and_keep_their_senders_order() {
    let trials = Trials::new("total-order", "liveness");
    let timeline = "0s crash C; 1s deposit A; 3s interest A";
    let options = "--until 40s";
    assert_eq!(violated(&trials.run(options, timeline)), ["all_delivered"]);
    let timeline = format!("{timeline}; 2500ms restart C");
    assert_eq!(balances(&trials.run(options, &timeline)), [1111, 1111]);
}

#[test]
fn a_duplicated_request_is_numbered_once() {
    let trials = Trials::new("total-order", "duplicate");
    trials.scratch.write("forgetful.py", FORGETFUL);
    let timeline = "0s deposit A; 100ms duplicate A.1";
    assert_eq!(balances(&trials.run("", timeline)), [1100, 1100]);
    let report = trials.run("--code forgetful.py", timeline);
    assert_eq!(violated(&report), ["delivered_once"]);
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_all_but_one_sequencer_with_hold_back_queues() {
    let trials = Trials::new("total-order", "search");
    for flaw in ["order=causal", "order=failover", "hold_back=false"] {
        let found = trials.search(&format!("--set {flaw} --runs 48"));
        assert_eq!(found.as_deref(), Some("same_order"), "{flaw}");
    }
    for seed in faultline_testing::seeds(1, 3) {
        assert_eq!(trials.search(&format!("--runs 24 --seed {seed}")), None);
    }
}
