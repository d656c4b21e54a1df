//! Clocks that run too fast or too slowly.

use crate::{Span, Time};

/// Speeds are whole billionths, so that clocks are exact and the same on every platform.
const RIGHT: u64 = 1_000_000_000;

/// The clock of one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Clock {
    /// How far it goes in a billion nanoseconds.
    speed: u64,
    /// Since when it runs at this speed.
    since: Time,
    /// What it showed then.
    shown: Time,
}

impl Clock {
    /// A clock that is right, as all are at first.
    pub(crate) const RIGHT: Self = Self {
        speed: RIGHT,
        since: Time::ZERO,
        shown: Time::ZERO,
    };

    /// The same clock, which runs `factor` times as fast as time from now on.
    pub(crate) fn at_speed(&self, factor: f64, now: Time) -> Self {
        Self {
            speed: Span(RIGHT).scaled(factor).as_nanos(),
            since: now,
            shown: self.shows(now),
        }
    }

    /// What it shows at a time.
    pub(crate) fn shows(&self, now: Time) -> Time {
        // Nearly every clock is right, and 128-bit division is slow in WebAssembly.
        if self.speed == RIGHT {
            return self.shown + now.since(self.since);
        }
        let gone = u128::from(now.since(self.since).as_nanos());
        self.shown + span(gone * u128::from(self.speed) / u128::from(RIGHT))
    }

    /// The first time at which it shows that much.
    pub(crate) fn when(&self, shown: Time) -> Time {
        let left = u128::from(shown.since(self.shown).as_nanos());
        self.since + span((left * u128::from(RIGHT)).div_ceil(u128::from(self.speed)))
    }

    /// The least that it has to go on from now until a later time has come.
    pub(crate) fn until(&self, now: Time, later: Time) -> Span {
        match later > now {
            true => self.shows(later - Span(1)) + Span(1) - self.shows(now),
            false => Span::ZERO,
        }
    }
}

fn span(nanos: u128) -> Span {
    Span(u64::try_from(nanos).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// What waits for a clock is neither early nor late, also after its speed has changed.
        #[test]
        fn when_is_the_first_time_that_a_clock_shows_so_much(
            factors in prop::collection::vec(0.001..1000.0_f64, 1..5),
            gap in 0..1_000_000_000_u64,
            wait in 1..1_000_000_000_u64,
        ) {
            let (mut clock, mut now) = (Clock::RIGHT, Time::ZERO);
            for factor in factors {
                now += Span(gap);
                let before = clock.shows(now);
                clock = clock.at_speed(factor, now);
                prop_assert_eq!(clock.shows(now), before);
                let until = before + Span(wait);
                let due = clock.when(until);
                prop_assert!(clock.shows(due) >= until);
                prop_assert!(clock.shows(due - Span(1)) < until);
                let later = now + Span(wait);
                let least = clock.until(now, later);
                prop_assert!(clock.when(before + least) >= later);
                prop_assert!(clock.when(before + least - Span(1)) < later);
            }
        }
    }
}
