//! Tests and nodes that several modules use.

use std::collections::BTreeSet;

use faultline_nodes::{Context, EventKind, InProcess, Outcome, Test, run};
use faultline_sim::Span;
use serde_json::{Value, json};

/// A short test on the nodes n1 to n3, with settings such as "workload=echo rate=5".
pub fn test(settings: &str) -> Test {
    let mut test = Test::new(Vec::new(), 1);
    for setting in format!("nodes=3 time_limit=10s rate=10 {settings}").split_whitespace() {
        let (name, value) = setting.split_once('=').unwrap();
        test.set(name, value);
    }
    test
}

fn broadcast(seen: &mut BTreeSet<i64>, node: &mut Context, kind: &str, body: &Value) {
    match kind {
        "broadcast" => {
            let value = &body["message"];
            seen.extend(value.as_i64());
            node.emit(EventKind::Stderr(
                format!("\x1b[1;32mstored\x1b[0m {value}\n").into(),
            ));
            node.broadcast(&json!({ "type": "gossip", "values": [value] }));
            node.reply(json!({}));
        }
        "gossip" => seen.extend(
            body["values"]
                .as_array()
                .unwrap()
                .iter()
                .filter_map(Value::as_i64),
        ),
        "tick" => node.broadcast(&json!({ "type": "gossip", "values": seen })),
        "read" => node.reply(json!({ "messages": seen })),
        _ => node.reply(json!({})),
    }
}

/// Runs broadcast nodes that send each value once.
pub fn run_send_once(test: &Test) -> Outcome {
    run(test, &mut InProcess::new(broadcast), &mut ()).unwrap()
}

/// Runs broadcast nodes that keep sending every value.
pub fn run_with_retries(test: &Test) -> Outcome {
    run(
        test,
        &mut InProcess::new(broadcast).ticking(Span::from_millis(500)),
        &mut (),
    )
    .unwrap()
}
