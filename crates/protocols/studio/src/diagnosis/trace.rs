//! Finds the connection on which a caller's calls fail or pile up, and follows it downstream to the
//! part that is the root cause.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Span};

use super::{MIN_FAILURE_SHARE, Pool, load, traffic};
use crate::Studio;
use crate::design::Kind;
use crate::design::settings::{Algorithm, Limiter};
use crate::moment::{Moment, NEAR_LIMIT};
use crate::status::ConnectionStatus;

/// With fewer workers than this, a snapshot of the calls that they are waiting for is too noisy to
/// use.
const SNAPSHOT_WORKERS_MIN: u32 = 8;

/// Service times vary, so in one second a healthy part may time out on this share of its calls.
const HEALTHY_TIMEOUT_SHARE_MAX: f64 = 0.25;

/// A part that is this busy can take nothing more, however short its queue is.
const FULL_UTILISATION: f64 = 0.97;

/// The calls that have been made and have yet to end.
pub(super) fn open(flow: &ConnectionStatus) -> u32 {
    flow.in_flight + flow.pooled
}

/// `count` as a share of the calls that ended in the last second, not counting their retries.
pub(super) fn share_of_calls(count: f64, flow: &ConnectionStatus) -> f64 {
    count
        / (flow.ended - flow.retries + flow.refused)
            .max(count)
            .max(1.0)
}

/// The connection with the highest score, if any has one above zero.
fn highest_scoring(
    moment: &Moment,
    score: &dyn Fn(usize, &ConnectionStatus) -> f64,
) -> Option<usize> {
    let mut best = 0.0;
    let mut found = None;
    for (index, flow) in moment.status.connections.iter().enumerate() {
        let score = score(index, flow);
        if score > best {
            best = score;
            found = Some(index);
        }
    }
    found
}

/// The connection that holds most workers, at the first service that has run out of them.
pub(super) fn connection_holding_workers(moment: &Moment) -> Option<usize> {
    let mut parts = moment.order.iter().copied();
    let part = parts.find(|part| !moment.is_optional(*part) && moment.is_starved(*part))?;
    let open = mean_open(moment);
    highest_scoring(moment, &|index, flow| {
        if moment.ends(index).0 != part {
            0.0
        } else if moment.load(part).workers < SNAPSHOT_WORKERS_MIN {
            open[index] / f64::from(moment.design.link(index).fan_out)
        } else {
            f64::from(flow.held + u32::from(flow.rate > 0.0))
        }
    })
}

/// The required connection whose pool, bulkhead or breaker holds back the most calls.
pub(super) fn connection_holding_calls(moment: &Moment) -> Option<usize> {
    highest_scoring(moment, &|index, flow| {
        // A short wait for a pool comes and goes, and is not worth reporting.
        let is_backed_up = flow.pooled > flow.in_flight && f64::from(flow.pooled) > 0.1 * flow.rate;
        let is_notable = is_backed_up || share_of_calls(flow.refused, flow) >= MIN_FAILURE_SHARE;
        if is_notable && traffic::can_fail_requests(moment, index) {
            flow.refused + f64::from(flow.pooled)
        } else {
            0.0
        }
    })
}

/// The optional connection on which most calls fail.
pub(super) fn most_skipped_connection(moment: &Moment) -> Option<usize> {
    highest_scoring(moment, &|_, flow| {
        if share_of_calls(flow.skipped, flow) >= MIN_FAILURE_SHARE {
            flow.skipped
        } else {
            0.0
        }
    })
}

/// The connection on which most clients are waiting.
pub(super) fn most_awaited_by_clients(moment: &Moment) -> Option<usize> {
    highest_scoring(
        moment,
        &|index, flow| match moment.kind(moment.ends(index).0) {
            Kind::Clients => open(flow).into(),
            _ => 0.0,
        },
    )
}

/// Whether a part is overloaded or fully busy. A caller that waits for each call limits its own
/// rate, so the queue at a saturated part may stay too short to count as an overload.
pub(super) fn is_at_capacity(moment: &Moment, part: usize) -> bool {
    let load = if moment.lacks_balancer(part) {
        &moment.machines(part)[0].load
    } else {
        moment.load(part)
    };
    load::is_overloaded(moment, part)
        || load.utilisation >= Some(NEAR_LIMIT) && load.wait > load.work_time
        || load.utilisation >= Some(FULL_UTILISATION) && load.wait > Span::ZERO
}

/// The rate of a leaky bucket that is at its limit. It delays requests instead of rejecting them,
/// so callers that wait for it may never fill it.
pub(super) fn throttled_rate(moment: &Moment, part: usize) -> Option<u32> {
    let limiter =
        (moment.kind(part) == Kind::Limiter).then(|| Limiter::read(moment.settings(part)))?;
    let is_at_limit = moment.load(part).rate >= NEAR_LIMIT * f64::from(limiter.rate);
    // With a separate limit for each group, the total rate does not show whether a limit is
    // reached.
    (limiter.algorithm == Algorithm::LeakyBucket && !limiter.per_group && is_at_limit)
        .then_some(limiter.rate)
}

pub(super) fn slow_machine(moment: &Moment, part: usize) -> Option<NodeId> {
    moment
        .slow
        .iter()
        .copied()
        .find(|node| moment.part_of(*node) == part)
}

/// Whether a part has a problem of its own, rather than waiting for another.
fn has_own_problem(moment: &Moment, part: usize) -> bool {
    moment.is_unavailable(part)
        || is_at_capacity(moment, part)
        || slow_machine(moment, part).is_some()
        || throttled_rate(moment, part).is_some()
}

/// The mean number of open calls on each connection. By Little's law, that is its rate times the
/// duration of a call, which is much steadier than the count at the cursor. The estimate misses
/// calls that are stuck, so the actual count is used when it is far higher.
fn mean_open(moment: &Moment) -> Vec<f64> {
    let mut counts = vec![0.0; moment.status.connections.len()];
    for &part in moment.order.iter().rev() {
        let load = moment.load(part);
        let onward: f64 = match moment.kind(part) {
            Kind::Queue => 0.0,
            _ => moment
                .design
                .outgoing(part)
                .map(|index| counts[index])
                .sum(),
        };
        let seconds = (load.wait + load.work_time).as_secs_f64() + onward / load.rate.max(1.0);
        for index in moment.design.incoming(part) {
            let flow = &moment.status.connections[index];
            let mean = flow.rate * seconds;
            let now = f64::from(open(flow));
            let is_stuck = now > 2.0 * mean + 0.1 * flow.rate || moment.is_unavailable(part);
            counts[index] = if is_stuck { now } else { mean };
        }
    }
    counts
}

/// Follows the calls on a connection for as long as each part is only waiting for the next, or
/// passing on its failures. Returns the last connection on the way.
pub(super) fn last_hop(moment: &Moment, connection: usize) -> usize {
    let part = moment.ends(connection).1;
    let inflow = &moment.status.connections[connection];
    if moment.is_unavailable(part)
        || is_at_capacity(moment, part)
        || moment.kind(part) == Kind::Queue
    {
        return connection;
    }
    let open = mean_open(moment);
    let load = moment.load(part);
    let working = load.utilisation.unwrap_or(0.0) * f64::from(load.workers);
    let next = highest_scoring(moment, &|index, flow| {
        let failures =
            if moment.optional_calls[index] || moment.kind(moment.ends(index).1) == Kind::Cache {
                0.0
            } else {
                flow.errors + flow.refused
            };
        let is_waiting = open[index] > working
            && (moment.is_starved(part)
                || 3.0 * open[index] > open[connection].min(inflow.in_flight.into()));
        if moment.ends(index).0 == part && (is_waiting || 2.0 * failures > inflow.errors.max(1.0)) {
            open[index] + failures
        } else {
            0.0
        }
    });
    // A fault that slows a part also slows its messages, so it seems to be waiting for others. If
    // this part has a problem of its own, go deeper only if the part at the end has one too.
    let deeper = next.map(|next| last_hop(moment, next));
    deeper
        .filter(|hop| {
            !has_own_problem(moment, part) || has_own_problem(moment, moment.ends(*hop).1)
        })
        .unwrap_or(connection)
}

/// The part at which the problem on a connection begins, which may be a slow caller itself.
pub(super) fn root(moment: &Moment, connection: usize) -> usize {
    let caller = moment.ends(connection).0;
    let last = moment.ends(last_hop(moment, connection)).1;
    match slow_machine(moment, caller) {
        Some(_) if !has_own_problem(moment, last) => caller,
        _ => last,
    }
}

/// Whether a connection and everything behind it work as designed, so that none of it is to blame.
pub(super) fn is_healthy(run: &Scene<Studio>, moment: &Moment, connection: usize) -> bool {
    let (from, to) = moment.ends(connection);
    let behind = moment.design.reached_from(to);
    let mut flows = moment.status.connections.iter().enumerate();
    slow_machine(moment, from).is_none()
        && flows.all(|(index, flow)| {
            let (caller, part) = moment.ends(index);
            if index != connection && !behind[caller] {
                return true;
            }
            let load = moment.load(part);
            // Just after a repair, the last second's figures may still show the fault. Until they
            // have settled, a part counts as healthy only if its measured times are close to its
            // service time.
            let is_at_usual_speed = moment.is_settled
                || matches!(moment.kind(part), Kind::Service | Kind::Outside)
                    && load.wait + load.work_time < moment.settings(part).span("service_time") * 2;
            is_at_usual_speed
                && flow.timing_out() < HEALTHY_TIMEOUT_SHARE_MAX
                && flow.open_breakers == 0
                && (index == connection || flow.pooled == 0)
                && !has_own_problem(moment, part)
                && !moment
                    .machines(part)
                    .iter()
                    .any(|machine| moment.is_unresponsive(machine))
                && traffic::hindrance(run, moment, index).is_none()
        })
}

/// The last service to have run out of workers, among a part and those behind it.
pub(super) fn last_starved(moment: &Moment, first: usize) -> Option<usize> {
    let behind = moment.design.reached_from(first);
    let queue = moment.queue_before(first);
    moment.order.iter().copied().rfind(|part| {
        behind[*part] && moment.is_starved(*part) && moment.queue_before(*part) == queue
    })
}

/// The part with too few workers or connections, when calls pile up in front of healthy parts: the
/// furthest downstream to have run out of either, or else the caller.
pub(super) fn undersized(run: &Scene<Studio>, moment: &Moment, connection: usize) -> Option<usize> {
    if let Some(pool) = Pool::behind(run, moment, connection) {
        return Some(pool.from);
    }
    let (from, to) = moment.ends(connection);
    let starved = last_starved(moment, to);
    if is_healthy(run, moment, connection) {
        return starved.or(Some(from));
    }
    // The route can look unhealthy only because calls time out in the queue of a service that has
    // run out of workers. Blame that service if everything behind it is healthy.
    starved.filter(|&part| {
        let mut onward = moment.design.outgoing(part);
        moment.design.reached_from(part)[root(moment, connection)]
            && onward.all(|index| is_healthy(run, moment, index))
    })
}

/// The connection on which most of a part's own calls fail, among those that fail its requests.
pub(super) fn failing_call(moment: &Moment, part: usize) -> Option<usize> {
    highest_scoring(moment, &|index, flow| {
        let (caller, callee) = moment.ends(index);
        let is_required = caller == part
            && !moment.optional_calls[index]
            && moment.kind(caller) != Kind::Queue
            && moment.kind(callee) != Kind::Cache;
        if is_required {
            flow.errors + flow.refused
        } else {
            0.0
        }
    })
}

/// Whether the calls on a connection wait for one of several dependencies further on.
pub(super) fn waits_on_deeper_dependency(
    run: &Scene<Studio>,
    moment: &Moment,
    connection: usize,
) -> bool {
    run.config().branches && {
        let hop = last_hop(moment, connection);
        let part = moment.ends(hop).1;
        hop != connection
            && (has_own_problem(moment, part)
                || moment.load(part).work_time * 2 > moment.timeouts[connection])
    }
}
