//! The lectures and labs that earlier releases hosted. See `tests/compat/README.md`.

use faultline_room::Host;
use serde_json::{Value, from_value, json};

const RELEASE_0_5: &str = include_str!("../../../../../tests/compat/cc79062b/room/machine.jsonl");
const RELEASE_0_6: &str = include_str!("../../../../../tests/compat/b49450f4/room/machine.jsonl");

/// Each command, request and commit, with its line number.
fn calls(recording: &str) -> Vec<(usize, Value)> {
    let calls = recording.lines().map(|line| line.parse().unwrap());
    (1..).zip(calls).collect()
}

/// Asserts that `found` contains everything in `recorded`. Extra fields are allowed, because the
/// receiver ignores those that it does not know.
fn assert_covers(found: &Value, recorded: &Value, path: &str) {
    match (found, recorded) {
        (Value::Object(found), Value::Object(recorded)) => {
            for (name, value) in recorded {
                assert!(found.contains_key(name), "{path}/{name} is gone");
                assert_covers(&found[name], value, &format!("{path}/{name}"));
            }
        }
        (Value::Array(found), Value::Array(recorded)) if found.len() == recorded.len() => {
            for (index, value) in recorded.iter().enumerate() {
                assert_covers(&found[index], value, &format!("{path}/{index}"));
            }
        }
        _ => assert_eq!(found, recorded, "{path}"),
    }
}

/// Compares what the class and the instructor see with what they saw at a commit.
fn check_room(host: &Host, line: usize, commit: &Value) {
    let room = host.room();
    let now_ms = commit["now"].as_u64().unwrap();
    for (pointer, found) in [
        ("/outgoing/announcement", json!(room.announcement())),
        ("/overview", json!(room.overview(now_ms))),
        ("/lab", json!(room.lab().view(now_ms))),
    ] {
        let recorded = commit.pointer(pointer).unwrap();
        assert_covers(&found, recorded, &format!("line {line}: {pointer}"));
    }
}

fn replay(mut host: Host, calls: &[(usize, Value)]) {
    for (line, call) in calls {
        if let Some(command) = call.get("command") {
            host.apply(from_value(command.clone()).unwrap()).unwrap();
        } else if let Some(device) = call["device"].as_str() {
            let request = from_value(call["request"].clone()).unwrap();
            host.receive(device, request, call["now"].as_u64().unwrap());
        } else {
            host.begin_commit();
            let sent = json!(host.finish_commit());
            assert_covers(&sent, &call["outgoing"], &format!("line {line}: /outgoing"));
            check_room(&host, *line, call);
        }
    }
}

#[test]
fn the_same_requests_get_the_same_announcements_and_receipts() {
    for (recording, count) in [(RELEASE_0_5, 89), (RELEASE_0_6, 33)] {
        let calls = calls(recording);
        assert_eq!(calls.len(), count);
        replay(Host::default(), &calls);
    }
}

#[test]
fn the_room_carries_on_from_each_of_its_snapshots() {
    assert_eq!(restore_each(RELEASE_0_5), 40);
    assert_eq!(restore_each(RELEASE_0_6), 16);
}

/// Replays the rest of a recording from each of its snapshots, and returns how many there were.
fn restore_each(recording: &str) -> usize {
    let calls = calls(recording);
    let mut restored = 0;
    for (line, call) in &calls {
        if let Some(snapshot) = call["snapshot"].as_str() {
            let host = Host::restore(snapshot).unwrap();
            check_room(&host, *line, call);
            // Compare the serialised state too, since a renamed field with a default would load but
            // lose its value.
            let saved = snapshot.parse().unwrap();
            assert_covers(
                &json!(host.room()),
                &saved,
                &format!("line {line}: /snapshot"),
            );
            replay(host, &calls[*line..]);
            restored += 1;
        }
    }
    restored
}
