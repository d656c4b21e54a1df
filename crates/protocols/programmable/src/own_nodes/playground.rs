//! The lab's playground: a few short programs to watch and break.

use faultline_runtime::{Playground, Scenario};

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: BROADCAST,
            code: FLOODING,
            ..Scenario::titled("Broadcast by flooding")
        },
        Scenario {
            params: BROADCAST,
            commands: &[
                (3_000, "partition n1,n2,c1,c2|n3,n4,n5,c3,c4,c5"),
                (7_000, "heal"),
            ],
            code: FLOODING,
            ..Scenario::titled("Flooding loses values in a partition")
        },
        Scenario {
            params: &[
                ("workload", "g-counter"),
                ("latency", "300ms"),
                ("rate", "2"),
                ("lasts", "300s"),
            ],
            commands: &[(5_000, "crash n3"), (9_000, "restart n3")],
            code: COUNTER,
            ..Scenario::titled("A CRDT counter survives a crash")
        },
        Scenario {
            params: &[("workload", "none"), ("latency", "400ms")],
            commands: &[(4_000, "loss 100"), (5_000, "loss 0")],
            code: PING,
            ..Scenario::titled("Ping with a timeout and retries")
        },
    ],
    params: &["nodes", "cables"],
    actions: &[
        ("Drop 30% of messages", "loss 30"),
        ("Stop dropping", "loss 0"),
    ],
    speed: 1.0,
};

const BROADCAST: &[(&str, &str)] = &[
    ("workload", "broadcast"),
    ("latency", "300ms"),
    ("rate", "1"),
    ("lasts", "300s"),
];

const FLOODING: &str = r#"def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    seen = node.state["seen"]
    if message.type == "read":
        node.reply(message, {"messages": seen})
        return
    if message.type == "broadcast":
        node.reply(message)
    if message.message not in seen:
        seen.append(message.message)
        for other in node.neighbours:
            if other != message.src:
                node.send(other, {"type": "gossip", "message": message.message})
"#;

const COUNTER: &str = r#"def on_start(node):
    node.disk.setdefault("counts", {})
    node.set_timer("gossip", 2000)

def on_message(node, message):
    counts = node.disk["counts"]
    if message.type == "read":
        node.reply(message, {"value": sum(counts.values())})
    elif message.type == "add":
        counts[node.id] = counts.get(node.id, 0) + message.delta
        node.reply(message)
    elif message.type == "merge":
        for name, count in message.counts.items():
            counts[name] = max(count, counts.get(name, 0))

def on_timer(node, name):
    for other in node.neighbours:
        node.send(other, {"type": "merge", "counts": node.disk["counts"]})
    node.set_timer("gossip", 2000)
"#;

const PING: &str = r#"def on_start(node):
    if node.id == "n1":
        node.state["number"] = 1
        ping(node)

def ping(node):
    for other in node.neighbours[:1]:
        node.send(other, {"type": "ping", "number": node.state["number"]})
    node.set_timer("timeout", 2000)

def on_message(node, message):
    if message.type == "ping":
        node.reply(message, {"number": message.number})
    elif message.number == node.state["number"]:
        node.state["number"] += 1
        ping(node)

def on_timer(node, name):
    ping(node)
"#;
