//! Checkers for the exercises in which a learner implements Raft step by step.
//!
//! Those named `raft-…` read the Python attributes that the task prescribes, such as `term`. Those
//! named `store-…` see only what clients see, so they suit any replicated store. Those named
//! `optional-raft-…` apply Raft's rules only if the program has those attributes, so an exercise
//! can also accept other kinds of store.

mod election;
mod history;
mod log;
mod period;
mod store;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Checker, Violation};
use faultline_sim::NodeId;

use crate::host::history::seconds;
use history::{Attributes, History};

/// The checkers that test suites can name.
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
        name: "raft-election-attributes",
        help: "Every node has the attributes term and leader, with the right types.",
        check: |lab, _| History::of(lab, Attributes::Election).map(drop),
    },
    Checker {
        name: "raft-log-attributes",
        help: "Every node has term, leader, entries and committed, with the right types.",
        check: |lab, _| History::of(lab, Attributes::Log).map(drop),
    },
    Checker {
        name: "optional-raft-election-safety",
        help: "Like raft-election-safety, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Election, election::is_safe(lab, limit)),
    },
    Checker {
        name: "optional-raft-leader-elected",
        help: "Like raft-leader-elected, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Election, election::has_leader(lab, limit)),
    },
    Checker {
        name: "optional-raft-leader-stable",
        help: "Like raft-leader-stable, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Election, election::is_stable(lab, limit)),
    },
    Checker {
        name: "optional-raft-log-matching",
        help: "Like raft-log-matching, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Log, log::logs_match(lab, limit)),
    },
    Checker {
        name: "optional-raft-commit-safety",
        help: "Like raft-commit-safety, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Log, log::commits_last(lab, limit)),
    },
    Checker {
        name: "optional-raft-commit-progress",
        help: "Like raft-commit-progress, but a program without the attributes passes.",
        check: |lab, limit| optional(lab, Attributes::Log, log::commits_advance(lab, limit)),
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

type CheckResult = Result<(), Violation>;

/// Passes a failed check if the program does not have Raft's attributes, which an optional checker
/// does not require.
fn optional(lab: &Lab, attributes: Attributes, checked: CheckResult) -> CheckResult {
    match checked {
        Err(_) if History::of(lab, attributes).is_err() => Ok(()),
        checked => checked,
    }
}

fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

fn names(nodes: &[NodeId]) -> String {
    faultline_runtime::text::listed(nodes.iter().copied().map(name), "and")
}

const fn is_majority(count: usize, nodes: usize) -> bool {
    2 * count > nodes
}
