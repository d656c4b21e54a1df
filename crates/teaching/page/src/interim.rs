//! The text that the page shows while the picture moves. A step's text describes one moment, so it
//! is not yet true during the lead-in, and no longer true once its button has been pressed.

use faultline_lesson::lead_in::WATCH;
use faultline_lesson::{Inline, Lesson, Step, sentences};
use faultline_session::exports::html::unbroken;

use crate::LessonState;
use crate::captions::NEW_RUN;

const PAUSED_PROMPT: &str = "The run is paused. Press Play to see what happens, or skip ahead.";

impl LessonState {
    /// The text to show instead of the step's, unless the step's is true of the stage.
    pub fn interim_text(&self) -> Option<Vec<Inline>> {
        let is_moving = self.playback.is_busy() || self.session().needs_recording();
        if let Some(caption) = self.caption() {
            let pause = if is_moving {
                ""
            } else {
                " (The run is paused.)"
            };
            return Some(vec![Inline::Text(format!("{caption}{pause}"))]);
        }
        let words = match self.opening_text() {
            Some(text) => text.set_up,
            None => match self.playing_step()? {
                step if step.options.is_empty() => Vec::new(),
                step => sentences::question(&step.say),
            },
        };
        if !words.is_empty() {
            return Some(words);
        }
        let step = self.playing_step();
        let prompt = if !is_moving {
            PAUSED_PROMPT
        } else if step.is_some_and(|step| step.action.run.is_some()) {
            NEW_RUN
        } else if self.has_captions() {
            // Show nothing, since the first caption would replace a prompt before it was read.
            ""
        } else {
            WATCH
        };
        Some(vec![Inline::Text(prompt.to_owned())])
    }

    /// The heading that is currently hidden, for a step that has two: one while it plays (or during
    /// the lead-in) and one at rest, which a moved slider replaces. The page reserves space for it,
    /// so that the picture does not move when they swap.
    pub fn reserved_heading(&self) -> Option<String> {
        let changed_step = || {
            self.session()
                .current_step()
                .filter(|_| self.has_moved_slider())
        };
        if let Some(step) = self.playing_step().or_else(changed_step) {
            return Some(unbroken(&step.event));
        }
        let lesson = self.lesson();
        let session = self.session();
        session.lead_in().filter(|_| session.step_index() == 0)?;
        Some(unbroken(if self.is_leading_in() {
            lesson.steps.first()?.event.as_str()
        } else {
            lead_in_heading(lesson)
        }))
    }

    /// The step that is playing, if any. An exercise never counts, because its task stays true
    /// whatever is on the stage.
    pub(crate) fn playing_step(&self) -> Option<&Step> {
        let is_playing = self.walkthrough.is_playing() && !self.is_off_script();
        let step = self.session().current_step();
        step.filter(|step| is_playing && !step.by_code)
    }

    /// The index of the step that is shown or, while one plays, of the step that it leads to.
    pub(crate) fn destination_step(&self) -> usize {
        self.session().step_index() + usize::from(self.playing_step().is_some())
    }
}

pub(crate) fn lead_in_heading(lesson: &Lesson) -> &str {
    match &*lesson.subtitle {
        "" => &lesson.title,
        question => question,
    }
}
