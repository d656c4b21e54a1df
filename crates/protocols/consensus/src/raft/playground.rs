//! The playground's scenarios.

use faultline_runtime::{Playground, Scenario};

/// Plain Raft, as in figure 2 of the paper, on a network that is slow enough to watch.
const WATCHABLE: &[(&str, &str)] = &[
    ("latency", "200ms"),
    ("heartbeat_every", "800ms"),
    ("election_timeout", "2s"),
    ("write_every", "4s"),
    ("pre_vote", "false"),
    ("check_quorum", "false"),
    ("two_hosts", "false"),
];

const fn scenario(title: &'static str, commands: &'static [(u64, &'static str)]) -> Scenario {
    Scenario {
        params: WATCHABLE,
        commands,
        ..Scenario::titled(title)
    }
}

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        scenario("A healthy cluster", &[]),
        scenario(
            "The leader crashes",
            &[(3_000, "crash leader"), (11_000, "restart 2")],
        ),
        scenario(
            "Leader in the minority",
            &[
                (3_000, "partition client,1,2"),
                (8_500, "say leader hello"),
                (11_000, "heal"),
            ],
        ),
        scenario(
            "A split vote",
            &[
                (2_500, "crash leader"),
                (3_200, "timeout 1"),
                (3_200, "timeout 3"),
            ],
        ),
        scenario(
            "An isolated follower returns",
            &[(2_500, "partition 3"), (9_500, "heal")],
        ),
        scenario(
            "An uncommitted write is overwritten",
            &[
                (3_000, "partition 2"),
                (3_500, "say 2 hello"),
                (10_000, "heal"),
            ],
        ),
    ],
    params: &[
        "nodes",
        "election_timeout",
        "timeout_randomness",
        "pre_vote",
        "write_every",
    ],
    actions: &[
        ("Send a write", "write hello"),
        ("Crash the leader", "crash leader"),
    ],
    speed: 0.4,
};
