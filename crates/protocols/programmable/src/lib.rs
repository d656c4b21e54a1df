//! Systems whose behaviour comes from a learner's program.

// Skip this crate when building tests for wasm32: its tests run natively, and it would only slow
// that build down.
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

pub use program::scenario_program;
