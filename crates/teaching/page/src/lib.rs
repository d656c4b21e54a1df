//! The lesson page as a state machine without a DOM.
//!
//! A [`LessonState`] takes a [`Message`] and returns the [`Effect`]s that the browser is to perform.
//! The Yew component in `src/lesson_page` performs them, and draws what the state's queries say.
//!
//! | to change | look in |
//! | --- | --- |
//! | what the page remembers | [`state`]: one small type for each concern |
//! | what a key or a button does | [`keys`], then `update` |
//! | what a key must not do before a class | `update/safeguards.rs` |
//! | how a class votes | [`vote`] |
//! | what the page says | [`narration`], and [`speaker`] for the speaker view |
//! | what it says while the picture moves | `interim.rs`, `captions.rs` |
//! | what a screen reader hears of the run | `speech.rs` |
//! | where *Continue* and *Next* lead | [`journey`] |
//! | how a lesson ends | [`quiz`], then [`completion`] and [`recap`] |
//! | when the whole run's result is shown, and a step's slider | [`experiment`] |
//! | how time runs | [`playback`] |
//! | something that takes the page over | [`activity`], as [`goal`], [`incident`], [`brief`], [`practice`] and [`studio`] do |
//!
//! The page's other components keep their plain logic here too, so that it is tested natively.
//!
//! | to change | look in |
//! | --- | --- |
//! | what is selected or cut on the stage | [`stage`] |
//! | the home page's live demonstrations | [`tour`] |
//! | the commands on the timeline | [`marks`] |
//! | what a pane is called | [`panes`] |
//! | the log's rows, filter and search | [`log`] |
//! | the space-time diagram's window and steps | [`spacetime`] |
//! | what charts and tables of metrics show | [`metrics`] |
//! | what the *Settings* tab offers | [`settings`] |
//! | a slider's or a stepper's values, or a command's form | [`controls`] |
//! | what the editor says about a program | [`program`] |
//! | how an edited copy opens, and the editor's preview | [`copy`], [`preview`] |
//! | how a story changes its system, and what *Add to a story* keeps | [`story`] |
//! | what a lab's instructor is told | [`lab`] |
//! | a saved image or animation | [`share`] |
//! | the theme, or when a backup is offered | [`site`] |

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", test)))]

pub mod activity;
pub mod brief;
mod captions;
pub mod clock;
pub mod completion;
pub mod controls;
pub mod copy;
mod effect;
pub mod experiment;
pub mod faults;
pub mod goal;
pub mod incident;
pub mod intent;
mod interim;
pub mod journey;
pub mod keys;
pub mod lab;
pub mod link;
pub mod log;
pub mod marks;
mod message;
pub mod metrics;
pub mod narration;
pub mod opening;
pub mod panel;
pub mod panes;
pub mod playback;
pub mod practice;
pub mod preview;
pub mod program;
pub mod quiz;
pub mod recap;
pub mod settings;
pub mod share;
pub mod site;
pub mod spacetime;
pub mod speaker;
mod speech;
pub mod stage;
pub mod state;
pub mod story;
pub mod studio;
pub mod tour;
mod update;
pub mod versions;
pub mod vote;

pub use effect::{Control, Effect, Notice, Region, Timer};
pub use message::{Environment, Message};
pub use state::LessonState;
pub use update::address::address_of;
