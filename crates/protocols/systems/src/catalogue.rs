//! The list of all systems. `docs/systems.md` explains how to add one.

use crate::SystemInfo;
use crate::checker::Checker;

/// Derives everything that has to name each system: its re-export, the registry, the table of
/// checkers and `each_system!`. These are separate items, so that the page can link one system
/// without the others. `$d` must be a dollar sign, which the inner macro needs.
macro_rules! register {
    ($d:tt $($family:ident::$system:ident $([$($checkers:path),+])?,)*) => {
        $(pub use $family::$system;)*

        static REGISTRY: &[&SystemInfo] = &[
            $(&$system::INFO,)*
            #[cfg(feature = "view")]
            &crate::studio::INFO,
        ];

        /// Each system's module name, with its lists of checkers.
        const CHECKERS: &[(&str, &[&[Checker]])] =
            &[$((stringify!($system), &[$($($checkers),+)?])),*];

        /// Calls a macro with the modules of all systems, in the order of the course.
        #[cfg(feature = "view")]
        #[macro_export]
        macro_rules! each_system {
            ($d callback:ident) => { $d callback! { $($system)* studio } };
        }
    };
}

// In the order of the course, each with its checkers if it has any. The studio comes last, and only
// with the feature `view`.
register! { $
    faultline_load::service [service::checkers::CHECKERS],
    faultline_load::rate_limit [rate_limit::checkers::CHECKERS],
    faultline_replication::sharding [sharding::checkers::CHECKERS],
    faultline_replication::gossip,
    faultline_replication::bully,
    faultline_replication::quorum,
    faultline_programmable::capstone [capstone::checkers::CHECKERS],
    faultline_load::registry,
    faultline_load::breaker,
    faultline_load::stampede,
    faultline_consensus::raft,
    faultline_consensus::canary,
    faultline_programmable::datacenter [datacenter::CHECKERS],
    faultline_programmable::own_nodes [
        own_nodes::checkers::CHECKERS,
        own_nodes::raft_checkers::CHECKERS
    ],
    faultline_programmable::maelstrom [maelstrom::checkers::CHECKERS],
    faultline_load::rpc,
    faultline_consensus::transactions,
    faultline_consensus::kv,
}

/// Every system, in the order of the course.
pub fn registry() -> &'static [&'static SystemInfo] {
    REGISTRY
}

/// Finds a system by its public name: a built-in one, or a protocol that has been
/// [installed](crate::hosted::install).
pub fn find(name: &str) -> Option<&'static SystemInfo> {
    let built_in = REGISTRY.iter().copied().find(|info| info.name == name);
    built_in.or_else(|| crate::protocol::find(&|info, _| info.name == name))
}

/// The [checkers](crate::checker) that a system offers to test suites, by its public name.
pub fn checkers(system: &str) -> impl Iterator<Item = &'static Checker> + use<> {
    let module = module_name(system);
    let entry = CHECKERS.iter().find(|(name, _)| *name == module);
    entry
        .into_iter()
        .flat_map(|(_, lists)| *lists)
        .copied()
        .flatten()
}

/// The name of a system's module: the system's name with an underscore for each hyphen. The system
/// `lab` is in the module `own_nodes`, because [`lab`](crate::lab) is the runtime's module for
/// runs.
pub fn module_name(system: &str) -> String {
    match system {
        "lab" => "own_nodes".into(),
        _ => system.replace('-', "_"),
    }
}
