//! A database that cannot confirm writes: why, and how far the harm has spread.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Span, Status as State};

use super::Unresponsive;
use super::health::overdue_requests;
use super::machines::replicas_cut_off_from;
use super::queues::{self, Blockage};
use crate::Studio;
use crate::design::{Kind, settings};
use crate::message::Operation;
use crate::moment::{Moment, is_primary};
use crate::status::Role;

/// A shard's keys count as popular if they exceed an even share of requests by this factor.
const POPULARITY_FACTOR: f64 = 1.15;
/// Requests have been slowed down if their median latency has grown by this factor.
const SLOWDOWN_FACTOR: f64 = 1.5;

/// A database that cannot confirm writes.
#[derive(Clone, Debug, PartialEq)]
pub struct Unavailable {
    /// The database.
    pub part: usize,
    /// Its machines that cannot answer, if there are any.
    pub machines: Option<Unresponsive>,
    /// The problem with its primary.
    pub primary: Primary,
    /// The outcome of reads of its keys, if it is known.
    pub reads: Option<Reads>,
    /// The outcome of writes to its keys, if it is known.
    pub writes: Option<RequestOutcome>,
    /// How many other shards there are.
    pub shards: usize,
    /// How they fare, if that is known.
    pub others: Option<OtherShards>,
    /// This shard's share of all requests, if popular keys make it far more than an even share.
    pub popularity: Option<f64>,
}

/// Why a database has no primary that can confirm writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Primary {
    /// Its callers cannot reach it.
    OutOfReach,
    /// A failover will happen after this detection delay. The node is the successor, if there is
    /// only one candidate.
    Takeover(Span, Option<NodeId>),
    /// Too few machines are running to elect a primary.
    NoMajority,
    /// A new primary might yet be elected.
    Undecided,
    /// Failover is off.
    NoFailover,
    /// No machine can answer.
    Down,
    /// This synchronous primary cannot reach enough replicas.
    AwaitingReplicas(NodeId),
}

/// The outcome of requests that a database does not serve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    /// They fail.
    Fail,
    /// None has failed, so a long timeout or a retry may yet see them through.
    Unanswered,
    /// They wait in this queue.
    Queued(usize),
    /// Some fail, and others wait in this queue.
    FailOrQueued(usize),
}

/// The outcome of reads of an unavailable database's keys.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reads {
    /// Its machines answer them.
    Answered,
    /// Its machines answer some of them.
    PartlyAnswered,
    /// A cache answers some reads. Holds their share, if it is known, and the outcome of the rest.
    Cached(Option<f64>, RequestOutcome),
    /// Reads that miss the cache have this outcome.
    Uncached(RequestOutcome),
    /// All reads have this outcome.
    Unserved(RequestOutcome),
}

/// How the other shards fare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OtherShards {
    /// This open breaker, which all shards share, rejects their requests.
    Rejected(usize),
    /// Their writes are stuck behind those of the unavailable one.
    Blocked(Blockage),
    /// Requests for their keys fail.
    Failing,
    /// Requests for their keys are overdue.
    Overdue,
    /// They have answered for a whole second since the fault, but may be slower or have less traffic.
    Answering,
    /// They have answered for a whole second as quickly as before the fault, and no shared queue or
    /// user is held up.
    Unaffected,
}

pub(super) fn no_primary(run: &Scene<Studio>, moment: &Moment, part: usize) -> Unavailable {
    let machines = moment.machines(part);
    let database = settings::Database::read(moment.settings(part));
    let running = machines
        .iter()
        .filter(|machine| machine.state == State::Up)
        .count();
    let primary = if machines.iter().any(is_primary) {
        Primary::OutOfReach
    } else if !machines.iter().any(|machine| moment.can_answer(machine)) {
        if running > 0 {
            Primary::OutOfReach
        } else {
            Primary::Down
        }
    } else if !database.failover {
        Primary::NoFailover
    } else if machines.len() > 2 && 2 * running <= machines.len() {
        Primary::NoMajority
    } else {
        takeover(run, moment, part, database.failover_after).unwrap_or(Primary::Undecided)
    };
    Unavailable::new(run, moment, part, primary)
}

/// Predicts whether a replica will take over. It promises a failover only if nothing but the
/// detection delay stands in the way.
fn takeover(run: &Scene<Studio>, moment: &Moment, part: usize, delay: Span) -> Option<Primary> {
    let machines = moment.machines(part);
    let running = || machines.iter().filter(|machine| machine.state == State::Up);
    let voters: Vec<_> = running()
        .filter(|machine| moment.in_sync.contains(&machine.node))
        .collect();
    let has_witness = moment
        .callers(part)
        .any(|caller| !moment.is_unavailable(caller));
    let successor = match voters[..] {
        [only] if machines.len() == 2 && has_witness => Some(only.node),
        _ if 2 * voters.len() > machines.len() => None,
        _ => return None,
    };
    let is_waiting = running().count() < machines.len()
        && running().all(|machine| machine.role == Role::Replica);
    let is_overdue = run.now().since(run.system.last_fault) > delay + Span::from_secs(1);
    let loses_votes = moment
        .design
        .incoming(part)
        .any(|index| moment.loss[index] >= 0.5);
    (is_waiting && !is_overdue && !loses_votes && moment.cuts.is_empty())
        .then_some(Primary::Takeover(delay, successor))
}

/// The synchronous primaries that have lost touch with the replicas that they wait for.
pub(super) fn unconfirmed(
    run: &Scene<Studio>,
    moment: &Moment,
) -> impl Iterator<Item = Unavailable> {
    moment.design.parts_of(Kind::Database).filter_map(|part| {
        let primary = primary_lacking_replicas(moment, part)?;
        let mut found = Unavailable::new(run, moment, part, Primary::AwaitingReplicas(primary));
        found.machines = found
            .machines
            .or_else(|| replicas_cut_off_from(moment, primary));
        Some(found)
    })
}

/// A database's primary, if it is synchronous and cannot reach enough replicas.
pub(super) fn primary_lacking_replicas(moment: &Moment, part: usize) -> Option<NodeId> {
    let machines = moment.machines(part);
    let primary = machines.iter().find(|machine| is_primary(machine))?.node;
    let reachable = machines
        .iter()
        .filter(|other| other.state == State::Up && !moment.is_cut(primary, other.node));
    // The count includes the primary itself, which needs one replica, or two if there are four or
    // five.
    let has_enough = reachable.count() >= machines.len().div_ceil(2).max(2);
    (!has_enough && moment.status.parts[part].awaiting_replica > 0 && !moment.is_unavailable(part))
        .then_some(primary)
}

/// The other shards of a database's store.
pub(super) fn siblings(moment: &Moment, part: usize) -> impl Iterator<Item = usize> {
    let design = &moment.design;
    design
        .parts_of(Kind::Database)
        .filter(move |other| *other != part && design.store_of(*other) == design.store_of(part))
}

/// The connections to the caches that spare a database some of its reads, nearest first.
pub(super) fn caches_before(moment: &Moment, part: usize) -> impl Iterator<Item = usize> {
    moment.upstream(part).into_iter().filter_map(|index| {
        let design = &moment.design;
        let caller = moment.ends(index).0;
        design
            .cache(caller)
            .filter(|_| design.next(caller) == Some(index))
    })
}

/// Whether any client makes requests of one kind that lead to a database.
fn receives(run: &Scene<Studio>, moment: &Moment, part: usize, operation: Operation) -> bool {
    let plan = run.config();
    moment
        .design
        .parts_of(Kind::Clients)
        .zip(moment.clients())
        .any(|(group, mix)| {
            let is_sent = match operation {
                Operation::Read => mix.writes + mix.payments < 100,
                Operation::Write => mix.writes > 0,
                Operation::Payment => mix.payments > 0,
            };
            is_sent
                && plan
                    .route(group, operation)
                    .stores
                    .iter()
                    .any(|store| Some(store) == plan.parts[part].store)
        })
}

impl Unavailable {
    fn new(run: &Scene<Studio>, moment: &Moment, part: usize, primary: Primary) -> Self {
        let shards: Vec<_> = siblings(moment, part)
            .filter(|other| moment.machines(*other)[0].role != Role::Spare)
            .collect();
        let others = other_shards(run, moment, part, &shards);
        Self {
            part,
            machines: Unresponsive::of(moment, part),
            primary,
            reads: reads(run, moment, part),
            writes: writes(run, moment, part),
            shards: shards.len(),
            others,
            popularity: popularity(moment, part, shards.len() + 1)
                .filter(|_| others == Some(OtherShards::Unaffected)),
        }
    }
}

/// Whether a machine that callers can reach still believes that it is the primary.
fn has_acting_primary(moment: &Moment, part: usize) -> bool {
    let mut machines = moment.machines(part).iter();
    machines.any(|machine| moment.can_answer(machine) && machine.role != Role::Replica)
}

fn reads(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<Reads> {
    let design = &moment.design;
    let keys = &moment.status.parts[part].keys;
    if !receives(run, moment, part, Operation::Read) || moment.is_optional(part) {
        return None;
    }
    if moment.reads_from_replica(part) || has_acting_primary(moment, part) {
        let is_stuck = overdue_requests(run)
            .any(|request| request.is_read() && shard_of(run, part, request.key) == Some(part));
        let is_harmed = is_stuck || keys.failed_reads > 0.0;
        match (keys.other_reads > 0.0, is_harmed) {
            _ if !moment.is_settled => return None,
            (true, false) => return Some(Reads::Answered),
            (true, true) => return Some(Reads::PartlyAnswered),
            (false, false) => return None,
            (false, true) => {}
        }
    }
    let outcome = if keys.failed_reads > 0.0 {
        RequestOutcome::Fail
    } else {
        RequestOutcome::Unanswered
    };
    if caches_before(moment, part).all(|index| moment.is_unavailable(moment.ends(index).1)) {
        return Some(Reads::Unserved(outcome));
    }
    if keys.cached_reads == 0.0 {
        return Some(Reads::Uncached(outcome));
    }
    // Wait for a full timeout after the fault. Hits end at once and misses only when they time out,
    // so an earlier measurement would overstate the cache's share.
    let timeouts = design
        .incoming(part)
        .map(|index| run.config().links[index].settings.timeout);
    let failing_from = run.system.last_fault + timeouts.max().unwrap_or_default();
    let is_steady = moment.status.seconds.len() as f64 - failing_from.as_secs_f64() > 0.85
        && keys.failed_reads > 10.0 * keys.other_reads
        && !is_piling_up(moment);
    let all = keys.cached_reads + keys.failed_reads + keys.other_reads;
    Some(Reads::Cached(
        is_steady.then(|| keys.cached_reads / all),
        outcome,
    ))
}

fn writes(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<RequestOutcome> {
    let keys = &moment.status.parts[part].keys;
    [Operation::Write, Operation::Payment]
        .into_iter()
        .find(|operation| receives(run, moment, part, *operation))?;
    match (
        queues::queue_with_writes_for(run, moment, part),
        keys.failed_writes > 0.0,
    ) {
        (Some(queue), true) => Some(RequestOutcome::FailOrQueued(queue)),
        (Some(queue), false) => Some(RequestOutcome::Queued(queue)),
        _ if has_acting_primary(moment, part) => None,
        (None, true) => Some(RequestOutcome::Fail),
        (None, false) => {
            (run.config().count(Kind::Queue) == 0).then_some(RequestOutcome::Unanswered)
        }
    }
}

/// The database that has a key, in the same store as `part`.
pub(super) fn shard_of(run: &Scene<Studio>, part: usize, key: u32) -> Option<usize> {
    Some(run.config().shards_of(part)?.owner_at(run.now(), key))
}

fn other_shards(
    run: &Scene<Studio>,
    moment: &Moment,
    part: usize,
    others: &[usize],
) -> Option<OtherShards> {
    let keys = || others.iter().map(|other| &moment.status.parts[*other].keys);
    // Nothing stands between a router and its shards, so any breaker is in front of them all.
    let mut callers = moment
        .upstream(*others.first()?)
        .into_iter()
        .map(|index| moment.design.connections[index].from);
    if let Some(breaker) = callers.find(|caller| moment.is_open(*caller)) {
        return Some(OtherShards::Rejected(breaker));
    }
    let is_shared_and_open = |index: usize| {
        moment.status.connections[index].open_breakers > 0 && moment.ends(index).1 != part
    };
    if moment.upstream(part).into_iter().any(is_shared_and_open) {
        return Some(OtherShards::Failing);
    }
    if let Some(blockage) = queues::blockage(run, moment, part) {
        return Some(OtherShards::Blocked(blockage));
    }
    if keys().any(|keys| keys.failed_reads + keys.failed_writes > 0.0) {
        return Some(OtherShards::Failing);
    }
    if overdue_requests(run).any(|request| shard_of(run, part, request.key) != Some(part)) {
        return Some(OtherShards::Overdue);
    }
    let is_answering = |other: &usize| {
        let mut flows = moment
            .design
            .incoming(*other)
            .map(|index| moment.status.connections[index]);
        !moment.is_unavailable(*other) && flows.all(|flow| flow.ended > 0.0 && flow.errors == 0.0)
    };
    if !moment.is_settled || !others.iter().all(is_answering) {
        return None;
    }
    let is_harmed = |other: &usize| {
        let mut machines = moment.machines(*other).iter();
        machines.any(|machine| moment.slow.contains(&machine.node))
            || Unresponsive::of(moment, *other).is_some()
            || run.system.audit.findings.lost_by_part[*other] > 0
    };
    let may_be_affected = queues::queue_with_writes_for(run, moment, part).is_some()
        || joining(moment).is_some()
        || moment
            .clients()
            .any(|group| group.arrivals == settings::Arrivals::Closed)
        || others.iter().any(is_harmed);
    Some(if may_be_affected || !is_as_quick_as_before(run, moment) {
        OtherShards::Answering
    } else {
        OtherShards::Unaffected
    })
}

/// Whether the median latency is close to that of the last whole second before the first fault.
fn is_as_quick_as_before(run: &Scene<Studio>, moment: &Moment) -> bool {
    let healthy_seconds = run
        .system
        .first_fault
        .map_or(0, |at| at.as_secs_f64() as usize);
    let before = moment
        .status
        .seconds
        .iter()
        .take(healthy_seconds)
        .next_back();
    before.is_some_and(|before| moment.second().p50 <= before.p50.scaled(SLOWDOWN_FACTOR))
}

/// Whether the numbers of requests that began and ended in the last second differ by a tenth or
/// more. If so, shares of the requests that ended are misleading, as when many have yet to time
/// out.
fn is_piling_up(moment: &Moment) -> bool {
    let second = moment.second();
    let ended = second.succeeded + second.failed;
    10 * ended.abs_diff(second.requests) >= ended
}

/// A shard's share of all requests, if popular keys make that well above an even share.
fn popularity(moment: &Moment, part: usize, shards: usize) -> Option<f64> {
    let keys = &moment.status.parts[part].keys;
    let second = moment.second();
    let shard_requests =
        keys.cached_reads + keys.other_reads + keys.failed_reads + keys.writes + keys.failed_writes;
    let all_requests = f64::from(second.succeeded + second.failed);
    let is_skewed = moment
        .clients()
        .any(|group| group.popularity != settings::Popularity::Uniform);
    (all_requests >= 100.0
        && !is_piling_up(moment)
        && is_skewed
        && shard_requests * shards as f64 > POPULARITY_FACTOR * all_requests)
        .then(|| shard_requests / all_requests)
}

/// The shards to which keys are moving, if there are any.
pub(super) fn joining(moment: &Moment) -> Option<Vec<usize>> {
    let is_receiving_keys = |part: &usize| moment.status.parts[*part].moving.is_some();
    let shards: Vec<_> = moment.parts().filter(is_receiving_keys).collect();
    (!shards.is_empty()).then_some(shards)
}
