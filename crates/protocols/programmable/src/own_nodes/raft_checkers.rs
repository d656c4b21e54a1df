//! Checkers for the stages of a learner's Raft.
//!
//! Those named `raft-…` read the attributes that the task prescribes. Those named `store-…` see
//! only what clients see, so they suit any replicated store.

mod election;
mod history;
mod log;
mod period;
mod store;

use faultline_runtime::checker::Checker;
use faultline_sim::{NodeId, Time};

/// The checkers, for the catalogue.
pub const CHECKERS: &[Checker] = &[
    Checker {
        name: "raft-election-safety",
        help: "No term has two leaders, a leader's term has reached a majority, and no node's \
               term decreases. Reads term and leader.",
        check: election::is_safe,
    },
    Checker {
        name: "raft-leader-elected",
        help: "A connected majority agrees on a leader within `limit` seconds.",
        check: election::has_leader,
    },
    Checker {
        name: "raft-leader-stable",
        help: "Once all nodes agree on a leader, nobody starts another term.",
        check: election::is_stable,
    },
    Checker {
        name: "raft-log-matching",
        help: "Logs with the same term at an index are identical up to it. Reads entries.",
        check: log::logs_match,
    },
    Checker {
        name: "raft-commit-safety",
        help: "A committed entry stays on a majority, is in every later leader's log and is the \
               same on all nodes. Reads committed.",
        check: log::commits_last,
    },
    Checker {
        name: "raft-commit-progress",
        help: "Every node of a connected majority commits a new entry within `limit` seconds.",
        check: log::commits_advance,
    },
    Checker {
        name: "store-needs-majority",
        help: "No write is acknowledged while no majority is connected.",
        check: store::needs_majority,
    },
    Checker {
        name: "store-available",
        help: "While a majority is connected, a read or write is answered every `limit` seconds.",
        check: store::is_available,
    },
];

fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

fn names(nodes: &[NodeId]) -> String {
    faultline_runtime::text::listed(nodes.iter().copied().map(name), "and")
}

/// Elections take tens of milliseconds, so tenths of a second would be too coarse.
fn seconds(at: Time) -> String {
    format!("{:.2} s", at.as_secs_f64())
}

const fn is_majority(count: usize, nodes: usize) -> bool {
    2 * count > nodes
}
