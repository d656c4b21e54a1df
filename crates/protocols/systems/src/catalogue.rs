//! The list of all systems. `docs/systems.md` explains how to add one.

use crate::SystemInfo;

/// Calls a macro with the modules of all systems, in the order of the course.
#[cfg(feature = "view")]
#[macro_export]
macro_rules! each_system {
    ($callback:ident) => {
        $crate::each_system_and! { $callback studio }
    };
}

/// Calls a macro with the modules of all systems but the studio, which needs the feature `view`.
#[cfg(not(feature = "view"))]
#[macro_export]
macro_rules! each_system {
    ($callback:ident) => {
        $crate::each_system_and! { $callback }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! each_system_and {
    ($callback:ident $($optional:ident)*) => {
        $callback! {
            service
            rate_limit
            sharding
            gossip
            bully
            quorum
            capstone
            registry
            breaker
            stampede
            raft
            canary
            datacenter
            own_nodes
            maelstrom
            rpc
            transactions
            kv
            $($optional)*
        }
    };
}

macro_rules! list {
    ($($system:ident)*) => {
        static REGISTRY: &[&SystemInfo] = &[$(&crate::$system::INFO),*];
    };
}
each_system!(list);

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

/// The name of a system's module: the system's name with an underscore for each hyphen. The system
/// `lab` is in the module `own_nodes`, because [`lab`](crate::lab) is the runtime's module for
/// runs.
pub fn module_name(system: &str) -> String {
    match system {
        "lab" => "own_nodes".into(),
        _ => system.replace('-', "_"),
    }
}
