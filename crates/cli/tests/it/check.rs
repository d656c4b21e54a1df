//! `faultline check` finds a small counterexample with a link for broken settings, and none for
//! correct ones.

use crate::common::{Expect, check, json_of};
use serde_json::{Value, json};

fn search(line: &str) -> Value {
    let line = format!("check {line} --budget 30m --format json");
    json_of(&line.split(' ').collect::<Vec<_>>())
}

#[test]
fn broken_settings_have_counterexamples_that_their_links_reproduce() {
    for (line, max_faults) in [
        ("bully --property one_leader --faults partition", 1),
        ("bully --property everyone_agrees --faults partition", 1),
        ("raft --set nodes=3 --property a_leader --faults crash", 2),
        ("quorum --set r=1 --set w=1", 3),
        ("rpc --set semantics=at-least-once --set loss_percent=0", 1),
        (
            "rate-limit --set algorithm=fixed-window --property no_double_burst",
            2,
        ),
        ("kv --set reads=follower", 1),
        ("raft --set left_out=saved-votes --set nodes=3", 12),
    ] {
        let report = search(line);
        assert_eq!(report["found"], 1, "faultline check {line}");
        assert!(
            report["schedule"].as_array().unwrap().len() <= max_faults,
            "{line}: {report}"
        );
        let replayed = json_of(&["replay", report["link"].as_str().unwrap()]);
        let property = report["property"].as_str().unwrap();
        assert_eq!(
            replayed["properties"][property], "violated",
            "{line}: {replayed}"
        );
    }
}

#[test]
fn correct_settings_have_no_counterexample() {
    for system in [
        "bully",
        "bully --property everyone_agrees",
        "quorum",
        "rpc",
        "rate-limit",
        "kv",
        "raft",
        "registry",
        "breaker",
    ] {
        let report = search(&format!("{system} --runs 256"));
        assert_eq!(report["found"], 0, "faultline check {system}: {report}");
        assert_eq!(report["explored"], 256, "{report}");
    }
}

#[test]
fn a_counter_in_memory_is_caught_in_a_few_runs_by_one_crash_of_a_server() {
    let code = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../lessons/32-unique-ids/named.py"
    );
    for seed in ["1", "2", "3"] {
        let set = ["--set=workload=unique-ids", "--set=lasts=4s"];
        let rest = [
            "--code",
            code,
            "--seed",
            seed,
            "--budget=30m",
            "--format=json",
        ];
        let report = json_of(&[&["check", "lab"], &set[..], &rest[..]].concat());
        assert!(report["found_in"].as_u64().unwrap() <= 16, "{report}");
        assert!(report["explored"].as_u64().unwrap() <= 100, "{report}");
        let schedule = report["schedule"].as_array().unwrap();
        assert_eq!(schedule.len(), 2, "{report}");
        let first = schedule[0]["command"].as_str().unwrap();
        assert!(first.starts_with("crash n"), "{report}");
    }
}

#[test]
fn a_program_that_drives_its_own_run_is_checked_under_the_injected_faults() {
    let found = |file: &str| {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/07-capstone");
        let code = format!("--code={folder}/{file}");
        let limits = ["--runs=8", "--budget=30m"];
        json_of(&[&["check", "capstone", &code, "--format=json"], &limits[..]].concat())["found"]
            .take()
    };
    assert_eq!(found("right-abd.py"), 0);
    assert_eq!(found("starter.py"), 1);
}

#[test]
fn a_system_is_searched_with_some_faults() {
    for system in ["service", "registry", "breaker", "capstone", "datacenter"] {
        let report = search(&format!("{system} --runs 1"));
        let mut properties = report["properties"].as_array().unwrap().iter();
        assert!(
            properties.any(|property| property["faults"] != json!([])),
            "{report}"
        );
    }
}

#[test]
fn an_unknown_property_or_fault_is_refused_with_the_allowed_ones() {
    check(
        &["check", "bully", "--property", "peace"],
        Expect::Refused(&["one_leader"]),
    );
    check(
        &["check", "bully", "--faults", "fire"],
        Expect::Refused(&["partition"]),
    );
}

#[test]
fn a_protocol_without_properties_is_refused_with_that_cause() {
    let scratch = crate::scratch::Scratch::new("check-no-properties");
    crate::goals::add_lessons(&scratch);
    for options in ["", "--property peace"] {
        let reply = scratch.call(&format!("check relay {options}"));
        let cause = "has no invariant or liveness property, so there is nothing to violate";
        assert!(reply.code == 2 && reply.err.contains(cause), "{reply:?}");
    }
}

/// A deposed leader need not have entries from later terms, so this run is not a violation.
#[test]
fn a_leader_of_an_old_term_may_lack_what_came_after() {
    let late = ["--at", "823226458ns", "pause 2", "--at", "3.2s", "resume 2"];
    let run = json_of(
        &[
            &["run", "raft", "--seed", "132", "--format", "json"],
            &late[..],
        ]
        .concat(),
    );
    assert_eq!(run["properties"]["leader_completeness"], "open");
}

#[test]
fn a_client_crash_does_not_fail_a_correct_program() {
    let code = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../lessons/36-counter/solution.py"
    );
    let run = json_of(&[
        "run",
        "lab",
        "--code",
        code,
        "--set=workload=g-counter",
        "--format=json",
        "--at",
        "4.8s",
        "crash c2",
        "--at",
        "9s",
        "restart c2",
    ]);
    assert_eq!(run["metrics"]["passed"], 1, "{run}");
}

#[test]
fn a_run_reports_when_a_liveness_deadline_passed() {
    let run = json_of(&[
        "run",
        "sharding",
        "--format=json",
        "--until=20s",
        "--at",
        "0s",
        "loss 100",
    ]);
    let expected = json!({ "state": "violated", "since_ms": 6_000, "within_ms": 5_000 });
    assert_eq!(run["liveness"]["every_key_with_its_owner"], expected);
    assert_eq!(run["properties"]["every_key_with_its_owner"], "violated");
}

#[test]
fn the_help_names_every_type_of_fault() {
    let help = crate::common::stdout(&["check", "--help"]);
    let (_, rest) = help.split_once("The types of fault").unwrap();
    let listed = rest.split("--").next().unwrap();
    for kind in faultline_sim::FaultKind::KNOWN {
        assert!(listed.contains(kind.name()), "{listed}");
    }
}

#[test]
fn a_large_cluster_is_partitioned_by_commands_that_fit() {
    let line = "check gossip --set nodes=250 --faults partition --until 4s --runs 32 --budget 30m \
                --exit-code=false --format json";
    let report = json_of(&line.split(' ').collect::<Vec<_>>());
    assert!(report["explored"].as_u64() >= Some(32), "{report}");
}

#[test]
fn a_counterexample_exits_with_1_unless_that_is_turned_off() {
    let line = "check quorum --set r=1 --set w=1 --budget 30m";
    for (flags, code) in [("", 1), ("--exit-code", 1), ("--exit-code=false", 0)] {
        let words: Vec<_> = line.split(' ').chain(flags.split_whitespace()).collect();
        assert_eq!(crate::common::faultline(&words).status.code(), Some(code));
    }
}
