//! The hash playground without a DOM, and the sets of keys that it and the command line read.

#![cfg(not(all(target_arch = "wasm32", test)))]

pub mod key_file;
mod keys;
mod link;
mod playground;
mod results;
mod setup;

pub use keys::{Keys, PRESET_COUNTS, Preset};
pub use link::{HashLinkError, Linked};
pub use playground::{Action, Figure, Lookup, PREFIXES_MAX, Playground, Prefix, SCORE_COLUMNS};
pub use results::Results;
pub use setup::{Function, Setup, Tab};

/// Where the playground is on the site.
pub const ADDRESS: &str = "#/hash";

#[cfg(test)]
mod tests;
