//! The WebAssembly entry point of `faultline test`, which static/test/worker.js calls. It is a
//! separate module, so that testing a node does not download the Python engine, and no lesson
//! downloads the WASI interpreter.
//!
//! static/test/types.d.ts describes the values that go in and out. An error is a text for the user.
#![cfg(target_arch = "wasm32")]

mod program;
mod progress;
mod replay;
mod row;
mod wire;
