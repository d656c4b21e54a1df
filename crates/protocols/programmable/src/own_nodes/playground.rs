//! The lab's playground: a few short programs to watch and break.

use faultline_runtime::{Playground, Scenario};

use crate::program;

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: BROADCAST,
            code: program::FLOODING,
            ..Scenario::titled("Broadcast by flooding")
        },
        Scenario {
            params: BROADCAST,
            commands: &[
                (3_000, "partition n1,n2,c1,c2|n3,n4,n5,c3,c4,c5"),
                (7_000, "heal"),
            ],
            code: program::FLOODING,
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
            code: program::COUNTER,
            ..Scenario::titled("A CRDT counter survives a crash")
        },
        Scenario {
            params: &[("workload", "none"), ("latency", "400ms")],
            commands: &[(4_000, "loss 100"), (5_000, "loss 0")],
            code: program::PING,
            ..Scenario::titled("Ping with a timeout and retries")
        },
    ],
    params: &["nodes", "rate", "cables", "latency"],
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
