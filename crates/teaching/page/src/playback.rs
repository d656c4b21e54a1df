//! Plays a session through virtual time. Whoever displays it calls it once per animation frame.

mod captions;
pub mod lateness;
mod motion;
mod outlook;
#[cfg(test)]
mod tests;
mod viewed;

use std::ops::Range;
use std::rc::Rc;

use faultline_experiments::{Summarise, Summary};
use faultline_lesson::caption::Caption;
use faultline_lesson::goals::Subject;
use faultline_session::{Search, SearchGoal, SearchResult, Session};
use faultline_sim::Time;
use faultline_view::mechanism::Focus;
use faultline_view::{View, comparison};

use captions::Captions;
use motion::Motion;
use outlook::Outlook;
use viewed::CachedSession;

/// Events that one frame may process; what is left waits for the next, so that the page
/// answers while a busy run catches up.
const EVENTS_PER_FRAME: u64 = 20_000;
/// The time between pictures with reduced motion, which shows discrete steps instead of an
/// animation.
pub const STEP_EVERY_MS: f64 = 500.0;
/// A search's time budget per frame, and the number of events between checks of the clock.
const SEARCH_BUDGET_MS: f64 = 8.0;
const SEARCH_EVENTS: u64 = 16;
/// The time budget per frame for an awaited result and for a run that is catching up: nearly two
/// frames, and well short of what browsers report as a long task.
const CATCH_UP_BUDGET_MS: f64 = 28.0;
const CATCH_UP_EVENTS: u64 = 1_000;
/// The time per frame for a result that nobody is waiting for.
const BACKGROUND_BUDGET_MS: f64 = 5.0;

/// One animation frame.
#[derive(Clone, Copy, Debug)]
pub struct Tick {
    /// When it began, in milliseconds.
    pub now_ms: f64,
    /// The pane whose cluster is on the stage, for whose messages time may slow down.
    pub watched_pane: Option<usize>,
    /// Whether motion is reduced, so that pictures come [`STEP_EVERY_MS`] apart.
    pub is_stepped: bool,
}

/// A session with its playing state: the speed, any search, the captions, and the whole run's
/// result.
pub struct Playback {
    session: CachedSession,
    motion: Motion,
    pub(crate) outlook: Outlook,
    /// How much of this frame's budget the outlook has used.
    computed_ms: f64,
    /// The steps whose charts share a scale with those on the stage, and their results.
    compared: (Range<usize>, Vec<View>),
    search: Option<Search>,
    /// How the last search ended, until that is read.
    search_result: Option<SearchResult>,
    is_held: bool,
    shows_milliseconds: bool,
    focus: Focus,
    clickable: Option<Vec<Subject>>,
    unreported_changes: usize,
    needs_paint: bool,
}

impl Playback {
    /// A paused session. `speed` is in virtual seconds per real second.
    pub fn new(mut session: Session, speed: f64) -> Self {
        session.defer_seeking();
        Self {
            motion: Motion::new(session.now(), speed),
            session: CachedSession::new(session),
            outlook: Outlook::default(),
            computed_ms: 0.0,
            compared: Default::default(),
            search: None,
            search_result: None,
            is_held: false,
            shows_milliseconds: false,
            focus: Focus::default(),
            clickable: None,
            unreported_changes: 0,
            needs_paint: false,
        }
    }

    /// The session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// A pane's view at the cursor.
    pub fn view(&self, pane: usize) -> Rc<View> {
        self.session.cached_view(pane)
    }

    /// Makes the hash ring show the reader's key, or the run's own key again for `None`.
    pub(crate) fn show_key(&mut self, name: Option<faultline_view::Label>) {
        self.session.show_key(name);
        self.needs_paint = true;
    }

    /// The result of the whole run, if the stage shows that.
    pub fn summary(&self) -> Option<&Rc<Summary>> {
        let fits = |summary: &&Rc<Summary>| summary.pane_count() == self.session.pane_count();
        self.outlook.summary().filter(fits)
    }

    /// A pane's results as the stage shows them: those of the whole run, or else up to the cursor.
    pub fn results(&self, pane: usize) -> Rc<View> {
        let view = self.view(pane);
        let seconds = self.session.now().as_secs_f64();
        let mut results = match self.summary() {
            Some(summary) => Rc::new(summary.results(pane, &view, seconds)),
            None => view,
        };
        let (_, others) = &self.compared;
        if !others.is_empty() {
            comparison::share_heights(Rc::make_mut(&mut results), others);
        }
        results
    }

    /// Makes the charts share their scales with those of these steps.
    pub(crate) fn compare_with(&mut self, steps: Range<usize>) {
        if self.compared.0 != steps {
            self.compared = (steps.clone(), self.session.results_of(steps));
            self.needs_paint = true;
        }
    }

    /// How many captions have appeared since they were set.
    pub fn caption_count(&self) -> usize {
        self.motion.captions.shown()
    }

    pub(crate) fn captions(&self) -> &Captions {
        &self.motion.captions
    }

    /// Sets the captions. Playback then slows down as needed for each to be read.
    pub(crate) fn set_captions(&mut self, captions: Vec<Caption>) {
        self.motion.captions = Captions::new(captions, self.motion.speed);
        self.follow_captions();
    }

    /// Moves to the caption that is due at the cursor.
    pub(crate) fn follow_captions(&mut self) {
        self.motion.captions.follow(self.session.now());
    }

    /// A pane's mechanism as the stage shows it, which may include the run before a change.
    pub fn mechanism(&self, pane: usize) -> Rc<View> {
        let view = self.view(pane);
        let compared = self
            .summary()
            .and_then(|summary| summary.mechanism(pane, &view));
        compared.map_or(view, Rc::new)
    }

    /// Whether the result of the whole run needs more frames.
    pub fn is_computing(&self) -> bool {
        self.outlook.is_computing()
    }

    /// Does one frame's share of computing the whole run's result, and returns whether it is now
    /// ready. An awaited result comes before catching up, which the next move of a slider would
    /// only begin again.
    pub fn compute(&mut self, clock_ms: impl Fn() -> f64) -> bool {
        let budget_ms = if self.outlook.is_awaited() {
            CATCH_UP_BUDGET_MS
        } else {
            BACKGROUND_BUDGET_MS
        };
        let start_ms = clock_ms();
        let has_time = || clock_ms() < start_ms + budget_ms;
        let is_ready = self.outlook.advance(&self.session, has_time);
        self.computed_ms = clock_ms() - start_ms;
        is_ready
    }

    /// Requests the whole run's result up to `end`. It is computed once `summarise` has loaded.
    pub(crate) fn look_ahead(&mut self, end: Time, summarise: Option<Summarise>) {
        self.outlook.set_summarise(summarise);
        self.outlook.renew_tape(&self.session, end);
        self.outlook.set_end(end);
        // The computation advances only in animation frames, and a paused stage requests none, so
        // ask for a repaint to start it.
        self.needs_paint |= self.is_computing() && !self.is_busy();
    }

    /// Goes back to results up to the cursor, and returns whether that is a change.
    pub(crate) fn clear_outlook(&mut self) -> bool {
        let had_summary = self.outlook.clear();
        self.needs_paint |= had_summary;
        had_summary
    }

    /// Changes the run, which ends any search.
    pub fn change<R>(&mut self, change: impl FnOnce(&mut Session) -> R) -> R {
        self.search = None;
        let result = change(&mut self.session);
        if self.session.is_settled() {
            self.motion.target = self.session.now();
        }
        self.note_change();
        result
    }

    /// The session, for a change that does not affect the picture, such as which steps are done.
    pub(crate) fn session_without_repaint(&mut self) -> &mut Session {
        self.session.without_invalidating()
    }

    /// Whether time runs.
    pub fn is_playing(&self) -> bool {
        self.motion.is_playing
    }

    /// Until when time runs, if it does.
    pub fn playing_until(&self) -> Option<Time> {
        self.motion.is_playing.then_some(self.motion.until)
    }

    /// Whether the session is playing, searching, or still seeking to the cursor's destination.
    pub fn is_busy(&self) -> bool {
        self.is_playing() || self.is_searching() || !self.session.is_settled()
    }

    /// Whether time has run to the end of the timeline since this was last asked.
    pub fn take_played_out(&mut self) -> bool {
        std::mem::take(&mut self.motion.has_played_out)
    }

    /// Whether time slows down for quick messages.
    pub fn has_slow_motion(&self) -> bool {
        self.motion.has_slow_motion
    }

    /// Whether playback is in slow motion at this moment.
    pub fn is_slowed_down(&self) -> bool {
        self.motion.is_playing && self.motion.pacer.is_slow()
    }

    pub(crate) fn set_slow_motion(&mut self, is_on: bool) {
        self.motion.has_slow_motion = is_on;
    }

    /// Whether the clock should show milliseconds, because tenths of a second would seem to stand
    /// still.
    pub fn needs_milliseconds(&self) -> bool {
        self.shows_milliseconds || self.is_slowed_down()
    }

    /// Shows milliseconds from now on, for a run whose events are very close together.
    pub fn show_milliseconds(&mut self) {
        self.shows_milliseconds = true;
    }

    /// Virtual seconds per real second.
    pub fn speed(&self) -> f64 {
        self.motion.speed
    }

    pub(crate) fn set_speed(&mut self, speed: f64) {
        self.motion.speed = speed;
        self.note_change();
    }

    /// Runs until a moment, at most to the end of the timeline.
    pub fn play_until(&mut self, until: Time) {
        self.search = None;
        self.release();
        let until = until.min(self.session.end());
        self.motion.start(self.session.now(), until);
        self.note_change();
    }

    /// Runs to the end of the timeline.
    pub fn play_to_end(&mut self) {
        self.play_until(self.session.end());
    }

    /// Stops time, and any search.
    pub fn pause(&mut self) {
        self.motion.is_playing = false;
        self.search = None;
        self.note_change();
    }

    /// Whether time stands still by the reader's own choice, and not because a step has ended.
    pub(crate) fn is_held(&self) -> bool {
        self.is_held
    }

    /// Notes that the reader paused deliberately. This lasts until time runs again or it is
    /// [released](Self::release).
    pub(crate) fn hold(&mut self) {
        self.is_held = true;
    }

    pub(crate) fn release(&mut self) {
        self.is_held = false;
    }

    /// Pauses, and moves the cursor.
    pub(crate) fn seek(&mut self, to: Time) {
        self.pause();
        let to = to.min(self.session.end()).max(self.session.beginning());
        if !self.session.needs_recording() {
            let max_events = if self.session.lab(0).is_heavy() {
                CATCH_UP_EVENTS
            } else {
                EVENTS_PER_FRAME
            };
            self.session.seek(to, max_events);
        }
    }

    /// Pauses, and moves one event forward or back.
    pub(crate) fn step(&mut self, is_forward: bool) {
        self.hold();
        self.pause();
        if self.session.needs_recording() {
            // The cursor cannot move until the run has been recorded.
        } else if is_forward {
            self.session.step();
        } else {
            self.session.step_back();
        }
    }

    /// Goes forward until something is found or the timeline ends, a part of the way in each frame.
    pub(crate) fn search(&mut self, goal: SearchGoal) {
        self.pause();
        self.search_result = None;
        self.search = Some(self.session.search_for(goal));
    }

    /// Whether a search is under way.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    pub(crate) fn take_search_result(&mut self) -> Option<SearchResult> {
        self.search_result.take()
    }

    /// The parts of the stage that are highlighted or hidden.
    pub fn focus(&self) -> &Focus {
        &self.focus
    }

    /// Sets the parts that are highlighted or hidden.
    pub fn set_focus(&mut self, focus: Focus) {
        self.needs_paint |= self.focus != focus;
        self.focus = focus;
    }

    /// During a goal, the only things on the stage that offer a move.
    pub fn clickable(&self) -> Option<&[Subject]> {
        self.clickable.as_deref()
    }

    pub(crate) fn set_clickable(&mut self, subjects: Option<Vec<Subject>>) {
        self.clickable = subjects;
        self.needs_paint |= !self.is_playing();
    }

    /// Does one frame's share of playing, searching or catching up. `clock_ms` limits the last two.
    pub fn advance(&mut self, tick: Tick, clock_ms: impl Fn() -> f64) {
        let computed_ms = std::mem::take(&mut self.computed_ms);
        if self.session.is_catching_up() {
            let deadline_ms = clock_ms() + CATCH_UP_BUDGET_MS - computed_ms;
            while !self.session.settle(CATCH_UP_EVENTS).reached && clock_ms() < deadline_ms {}
            self.motion.target = self.session.now();
            self.skip_gap();
        } else if self.is_playing() {
            self.motion.advance(&mut self.session, tick);
        } else if let Some(search) = &mut self.search {
            let deadline_ms = clock_ms() + SEARCH_BUDGET_MS;
            let result = loop {
                match self.session.search(search, SEARCH_EVENTS) {
                    SearchResult::Going if clock_ms() < deadline_ms => {}
                    SearchResult::Going => return,
                    result => break result,
                }
            };
            self.search = None;
            self.search_result = Some(result);
        } else if !self.session.is_settled() {
            self.session.settle(EVENTS_PER_FRAME);
        }
    }

    /// When the last played frame began; `None` if playback has stopped since.
    pub fn last_frame_ms(&self) -> Option<f64> {
        self.motion.last_frame_ms
    }

    /// Makes the time since the last frame not count as playing time. It is for gaps during which
    /// nothing could be shown.
    pub fn skip_gap(&mut self) {
        self.motion.last_frame_ms = None;
    }

    /// How many changes there have been since the last call, not counting those made by playing
    /// frames.
    pub fn take_changes(&mut self) -> usize {
        std::mem::take(&mut self.unreported_changes)
    }

    /// Whether the stage has gone out of date since this was last asked.
    pub fn take_needs_paint(&mut self) -> bool {
        std::mem::take(&mut self.needs_paint)
    }

    fn note_change(&mut self) {
        self.unreported_changes += 1;
        self.needs_paint = true;
    }
}

/// Something that owns a [`Playback`], and lends it to whoever paints it.
pub trait HasPlayback {
    /// Borrows the playback.
    fn playback(&self) -> &Playback;
    /// Borrows the playback mutably.
    fn playback_mut(&mut self) -> &mut Playback;
}

impl HasPlayback for Playback {
    fn playback(&self) -> &Playback {
        self
    }

    fn playback_mut(&mut self) -> &mut Playback {
        self
    }
}
