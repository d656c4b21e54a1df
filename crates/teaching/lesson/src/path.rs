//! The short ways through a course.

use serde::{Deserialize, Serialize};

/// The id that stands for the whole course, which no path may have.
pub const WHOLE_COURSE: &str = "all";

/// A few lessons for one purpose, from any tracks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Path {
    /// The id under which a learner's choice is saved.
    pub id: String,
    /// Its name.
    pub title: String,
    /// A description of the path and its audience.
    pub summary: String,
    /// Their slugs, in order.
    pub lessons: Vec<String>,
}
