//! How the cursor moves from one frame to the next.

use faultline_session::Session;
use faultline_session::reader::pacing::{Frame, Pacer};
use faultline_sim::Time;

use super::captions::Captions;
use super::{EVENTS_PER_FRAME, STEP_EVERY_MS, Tick};

/// The longest gap between frames that counts as playing time. A longer one means a hidden tab or a
/// sleeping device.
const MAX_GAP_MS: f64 = 100.0;

/// The playback's speed, destination and pacing.
pub(super) struct Motion {
    pub is_playing: bool,
    pub speed: f64,
    /// Stop when this moment is reached.
    pub until: Time,
    /// The exact time that the cursor should have reached while playing, according to the real
    /// clock.
    pub target: Time,
    pub has_slow_motion: bool,
    pub pacer: Pacer,
    pub captions: Captions,
    /// Time has run to the end of the timeline, and that has not been reported yet.
    pub has_played_out: bool,
    pub last_frame_ms: Option<f64>,
}

impl Motion {
    pub fn new(now: Time, speed: f64) -> Self {
        Self {
            is_playing: false,
            speed,
            until: now,
            target: now,
            has_slow_motion: true,
            pacer: Pacer::default(),
            captions: Captions::default(),
            has_played_out: false,
            last_frame_ms: None,
        }
    }

    pub fn start(&mut self, now: Time, until: Time) {
        self.is_playing = until > now;
        self.target = now;
        self.until = until;
        self.pacer = Pacer::default();
        self.last_frame_ms = None;
    }

    /// Moves the cursor by the time since the last frame, as far as a frame allows.
    pub fn advance(&mut self, session: &mut Session, tick: Tick) {
        let max_gap_ms = if tick.is_stepped {
            STEP_EVERY_MS + MAX_GAP_MS
        } else {
            MAX_GAP_MS
        };
        let gap_ms = self
            .last_frame_ms
            .map_or(0.0, |last| (tick.now_ms - last).clamp(0.0, max_gap_ms));
        self.last_frame_ms = Some(tick.now_ms);
        // A run that is still being recorded waits where its tape ends.
        let tape_end = Some(session.recorded_until()).filter(|tape_end| *tape_end < session.end());
        let until = self.until.min(tape_end.unwrap_or(Time::MAX));
        let until = until.min(
            self.captions
                .pace(session.now(), self.until, gap_ms, self.speed),
        );
        let may_slow_down = self.has_slow_motion && !tick.is_stepped;
        if let Some(pane) = tick.watched_pane.filter(|_| may_slow_down) {
            let frame = Frame {
                pane,
                seconds: gap_ms / 1e3,
                speed: self.speed,
                until,
                max_events: EVENTS_PER_FRAME,
            };
            self.pacer.advance(session, frame);
            self.target = session.now();
        } else {
            self.pacer = Pacer::default();
            let span_ns = gap_ms * self.speed * 1e6;
            let target = Time::from_nanos(self.target.as_nanos().saturating_add(span_ns as u64));
            self.target = target.min(until);
            if !session.seek(self.target, EVENTS_PER_FRAME).reached {
                // If the simulation cannot keep up, play more slowly rather than catch up later.
                self.target = session.now();
            }
        }
        self.captions.follow(session.now());
        self.is_playing = session.now() < self.until || !self.captions.is_read();
        self.has_played_out = !self.is_playing && session.now() >= session.end();
    }
}
