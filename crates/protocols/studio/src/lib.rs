//! The system that runs a design from the studio.
//! This crate is internal, and may change in any release.
