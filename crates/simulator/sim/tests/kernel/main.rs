//! The kernel's promises, tested on random programs of faults and commands.
//!
//! Every checker has a canary: a broken run that it must catch.

#![cfg(not(target_arch = "wasm32"))]

mod checks;
mod faults;
mod invariants;
mod program;
mod properties;
mod sweep;
mod timeline;
