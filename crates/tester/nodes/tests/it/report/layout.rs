//! The diagram's layout, which the page's script only scales.

use std::collections::BTreeSet;

use faultline_nodes::report::Report;
use serde_json::{Value, json};

use crate::report::common::{data, outcome, test};

/// The data of a broadcast that gossips each value once, and so loses some.
fn broadcast(faults: &[(u64, &str)]) -> Value {
    let test = test("workload=broadcast", faults);
    let outcome = outcome(&test, |seen: &mut BTreeSet<i64>, node, kind, body| {
        seen.extend(body["message"].as_i64());
        if kind == "broadcast" {
            node.reply(json!({}));
            node.broadcast(&json!({ "type": "gossip", "message": body["message"] }));
        } else if kind == "read" {
            node.reply(json!({ "messages": seen }));
        }
    });
    data(&Report::new(&outcome, "./node").html())
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

#[test]
fn a_partition_lies_between_its_sides_and_stops_the_messages_that_cross_it() {
    let data = broadcast(&[(2_000, "partition n2"), (4_000, "heal")]);
    let layout = &data["nearby"];
    assert_eq!(layout["lanes"], json!([null, 0, 2, 1]));
    assert_eq!(layout["weights"], json!([1, 1, 3]));
    assert_eq!(layout["bands"][0]["row"], 2.5);
    let ids = |list: &Value, is_cut: fn(&Value) -> bool| -> Vec<Value> {
        let cut = items(list).iter().filter(|item| is_cut(item));
        cut.map(|item| item["id"].clone()).collect()
    };
    let stopped = ids(&layout["arrows"], |arrow| arrow["rift"] == 2.5);
    assert_ne!(stopped.len(), 0);
    assert_eq!(
        stopped,
        ids(&data["messages"], |message| message["fate"] == "cut")
    );
}

#[test]
fn a_crash_is_on_its_lane_and_faults_of_the_network_share_a_strip() {
    let data = broadcast(&[
        (1_000, "loss 50"),
        (1_500, "loss 0"),
        (2_000, "crash n3"),
        (2_200, "restart n3"),
        (2_500, "loss 50"),
        (3_000, "loss 0"),
    ]);
    let layout = &data["nearby"];
    let place = |band: &Value| json!([band["row"], band["strip"]]);
    let places: Vec<_> = items(&layout["bands"]).iter().map(place).collect();
    assert_eq!(json!(places), json!([[null, 0], [3.0, null], [null, 0]]));
    assert_eq!(layout["strips"], 1);
}

#[test]
fn events_keep_their_order_and_a_long_wait_is_folded() {
    let data = broadcast(&[(2_000, "partition n2"), (4_000, "heal")]);
    for layout in [&data["story"], &data["nearby"]] {
        let mut events = Vec::new();
        for arrow in items(&layout["arrows"]) {
            let mut messages = items(&data["messages"]).iter();
            let message = messages.find(|message| message["id"] == arrow["id"]);
            for (time, position) in [("sent", "start"), ("ended", "end")] {
                events.push((message.unwrap()[time].as_u64(), arrow[position].as_u64()));
            }
        }
        events.sort_unstable();
        assert!(events.is_sorted_by_key(|(_, position)| position.unwrap()));
    }
    // The partition heals about two seconds after the story's last message.
    let story = &data["story"];
    let last_fold = items(&story["folds"]).last().unwrap().as_u64().unwrap();
    assert_eq!(story["bands"][0]["end"], last_fold + 90);
}
