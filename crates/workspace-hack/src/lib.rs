//! Asks for every feature that the native build uses of the crates that it shares.
//!
//! Cargo compiles a crate again, with all that depends on it, for each set of features that a
//! command asks of it. Every package's tests and the command line depend on this crate, so
//! `cargo test`, `cargo test -p` and xtask all share one build. `crates/xtask/src/features.rs`
//! checks that, and says what is missing.
