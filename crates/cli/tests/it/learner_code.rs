//! Runs with a learner's program.

use std::fs;
use std::path::PathBuf;

use crate::common::{Expect, check, command, faultline, json_of};
use serde_json::{Value, json};

const FNV: &str = "\
def hash(key):
    h = 2166136261
    for letter in key:
        h = ((h ^ ord(letter)) * 16777619) & 0xFFFFFFFF
    return h
";

/// Puts a program into a file of its own.
fn program(name: &str, text: &str) -> String {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("programs");
    fs::create_dir_all(&folder).unwrap();
    let path = folder.join(name);
    fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

/// FNV-1a with 32 bits, computed independently of the engine.
fn fnv_1a(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}

#[test]
fn a_programs_hash_places_the_keys_and_is_measured() {
    let file = program("judged.star", FNV);
    let run = |strategy: &str| {
        let set = format!("strategy={strategy}");
        json_of(&[
            "run", "sharding", "--set", &set, "--code", &file, "--format", "json",
        ])
    };
    let modulo = run("modulo");
    let moved = (0..1_000).filter(|key| {
        let hash = fnv_1a(&format!("key_{key}"));
        hash % 3 != hash % 4
    });
    assert_eq!(modulo["metrics"]["keys_moved"], json!(moved.count()));
    let ring = run("ring");
    for name in [
        "load_max_over_mean",
        "chi_square",
        "avalanche",
        "hash_steps",
    ] {
        assert!(
            ring["metrics"][name].as_f64().unwrap() > 0.0,
            "{name}: {ring}"
        );
    }
}

#[test]
fn a_run_with_a_program_replays_from_its_link() {
    let file = program("linked.star", FNV);
    let args = ["run", "sharding", "--code", &file, "--at", "2s", "add"];
    let original = json_of(&[&args[..], &["--format", "json"]].concat());
    let link = faultline(&[&args[..], &["--link"]].concat());
    let link = String::from_utf8(link.stdout).unwrap();
    let replayed = json_of(&["replay", link.trim()]);
    assert_eq!(original["fingerprint"], replayed["fingerprint"]);
    assert_eq!(original["metrics"], replayed["metrics"]);
}

#[test]
fn a_custom_policy_has_the_same_metrics_as_a_built_in_one() {
    let file = program(
        "least.star",
        "def pick(request, workers):\n    return min(workers, key=lambda one: one.active)\n",
    );
    let run =
        |options: &[&str]| json_of(&[&["run", "service", "--format", "json"], options].concat());
    let custom = run(&["--set", "policy=custom", "--code", &file]);
    let other = run(&["--set", "policy=least-connections"]);
    let names = |value: &Value| {
        let metrics = value["metrics"].as_object().unwrap();
        metrics.keys().cloned().collect::<Vec<_>>()
    };
    assert_eq!(names(&custom), names(&other));
    assert_eq!(custom["metrics"]["timeouts"], json!(0));
    // Each seed has a recording of its own.
    let seeds = run(&["--set", "policy=custom", "--code", &file, "--seeds", "1..3"]);
    assert!(seeds.to_string().contains("latency_ms_p95"), "{seeds}");
}

#[test]
fn a_program_that_is_never_called_is_noted() {
    let file = program(
        "unasked.star",
        "def pick(request, workers): return workers[0]\n",
    );
    let output = faultline(&[
        "run",
        "service",
        "--set=policy=round-robin",
        "--code",
        &file,
    ]);
    let error_text = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{error_text}");
    let note = "note: the run never called the program; use --set policy=custom";
    assert_eq!(error_text.trim(), note);
}

#[test]
fn a_program_is_selected_unless_something_else_was_chosen() {
    for (system, param, text) in [
        (
            "service",
            "policy",
            "def pick(request, workers): return workers[0]\n",
        ),
        (
            "rate-limit",
            "algorithm",
            "def allow(client, now): return False\n",
        ),
    ] {
        let file = program(&format!("selected-{system}.py"), text);
        let args = ["run", system, "--code", &file, "--format=json"];
        let implied = json_of(&args);
        assert_eq!(implied["params"][param], "custom");
        assert_eq!(
            implied,
            json_of(&[&args[..], &["--set", &format!("{param}=custom")]].concat())
        );
        assert_eq!(faultline(&args).stderr, b"");
    }
}

#[test]
fn check_selects_the_program_too() {
    let file = program("checked.py", "def pick(request, workers): return 1 / 0\n");
    check(
        &["check", "service", "--code", &file, "--runs=1"],
        Expect::Refused(&["checked.py:1:", "ZeroDivisionError"]),
    );
}

#[test]
fn the_time_limit_names_the_program_and_what_to_do() {
    let file = program("timed.py", "def hash(key):\n    return sum(range(1000))\n");
    for (limit, args, expected_text) in [
        (
            "0s",
            &["crdts"][..],
            "error: protocol.py: this run reached the time limit. Try a shorter run",
        ),
        ("0s", &["sharding", "--code", &file], "error: timed.py:"),
        ("soon", &["crdts"], "error: FAULTLINE_TIME_LIMIT: "),
    ] {
        let mut command = command();
        let output = command
            .env("FAULTLINE_TIME_LIMIT", limit)
            .arg("run")
            .args(args)
            .output()
            .unwrap();
        let error_text = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(2), "{error_text}");
        assert!(
            error_text.starts_with(expected_text) && error_text.contains("FAULTLINE_TIME_LIMIT"),
            "{error_text}"
        );
    }
}

#[test]
fn a_programs_error_is_reported_with_its_position() {
    let refused = |name: &str, text: &str, expected_text: &str| {
        let file = program(name, text);
        check(
            &["run", "sharding", "--code", &file],
            Expect::Refused(&[name, expected_text]),
        );
    };
    refused(
        "wrong.star",
        "def hash(key):\n    return key.nosuch\n",
        ":2:12: AttributeError: 'str' object has no attribute 'nosuch'",
    );
    refused(
        "minus.star",
        "def hash(key):\n    return -1\n",
        ":2:12: hash must return a whole number",
    );
    refused(
        "none.star",
        "def hush(key):\n    return 1\n",
        "def hash(key):",
    );
    refused("open.star", "def hash(key:\n    return 1\n", "open.star:");
    refused("empty.star", " \n", "empty");
    check(
        &["run", "gossip", "--code", &program("gossip.star", FNV)],
        Expect::Refused(&["gossip does not accept a program"]),
    );
    check(
        &["run", "service", "--set", "policy=custom"],
        Expect::Refused(&["policy=custom needs a program that defines pick(request, workers)"]),
    );
    check(
        &[
            "run",
            "service",
            "--set",
            "policy=custom",
            "--code",
            &program("hash.star", FNV),
        ],
        Expect::Refused(&["def pick(request, workers):"]),
    );
}

#[test]
fn an_endless_program_ends_at_a_counted_limit() {
    for (name, text, expected_text) in [
        (
            "loop.star",
            "def hash(key):\n    for i in range(1000000000000):\n        pass\n",
            ":2:5: this takes too many steps",
        ),
        (
            "loops.star",
            "def hash(key):\n    for i in range(1000000):\n        for j in range(1000000):\n            \
             pass\n    return 1\n",
            ":3:9: this takes too many steps",
        ),
        (
            "large.star",
            "def hash(key):\n    return len(\"a\" * 1000000000)\n",
            ":2:16: this string would be too long",
        ),
    ] {
        let file = program(name, text);
        check(
            &["run", "sharding", "--code", &file],
            Expect::Refused(&[&format!("{name}{expected_text}")]),
        );
    }
}

#[test]
fn everyday_python_programs_give_their_expected_metrics() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../python/script/tests/cases");
    let cases = fs::read_to_string(folder.join("cases.json")).unwrap();
    let cases: Vec<Value> = serde_json::from_str(&cases).unwrap();
    assert_eq!(cases.len(), 32);
    for case in cases {
        let file = folder.join(case["name"].as_str().unwrap());
        let args = case["args"].as_array().unwrap().iter();
        let args = args.map(|arg| {
            if *arg == case["name"] {
                file.to_str().unwrap()
            } else {
                arg.as_str().unwrap()
            }
        });
        let found = json_of(&args.collect::<Vec<_>>());
        for (path, value) in case["expect"].as_object().unwrap() {
            let metric = path.strip_prefix("metrics.").unwrap();
            assert_eq!(found["metrics"][metric], *value, "{file:?}: {metric}");
        }
    }
}

#[test]
fn an_error_in_a_helper_comes_with_a_traceback_of_the_programs_own_lines() {
    let text = "import json\ndef parse(key):\n    return json.loads(key)\n\
                def hash(key):\n    return parse(key)\n";
    let output = faultline(&["run", "sharding", "--code", &program("deep.py", text)]);
    let error_text = String::from_utf8(output.stderr).unwrap();
    let expected = "Traceback (most recent call last):\n  \
        File \"deep.py\", line 5, in hash\n    return parse(key)\n  \
        File \"deep.py\", line 3, in parse\n    return json.loads(key)\n\
        error: deep.py:3:12: JSONDecodeError: Expecting value";
    assert!(error_text.starts_with(expected), "{error_text}");
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn one_operation_that_cannot_be_interrupted_ends_the_command() {
    let refused = |name: &str, line: &str, expected_text: &str| {
        let text = format!("import re\ntry:\n    {line}\nexcept BaseException:\n    pass\n{FNV}");
        let file = program(name, &text);
        check(
            &["run", "sharding", "--code", &file],
            Expect::Refused(&[expected_text]),
        );
    };
    refused(
        "wide.py",
        "bytearray(2_000_000_000)",
        "wide.py:3:1: this exceeds the memory limit",
    );
    // This case takes the whole time limit, so only a full sweep tries it.
    if faultline_testing::seeds(0, 1).count() > 0 {
        refused(
            "slow.py",
            "re.match('(a+)+b', 'a' * 60)",
            "exceeded the time limit",
        );
    }
}

#[test]
fn a_missing_star_file_is_refused_even_beside_a_python_file_of_its_name() {
    let missing = program("renamed.py", FNV).replace(".py", ".star");
    check(
        &["run", "sharding", "--code", &missing],
        Expect::Refused(&["there is no such file"]),
    );
}
