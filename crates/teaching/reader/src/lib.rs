//! The reader's side of the course: the steps of a lesson, playback, the terminal, search,
//! an article's figures and handouts. None of it needs a browser.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

pub mod console;
pub mod figure;
pub mod handout;
pub mod pacing;
pub mod search;
pub mod walkthrough;
