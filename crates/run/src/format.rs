//! The files that users keep.

mod layout;
pub mod progress_file;
pub mod run_file;
