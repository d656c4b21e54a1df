//! The site assembler: everything that a course adds to the built page.
//!
//! An [`Assembly`] provides the compiled lessons immediately. Tapes (recorded program results),
//! stills (lesson thumbnails) and articles take minutes to build for a whole course, so a [`Maker`]
//! builds each on demand and keeps it in a [`Cache`].
//! Python is reached only through [`Engine`](faultline_run::Engine), so the same code runs in
//! `faultline serve` and `faultline site`, and as WebAssembly for `cargo xtask serve`.
//!
//! The release archive carries the cache, in which figures are kept apart from the wording.

pub mod article;
mod assembly;
mod cache;
pub mod checkout;
mod maker;
mod opening;
mod originals;
mod solutions;
pub mod tape;
pub mod walk;

use std::collections::BTreeMap;

pub use assembly::{Assembly, FOLDERS};
pub use cache::{Cache, INVENTORY};
pub use maker::Maker;
pub use opening::snapshot::Snapshot;

/// Files by their addresses within a site, with `/` between folders.
pub type Files = BTreeMap<String, Vec<u8>>;
