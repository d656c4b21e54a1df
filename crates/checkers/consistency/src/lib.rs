//! Checkers of recorded histories: [`linearizability`] for operations on single keys, and
//! [`isolation`] for transactions.

// The tests only run natively, so a wasm32 test build compiles this crate as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

pub mod isolation;
pub mod linearizability;
