//! Time on the page: playing, pausing, and running on in the playground.

use faultline_session::reader::walkthrough::Onward;
use faultline_session::{MAX_END, Session};
use faultline_sim::Time;

use crate::LessonState;
use crate::clock::SPEEDS;
use crate::panel::Panel;
use crate::state::{Placement, ViewChoice};

/// A protocol's playground stops at this multiple of its run's length, until the reader extends it,
/// because each extension records the whole run again.
const MAX_PROTOCOL_DURATION_FACTOR: f64 = 4.0;

impl LessonState {
    /// Reacts to any change of the run, its cursor or its playback.
    pub(super) fn follow_playback(&mut self) {
        self.announce_search_result();
        self.show_affected_pane();
        let was_leading_in = self.is_leading_in();
        self.update_lead_in();
        self.keep_playground_running();
        // Playing the lead-in is not the reader's doing, so it neither finishes a step nor changes
        // the address, unless they have changed the run.
        if !was_leading_in || self.is_off_script() {
            self.finish_step_if_done();
            self.schedule_address();
        }
    }

    /// Toggles playback. At the end of the timeline, it plays the run again.
    pub(super) fn play_or_pause(&mut self) {
        self.close_popover();
        if self.playback.is_playing() || self.playback.is_searching() {
            self.playback.hold();
            return self.playback.pause();
        }
        if self.session().now() >= self.session().end() {
            self.playback.seek(self.session().beginning());
        }
        let until = self.next_narrated_moment().unwrap_or(Time::MAX);
        self.playback.play_until(until);
        if self.playback.is_playing() {
            self.stage_view.set_live(true);
        }
    }

    /// The time at which playback must stop for the next text to be true.
    fn next_narrated_moment(&self) -> Option<Time> {
        match self.walkthrough.onward(self.session()) {
            Onward::Skip(until) if until > self.session().now() => Some(until),
            _ => self.lead_in_stop().or_else(|| self.slider_stop()),
        }
    }

    /// Lets time run to the end of the timeline, which grows if the cursor is there.
    pub(crate) fn play_on(&mut self) {
        if self.session().now() >= self.session().end() {
            self.playback.change(Session::extend);
        }
        self.stage_view.watch();
        self.playback.play_to_end();
    }

    /// Plays on to show a change's effect, unless the reader has paused to make several changes at
    /// once.
    pub(super) fn play_on_unless_held(&mut self) {
        if self.playback.is_held() {
            return;
        }
        let shown = self.stage_view.shown(&self.playback);
        self.play_on();
        // Keep the current view, in which a reader who changes a setting is watching for its
        // effect.
        if self.panels.open() == Some(Panel::Settings) {
            self.stage_view.choose(ViewChoice::Show(shown));
        }
    }

    /// Moves the cursor. A typed time may lie beyond the timeline, which then grows.
    pub(super) fn seek(&mut self, to: Time) {
        self.close_popover();
        self.status.clear_refusal();
        let is_fixed = self.activity.is_briefing() || self.content.placement() == Placement::Guest;
        if to > self.session().end() && !is_fixed {
            if to > MAX_END {
                let limit = MAX_END.as_secs_f64();
                return self
                    .status
                    .refuse(format!("A run lasts at most {limit} s."));
            }
            self.experiment.note_extension();
            self.playback.change(|session| session.extend_to(to));
        }
        // Seeking normally counts as a deliberate pause. Skipping the lead-in does not, since it
        // only takes the reader to the first step.
        let is_waiting = self.session().needs_recording();
        if !self.is_leading_in() || is_waiting && to.as_nanos() > self.lesson().opening.at {
            self.playback.hold();
            self.playback
                .session_without_repaint()
                .seek_when_recorded(to);
        }
        self.playback.seek(to);
    }

    /// In the playground, time does not stop at the end of the timeline. The run grows or, if that
    /// would change the result that the reader is comparing, plays again.
    fn keep_playground_running(&mut self) {
        let may_grow = |session: &Session| {
            let max_end = Time::ZERO + session.duration().scaled(MAX_PROTOCOL_DURATION_FACTOR);
            session.system().protocol.is_none() || session.end() < max_end
        };
        let is_playground = self.content.is_playground() && !self.activity.has_stage();
        if !is_playground || !self.playback.take_played_out() {
            return;
        }
        if self.experiment.repeats() {
            self.playback.seek(Time::ZERO);
            self.playback.play_to_end();
        } else if may_grow(self.session()) && self.playback.change(Session::extend) {
            self.playback.play_to_end();
        }
    }

    pub(super) fn set_speed(&mut self, index: usize) {
        if let Some((speed, name)) = SPEEDS.get(index) {
            self.playback.set_speed(*speed);
            self.status.announce(format!("Speed {name}"));
        }
    }

    fn announce_search_result(&mut self) {
        if let Some(result) = self.playback.take_search_result()
            && let Some(words) = self.search.conclude(result, self.playback.session().now())
        {
            self.status.announce(words);
        }
    }
}
