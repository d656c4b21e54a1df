// Skip this crate when building tests for wasm32: its tests run natively, and it would only slow
// that build down.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]
//! The catalogue of the systems that Faultline teaches.
//!
//! ```
//! use faultline_sim::Time;
//! use faultline_systems::{Values, find};
//!
//! let bully = find("bully").expect("it is in the catalogue");
//! let mut lab = (bully.start)(&Values::defaults(bully.params), 1);
//! lab.insert(Time::from_secs(3), "crash 3")?;
//! assert!(lab.seek(Time::from_secs(20), u64::MAX).reached);
//! # Ok::<(), faultline_systems::CommandError>(())
//! ```
//!
//! The runtime and all protocols are re-exported, so this one crate is enough to use any of them.

/// Compiles and runs the examples in the guide to writing a system, as doctests.
#[cfg(doctest)]
#[doc = include_str!("../../../../docs/systems.md")]
struct Guide;

/// The example on the front page of `faultline-derive`, whose generated code needs this crate.
#[cfg(doctest)]
#[doc = include_str!("../../../simulator/derive/src/example.md")]
struct DeriveExample;

pub mod catalogue;
pub mod designs;
mod first_sweeps;
pub mod live;
pub mod theory;

pub use catalogue::*;
pub use faultline_programmable::scenario_program;
pub use faultline_programmable::{hosted, stdio};
pub use faultline_runtime::*;
#[cfg(feature = "view")]
pub use faultline_studio as studio;
pub use first_sweeps::{FirstSweep, LoadSweep, first_sweep, load_sweep};
