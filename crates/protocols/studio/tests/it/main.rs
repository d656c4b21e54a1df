//! The studio, tested through its public interface.

#![cfg(not(target_arch = "wasm32"))]

mod audit;
mod choices;
mod design;
mod diagnosis;
mod examples;
mod explain;
mod figures;
mod follow;
mod graph;
mod laws;
mod memory;
mod parts;
mod picture;
mod random;
mod theory;
mod watch;
