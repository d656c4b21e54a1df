//! Learners' programs under faults injected from the command line.

use std::path::Path;

use serde_json::Value;

use crate::common::json_of;

const DATACENTER: &str = "datacenter --seed 7";
const REPLICATED: &str = "../../lessons/23-shards/solution.py";
const FIVE_WORKERS: &str = "../../lessons/21-five-workers/solution.py";

/// The metrics of a run with faults such as "1s crash DB1; 2s heal".
fn metrics(run: &str, program: &str, faults: &str) -> Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(program);
    let mut args = vec!["run", "--format", "json"];
    args.extend(run.split(' '));
    if !program.is_empty() {
        args.extend(["--code", path.to_str().unwrap()]);
    }
    for (at, fault) in faults.split("; ").filter_map(|entry| entry.split_once(' ')) {
        args.extend(["--at", at, fault]);
    }
    json_of(&args)["metrics"].take()
}

#[test]
fn a_redundant_design_survives_any_way_of_losing_a_machine() {
    for (faults, min_ok) in [
        ("1ms crash DB2", 810),
        ("1s crash DB1", 810),
        ("1s pause DB1", 810),
        ("1s partition DB1", 810),
        ("1s cut DB2>W1", 810),
        ("1s restart DB1 --empty; 5s crash DB2", 810),
        ("1s crash W2", 805),
        ("1s pause W2", 805),
        ("1s crash LB1; 1s restart LB1; 5s crash W2", 805),
    ] {
        let found = metrics(DATACENTER, REPLICATED, faults);
        assert_eq!(found["overflowed"], 0, "{faults}");
        assert!(
            found["requests_ok"].as_u64() >= Some(min_ok),
            "{faults}: {found}"
        );
    }
}

#[test]
fn a_balancer_takes_up_to_100_workers_and_keeps_them_across_a_restart() {
    assert_eq!(
        metrics("datacenter", "tests/failover/65-workers.star", "")["max_rate"],
        20.0
    );
    for faults in ["", "1s crash LB1; 1s restart LB1"] {
        let run = "datacenter --set requests=50 --until 8s";
        let found = metrics(run, "tests/failover/100-workers.star", faults);
        assert_eq!(found["requests_ok"], 50);
        assert!(
            found["node.W1.busy_percent"].as_f64() > Some(30.0),
            "{found}"
        );
    }
}

#[test]
fn a_design_with_a_dead_machine_has_no_throughput() {
    let search = format!("{DATACENTER} --set rate=10000");
    assert_eq!(
        metrics(&search, FIVE_WORKERS, "1s crash LB1")["max_rate"],
        0.0
    );
    let failing = format!("{search} --until 200s --set fails_every=10s");
    assert_eq!(
        metrics(&failing, "tests/failover/dead-worker.star", "")["max_rate"],
        0.0
    );
}

#[test]
fn a_healed_link_keeps_no_earlier_loss() {
    let faults = "100ms loss 12; 150ms cut n1>c1; 200ms heal; 250ms loss 0";
    assert_eq!(metrics("lab", "", faults)["messages_lost"], 0);
}

#[test]
fn a_broadcast_does_not_cross_the_only_link_once_it_is_cut() {
    let run = "lab --set workload=broadcast --set cables=line --set lasts=2s";
    let values_seen = |faults| {
        let found = metrics(run, "../../lessons/33-broadcast/solution.py", faults);
        ["state.n1:seen", "state.n3:seen", "state.n5:seen"]
            .map(|name| found[name].as_f64().unwrap())
    };
    let [all, ..] = values_seen("");
    let [n1, n3, n5] = values_seen("0s cut n2>n3");
    assert_eq!(n1, all);
    assert_eq!(n3, n5);
    assert!(n5 < all);
}

#[test]
fn a_fault_hits_the_named_machine_whatever_order_the_program_created_them_in() {
    let found = metrics(DATACENTER, REPLICATED, "1ms crash W1");
    let busy = |name: &str| found[format!("node.{name}.busy_percent")].as_f64().unwrap();
    assert!(busy("W1") < 1.0 && busy("DB2") > 10.0, "{found}");
}
