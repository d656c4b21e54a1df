//! Finds failures that cascade from a dependency to its callers, and the pools, bulkheads and
//! breakers that contain them.

use faultline_runtime::Scene;
use faultline_sim::Span;

use super::trace::{self, share_of_calls};
use super::{Hindrance, OverloadCause, Pool, Unresponsive, load, traffic};
use crate::Studio;
use crate::design::Kind;
use crate::design::settings::Excess;
use crate::moment::Moment;

/// A caller that suffers because of a part behind it.
#[derive(Clone, Debug, PartialEq)]
pub struct Cascade {
    /// The caller.
    pub from: usize,
    /// The part that it calls.
    pub to: usize,
    /// The effect on the caller.
    pub symptom: Symptom,
    /// Where the problem begins.
    pub root: Root,
    /// If the root is healthy, the part that has too few workers or connections to wait for it.
    pub undersized: Option<usize>,
    /// The pool that has too few connections, unless `symptom` already describes it.
    pub pool: Option<Pool>,
}

/// How a caller suffers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Symptom {
    /// It has run out of workers, because they wait for calls.
    Starved(Starvation),
    /// The connection holds calls back, and fails this share of them unsent.
    Guarded(Guard, f64),
    /// This share of its calls time out, after this long.
    Timeouts(f64, Span),
    /// It is a group of clients whose requests miss their deadline.
    Late,
}

/// A service whose workers wait more than they work.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Starvation {
    /// Its workers.
    pub workers: u32,
    /// Those that are waiting for the dependency at the cursor, as the picture shows them.
    pub held: u32,
    /// The share of their time that they spent working.
    pub busy: f64,
    /// The share that they spent waiting for any call.
    pub waiting: f64,
    /// If its queue overflows, the share of requests that it rejects.
    pub rejected: Option<f64>,
    /// Whether it rejects payments, although they could do without the dependency.
    pub rejects_payments: bool,
}

/// The mechanism that holds a connection's calls back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// Each of the caller's machines makes at most this many calls at once, and the rest wait.
    Pool(u32),
    /// Each of the caller's machines makes at most this many calls at once, and the rest fail.
    Bulkhead(u32),
    /// Its circuit breaker.
    Breaker,
}

/// The part at which a cascade begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Root {
    /// The part.
    pub part: usize,
    /// The problem there, if it is known.
    pub problem: Option<RootProblem>,
}

/// The problem at the root of a cascade.
#[derive(Clone, Debug, PartialEq)]
pub enum RootProblem {
    /// These machines cannot answer.
    Unresponsive(Unresponsive),
    /// The calls to it from the given part meet the given hindrance.
    Hindered(usize, Hindrance),
    /// It has more work than it can do.
    Overloaded(Option<OverloadCause>),
    /// It rejects this share of its requests.
    Rejecting(f64),
    /// The given part's guard fails calls to it without sending them.
    Shielded(usize, Guard),
    /// It is a rate limiter that delays requests, and lets this many through each second.
    Throttling(u32),
    /// Nothing has failed, but it works on each request for this long on average.
    MeanWorkTime(Span),
}

/// A caller that carries on without optional calls.
#[derive(Clone, Debug, PartialEq)]
pub struct Degraded {
    /// The caller.
    pub from: usize,
    /// The part that it does without.
    pub to: usize,
    /// The share of those calls that fail.
    pub share: f64,
    /// The guard that stops them, if most are never sent.
    pub guard: Option<Guard>,
    /// Where the problem begins.
    pub root: Root,
    /// A pool further on that is too small.
    pub pool: Option<Pool>,
}

impl Cascade {
    pub(super) fn on(
        run: &Scene<Studio>,
        moment: &Moment,
        connection: usize,
        symptom: Symptom,
    ) -> Self {
        let (from, to) = moment.ends(connection);
        let root = root(run, moment, connection);
        Self {
            from,
            to,
            symptom,
            root,
            undersized: match symptom {
                Symptom::Starved(_) | Symptom::Guarded(..) => {
                    trace::undersized(run, moment, connection)
                }
                Symptom::Timeouts(..) | Symptom::Late => None,
            },
            pool: match symptom {
                Symptom::Starved(_) => Pool::behind(run, moment, connection),
                Symptom::Guarded(..) => downstream_pool(run, moment, connection),
                Symptom::Timeouts(..) | Symptom::Late => None,
            },
        }
    }
}

fn downstream_pool(run: &Scene<Studio>, moment: &Moment, connection: usize) -> Option<Pool> {
    Pool::behind(run, moment, connection)
        .filter(|pool| (pool.from, pool.to) != moment.ends(connection))
}

fn root(run: &Scene<Studio>, moment: &Moment, connection: usize) -> Root {
    let part = trace::root(moment, connection);
    if part == moment.ends(connection).0 {
        let slow = trace::slow_machine(moment, part).map(|node| {
            if moment.is_all_slow(part) {
                Hindrance::AllSlow(part)
            } else {
                Hindrance::Slow(node)
            }
        });
        return Root {
            part,
            problem: slow.map(|slow| RootProblem::Hindered(part, slow)),
        };
    }
    let hop = trace::last_hop(moment, connection);
    let caller = moment.ends(hop).0;
    let flow = &moment.status.connections[hop];
    let unresponsive = Unresponsive::of(moment, part);
    let work = moment.load(part).work_time;
    let is_stalled =
        flow.timeouts > 0.0 || flow.ended == 0.0 || moment.status.parts[part].awaiting_replica > 0;
    let problem = if moment.is_unavailable(part) {
        unresponsive.map(RootProblem::Unresponsive)
    } else if let Some(hindrance) = traffic::hindrance(run, moment, hop) {
        Some(RootProblem::Hindered(caller, hindrance))
    } else if trace::is_at_capacity(moment, part) {
        Some(RootProblem::Overloaded(load::overload_cause(moment, part)))
    } else if unresponsive.is_some() && is_stalled {
        unresponsive.map(RootProblem::Unresponsive)
    } else if let Some(share) = moment.rejected(part) {
        Some(RootProblem::Rejecting(share))
    } else if let Some(rate) = trace::throttled_rate(moment, part) {
        Some(RootProblem::Throttling(rate))
    } else {
        (work > Span::ZERO).then_some(RootProblem::MeanWorkTime(work))
    };
    Root { part, problem }
}

pub(super) fn starved(run: &Scene<Studio>, moment: &Moment) -> Option<Cascade> {
    let connection = trace::connection_holding_workers(moment)?;
    let part = moment.ends(connection).0;
    let link = &run.config().links[connection].settings;
    let load = moment.load(part);
    let rejected = moment.rejected(part);
    let starvation = Starvation {
        workers: load.workers,
        held: moment.status.connections[connection].held.min(load.workers),
        busy: load.utilisation?,
        waiting: load.occupied? - load.utilisation?,
        rejected,
        rejects_payments: (link.optional || !link.requests.has_payments())
            && load.shed_payments > 0.0,
    };
    Some(Cascade::on(
        run,
        moment,
        connection,
        Symptom::Starved(starvation),
    ))
}

fn guard(run: &Scene<Studio>, moment: &Moment, connection: usize) -> Guard {
    let link = &run.config().links[connection].settings;
    match link.excess {
        _ if link.max_calls == 0 || moment.status.connections[connection].open_breakers > 0 => {
            Guard::Breaker
        }
        Excess::Wait => Guard::Pool(link.max_calls),
        Excess::Refuse => Guard::Bulkhead(link.max_calls),
    }
}

pub(super) fn guarded(run: &Scene<Studio>, moment: &Moment) -> Option<Cascade> {
    let connection = trace::connection_holding_calls(moment)?;
    let flow = &moment.status.connections[connection];
    let symptom = Symptom::Guarded(
        guard(run, moment, connection),
        share_of_calls(flow.refused, flow),
    );
    Some(Cascade::on(run, moment, connection, symptom))
}

/// Where the failures of a part's requests begin, if they are refused there or further on.
fn refusal(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<Root> {
    let downstream = trace::failing_call(moment, part).and_then(|call| {
        let flow = &moment.status.connections[call];
        let callee = moment.ends(call).1;
        if flow.refused <= flow.errors {
            return refusal(run, moment, callee);
        }
        Some(Root {
            part: callee,
            problem: Some(RootProblem::Shielded(part, guard(run, moment, call))),
        })
    });
    downstream.or_else(|| {
        let share = moment.rejected(part)?;
        Some(Root {
            part,
            problem: Some(RootProblem::Rejecting(share)),
        })
    })
}

pub(super) fn degraded(run: &Scene<Studio>, moment: &Moment) -> Option<Degraded> {
    let connection = trace::most_skipped_connection(moment)?;
    let (from, to) = moment.ends(connection);
    let flow = &moment.status.connections[connection];
    let mut root = root(run, moment, connection);
    // Tracing the calls that got through can skip the part that refuses the others, and end at a
    // healthy part. In that case, look for the refusal.
    if matches!(root.problem, None | Some(RootProblem::MeanWorkTime(_)))
        && flow.timeouts < flow.errors / 2.0
    {
        root = refusal(run, moment, to).unwrap_or(root);
    }
    Some(Degraded {
        from,
        to,
        share: share_of_calls(flow.skipped, flow),
        guard: (2.0 * flow.refused > flow.skipped).then(|| guard(run, moment, connection)),
        root,
        pool: downstream_pool(run, moment, connection),
    })
}

/// Tail latency caused by fan-out. Few calls are slow, but a request waits for all of its calls,
/// and the more it makes, the likelier it is to include a slow one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stragglers {
    /// The service that fans out.
    pub from: usize,
    /// The part that is sometimes slow.
    pub part: usize,
    /// How many calls each request makes.
    pub calls: u32,
    /// The percentage of them that the design makes slow.
    pub slow_percent: f64,
    /// How long those take.
    pub slow_time: Span,
}

/// Finds a fan-out whose rare slow calls set the tail latency. They are blamed only if the clients'
/// slowest requests take about as long as one slow call.
pub(super) fn stragglers(run: &Scene<Studio>, moment: &Moment) -> Option<Stragglers> {
    let plan = run.config();
    plan.links.iter().enumerate().find_map(|(index, link)| {
        let (from, mut part) = moment.ends(index);
        let calls = link.settings.fan_out;
        if calls < 2
            || moment.status.connections[index].rate == 0.0
            || moment.queue_before(from).is_some()
        {
            return None;
        }
        while !matches!(moment.kind(part), Kind::Service | Kind::Outside) {
            part = plan.links[plan.parts[part]
                .next
                .filter(|_| moment.kind(part) != Kind::Queue)?]
            .to;
        }
        let settings = moment.settings(part);
        let slow_percent = settings.read("slow_share");
        let slow_time = settings.span("slow_time");
        // Slow calls set the p99 only if at least one request in a hundred makes one.
        let is_tail = slow_percent >= 1.0 / f64::from(calls)
            && slow_time > moment.load(part).work_time * 4
            && (slow_time..slow_time * 2).contains(&moment.status.totals.p99)
            && moment.second().p99 < slow_time * 2
            && moment.second().succeeded > 0;
        is_tail.then_some(Stragglers {
            from,
            part,
            calls,
            slow_percent,
            slow_time,
        })
    })
}
