//! WASI programs as nodes in virtual time.
//!
//! Each node is an instance of a [`Module`] in the wasmi interpreter. It runs until it waits for
//! input or a timer, and its clock and random numbers come from the seed, so a test has the same
//! outcome on every machine. No call reaches a real file, environment variable or network.
//!
//! A compiler such as Wasmtime would run a busy test several times as fast, but it would lengthen
//! every installation, and take seconds over each new module. It also counts fuel differently, so
//! the command line and the page would stop a long computation at different points.

mod cluster;
mod fuel;
mod limits;
mod mistakes;
mod module;
mod process;
mod system;

pub use module::Module;
