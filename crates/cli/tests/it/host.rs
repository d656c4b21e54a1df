//! The systems `lab` and `maelstrom` share the code that hosts a program. Tests that each still
//! gives its own runs and verdicts.

use serde_json::Value;

use crate::common::{Expect, check, faultline, json_of};

/// Fingerprints and metrics recorded when the two systems had separate code. They must not change,
/// because links depend on the fingerprints, and scripts on the metrics.
const PINNED: &str = include_str!("../lab/verdicts.jsonl");

fn path(file: &str) -> String {
    format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn programs_keep_their_fingerprints_and_verdicts_under_faults() {
    for line in PINNED.lines() {
        let case: Value = serde_json::from_str(line).unwrap();
        let text = |name: &str| case[name].as_str().unwrap();
        let code = path(text("code"));
        let mut args = vec!["run", text("system"), "--code", &code];
        args.extend(["--format=json", "--until=16s", "--set=lasts=5s"]);
        args.extend(text("set").split(' ').flat_map(|pair| ["--set", pair]));
        for (at, command) in text("at")
            .split("; ")
            .filter_map(|entry| entry.split_once(' '))
        {
            args.extend(["--at", at, command]);
        }
        let run = json_of(&args);
        assert_eq!(run["fingerprint"], case["fingerprint"], "{args:?}");
        for (name, value) in case["metrics"].as_object().unwrap() {
            assert_eq!(run["metrics"][name], *value, "{name}: {args:?}");
        }
    }
}

/// The system in which a program passes `run lab`, and the note on standard error about that.
fn passes_in(program: &str, setting: &str) -> (String, String) {
    let code = path(&format!("crates/cli/tests/lab/{program}"));
    let output = faultline(&[
        "run",
        "lab",
        "--format=json",
        "--code",
        &code,
        "--set",
        setting,
    ]);
    let run: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(run["metrics"]["passed"], 1, "{run}");
    let note = String::from_utf8(output.stderr).unwrap();
    (run["system"].as_str().unwrap().into(), note)
}

#[test]
fn a_comment_that_names_a_service_changes_nothing() {
    let (system, note) = passes_in("echo-comment.py", "workload=echo");
    assert_eq!((&*system, &*note), ("lab", ""));
}

#[test]
fn a_program_that_calls_a_service_gets_one() {
    for (setting, expected, is_announced) in [
        ("workload=echo", "maelstrom", true),
        ("availability=total", "maelstrom", false),
        ("cables=line", "lab", true),
        ("nodes=10", "lab", true),
        ("services=true", "lab", false),
    ] {
        let (system, note) = passes_in("computed-service.py", setting);
        assert_eq!(system, expected, "{setting}");
        assert_eq!(note.contains("calls a service"), is_announced, "{setting}");
    }
    let code = path("crates/cli/tests/lab/computed-service.py");
    check(
        &["run", "lab", "--code", &code, "--set=services=false"],
        Expect::Refused(&["set the parameter services to true"]),
    );
    check(
        &[
            "run",
            "lab",
            "--code",
            &code,
            "--set=services=true",
            "--set=trouble=partition",
        ],
        Expect::Text(&["\npassed"]),
    );
}

#[test]
fn a_misspelt_workload_stays_in_the_lab() {
    check(
        &["run", "lab", "--set=workload=kafak"],
        Expect::Refused(&["kafak", "none"]),
    );
}
