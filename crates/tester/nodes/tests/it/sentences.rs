//! A verdict's sentence says only what the history shows.

use faultline_nodes::{Context, InProcess, Outcome, run};
use serde_json::{Value, json};

use crate::common::test;
use crate::workloads::{Lists, error, serve, serve_shared, store};

/// The verdict on one node that gives each type of request a fixed response.
fn verdict(workload: &str, response: fn(&str) -> Value) -> String {
    let test = test(&format!("workload={workload} nodes=1"));
    let outcome = serve(&test, |(), kind, _| response(kind));
    outcome.reason().into()
}

#[test]
fn values_are_written_in_json() {
    let echo = verdict("echo", |_| json!({ "echo": "other" }));
    assert!(echo.ends_with(r#"" but returned "other"."#), "{echo}");
    assert_eq!(
        verdict("unique-ids", |_| json!({ "id": null })),
        "Duplicate ID: n1 returned null again."
    );
    assert_eq!(
        verdict("g-set", |kind| match kind {
            "read" => json!({ "value": ["0"] }),
            _ => json!({}),
        }),
        r#"Invented value: n1 returned "0", which no client had added."#
    );
    assert_eq!(
        verdict("g-counter", |kind| match kind {
            "read" => json!({ "value": true }),
            _ => json!({}),
        }),
        "Invalid response from n1: value must be a whole number, not true."
    );
    let test = test("workload=txn-rw-register max_txn_length=1");
    let garbled = serve(&test, |(), _, _| json!({ "txn": [["r", "1", null]] }));
    let end = r#"came back as ["r","1",null], but a node may only fill in the value of a read."#;
    assert!(garbled.reason().ends_with(end), "{}", garbled.reason());
    let empty = serve(&test, |(), _, body| json!({ "txn": body["txn"] }));
    let mut labels = empty.results.requests.iter().map(|request| &request.label);
    assert!(labels.any(|label| label.ends_with("=null")));
}

#[test]
fn a_rejected_value_is_not_said_to_come_from_nobody() {
    let outcome = serve_shared(
        &test("workload=g-set nodes=1"),
        |all: &mut Vec<Value>, kind, body| {
            all.extend(body.get("element").cloned());
            match kind {
                "add" => error(11),
                _ => json!({ "value": all }),
            }
        },
    );
    assert_eq!(
        outcome.reason(),
        "Invented value: n1 returned 0, whose addition was rejected."
    );
}

#[test]
fn a_history_is_not_called_serializable_after_its_first_anomaly() {
    let outcome = serve(&test("workload=txn-list-append"), store(|all| json!(all)));
    let reason = outcome.reason();
    assert!(reason.starts_with("Not in real-time order: "), "{reason}");
}

/// Snapshot isolation: a transaction reads when it arrives, and commits when the third after it
/// does, unless another has written one of its keys meanwhile.
fn snapshot_isolated(seed: u64) -> Outcome {
    let mut committed = Lists::new();
    let mut open = Vec::new();
    let latest = store(|all| json!(all.last()));
    let handler = |(): &mut (), node: &mut Context, kind: &str, body: &Value| {
        if kind == "init" {
            return node.reply(json!({}));
        }
        open.push((node.src().to_owned(), body.clone(), committed.clone()));
        if open.len() <= 3 {
            return;
        }
        let (client, body, mut snapshot) = open.remove(0);
        let operations = body["txn"].as_array().unwrap().iter();
        let mut keys = operations
            .filter(|operation| operation[0] == "w")
            .map(|operation| operation[1].to_string());
        let length = |store: &Lists, key: &String| store.get(key).map_or(0, Vec::len);
        let mut response = error(30);
        if keys.all(|key| length(&snapshot, &key) == length(&committed, &key)) {
            latest(&mut committed, kind, &body);
            response = latest(&mut snapshot, kind, &body);
            response["type"] = "txn_ok".into();
        }
        response["in_reply_to"] = body["msg_id"].clone();
        node.send(&client, response);
    };
    let mut test = test(
        "workload=txn-rw-register nodes=1 clients=8 rate=100 time_limit=2s key_count=3 \
         consistency=serializable",
    );
    test.seed = seed;
    run(&test, &mut InProcess::new(handler), &mut ()).unwrap()
}

#[test]
fn snapshot_isolation_is_only_ever_accused_of_g2() {
    let mut narrowed = 0;
    for seed in 1..=20 {
        let outcome = snapshot_isolated(seed);
        let Some(finding) = &outcome.results.finding else {
            continue;
        };
        let reason = outcome.reason();
        assert!(finding.name.ends_with("(G2)"), "seed {seed}: {reason}");
        if reason.starts_with("Not serializable (G2): no order of T") {
            narrowed += 1;
            assert!((3..=8).contains(&finding.requests.len()), "{reason}");
            for index in &finding.requests {
                assert!(reason.contains(&format!("T{}", index + 1)), "{reason}");
            }
        }
    }
    assert!(narrowed > 0);
}
