//! Raising the limit that a diagnosis names must improve the results.
//!
//! Each design has spare capacity everywhere but in one place, which can handle only half of its
//! traffic.

use faultline_runtime::Lab;
use faultline_runtime::testing::{numbers, seek};
use faultline_sim::{Purpose, Stream};
use faultline_studio::design::{Design, Item, Kind};
use faultline_studio::diagnosis::{
    BacklogCause, Diagnosis, Finding, Guard, Root, RootProblem, Symptom,
};
use faultline_studio::explain::explain;

use super::generator::{self, Balancers, set};
use super::record::start;
use super::{design_from_routes, sweep};
use crate::parts::status;
use crate::random::pick;

/// A part or connection with fewer requests a second than this is too noisy to be measured.
const RATE_MIN: f64 = 20.0;
/// A limit that costs fewer requests than this does no harm worth naming.
const HARM_MIN: f64 = 60.0;

/// A setting that limits how much can be done at once.
type Limit = (Item, &'static str);

pub(super) struct Variants {
    pub ample: Design,
    /// The design with one limit set too low.
    pub tight: Design,
}

/// Slows one part or connection down until it needs capacity for two requests at once, and then
/// limits it to one.
pub(super) fn tighten(design: &Design, seed: u64) -> Variants {
    let mut lab = start(design, &[], seed);
    seek(&mut lab, "2s");
    let now = status(&lab);
    let mut choices = Vec::new();
    for item in design.items() {
        let (part, rate) = match item {
            Item::Part(part) => (part, now.parts[part].load.rate),
            Item::Connection(call) => (design.connections[call].from, now.connections[call].rate),
            Item::Site => continue,
        };
        if rate < RATE_MIN {
            continue;
        }
        let machines = now.parts[part].machines.iter();
        let in_use = machines.filter(|machine| machine.load.rate > 0.0).count();
        let gap_ms = (1_000.0 * in_use as f64 / rate).ceil();
        let latency = format!("latency={gap_ms}ms");
        let work = 2.0 * gap_ms;
        let onward = design.outgoing(part).map(Item::Connection);
        let slow_calls: Vec<_> = onward.map(|call| (call, latency.clone())).collect();
        let slow = |settings: String| vec![(item, settings)];
        let mut add = |slowing, limit: &str| choices.push((item, slowing, limit.to_owned()));
        match (item, design.parts[part].kind) {
            (Item::Connection(_), Kind::Queue) => {}
            (Item::Connection(call), _) if design.ends(call).1 == Kind::Cache => {}
            (Item::Connection(_), _) => {
                add(slow(latency.clone()), "max_calls=1 excess=wait");
                add(slow(latency), "max_calls=1 excess=refuse");
            }
            (_, Kind::Service) => {
                add(slow(format!("service_time={work}ms")), "workers=1");
                add(slow_calls, "workers=1 waiting=hold");
            }
            (_, Kind::Database) => add(
                slow(format!("read_time={work}ms write_time={work}ms")),
                "workers=1",
            ),
            (_, Kind::Queue) => add(slow_calls, "prefetch=1"),
            (_, Kind::Limiter) => {
                let half = rate as u32 / 2;
                add(Vec::new(), &format!("rate={half} burst=5"));
                add(Vec::new(), &format!("rate={half} algorithm=leaky-bucket"));
            }
            _ => {}
        }
    }
    let (item, slowing, limit) = pick(&mut Stream::derive(seed, Purpose::Chaos, 7), &choices);
    let mut ample = design.clone();
    for (item, settings) in slowing {
        set(&mut ample, item, &settings);
    }
    let mut tight = ample.clone();
    set(&mut tight, item, &limit);
    Variants { ample, tight }
}

/// The two ends of a pool that a finding gives as the cause of another problem.
pub(super) fn named_pool(finding: &Finding) -> Option<(usize, usize)> {
    let pool = match finding {
        Finding::Cascade(found) => found.pool,
        Finding::Degraded(found) => found.pool,
        Finding::Timeouts(found) => found.pool,
        Finding::Late(found) => found.pool,
        Finding::Backlog(found) => match found.cause {
            Some(BacklogCause::Pool(pool)) => Some(pool),
            _ => None,
        },
        _ => None,
    };
    pool.map(|pool| (pool.from, pool.to))
}

/// The limit that a reader of the finding would raise.
fn named_limit(design: &Design, finding: &Finding) -> Option<Limit> {
    let calls = |from, to| Some((Item::Connection(design.connection(from, to)?), "max_calls"));
    let capacity = |part: usize| match design.parts[part].kind {
        Kind::Service | Kind::Database => Some((Item::Part(part), "workers")),
        Kind::Limiter => Some((Item::Part(part), "rate")),
        _ => None,
    };
    let at_root = |root: &Root| match root.problem {
        Some(
            RootProblem::Overloaded(_) | RootProblem::Rejecting(_) | RootProblem::Throttling(_),
        ) => capacity(root.part),
        Some(RootProblem::Shielded(from, Guard::Pool(_) | Guard::Bulkhead(_))) => {
            calls(from, root.part)
        }
        _ => None,
    };
    if let Some((from, to)) = named_pool(finding) {
        return calls(from, to);
    }
    match finding {
        Finding::Overload(found) => capacity(found.part),
        Finding::Rejection(found) => capacity(found.part),
        Finding::Cascade(found) => match (found.symptom, found.undersized) {
            (Symptom::Guarded(..), Some(part)) if part == found.from => calls(part, found.to),
            (_, Some(part)) => capacity(part),
            (_, None) => at_root(&found.root),
        },
        Finding::Degraded(found) => at_root(&found.root).or(match found.guard {
            Some(Guard::Pool(_) | Guard::Bulkhead(_)) => calls(found.from, found.to),
            _ => None,
        }),
        Finding::Backlog(found) => match found.cause {
            Some(BacklogCause::Prefetch(_)) => Some((Item::Part(found.queue), "prefetch")),
            _ => None,
        },
        _ => None,
    }
}

fn finished(design: &Design, seed: u64) -> Lab {
    let mut lab = start(design, &[], seed);
    seek(&mut lab, "8s");
    lab
}

/// Roughly, the requests that were answered on time and carried out in full.
fn score(lab: &Lab) -> f64 {
    let [on_time, degraded, skipped, pending] = numbers(
        lab,
        [
            "on_time",
            "degraded_responses",
            "skipped_writes",
            "pending_writes",
        ],
    );
    on_time - degraded.max(skipped) - pending
}

/// How much a design's score improves when the given limit is raised a long way.
fn gain(design: &Design, (item, name): Limit, seed: u64) -> f64 {
    let mut relieved = design.clone();
    let more = (16 * design.values(item).int(name)).min(if name == "rate" { 50_000 } else { 256 });
    set(&mut relieved, item, &format!("{name}={more}"));
    score(&finished(&relieved, seed)) - score(&finished(design, seed))
}

#[test]
fn relieving_the_limit_that_a_diagnosis_names_helps() {
    let mut harmed = 0;
    let mut named = 0;
    sweep(40, 500, |seed| {
        let design = generator::design(seed, Balancers::SeveralServices);
        let Variants { ample, tight } = tighten(&design, seed);
        let lab = finished(&tight, seed);
        let harm = score(&finished(&ample, seed)) - score(&lab);
        if harm < HARM_MIN {
            return Vec::new();
        }
        harmed += 1;
        let diagnosis = Diagnosis::of(lab.scene());
        let text = explain(&lab).text;
        let first = diagnosis.findings.first();
        let Some(limit) = first.and_then(|finding| named_limit(&tight, finding)) else {
            println!("seed {seed} names no limit: {text}");
            return Vec::new();
        };
        named += 1;
        let gain = gain(&tight, limit, seed);
        let setting = format!("{}.{}", tight.id(limit.0), limit.1);
        let breach = || format!("raising {setting} wins back {gain} of {harm} requests: {text}");
        Vec::from_iter((gain < harm / 3.0).then(breach))
    });
    println!("{named} of {harmed} diagnoses named a limit");
    // Require most diagnoses to name a limit, because naming none would satisfy the law too.
    assert!(harmed == 1 || harmed > 0 && 10 * named >= 8 * harmed);
}

#[test]
fn prefetch_is_not_blamed_while_failed_deliveries_take_it_up() {
    let design = design_from_routes(
        "Users>Shop>Queue>Worker>A",
        "Users.writes=100 Queue.prefetch=32 Worker.workers=48 Worker.service_time=2ms
        Worker.A.latency=16ms Worker.A.max_calls=1",
    );
    let mut lab = start(&design, &[], 1);
    for second in 3..12 {
        seek(&mut lab, &format!("{second}s"));
        let text = explain(&lab).text;
        assert!(
            !text.contains("The limit is the queue's prefetch"),
            "{text}"
        );
    }
}

#[test]
fn more_workers_in_front_of_a_small_pool_do_not_count_as_help() {
    let design = design_from_routes(
        "Users>Shop>A",
        "Users.rate=150 Users.writes=0 Users.Shop.timeout=3s Shop.workers=32 Shop.waiting=hold
        A.read_time=20ms A.workers=16 Shop.A.max_calls=2 Shop.A.excess=wait",
    );
    let workers = (Item::Part(1), "workers");
    let pool = (Item::Connection(1), "max_calls");
    assert!(gain(&design, workers, 1) < HARM_MIN && gain(&design, pool, 1) > 1_000.0);
    let diagnosis = Diagnosis::of(finished(&design, 1).scene());
    assert_eq!(named_limit(&design, &diagnosis.findings[0]), Some(pool));
}
