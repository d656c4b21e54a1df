//! The [checkers](crate::checker) that each system offers to test suites.

use crate::checker::Checker;

const CHECKERS: &[(&str, &[Checker])] = &[
    // Each entry is a system's public name and some of its checkers.
    ("lab", crate::own_nodes::checkers::CHECKERS),
    ("lab", crate::own_nodes::raft_checkers::CHECKERS),
    ("maelstrom", crate::maelstrom::checkers::CHECKERS),
    ("datacenter", crate::datacenter::CHECKERS),
    ("capstone", crate::capstone::checkers::CHECKERS),
    ("rate-limit", crate::rate_limit::checkers::CHECKERS),
    ("service", crate::service::checkers::CHECKERS),
    ("sharding", crate::sharding::checkers::CHECKERS),
];

/// The checkers of a system, by its public name.
pub fn checkers(system: &str) -> impl Iterator<Item = &'static Checker> {
    let lists = CHECKERS.iter().filter(move |(name, _)| *name == system);
    lists.flat_map(|(_, checkers)| *checkers)
}
