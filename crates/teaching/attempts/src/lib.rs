//! A learner's attempts at goals and puzzles.
//!
//! [`Play`] is the one state machine that the page, lint and `grade` all drive, and [`Headless`]
//! drives it without a page.

mod headless;
mod play;
mod puzzles;
mod suggestion;

pub use headless::{Headless, PlayError};
pub use play::{Input, Play};
pub use puzzles::{Puzzles, Tried};
