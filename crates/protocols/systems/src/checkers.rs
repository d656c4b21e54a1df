//! The [checkers](crate::checker) that each system offers to test suites.

use crate::checker::Checker;
use crate::{capstone, datacenter, maelstrom, own_nodes, rate_limit, service, sharding};

const CHECKERS: &[(&str, &[Checker])] = &[
    // Each entry is a system's public name and some of its checkers.
    ("lab", own_nodes::checkers::CHECKERS),
    ("lab", own_nodes::raft_checkers::CHECKERS),
    ("maelstrom", maelstrom::checkers::CHECKERS),
    ("datacenter", datacenter::CHECKERS),
    ("capstone", capstone::checkers::CHECKERS),
    ("rate-limit", rate_limit::checkers::CHECKERS),
    ("service", service::checkers::CHECKERS),
    ("sharding", sharding::checkers::CHECKERS),
];

/// The checkers of a system, by its public name.
pub fn checkers(system: &str) -> impl Iterator<Item = &'static Checker> {
    let lists = CHECKERS.iter().filter(move |(name, _)| *name == system);
    lists.flat_map(|(_, checkers)| *checkers)
}
