//! Sharing: the page's addresses, and the stories that they can hold.
//!
//! With the feature `folders`, a story can also be written as a lesson's folder and read back.

mod address;
#[cfg(feature = "folders")]
mod archive;
#[cfg(feature = "folders")]
mod folder;
pub mod menu;
mod story;
mod wording;

pub use address::{Address, AddressError};
#[cfg(feature = "folders")]
pub use archive::MAX_ARCHIVE_BYTES;
pub use story::{MAX_NOTE, MAX_STORY_STEPS, Story, StoryStep};
pub use wording::{StepWording, Wording};
