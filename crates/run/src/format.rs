//! The files that users keep.

pub mod layout;
pub mod progress_file;
pub mod run_file;
