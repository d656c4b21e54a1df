//! Tests of the runtime that need real systems, and tests that walk the whole catalogue.

#![cfg(not(target_arch = "wasm32"))]

mod answer;
mod catalogue;
mod code;
mod consensus_theory;
mod durations;
mod fault_composition;
mod inspect;
mod judge;
mod labels;
mod live;
mod load_curves;
mod long_runs;
mod mechanisms;
mod model;
mod properties;
mod replication_theory;
mod spacetime;
