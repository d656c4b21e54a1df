//! Slows playback down after a crash. At full speed, a failover is over before the sentence that
//! explains it can be read.

use std::ops::Range;

use faultline_sim::{Span, Time};

use crate::playback::Playback;

const SLOW_SPEED: f64 = 0.25;
const SLOW_PERIOD: Span = Span::from_millis(2_500);

/// The period that is playing slowly.
#[derive(Default)]
pub(super) struct Pace(Option<Range<Time>>);

impl Pace {
    /// Slows down from the cursor on, unless the reader has chosen a speed.
    pub fn slow_down(&mut self, playback: &mut Playback) {
        if self.0.is_some() || playback.speed() == 1.0 {
            let now = playback.session().now();
            self.0 = Some(now..now + SLOW_PERIOD);
            playback.set_speed(SLOW_SPEED);
        }
    }

    /// Returns to full speed once the cursor has left the period.
    pub fn follow(&mut self, playback: &mut Playback) {
        if playback.speed() != SLOW_SPEED {
            self.0 = None;
        } else if self
            .0
            .take_if(|period| !period.contains(&playback.session().now()))
            .is_some()
        {
            playback.set_speed(1.0);
        }
    }
}
