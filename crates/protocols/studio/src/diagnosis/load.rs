//! Bottlenecks and their causes.

use faultline_sim::{NodeId, Span};

use super::{Unresponsive, shards};
use crate::design::{Kind, settings};
use crate::moment::Moment;

/// Retries are a storm once they are this share of the attempts on a connection.
const STORM_RETRY_SHARE: f64 = 0.3;
/// A shard is hot if its traffic exceeds every other's by this factor.
const HOT_SHARD_FACTOR: f64 = 2.0;
/// A cache hit rate below this is named as a cause of a database's overload.
const POOR_HIT_RATE: f64 = 0.7;
/// For this many seconds after a restart, a poor hit rate is attributed to the restart.
const WARM_UP_SECONDS: u64 = 15;
/// A cache is not warming up while this share of the calls that would fill it fail.
const STARVED_FAILURE_SHARE: f64 = 0.9;
/// Timeouts are mentioned alongside rejections if at least this share of the calls time out.
const NOTABLE_TIMEOUT_SHARE: f64 = 0.05;

/// A part that has more work than it can do.
#[derive(Clone, Debug, PartialEq)]
pub struct Overload {
    /// The part.
    pub part: usize,
    /// The requests that it receives each second.
    pub rate: f64,
    /// If its queue overflows, the share of them that it rejects.
    pub rejected: Option<f64>,
    /// Whether many of the requests that it accepts time out.
    pub also_times_out: bool,
    /// The mean wait for a worker at its slowest machine.
    pub wait: Span,
    /// The cause, unless it simply has too much to do.
    pub cause: Option<OverloadCause>,
}

/// Why a part is overloaded.
#[derive(Clone, Debug, PartialEq)]
pub enum OverloadCause {
    /// Many of its requests are retries.
    Storm(Storm),
    /// This machine is running slowly.
    Slow(NodeId),
    /// All of its machines are running slowly.
    AllSlow,
    /// Every request goes to this instance, because there is no balancer.
    Unbalanced(NodeId),
    /// Some instances are out.
    FewerInstances(Unresponsive),
    /// Keys have yet to move to these shards.
    Moving(Vec<usize>),
    /// A cache in front of it is out.
    CacheDown(Unresponsive),
    /// This cache has only just restarted.
    CacheBack(usize),
    /// This cache has this hit rate, and the reads that would fill it fail.
    CacheStarved(usize, f64),
    /// This cache has this hit rate, and is still filling after a restart.
    CacheWarming(usize, f64),
    /// This cache has this low hit rate.
    CacheMisses(usize, f64),
    /// It is a shard with this share of the traffic.
    HotShard(f64),
}

/// A retry storm on a connection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Storm {
    /// The part that retries.
    pub caller: usize,
    /// The share of its calls that are retries.
    pub retries: f64,
    /// The share of its calls that time out.
    pub timeouts: f64,
    /// How long it waits for each.
    pub timeout: Span,
}

/// The overloaded parts, furthest downstream first. That one is the root cause, because retries of
/// its failures can overload its callers.
pub(super) fn overloads(moment: &Moment) -> impl Iterator<Item = Overload> {
    let parts = moment.order.iter().rev().copied();
    parts
        .filter(|part| is_overloaded(moment, *part))
        .filter_map(|part| {
            let machines = moment.machines(part);
            let rejected = moment.rejected(part);

            let times_out = |index: usize| {
                moment.status.connections[index].timing_out() >= NOTABLE_TIMEOUT_SHARE
            };
            Some(Overload {
                part,
                rate: moment.load(part).rate,
                rejected,
                also_times_out: rejected
                    .is_some_and(|share| moment.failing() >= share + NOTABLE_TIMEOUT_SHARE)
                    && moment.upstream(part).into_iter().any(times_out),
                wait: machines.iter().map(|machine| machine.load.wait).max()?,
                cause: overload_cause(moment, part),
            })
        })
}

/// Whether a part has more work than its workers can do. A service whose workers are only waiting
/// for calls is not overloaded, however much it rejects.
pub(super) fn is_overloaded(moment: &Moment, part: usize) -> bool {
    moment.has_workers(part)
        && !moment.is_starved(part)
        && (moment.rejected(part).is_some()
            || moment
                .machines(part)
                .iter()
                .any(|machine| moment.is_saturated(machine)))
}

pub(super) fn overload_cause(moment: &Moment, part: usize) -> Option<OverloadCause> {
    storm(moment, part)
        .map(OverloadCause::Storm)
        .or_else(|| cause(moment, part))
}

fn storm(moment: &Moment, part: usize) -> Option<Storm> {
    moment.upstream(part).into_iter().find_map(|connection| {
        let flow = &moment.status.connections[connection];
        let retries = flow.retries / flow.rate.max(1.0);
        (retries >= STORM_RETRY_SHARE).then(|| Storm {
            caller: moment.design.connections[connection].from,
            retries,
            timeouts: flow.timing_out(),
            timeout: moment.timeouts[connection],
        })
    })
}

fn cause(moment: &Moment, part: usize) -> Option<OverloadCause> {
    let machines = moment.machines(part);
    if moment.is_all_slow(part) {
        return Some(OverloadCause::AllSlow);
    }
    let mut strained = machines
        .iter()
        .filter(|machine| moment.is_saturated(machine) || machine.load.shed > 0.0);
    if let Some(slow) = strained.find(|machine| moment.slow.contains(&machine.node)) {
        return Some(OverloadCause::Slow(slow.node));
    }
    if moment.lacks_balancer(part) {
        return Some(OverloadCause::Unbalanced(machines[0].node));
    }
    if moment.kind(part) == Kind::Service {
        return Unresponsive::of(moment, part).map(OverloadCause::FewerInstances);
    }
    // A shard keeps its keys' traffic until they have moved to a new shard. So an unfinished move
    // may explain the overload, however evenly the keys will be placed afterwards.
    let joining_shards = shards::joining(moment).filter(|joining_shards| {
        !joining_shards.contains(&part)
            && shards::siblings(moment, part).any(|other| joining_shards.contains(&other))
    });
    joining_shards
        .map(OverloadCause::Moving)
        .or_else(|| cache_misses(moment, part))
        .or_else(|| hot_shard(moment, part))
}

fn cache_misses(moment: &Moment, part: usize) -> Option<OverloadCause> {
    let design = &moment.design;
    let keys = &moment.status.parts[part].keys;
    let connection = shards::caches_before(moment, part).next()?;
    let ends = &design.connections[connection];
    let cache = ends.to;
    let reads = keys.other_reads + keys.failed_reads;
    if let Some(unresponsive) = Unresponsive::of(moment, cache) {
        return (reads > 0.0).then_some(OverloadCause::CacheDown(unresponsive));
    }
    let is_cold = (moment.machines(cache).iter())
        .any(|machine| moment.has_recently_returned(machine, WARM_UP_SECONDS));
    let flow = &moment.status.connections[connection];
    let has_only_outage = moment.is_recovering(cache) && flow.timeouts == flow.ended;
    let Some(hits) = moment.load(cache).hit_rate.filter(|_| !has_only_outage) else {
        return (is_cold && reads > 0.0).then_some(OverloadCause::CacheBack(cache));
    };
    let is_starved = design
        .next(ends.from)
        .is_some_and(|index| moment.status.connections[index].failing() >= STARVED_FAILURE_SHARE);
    if hits >= POOR_HIT_RATE || reads <= keys.writes + keys.failed_writes {
        None
    } else if is_starved {
        Some(OverloadCause::CacheStarved(cache, hits))
    } else if is_warming(moment, cache) {
        Some(OverloadCause::CacheWarming(cache, hits))
    } else {
        Some(OverloadCause::CacheMisses(cache, hits))
    }
}

/// Whether a restarted cache node is still warming up. That ends once it is full, or its first
/// entries have expired.
fn is_warming(moment: &Moment, cache: usize) -> bool {
    let limits = settings::Cache::read(moment.settings(cache));
    moment.machines(cache).iter().any(|machine| {
        moment.has_recently_returned(machine, WARM_UP_SECONDS)
            && machine.load.entries < limits.capacity
            && moment.status.now.since(machine.since) < limits.ttl
    })
}

fn hot_shard(moment: &Moment, part: usize) -> Option<OverloadCause> {
    // Measure demand by clients' requests, because the rate that a shard receives includes retries
    // and redirects.
    let demand = |shard: usize| {
        let keys = &moment.status.parts[shard].keys;
        keys.other_reads + keys.writes + keys.failed_reads + keys.failed_writes
    };
    let others = || shards::siblings(moment, part).map(demand);
    let shard_demand = demand(part);
    let other_demand = others().sum::<f64>();
    (other_demand > 0.0 && others().all(|rate| shard_demand > HOT_SHARD_FACTOR * rate))
        .then(|| OverloadCause::HotShard(shard_demand / (shard_demand + other_demand)))
}
