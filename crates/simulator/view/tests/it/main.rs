//! Pictures, their layout and their text alternatives.

#![cfg(not(target_arch = "wasm32"))]

mod chart;
mod common;
mod comparison;
mod contrast;
mod layout;
mod legibility;
mod picture;
mod pictures;
mod sentences;
mod short_panes;
mod spacetime;
mod tiny_data;
