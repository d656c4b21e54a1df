//! WASI modules: many seeds, shrinking and exact replay.

use std::fs;

use super::{assert_contains, assert_reply};
use crate::scratch::Scratch;

const NO_RETRY: &str = include_str!("../../../../tester/wasi/tests/nodes/broadcast-no-retry.wat");
const TEST: &str = "test -w broadcast --bin node.wasm --node-count 3 --time-limit 12";
const FAULTS: &str = "--nemesis partition --nemesis-interval 2";

fn folder(name: &str) -> Scratch {
    let folder = super::folder(name);
    folder.write("node.wasm", wat::parse_str(NO_RETRY).unwrap());
    folder
}

#[test]
fn a_failure_is_shrunk_and_replays_exactly() {
    let folder = folder("shrunk");
    let healthy = folder.call(&format!("{TEST} --test-count 2"));
    assert_reply(&healthy, 0, &["virtual time", "2 valid", "Stable latency"]);

    let unshrunk = folder.call(&format!("{TEST} {FAULTS} --no-shrink"));
    assert!(
        unshrunk.code == 1 && !unshrunk.out.contains("Shrunk"),
        "{unshrunk:?}"
    );
    assert_reply(
        &folder.call(&format!("{TEST} {FAULTS}")),
        1,
        &["to 1 fault and"],
    );
    assert_contains(&folder.read("store/latest/node-logs/n0.log"), &["stored"]);
    assert_contains(
        &folder.read("store/latest/history.txt"),
        &[":start-partition", ":stop-partition"],
    );

    let replay = "replay store/latest/run.faultline --bin node.wasm";
    assert_reply(&folder.call(replay), 1, &["reproduced exactly"]);
    let custom_section = vec![0, 2, 1, b'x'];
    folder.write(
        "node.wasm",
        [wat::parse_str(NO_RETRY).unwrap(), custom_section].concat(),
    );
    assert_reply(
        &folder.call(replay),
        1,
        &["different module, same fingerprint"],
    );
}

#[test]
fn shrinking_says_when_it_gains_nothing() {
    let folder = folder("unshrunk");
    let reply = folder.call("test -w broadcast --bin node.wasm --node-count 3 --time-limit 2 --nemesis partition --nemesis-interval 1");
    assert_reply(&reply, 1, &["Not shrunk", "--no-shrink skips"]);
}

#[test]
fn the_reported_run_does_not_depend_on_the_threads() {
    let folder = folder("threads");
    let [single, parallel] = ["1", "3"].map(|threads| {
        let output = crate::common::command()
            .args(format!("{TEST} {FAULTS} --seeds 1..4 --store {threads}").split(' '))
            .env("RAYON_NUM_THREADS", threads)
            .current_dir(&folder.0)
            .output();
        assert_eq!(output.unwrap().status.code(), Some(1));
        fs::read(folder.0.join(threads).join("latest/run.faultline")).unwrap()
    });
    assert!(single == parallel);
}
