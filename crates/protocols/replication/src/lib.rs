//! Protocols that place, replicate and spread data, and elect a leader.

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

pub mod bully;
pub mod gossip;
mod halo;
mod low_pane;
pub mod quorum;
pub mod sharding;
