//! The lesson page's logic, on the real lessons. [`support::Tab`] stands in for the browser.

#![cfg(not(target_arch = "wasm32"))]

mod address;
mod article;
mod briefs;
mod captions;
mod carried;
mod completion;
mod copies;
mod deeper;
mod ending;
mod engine;
mod experiments;
mod faults;
mod files;
mod gallery;
mod goals;
mod journey;
mod lab;
mod legibility;
mod lesson_ends;
mod panels;
mod practice;
mod presenting;
mod quiz;
mod recap;
mod released;
mod ring;
mod settings;
mod share;
mod speech;
mod step_sliders;
mod steps;
mod story;
mod studio;
// Some of these helpers are used only by the tests that need the Python engine.
#[allow(dead_code)]
mod support;
mod terminal;
mod time;
mod timeline;
mod timing;
mod tools;
mod tour;
mod versions;
mod voting;
mod worksheet;

// The checker of the playgrounds' results serves the steps' sliders too.
#[allow(dead_code)]
#[path = "../../../experiments/tests/claims"]
mod claims {
    pub mod check;
    pub mod oracles;
    pub mod trace;
}

use claims::{oracles, trace};
use proptest::test_runner::{Config, RngSeed};

/// The same few random cases every time, or all of them in a full sweep.
fn seeded(few: u64, all: u64) -> Config {
    Config {
        cases: faultline_testing::seeds(few, all).count() as u32,
        max_shrink_iters: 200,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    }
}
