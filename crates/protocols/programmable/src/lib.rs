//! Systems whose behaviour comes from a learner's program.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", test)))]

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

pub mod capstone;
mod caption;
pub mod datacenter;
mod detail;
mod host;
pub mod hosted;
mod latency_chart;
pub mod maelstrom;
pub mod own_nodes;
mod program;
mod role_faults;
mod sentences;
pub mod stdio;

#[doc(hidden)]
pub use program::scenario_program;
