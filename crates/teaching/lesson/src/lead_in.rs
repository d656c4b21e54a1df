//! The text that a lesson shows during its lead-in: the part of the opening run that plays before
//! the first step.

use crate::{Inline, Lesson, sentences};

/// Shown during the lead-in when none of the lesson's text is known to be true yet.
pub const WATCH: &str = "Watch what happens.";

/// The first step's narration, divided by when it becomes true.
#[derive(Debug)]
pub struct OpeningText {
    /// The sentences that are true throughout the lead-in; may be empty.
    pub set_up: Vec<Inline>,
    /// The sentences that are held back until the lead-in ends.
    pub result: Vec<Inline>,
}

impl OpeningText {
    /// Splits the narration after `lead_in_sentences`; none if nothing needs holding back.
    pub fn of(lesson: &Lesson) -> Option<Self> {
        // An exercise's narration sets a task rather than describing the run, so none of it needs
        // holding back.
        let step = lesson.steps.first().filter(|step| !step.by_code)?;
        let all = sentences::split(&step.say);
        let (set_up, result) = all.split_at(lesson.lead_in_sentences.min(all.len()));
        (!result.is_empty() || !step.options.is_empty()).then(|| Self {
            set_up: set_up.concat(),
            result: result.concat(),
        })
    }
}
