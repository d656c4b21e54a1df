//! Requests that fail or wait although no part is down or overloaded.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Span};

use super::faults::longest_delay;
use super::health::overdue_requests;
use super::{Cascade, Finding, HIGH_FAILURE_SHARE, MIN_FAILURE_SHARE, Pool, Symptom, trace};
use crate::Studio;
use crate::design::{Kind, settings};
use crate::moment::Moment;

/// A rate limiter or a circuit breaker that rejects requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rejection {
    /// The part.
    pub part: usize,
    /// The share of its requests that it rejects.
    pub share: f64,
    /// Why it does.
    pub rule: Rule,
    /// Its leaky bucket, if the requests that it admits time out after waiting there.
    pub hold: Option<BucketDelay>,
}

/// A leaky bucket that can hold requests for most of a timeout, on a route where calls time out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BucketDelay {
    /// The rate limiter.
    pub limiter: usize,
    /// The wait in a full bucket.
    pub wait: Span,
    /// The part whose calls time out.
    pub caller: usize,
    /// How long it waits for each.
    pub timeout: Span,
}

impl BucketDelay {
    /// Returns a `BucketDelay` if `part` is a leaky bucket that can delay the calls on `connection` for
    /// most of their timeout.
    fn of(moment: &Moment, part: usize, connection: usize) -> Option<Self> {
        let limiter = (moment.kind(part) == Kind::Limiter)
            .then(|| settings::Limiter::read(moment.settings(part)))?;
        let wait = Span::from_secs(limiter.burst.into()).scaled(1.0 / f64::from(limiter.rate));
        let timeout = moment.timeouts[connection];
        let load = moment.load(part);
        // With a bucket for each group, the total rate does not show that any of them is filling.
        let is_filling = load.shed > 0.0 || !limiter.per_group && load.rate > limiter.rate.into();
        (limiter.algorithm == settings::Algorithm::LeakyBucket
            && is_filling
            && wait * 2 >= timeout
            && moment.status.connections[connection].timing_out() >= MIN_FAILURE_SHARE)
            .then(|| Self {
                limiter: part,
                wait,
                caller: moment.ends(connection).0,
                timeout,
            })
    }
}

/// Why a part rejects requests.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Rule {
    /// It is a breaker, and calls to this part kept failing.
    Breaker(usize),
    /// Its only group of clients sends requests at this `rate`, against this `limit`.
    Limit { rate: f64, limit: u32 },
    /// The `noisy` group sends requests at this `rate`, against this `limit`, and there are `others`.
    Groups {
        noisy: usize,
        rate: f64,
        limit: u32,
        others: Neighbours,
    },
}

/// How the quieter groups of clients fare at a rate limiter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Neighbours {
    /// They have limits of their own, and none of their requests has failed or is overdue.
    Unaffected,
    /// They have limits of their own.
    Separate,
    /// They share the limit.
    Sharing,
    /// They share the limit, and it rejects their requests too.
    Suffering,
}

/// Calls that time out on a connection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timeouts {
    /// The part that calls.
    pub from: usize,
    /// The part that is called.
    pub to: usize,
    /// The share of the calls that time out.
    pub share: f64,
    /// How long the caller waits.
    pub timeout: Span,
    /// The cause of the timeouts, if it is known.
    pub cause: Option<Hindrance>,
    /// A pool that holds them up, because it is too small.
    pub pool: Option<Pool>,
    /// A leaky bucket that holds them up.
    pub hold: Option<BucketDelay>,
}

/// An obstacle to the calls on a connection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Hindrance {
    /// One machine cannot reach the other.
    Cut(NodeId, NodeId),
    /// The timeout is no longer than a round trip.
    ShortTimeout,
    /// The network drops this percentage of messages.
    Loss(f64),
    /// The network takes up to this long.
    Delay(Span),
    /// This machine is running slowly.
    Slow(NodeId),
    /// All of this part's machines are running slowly.
    AllSlow(usize),
    /// This machine has only just come back.
    Returned(NodeId),
}

/// Requests that neither succeed nor fail by their deadline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Late {
    /// How many deadlines passed in the last second.
    pub overdue: u32,
    /// A caller, the part that it calls and what stands between them, if that is known.
    pub cause: Option<(usize, usize, Hindrance)>,
    /// A pool that holds them up, because it is too small.
    pub pool: Option<Pool>,
}

pub(super) fn failures(run: &Scene<Studio>, moment: &Moment) -> Option<Finding> {
    (moment.failing() > 0.0)
        .then(|| cause(run, moment).unwrap_or(Finding::Failures(moment.failing())))
}

/// The parts that clients wait for, furthest downstream first. Caches are left out, because their
/// timeouts only count as misses.
fn awaited_parts(moment: &Moment) -> impl Iterator<Item = usize> {
    let parts = moment.order.iter().rev().copied();
    parts.filter(|part| moment.kind(*part) != Kind::Cache && moment.queue_before(*part).is_none())
}

/// The connections into `part` that clients wait for, which excludes those behind a queue.
fn awaited_calls(moment: &Moment, part: usize) -> impl Iterator<Item = usize> {
    moment.design.incoming(part).filter(|index| {
        let caller = moment.design.connections[*index].from;
        moment.kind(caller) != Kind::Queue && moment.queue_before(caller).is_none()
    })
}

/// Whether a client's request fails if its call on a connection does.
pub(super) fn can_fail_requests(moment: &Moment, connection: usize) -> bool {
    let caller = moment.ends(connection).0;
    !moment.optional_calls[connection]
        && !moment.is_optional(caller)
        && moment.queue_before(caller).is_none()
}

/// Where failures begin.
pub(super) enum Origin {
    /// At this rate limiter or circuit breaker.
    Rejection(usize),
    /// On this connection.
    Timeouts(usize, Option<Hindrance>),
    /// At a dependency behind this connection, whose calls time out.
    Further(usize),
}

/// The place where the most failures begin. A caller's timeout often only repeats one further
/// downstream, so the caller is blamed only if it has clearly more.
pub(super) fn origin(run: &Scene<Studio>, moment: &Moment) -> Option<Origin> {
    let mut found: Option<(f64, Option<usize>, usize)> = None;
    for part in awaited_parts(moment).filter(|part| !moment.is_optional(*part)) {
        let timeouts = awaited_calls(moment, part)
            .filter(|index| can_fail_requests(moment, *index))
            .map(|index| (moment.status.connections[index].timeouts, Some(index)));
        for (count, connection) in [(moment.load(part).shed, None)].into_iter().chain(timeouts) {
            if count > found.map_or(0.0, |(max_count, ..)| 2.0 * max_count) {
                found = Some((count, connection, part));
            }
        }
    }
    let (_, connection, part) = found?;
    let Some(connection) = connection else {
        return matches!(moment.kind(part), Kind::Breaker | Kind::Limiter)
            .then_some(Origin::Rejection(part));
    };
    let machines = || moment.machines(part).iter();
    let just_restarted = machines().find(|machine| moment.has_recently_returned(machine, 2));
    match hindrance(run, moment, connection)
        .or(just_restarted.map(|machine| Hindrance::Returned(machine.node)))
    {
        None if trace::waits_on_deeper_dependency(run, moment, connection) => {
            Some(Origin::Further(connection))
        }
        // These are the last timeouts from a fault that the design has since worked around.
        None if machines().any(|machine| moment.is_unresponsive(machine)) => None,
        cause => Some(Origin::Timeouts(connection, cause)),
    }
}

fn cause(run: &Scene<Studio>, moment: &Moment) -> Option<Finding> {
    let share = |connection: usize| moment.status.connections[connection].timing_out();
    Some(match origin(run, moment)? {
        Origin::Rejection(part) => Finding::Rejection(rejection(run, moment, part)?),
        Origin::Further(connection) => {
            let symptom = Symptom::Timeouts(share(connection), moment.timeouts[connection]);
            Finding::Cascade(Cascade::on(run, moment, connection, symptom))
        }
        Origin::Timeouts(connection, cause) => {
            let (from, to) = moment.ends(connection);
            let behind = moment.design.reached_from(to);
            Finding::Timeouts(Timeouts {
                from,
                to,
                share: share(connection),
                timeout: moment.timeouts[connection],
                cause,
                pool: Pool::behind(run, moment, connection),
                hold: awaited_parts(moment)
                    .filter(|part| behind[*part])
                    .find_map(|part| BucketDelay::of(moment, part, connection)),
            })
        }
    })
}

fn rejection(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<Rejection> {
    let design = &moment.design;
    let load = moment.load(part);
    let rule = match moment.kind(part) {
        Kind::Breaker => Rule::Breaker(design.connections[design.next(part)?].to),
        Kind::Limiter => limit(run, moment, part)?,
        _ => return None,
    };
    Some(Rejection {
        part,
        share: load.shed / load.rate.max(1.0),
        rule,
        hold: (moment.upstream(part).into_iter())
            .find_map(|connection| BucketDelay::of(moment, part, connection)),
    })
}

fn limit(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<Rule> {
    let limiter = settings::Limiter::read(moment.settings(part));
    let callers = moment
        .upstream(part)
        .into_iter()
        .map(|index| moment.design.connections[index].from);
    let mut groups: Vec<_> = callers
        .filter(|caller| moment.kind(*caller) == Kind::Clients)
        .collect();
    groups.sort_by(|a, b| moment.load(*a).rate.total_cmp(&moment.load(*b).rate));
    let noisy = groups.pop()?;
    if groups.is_empty() {
        return Some(Rule::Limit {
            rate: moment.load(part).rate,
            limit: limiter.rate,
        });
    }
    let loads = || groups.iter().map(|group| moment.load(*group));
    let have_failures = loads().any(|load| load.errors > 0.0);
    let are_served = loads().all(|load| load.rate > 0.0)
        && moment.second().overdue == 0
        && overdue_requests(run).all(|request| usize::from(request.group) == noisy);
    let is_only_cause = moment
        .parts()
        .all(|other| other == part || moment.load(other).shed == 0.0)
        && moment
            .status
            .connections
            .iter()
            .all(|flow| flow.timeouts + flow.refused == 0.0);
    let others = if limiter.per_group && are_served && !have_failures {
        Neighbours::Unaffected
    } else if limiter.per_group {
        Neighbours::Separate
    } else if have_failures && is_only_cause {
        Neighbours::Suffering
    } else {
        Neighbours::Sharing
    };
    Some(Rule::Groups {
        noisy,
        rate: moment.load(noisy).rate,
        limit: limiter.rate,
        others,
    })
}

pub(super) fn hindrance(
    run: &Scene<Studio>,
    moment: &Moment,
    connection: usize,
) -> Option<Hindrance> {
    let link = &run.config().links[connection];
    let is_in_use = |node: NodeId| {
        let machine = moment.machine(node);
        moment.can_answer(machine) && (machine.load.rate > 0.0 || machine.load.queue > 0)
    };
    let cut = moment
        .cut_on(connection)
        .filter(|(node, other)| !moment.is_cut_off(*node) && !moment.is_cut_off(*other));

    if let Some((caller, callee)) = cut {
        Some(Hindrance::Cut(caller, callee))
    } else if link.settings.timeout <= link.settings.latency * 2 {
        Some(Hindrance::ShortTimeout)
    } else if moment.loss[connection] > 0.0 {
        Some(Hindrance::Loss(moment.loss[connection] * 100.0))
    } else if let Some(longest) = longest_delay(run, connection) {
        Some(Hindrance::Delay(longest))
    } else if moment.is_all_slow(link.to) {
        Some(Hindrance::AllSlow(link.to))
    } else {
        let mut slow = moment.slow.iter().copied();
        slow.find(|node| moment.part_of(*node) == link.to && is_in_use(*node))
            .map(Hindrance::Slow)
    }
}

/// Whether many requests are overdue. Long timeouts turn failures into waiting, which must not be
/// reported as healthy.
pub(super) fn are_many_late(moment: &Moment) -> bool {
    let second = moment.second();
    // Users in a closed loop stop sending while they wait, so no new deadlines pass. A second in
    // which requests are overdue and none succeeds therefore counts too.
    let is_stuck = second.longest_wait.is_some() && second.succeeded == 0;
    is_stuck || f64::from(second.overdue) > HIGH_FAILURE_SHARE * f64::from(second.requests)
}

/// The clients' connection, if their requests are waiting for a dependency that has a problem.
pub(super) fn late_dependency_connection(run: &Scene<Studio>, moment: &Moment) -> Option<usize> {
    trace::most_awaited_by_clients(moment)
        .filter(|index| trace::waits_on_deeper_dependency(run, moment, *index))
}

pub(super) fn late_cause(
    run: &Scene<Studio>,
    moment: &Moment,
) -> Option<(usize, usize, Hindrance)> {
    let mut calls = awaited_parts(moment).flat_map(|part| awaited_calls(moment, part));
    calls.find_map(|index| {
        let (from, to) = moment.ends(index);
        Some((from, to, hindrance(run, moment, index)?))
    })
}

pub(super) fn late(run: &Scene<Studio>, moment: &Moment) -> Option<Finding> {
    are_many_late(moment).then(|| match late_dependency_connection(run, moment) {
        Some(connection) => Finding::Cascade(Cascade::on(run, moment, connection, Symptom::Late)),
        None => Finding::Late(Late {
            overdue: moment.second().overdue,
            cause: late_cause(run, moment),
            pool: trace::most_awaited_by_clients(moment)
                .and_then(|connection| Pool::behind(run, moment, connection)),
        }),
    })
}
