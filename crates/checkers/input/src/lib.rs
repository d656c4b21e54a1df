//! Helpers for reading users' files. This crate depends on no other in the workspace, so the
//! history checker builds without the simulator.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

pub mod csv;
pub mod nearest;
pub mod records;
pub mod text;
