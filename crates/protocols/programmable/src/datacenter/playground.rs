//! The data centre's playground: four designs under steady traffic.

use faultline_runtime::{Playground, Scenario};

use crate::program;

/// Enough requests that, at the playground's speed, a simulation outlasts any viewer.
const MANY_REQUESTS: (&str, &str) = ("requests", "5000");

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: &[("rate", "45"), MANY_REQUESTS],
            code: program::BALANCED,
            ..Scenario::titled("Four workers behind a load balancer")
        },
        Scenario {
            params: &[("rate", "90"), MANY_REQUESTS],
            code: program::BOTTLENECK,
            ..Scenario::titled("The database is the bottleneck")
        },
        Scenario {
            params: &[("rate", "50"), MANY_REQUESTS],
            code: program::HOT_KEY,
            ..Scenario::titled("Sharding with a hot key")
        },
        Scenario {
            params: &[
                ("fails_every", "2s"),
                ("back_after", "1s"),
                ("lasts", "200s"),
            ],
            code: program::REPLICATED,
            ..Scenario::titled("Replicated databases, with failures")
        },
    ],
    params: &["rate", "busiest", "fails_every", "back_after"],
    actions: &[("Crash DB1", "crash DB1"), ("Restart DB1", "restart DB1")],
    speed: 0.1,
};
