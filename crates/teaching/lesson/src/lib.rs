//! A lesson: its data, its files, and the judges of its goals and exercises.
//!
//! - The crate's root has the plain data, from [`Course`] down to [`Step`], which
//!   `faultline-compiler` makes and the page reads as it is.
//! - [`parser`] reads a lesson's `lesson.toml` and `lesson.md`.
//! - [`goals`] judges a run against a goal.
//! - [`incident`], [`practice`] and [`sweep`] have the data of `incident.toml`, `practice.toml` and
//!   `sweeps.toml`.
//! - [`test_runner`] runs an exercise's [`suite`] on a learner's program.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

mod annotations;
pub mod caption;
mod check;
pub mod direction;
mod edit;
mod exercise;
pub mod fragment;
pub mod glossary;
pub mod goals;
pub mod hash_batch;
pub mod hash_use;
pub mod incident;
pub mod lead_in;
mod lesson;
pub mod option_order;
pub mod outline;
pub mod parser;
pub mod path;
pub mod practice;
mod prose;
pub mod puzzle;
pub mod question;
pub mod scene;
pub mod sentences;
pub mod slider;
pub mod specimen;
pub mod staging;
pub mod suite;
pub mod sweep;
pub mod test_runner;
pub mod theory;
pub mod thumbnail;
mod withhold;
pub mod words;

pub use annotations::Annotations;
pub use check::{Check, Comparison, Found, Readings};
pub use lesson::{
    Code, Course, Example, Lesson, MAX_OPTION, MAX_OPTIONS, MAX_SENTENCE, MAX_TITLE, MainPart,
    Step, Track,
};
pub use prose::{Block, Inline, Link, plain, text_problem};
