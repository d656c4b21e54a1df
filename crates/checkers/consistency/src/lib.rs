//! Checks a recorded history for linearizability, or for isolation anomalies.

// The tests only run natively, so a wasm32 test build compiles this crate as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

pub mod isolation;
pub mod linearizability;
