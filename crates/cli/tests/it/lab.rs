//! The lab's verdicts on right and wrong programs, from the command line.

use std::path::Path;

use serde_json::Value;

use crate::common::{json_of, stdout};

/// A run of the lab with parameters such as "nodes=5 rate=2" and faults such as "1s crash n1; 2s
/// heal". `program` is a lesson's file, or one in `tests/lab`.
fn run(program: &str, set: &str, faults: &str) -> Value {
    let folder = if program.contains('/') {
        "../../lessons"
    } else {
        "tests/lab"
    };
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let path = root.join(folder).join(program);
    let mut args = vec!["run", "lab", "--format=json", "--code"];
    args.push(path.to_str().unwrap());
    args.extend(set.split(' ').flat_map(|pair| ["--set", pair]));
    for (at, fault) in faults.split("; ").filter_map(|entry| entry.split_once(' ')) {
        args.extend(["--at", at, fault]);
    }
    json_of(&args)
}

#[track_caller]
fn passes(program: &str, set: &str, faults: &str) -> Value {
    let metrics = run(program, set, faults)["metrics"].take();
    assert_eq!(metrics["passed"], 1, "{metrics}");
    metrics
}

#[test]
fn invented_values_and_counts_violate_safety() {
    for (workload, reason) in [
        ("broadcast", "nobody had broadcast"),
        ("g-counter", "at most"),
    ] {
        let run = run("invents.py", &format!("workload={workload} lasts=2s"), "");
        assert_eq!(run["properties"]["right"], "violated");
        assert!(
            run["metrics"]["reason"].to_string().contains(reason),
            "{run}"
        );
    }
}

#[test]
fn a_missing_value_fails_the_run() {
    let set = "workload=broadcast cables=line trouble=partition lasts=3s";
    let run = run("34-cut-cable/starter.py", set, "");
    assert_eq!(run["metrics"]["passed"], 0);
    assert_eq!(run["properties"]["right"], "violated");
}

#[test]
fn a_lasting_fault_does_not_fail_a_run_that_has_converged() {
    let set = "workload=broadcast lasts=2s";
    passes("33-broadcast/pass-on.py", set, "0s cut n2>n5");
}

#[test]
fn the_references_survive_duplication_and_partitions() {
    for (program, set) in [
        ("35-few-messages/solution.py", "workload=broadcast"),
        ("36-counter/solution.py", "workload=g-counter"),
    ] {
        let set = format!("{set} trouble=partition lasts=4s");
        passes(program, &set, "0s duplication 30");
    }
}

#[test]
fn a_busy_hub_is_not_a_storm() {
    let set = "workload=broadcast nodes=25 rate=100 lasts=2s";
    passes("hub.py", set, "");
}

#[test]
fn broadcast_latency_is_measured_even_if_no_read_misses_a_value() {
    let set = "workload=broadcast lasts=2s";
    let metrics = passes("hub.py", set, "0s latency 10-10ms");
    assert_eq!(metrics["latency_ms_p50"], 20.0);
    assert_eq!(metrics["spread_ms_max"], 20.0);
}

#[test]
fn ids_may_be_larger_than_64_bits() {
    passes("large-ids.py", "workload=unique-ids lasts=2s", "");
}

#[test]
fn an_unfinished_workload_says_how_long_it_needs() {
    let run = |until| json_of(&["run", "lab", "--format=json", "--set=lasts=30s", until]);
    let reason = run("--until=20s")["metrics"]["reason"].to_string();
    assert!(reason.contains("--until 33s"), "{reason}");
    assert_eq!(run("--until=33s")["metrics"]["passed"], 1);
}

#[test]
fn a_field_that_maelstrom_would_reject_passes_with_a_note() {
    let code = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/lab/extra-field.py");
    let text = stdout(&[
        "run",
        "lab",
        "--set=lasts=1s",
        "--code",
        code.to_str().unwrap(),
    ]);
    let note = "note: Maelstrom would reject the extra field by in echo_ok.\npassed";
    assert!(text.contains(note), "{text}");
}

#[test]
fn requests_after_the_workload_count_towards_the_verdict() {
    let program = "40-own-store/starter.py";
    let set = "workload=lin-kv rate=1 lasts=1s";
    passes(program, set, "5s ask c1 n1 write x 7; 6s ask c2 n1 read x");
    let stale = run(program, set, "5s ask c1 n1 write x 7; 6s ask c2 n2 read x");
    assert_eq!(stale["linearizable"], false, "{stale}");
    assert_eq!(stale["metrics"]["passed"], 0, "{stale}");
    assert_eq!(stale["properties"]["right"], "violated", "{stale}");
    assert_eq!(stale["properties"]["passed"], "violated", "{stale}");
}

#[test]
fn faults_after_the_final_reads_do_not_excuse_them() {
    for (program, workload) in [
        ("33-broadcast/starter.py", "broadcast"),
        ("36-counter/starter.py", "g-counter"),
    ] {
        let set = format!("workload={workload} nodes=2 lasts=2s");
        let fault_free = run(program, &set, "");
        let crashed = run(program, &set, "10s crash n1; 10s crash n2");
        assert_eq!(crashed["metrics"]["passed"], 0, "{crashed}");
        assert_eq!(
            crashed["metrics"]["reason"],
            fault_free["metrics"]["reason"]
        );
        assert_eq!(crashed["properties"], fault_free["properties"]);
    }
}

#[test]
fn the_picture_tells_a_pause_from_a_crash() {
    let scratch = crate::scratch::Scratch::new("lab-outages");
    scratch.write("idle.py", "def on_message(node, message): pass");
    for (fault, present, absent) in [
        ("pause n1", "n1 paused", "n1 down"),
        ("crash n1", "n1 down", "paused"),
    ] {
        let args = [
            "run",
            "lab",
            "--code=idle.py",
            "--until=5s",
            "--format=svg",
            "--at",
            "1s",
            fault,
        ];
        let picture = crate::scratch::call(&scratch.0, &args, b"").out;
        assert!(
            picture.contains(present) && !picture.contains(absent),
            "{picture}"
        );
    }
}
