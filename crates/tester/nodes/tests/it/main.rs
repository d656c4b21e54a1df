//! Whole tests of nodes that run in this process.

mod caveats;
mod common;
mod faults;
mod mistakes;
mod recording;
mod report;
mod sentences;
mod startup;
mod strictness;
mod workloads;
