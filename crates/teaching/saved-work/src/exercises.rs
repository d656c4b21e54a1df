//! The learner's program at each of a lesson's exercises, and what has become of it.

use crate::history::{self, Kind};
use crate::{Full, Store};

pub(crate) fn program_key(slug: &str, step: &str) -> String {
    format!("faultline.exercise.v1.{slug}.{step}")
}

/// One lesson's exercises in a store.
pub struct Exercises<'a> {
    /// Where they are kept.
    pub store: &'a dyn Store,
    /// The lesson.
    pub slug: &'a str,
}

impl Exercises<'_> {
    /// The program that the learner wrote last at the exercise with this step id.
    pub fn program(&self, step: &str) -> Option<String> {
        self.store.get(&self.program_key(step))
    }

    /// Whether any exercise has a program. Releases up to 0.7.0 kept one for the whole lesson.
    pub fn has_programs(&self) -> bool {
        let prefix = self.program_key("");
        self.store.keys().iter().any(|key| key.starts_with(&prefix))
    }

    /// Makes a program the one that an exercise opens with.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn set_program(&self, step: &str, code: &str) -> Result<(), Full> {
        history::save(self.store, &self.program_key(step), code)
    }

    /// Whether a program has passed the tests of an exercise, or of any if `step` is `None`.
    pub fn has_passed(&self, step: Option<&str>, code: &str) -> bool {
        let steps = self.store.get(&self.passed_key(code)).unwrap_or_default();
        steps
            .lines()
            .any(|passed| step.is_none_or(|step| step == passed))
    }

    /// Records that a program has passed an exercise's tests.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn note_passed(&self, step: &str, code: &str) -> Result<(), Full> {
        if self.has_passed(Some(step), code) {
            return Ok(());
        }
        let key = self.passed_key(code);
        let earlier = self.store.get(&key).unwrap_or_default();
        history::save(self.store, &key, &format!("{earlier}{step}\n"))
    }

    /// Whether the learner has run a program in this lesson, which unlocks its solution.
    pub fn was_attempted(&self) -> bool {
        let has_run = |version: &history::Version| version.kind == Kind::Ran;
        self.store.get(&self.attempted_key()).is_some()
            || history::versions(self.store, self.slug).iter().any(has_run)
    }

    /// Records a run, even of a program that the learner has not edited.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn note_attempt(&self) -> Result<(), Full> {
        history::save(self.store, &self.attempted_key(), "yes")
    }

    fn program_key(&self, step: &str) -> String {
        program_key(self.slug, step)
    }

    fn passed_key(&self, code: &str) -> String {
        format!(
            "faultline.passed.v1.{}.{:x}",
            self.slug,
            history::hash(code)
        )
    }

    fn attempted_key(&self) -> String {
        format!("faultline.attempted.v1.{}", self.slug)
    }
}
