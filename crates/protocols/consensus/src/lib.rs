//! Raft, two-phase commit and the stores built on them.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", test)))]

// The derives emit paths that start with `faultline_systems`.
extern crate faultline_runtime as faultline_systems;

pub mod canary;
pub mod kv;
mod past;
pub mod raft;
pub mod transactions;
