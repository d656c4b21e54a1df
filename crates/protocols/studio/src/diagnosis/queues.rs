//! Writes that wait in a queue, and what holds them up.

use faultline_runtime::Scene;
use faultline_sim::Span;

use super::shards::shard_of;
use super::{Pool, Unresponsive};
use crate::Studio;
use crate::design::{Kind, settings};
use crate::message::Request;
use crate::moment::{Moment, NEAR_LIMIT};

/// A queue whose oldest message is older than this has a backlog.
const BACKLOG_AGE: Span = Span::from_secs(1);
/// How many queued messages are examined, in addition to those that the consumers can have in
/// progress.
const SAMPLE_SIZE: usize = 200;

/// Writes that wait in a queue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Backlog {
    /// The queue.
    pub queue: usize,
    /// The service that it delivers to.
    pub consumer: usize,
    /// How many whole seconds the oldest has waited.
    pub seconds: u64,
    /// If it is full, the share of new writes that it rejects.
    pub rejected: Option<f64>,
    /// The reason why its deliveries are slow, if it is known.
    pub cause: Option<BacklogCause>,
}

/// The reason why a queue's deliveries are slow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum BacklogCause {
    /// This share of them fail.
    Failures(f64),
    /// None has succeeded or failed.
    Silence,
    /// This prefetch is used up, while everything behind the queue is healthy and has spare
    /// capacity.
    Prefetch(u32),
    /// The prefetch is mostly taken up by messages that have failed, and wait to be delivered again.
    Redeliveries,
    /// They wait for this pool.
    Pool(Pool),
}

/// Head-of-line blocking: writes that cannot be applied take up a consumer's slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Blockage {
    /// The queue in which the other writes wait.
    pub queue: usize,
    /// Its consumer.
    pub consumer: usize,
}

pub(super) fn backlogs(run: &Scene<Studio>, moment: &Moment) -> impl Iterator<Item = Backlog> {
    moment.design.parts_of(Kind::Queue).filter_map(|queue| {
        let delivery = moment.design.outgoing(queue).next()?;
        let lag = moment.load(queue).lag.unwrap_or_default();
        let rejected = moment.rejected(queue);
        is_behind(moment, queue).then(|| Backlog {
            queue,
            consumer: moment.design.connections[delivery].to,
            seconds: lag.as_secs_f64() as u64,
            rejected,
            cause: backlog_cause(run, moment, queue, delivery),
        })
    })
}

pub(super) fn is_behind(moment: &Moment, part: usize) -> bool {
    moment.kind(part) == Kind::Queue
        && (moment.load(part).lag > Some(BACKLOG_AGE) || moment.rejected(part).is_some())
}

/// The queues whose consumers lead to a shard.
fn queues_feeding(moment: &Moment, shard: usize) -> impl Iterator<Item = usize> {
    moment
        .design
        .parts_of(Kind::Queue)
        .filter(move |queue| moment.design.reached_from(*queue)[shard])
}

fn backlog_cause(
    run: &Scene<Studio>,
    moment: &Moment,
    queue: usize,
    delivery: usize,
) -> Option<BacklogCause> {
    if let Some(pool) = Pool::behind(run, moment, delivery) {
        return Some(BacklogCause::Pool(pool));
    }
    let flow = &moment.status.connections[delivery];
    if flow.ended == 0.0 {
        return Some(BacklogCause::Silence);
    }
    if flow.errors > 0.0 {
        return Some(BacklogCause::Failures(flow.failing()));
    }
    let is_busy = |part: usize| moment.load(part).utilisation >= Some(NEAR_LIMIT);
    let mut behind = moment
        .parts()
        .filter(|part| moment.upstream(*part).contains(&delivery));
    let is_limit = is_busy(queue)
        && behind.all(|part| {
            !is_busy(part) && !moment.is_starved(part) && Unresponsive::of(moment, part).is_none()
        });
    // Deliveries fail in waves, one for each round of redeliveries, so the last second may have had
    // no failures. Detect redeliveries from the prefetch slots instead: a message that waits to be
    // redelivered takes a slot, but has no call in flight.
    let machines = run.config().parts[queue].nodes();
    let slots_in_use: u32 = machines
        .filter(|node| run.is_up(*node))
        .filter_map(|node| Some(run.node(node).part.occupancy()?.0))
        .sum();
    is_limit.then(|| {
        if 2 * flow.in_flight < slots_in_use {
            BacklogCause::Redeliveries
        } else {
            BacklogCause::Prefetch(settings::Queue::read(moment.settings(queue)).prefetch)
        }
    })
}

/// A queue's writes, with each machine's oldest first.
fn messages(run: &Scene<Studio>, queue: usize) -> impl Iterator<Item = &Request> {
    run.config().parts[queue]
        .nodes()
        .flat_map(|node| run.disk(node).backlog.requests())
}

/// The first queue in which writes for a shard are waiting.
pub(super) fn queue_with_writes_for(
    run: &Scene<Studio>,
    moment: &Moment,
    shard: usize,
) -> Option<usize> {
    queues_feeding(moment, shard).find(|queue| {
        messages(run, *queue)
            .take(SAMPLE_SIZE)
            .any(|write| shard_of(run, shard, write.key) == Some(shard))
    })
}

/// Finds a queue in which writes for unavailable shards, including this one, block the writes for a
/// working shard.
pub(super) fn blockage(run: &Scene<Studio>, moment: &Moment, shard: usize) -> Option<Blockage> {
    let is_for_shard = |write: &Request| shard_of(run, shard, write.key) == Some(shard);
    let is_stuck = |write: &Request| {
        is_for_shard(write)
            || shard_of(run, shard, write.key).is_some_and(|other| moment.is_unavailable(other))
    };
    queues_feeding(moment, shard).find_map(|queue| {
        let consumer = moment.design.connections[moment.design.outgoing(queue).next()?].to;
        let instances = moment
            .machines(consumer)
            .iter()
            .filter(|machine| moment.can_answer(machine));
        let slots =
            instances.count() * settings::Queue::read(moment.settings(queue)).prefetch as usize;
        let head = || messages(run, queue).take(slots);
        let is_blocked = head().all(is_stuck) && head().any(is_for_shard);
        (is_blocked && !messages(run, queue).take(slots + SAMPLE_SIZE).all(is_stuck))
            .then_some(Blockage { queue, consumer })
    })
}
