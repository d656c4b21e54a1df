//! A learner's results across a course: what is solved, and what deserves another try.

use faultline_lesson::outline::{GoalOutline, LessonOutline, Outline};
use faultline_lesson::question::Question;

use crate::results::{GoalResult, Results};
use crate::{Store, missed};

/// The results in the goals and questions that a course has now, in the order of study.
#[derive(Debug, Default, PartialEq)]
pub struct Review<'a> {
    /// The ids of the questions that were answered, but never correctly.
    pub missed: Vec<(&'a LessonOutline, &'a str)>,
    /// The goals that were skipped or shown, but never solved.
    pub unsolved: Vec<(&'a LessonOutline, &'a GoalOutline, GoalResult)>,
    /// The lesson and the id of each solved goal.
    solved: Vec<(&'a str, &'a str)>,
    /// The missed questions of edited copies.
    edited: Vec<(&'a LessonOutline, Question)>,
    has_answers: bool,
}

impl<'a> Review<'a> {
    /// Gathers the results of every lesson.
    pub fn new(outline: &'a Outline, results_of: &dyn Fn(&LessonOutline) -> Results) -> Self {
        let mut review = Self::default();
        for lesson in &outline.lessons {
            let results = results_of(lesson);
            for goal in &lesson.goals {
                match results.goal(&goal.id) {
                    Some(GoalResult::Solved { .. }) => review.solved.push((&lesson.slug, &goal.id)),
                    Some(result) => review.unsolved.push((lesson, goal, result.clone())),
                    None => {}
                }
            }
            for id in &lesson.questions {
                let answer = results.answer(id);
                review.has_answers |= answer.is_some();
                if answer == Some(false) {
                    review.missed.push((lesson, id));
                }
            }
        }
        review
    }

    /// Adds the questions that were missed in edited copies, each in place of its original.
    #[must_use]
    pub fn with_copies(
        mut self,
        outline: &'a Outline,
        results_of: &dyn Fn(&LessonOutline) -> Results,
        store: &dyn Store,
    ) -> Self {
        for (slug, question) in missed::all(store) {
            let Some(lesson) = outline.lessons.iter().find(|lesson| lesson.slug == slug) else {
                continue;
            };
            let answer = results_of(lesson).answer(&question.id);
            self.has_answers |= answer.is_some();
            if answer == Some(false) {
                self.missed
                    .retain(|(other_lesson, id)| other_lesson.slug != slug || *id != question.id);
                self.edited.push((lesson, question));
            }
        }
        self
    }

    /// The questions missed in edited copies. They are not included in [`Self::missed`].
    pub fn missed_in_copies(&self) -> &[(&'a LessonOutline, Question)] {
        &self.edited
    }

    /// Whether there are no results at all.
    pub fn is_empty(&self) -> bool {
        !self.has_answers && self.solved.is_empty() && self.unsolved.is_empty()
    }

    /// How many goals are solved.
    pub fn solved(&self) -> usize {
        self.solved.len()
    }

    /// How many of a lesson's goals are solved.
    pub fn solved_in(&self, slug: &str) -> usize {
        self.solved
            .iter()
            .filter(|(other_slug, _)| *other_slug == slug)
            .count()
    }

    /// Whether one of a lesson's goals is solved.
    pub fn is_solved(&self, slug: &str, goal: &str) -> bool {
        self.solved.contains(&(slug, goal))
    }
}
