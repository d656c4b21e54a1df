//! Pictures, their layout and their text alternatives.

mod chart;
mod common;
mod contrast;
mod layout;
mod legibility;
mod picture;
mod pictures;
mod sentences;
mod spacetime;
