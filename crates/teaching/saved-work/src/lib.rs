//! A learner's work in browser storage, as plain Rust over a [`Store`].
//!
//! - [`progress`]: the steps done and the predictions made.
//! - [`results`]: the goals solved and the closing questions answered, which a [`review`] sums up.
//! - [`shown`]: which attempts at a goal may have come from its solution.
//! - [`incidents`]: the best response to each incident.
//! - [`history`]: the versions of each lesson's program, which a [`draft::Draft`] records.
//! - [`exercises`]: the program at each exercise, and the versions that passed.
//! - [`measured`]: which stored results are known to be up to date.
//! - [`backup`]: everything in one file.
//! - [`recovery`]: values that could not be read.
//! - [`site`]: keeping apart the work on several sites of one host.
//! - [`edits`]: an instructor's changes to a lesson.
//!
//! `docs/formats.md` describes the keys and their formats.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

pub mod backup;
pub mod bookmarks;
pub mod briefs;
pub mod copies;
pub mod draft;
pub mod edits;
pub mod exercises;
pub mod history;
pub mod incidents;
pub mod measured;
mod merge;
pub mod missed;
pub mod practice;
pub mod progress;
pub mod recovery;
pub mod results;
pub mod revealed;
pub mod review;
pub mod shown;
pub mod site;
pub mod studio;

/// The prefix of the keys that a backup holds.
pub const PREFIX: &str = "faultline.";

/// Texts by key, shared between tabs: the browser's `localStorage`.
pub trait Store {
    /// All keys, in any order.
    fn keys(&self) -> Vec<String>;
    /// The text under a key.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a text.
    ///
    /// # Errors
    /// There is no room; the key keeps its value.
    fn set(&self, key: &str, text: &str) -> Result<(), Full>;
    /// Removes a key.
    fn remove(&self, key: &str);
}

/// The store refused a write.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("this browser's storage is full or disabled")]
pub struct Full;
