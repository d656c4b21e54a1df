//! The page's components in a real browser, and the pictures that they paint.
//!
//! `cargo test --target wasm32-unknown-unknown` runs these. They need no assembled site: the
//! lessons are compiled in the browser, and the test runner serves the style sheets.

#![cfg(target_arch = "wasm32")]

mod balancing;
mod breaker;
mod bully;
mod dialog;
mod gossip;
mod quorum;
mod rate_limit;
mod series;
mod sharding;
mod support;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
