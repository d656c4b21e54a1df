//! The captions shown while a run plays: those that the lesson's author wrote, or else the run's
//! main events.
//!
//! The cursor reaches the next caption only once the last has had time to be read.

mod main_events;

use faultline_lesson::Step;
use faultline_lesson::caption::Caption;
use faultline_sim::Time;

use crate::LessonState;
use main_events::main_events;

/// The caption for a step that switches to another run, which makes the picture jump.
pub(crate) const NEW_RUN: &str = "This is a new run.";

/// The state of the captions for the part of the run that is playing.
#[derive(Default)]
pub(crate) struct Captioning {
    /// The interval of the run that is playing, until its captions have been chosen.
    pending_interval: Option<(Time, Time)>,
    /// How many captions have been announced to a screen reader.
    announced_count: usize,
}

impl LessonState {
    /// Whether captions are needed: a step is playing, or the lead-in (which plays as the page
    /// opens) is playing and has no narration of its own.
    fn wants_captions(&self) -> bool {
        let opening = self.opening_text();
        self.playing_step().is_some() || opening.is_some_and(|text| text.set_up.is_empty())
    }

    /// The caption that is due.
    pub(crate) fn caption(&self) -> Option<&str> {
        self.playback.captions().current()
    }

    /// Whether what is playing has captions, or may yet get some.
    pub(crate) fn has_captions(&self) -> bool {
        !self.playback.captions().is_empty() || self.captioning.pending_interval.is_some()
    }

    /// Clears the captions and requests new ones, because a step or the lead-in has begun to play.
    pub(crate) fn begin_captions(&mut self, until: Time) {
        self.playback.set_captions(Vec::new());
        let from = self.session().now();
        self.captioning = Captioning {
            pending_interval: (from < until).then_some((from, until)),
            announced_count: 0,
        };
    }

    /// Chooses the captions once the run is known, and drops them when they no longer apply.
    pub(crate) fn follow_captions(&mut self) {
        if !self.wants_captions() {
            self.captioning = Captioning::default();
            return self.playback.set_captions(Vec::new());
        }
        if let Some((from, until)) = self.captioning.pending_interval
            && let Some(captions) = self.choose_captions(from, until)
        {
            self.captioning.pending_interval = None;
            self.playback.set_captions(captions);
        }
        self.playback.follow_captions();
    }

    /// Takes the caption that has appeared since the last call, for a screen reader. Lead-in
    /// captions are skipped, because they would interrupt its first reading of the page.
    pub(crate) fn take_spoken_caption(&mut self) -> Option<String> {
        let count = self.playback.caption_count();
        let is_new = std::mem::replace(&mut self.captioning.announced_count, count) != count;
        let caption = self.caption().filter(|_| is_new && !self.is_leading_in());
        caption.map(str::to_owned)
    }

    /// Chooses the captions for a period; `None` while too little is known of the run.
    fn choose_captions(&self, from: Time, until: Time) -> Option<Vec<Caption>> {
        let session = self.session();
        let step = self.playing_step();
        if session.needs_recording() || session.is_catching_up() {
            return None;
        }
        // No captions for an incident, whose events would reveal its cause, or for a translated
        // step, since captions are always in English.
        if self.content.is_incident() || self.is_translated(step) {
            return Some(Vec::new());
        }
        let authored = step.and_then(|step| self.authored_captions(step, from));
        if authored.is_some() || session.recorded_until() < until.min(session.end()) {
            return authored;
        }
        let lab = session.lab(self.stage_view.followed(session));
        let next = self.lesson().steps.get(self.destination_step());
        let mut captions = main_events(lab, from, until, next.and_then(Step::right));
        if step.is_some_and(|step| step.action.run.is_some() && step.options.is_empty()) {
            match captions.first_mut().filter(|first| first.at == from) {
                Some(first) => first.words = format!("{NEW_RUN} {}", first.words),
                None => captions.insert(
                    0,
                    Caption {
                        at: from,
                        words: NEW_RUN.to_owned(),
                    },
                ),
            }
        }
        Some(captions)
    }

    /// Whether an instructor has put the playing step, or the one it leads to, into another language.
    fn is_translated(&self, step: Option<&Step>) -> bool {
        let next = self.lesson().steps.get(self.destination_step());
        let mut steps = step.into_iter().chain(next);
        steps.any(|step| {
            let lang = self.content.lang_of(&step.id);
            lang.is_some_and(|lang| lang.split('-').next() != Some("en"))
        })
    }

    /// The author's captions, if the step plays what they were written for.
    fn authored_captions(&self, step: &Step, from: Time) -> Option<Vec<Caption>> {
        let lesson = self.lesson();
        let index = self.destination_step();
        if step.captions.is_empty() {
            return None;
        }
        // The captions describe the author's program; the learner's may behave differently.
        let is_authors_run = self.session().code() == lesson.moment(index).code;
        let from_start = |caption: &Caption| Caption {
            at: caption.at.max(from),
            words: caption.words.clone(),
        };
        is_authors_run.then(|| step.captions.iter().map(from_start).collect())
    }
}
