//! Experiments: the result of a whole run, and one sentence on what a change did to it. This crate
//! is internal, and may change in any release.
//!
//! An [`Outcome`] is a run computed to its end. [`explain`] compares two of them: it finds what the
//! reader changed, has the system's topic measure both runs, and puts that into words last.
//! The seven key topics each have a file in `topics`, with their [questions](Question) and the
//! tests of their first experiments. Any other system is described by its headline.
//! The home page's tour has a [`demo`] of each.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", test)))]

mod cause;
pub mod demo;
mod outcome;
mod question;
mod sentence;
mod summary;
#[cfg(test)]
mod testing;
mod topics;
mod words;

pub use outcome::Outcome;
pub use question::{Question, questions};
pub use sentence::{Comparison, Sentence, Violation, explain};
pub use summary::{Summarise, Summary, summarise};
