//! The captions of a playing step: its author's, or else the main events of its run.

mod main_events;

use faultline_curriculum::caption::Caption;
use faultline_sim::Time;

use crate::LessonState;
use main_events::main_events;

/// Explains a picture that has jumped.
pub(crate) const NEW_RUN: &str = "This is a new run.";

/// How far the page is with the captions of the step that is playing.
#[derive(Default)]
pub(crate) struct Captioning {
    /// What the step plays, until its captions have been chosen.
    awaited: Option<(Time, Time)>,
    /// How many of them have been announced.
    spoken: usize,
}

impl LessonState {
    /// The caption that is due, if a step is playing.
    pub(crate) fn caption(&self) -> Option<&str> {
        self.playing_step()?;
        self.playback.captions().current()
    }

    /// Whether the step that is playing has captions, or may yet get some.
    pub(crate) fn has_captions(&self) -> bool {
        let has_any = !self.playback.captions().is_empty() || self.captioning.awaited.is_some();
        has_any && self.playing_step().is_some()
    }

    /// A step has begun to play.
    pub(crate) fn begin_captions(&mut self, until: Time) {
        self.playback.set_captions(Vec::new());
        let from = self.session().now();
        self.captioning = Captioning {
            awaited: (from < until).then_some((from, until)),
            spoken: 0,
        };
    }

    /// Chooses the captions once the step's run is known, and drops them when it is over.
    pub(crate) fn follow_captions(&mut self) {
        if self.playing_step().is_none() {
            self.captioning = Captioning::default();
            return self.playback.set_captions(Vec::new());
        }
        if let Some((from, until)) = self.captioning.awaited
            && let Some(captions) = self.choose_captions(from, until)
        {
            self.captioning.awaited = None;
            self.playback.set_captions(captions);
        }
        self.playback.follow_captions();
    }

    /// The caption that has appeared since this was last asked.
    pub(crate) fn take_spoken_caption(&mut self) -> Option<String> {
        let count = self.playback.caption_count();
        let is_new = std::mem::replace(&mut self.captioning.spoken, count) != count;
        self.caption().filter(|_| is_new).map(str::to_owned)
    }

    /// None while too little is known of the run.
    fn choose_captions(&self, from: Time, until: Time) -> Option<Vec<Caption>> {
        let session = self.session();
        if session.needs_recording() || session.is_catching_up() {
            return None;
        }
        let steps = self.lesson().steps.get(session.step_index()..);
        // An incident's events would name its cause.
        let Some([step, next, ..]) = steps.filter(|_| !self.content.is_incident()) else {
            return Some(Vec::new());
        };
        let mut written = self.content.extras().captions.iter();
        let written = written.find(|written| written.step == step.id && written.next == next.id);
        // The author never saw what the learner's own program does.
        let is_as_written = session.code() == self.lesson().moment(session.step_index() + 1).code;
        if let Some(written) = written.filter(|_| is_as_written) {
            let from_start = |caption: &Caption| Caption {
                at: caption.at.max(from),
                words: caption.words.clone(),
            };
            return Some(written.captions.iter().map(from_start).collect());
        }
        if session.recorded_until() < until.min(session.end()) {
            return None;
        }
        let lab = session.lab(self.stage_view.followed(session));
        let mut captions = main_events(lab, from, until, next.right());
        if let Some(first) = captions.first_mut()
            && first.at == from
            && step.action.run.is_some()
        {
            first.words = format!("{NEW_RUN} {}", first.words);
        }
        Some(captions)
    }
}
