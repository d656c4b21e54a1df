//! Recorders: time series and totals that a system updates after every event.
//!
//! Each has bounded memory and is part of the system's state, so rewinding restores it.
//!
//! Nodes keep no history of their own. They log typed lines, from which recorders derive it.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Span, Time};

/// How many of the latest events are kept.
const EVENTS_MAX: usize = 512;
/// [`States`] normally keeps `EVENTS_MAX` changes, but keeps up to `CHANGES_MAX` while they are no
/// older than this. A playground's charts then cover its whole run, even if the nodes hold one
/// election after another.
const RECENT_PERIOD: Span = Span::from_secs(60);
const CHANGES_MAX: usize = 8_192;
/// The maximum number of points in a curve. When it is reached, at least half are dropped.
const POINTS_MAX: usize = 2_000;
/// The maximum number of samples. When it is reached, every second sample is dropped.
const SAMPLES_MAX: usize = 600;
/// How many of the latest buckets are kept.
const BUCKETS_MAX: usize = 600;

/// Each node's state over time.
#[derive(Clone, Debug)]
pub struct States<T> {
    /// Each node's current state, and when it began.
    current: Vec<(T, Time)>,
    /// Earlier states: node, state, start and end.
    past: VecDeque<(NodeId, T, Time, Time)>,
}

impl<T> Default for States<T> {
    fn default() -> Self {
        Self {
            current: Vec::new(),
            past: VecDeque::new(),
        }
    }
}

impl<T: Copy + PartialEq> States<T> {
    /// Records the nodes' current states, in the order of their IDs.
    pub fn record(&mut self, now: Time, states: impl IntoIterator<Item = T>) {
        for (index, new) in states.into_iter().enumerate() {
            let Some((state, since)) = self.current.get_mut(index) else {
                self.current.push((new, now));
                continue;
            };
            if new == *state {
                continue;
            }
            // Skip states that lasted no time.
            if now > *since {
                while let Some((.., ended)) = self.past.front()
                    && self.past.len() >= EVENTS_MAX
                    && (self.past.len() == CHANGES_MAX || now.since(*ended) > RECENT_PERIOD)
                {
                    self.past.pop_front();
                }
                let node = NodeId(index as u32);
                self.past.push_back((node, *state, *since, now));
            }
            *state = new;
            *since = now;
        }
    }

    /// A node's states up to `now`, each with its start and end times.
    pub fn of(&self, node: NodeId, now: Time) -> impl Iterator<Item = (T, Time, Time)> {
        let past = self.past.iter().filter(move |(id, ..)| *id == node);
        let past = past.map(|(_, state, from, to)| (*state, *from, *to));
        let last = self.current.get(node.index()).copied();
        past.chain(last.map(|(state, since)| (state, since, now)))
    }

    /// Each node's current state, and the time at which it entered it.
    pub fn current(&self) -> &[(T, Time)] {
        &self.current
    }

    /// How many nodes are recorded.
    pub fn nodes(&self) -> u32 {
        self.current.len() as u32
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        self.current.capacity() * size_of::<(T, Time)>()
            + self.past.capacity() * size_of::<(NodeId, T, Time, Time)>()
    }
}

/// A bounded log of the most recent events, with their times.
#[derive(Clone, Debug)]
pub struct Latest<T>(VecDeque<(Time, T)>);

impl<T> Default for Latest<T> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

impl<T> Latest<T> {
    /// Records an event, evicting the oldest if the log is full.
    pub fn record(&mut self, now: Time, event: T) {
        if self.0.len() == EVENTS_MAX {
            self.0.pop_front();
        }
        self.0.push_back((now, event));
    }

    /// The retained events, the oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &(Time, T)> {
        self.0.iter()
    }

    /// Mutable access to the events, the newest first.
    pub fn latest_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.0.iter_mut().rev().map(|(_, event)| event)
    }

    /// The last event at or before `time`.
    pub fn at(&self, time: Time) -> Option<&T> {
        let last = self.0.iter().rev().find(|(at, _)| *at <= time);
        last.map(|(_, event)| event)
    }
}

/// A number over time, as the moments at which it changed.
#[derive(Clone, Debug, Default)]
pub struct Curve {
    points: Vec<(Time, f64)>,
    max: f64,
}

impl Curve {
    /// Records the current value.
    pub fn record(&mut self, now: Time, value: f64) {
        if self.points.last().is_some_and(|(_, last)| *last == value) {
            return;
        }
        self.max = self.max.max(value);
        if self.points.len() >= POINTS_MAX {
            self.thin(now);
        }
        self.points.push((now, value));
    }

    /// Keeps the last point in each of some equal periods. Dropping every second point instead would
    /// soon leave nothing of a busy run's beginning.
    fn thin(&mut self, now: Time) {
        let start = self.points[0].0;
        let length = now.since(start).as_nanos() / (POINTS_MAX as u64 / 2 - 1) + 1;
        let period = |at: Time| at.since(start).as_nanos().div_ceil(length);
        self.points.dedup_by(|later, earlier| {
            let is_same_period = period(later.0) == period(earlier.0);
            if is_same_period {
                *earlier = *later;
            }
            is_same_period
        });
    }

    /// The maximum so far, which is at least 0.
    pub fn max(&self) -> f64 {
        self.max
    }

    /// Each change, as its time and the new value.
    pub fn points(&self) -> &[(Time, f64)] {
        &self.points
    }

    /// The points of a chart up to `now`, as seconds and value.
    pub fn line(&self, now: Time) -> Vec<(f64, f64)> {
        let last = self.points.last().map(|(_, value)| (now, *value));
        let points = self.points.iter().copied().chain(last);
        points
            .map(|(at, value)| (at.as_secs_f64(), value))
            .collect()
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        self.points.capacity() * size_of::<(Time, f64)>()
    }
}

/// Drops every second point.
fn thin<T>(points: &mut Vec<T>) {
    let mut odd = false;
    points.retain(|_| {
        odd = !odd;
        odd
    });
}

/// A time series that is sampled periodically, for values that are expensive to measure.
#[derive(Clone, Debug)]
pub struct Sampled<T> {
    /// The interval between samples.
    every: Span,
    next: Time,
    samples: Vec<(Time, T)>,
}

impl<T> Sampled<T> {
    /// Samples once per interval `every`, which doubles whenever the buffer fills.
    pub fn new(every: Span) -> Self {
        Self {
            every,
            next: Time::ZERO + every,
            samples: Vec::new(),
        }
    }

    /// Calls `measure` and records the result, if a sample is due.
    pub fn record(&mut self, now: Time, measure: impl FnOnce() -> T) {
        if now < self.next {
            return;
        }
        if self.samples.len() >= SAMPLES_MAX {
            thin(&mut self.samples);
            self.every += self.every;
        }
        self.samples.push((now, measure()));
        let every = self.every.as_nanos();
        self.next = Time((now.as_nanos() / every + 1) * every);
    }

    /// The points of a chart, as seconds and value, skipping samples for which `value` returns
    /// `None`.
    pub fn line(&self, value: impl Fn(&T) -> Option<f64>) -> Vec<(f64, f64)> {
        let samples = self.samples.iter();
        let point = |(at, sample): &(Time, T)| Some((at.as_secs_f64(), value(sample)?));
        samples.filter_map(point).collect()
    }
}

/// The integral of a rate over time.
#[derive(Clone, Copy, Debug, Default)]
pub struct Integral {
    /// The integral up to the time `since`.
    total: f64,
    /// The rate per second from the time `since` on.
    rate: f64,
    since: Time,
}

impl Integral {
    /// Sets the rate per second from `now` on.
    pub fn record(&mut self, now: Time, rate: f64) {
        *self = Self {
            total: self.total(now),
            rate,
            since: now,
        };
    }

    /// The integral up to `now`.
    pub fn total(&self, now: Time) -> f64 {
        self.total + self.rate * now.since(self.since).as_secs_f64()
    }
}

/// Measures how long a condition holds, in total and without interruption.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stopwatch {
    /// The total length of the periods that have ended.
    total: Span,
    /// The longest of them.
    longest: Span,
    /// Since when it holds, if it does.
    since: Option<Time>,
}

impl Stopwatch {
    /// Records whether the condition holds now.
    pub fn record(&mut self, now: Time, holds: bool) {
        if holds == self.since.is_some() {
            return;
        }
        (self.total, self.longest) = (self.total(now), self.longest(now));
        self.since = holds.then_some(now);
    }

    fn current(&self, now: Time) -> Span {
        self.since.map_or(Span::ZERO, |since| now.since(since))
    }

    /// How long it has held in all.
    pub fn total(&self, now: Time) -> Span {
        self.total + self.current(now)
    }

    /// The longest that it has held at a stretch.
    pub fn longest(&self, now: Time) -> Span {
        self.longest.max(self.current(now))
    }
}

/// How long something took, or has taken so far.
#[derive(Clone, Copy, Debug, Default)]
pub struct Elapsed {
    from: Option<Time>,
    to: Option<Time>,
}

impl Elapsed {
    /// Starts a measurement, discarding any earlier one.
    pub fn begin(&mut self, now: Time) {
        *self = Self {
            from: Some(now),
            to: None,
        };
    }

    /// Stops the measurement, if it is running.
    pub fn end(&mut self, now: Time) {
        self.to = self.to.or(self.from.and(Some(now)));
    }

    /// Whether it has begun and not ended.
    pub fn goes_on(&self) -> bool {
        self.from.is_some() && self.to.is_none()
    }

    /// How long it took, or has taken so far; none if it never began.
    pub fn span(&self, now: Time) -> Option<Span> {
        Some(self.to.unwrap_or(now).since(self.from?))
    }
}

/// The increase of `N` counters in each fixed interval of time.
#[derive(Clone, Debug)]
pub struct Buckets<const N: usize> {
    width: Span,
    /// When the last completed bucket ended, and the counters at that time.
    end: Time,
    counters_at_end: [u64; N],
    /// The counters at the last call of `record`.
    latest_counters: [u64; N],
    completed: VecDeque<(Time, [u64; N])>,
}

impl<const N: usize> Buckets<N> {
    /// Buckets that each last for `width`.
    pub fn new(width: Span) -> Self {
        Self {
            width,
            end: Time::ZERO,
            counters_at_end: [0; N],
            latest_counters: [0; N],
            completed: VecDeque::new(),
        }
    }

    /// Records the counters' current totals.
    pub fn record(&mut self, now: Time, counters: [u64; N]) {
        while self.end + self.width <= now {
            self.end += self.width;
            if self.completed.len() == BUCKETS_MAX {
                self.completed.pop_front();
            }
            let increase = std::array::from_fn(|index| {
                self.latest_counters[index] - self.counters_at_end[index]
            });
            self.completed.push_back((self.end, increase));
            self.counters_at_end = self.latest_counters;
        }
        self.latest_counters = counters;
    }

    /// The points of a chart: each bucket's start in seconds, and the counter's rate per second
    /// within it.
    pub fn line(&self, counter: usize) -> Vec<(f64, f64)> {
        let per_second = 1.0 / self.width.as_secs_f64();
        let point = |(end, increase): &(Time, [u64; N])| {
            let began = end.since(Time::ZERO + self.width).as_secs_f64();
            (began, increase[counter] as f64 * per_second)
        };
        self.completed.iter().map(point).collect()
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        self.completed.capacity() * size_of::<(Time, [u64; N])>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> Time {
        Time::from_secs(seconds)
    }

    #[test]
    fn states_cover_the_run_without_gaps() {
        let mut states = States::default();
        states.record(at(0), ["a", "a"]);
        states.record(at(2), ["a", "b"]);
        // Another node joins, and one state lasts no time.
        states.record(at(5), ["a", "c", "a"]);
        states.record(at(5), ["a", "d", "a"]);
        let of = |node| states.of(NodeId(node), at(9)).collect::<Vec<_>>();
        assert_eq!(of(0), [("a", at(0), at(9))]);
        assert_eq!(
            of(1),
            [
                ("a", at(0), at(2)),
                ("b", at(2), at(5)),
                ("d", at(5), at(9))
            ]
        );
        assert_eq!(of(2), [("a", at(5), at(9))]);
        assert_eq!(of(3), []);
    }

    #[test]
    fn at_returns_the_last_event_up_to_a_time() {
        let mut latest = Latest::default();
        for second in 1..=600 {
            latest.record(at(second * 2), second);
        }
        assert_eq!(latest.at(at(1_001)), Some(&500));
        assert_eq!(latest.at(at(1_002)), Some(&501));
        assert_eq!(latest.at(at(2)), None, "old events are evicted");
        assert_eq!(latest.iter().count(), EVENTS_MAX);
    }

    #[test]
    fn a_curve_keeps_changes_and_thins_itself() {
        let mut curve = Curve::default();
        for second in 0..10_000 {
            curve.record(at(second), (second / 2) as f64);
        }
        let points = curve.points();
        assert!(points.len() <= POINTS_MAX && points.len() > POINTS_MAX / 4);
        assert!(
            points
                .iter()
                .all(|(time, value)| *time == at(*value as u64 * 2))
        );
        assert_eq!(points[0], (at(0), 0.0));
        assert_eq!(curve.line(at(20_000)).last(), Some(&(20_000.0, 4_999.0)));
    }

    #[test]
    fn a_busy_curve_keeps_its_beginning_as_well_as_its_end() {
        let mut curve = Curve::default();
        for millis in 0..100_000 {
            curve.record(Time::from_millis(millis), millis as f64);
        }
        let gaps = curve.points().windows(2).map(|pair| pair[1].1 - pair[0].1);
        assert!(gaps.fold(0.0, f64::max) < 400.0);

        for count in 0..100_000 {
            curve.record(at(100), count.into());
        }
        assert!(curve.points().len() <= POINTS_MAX);
    }

    #[test]
    fn the_sampling_interval_grows_to_bound_the_samples() {
        let mut sampled = Sampled::new(Span::from_secs(2));
        for second in [0, 1, 3, 4, 5, 9] {
            sampled.record(at(second), || second);
        }
        let line = sampled.line(|second| (*second != 4).then_some(*second as f64));
        assert_eq!(line, [(3.0, 3.0), (9.0, 9.0)]);
        for second in 10..10_000 {
            sampled.record(at(second), || second);
        }
        let count = sampled.line(|_| Some(0.0)).len();
        assert!((SAMPLES_MAX / 2..=SAMPLES_MAX).contains(&count), "{count}");
    }

    #[test]
    fn an_integral_sums_the_rate_over_time() {
        let mut integral = Integral::default();
        for (second, rate) in [(2, 3.0), (4, 0.5)] {
            integral.record(at(second), rate);
        }
        assert_eq!(integral.total(at(8)), 8.0);
    }

    #[test]
    fn a_stopwatch_tracks_the_total_and_the_longest_period() {
        let mut watch = Stopwatch::default();
        for (second, holds) in [(0, false), (1, true), (2, true), (4, false), (5, true)] {
            watch.record(at(second), holds);
        }
        let seconds = |span: Span| span.as_secs_f64();
        assert_eq!(seconds(watch.total(at(6))), 4.0);
        assert_eq!(seconds(watch.longest(at(6))), 3.0);
        assert_eq!(seconds(watch.longest(at(10))), 5.0);
    }

    #[test]
    fn buckets_count_what_happened_in_them() {
        let mut buckets = Buckets::new(Span::from_secs(2));
        for (second, count) in [(0, 1), (1, 3), (2, 4), (7, 10)] {
            buckets.record(at(second), [count]);
        }
        // An event at the end of a bucket belongs to the next one.
        assert_eq!(buckets.line(0), [(0.0, 1.5), (2.0, 0.5), (4.0, 0.0)]);
    }
}
