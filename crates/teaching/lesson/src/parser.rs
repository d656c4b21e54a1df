//! Reading one lesson's `lesson.toml` and `lesson.md`, and saying what is wrong with them.
//!
//! This is the front end of `faultline-compiler`. It runs no lesson and parses no Python, so the
//! page can use it to open a story's folder, and to read an instructor's edits.

mod characters;
mod diagnostic;
mod literal;
mod markdown;
mod mismatch;
pub mod rules;
pub mod snippet;
pub mod write;

// The layouts of a lesson's folder and files, which `docs/lessons.md` describes key by key.
pub mod article_file;
pub mod folder;
pub mod manifest;
pub mod prose;
pub mod sweeps_file;

pub use diagnostic::{Diagnostic, Diagnostics, Source};
#[doc(inline)]
pub use folder::{Files, MAX_FILE_BYTES};
pub use rules::MAX_STEPS_PER_LESSON;
