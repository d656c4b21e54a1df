//! The lesson page as a state machine without a DOM. This crate is internal, and may change in any
//! release.
//!
//! A [`LessonState`] takes a [`Message`] and returns the [`Effect`]s that the browser is to perform.
//! The Yew component in `src/lesson_page` performs them, and draws what the state's queries say.
//!
//! | to change | look in |
//! | --- | --- |
//! | what the page remembers | [`state`]: one small type for each concern |
//! | what a key or a button does | [`keys`], then `update` |
//! | what a key must not do before a class | `update/safeguards.rs` |
//! | what the page says | [`narration`], and [`speaker`] for the speaker view |
//! | where *Continue* and *Next* lead | [`journey`] |
//! | how time runs | [`playback`] |
//! | something that takes the page over | [`activity`], as [`goal`], [`incident`], [`brief`] and [`studio`] do |

pub mod activity;
pub mod brief;
pub mod clock;
pub mod door;
mod effect;
pub mod faults;
pub mod goal;
pub mod incident;
pub mod intent;
pub mod journey;
pub mod keys;
pub mod link;
mod message;
pub mod narration;
pub mod opening;
pub mod playback;
mod question;
pub mod speaker;
pub mod state;
pub mod studio;
pub mod tally;
mod update;

pub use effect::{Control, Effect, Notice, Region, Timer};
pub use message::{Environment, Message};
pub use state::LessonState;
pub use update::address::address_of;
