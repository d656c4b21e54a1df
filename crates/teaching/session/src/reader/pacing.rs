//! Slows playback down while a message is in flight that would be too quick to see.
//!
//! Only the cursor's speed changes, never the run: stretching a message's flight instead would show
//! a reply before its request had arrived. Slow motion spends credit, which is earned by playing at
//! full speed. As a result, steady traffic lengthens playback by at most 50%.

use faultline_sim::{Span, Time};
use faultline_systems::{Interest, Pace};

use crate::Session;

/// Real seconds that a message in slow motion takes.
const FLIGHT_SECONDS: f64 = 0.6;
/// The most credit, in real seconds of delay, which is also the credit at the start.
const MAX_CREDIT: f64 = 3.0;
/// The credit needed to start slowing down for routine traffic: enough for a request and its reply.
const CREDIT_TO_SLOW_ROUTINE: f64 = 2.0;
/// Notable messages may overdraw the credit down to this.
const MIN_CREDIT: f64 = -10.0;
/// The credit that a second at full speed earns.
const CREDIT_PER_SECOND: f64 = 0.5;
/// The most events at which one frame stops to reconsider its speed.
const POLLS_PER_FRAME: u32 = 64;

/// Moves a session's cursor frame by frame.
#[derive(Clone, Debug)]
pub struct Pacer {
    credit: f64,
    follows_routine: bool,
    is_slow: bool,
}

impl Default for Pacer {
    fn default() -> Self {
        Self {
            credit: MAX_CREDIT,
            follows_routine: true,
            is_slow: false,
        }
    }
}

/// One frame of playback.
#[derive(Clone, Copy, Debug)]
pub struct Frame {
    /// The pane that is being watched.
    pub pane: usize,
    /// How long the frame lasts in real seconds.
    pub seconds: f64,
    /// Virtual seconds per real second at full speed.
    pub speed: f64,
    /// The cursor goes no further.
    pub until: Time,
    /// The most events that one move may process.
    pub max_events: u64,
}

impl Pacer {
    /// Whether the last frame ended in slow motion.
    pub fn is_slow(&self) -> bool {
        self.is_slow
    }

    /// Plays one frame. It stops at every event, so that a message that is sent and delivered
    /// within one frame's time is not missed.
    pub fn advance(&mut self, session: &mut Session, frame: Frame) {
        let mut seconds_left = frame.seconds;
        for poll in 1..=POLLS_PER_FRAME {
            let now = session.now();
            let lab = session.lab(frame.pane);
            let speed = self.speed(lab.pace(), frame.speed);
            let frame_end =
                (now + Span::from_nanos((seconds_left * speed * 1e9) as u64)).min(frame.until);
            let event = lab.next_time().filter(|at| now < *at && *at < frame_end);
            let event = event.filter(|_| poll < POLLS_PER_FRAME);
            let spent = event.map_or(seconds_left, |at| at.since(now).as_secs_f64() / speed);
            self.is_slow = speed < frame.speed;
            self.credit += if self.is_slow {
                -spent * (1.0 - speed / frame.speed)
            } else {
                spent * CREDIT_PER_SECOND
            };
            self.credit = self.credit.min(MAX_CREDIT);
            let progress = session.seek(event.unwrap_or(frame_end), frame.max_events);
            seconds_left = (seconds_left - spent).max(0.0);
            if event.is_none() || !progress.reached {
                return;
            }
        }
    }

    fn speed(&mut self, pace: Option<Pace>, full_speed: f64) -> f64 {
        let needed = if self.follows_routine {
            0.0
        } else {
            CREDIT_TO_SLOW_ROUTINE
        };
        self.follows_routine = self.credit > needed;
        let is_followed = |pace: &Pace| match pace.interest {
            Interest::Notable => self.credit > MIN_CREDIT,
            Interest::Routine => self.follows_routine,
            Interest::None => false,
        };
        let slow = |pace: Pace| pace.flight.as_secs_f64() / FLIGHT_SECONDS;
        let slow = pace.filter(is_followed).map(slow);
        slow.filter(|slow| *slow > 0.0)
            .map_or(full_speed, |slow| slow.min(full_speed))
    }
}
