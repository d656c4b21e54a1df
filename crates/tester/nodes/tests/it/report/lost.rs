//! Each way of losing a value gets its own cause, and none gets a cause without proof.

use std::collections::BTreeSet;

use faultline_nodes::report::Report;
use faultline_nodes::{Context, EventKind, Outcome};
use serde_json::{Value, json};

use crate::report::common::{headline, outcome, shown_messages, test};

const PARTITION: &[(u64, &str)] = &[(2_000, "partition n1"), (4_000, "heal")];

/// Broadcast nodes that forward a client's value with `forward`, and keep the values in `gossip`.
fn broadcast(
    settings: &str,
    faults: &[(u64, &str)],
    mut forward: impl FnMut(&mut Context, i64),
) -> Outcome {
    let test = test(&format!("workload=broadcast {settings}"), faults);
    outcome(
        &test,
        |seen: &mut BTreeSet<i64>, node, kind, body| match kind {
            "broadcast" => {
                let value = body["message"].as_i64().unwrap();
                seen.insert(value);
                node.emit(EventKind::Stderr(format!("stored {value}\n").into()));
                node.reply(json!({}));
                forward(node, value);
            }
            "gossip" => seen.extend(
                body["values"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .filter_map(Value::as_i64),
            ),
            "unary" => _ = seen.insert(body["tally"].as_str().unwrap().len() as i64),
            "read" => node.reply(json!({ "messages": seen })),
            _ => {}
        },
    )
}

fn gossip(node: &mut Context, value: i64) {
    node.broadcast(&json!({ "type": "gossip", "values": [value] }));
}

#[test]
fn dropped_by_a_partition() {
    let outcome = broadcast("", PARTITION, gossip);
    assert_eq!(
        headline(&outcome),
        "Value 9 was lost: n2 acknowledged it, but a partition dropped the only message that carried it to n1."
    );
    assert_eq!(
        shown_messages(&outcome),
        [
            "c2>n2 broadcast 9",
            "n2>c2 broadcast_ok",
            "n2>n1 gossip [9] (cut)",
            "n2>n3 gossip [9]"
        ]
    );
    let request = outcome.results.finding.as_ref().unwrap().requests[0];
    assert_eq!(
        Report::new(&outcome, "").moment(),
        outcome.results.requests[request].start
    );
}

#[test]
fn batches_carry_values() {
    let mut batches = std::collections::BTreeMap::<String, Vec<i64>>::new();
    let faults = [(2_000, "partition n1"), (6_100, "heal")];
    let outcome = broadcast("latency=50ms", &faults, |node, value| {
        let batch = batches.entry(node.name.clone()).or_default();
        batch.push(value);
        node.broadcast(&json!({ "type": "gossip", "values": batch }));
    });
    assert_eq!(
        headline(&outcome),
        "Value 9 was lost: n2 acknowledged it, but a partition dropped all 5 messages that carried it to n1."
    );
}

#[test]
fn ids_and_counters_are_not_values() {
    let noisy = broadcast("", PARTITION, |node, value| {
        let earlier = (value - 1).max(0);
        node.broadcast(
            &json!({ "type": "gossip", "values": [value], "msg_id": earlier, "round": value / 2 }),
        );
    });
    assert_eq!(
        headline(&noisy),
        headline(&broadcast("", PARTITION, gossip))
    );
}

#[test]
fn encoded_values_get_no_cause() {
    let outcome = broadcast("", PARTITION, |node, value| {
        node.broadcast(&json!({ "type": "unary", "tally": "x".repeat(value as usize) }));
    });
    assert_eq!(
        headline(&outcome),
        "Value 9 was lost: n2 acknowledged it, but it is missing from n1’s final read."
    );
}

#[test]
fn abridged_messages_get_no_cause() {
    let mut outcome = broadcast("", PARTITION, gossip);
    let last = outcome
        .messages
        .iter_mut()
        .rfind(|message| message.kind() == "gossip");
    last.unwrap().is_abridged = true;
    assert_eq!(
        headline(&outcome),
        "Value 9 was lost: n2 acknowledged it, but it is missing from n1’s final read."
    );
}

#[test]
fn never_sent() {
    let outcome = broadcast("", &[], |_, _| {});
    assert_eq!(
        headline(&outcome),
        "Value 0 was lost: n2 acknowledged it, but never sent it to another node."
    );
}

#[test]
fn sent_to_only_some() {
    let outcome = broadcast("", &[], |node, value| {
        let peer = node.peers[0].clone();
        node.send(&peer, json!({ "type": "gossip", "values": [value] }));
    });
    assert_eq!(
        headline(&outcome),
        "Value 2 was lost: n3 acknowledged it, but no node ever sent it to n2."
    );
}

#[test]
fn received_but_not_kept() {
    let outcome = broadcast("", &[], |node, value| {
        node.broadcast(&json!({ "type": "ignored", "values": [value] }));
    });
    assert_eq!(
        headline(&outcome),
        "Value 0 was lost: after n2 accepted it, n1 received it, but left it out of its final read."
    );
}

#[test]
fn forgotten_in_a_crash() {
    let outcome = broadcast("", &[(3_000, "crash n2"), (3_400, "restart n2")], gossip);
    assert_eq!(
        headline(&outcome),
        "Value 0 was lost: n2 acknowledged it, then crashed and came back without it."
    );
}

#[test]
fn crashed_with_the_only_copy() {
    let healthy = broadcast("", &[], gossip);
    let first = healthy
        .results
        .requests
        .iter()
        .find(|request| request.kind == "broadcast");
    let origin = healthy.name(first.unwrap().node);
    let [cut, crash, restart] =
        ["partition", "crash", "restart"].map(|verb| format!("{verb} {origin}"));
    let faults = [
        (0, &*cut),
        (2_000, &crash),
        (2_400, &restart),
        (2_600, "heal"),
    ];
    let outcome = broadcast("", &faults, gossip);
    assert_eq!(
        headline(&outcome),
        "Value 0 was lost: n2 acknowledged it, then crashed before any other node had received it."
    );
}

#[test]
fn large_clusters_show_one_route() {
    let outcome = broadcast("nodes=25 latency=100ms", PARTITION, gossip);
    assert_eq!(
        headline(&outcome),
        "Value 9 was lost: n16 acknowledged it, but a partition dropped the only message that carried it to n1."
    );
    assert_eq!(
        shown_messages(&outcome),
        [
            "c16>n16 broadcast 9",
            "n16>c16 broadcast_ok",
            "n16>n1 gossip [9] (cut)"
        ]
    );
}

#[test]
fn passes_show_a_value_spreading() {
    let outcome = broadcast("nodes=5 latency=20ms", &[], gossip);
    assert_eq!(headline(&outcome), outcome.reason());
    assert_eq!(
        shown_messages(&outcome),
        [
            "c3>n3 broadcast 0",
            "n3>c3 broadcast_ok",
            "n3>n1 gossip [0]",
            "n3>n2 gossip [0]",
            "n3>n4 gossip [0]",
            "n3>n5 gossip [0]"
        ]
    );
}

#[test]
fn a_value_that_was_only_read_is_not_called_acknowledged() {
    let test = test("workload=broadcast", &[]);
    let outcome = outcome(&test, |seen: &mut BTreeSet<i64>, node, kind, body| {
        seen.extend(body["message"].as_i64());
        match kind {
            "read" => node.reply(json!({ "messages": seen })),
            "broadcast" if body["message"] == 3 => {
                node.reply(json!({ "type": "error", "code": 13 }))
            }
            "broadcast" => {
                node.broadcast(&json!({ "type": "gossip", "message": body["message"] }));
                node.reply(json!({}));
            }
            _ => {}
        }
    });
    let headline = headline(&outcome);
    assert!(headline.starts_with("Value 3 was lost"), "{headline}");
    assert!(headline.ends_with("returned it in a read, but never sent it to another node."));
    assert!(
        shown_messages(&outcome)
            .iter()
            .any(|line| line.ends_with("error 13"))
    );
}
