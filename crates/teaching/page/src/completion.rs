//! The summary at the end of a lesson: whether it is complete, what the learner has achieved, and
//! their place in the course. It reads the same progress as the home page, so the two agree.

use faultline_lesson::outline::{GoalOutline, LessonOutline};
use faultline_lesson::path::Path;
use faultline_lesson::{Lesson, MainPart};
use faultline_saved_work::missed;
use faultline_saved_work::progress::Standing;
use faultline_saved_work::results::{GoalResult, Results};
use faultline_systems::text::pluralise;

use crate::journey::{Journey, main_steps_done};
use crate::quiz::question_ids;

/// The data from which the summary at the end of a lesson is computed.
pub struct Completion<'a> {
    /// The course and the learner's progress.
    pub journey: Journey<'a>,
    /// The lesson that has ended.
    pub lesson: &'a Lesson,
    /// Its goals and questions.
    pub outline: &'a LessonOutline,
    /// Set if only its main part has ended.
    pub main_part: Option<MainPart>,
    /// The learner's saved results in it.
    pub results: Results,
    /// The ids of the questions just answered correctly at the second try. Stored results do not
    /// record second tries.
    pub corrected: &'a [String],
}

/// How far a learner is along a path or a track.
#[derive(Debug, PartialEq)]
pub struct Place {
    /// Its name.
    pub title: &'static str,
    /// For each of its lessons, whether it is finished.
    pub finished: Vec<bool>,
}

impl Place {
    /// Such as "5 of 9 lessons done".
    pub fn count(&self) -> String {
        let done = self.finished.iter().filter(|is_done| **is_done).count();
        let all = pluralise(self.finished.len(), "lesson");
        format!("{done} of {all} done")
    }
}

/// How the closing questions went.
#[derive(Debug, PartialEq)]
pub struct Score {
    /// The result, as a sentence.
    pub words: String,
    /// Every answer was right at the first try.
    pub is_perfect: bool,
}

/// A lesson's goals. If `main_part` is given, the goals of the optional steps after it are left
/// out.
pub fn goals_so_far<'a>(
    lesson: &'a Lesson,
    outline: &'a LessonOutline,
    main_part: Option<MainPart>,
) -> impl Iterator<Item = &'a GoalOutline> {
    let optional_steps = main_part.map_or(&[][..], |part| &lesson.steps[part.steps..]);
    let goals = outline.goals.iter();
    goals.filter(move |goal| optional_steps.iter().all(|step| step.id != goal.id))
}

impl Completion<'_> {
    fn is_finished(&self) -> bool {
        let progress = self.journey.progress.of(&self.lesson.slug);
        main_steps_done(&progress, self.lesson, self.lesson.main_steps())
            == self.lesson.main_steps()
    }

    /// The first thing that the learner reads.
    pub fn heading(&self) -> &'static str {
        match self.finished_path() {
            Some(_) => "Path complete",
            None if self.is_finished() => "Lesson complete",
            None => "End of the lesson",
        }
    }

    /// The index of the step to go back to, if the learner got here without finishing.
    pub fn skipped_step(&self) -> Option<usize> {
        let progress = self.journey.progress.of(&self.lesson.slug);
        // The last main step is marked done when the learner arrives from the one before it, so the
        // latest step to go back to is the last but one.
        let latest = self.lesson.main_steps().checked_sub(2)?;
        let mut steps = self.lesson.steps[..latest].iter();
        let first = steps.position(|step| !progress.is_done(&step.id));
        (!self.is_finished()).then_some(first.unwrap_or(latest))
    }

    /// The goals that the learner has solved, and those that are left to try.
    pub fn goals(&self) -> (Vec<&GoalOutline>, Vec<&GoalOutline>) {
        goals_so_far(self.lesson, self.outline, self.main_part).partition(|goal| {
            let result = self.results.goal(&goal.id);
            result.is_some_and(GoalResult::is_solved)
        })
    }

    /// The learner's achievements besides the goals and the questions. Steps are mentioned only if
    /// there is nothing else.
    pub fn achievements(&self) -> Vec<String> {
        let progress = self.journey.progress.of(&self.lesson.slug);
        let mut lines = Vec::new();
        let exercises = progress.count(self.lesson, Standing::Solved);
        if exercises > 0 {
            let exercises = pluralise(exercises, "programming exercise");
            lines.push(format!("You solved {exercises}."));
        }
        let steps = self.lesson.steps.iter();
        let done = steps.filter(|step| progress.is_done(&step.id)).count();
        if done > 0 && lines.is_empty() && self.score().is_none() && self.goals().0.is_empty() {
            lines.push(format!("You worked through {}.", pluralise(done, "step")));
        }
        lines
    }

    /// Says what becomes of the questions that were missed, if any were, including those that an
    /// edited copy adds to its steps.
    pub fn review_note(&self) -> Option<String> {
        let missed_in_steps = self
            .lesson
            .steps
            .iter()
            .filter(|step| self.results.answer(&missed::question_of(step).id) == Some(false));
        let missed = self.answered(false).count() + missed_in_steps.count();
        let questions = pluralise(missed, "question");
        (missed > 0).then(|| format!("You can review {questions} later, on the home page."))
    }

    /// The words on the button that asks the questions; none without any.
    pub fn quiz_button(&self) -> Option<&'static str> {
        let ids = question_ids(self.outline, self.main_part);
        let is_begun = ids.iter().any(|id| self.results.answer(id).is_some());
        (!ids.is_empty()).then_some(if is_begun {
            "Try the questions again"
        } else {
            "Try the questions"
        })
    }

    /// The learner's place on their path or, for a lesson that is not on it, in the lesson's track.
    pub fn place(&self) -> Option<Place> {
        let journey = &self.journey;
        let path = journey.path_through(self.lesson);
        let mut lessons = journey.lessons(path);
        let title = match path {
            Some(path) => &path.title,
            None => {
                lessons.retain(|lesson| lesson.track == self.lesson.track);
                let mut tracks = journey.course.tracks.iter();
                &tracks.find(|track| track.id == self.lesson.track)?.title
            }
        };
        let finished = lessons
            .iter()
            .map(|lesson| journey.is_finished(lesson))
            .collect();
        Some(Place { title, finished })
    }

    /// The learner's path, if this lesson is on it and all of its lessons are finished.
    pub fn finished_path(&self) -> Option<&'static Path> {
        let path = self.journey.path_through(self.lesson);
        path.filter(|path| self.journey.has_finished(path))
    }

    fn answered(&self, is_right: bool) -> impl Iterator<Item = &String> {
        let ids = question_ids(self.outline, self.main_part).iter();
        ids.filter(move |id| self.results.answer(id) == Some(is_right))
    }

    /// The result of the closing questions, if any answer was right.
    pub fn score(&self) -> Option<Score> {
        let missed = self.answered(false);
        let corrected = missed.filter(|id| self.corrected.contains(id)).count();
        let right = self.answered(true).count() + corrected;
        let all = question_ids(self.outline, self.main_part).len();
        let questions = match right {
            0 => return None,
            _ if right < all => format!("{right} of {all} questions"),
            1 => "the question".to_owned(),
            2 => "both questions".to_owned(),
            _ => format!("all {all} questions"),
        };
        let tries = match corrected {
            0 => String::new(),
            _ if corrected == right => " on the second try".to_owned(),
            _ => format!(", {corrected} of them on the second try"),
        };
        Some(Score {
            words: format!("You answered {questions} correctly{tries}."),
            is_perfect: right == all && corrected == 0,
        })
    }
}
