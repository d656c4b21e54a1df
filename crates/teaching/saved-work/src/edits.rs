//! An instructor's copy of a lesson, stored as a short list of changes to it.
//!
//! The same [`Edits`] are a draft in the browser, a link and a file in a course's folder.
//! [`Original::apply`] makes a lesson of them, in the page and in `faultline site` alike, so a copy
//! goes on receiving corrections to whatever it has not changed. A story has no original: each of its
//! steps brings a scene of its own. The [`Editor`] is the logic of the page's form.

mod annotations;
mod apply;
mod editor;
mod field;
mod file;
mod labels;
mod link;
mod markdown;
mod moment;
mod original;
mod problem;
mod scene;
mod stored_step;
mod story;

pub use apply::{Edited, StepNote, refused_scene};
pub use editor::{Capture, Editor, LabelField, Row};
pub use field::{Field, MAX_ADDED, Place};
pub use file::{Edits, Entry, FileError, SUFFIX, StoryOf};
pub use labels::{Label, Section};
pub use link::{CopyLinkError, StoryName};
pub use moment::Moment;
pub use original::{Original, outline_of};
pub use problem::{Problem, Severity};
pub use scene::{CapturedRun, STORY};
pub use stored_step::{StepError, StoredStep, saved_stories};
