//! The reader's side of the course: the steps of a lesson, playback, the terminal, search,
//! an article's figures and handouts. None of it needs a browser.

pub mod console;
pub mod figure;
pub mod handout;
pub mod pacing;
pub mod search;
pub mod walkthrough;
