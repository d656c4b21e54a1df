//! How the clients are faring, and which part is nearest its limit.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Time};

use super::data::stale_causes;
use crate::Studio;
use crate::design::{Kind, settings};
use crate::message::Request;
use crate::moment::Moment;
use crate::status::{Role, Second, StaleCause, Totals};

/// Two parts are tied for busiest if the less busy one reaches these fractions of the other's
/// utilisation: the first over the whole run, the second in the last second, which is much noisier.
const TIE_RATIO_OVERALL: f64 = 0.75;
const TIE_RATIO_LAST_SECOND: f64 = 0.5;
/// How many of a group's overdue requests are examined.
const OVERDUE_SAMPLE_SIZE: usize = 1_000;
/// With no more requests than this, a second can pass without a response by chance, so that alone
/// does not count as an outage.
const LIGHT_TRAFFIC_REQUESTS: u32 = 10;

/// How the clients are faring.
#[derive(Clone, Debug, PartialEq)]
pub struct Health {
    /// The outcome of their latest requests.
    pub traffic: Traffic,
    /// The last whole second.
    pub second: Second,
    /// The share of requests that failed, among those that ended in that second.
    pub failing: f64,
    /// Whether any request was [waiting](crate::status::Outcomes::waiting) at the end of that
    /// second.
    pub has_overdue: bool,
    /// Whether clients wanted answers in that second, and no request has succeeded since it began.
    pub is_total_outage: bool,
    /// The whole run so far.
    pub totals: Totals,
    /// The part that is nearest its limit, if any has done work.
    pub busiest: Option<Busiest>,
    /// The cause of the tail latency, if it is known.
    pub tail: Option<Tail>,
    /// The causes of the first and the latest stale reads.
    pub stale_causes: Vec<StaleCause>,
}

/// The outcome of the latest requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Traffic {
    /// The first second is not over.
    Starting,
    /// None has succeeded.
    Idle,
    /// Clients sent more than twice as many requests as were answered.
    PilingUp,
    /// Some requests failed. Holds the share that succeeded, among those that ended.
    Failing(f64),
    /// None failed in the last whole second, but one has since.
    JustFailed,
    /// None failed, but some missed their deadline.
    Late,
    /// All succeeded in time.
    Answered,
}

/// The part that is nearest its limit, with the share of its capacity that is in use.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Busiest {
    /// A service or a database.
    Part(usize, f64),
    /// A service whose workers are also held while they wait for calls.
    Occupied(usize, f64),
    /// Two parts that are about equally busy, and would otherwise alternate as the busiest.
    Tied([(usize, f64); 2]),
    /// The instance that gets every request, because there is no balancer. Held workers count too.
    Unbalanced(NodeId, f64),
    /// A rate limiter.
    Limiter(usize, f64),
}

/// The cause of the tail latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tail {
    /// The slowest requests waited for this part's workers.
    Queueing(usize),
    /// Calls timed out between these parts, where the network loses messages.
    LostMessages(usize, usize),
    /// Calls timed out.
    Timeouts,
}

impl Health {
    pub(super) fn of(moment: &Moment) -> Self {
        let has_overdue = moment.second().longest_wait.is_some();
        Self {
            traffic: traffic(moment, has_overdue),
            second: moment.second(),
            failing: moment.failing(),
            has_overdue,
            is_total_outage: is_total_outage(moment, has_overdue),
            totals: moment.status.totals,
            busiest: busiest(moment),
            tail: tail(moment),
            stale_causes: stale_causes(moment),
        }
    }
}

/// The latest requests that were overdue at the end of the last whole second, and for which a client
/// is still waiting.
pub(super) fn overdue_requests(run: &Scene<Studio>) -> impl Iterator<Item = &Request> {
    let end = Time::from_secs(run.now().as_secs_f64() as u64);
    let groups = run.system.meters.groups.iter();
    groups.flat_map(move |group| {
        group
            .waits
            .requests_waiting(end)
            .rev()
            .take(OVERDUE_SAMPLE_SIZE)
    })
}

fn is_total_outage(moment: &Moment, has_overdue: bool) -> bool {
    let second = moment.second();
    second.succeeded == 0
        && (second.failed > 0 || has_overdue || second.requests > LIGHT_TRAFFIC_REQUESTS)
        && moment.status.totals.succeeded == moment.so_far(|second| second.succeeded)
}

fn traffic(moment: &Moment, has_overdue: bool) -> Traffic {
    let last = moment.second();
    // Light traffic has idle seconds, which are not worth reporting, so look back for the latest
    // second that had any traffic.
    let mut recent = moment.status.seconds.iter().rev().take(10).copied();
    let second = recent
        .find(|second| second.requests + second.succeeded + second.failed > 0)
        .unwrap_or(last);
    if moment.status.seconds.is_empty() {
        Traffic::Starting
    } else if second.succeeded == 0 || last.succeeded == 0 && second.succeeded > 10 {
        Traffic::Idle
    } else if last.requests > 2 * last.succeeded + 10 {
        Traffic::PilingUp
    } else if last.failed > 0 {
        Traffic::Failing(1.0 - moment.failing())
    } else if moment.has_fresh_failures() {
        Traffic::JustFailed
    } else if has_overdue || last.overdue > 0 {
        Traffic::Late
    } else {
        Traffic::Answered
    }
}

fn tail(moment: &Moment) -> Option<Tail> {
    let awaited = moment
        .parts()
        .filter(|part| moment.queue_before(*part).is_none());
    let (wait, part) = awaited.map(|part| (moment.load(part).wait, part)).max()?;
    // Blame queueing if the longest waits, which are several times the mean, could account for the
    // p99.
    if wait * 8 > moment.second().p99 {
        return Some(Tail::Queueing(part));
    }
    let flows = &moment.status.connections;
    let timing_out = || (0..flows.len()).filter(|index| flows[*index].timeouts > 0.0);
    match timing_out().find(|index| moment.loss[*index] > 0.0) {
        Some(index) => {
            let ends = &moment.design.connections[index];
            Some(Tail::LostMessages(ends.from, ends.to))
        }
        None => timing_out().next().map(|_| Tail::Timeouts),
    }
}

fn busiest(moment: &Moment) -> Option<Busiest> {
    let utilisation_of = |part: usize| match moment.kind(part) {
        _ if moment
            .machines(part)
            .iter()
            .all(|machine| machine.role == Role::Spare) =>
        {
            None
        }
        // Without a balancer, the first instance gets every request, so measure only that one.
        _ if moment.lacks_balancer(part) => moment.machines(part)[0].load.occupied,
        Kind::Service => moment.load(part).occupied,
        Kind::Database => moment.load(part).utilisation,
        Kind::Limiter => {
            let limiter = settings::Limiter::read(moment.settings(part));
            (!limiter.per_group).then(|| moment.load(part).rate / f64::from(limiter.rate))
        }
        _ => None,
    };
    let mut parts: Vec<_> = moment
        .parts()
        .filter_map(|part| Some((part, utilisation_of(part)?)))
        .collect();
    let (part, share) = *parts.iter().max_by(|a, b| a.1.total_cmp(&b.1))?;
    if moment.kind(part) == Kind::Limiter {
        return Some(Busiest::Limiter(part, share));
    }
    let holds_workers = |part| {
        moment.kind(part) == Kind::Service
            && moment.load(part).occupied > moment.load(part).utilisation
    };
    if holds_workers(part) && !moment.lacks_balancer(part) {
        return Some(Busiest::Occupied(part, share));
    }
    // Rank the parts by the figures on their cards, so that no other part looks busier than the two
    // that are named.
    let mean_utilisation = &moment.mean_utilisation_by_part;
    parts.sort_by(|a, b| b.1.total_cmp(&a.1));
    if let [a, b, ..] = parts[..]
        && mean_utilisation[a.0].min(mean_utilisation[b.0])
            > TIE_RATIO_OVERALL * mean_utilisation[a.0].max(mean_utilisation[b.0])
        && b.1 > TIE_RATIO_LAST_SECOND * share
        && [a.0, b.0].iter().all(|part| {
            moment.has_workers(*part) && !holds_workers(*part) && !moment.lacks_balancer(*part)
        })
    {
        return Some(Busiest::Tied(if a.0 < b.0 { [a, b] } else { [b, a] }));
    }
    (share > 0.0).then(|| {
        if moment.lacks_balancer(part) {
            Busiest::Unbalanced(moment.machines(part)[0].node, share)
        } else {
            Busiest::Part(part, share)
        }
    })
}
