//! The short ways through a course: its paths, which are selections of lessons, and the point at
//! which each lesson's optional "Go deeper" part begins.
//!
//! These are kept beside the course, because the released `Course` and `Step` cannot gain fields.

use serde::{Deserialize, Serialize};

use crate::lesson::Lesson;

/// The id that stands for the whole course, which no path may have.
pub const WHOLE_COURSE: &str = "all";

/// A course's paths and teaching plans, and where each lesson's main part ends.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Roadmap {
    /// The paths. A new learner starts on the first.
    pub paths: Vec<Path>,
    /// Teaching plans. They are like `paths`, but a learner is never put on one by default, only by
    /// choosing it.
    pub plans: Vec<Path>,
    /// By slug, for the lessons that have a "Go deeper" part.
    pub main_parts: Vec<(String, MainPart)>,
}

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

/// How much of a lesson comes before its "Go deeper" part.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub struct MainPart {
    /// The number of steps: at least one, but not all.
    pub steps: usize,
    /// The number of closing questions.
    pub questions: usize,
}

impl Roadmap {
    /// The path or teaching plan with this id.
    pub fn path(&self, id: &str) -> Option<&Path> {
        self.paths
            .iter()
            .chain(&self.plans)
            .find(|path| path.id == id)
    }

    /// The size of a lesson's main part; none for a lesson without a "Go deeper" part.
    pub fn main_part(&self, slug: &str) -> Option<MainPart> {
        let (_, part) = self.main_parts.iter().find(|(known, _)| known == slug)?;
        Some(*part)
    }

    /// How many steps it takes to finish a lesson.
    pub fn main_steps(&self, lesson: &Lesson) -> usize {
        self.main_part(&lesson.slug)
            .map_or(lesson.steps.len(), |part| part.steps)
    }

    /// The minutes that the main steps take, in proportion to their share of all steps.
    pub fn main_minutes(&self, lesson: &Lesson) -> usize {
        (lesson.minutes as usize * self.main_steps(lesson)).div_ceil(lesson.steps.len().max(1))
    }
}
