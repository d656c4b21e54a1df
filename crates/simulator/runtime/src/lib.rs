//! The framework that every protocol builds on.
//!
//! A protocol implements [`System`] and describes itself in a [`SystemInfo`]. The page, the tests
//! and the command line hold a [`Lab`], which runs any system without knowing which one it is.
//! This crate knows no protocol: they live in `crates/protocols`, and `faultline-systems` lists them.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

// The derives emit paths that start with `faultline_systems`.
extern crate self as faultline_systems;

pub mod checker;
pub mod code;
pub mod commands;
mod info;
#[doc(hidden)]
pub mod journal;
pub mod lab;
#[doc(hidden)]
pub mod leader_faults;
pub mod number;
pub mod panels;
pub mod param;
mod playground;
pub mod protocol;
pub mod record;
mod shared_vec;
pub mod testing;
pub mod text;
pub mod traffic;
pub mod typed;
pub mod values;

pub use commands::{COMMAND_CHARS_MAX, COMMON_COMMANDS};
pub use info::*;
pub use lab::*;
pub use param::*;
pub use playground::{Playground, Scenario};
pub use record::*;
pub use shared_vec::SharedVec;
pub use values::*;
