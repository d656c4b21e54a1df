//! The instructor's side of a live room, as a state machine without I/O.
//!
//! The instructor repeats an [`Announcement`], a device repeats its [`Request`] until a [`Receipt`]
//! covers it, and each of these carries a whole state with a number that only grows. Messages may
//! therefore be lost, duplicated and reordered. The [`Host`] sends nothing that it has not stored,
//! so either side may also restart.
//!
//! Encryption, the transports and the student's side are in `static/live`.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

mod host;
pub mod lab;
mod messages;
mod question;
mod room;

pub use host::{Host, Outgoing};
pub use messages::{Announcement, Ballot, Command, LabReport, Receipt, Request, Shown};
pub use question::{Phase, Question, Refusal};
pub use room::{DEVICES_MAX, Overview, PRESENT_FOR_MS, Room, Tally};
