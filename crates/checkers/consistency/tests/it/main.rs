//! The tests of both checkers.

#![cfg(not(target_arch = "wasm32"))]

mod isolation;
mod linearizability;
