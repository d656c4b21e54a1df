//! Course data beyond the index, for the home page and the end of a lesson: which lessons
//! are featured or optional, and which goals and questions each has.

use serde::{Deserialize, Serialize};

use crate::lesson::{Course, Lesson};
use crate::prose::Link;

/// The outline of a course.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Outline {
    /// The slugs of the lessons that the home page offers first.
    pub featured: Vec<String>,
    /// The lessons in the order of study.
    pub lessons: Vec<LessonOutline>,
}

/// The outline of a lesson.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct LessonOutline {
    /// Its folder's name.
    pub slug: String,
    /// The question that it answers.
    #[serde(default)]
    pub subtitle: String,
    /// Whether the course can be followed without it.
    pub is_optional: bool,
    /// The goals of its steps, then its challenges.
    pub goals: Vec<GoalOutline>,
    /// The ids of its closing questions.
    pub questions: Vec<String>,
    /// The incidents in which it plays a part.
    #[serde(default)]
    pub incidents: Vec<Link>,
    /// The design briefs that put it to use.
    #[serde(default)]
    pub briefs: Vec<Link>,
    /// Whether it has practice problems.
    #[serde(default)]
    pub has_practice: bool,
}

/// A goal's entry in a list.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct GoalOutline {
    /// Its step's id, or a challenge's own.
    pub id: String,
    /// Its heading, without "Your turn:" and the full stop.
    pub title: String,
    /// The property of the puzzle that it stands for.
    pub puzzle: Option<String>,
}

impl Outline {
    /// The lesson with this slug.
    pub fn lesson(&self, slug: &str) -> Option<&LessonOutline> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    /// Whether the course can be followed without a lesson.
    pub fn is_optional(&self, slug: &str) -> bool {
        self.lesson(slug).is_some_and(|lesson| lesson.is_optional)
    }

    /// The lesson to take next, given how many steps of each are done: one that was begun, or else
    /// the first that was not. Optional lessons come last, except where the learner is in the
    /// middle of them.
    pub fn next<'a>(
        &self,
        course: &'a Course,
        steps_done: &dyn Fn(&Lesson) -> usize,
    ) -> Option<&'a Lesson> {
        let lessons: Vec<_> = course.syllabus().collect();
        let furthest = lessons.iter().rposition(|lesson| steps_done(lesson) > 0);
        let current = furthest.filter(|place| self.is_optional(&lessons[*place].slug));
        let (_, next) = (lessons.into_iter().enumerate())
            .filter(|(_, lesson)| steps_done(lesson) < lesson.steps.len())
            .min_by_key(|(place, lesson)| {
                let is_current = current.is_some_and(|at| (at..=at + 1).contains(place));
                let can_wait = self.is_optional(&lesson.slug) && !is_current;
                (can_wait, steps_done(lesson) == 0)
            })?;
        Some(next)
    }
}
