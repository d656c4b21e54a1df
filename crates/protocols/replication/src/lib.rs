//! Protocols that place, replicate and spread data, and elect a leader.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", test)))]

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

pub mod bully;
pub mod gossip;
mod halo;
mod low_pane;
pub mod quorum;
pub mod sharding;
