//! How far the learner has come, kept on the device.
//!
//! It is kept as text, a line per lesson: `05-sharding look-up add-node=2`. After the slug come
//! the steps that are done, then the predictions made, each with the option's index. A viewed
//! solution is written like a prediction, `viewed_STEP=1`, which earlier releases read and keep.

mod first_course;

use std::fmt;

use faultline_lesson::{Course, Lesson};

/// The name under which progress is kept.
pub const KEY: &str = "faultline.progress";

/// A longer text is rejected, as it cannot be progress that we stored.
const MAX_BYTES: usize = 64 * 1024;

/// The prefix that marks a step whose solution was viewed, among the predictions.
const VIEWED_PREFIX: &str = "viewed_";

/// Progress in every lesson that was begun.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress(Vec<(String, LessonProgress)>);

/// Progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonProgress {
    /// Steps done, by id.
    pub done: Vec<String>,
    /// Predictions made: step id and the option's index.
    pub guesses: Vec<(String, usize)>,
    /// Exercises whose solution was viewed before they were solved, by id.
    pub viewed: Vec<String>,
}

/// How far a learner is with an exercise.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Standing {
    /// Its tests have not passed.
    Open,
    /// The learner has seen the solution without having solved it, and may have passed since.
    Viewed,
    /// Its tests passed without a look at the solution.
    Solved,
}

impl LessonProgress {
    /// Progress from its stored parts.
    pub(crate) fn from_stored(done: Vec<String>, pairs: Vec<(String, usize)>) -> Self {
        let mut lesson = Self {
            done,
            ..Self::default()
        };
        for (name, option) in pairs {
            match name.strip_prefix(VIEWED_PREFIX) {
                Some(step) => lesson.viewed.push(step.to_owned()),
                None => lesson.guesses.push((name, option)),
            }
        }
        lesson
    }

    /// The predictions and the viewed solutions, as they are stored.
    pub(crate) fn stored_pairs(&self) -> Vec<(String, usize)> {
        let mut pairs = self.guesses.clone();
        for step in &self.viewed {
            pairs.push((format!("{VIEWED_PREFIX}{step}"), 1));
        }
        pairs
    }

    /// How far the learner is with an exercise.
    pub fn standing(&self, step: &str) -> Standing {
        if self.viewed.iter().any(|id| id == step) {
            Standing::Viewed
        } else if self.is_done(step) {
            Standing::Solved
        } else {
            Standing::Open
        }
    }

    /// How many of a lesson's exercises have the given `standing`.
    pub fn count(&self, lesson: &Lesson, standing: Standing) -> usize {
        let steps = lesson.steps.iter();
        steps
            .filter(|step| step.by_code && self.standing(&step.id) == standing)
            .count()
    }

    /// Notes that an exercise's solution was shown, unless the learner has solved it already.
    pub fn view_solution(&mut self, step: &str) {
        if self.standing(step) == Standing::Open {
            self.viewed.push(step.to_owned());
        }
    }

    /// Whether a step is done.
    pub fn is_done(&self, step: &str) -> bool {
        self.done.iter().any(|id| id == step)
    }

    /// How many of a lesson's steps count as done. Once the last step is done they all count, so a
    /// finished lesson stays finished when an update adds steps.
    pub fn steps_done(&self, lesson: &Lesson) -> usize {
        match lesson.steps.last() {
            Some(last) if self.is_done(&last.id) => lesson.steps.len(),
            _ => lesson
                .steps
                .iter()
                .filter(|step| self.is_done(&step.id))
                .count(),
        }
    }

    /// Adds the steps done and the solutions viewed elsewhere, and the predictions that were made
    /// only there.
    pub fn merge(&mut self, other: Self) {
        for step in other.viewed {
            if self.standing(&step) != Standing::Viewed {
                self.viewed.push(step);
            }
        }
        for step in other.done {
            if !self.is_done(&step) {
                self.done.push(step);
            }
        }
        for (step, option) in other.guesses {
            if self.guess(&step).is_none() {
                self.guesses.push((step, option));
            }
        }
    }

    /// The prediction made at a step.
    pub fn guess(&self, step: &str) -> Option<usize> {
        let mut guesses = self.guesses.iter();
        guesses
            .find(|(id, _)| id == step)
            .map(|(_, option)| *option)
    }
}

impl Progress {
    /// Progress in a lesson.
    pub fn of(&self, slug: &str) -> LessonProgress {
        let lesson = self.0.iter().find(|(name, _)| name == slug);
        lesson.map(|(_, lesson)| lesson.clone()).unwrap_or_default()
    }

    /// Every lesson that was begun.
    pub fn lessons(&self) -> impl Iterator<Item = (&str, &LessonProgress)> {
        self.0.iter().map(|(slug, lesson)| (slug.as_str(), lesson))
    }

    /// The first of these lessons that was begun and not finished, or else the first untouched one.
    pub fn next<'a>(&self, lessons: impl Iterator<Item = (&'a str, usize)>) -> Option<&'a str> {
        let mut untouched = None;
        for (slug, steps) in lessons {
            match self.of(slug).done.len() {
                0 => untouched = untouched.or(Some(slug)),
                done if done < steps => return Some(slug),
                _ => {}
            }
        }
        untouched
    }

    /// Replaces the progress in a lesson; true when that changed something.
    pub fn set(&mut self, slug: &str, lesson: LessonProgress) -> bool {
        match self.0.iter_mut().find(|(name, _)| name == slug) {
            Some((_, old)) if *old == lesson => return false,
            Some((_, old)) => *old = lesson,
            None => self.0.push((slug.to_owned(), lesson)),
        }
        true
    }

    /// Adds progress that was made elsewhere.
    pub fn merge(&mut self, other: Self) {
        for (slug, lesson) in other.0 {
            let mut local = self.of(&slug);
            local.merge(lesson);
            self.set(&slug, local);
        }
    }

    /// The same progress, with the steps of earlier releases translated to those of this course.
    #[must_use]
    pub fn migrated(mut self, course: &Course) -> Self {
        for (slug, progress) in &mut self.0 {
            if let Some(lesson) = course.lesson(slug) {
                first_course::migrate(progress, lesson);
            }
        }
        self
    }

    /// Parses stored progress; `None` if the text is not in that format.
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() > MAX_BYTES {
            return None;
        }
        text.lines()
            .map(parse_line)
            .collect::<Option<Vec<_>>>()
            .map(Self)
    }
}

fn parse_line(line: &str) -> Option<(String, LessonProgress)> {
    if !line.split(' ').all(is_word) {
        return None;
    }
    let mut words = line.split(' ');
    let slug = words.next()?.to_owned();
    let mut done = Vec::new();
    let mut pairs = Vec::new();
    for word in words {
        match word.split_once('=') {
            Some((step, option)) => pairs.push((step.to_owned(), option.parse().ok()?)),
            None => done.push(word.to_owned()),
        }
    }
    Some((slug, LessonProgress::from_stored(done, pairs)))
}

fn is_word(word: &str) -> bool {
    !word.is_empty()
        && word
            .bytes()
            .all(|b| b.is_ascii_alphanumeric() || b"-_=".contains(&b))
}

/// The stored form.
impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (slug, lesson) in &self.0 {
            f.write_str(slug)?;
            for step in &lesson.done {
                write!(f, " {step}")?;
            }
            for (step, option) in lesson.stored_pairs() {
                write!(f, " {step}={option}")?;
            }
            f.write_str("\n")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn done(steps: &[&str]) -> LessonProgress {
        LessonProgress {
            done: steps.iter().map(|step| (*step).to_owned()).collect(),
            guesses: vec![("x".to_owned(), 2)],
            viewed: Vec::new(),
        }
    }

    #[test]
    fn a_solution_counts_as_viewed_only_before_the_exercise_is_solved() {
        let mut lesson = done(&["own"]);
        for step in ["own", "seen", "seen"] {
            lesson.view_solution(step);
        }
        lesson.merge(done(&["seen"]));
        let standings = ["own", "seen", "other"].map(|step| lesson.standing(step));
        assert_eq!(
            standings,
            [Standing::Solved, Standing::Viewed, Standing::Open]
        );
        let mut progress = Progress::default();
        progress.set("01-a", lesson);
        let text = progress.to_string();
        assert_eq!(text, "01-a own seen x=2 viewed_seen=1\n");
        assert_eq!(Progress::parse(&text), Some(progress));
    }

    #[test]
    fn the_next_lesson_is_the_one_begun() {
        let mut progress = Progress::default();
        let lessons = || [("01-a", 2), ("02-b", 2), ("03-c", 2)].into_iter();
        assert_eq!(progress.next(lessons()), Some("01-a"));
        progress.set("01-a", done(&["x", "y"]));
        assert_eq!(progress.next(lessons()), Some("02-b"));
        progress.set("03-c", done(&["x"]));
        assert_eq!(progress.next(lessons()), Some("03-c"));
        progress.set("03-c", done(&["x", "y"]));
        progress.set("02-b", done(&["x", "y"]));
        assert_eq!(progress.next(lessons()), None);
    }

    #[test]
    fn a_finished_lesson_stays_finished_when_it_gains_steps() {
        let step = |id: &str| faultline_lesson::Step {
            id: id.to_owned(),
            ..Default::default()
        };
        let lesson = Lesson {
            steps: ["new", "x", "y"].map(step).into(),
            ..Lesson::default()
        };
        assert_eq!(done(&["x", "y"]).steps_done(&lesson), 3);
        assert_eq!(done(&["x", "gone"]).steps_done(&lesson), 1);
    }

    #[test]
    fn progress_survives_its_own_text() {
        let mut progress = Progress::default();
        assert!(progress.set("01-a", done(&["x", "y"])));
        assert!(!progress.set("01-a", done(&["x", "y"])));
        assert!(progress.set("02-b", LessonProgress::default()));
        let text = progress.to_string();
        assert_eq!(text, "01-a x y x=2\n02-b\n");
        assert_eq!(Progress::parse(&text), Some(progress));
        assert_eq!(Progress::parse(""), Some(Progress::default()));
    }

    #[test]
    fn nonsense_is_refused() {
        for text in [
            "{\"a\":1}",
            "a b=c",
            "a  b",
            "<b>",
            "\n",
            &"x".repeat(MAX_BYTES + 1),
        ] {
            assert_eq!(Progress::parse(text), None, "{text:.20}");
        }
    }
}
