//! Runs that each draw their own latency, uptime, requests and faults. Times are in milliseconds.

use std::ops::Range;

use faultline_curriculum::suite::{Commands, Event};
use faultline_sim::{FaultKind, Purpose, Stream};
use faultline_systems::text::{counted, listed};

use super::outages::{FaultEffect, FaultInterval, Outages};
use super::range::{TimeRange, logarithmic};
use super::{describe_targets, event, is_outage};

/// The most faults in a run.
pub(super) const FAULTS_MAX: u64 = 4;
/// The shares of messages that a fault loses or duplicates, in percent.
const RATES_PERCENT: [u64; 3] = [10, 30, 50];
/// Separates this random stream from the others with the same seed.
const STREAM: u64 = 0x7661_7269;

/// The limits of varied runs.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Varied {
    pub faults: Vec<FaultKind>,
    pub on: Vec<String>,
    pub latency: Option<TimeRange>,
    pub uptime: TimeRange,
    pub outage: TimeRange,
    pub burst: Option<Burst>,
}

/// The limits of the requests that arrive around a run's first fault.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Burst {
    pub requests: u64,
    /// The range of the mean time between two requests.
    pub pace: TimeRange,
    pub load: Load,
}

/// Where requests come from.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Load {
    /// Each request is one of these lists of commands.
    Commands(Vec<Commands>),
    /// The system's own clients send the requests, and return to this rate after the burst.
    Rate(String),
}

/// One run, drawn from the limits with a seed.
pub(super) struct VariedRun {
    pub requests: Vec<Event>,
    pub outages: Outages,
    /// The time by which every fault has been repaired and every slow message has arrived.
    pub end_ms: u64,
}

/// The quantity that a run sets to its upper limit. Bugs such as uncapped backoffs and small
/// buffers appear near the top of a range, which a logarithmic draw seldom reaches, so consecutive
/// seeds cycle through these quantities.
#[derive(Clone, Copy, PartialEq)]
enum Extreme {
    Requests,
    Outage,
    Uptime,
    Latency,
}

impl Extreme {
    fn of(seed: u64) -> Self {
        [Self::Requests, Self::Outage, Self::Uptime, Self::Latency][(seed % 4) as usize]
    }
}

impl Varied {
    pub fn draw(&self, seed: u64) -> VariedRun {
        let random = &mut Stream::derive(seed, Purpose::Chaos, STREAM);
        let extreme = Extreme::of(seed);
        let mut draw = |range: TimeRange, limit| {
            let drawn = range.draw(random);
            if extreme == limit { range.high } else { drawn }
        };
        let uptime = draw(self.uptime, Extreme::Uptime);
        let outage = draw(self.outage, Extreme::Outage);
        let latency = self.latency.map(|range| draw(range, Extreme::Latency));
        let (count, pace) = (self.burst.as_ref()).map_or((0, 0), |burst| {
            burst.draw(extreme, self.outage.high, random)
        });
        // The first fault strikes during the burst, or the burst arrives during the fault.
        let (fault_at, burst_at) = if random.chance(0.5) {
            (uptime + random.range(0, count * pace), uptime)
        } else {
            (uptime, uptime + random.range(0, outage))
        };
        let first = FaultInterval {
            during: fault_at..fault_at + outage,
            effect: self.draw_effect(self.first_kind(extreme, random), random),
        };
        let mut intervals = self.with_later_faults(first, uptime + 2 * self.outage.high, random);
        let burst = burst_at..burst_at + count * pace;
        let ends = intervals.iter().map(|interval| interval.during.end);
        let all_repaired_at = ends.fold(burst.end, u64::max);
        if let Some(slowest) = latency {
            let whole_run = FaultInterval {
                during: 0..all_repaired_at,
                effect: self.latency_up_to(slowest, random),
            };
            intervals.insert(0, whole_run);
        }
        VariedRun {
            requests: (self.burst.as_ref()).map_or_else(Vec::new, |limits| {
                limits.events(count, burst, uptime..all_repaired_at, random)
            }),
            outages: Outages {
                intervals,
                on: self.on.clone(),
            },
            end_ms: all_repaired_at + self.latency.map_or(0, |range| range.high),
        }
    }

    /// Draws the kind of the first fault to suit `extreme`. A long outage only matters if it cuts
    /// nodes off, and a long uptime only if a crash then erases a node's memory.
    fn first_kind(&self, extreme: Extreme, random: &mut Stream) -> FaultKind {
        let mut kinds = self.faults.clone();
        kinds.retain(|kind| match extreme {
            Extreme::Outage => is_outage(*kind),
            Extreme::Uptime => *kind == FaultKind::Crash,
            Extreme::Requests | Extreme::Latency => true,
        });
        *one_of(
            if kinds.is_empty() {
                &self.faults
            } else {
                &kinds
            },
            random,
        )
    }

    /// Adds faults that each begin during the one before or during the recovery from it.
    fn with_later_faults(
        &self,
        first: FaultInterval,
        latest: u64,
        random: &mut Stream,
    ) -> Vec<FaultInterval> {
        let mut previous = first.during.clone();
        let mut intervals = vec![first];
        for _ in 1..random.range(1, FAULTS_MAX) {
            let start = if random.chance(0.4) {
                random.range(previous.start, previous.end)
            } else {
                previous.end + logarithmic(0, previous.end - previous.start, random)
            };
            let during = start..start + self.outage.draw(random);
            if during.end <= latest {
                previous = during.clone();
                let effect = self.draw_effect(*one_of(&self.faults, random), random);
                intervals.push(FaultInterval { during, effect });
            }
        }
        intervals
    }

    fn draw_effect(&self, kind: FaultKind, random: &mut Stream) -> FaultEffect {
        match (kind, self.latency) {
            (FaultKind::Crash, _) => FaultEffect::Crash,
            (FaultKind::Pause, _) => FaultEffect::Pause,
            (FaultKind::Loss, _) => FaultEffect::Loss(*one_of(&RATES_PERCENT, random)),
            (FaultKind::Duplicate, _) => FaultEffect::Duplication(*one_of(&RATES_PERCENT, random)),
            (FaultKind::Latency, Some(range)) => self.latency_up_to(range.draw(random), random),
            _ => FaultEffect::Partition,
        }
    }

    /// A steady latency, or one that varies enough to reorder messages.
    fn latency_up_to(&self, slowest: u64, random: &mut Stream) -> FaultEffect {
        let fastest = self.latency.map_or(slowest, |range| range.low);
        let fastest = if random.chance(0.5) {
            fastest.max(slowest * 3 / 4)
        } else {
            fastest
        };
        FaultEffect::Latency { fastest, slowest }
    }

    /// Describes the limits in words, for the learner.
    pub fn in_words(&self) -> String {
        let kinds = listed(self.faults.iter().map(|kind| kind.text()), "or");
        let mut text = format!(
            "After {} of uptime, up to {FAULTS_MAX} faults strike, each for {}: {kinds}.{}",
            self.uptime,
            self.outage,
            describe_targets(&self.on)
        );
        if let Some(latency) = self.latency {
            text += &format!(" Until they end, a message takes {latency}.");
        }
        if let Some(Burst { requests, pace, .. }) = &self.burst {
            let requests = counted(*requests, "request", "requests");
            text += &format!(" The workload has a burst of up to {requests}, {pace} apart.");
        }
        text
    }

    /// Lists the aspects that vary from run to run.
    pub fn aspects(&self) -> String {
        let latency = self.latency.map(|_| "latency");
        let workload = self.burst.iter().flat_map(|_| ["pace", "workload"]);
        listed(latency.into_iter().chain(workload).chain(["faults"]), "and")
    }
}

impl Burst {
    /// Draws a number of requests and their pace, which together take no longer than `longest`.
    fn draw(&self, extreme: Extreme, longest: u64, random: &mut Stream) -> (u64, u64) {
        let count = if extreme == Extreme::Requests {
            self.requests
        } else {
            logarithmic(self.requests.div_ceil(8), self.requests, random)
        };
        let slowest = (longest / count).clamp(self.pace.low, self.pace.high);
        let pace = logarithmic(self.pace.low, slowest, random);
        (count.min(longest / pace), pace)
    }

    /// The burst, and some more requests before and during the faults.
    fn events(
        &self,
        count: u64,
        burst: Range<u64>,
        faults: Range<u64>,
        random: &mut Stream,
    ) -> Vec<Event> {
        match &self.load {
            Load::Rate(_) if count == 0 => Vec::new(),
            Load::Rate(usual) => {
                let length = burst.end - burst.start;
                let rate = (count * 1_000 / length).max(1);
                vec![Event {
                    lasts: format!("{length}ms"),
                    then: Commands(vec![format!("rate {usual}")]),
                    ..event(burst.start, &[format!("rate {rate}")])
                }]
            }
            Load::Commands(workload) => {
                let periods = [
                    (count / 4 + 1, 0..faults.start),
                    (count, burst),
                    (count / 2 + 1, faults),
                ];
                let mut events = Vec::new();
                for (count, period) in periods {
                    for _ in 0..count {
                        let at = random.range(period.start, period.end);
                        events.push(event(at, &one_of(workload, random).0));
                    }
                }
                events
            }
        }
    }
}

fn one_of<'a, T>(choices: &'a [T], random: &mut Stream) -> &'a T {
    &choices[random.index(choices.len())]
}
