//! Schedules that once exposed a bug in the built-in Raft or in lesson 40's.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use crate::common::{faultline, json_of};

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

/// A run of one of lesson 40's stores, with these commands and a single random request at 0.5 s.
fn store_run(program: &str, commands: &[(&str, &str)]) -> Value {
    let code = locate_program(&format!("lessons/40-own-store/{program}"));
    let mut args = vec!["run", "lab", "--code", &code, "--format=json", "--until=4s"];
    args.extend(["--set=workload=lin-kv", "--set=rate=1", "--set=lasts=1s"]);
    args.extend(commands.iter().flat_map(|&(at, text)| ["--at", at, text]));
    json_of(&args)
}

#[test]
fn scripted_requests_are_part_of_the_history() {
    let read_at = |server| {
        let read = format!("ask c2 {server} read x");
        let run = store_run(
            "starter.py",
            &[("1s", "ask c1 n3 write x 7"), ("2s", &read)],
        );
        run["linearizability"] == "linearizable"
    };
    assert!(read_at("n3"));
    assert!(!read_at("n2"));
}

#[test]
fn peer_duplication_spares_the_clients() {
    let received = |program, commands: &[_]| {
        let run = store_run(program, commands);
        let count = |name: &str| run["metrics"][name].as_f64().unwrap();
        count("messages_received") / count("messages_sent")
    };
    let duplication = [("0s", "peer-duplication 100")];
    assert!(received("solution.py", &duplication) > 1.5);
    assert!(received("starter.py", &duplication) <= 1.0);
}

/// Neither program has the lesson's attributes or messages, and their followers refuse requests.
/// The last exercise must still pass the right one and fail the wrong one.
#[test]
#[ignore = "long; --full runs it"]
fn the_last_stage_judges_only_what_clients_see() {
    let [right, wrong] = ["40-right-timer.star", "40-wrong-length-only.star"].map(locate_program);
    let lessons = format!("--lessons={}", locate_program("lessons/"));
    let output = faultline(&[
        "grade",
        "40-own-store",
        &right,
        &wrong,
        "--seed=3",
        &lessons,
    ]);
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("40-right-timer.star: passed"), "{text}");
    assert!(text.contains("40-wrong-length-only.star: failed"), "{text}");
    assert!(text.contains("Longer, older log"), "{text}");
}
