//! Counts over a sliding window of time.

use std::collections::VecDeque;

use faultline_sim::{Span, Time};

/// A window is divided into this many slices, each of which expires as a whole.
const SLICES: u64 = 10;

/// A value for each slice of a sliding window, in time order. The window consists of the current
/// slice and the nine before it.
///
/// Slices in which nothing happened use no memory.
#[derive(Clone, Debug)]
pub struct Slices<T> {
    slice: Span,
    kept: VecDeque<(u64, T)>,
}

/// Event counts by category, over a sliding window.
#[derive(Clone, Debug)]
pub struct Shares {
    slices: Slices<Vec<u32>>,
}

/// The peak number of events in any window of a given length.
#[derive(Clone, Debug)]
pub struct Peak {
    within: Span,
    /// The times of the events that may still be within the window.
    times: VecDeque<Time>,
    max: u32,
}

impl Peak {
    /// An empty count with a window of this length.
    pub fn within(within: Span) -> Self {
        Self {
            within,
            times: VecDeque::new(),
            max: 0,
        }
    }

    /// Records an event.
    pub fn record(&mut self, now: Time) {
        let is_old = |at: &Time| now.since(*at) >= self.within;
        while self.times.front().is_some_and(is_old) {
            self.times.pop_front();
        }
        self.times.push_back(now);
        self.max = self.max.max(self.times.len() as u32);
    }

    /// The peak so far.
    pub fn max(&self) -> u32 {
        self.max
    }
}

impl<T> Slices<T> {
    /// An empty window of this length.
    pub fn new(window: Span) -> Self {
        Self {
            slice: Span((window.as_nanos() / SLICES).max(1)),
            kept: VecDeque::new(),
        }
    }

    /// How many slices are kept, some of which may have left the window since.
    pub fn kept(&self) -> usize {
        self.kept.len()
    }

    fn number(&self, at: Time) -> u64 {
        at.as_nanos() / self.slice.as_nanos()
    }

    /// The slice for `now`, created by `fresh` if necessary. Expired slices are dropped. `now` must
    /// not be in an earlier slice than in a previous call.
    pub fn at(&mut self, now: Time, fresh: impl FnOnce() -> T) -> &mut T {
        let number = self.number(now);
        while self
            .kept
            .front()
            .is_some_and(|(old, _)| old + SLICES <= number)
        {
            self.kept.pop_front();
        }
        if self.kept.back().is_none_or(|(last, _)| *last < number) {
            self.kept.push_back((number, fresh()));
        }
        let last = self.kept.len() - 1;
        &mut self.kept[last].1
    }

    /// The slices within the window at `now`, the oldest first.
    pub fn live(&self, now: Time) -> impl Iterator<Item = &T> {
        let number = self.number(now);
        let kept = self.kept.iter();
        kept.filter(move |(old, _)| old + SLICES > number)
            .map(|(_, value)| value)
    }
}

impl Shares {
    /// Counts in a window of this length.
    pub fn new(window: Span) -> Self {
        Self {
            slices: Slices::new(window),
        }
    }

    /// Records an event in the category `category`, numbered from 0.
    pub fn record(&mut self, now: Time, category: usize) {
        let counts = self.slices.at(now, Vec::new);
        if counts.len() <= category {
            counts.resize(category + 1, 0);
        }
        counts[category] = counts[category].saturating_add(1);
    }

    /// The counts in the window for the first `categories` categories.
    pub fn counts(&self, now: Time, categories: usize) -> Vec<u32> {
        let mut sums = vec![0; categories];
        for counts in self.slices.live(now) {
            for (sum, count) in sums.iter_mut().zip(counts) {
                *sum += count;
            }
        }
        sums
    }

    /// The events a second in the first category, over the time that the window covers at `now`.
    /// That is up to a slice less than its length, because the newest slice has only begun.
    pub fn per_second(&self, now: Time) -> f64 {
        let oldest = (self.slices.number(now) + 1).saturating_sub(SLICES);
        let covered = now.since(Time::from_nanos(oldest * self.slices.slice.as_nanos()));
        match self.counts(now, 1)[0] {
            0 => 0.0,
            count => f64::from(count) / covered.as_secs_f64(),
        }
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        let kept = self.slices.kept.iter();
        let counts = kept.map(|(_, counts)| counts.capacity() * size_of::<u32>());
        counts.sum::<usize>() + self.slices.kept.capacity() * size_of::<(u64, Vec<u32>)>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_steady_rate_reads_the_same_anywhere_in_a_slice() {
        let mut shares = Shares::new(Span::from_secs(10));
        for millis in (10..=25_000).step_by(10) {
            let now = Time::from_millis(millis);
            shares.record(now, 0);
            assert!((shares.per_second(now) - 100.0).abs() < 0.2, "{now}");
        }
    }

    #[test]
    fn expired_events_are_not_counted() {
        let mut shares = Shares::new(Span::from_secs(10));
        for second in 0..30 {
            shares.record(Time::from_millis(second * 1_000 + 500), 1);
        }
        shares.record(Time::from_secs(30), 0);
        assert_eq!(shares.counts(Time::from_secs(30), 3), [1, 9, 0]);
        assert_eq!(shares.counts(Time::from_millis(35_900), 3), [1, 4, 0]);
        assert_eq!(shares.counts(Time::from_secs(40), 3), [0, 0, 0]);
        assert!(shares.size_bytes() < 1_000);
    }

    #[test]
    fn the_peak_is_the_most_events_in_one_window() {
        let mut peak = Peak::within(Span::from_secs(2));
        for second in [1, 3, 5, 6, 6, 8, 20] {
            peak.record(Time::from_secs(second));
        }
        assert_eq!(peak.max(), 3);
    }

    #[test]
    fn a_long_silence_empties_the_window() {
        let mut shares = Shares::new(Span::from_secs(1));
        for _ in 0..5 {
            shares.record(Time::ZERO, 4);
        }
        shares.record(Time::from_secs(1_000), 0);
        assert_eq!(shares.counts(Time::from_secs(1_000), 5), [1, 0, 0, 0, 0]);
        assert_eq!(shares.slices.kept.len(), 1);
    }
}
