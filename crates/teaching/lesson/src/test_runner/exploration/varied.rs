//! Runs that each draw their own latency, uptime, requests and faults. Times are in milliseconds.

use std::ops::Range;

use faultline_sim::{FaultKind, Purpose, Stream};
use faultline_systems::text::{counted, listed};

use super::outages::{FaultEffect, FaultInterval, Outages};
use super::{describe_targets, event, is_outage};
use crate::suite::plan::{Burst, Load, Varied};
use crate::suite::range::{TimeRange, logarithmic};
use crate::suite::{Commands, Event};

/// The most faults in a run.
pub(super) const FAULTS_MAX: u64 = 4;
/// The shares of messages that a fault loses or duplicates, in percent.
const RATES_PERCENT: [u64; 3] = [10, 30, 50];
/// Separates this random stream from the others with the same seed.
const STREAM: u64 = 0x7661_7269;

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

pub(super) fn draw(limits: &Varied, seed: u64) -> VariedRun {
    let random = &mut Stream::derive(seed, Purpose::Chaos, STREAM);
    let extreme = Extreme::of(seed);
    let mut draw = |range: TimeRange, limit| {
        let drawn = range.draw(random);
        if extreme == limit { range.high } else { drawn }
    };
    let uptime = draw(limits.uptime, Extreme::Uptime);
    let outage = draw(limits.outage, Extreme::Outage);
    let latency = limits.latency.map(|range| draw(range, Extreme::Latency));
    let (count, pace) = (limits.burst.as_ref()).map_or((0, 0), |burst| {
        draw_burst(burst, extreme, limits.outage.high, random)
    });
    // The first fault strikes during the burst, or the burst arrives during the fault.
    let (fault_at, burst_at) = if random.chance(0.5) {
        (uptime + random.range(0, count * pace), uptime)
    } else {
        (uptime, uptime + random.range(0, outage))
    };
    let first = FaultInterval {
        during: fault_at..fault_at + outage,
        effect: draw_effect(limits, first_kind(limits, extreme, random), random),
    };
    let mut intervals = with_later_faults(limits, first, uptime + 2 * limits.outage.high, random);
    let burst = burst_at..burst_at + count * pace;
    let ends = intervals.iter().map(|interval| interval.during.end);
    let all_repaired_at = ends.fold(burst.end, u64::max);
    if let Some(slowest) = latency {
        let whole_run = FaultInterval {
            during: 0..all_repaired_at,
            effect: latency_up_to(limits, slowest, random),
        };
        intervals.insert(0, whole_run);
    }
    VariedRun {
        requests: (limits.burst.as_ref()).map_or_else(Vec::new, |allowed| {
            burst_events(allowed, count, burst, uptime..all_repaired_at, random)
        }),
        outages: Outages {
            intervals,
            on: limits.on.clone(),
        },
        end_ms: all_repaired_at + limits.latency.map_or(0, |range| range.high),
    }
}

/// Draws the kind of the first fault to suit `extreme`. A long outage only matters if it cuts
/// nodes off, and a long uptime only if a crash then erases a node's memory.
fn first_kind(limits: &Varied, extreme: Extreme, random: &mut Stream) -> FaultKind {
    let mut kinds = limits.faults.clone();
    kinds.retain(|kind| match extreme {
        Extreme::Outage => is_outage(*kind),
        Extreme::Uptime => *kind == FaultKind::Crash,
        Extreme::Requests | Extreme::Latency => true,
    });
    *one_of(
        if kinds.is_empty() {
            &limits.faults
        } else {
            &kinds
        },
        random,
    )
}

/// Adds faults that each begin during the one before or during the recovery from it.
fn with_later_faults(
    limits: &Varied,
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
        let during = start..start + limits.outage.draw(random);
        if during.end <= latest {
            previous = during.clone();
            let effect = draw_effect(limits, *one_of(&limits.faults, random), random);
            intervals.push(FaultInterval { during, effect });
        }
    }
    intervals
}

fn draw_effect(limits: &Varied, kind: FaultKind, random: &mut Stream) -> FaultEffect {
    match (kind, limits.latency) {
        (FaultKind::Crash, _) => FaultEffect::Crash,
        (FaultKind::Pause, _) => FaultEffect::Pause,
        (FaultKind::Loss, _) => FaultEffect::Loss(*one_of(&RATES_PERCENT, random)),
        (FaultKind::Duplicate, _) => FaultEffect::Duplication(*one_of(&RATES_PERCENT, random)),
        (FaultKind::Latency, Some(range)) => latency_up_to(limits, range.draw(random), random),
        _ => FaultEffect::Partition,
    }
}

/// A steady latency, or one that varies enough to reorder messages.
fn latency_up_to(limits: &Varied, slowest: u64, random: &mut Stream) -> FaultEffect {
    let fastest = limits.latency.map_or(slowest, |range| range.low);
    let fastest = if random.chance(0.5) {
        fastest.max(slowest * 3 / 4)
    } else {
        fastest
    };
    FaultEffect::Latency { fastest, slowest }
}

/// Describes the limits in words, for the learner.
pub(super) fn describe(limits: &Varied) -> String {
    let kinds = listed(limits.faults.iter().map(|kind| kind.text()), "or");
    let mut text = format!(
        "After {} of uptime, up to {FAULTS_MAX} faults strike, each for {}: {kinds}.{}",
        limits.uptime,
        limits.outage,
        describe_targets(&limits.on)
    );
    if let Some(latency) = limits.latency {
        text += &format!(" Until they end, a message takes {latency}.");
    }
    if let Some(Burst { requests, pace, .. }) = &limits.burst {
        let requests = counted(*requests, "request", "requests");
        text += &format!(" The workload has a burst of up to {requests}, {pace} apart.");
    }
    text
}

/// Lists the aspects that vary from run to run.
pub(super) fn aspects(limits: &Varied) -> String {
    let latency = limits.latency.map(|_| "latency");
    let workload = limits.burst.iter().flat_map(|_| ["pace", "workload"]);
    listed(latency.into_iter().chain(workload).chain(["faults"]), "and")
}

/// Draws a number of requests and their pace, which together take no longer than `longest`.
fn draw_burst(limits: &Burst, extreme: Extreme, longest: u64, random: &mut Stream) -> (u64, u64) {
    let count = if extreme == Extreme::Requests {
        limits.requests
    } else {
        logarithmic(limits.requests.div_ceil(8), limits.requests, random)
    };
    let slowest = (longest / count).clamp(limits.pace.low, limits.pace.high);
    let pace = logarithmic(limits.pace.low, slowest, random);
    (count.min(longest / pace), pace)
}

/// The burst, and some more requests before and during the faults.
fn burst_events(
    limits: &Burst,
    count: u64,
    burst: Range<u64>,
    faults: Range<u64>,
    random: &mut Stream,
) -> Vec<Event> {
    match &limits.load {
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

fn one_of<'a, T>(choices: &'a [T], random: &mut Stream) -> &'a T {
    &choices[random.index(choices.len())]
}
