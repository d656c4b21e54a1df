// This crate's tests only run natively, so a wasm32 test build compiles it as empty. The attribute
// precedes the crate's documentation so that the doctest below is excluded too.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

//! Describes a simulation run as a value that can be stored, shared and replayed.
//!
//! A [`Run`] names a system, its parameters, a seed and a list of timed commands, which together
//! determine every event. It may have several *panes*: variants that are compared side by side.
//!
//! - [`link`] and [`mod@format`] store a run as a link or a file, and read those of every release.
//! - [`placing`] inserts its commands into the running simulations of its panes.
//! - [`recording`] sends a run with a learner's program to an interpreter.
//! - [`outcome`] and [`designs`] hold its results.
//! - [`explore`] searches for a fault schedule that violates an invariant, then shrinks it.
//!
//! This crate contains no protocols; `faultline-systems` has the catalogue.
//!
//! # Example
//!
//! Describe a Raft cluster in which a node crashes, and store it in both forms that
//! `faultline replay` accepts.
//!
//! ```
//! use faultline_run::{Panes, Run, TimedCommand};
//! use faultline_sim::Time;
//!
//! let mut run = Run::of_system("raft", 42);
//! run.set(Panes::All, &[("nodes".into(), "3".into())]);
//! run.place(TimedCommand::new(Time::from_secs(5).as_nanos(), "crash 2"));
//! run.at = Time::from_secs(10).as_nanos();
//! assert_eq!(run.fault_count(), 1);
//!
//! assert_eq!(Run::from_link(&run.to_link()?)?, run);
//! assert_eq!(Run::from_file(&run.to_file()?)?, run);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod comparison;
pub mod designs;
pub mod error;
pub mod explore;
pub mod format;
pub mod link;
pub mod outcome;
pub mod placing;
pub mod recording;
pub mod run;
pub mod slip;

pub use comparison::SavedComparison;
pub use error::RunError;
pub use format::SavedRun;
pub use link::*;
pub use recording::*;
pub use run::*;

/// The maximum number of events replayed at once to restore the cursor after a run is edited.
pub const SETTLE_EVENTS: u64 = 5_000_000;
