//! Experiments: the result of a run over a period, and one sentence on what a change did to it.
//!
//! An [`Outcome`] is a run computed to the end of the period. [`summarise`] measures two of them
//! into [`Figures`], finds what the reader changed, and asks the system's topic for its findings.
//! Those are [templates](template) that can only quote the figures, so each number in a
//! [`Sentence`] is a [`Claim`], which `tests/claims` recomputes from the trace.
//!
//! The topics are in `topics`, with their [questions](Question) and the tests of their first
//! experiments. The home page's tour has a [`demo`] of each key topic.
//!
//! [`sweeps`] makes many runs at once, over seeds or a parameter, and [`story_paper`] prints a
//! story with the result of each step, given the [`story_results`] of its programs.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

mod advice;
mod cause;
pub mod demo;
mod figures;
mod measured;
mod outcome;
mod question;
mod sentence;
mod step;
pub mod story_paper;
pub mod story_results;
mod summary;
pub mod sweeps;
pub mod template;
#[cfg(test)]
mod testing;
mod topics;
mod words;

pub use advice::Advice;
pub use figures::{Figure, Figures};
pub use measured::Comparison;
pub use outcome::{Outcome, has_same_panes, is_same_run};
pub use question::{FindQuestion, Question, find_question};
pub use sentence::{Sentence, Violation};
pub use step::{SaysError, StepWording, check_says, checked_sentence};
pub use summary::{Summarise, Summary, summarise};
pub use template::{Claim, Side};
pub use topics::questions;
