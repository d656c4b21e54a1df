//! Whole tests of nodes that run in this process.

mod common;
mod faults;
mod mistakes;
mod recording;
mod workloads;
