//! The [checkers](crate::checker) that each system offers to test suites.

use faultline_evidence::Rule;

use crate::checker::Checker;
use crate::{capstone, datacenter, maelstrom, own_nodes, rate_limit, service, sharding};

const CHECKERS: &[(&str, &[Checker], &[Rule])] = &[
    // Each entry is a system's public name and some of its checkers, in both forms.
    (
        "lab",
        own_nodes::checkers::CHECKERS,
        own_nodes::checkers::RULES,
    ),
    (
        "lab",
        own_nodes::raft_checkers::CHECKERS,
        own_nodes::raft_checkers::RULES,
    ),
    (
        "maelstrom",
        maelstrom::checkers::CHECKERS,
        maelstrom::checkers::RULES,
    ),
    ("datacenter", datacenter::CHECKERS, datacenter::RULES),
    (
        "capstone",
        capstone::checkers::CHECKERS,
        capstone::checkers::RULES,
    ),
    (
        "rate-limit",
        rate_limit::checkers::CHECKERS,
        rate_limit::checkers::RULES,
    ),
    (
        "service",
        service::checkers::CHECKERS,
        service::checkers::RULES,
    ),
    (
        "sharding",
        sharding::checkers::CHECKERS,
        sharding::checkers::RULES,
    ),
];

/// The checkers of a system, by its public name.
pub fn checkers(system: &str) -> impl Iterator<Item = &'static Checker> {
    let lists = CHECKERS.iter().filter(move |(name, ..)| *name == system);
    lists.flat_map(|(_, checkers, _)| *checkers)
}

/// A system's checker of this name, in the form that gives evidence.
#[doc(hidden)]
pub fn rule(system: &str, checker: &str) -> Option<&'static Rule> {
    let lists = CHECKERS.iter().filter(|(name, ..)| *name == system);
    lists
        .flat_map(|(.., rules)| *rules)
        .find(|rule| rule.name == checker)
}
