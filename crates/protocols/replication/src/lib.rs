//! Protocols that place, replicate and spread data, and elect a leader.

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

pub mod bully;
pub mod gossip;
mod halo;
pub mod quorum;
pub mod sharding;
