//! A system drawn in the studio: its parts, its file and its edits.
//! This crate is internal, and may change in any release.
