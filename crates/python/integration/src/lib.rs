//! The tests of the course and of the page's logic that need the Python engine.
//!
//! They have a package of their own so that plain `cargo test` need not compile the engine.
