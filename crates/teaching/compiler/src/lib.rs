//! The lesson compiler: makes a course of lesson folders, and lints it by playing it through.
//!
//! A lesson is a folder `NN-slug` with `lesson.toml` (everything a machine acts on) and
//! `lesson.md` (everything a person reads); `course.toml` beside the folders names the tracks,
//! and `glossary.toml` defines the terms.
//! [`course_files`] reads the files into a map from path to text, so that nothing else here needs a
//! file system. [`Selection::parse`] parses each file, and both the [`Compiled`] course and lint's
//! findings come from the result.
//!
//! Because lint plays every lesson, a change to a system cannot silently falsify the numbers in its
//! prose. From format 5, lint also paints each step, and checks that the picture shows what the
//! text names.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

mod captions;
mod course_file;
pub mod course_files;
mod deeper;
mod designs;
mod draft;
mod draw;
mod edits;
mod figures;
mod glossary;
mod goals;
mod lead_in;
mod mentions;
pub mod migrate;
mod outline;
mod painted;
mod parsed;
mod paths;
mod play;
mod practice;
mod protocol;
mod questions;
mod read;
pub mod screens;
mod selection;
mod sliders;
mod step_picture;
mod still;
pub mod stops;
mod stories;
mod suites;
mod sweeps;
mod syllabus;

use faultline_lesson::Course;
use faultline_lesson::parser::{Diagnostic, Files};
use faultline_run::Engine;

pub use course_file::{broker_of, title_problem, wants_no_solutions};
pub use goals::brief::{AnswerKey, Trick};
pub use goals::solution::{play_solution, solution_in_words, solutions_in_words};
pub use parsed::{Compiled, Parsed};
pub use read::Detail;
pub use selection::Selection;
pub use sliders::{as_shown, offered_slider, sentences_at_stops};
pub use step_picture::StepPicture;
pub use still::still;

/// Reads a lessons folder that includes no built-in lesson. For any other, use a [`Selection`].
///
/// # Errors
/// As [`Parsed::compile`].
pub fn compile(files: &Files) -> Result<Course, Vec<Diagnostic>> {
    Ok(Selection::new(files.clone(), Files::new())
        .compile()?
        .course)
}

/// Reports every problem in a lessons folder: the errors from [`compile`], and those found by
/// playing each lesson's steps in order. Lessons with code are played only if `engine` is given.
/// Wherever the learner must write code, the starter code must fail and the solution must pass.
pub fn lint(files: &Files, engine: Option<&dyn Engine>) -> Vec<Diagnostic> {
    let selection = Selection::new(files.clone(), Files::new());
    selection.parse().lint(&|_| true, engine)
}
