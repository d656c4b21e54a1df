//! Who may pass, and when: five ways to hold requests to a quota, all in whole numbers.
//!
//! A [`Gate`] counts in *ticks*: a quota of `r` requests a second gains `r` million ticks every
//! nanosecond, and a request is worth `TOKEN` of them. So levels, windows and waiting times are
//! exact for every rate of up to six decimals, and the same on every platform.

use faultline_derive::Choice;
use faultline_sim::{Span, Time};

mod bucket;
mod fixed_window;
mod sliding_counter;
mod sliding_log;

use bucket::Bucket;
use fixed_window::FixedWindow;
use sliding_counter::SlidingCounter;
use sliding_log::SlidingLog;

/// Ticks that a quota of one request a second gains every nanosecond.
const RESOLUTION: u128 = 1_000_000;
/// Ticks that a request is worth.
const TOKEN: u128 = 1_000_000_000 * RESOLUTION;

/// Which of the ways.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Algorithm {
    /// Tokens come at a steady rate; a request takes one.
    #[choice("Token bucket")]
    TokenBucket,
    /// Requests queue in a bucket that leaks at a steady rate.
    #[choice("Leaky bucket")]
    LeakyBucket,
    /// Requests are counted in windows of the clock.
    #[choice("Fixed window")]
    FixedWindow,
    /// The times of the last requests are kept.
    #[choice("Sliding log")]
    SlidingLog,
    /// The counts of two windows stand for a sliding one.
    #[choice("Sliding counter")]
    SlidingCounter,
    /// A learner's program decides; what passed is written down in a log, for the picture.
    #[choice("Your program")]
    Custom,
}

/// How much may pass.
#[derive(Clone, Copy, Debug)]
pub struct Quota {
    /// How many requests may pass at once: a full bucket, or the limit of a window. At least 1.
    pub capacity: u32,
    /// How many may pass a second in the long run. Above 0.
    pub per_s: f64,
}

impl Quota {
    fn ticks_per_nanosecond(&self) -> u128 {
        u128::from(libm::round(self.per_s * RESOLUTION as f64) as u64)
    }

    fn ticks(&self, at: Time) -> u128 {
        u128::from(at.as_nanos()) * self.ticks_per_nanosecond()
    }

    /// The capacity in ticks, which is a window's length too: in a window as many may pass as
    /// the capacity says, so it lasts as long as a bucket takes to fill.
    fn full(&self) -> u128 {
        u128::from(self.capacity) * TOKEN
    }

    /// A length of time, rounded up to the nanosecond.
    fn span(&self, ticks: u128) -> Span {
        let nanos = ticks.div_ceil(self.ticks_per_nanosecond());
        Span(u64::try_from(nanos).unwrap_or(u64::MAX))
    }

    /// How long a window is.
    pub fn window(&self) -> Span {
        self.span(self.full())
    }
}

/// What becomes of a request. An algorithm says it in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision<T = Span> {
    /// It passes, after a wait that only a leaky bucket asks for.
    Pass { wait: T },
    /// It is refused. After so long a request would pass, if none passed before it.
    Refuse { retry_after: T },
}

/// What every algorithm has to answer, in ticks. `full` is the quota's capacity.
trait Limit {
    /// Decides on a request, and counts it if it passes.
    fn admit(&mut self, full: u128, now: u128) -> Decision<u128>;

    /// How full the bucket or the window is at a moment not before the last request.
    fn level(&self, full: u128, at: u128) -> u128;

    /// When the level turns or jumps after the last request, if none comes.
    fn bends(&self, full: u128) -> Vec<u128>;
}

#[derive(Clone, Debug)]
enum State {
    Bucket(Bucket),
    FixedWindow(FixedWindow),
    SlidingLog(SlidingLog),
    SlidingCounter(SlidingCounter),
}

/// Holds requests to a quota: those of one client, or of all that are counted as one.
#[derive(Clone, Debug)]
pub struct Gate {
    quota: Quota,
    state: State,
}

impl Gate {
    /// A gate that no request has come to.
    pub fn new(algorithm: Algorithm, quota: Quota) -> Self {
        let state = match algorithm {
            Algorithm::TokenBucket => State::Bucket(Bucket::of_tokens()),
            Algorithm::LeakyBucket => State::Bucket(Bucket::leaky()),
            Algorithm::FixedWindow => State::FixedWindow(FixedWindow::default()),
            Algorithm::SlidingLog | Algorithm::Custom => State::SlidingLog(SlidingLog::default()),
            Algorithm::SlidingCounter => State::SlidingCounter(SlidingCounter::default()),
        };
        Self { quota, state }
    }

    fn limit(&self) -> &dyn Limit {
        match &self.state {
            State::Bucket(one) => one,
            State::FixedWindow(one) => one,
            State::SlidingLog(one) => one,
            State::SlidingCounter(one) => one,
        }
    }

    /// Decides on a request. Times must not go back.
    pub fn admit(&mut self, now: Time) -> Decision {
        let limit: &mut dyn Limit = match &mut self.state {
            State::Bucket(one) => one,
            State::FixedWindow(one) => one,
            State::SlidingLog(one) => one,
            State::SlidingCounter(one) => one,
        };
        let quota = self.quota;
        match limit.admit(quota.full(), quota.ticks(now)) {
            Decision::Pass { wait } => Decision::Pass {
                wait: quota.span(wait),
            },
            Decision::Refuse { retry_after } => Decision::Refuse {
                retry_after: quota.span(retry_after),
            },
        }
    }

    /// Counts a request that passed because a learner's program said so.
    pub fn count(&mut self, now: Time) {
        if let State::SlidingLog(log) = &mut self.state {
            log.count(self.quota.full(), self.quota.ticks(now));
        }
    }

    /// How full it is, in requests, at a moment not before the last request: tokens that are
    /// left in a token bucket, requests that wait in a leaky one or count in a window.
    pub fn level(&self, at: Time) -> f64 {
        let ticks = self.limit().level(self.quota.full(), self.quota.ticks(at));
        // Billionths of a request fit a float exactly, so a whole level stays whole.
        (ticks / RESOLUTION) as f64 / (TOKEN / RESOLUTION) as f64
    }

    /// When the level turns or jumps from one moment up to another, if no request comes.
    pub fn bends(&self, from: Time, to: Time) -> Vec<Time> {
        let bends = self.limit().bends(self.quota.full()).into_iter();
        let times = bends.map(|ticks| Time::ZERO + self.quota.span(ticks));
        times.filter(|at| (from..=to).contains(at)).collect()
    }

    /// About how many bytes it holds at most: a log of all that may pass.
    pub fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.quota.capacity as usize * size_of::<u128>()
    }
}

#[cfg(test)]
mod tests;
