//! The capstone's playground: a quorum store, and a store without replication.

use faultline_runtime::{Playground, Scenario};

use crate::program;

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            code: program::QUORUM,
            ..Scenario::titled("Quorums with read repair")
        },
        Scenario {
            code: program::ONE_REPLICA,
            ..Scenario::titled("A single replica")
        },
        Scenario {
            params: &[("returns", "empty"), ("reads", "10")],
            code: program::QUORUM,
            ..Scenario::titled("Replicas lose their disks")
        },
        Scenario {
            params: &[("returns", "never")],
            code: program::QUORUM,
            ..Scenario::titled("Replicas never return")
        },
    ],
    params: &["period", "after", "returns", "timeout"],
    actions: &[
        ("Stop the monkey", "monkey off"),
        ("Start the monkey", "monkey on"),
    ],
    speed: 1.0,
};
