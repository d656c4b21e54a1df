//! Per-node clocks, which can drift.

use crate::{Span, Time};

/// The rate of a clock without drift. Rates are integers, in billionths, so that clocks are exact
/// and the same on every platform.
const NORMAL_RATE: u64 = 1_000_000_000;

/// The clock of one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Clock {
    /// Nanoseconds on this clock per billion true nanoseconds.
    rate: u64,
    /// The true time at which the rate was last set.
    since: Time,
    /// The clock's reading at `since`.
    reading: Time,
}

impl Clock {
    /// A clock with no drift, which every node starts with.
    pub(crate) const ACCURATE: Self = Self {
        rate: NORMAL_RATE,
        since: Time::ZERO,
        reading: Time::ZERO,
    };

    /// This clock, running at `factor` times the true rate from `now` on.
    pub(crate) fn at_speed(&self, factor: f64, now: Time) -> Self {
        Self {
            rate: Span(NORMAL_RATE).scaled(factor).as_nanos(),
            since: now,
            reading: self.reading_at(now),
        }
    }

    /// The clock's reading at the true time `now`.
    pub(crate) fn reading_at(&self, now: Time) -> Time {
        // Nearly every clock has no drift, and 128-bit division is slow in WebAssembly.
        if self.rate == NORMAL_RATE {
            return self.reading + now.since(self.since);
        }
        let elapsed = u128::from(now.since(self.since).as_nanos());
        self.reading + span(elapsed * u128::from(self.rate) / u128::from(NORMAL_RATE))
    }

    /// The earliest true time at which the clock shows at least `reading`.
    pub(crate) fn true_time_at(&self, reading: Time) -> Time {
        let remaining = u128::from(reading.since(self.reading).as_nanos());
        self.since + span((remaining * u128::from(NORMAL_RATE)).div_ceil(u128::from(self.rate)))
    }

    /// The shortest timer delay on this clock, set at `now`, that does not fire before the true
    /// time `later`.
    pub(crate) fn delay_until(&self, now: Time, later: Time) -> Span {
        if later > now {
            self.reading_at(later - Span(1)) + Span(1) - self.reading_at(now)
        } else {
            Span::ZERO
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
        /// A timer fires neither early nor late, even after the clock's rate has changed.
        #[test]
        fn true_time_at_returns_the_earliest_time_that_reaches_a_reading(
            factors in prop::collection::vec(0.001..1000.0_f64, 1..5),
            gap in 0..1_000_000_000_u64,
            wait in 1..1_000_000_000_u64,
        ) {
            let mut clock = Clock::ACCURATE;
            let mut now = Time::ZERO;
            for factor in factors {
                now += Span(gap);
                let before = clock.reading_at(now);
                clock = clock.at_speed(factor, now);
                prop_assert_eq!(clock.reading_at(now), before);
                let reading = before + Span(wait);
                let due = clock.true_time_at(reading);
                prop_assert!(clock.reading_at(due) >= reading);
                prop_assert!(clock.reading_at(due - Span(1)) < reading);
                let later = now + Span(wait);
                let delay = clock.delay_until(now, later);
                prop_assert!(clock.true_time_at(before + delay) >= later);
                prop_assert!(clock.true_time_at(before + delay - Span(1)) < later);
            }
        }
    }
}
