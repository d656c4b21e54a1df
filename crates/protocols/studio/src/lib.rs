//! The studio: a [`design`] as plain data, and the system that runs it.
//!
//! Each [`Machine`] is a process that behaves as its part does, and reports each [`event`]. From
//! those, the meters measure the load and the audit checks the data; neither affects the run.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

mod audit;
mod catalogue;
mod confirmed;
pub mod design;
pub mod diagnosis;
pub mod disruption;
pub mod event;
pub mod explain;
pub mod follow;
mod machine;
mod memory;
pub mod message;
mod meters;
mod moment;
mod parts;
pub mod picture;
mod plan;
mod platform;
pub mod probe;
pub mod results;
pub mod status;
mod system;
mod table;

pub use catalogue::{INFO, design_of};
pub use confirmed::Confirmed;
pub use machine::Machine;
pub use system::Studio;
