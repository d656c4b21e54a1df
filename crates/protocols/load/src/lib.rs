//! Protocols for serving requests under load and failure.

// The tests are native only, and must not slow down the wasm32 test build.
#![cfg(not(all(target_arch = "wasm32", test)))]

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

mod charts;
mod ports;
mod recorders;
#[cfg(test)]
mod testing;

pub mod backoff;
pub mod breaker;
pub mod rate_limit;
pub mod registry;
pub mod rpc;
pub mod service;
pub mod stampede;
pub mod waiting;
