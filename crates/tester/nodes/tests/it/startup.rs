//! Messages between nodes while they start for the first time.

use faultline_nodes::{Context, Fate, InProcess, Outcome, Recording, run};
use faultline_sim::{Span, Time};
use serde_json::{Value, json};

use crate::common::test;
use crate::workloads::assert_passes;

/// Runs echo nodes that tick every second. Each answers `init` when `is_ready` first says so.
fn starting(settings: &str, is_ready: fn(&mut Context, &str) -> bool) -> Outcome {
    let handler = |has_answered: &mut bool, node: &mut Context, kind: &str, body: &Value| {
        if kind == "echo" {
            node.reply(json!({ "echo": body["echo"] }));
        } else if is_ready(node, kind) && !std::mem::replace(has_answered, true) {
            node.send("c0", json!({ "type": "init_ok", "in_reply_to": 1 }));
        }
    };
    let mut cluster = InProcess::new(handler).ticking(Span::from_secs(1));
    let test = test(&format!("workload=echo {settings}"));
    let outcome = run(&test, &mut cluster, &mut ()).unwrap();
    assert_passes(&outcome);
    let mut lab = Recording::new(&outcome, "./node", None).lab().unwrap();
    lab.seek(outcome.end, u64::MAX);
    assert_eq!(lab.fingerprint(), outcome.fingerprint);
    outcome
}

/// The whole second in which each greeting arrived.
fn arrivals(outcome: &Outcome) -> Vec<u64> {
    let greetings = outcome
        .messages
        .iter()
        .filter(|message| message.kind() == "hello");
    let seconds = greetings.map(|message| match message.fate {
        Fate::Delivered(at) => at.as_secs_f64() as u64,
        fate => panic!("{fate:?}"),
    });
    seconds.collect()
}

/// n1 is ready at once, and greets the others.
fn n1_greets(node: &mut Context, kind: &str) -> bool {
    let is_greeting = node.name == "n1" && kind == "init";
    if is_greeting {
        node.broadcast(&json!({ "type": "hello" }));
    }
    is_greeting
}

#[test]
fn a_slow_node_receives_no_peer_messages_until_it_has_answered_init() {
    let is_ready = |node: &mut Context, kind: &str| n1_greets(node, kind) || kind == "tick";
    assert_eq!(arrivals(&starting("", is_ready)), [1, 1]);
    assert_eq!(arrivals(&starting("revision=1", is_ready)), [0, 0]);
}

#[test]
fn nodes_may_greet_each_other_before_they_answer_init() {
    let outcome = starting("", |node, kind| {
        if kind == "init" {
            node.broadcast(&json!({ "type": "hello" }));
        }
        kind == "hello"
    });
    assert!(outcome.workload.unwrap().0 < Time::from_millis(10));
}

#[test]
fn a_node_may_wait_in_silence_for_a_greeting_before_it_answers_init() {
    let outcome = starting("", |node, kind| n1_greets(node, kind) || kind == "hello");
    assert_eq!(arrivals(&outcome), [5, 5]);
}
