//! The headline and messages for the other workloads' findings.

use std::collections::BTreeMap;

use faultline_nodes::Outcome;
use faultline_nodes::report::Report;
use serde_json::{Value, json};

use crate::report::common::{data, headline, outcome, shown_messages, test};

fn counting_ids(settings: &str, faults: &[(u64, &str)]) -> Outcome {
    let test = test(&format!("workload=unique-ids {settings}"), faults);
    outcome(&test, |count: &mut u64, node, _, _| {
        *count += 1;
        node.reply(json!({ "id": count }));
    })
}

#[test]
fn duplicate_id() {
    let outcome = counting_ids("", &[]);
    assert_eq!(
        headline(&outcome),
        "The ID 1 was given out twice, by n2 and then by n3."
    );
    assert_eq!(
        shown_messages(&outcome),
        [
            "c2>n2 generate",
            "n2>c2 generate_ok 1",
            "c3>n3 generate",
            "n3>c3 generate_ok 1"
        ]
    );
}

#[test]
fn id_reused_after_a_crash() {
    let outcome = counting_ids(
        "nodes=1 clients=3",
        &[(2_000, "crash n1"), (2_010, "restart n1")],
    );
    assert_eq!(
        headline(&outcome),
        "The ID 1 was given out twice, by n1 before it crashed, and again after it restarted."
    );
}

#[test]
fn an_id_that_may_hold_the_process_id_gets_a_note_in_virtual_time() {
    let test = test("workload=unique-ids", &[]);
    let mut by_process = outcome(&test, |count: &mut u64, node, _, _| {
        *count += 1;
        node.reply(json!({ "id": format!("3-{count}") }));
    });
    let notes = |outcome: &Outcome| Report::new(outcome, "").notes().concat();
    assert!(notes(&by_process).contains("same process ID"));
    assert_eq!(notes(&counting_ids("", &[])), "");
    by_process.is_deterministic = false;
    assert_eq!(notes(&by_process), "");
}

/// A counter kept in a service. An addition reads it and then changes it, with `write` if `update`
/// is "write" and otherwise with `cas`. If `update` is "fenced", a read also tries to confirm its
/// value with a `cas` that changes nothing.
fn stored_counter(settings: &str, faults: &[(u64, &str)], service: &str, update: &str) -> Outcome {
    let test = test(&format!("workload=g-counter {settings}"), faults);
    outcome(
        &test,
        |waiting: &mut Vec<(String, Value)>, node, kind, body| {
            let id = body["in_reply_to"]
                .as_u64()
                .map_or(waiting.len(), |id| id as usize);
            if id == waiting.len() {
                waiting.push((node.src().into(), body.clone()));
            }
            let (client, request) = &mut waiting[id];
            let total = body["value"].as_i64().unwrap_or(0);
            let has_read = kind == "read_ok" || body["code"] == 20;
            if has_read {
                request["total"] = total.into();
            }
            let mut next = match request["delta"].as_i64().map(|delta| total + delta) {
                None if has_read && update == "fenced" => {
                    json!({ "type": "cas", "from": total, "to": total, "create_if_not_exists": true })
                }
                None if kind == "cas_ok" => json!({ "type": "read_ok", "value": request["total"] }),
                None if has_read => json!({ "type": "read_ok", "value": total }),
                Some(sum) if has_read && update == "write" => {
                    json!({ "type": "write", "value": sum })
                }
                Some(sum) if has_read => {
                    json!({ "type": "cas", "from": total, "to": sum, "create_if_not_exists": true })
                }
                _ if kind.ends_with("_ok") => json!({ "type": "add_ok" }),
                _ => json!({ "type": "read" }),
            };
            if next["type"].as_str().unwrap().ends_with("_ok") {
                next["in_reply_to"] = request["msg_id"].clone();
                return node.send(client, next);
            }
            next["key"] = "total".into();
            next["msg_id"] = id.into();
            node.send(service, next);
        },
    )
}

#[test]
fn stale_read_through_a_service() {
    let outcome = stored_counter("nodes=5", &[], "seq-kv", "cas");
    assert_eq!(
        headline(&outcome),
        "n1’s final total is 34, but the acknowledged additions come to 35; seq-kv gave it a stale value for the key \"total\"."
    );
    assert_eq!(
        shown_messages(&outcome),
        [
            "c5>n5 add 1",
            "n5>seq-kv cas total 34 → 35",
            "seq-kv>n5 cas_ok",
            "n5>c5 add_ok",
            "c1>n1 read",
            "n1>seq-kv read total",
            "seq-kv>n1 read_ok 34",
            "n1>c1 read_ok 34"
        ]
    );
}

#[test]
fn a_stale_total_shows_the_addition_that_it_missed_and_no_harmless_fault() {
    let partition = [(1_000, "partition n1"), (6_000, "heal")];
    // The fence fails only if seq-kv happens to show the same old state twice.
    let outcome = (10..60)
        .map(|rate| {
            stored_counter(
                &format!("nodes=5 rate={rate}"),
                &partition,
                "seq-kv",
                "fenced",
            )
        })
        .find(|outcome| outcome.results.finding.is_some())
        .unwrap();
    assert!(headline(&outcome).contains("seq-kv gave it a stale value"));
    let shown_messages = shown_messages(&outcome);
    let kinds: Vec<_> = shown_messages
        .iter()
        .filter_map(|line| line.split(' ').nth(1))
        .collect();
    let addition = ["add", "cas", "cas_ok", "add_ok"];
    let read = ["read", "read", "read_ok", "cas", "cas_ok", "read_ok"];
    assert_eq!(
        kinds,
        [&addition[..], &read[..]].concat(),
        "{shown_messages:?}"
    );
    let data = data(&Report::new(&outcome, "").html());
    assert_eq!(data["faults"][0]["matters"], false);
}

#[test]
fn overwritten_update() {
    let outcome = stored_counter("latency=50ms", &[], "lin-kv", "write");
    assert_eq!(
        headline(&outcome),
        "n1’s final total is 26, but the acknowledged additions come to 32; n1 overwrote an update by n3 in lin-kv without having read it."
    );
    assert_eq!(
        shown_messages(&outcome),
        [
            "n1>lin-kv read total",
            "lin-kv>n1 read_ok 8",
            "n3>lin-kv write total 9",
            "n1>lin-kv write total 10",
            "lin-kv>n3 write_ok",
            "lin-kv>n1 write_ok"
        ]
    );
}

#[test]
fn total_after_message_loss() {
    let test = test(
        "workload=g-counter",
        &[(1_000, "loss 50"), (5_000, "loss 0")],
    );
    let outcome = outcome(&test, |total: &mut i64, node, kind, body| {
        *total += body["delta"].as_i64().unwrap_or(0);
        if kind == "add" {
            node.broadcast(&json!({ "type": "added", "delta": body["delta"] }));
            node.reply(json!({}));
        } else if kind == "read" {
            node.reply(json!({ "value": total }));
        }
    });
    assert_eq!(
        headline(&outcome),
        "n1’s final total is 29, but the acknowledged additions come to 35; the network had dropped 5 messages to n1."
    );
}

#[test]
fn kafka_offset_conflict() {
    let outcome = outcome(
        &test("workload=kafka", &[]),
        |(): &mut (), node, kind, _| {
            node.reply(match kind {
                "send" => json!({ "offset": 0 }),
                "poll" => json!({ "msgs": {} }),
                "list_committed_offsets" => json!({ "offsets": {} }),
                _ => json!({}),
            });
        },
    );
    assert_eq!(headline(&outcome), outcome.reason());
    assert_eq!(
        shown_messages(&outcome),
        [
            "c2>n2 send 1 to \"1\"",
            "n2>c2 send_ok 0",
            "c3>n3 send 2 to \"1\"",
            "n3>c3 send_ok 0"
        ]
    );
}

#[test]
fn transactions_without_replication() {
    let test = test("workload=txn-list-append", &[]);
    let outcome = outcome(
        &test,
        |lists: &mut BTreeMap<String, Vec<Value>>, node, _, body| {
            let mut txn = body["txn"].clone();
            for operation in txn.as_array_mut().unwrap() {
                let list = lists.entry(operation[1].to_string()).or_default();
                if operation[0] == "r" {
                    operation[2] = json!(list)
                } else {
                    list.push(operation[2].clone())
                }
            }
            node.reply(json!({ "txn": txn }));
        },
    );
    assert_eq!(headline(&outcome), outcome.reason());
    assert!(outcome.reason().contains("T4 missed T3"));
    assert_eq!(
        shown_messages(&outcome),
        [
            "c2>n2 T3: append 1 to k1, read k3=[], append 1 to k5",
            "n2>c2 T3 committed",
            "c3>n3 T4: read k4=[], read k1=[]",
            "n3>c3 T4 committed"
        ]
    );
}

#[test]
fn unavailable_while_paused() {
    let outcome = counting_ids(
        "nodes=1 availability=1 time_limit=9s",
        &[(1_000, "pause n1"), (8_000, "resume n1")],
    );
    assert_eq!(
        headline(&outcome),
        "Unavailable: 1 of 24 requests failed, the first at 1.11 s; n1 did not answer in time."
    );
}

#[test]
fn malformed_response() {
    let outcome = outcome(
        &test("workload=unique-ids", &[]),
        |(): &mut (), node, _, _| {
            node.reply(json!({ "ID": 7 }));
        },
    );
    assert_eq!(headline(&outcome), outcome.reason());
    assert_eq!(
        shown_messages(&outcome),
        ["c2>n2 generate", "n2>c2 generate_ok 7"]
    );
}

#[test]
fn a_reply_that_the_client_cannot_match_is_not_called_silence() {
    let to_c1 = |id: Value| {
        (
            "c1",
            json!({ "type": "generate_ok", "id": 7, "in_reply_to": id }),
        )
    };
    for ((client, reply), cause) in [
        (
            to_c1(json!("1")),
            "replied with in_reply_to \"1\", but the request’s msg_id was 1",
        ),
        (
            to_c1(json!(0)),
            "replied with in_reply_to 0, but the request’s msg_id was 1",
        ),
        (
            ("c1", json!({ "type": "generate_ok", "id": 7 })),
            "replied without in_reply_to, which must be the request’s msg_id",
        ),
        (
            ("c0", to_c1(json!(1)).1),
            "sent its reply to c0 instead of c1",
        ),
    ] {
        let test = test("workload=unique-ids nodes=1", &[]);
        let outcome = outcome(&test, |(): &mut (), node, _, _| {
            node.send(client, reply.clone())
        });
        assert_eq!(
            headline(&outcome),
            format!("Unavailable: no generate request succeeded; n1 {cause}.")
        );
        assert_eq!(
            shown_messages(&outcome),
            ["c1>n1 generate", &format!("n1>{client} generate_ok 7")]
        );
    }
}
