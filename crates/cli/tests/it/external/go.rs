//! Go programs, natively and under WASI. `cargo xtask test go` provides Go and runs these.

use std::path::Path;
use std::process::Command;

use super::{assert_contains, assert_reply, for_each_in_parallel};
use crate::scratch::Scratch;

const ECHO: &str = "../../examples/nodes/echo.go";
const NO_RETRY: &str = "../../examples/nodes/broadcast.go";
const GLOMERS: &str = "tests/nodes/glomers.go";

const PARTITIONED: &str =
    "test -w broadcast --time-limit 8 --rate 10 --nemesis partition --nemesis-interval 2";

/// A folder with the program as `node`, built for a `GOOS` that targets WebAssembly or natively.
fn built(test: &str, source: &str, os: Option<&str>) -> Scratch {
    let scratch = Scratch::new(&format!("go-{test}-{}", os.unwrap_or("native")));
    let mut go = Command::new("go");
    go.args(["build", "-trimpath", "-o", "node"])
        .arg(Path::new(env!("CARGO_MANIFEST_DIR")).join(source))
        .env("CGO_ENABLED", "0")
        .current_dir(&scratch.0);
    if let Some(os) = os {
        go.envs([("GOOS", os), ("GOARCH", "wasm")]);
    }
    assert!(go.status().expect("Go is on PATH").success());
    scratch
}

#[test]
#[ignore = "needs Go"]
fn verdicts_are_the_same_in_real_and_virtual_time() {
    let cases = [
        ("echo", ECHO, "test -w echo --time-limit 2", 0),
        (
            "ids",
            GLOMERS,
            "test -w unique-ids --time-limit 2 --rate 100",
            0,
        ),
        ("healthy", NO_RETRY, "test -w broadcast --time-limit 2", 0),
        ("lost", NO_RETRY, PARTITIONED, 1),
        ("retried", GLOMERS, PARTITIONED, 0),
    ];
    for (os, time) in [(Some("wasip1"), "in virtual time"), (None, "in real time")] {
        let cases = cases.map(|(name, source, line, code)| (built(name, source, os), line, code));
        for_each_in_parallel(&cases, |(scratch, line, code)| {
            assert_reply(
                &scratch.call(&format!("{line} --bin ./node")),
                *code,
                &[time],
            );
        });
    }
}

#[test]
#[ignore = "needs Go"]
fn a_seed_repeats_exactly_alone_and_among_others() {
    let scratch = built("seeds", GLOMERS, Some("wasip1"));
    let log = |seeds| {
        assert_reply(
            &scratch.call(&format!("{PARTITIONED} --bin node {seeds}")),
            0,
            &[],
        );
        scratch.read("store/latest/node-logs/n1.log")
    };
    let alone = log("--seed 1");
    assert_ne!(alone, log("--seed 2"));
    assert_eq!(alone, log("--seeds 1..3"));
    let replay = scratch.call("replay store/latest/run.faultline --bin node");
    assert_reply(&replay, 0, &["same module, same fingerprint"]);
}

#[test]
#[ignore = "needs Go"]
fn a_failure_shrinks_to_one_fault_and_replays() {
    let scratch = built("shrink", NO_RETRY, Some("wasip1"));
    let line = "test -w broadcast --bin node --time-limit 20 --nemesis partition,pause \
                --nemesis-interval 2";
    assert_reply(&scratch.call(line), 1, &["Shrunk", "to 1 fault "]);
    let replay = scratch.call("replay store/latest/run.faultline --bin node");
    assert_reply(&replay, 1, &["same module, same fingerprint"]);
}

#[test]
#[ignore = "needs Go"]
fn habits_that_matter_under_wasi_work_or_are_explained() {
    let scratch = built("habits", GLOMERS, Some("wasip1"));
    let cases: [(_, _, &[_]); _] = [
        ("blocking", 2, &["stops all its goroutines", "TinyGo"]),
        ("buffer", 255, &["Flush stdout", "init_ok"]),
        ("panic", 255, &["exited with status 2", "not implemented"]),
        ("signal", 2, &["signal.Notify", "real time"]),
        ("sleep", 255, &["not reading stdin"]),
        ("spin", 2, &["busy loop", "real time"]),
        ("nap", 0, &[]),
        ("log-file", 0, &[]),
    ];
    for (habit, code, expected_text) in cases {
        let line = format!("test -w unique-ids --time-limit 2 --bin node {habit}");
        assert_reply(&scratch.call(&line), code, expected_text);
    }
    assert_contains(
        &scratch.read("store/latest/node-logs/n1.log"),
        &["2025/01/01 00:00:00 received"],
    );
    assert!(!scratch.0.join("logs").exists());
}

#[test]
#[ignore = "needs Go"]
fn a_build_for_javascript_is_refused() {
    let reply = built("js", ECHO, Some("js")).call("test -w echo --bin node");
    assert_reply(&reply, 255, &["GOOS=js", "GOOS=wasip1"]);
}
