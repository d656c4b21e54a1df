//! The lead-in: playing the run up to the first step, whose result is stated only once the picture
//! shows it.

use faultline_lesson::lead_in::OpeningText;
use faultline_lesson::plain;
use faultline_sim::Time;
use faultline_view::arrangement::Shown;

use crate::LessonState;
use crate::state::LeadIn;

impl LessonState {
    /// Whether a part of the first step's text is waiting for the lead-in to end.
    pub(crate) fn withholds_result(&self) -> bool {
        self.opening_text().is_some()
    }

    /// The first step's text, split into its set-up and its withheld result; `None` once nothing is
    /// withheld.
    pub(crate) fn opening_text(&self) -> Option<OpeningText> {
        self.lead_in_stop()?;
        OpeningText::of(self.lesson())
    }

    /// Where an unfinished lead-in stops next.
    pub(super) fn lead_in_stop(&self) -> Option<Time> {
        if !self.is_leading_in() || self.content.is_playground() || !self.is_narrated() {
            return None;
        }
        let (_, to) = self.session().lead_in()?;
        Some(if self.session().now() < to {
            to
        } else {
            self.opens_at()
        })
    }

    fn opens_at(&self) -> Time {
        Time::from_nanos(self.lesson().opening.at).min(self.session().end())
    }

    /// Begins, pauses or ends the lead-in, when the time for that has come.
    pub(super) fn update_lead_in(&mut self) {
        match self.lead_in {
            LeadIn::Due if self.session().needs_recording() => {}
            // The reader chose a moment while the program was running.
            LeadIn::Due if self.playback.is_held() => self.lead_in = LeadIn::Over,
            LeadIn::Due if self.content.is_playground() => {
                self.lead_in = LeadIn::Over;
                self.play_on();
            }
            LeadIn::Due => {
                self.lead_in = LeadIn::Over;
                if let Some((from, to)) = self.session().lead_in() {
                    self.watch_lead_in();
                    self.playback.change(|session| session.seek(from, u64::MAX));
                    self.playback.play_until(to);
                    self.begin_captions(to);
                }
            }
            LeadIn::Paused if self.playback.is_playing() => self.watch_lead_in(),
            LeadIn::Over => {}
            _ if self.playback.is_playing() || self.selection.popover().is_some() => {}
            LeadIn::Playing | LeadIn::Paused => self.on_lead_in_stopped(),
        }
    }

    fn watch_lead_in(&mut self) {
        self.lead_in = LeadIn::Playing;
        // If the step is about results, show them during the lead-in too, since the text that
        // introduces them is already visible.
        let is_about_results = self.session().staging().view == Shown::Result;
        self.stage_view
            .set_live(!is_about_results || !self.is_narrated());
    }

    /// Handles playback stopping, whether at the lead-in's end or where the reader paused it.
    fn on_lead_in_stopped(&mut self) {
        let now = self.session().now();
        let opening = self.opens_at();
        let has_played = self.lead_in == LeadIn::Playing
            && self.session().lead_in().is_some_and(|(_, to)| now == to);
        if now == opening {
            return self.finish_lead_in();
        }
        if has_played {
            // The text waits for this jump too, which may take a long run several frames.
            self.playback.seek(opening);
        }
        self.lead_in = if now < opening && self.is_narrated() && !self.awaits_goal() {
            LeadIn::Paused
        } else {
            LeadIn::Over
        };
    }

    /// Goes to the first step's moment, and reveals its result.
    pub(crate) fn finish_lead_in(&mut self) {
        if let Some(text) = self.opening_text() {
            self.status.announce(plain(&text.result));
            self.ignore_late_presses();
        }
        self.lead_in = LeadIn::Over;
        self.close_popover();
        self.stage_view.set_live(false);
        self.playback.seek(self.opens_at());
    }
}
