//! Recorders for charts of the recent past. They drop old values instead of downsampling, so a
//! brief peak keeps its true height however long and busy the run is.

use std::collections::VecDeque;

use faultline_runtime::Buckets;
use faultline_sim::{Span, Time};

/// The longest stretch of time that a chart of steady traffic shows.
pub const SHOWN_SECONDS: f64 = 40.0;
/// Changes of a [`Count`] within this time are merged.
const SLOT_DURATION: Span = Span::from_millis(100);

/// A whole number over time, which starts at zero.
#[derive(Clone, Debug)]
pub struct Count {
    slots: VecDeque<Slot>,
    slots_max: usize,
}

impl Default for Count {
    fn default() -> Self {
        Self::covering(SHOWN_SECONDS)
    }
}

#[derive(Clone, Copy, Debug)]
struct Slot {
    first_change: Time,
    last_change: Time,
    peak: u32,
    value: u32,
}

impl Count {
    /// A count that remembers this many seconds, and the value before them.
    pub fn covering(seconds: f64) -> Self {
        Self {
            slots: VecDeque::new(),
            slots_max: (seconds / SLOT_DURATION.as_secs_f64()) as usize + 2,
        }
    }

    pub fn record(&mut self, now: Time, value: u32) {
        match self.slots.back_mut() {
            Some(slot) if slot.value == value => {}
            Some(slot) if now.since(slot.first_change) < SLOT_DURATION => {
                slot.last_change = now;
                slot.peak = slot.peak.max(value);
                slot.value = value;
            }
            _ => {
                if self.slots.len() == self.slots_max {
                    self.slots.pop_front();
                }
                self.slots.push_back(Slot {
                    first_change: now,
                    last_change: now,
                    peak: value,
                    value,
                });
            }
        }
    }

    pub fn value(&self) -> u32 {
        self.slots.back().map_or(0, |slot| slot.value)
    }

    /// The corners of a step line up to now.
    pub fn line(&self, now: Time) -> Vec<(f64, f64)> {
        let mut corners = Vec::new();
        if self.slots.len() < self.slots_max {
            corners.push((Time::ZERO, 0));
        }
        for slot in &self.slots {
            corners.extend([
                (slot.first_change, slot.peak),
                (slot.last_change, slot.value),
            ]);
        }
        corners.dedup_by_key(|(_, value)| *value);
        corners.push((now, self.value()));
        corners
            .into_iter()
            .map(|(at, value)| (at.as_secs_f64(), value.into()))
            .collect()
    }

    pub fn size_bytes(&self) -> usize {
        self.slots.len() * size_of::<Slot>()
    }
}

/// How much some counters grew within a moving period.
#[derive(Clone, Debug)]
pub struct Rates<const N: usize> {
    buckets: Buckets<N>,
    counters: [u64; N],
    width: Span,
    per_period: usize,
    /// The index of each recent step that had an event, and the counters at its start.
    starts: VecDeque<(u64, [u64; N])>,
    peaks: [u64; N],
}

impl<const N: usize> Rates<N> {
    /// Counts over a moving `period`, which advances in `steps` steps of equal length.
    pub fn new(period: Span, steps: usize) -> Self {
        let width = Span(period.as_nanos() / steps as u64);
        Self {
            buckets: Buckets::new(width),
            counters: [0; N],
            width,
            per_period: steps,
            starts: VecDeque::new(),
            peaks: [0; N],
        }
    }

    pub fn record(&mut self, now: Time, counters: [u64; N]) {
        self.buckets.record(now, counters);
        let step = now.as_nanos() / self.width.as_nanos();
        if self.starts.back().is_none_or(|(last, _)| *last != step) {
            self.starts.push_back((step, self.counters));
            let period = self.per_period as u64;
            self.starts.retain(|(start, _)| start + period > step);
        }
        let (_, at_start) = self.starts[0];
        for (counter, peak) in self.peaks.iter_mut().enumerate() {
            *peak = (counters[counter] - at_start[counter]).max(*peak);
        }
        self.counters = counters;
    }

    /// The highest that a counter's [line](Self::line) has ever been.
    pub fn peak(&self, counter: usize) -> u64 {
        self.peaks[counter]
    }

    /// When each finished step ended, and how much a counter grew in it.
    fn steps(&self, counter: usize, now: Time) -> Vec<(f64, f64)> {
        // Steps may have ended since the last event.
        let mut buckets = self.buckets.clone();
        buckets.record(now, self.counters);
        let width = self.width.as_secs_f64();
        let step = |(began, rate): (f64, f64)| (began + width, libm::round(rate * width));
        buckets.line(counter).into_iter().map(step).collect()
    }

    /// A counter's mean growth in up to `count` of the latest finished steps.
    pub fn mean(&self, counter: usize, count: usize, now: Time) -> f64 {
        let steps = self.steps(counter, now);
        let latest = &steps[steps.len().saturating_sub(count)..];
        latest.iter().fold(0.0, |sum, (_, growth)| sum + growth) / latest.len().max(1) as f64
    }

    /// A counter's growth in the period before each moment, up to now.
    pub fn line(&self, counter: usize, now: Time) -> Vec<(f64, f64)> {
        let steps = self.steps(counter, now);
        let mut line = vec![(0.0, 0.0)];
        let mut sum = 0.0;
        for (index, (end, growth)) in steps.iter().enumerate() {
            let expired = index.checked_sub(self.per_period);
            sum += growth - expired.map_or(0.0, |old| steps[old].1);
            line.push((end.min(now.as_secs_f64()), sum));
        }
        // Include the unfinished step, so that a burst shows on the line at once, as it does in the
        // headline figure.
        let ahead = self.steps(counter, now + self.width);
        let latest = ahead.iter().rev().take(self.per_period);
        let with_unfinished: f64 = latest.map(|(_, growth)| growth).sum();
        line.push((now.as_secs_f64(), with_unfinished.max(sum)));
        line
    }

    pub fn size_bytes(&self) -> usize {
        self.buckets.size_bytes() + self.starts.len() * size_of::<(u64, [u64; N])>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_count_stays_small_and_keeps_its_recent_peak() {
        let mut count = Count::default();
        for millis in 0..100_000 {
            let value = if millis == 60_050 {
                99
            } else {
                millis as u32 % 2
            };
            count.record(Time::from_millis(millis), value);
        }
        let line = count.line(Time::from_secs(100));
        assert!(line.contains(&(100.0 - SHOWN_SECONDS, 99.0)));
        assert_eq!(line.last(), Some(&(100.0, 1.0)));
        assert!(count.size_bytes() < 10_000);
    }

    #[test]
    fn a_longer_count_still_has_the_start_of_a_busy_run() {
        let mut count = Count::covering(120.0);
        for tenths in 1..=1_200 {
            count.record(Time::from_millis(u64::from(tenths) * 100), tenths);
        }
        assert_eq!(count.line(Time::from_secs(120))[0], (0.0, 0.0));
    }

    #[test]
    fn a_burst_shows_before_its_step_has_ended() {
        let mut rates = Rates::new(Span::from_secs(2), 10);
        rates.record(Time::from_millis(2_900), [5]);
        rates.record(Time::from_millis(3_050), [10]);
        let line = rates.line(0, Time::from_millis(3_100));
        assert_eq!(line.last(), Some(&(3.1, 10.0)));
    }

    #[test]
    fn the_peak_of_a_rate_matches_its_line_and_is_never_forgotten() {
        let mut rates = Rates::new(Span::from_secs(1), 10);
        for (millis, total) in [(450, 3), (1_350, 7), (1_420, 9)] {
            rates.record(Time::from_millis(millis), [total]);
        }
        let line = rates.line(0, Time::from_secs(3));
        assert_eq!(line.iter().map(|(_, rate)| *rate as u64).max(), Some(7));
        rates.record(Time::from_secs(600), [10]);
        assert_eq!(rates.peak(0), 7);
    }

    #[test]
    fn a_rate_falls_to_zero_without_any_further_event() {
        let mut rates = Rates::new(Span::from_secs(2), 2);
        rates.record(Time::from_millis(500), [3]);
        rates.record(Time::from_millis(1_500), [4]);
        let expected = [
            (0.0, 0.0),
            (1.0, 3.0),
            (2.0, 4.0),
            (3.0, 1.0),
            (4.0, 0.0),
            (4.5, 0.0),
        ];
        assert_eq!(rates.line(0, Time::from_millis(4_500)), expected);
    }
}
