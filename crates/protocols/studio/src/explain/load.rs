//! Bottlenecks and their causes, or else the part that is nearest to becoming one.

use faultline_design::{Kind, settings};
use faultline_runtime::text::{counted, listed};
use faultline_sim::Span;

use super::data::stale_sources;
use super::faults::fault;
use super::words::{availability, duration, percent, rounded};
use super::{Explanation, Moment, NEAR_LIMIT, Topic};
use crate::status::Role;

/// Retries are a storm once they are this share of the attempts on a connection.
const STORM: f64 = 0.3;
/// A shard is hot if it has so many times as much traffic as any other.
const HOT: f64 = 2.0;
/// A lower hit rate is named as a cause of a database's overload.
const POOR_HITS: f64 = 0.7;
/// For so many seconds after a restart, that is put down to the restart.
const WARMING: u64 = 15;
/// A cache is not warming up while this share of the calls that would fill it fail.
const STARVED: f64 = 0.9;
/// Timeouts are named beside rejections if they add this much to the share that fail.
const ALSO_FAILING: f64 = 0.05;
/// A queue whose oldest message is older than this has a backlog.
const BEHIND: Span = Span::from_secs(1);
/// Two parts are tied if the less busy has these shares of the other's utilisation: over the whole
/// run, and in the last second, which is much noisier.
const TIED: (f64, f64) = (0.75, 0.5);

fn has_workers(moment: &Moment, part: usize) -> bool {
    matches!(moment.kind(part), Kind::Service | Kind::Database)
}

fn rejected(moment: &Moment, part: usize) -> f64 {
    moment.load(part).shed / moment.load(part).rate.max(1.0)
}

/// The last overloaded part is the root, because retries of its failures can overload those before it.
pub(super) fn overload(moment: &Moment) -> Option<Explanation> {
    let is_saturated = |part: usize| {
        moment
            .machines(part)
            .iter()
            .any(|machine| moment.is_saturated(machine))
    };
    let mut parts = moment
        .order
        .iter()
        .rev()
        .copied()
        .filter(|part| has_workers(moment, *part));
    let part = parts.find(|part| is_saturated(*part) || rejected(moment, *part) >= 0.01)?;
    let effect = match (rejected(moment, part), moment.failing()) {
        (share, failing) if share >= 0.01 => {
            let rejects = format!(
                "its queue overflows, so it rejects {} of its {} requests a second",
                percent(share),
                rounded(moment.load(part).rate)
            );
            let times_out =
                |index: usize| moment.status.connections[index].timing_out() >= ALSO_FAILING;
            if failing >= share + ALSO_FAILING && moment.upstream(part).into_iter().any(times_out) {
                format!(
                    "{rejects}. Others time out, and {} of all requests fail",
                    percent(failing)
                )
            } else {
                rejects
            }
        }
        (_, failing) => {
            let wait = moment
                .machines(part)
                .iter()
                .map(|machine| machine.load.wait)
                .max()?;
            let wait = format!("requests wait {} for a free worker", duration(wait));
            if failing >= 0.01 {
                format!("{wait}, and {} of all requests fail", percent(failing))
            } else {
                wait
            }
        }
    };
    let storm = moment.upstream(part).into_iter().find_map(|connection| {
        let flow = &moment.status.connections[connection];
        let share = flow.retries / flow.rate.max(1.0);
        (share >= STORM).then_some((connection, share))
    });
    let name = moment.subject(part);
    Some(match storm {
        Some((connection, share)) => {
            let (ends, flow) = (
                &moment.design.connections[connection],
                &moment.status.connections[connection],
            );
            let (caller, retries) = (moment.called(ends.from), percent(share));
            let timeouts = flow.timing_out();
            let rest = if timeouts >= 0.01 {
                format!(
                    ": {} of the calls from {caller} time out after {}, and {retries} are retries. {name} still works on calls that have timed out{}.",
                    percent(timeouts),
                    duration(settings::Link::read(&ends.settings).timeout),
                    match rejected(moment, part) {
                        share if share >= 0.01 =>
                            format!(", and rejects {} of new ones", percent(share)),
                        _ => String::new(),
                    }
                )
            } else {
                format!(": {effect}. Retries make up {retries} of the calls from {caller}.")
            };
            Explanation::new(
                Topic::RetryStorm,
                part,
                [&format!("{name} is overloaded in "), "a retry storm", &rest],
            )
        }
        None => {
            let cause = cause(moment, part)
                .map(|cause| format!(" {cause}."))
                .unwrap_or_default();
            Explanation::new(
                Topic::Overload,
                part,
                [
                    "",
                    &format!("{name} is the bottleneck"),
                    &format!(": {effect}.{cause}"),
                ],
            )
        }
    })
}

/// Why a part is overloaded, unless it simply has too much to do.
fn cause(moment: &Moment, part: usize) -> Option<String> {
    let (design, machines) = (&moment.design, moment.machines(part));
    if let Some(slow) = machines
        .iter()
        .find(|machine| moment.slow.contains(&machine.node))
    {
        return Some(format!("{} is running slowly", slow.name));
    }
    if moment.kind(part) == Kind::Service {
        if machines.len() > 1 && !moment.is_balanced(part) {
            return Some(format!(
                "Without a load balancer, every request goes to {}",
                machines[0].name
            ));
        }
        return fault(moment, part)
            .map(|fault| format!("{fault}, which leaves more for the rest to do"));
    }
    // Until keys have moved, their old shard has their traffic, however evenly they are placed.
    if let Some(takers) = takers(moment).filter(|_| moment.status.parts[part].moving.is_none()) {
        return Some(format!("Keys have not finished moving to {takers}"));
    }
    let mut callers = moment
        .upstream(part)
        .into_iter()
        .map(|index| design.connections[index].from);
    if let Some((caller, cache)) = callers
        .find_map(|caller| design.cache(caller))
        .map(|index| (design.connections[index].from, design.connections[index].to))
    {
        if let Some(fault) = fault(moment, cache) {
            return Some(format!(
                "{fault}, so reads that were hits now reach the database"
            ));
        }
        let keys = &moment.status.parts[part].keys;
        let is_mostly_read =
            keys.other_reads + keys.failed_reads > keys.writes + keys.failed_writes;
        let is_cold = moment
            .machines(cache)
            .iter()
            .any(|machine| moment.is_back(machine, WARMING));
        let name = moment.subject(cache);
        match moment.load(cache).hit_rate {
            None if is_cold => return Some(format!("{name} has only just come back")),
            Some(hits) if hits < POOR_HITS && is_mostly_read => {
                let answers = format!("answers only {} of reads", percent(hits));
                let is_starved = design
                    .next(caller)
                    .is_some_and(|index| moment.status.connections[index].failing() >= STARVED);
                return Some(if is_starved {
                    format!("{name} {answers}, and failed reads cannot fill it")
                } else if is_warming(moment, cache) {
                    format!("{name} is still warming up, and {answers}")
                } else {
                    format!("{name} {answers}")
                });
            }
            _ => {}
        }
    }
    hot_shard(moment, part)
}

/// A cache node is as warm as it will get once it is full, or its first entries have expired.
fn is_warming(moment: &Moment, cache: usize) -> bool {
    let limits = settings::Cache::read(moment.settings(cache));
    moment.machines(cache).iter().any(|machine| {
        moment.is_back(machine, WARMING)
            && machine.load.entries < limits.capacity
            && moment.status.now.since(machine.since) < limits.ttl
    })
}

fn hot_shard(moment: &Moment, part: usize) -> Option<String> {
    // What a shard receives would count retries and redirects too.
    let demand = |shard: usize| {
        let keys = &moment.status.parts[shard].keys;
        keys.other_reads + keys.writes + keys.failed_reads + keys.failed_writes
    };
    let design = &moment.design;
    let others = || {
        design
            .parts_of(Kind::Database)
            .filter(|other| *other != part)
            .map(demand)
    };
    let (own, rest) = (demand(part), others().sum::<f64>());
    (rest > 0.0 && others().all(|rate| own > HOT * rate)).then(|| {
        format!(
            "It is a hot shard, with {} of the traffic",
            percent(own / (own + rest))
        )
    })
}

pub(super) fn backlog(moment: &Moment) -> Option<Explanation> {
    moment.design.parts_of(Kind::Queue).find_map(|queue| {
        let consumer = moment.design.connections[moment.design.outgoing(queue).next()?].to;
        let (name, behind) = (moment.subject(queue), moment.called(consumer));
        if rejected(moment, queue) >= 0.01 {
            let rest = format!(
                ", because {behind} cannot keep up, so it rejects {} of new writes.",
                percent(rejected(moment, queue))
            );
            return Some(
                Explanation::new(
                    Topic::Overload,
                    consumer,
                    ["", &format!("{name} is full"), &rest],
                )
                .remarking(
                    prefetch_limit(moment, queue, consumer).map(|limit| format!(" {limit}.")),
                ),
            );
        }
        let lag = moment.load(queue).lag.filter(|lag| *lag > BEHIND)?;
        let rest = format!(
            ": writes are accepted at once, but wait over {} s for {behind} to apply them. {}.",
            lag.as_secs_f64() as u64,
            prefetch_limit(moment, queue, consumer).or_else(|| nearest_limit(moment))?
        );
        Some(Explanation::new(
            Topic::Backlog,
            queue,
            ["", &format!("{name} has a backlog"), &rest],
        ))
    })
}

/// Names the prefetch if it is used up while everything behind the queue is well and has time to spare.
fn prefetch_limit(moment: &Moment, queue: usize, consumer: usize) -> Option<String> {
    let delivery = moment.design.connection(queue, consumer)?;
    let is_busy = |part: usize| moment.load(part).utilisation >= Some(NEAR_LIMIT);
    let mut behind = moment
        .parts()
        .filter(|part| moment.upstream(*part).contains(&delivery));
    let is_limit = is_busy(queue)
        && moment.status.connections[delivery].errors == 0.0
        && behind.all(|part| !is_busy(part) && fault(moment, part).is_none());
    is_limit.then(|| {
        format!(
            "The limit is the queue's prefetch: each instance gets only {} at a time",
            settings::Queue::read(moment.settings(queue)).prefetch
        )
    })
}

fn joining(moment: &Moment) -> impl Iterator<Item = usize> {
    moment
        .parts()
        .filter(|part| moment.status.parts[*part].moving.is_some())
}

/// Names the shards to which keys are moving, if there are any.
fn takers(moment: &Moment) -> Option<String> {
    let names: Vec<_> = joining(moment).map(|part| moment.called(part)).collect();
    match names.len() {
        0 => None,
        1 | 2 => Some(listed(names, "and")),
        count => Some(format!("{count} shards")),
    }
}

pub(super) fn moving_keys(moment: &Moment) -> Option<Explanation> {
    let part = joining(moment).next()?;
    let effect = format!("keys are moving to {}", takers(moment)?);
    let news = match joining(moment).count() {
        1 => "A shard has joined, so ",
        _ => "The database has grown, so ",
    };
    Some(Explanation::new(
        Topic::Resharding,
        part,
        [news, &effect, " while requests are still being served."],
    ))
}

/// Names the busiest part, if any has workers, or both of two that would otherwise take turns.
pub(super) fn nearest_limit(moment: &Moment) -> Option<String> {
    let busy = |part: usize| match moment.kind(part) {
        // The idle instances' capacity is of no use without a balancer.
        Kind::Service if !moment.is_balanced(part) => moment.machines(part)[0].load.utilisation,
        _ => moment.load(part).utilisation,
    };
    let parts = moment
        .parts()
        .filter(|part| has_workers(moment, *part) && moment.machines(*part)[0].role != Role::Spare);
    let mut parts: Vec<_> = parts.filter_map(|part| Some((part, busy(part)?))).collect();
    let (part, share) = *parts.iter().max_by(|a, b| a.1.total_cmp(&b.1))?;
    let lacks_balancer = |part: usize| {
        moment.kind(part) == Kind::Service
            && moment.machines(part).len() > 1
            && !moment.is_balanced(part)
    };
    let usual = &moment.usually_busy;
    parts.sort_by(|a, b| usual[b.0].total_cmp(&usual[a.0]));
    if let [a, b, ..] = parts[..]
        && [a.0, b.0].contains(&part)
        && usual[b.0] > TIED.0 * usual[a.0]
        && a.1.min(b.1) > TIED.1 * share
        && !(lacks_balancer(a.0) || lacks_balancer(b.0))
    {
        let (a, b) = if a.0 < b.0 { (a, b) } else { (b, a) };
        return Some(format!(
            "{} and {} are nearest their limits, at {} and {} busy",
            moment.subject(a.0),
            moment.called(b.0),
            percent(a.1),
            percent(b.1)
        ));
    }
    let name = match moment.machines(part) {
        [first, ..] if lacks_balancer(part) => {
            format!(
                "Without a load balancer, {} gets every request and",
                first.name
            )
        }
        _ => moment.subject(part),
    };
    Some(format!(
        "{name} is nearest its limit, at {} busy",
        percent(share)
    ))
}

pub(super) fn healthy(moment: &Moment) -> Explanation {
    // Light traffic has idle seconds, which are no news.
    let mut recent = moment.status.seconds.iter().rev().take(10);
    let second = recent
        .find(|second| second.requests + second.succeeded > 0)
        .copied()
        .unwrap_or_default();
    let totals = &moment.status.totals;
    if moment.status.seconds.is_empty() {
        return Explanation::new(
            Topic::Quiet,
            None,
            ["The first requests are on their way.", "", ""],
        );
    }
    let failed = totals.failed;
    let verdict = match (second.succeeded, second.failed, failed) {
        (0, ..) => {
            return Explanation::new(
                Topic::Quiet,
                None,
                ["No request has finished in the last second.", "", ""],
            );
        }
        (answered, ..) if second.requests > 2 * answered + 10 => {
            let counts = format!(
                ": in the last second, clients made {} and had {} answered.",
                rounded(second.requests.into()),
                rounded(answered.into())
            );
            return Explanation::new(
                Topic::Backlog,
                None,
                ["", "Requests are piling up", &counts],
            );
        }
        (_, 0, 0) => "Every request is being answered".to_owned(),
        (_, 0, _) if moment.has_fresh_failures() => "A request has just failed".to_owned(),
        (_, 0, _) => "Requests are succeeding again".to_owned(),
        _ => format!(
            "{} of the last second's requests were answered",
            availability(f64::from(second.succeeded) / f64::from(second.succeeded + second.failed))
        ),
    };
    let mut rest = ".".to_owned();
    rest.extend(nearest_limit(moment).map(|nearest| format!(" {nearest}.")));
    let own =
        (totals.own_writes_missed > 0).then(|| " A user has missed their own write.".to_owned());
    if failed > 0 {
        rest += &format!(
            " So far {} failed.",
            counted(failed, "request has", "requests have")
        );
    }
    let stale = stale_sources(moment, None)
        .map(|sources| format!(" Stale reads have come from {sources}."));
    Explanation::new(Topic::Healthy, None, ["", &verdict, &rest])
        .remarking(stale)
        .remarking(own)
}
