//! The course: lesson folders, their checks, and the run with its link.
//!
//! - [`lesson`] and [`run`] are plain data: what a page shows, and what a user did.
//! - [`console`] is a terminal for a run.
//! - [`designs`] compares what a learner has built.
//! - [`link`] and [`address`] write a run into an address and read it back from untrusted text.
//! - [`explore`] looks for faults that break what must hold, and [`puzzle`] keeps learners' bests.
//! - [`export`] writes a run into files: figures, trace, metrics, the run itself.
//! - [`figure`] is a run as an article draws it.
//! - [`glossary`] defines the terms, and [`words`] finds them in any form.
//! - [`goal`] is something for the learner to bring about, and its judge.
//! - [`handout`] is a lesson on paper, made of prose and stages as [`html`].
//! - [`incident`] is a lesson in which the learner is on call.
//! - [`story`] is somebody's own steps, shown instead of a lesson's.
//! - [`option_order`] is the order in which a question's options are shown.
//! - [`outline`] lists each lesson's goals and its closing [`question`]s.
//! - [`pacing`] slows playback down for quick messages.
//! - [`playground`] is a system without a lesson.
//! - [`ranking`] runs a learner's program beside what is built in.
//! - [`recording`] is a run with a learner's program on its way to the engine and back.
//! - [`samples`] are a run's numbers over time, [`sweep`] and [`statistics`] those of many runs.
//! - [`search`] finds lessons.
//! - [`session`] is a lesson being run: what the page and the command line both hold.
//! - [`staging`] is what a step puts on the stage.
//! - [`suite`] tests a learner's program against an exercise's specification.
//! - [`thumbnail`] is a lesson's picture on the home page.
//! - [`walkthrough`] is a reader's way through the steps, with votes and presenting.
//! - [`author`] (feature `author`) reads lesson folders, says what is wrong with them, and plays
//!   them through.

pub mod address;
#[cfg(feature = "stories")]
pub mod author;
pub mod check;
pub mod console;
pub mod early_end;
pub mod export;
pub mod figure;
pub mod glossary;
pub mod goal;
pub mod handout;
pub mod html;
pub mod incident;
pub mod lesson;
pub mod option_order;
pub mod outline;
pub mod pacing;
pub mod playground;
pub mod puzzle;
pub mod question;
pub mod ranking;
pub mod samples;
pub mod search;
pub mod session;
pub mod staging;
pub mod statistics;
pub mod story;
pub mod suite;
pub mod sweep;
pub mod thumbnail;
pub mod walkthrough;
pub mod words;

pub use address::*;
#[cfg(feature = "stories")]
pub use author::{Diagnostic, compile, lint, still};
pub use check::{Found, Readings};
pub use faultline_input::nearest;
pub use faultline_run::{SavedRun, designs, explore, format, link, recording, run};
pub use lesson::*;
pub use link::*;
pub use recording::*;
pub use run::*;
pub use session::*;
