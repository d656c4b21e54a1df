//! The linearizability checker against known histories and a brute-force search.

#![cfg(not(target_arch = "wasm32"))]

mod all_orders;
mod incremental;
mod rules;
mod stores;
