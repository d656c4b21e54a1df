//! Schedules that once exposed a bug in the built-in Raft or in lesson 40's.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use crate::common::json_of;

#[derive(Deserialize)]
struct Case {
    name: String,
    args: Vec<String>,
    /// Values by their path in the output, such as `metrics.leaders`.
    expect: BTreeMap<String, Value>,
}

fn locate_program(arg: &str) -> String {
    let root = env!("CARGO_MANIFEST_DIR");
    match arg {
        _ if arg.starts_with("lessons/") => format!("{root}/../../{arg}"),
        _ if arg.ends_with(".star") => format!("{root}/tests/raft/{arg}"),
        _ => arg.into(),
    }
}

#[test]
fn recorded_schedules_give_the_right_result() {
    let cases: Vec<Case> = serde_json::from_str(include_str!("../raft/cases.json")).unwrap();
    assert!(!cases.is_empty());
    for Case { name, args, expect } in cases {
        let args: Vec<_> = args.iter().map(|arg| locate_program(arg)).collect();
        let run = json_of(&args.iter().map(String::as_str).collect::<Vec<_>>());
        for (path, value) in expect {
            let found = path.split('.').fold(&run, |object, key| &object[key]);
            assert_eq!(*found, value, "{name}: {path} in {run}");
        }
    }
}

#[test]
fn the_reference_applies_a_duplicated_request_once() {
    let code = locate_program("lessons/40-own-store/solution.py");
    let run = json_of(&[
        "run",
        "lab",
        "--set=workload=lin-kv",
        "--set=lasts=5s",
        "--until=7s",
        "--format=json",
        "--code",
        &code,
        "--at",
        "0s",
        "duplication 50",
    ]);
    assert_eq!(run["linearizability"], "linearizable", "{run}");
    assert_eq!(run["properties"]["passed"], "held", "{run}");
}
