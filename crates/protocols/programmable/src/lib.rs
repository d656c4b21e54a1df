//! Systems whose behaviour comes from a learner's program.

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
mod sentences;
pub mod stdio;

#[doc(hidden)]
pub use program::scenario_program;
