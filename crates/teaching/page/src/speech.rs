//! A screen reader's commentary on the run, and its timing.
//!
//! After every update, the run's new events (its *news*) are added to whatever else that update has
//! announced. While time runs, each announcement gets long enough to be spoken before the next is
//! made.

mod news;
mod words;

use faultline_run::Run;
use faultline_session::Session;
use faultline_sim::Time;

use crate::activity::Activity;
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::Panel;
use crate::{LessonState, Message};
use news::News;
pub(crate) use news::kind_of;
pub(crate) use words::{stopped, with_full_stop};

/// An unhurried voice takes about this long for a word.
const MS_PER_WORD: f64 = 300.0;
/// The silence after an announcement, and the interval between polls for news.
const GAP_MS: f64 = 1_000.0;
/// How long to wait after a mid-run change before reading out the headline figures, so that they
/// show its effect.
const EFFECT_DELAY_MS: f64 = 6_000.0;

/// The state of the commentary: past announcements, and those that are still due.
#[derive(Default)]
pub(crate) struct Speech {
    /// Tracks which events have been announced. It is reset to `None` when the run is replaced, so
    /// that the new run's past events are not announced.
    news: Option<News>,
    /// The step that the news belongs to, and whether its button has been pressed.
    step: (usize, bool),
    /// The cursor and fingerprint at the last poll for news.
    moment: (Time, u64),
    /// The reader has stopped or moved the cursor, and is to hear where it is.
    should_announce_time: bool,
    /// The reader has given a command at the cursor.
    should_announce_events: bool,
    /// The playing time until the headline figures are due.
    results_in_ms: Option<f64>,
    last_results: String,
    /// The playing time until there may be more news.
    quiet_ms: f64,
    last_frame_ms: Option<f64>,
    /// How many announcements there had been by the end of the last update.
    announcements: u64,
    command_count: usize,
    /// The run as it was before the reader tried to change a setting.
    before_setting: Option<Run>,
    has_read_panel: bool,
}

impl Speech {
    /// Notes what the reader is about to do.
    pub fn observe(&mut self, message: &Message, session: &Session) {
        match message {
            Message::Intent(
                Intent::Adjust(_)
                | Intent::Slide(_)
                | Intent::OnlyFromNow
                | Intent::Seed(_)
                | Intent::Set(..),
            ) => {
                self.before_setting = Some(session.edits());
            }
            Message::Intent(Intent::Edit { .. } | Intent::Remove(_)) => {
                self.news = None;
                self.results_in_ms = Some(0.0);
            }
            Message::Press(
                Press::Undo | Press::Redo | Press::Return | Press::Again | Press::Keep(_),
            )
            | Message::Intent(
                Intent::Start(_) | Intent::Ask(_) | Intent::Code(_) | Intent::Counterexample(..),
            ) => {
                self.news = None;
                self.results_in_ms = None;
                self.quiet_ms = GAP_MS;
            }
            Message::Press(
                Press::Play | Press::Forward | Press::Back | Press::Start | Press::End,
            ) => self.should_announce_time = true,
            _ => {}
        }
    }

    fn note_setting(&mut self, before: &Run, after: &Run) {
        if before == after {
            return;
        }
        self.quiet_ms = GAP_MS / 2.0;
        let mut at_cursor = after
            .commands
            .iter()
            .filter(|command| command.at == after.at);
        let is_from_now = before.params == after.params
            && at_cursor.any(|command| !before.commands.contains(command));
        if is_from_now {
            self.should_announce_events = true;
            self.results_in_ms = Some(EFFECT_DELAY_MS);
        } else {
            self.news = None;
            self.results_in_ms = Some(0.0);
        }
    }

    fn advance_timers(&mut self, frame_ms: Option<f64>) {
        let last_ms = std::mem::replace(&mut self.last_frame_ms, frame_ms);
        let passed_ms = frame_ms.zip(last_ms).map_or(0.0, |(now, last)| now - last);
        self.quiet_ms -= passed_ms;
        self.results_in_ms = self.results_in_ms.map(|due_ms| due_ms - passed_ms);
    }
}

impl LessonState {
    /// Announces whatever is due at the end of an update; returns whether anything was.
    pub(crate) fn speak(&mut self) -> bool {
        self.speech.advance_timers(self.playback.last_frame_ms());
        self.note_changes();
        let mut sentences = Vec::from_iter(self.take_spoken_caption());
        sentences.extend(self.commentary());
        sentences.extend(self.take_spoken_sentence());
        sentences.extend(self.overview_if_just_opened());
        let has_spoken = !sentences.is_empty();
        if has_spoken {
            if self.status.announcement_count() != self.speech.announcements {
                sentences.push(self.status.announcement().to_owned());
            }
            self.status.announce(sentences.join(" "));
        }
        let count = self.status.announcement_count();
        if std::mem::replace(&mut self.speech.announcements, count) != count {
            let words = self.status.announcement().split(' ').count();
            self.speech.quiet_ms = words as f64 * MS_PER_WORD + GAP_MS;
        }
        has_spoken
    }

    /// Announces a command that was placed on the timeline. One at the cursor needs no announcement
    /// here, since it will be read with the latest events.
    pub(crate) fn announce_command(&mut self, at: Time, text: &str) {
        let now = self.destination();
        self.speech.should_announce_events = at == now;
        if at != now {
            self.status.announce(words::placed(text, at));
        }
        if at < now {
            self.speech.news = None;
            self.speech.results_in_ms = Some(0.0);
        }
    }

    /// Where the cursor was sent, which a long run takes several frames to reach.
    pub(crate) fn destination(&self) -> Time {
        Time::from_nanos(self.session().edits().at)
    }

    fn note_changes(&mut self) {
        let session = self.playback.session();
        let speech = &mut self.speech;
        let step = (session.step_index(), self.walkthrough.is_playing());
        // Reset the commentary when the step changes or begins to play: its text says how the last
        // step ended, and its button may start another run.
        let last_step = std::mem::replace(&mut speech.step, step);
        if step != last_step && (step.0 != last_step.0 || step.1) {
            speech.news = None;
            speech.results_in_ms = None;
            speech.quiet_ms = 0.0;
            speech.should_announce_time = false;
        }
        let count = session.command_count();
        if std::mem::replace(&mut speech.command_count, count) < count {
            speech.quiet_ms = 0.0;
        }
        if let Some(before) = speech.before_setting.take() {
            speech.note_setting(&before, &session.edits());
        }
    }

    fn commentary(&mut self) -> Vec<String> {
        let session = self.playback.session();
        let is_playing = self.playback.is_playing();
        self.speech.should_announce_time &= !is_playing;
        let is_cursor_moving =
            session.needs_recording() || session.is_catching_up() || self.playback.is_searching();
        if is_cursor_moving || self.selection.popover().is_some() || self.experiment.is_dragging() {
            return Vec::new();
        }
        let now = session.now();
        let pane = self.stage_view.followed(session);
        let should_announce_time = std::mem::take(&mut self.speech.should_announce_time);
        let should_announce_events = std::mem::take(&mut self.speech.should_announce_events);
        let time = (should_announce_time && !self.activity.has_stage()).then(|| words::paused(now));
        if self.withholds_commentary() {
            self.speech.news = None;
            self.speech.results_in_ms = None;
            return Vec::from_iter(time);
        }

        if self.report_on_run().is_some() {
            // An experiment announces the result of a change in its own sentence, so do not read
            // out the headline figures too.
            self.speech.results_in_ms = None;
        }
        let speech = &mut self.speech;
        let moment = (now, session.fingerprint());
        speech.news.take_if(|news| !news.continues_to(pane, now));
        let is_new_run = speech.news.is_none();
        let news = speech
            .news
            .get_or_insert_with(|| News::new(&self.playback, pane));
        if is_playing && speech.quiet_ms > 0.0 {
            return Vec::new();
        }
        speech.quiet_ms = GAP_MS;
        let has_moved = std::mem::replace(&mut speech.moment, moment) != moment;
        let mut sentences = Vec::new();
        if is_playing || should_announce_time || should_announce_events || has_moved && !is_new_run
        {
            sentences = news.take(&self.playback);
        }
        let due = speech.results_in_ms.take_if(|due_ms| *due_ms <= 0.0);
        if (due.is_some() || should_announce_time) && !self.activity.has_stage() {
            sentences.extend(time);
            let results = words::results(&self.playback);
            if !results.is_empty() && (due.is_some() || results != speech.last_results) {
                sentences.push(results.clone());
            }
            speech.last_results = results;
        }
        sentences
    }

    /// Whether the commentary is suppressed. It could answer a question or reveal an incident's
    /// cause; during the lead-in it would interrupt the first reading of the page; and it would
    /// repeat any captions.
    fn withholds_commentary(&self) -> bool {
        if self.content.is_incident() || self.awaits_goal() || self.has_captions() {
            return true;
        }
        if self.activity.has_stage() {
            let activity = self.activity.loaded();
            return !activity.is_some_and(Activity::allows_commentary);
        }
        let is_asking =
            self.walkthrough.awaits_answer(self.session()) && !self.walkthrough.is_playing();
        (is_asking || self.is_leading_in()) && !self.is_off_script()
    }

    fn overview_if_just_opened(&mut self) -> Option<String> {
        let is_open = self.panels.open() == Some(Panel::Words);
        let was_open = std::mem::replace(&mut self.speech.has_read_panel, is_open);
        let pane = self.stage_view.followed(self.session());
        (is_open && !was_open).then(|| words::overview(&self.playback, pane))
    }
}
