//! The playground: each service at work, and what its consistency costs.

use faultline_runtime::{Playground, Scenario};

use crate::program;

pub const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: &params("lin-kv"),
            code: program::LIN_KV_PROXY,
            ..Scenario::titled("A store on top of lin-kv")
        },
        Scenario {
            params: &params("g-counter"),
            code: program::SEQ_KV_COUNTER,
            ..Scenario::titled("A counter on top of seq-kv")
        },
        Scenario {
            params: &params("unique-ids"),
            code: program::TIMESTAMP_IDS,
            ..Scenario::titled("IDs from a timestamp oracle")
        },
        Scenario {
            params: &params("pn-counter"),
            commands: &[(5_000, "isolate n1"), (12_000, "heal")],
            code: program::PN_COUNTER,
            ..Scenario::titled("A PN-counter in a partition")
        },
    ],
    params: &["nodes", "rate", "latency", "trouble"],
    actions: &[("Isolate n1", "isolate n1"), ("Heal", "heal")],
    speed: 1.0,
};

const fn params(workload: &'static str) -> [(&'static str, &'static str); 4] {
    [
        ("workload", workload),
        ("latency", "300ms"),
        ("rate", "1"),
        ("lasts", "300s"),
    ]
}
