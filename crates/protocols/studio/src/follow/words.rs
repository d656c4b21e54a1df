//! Formats the times, outcomes and faults in a followed request's report.

use faultline_runtime::Scene;
use faultline_runtime::commands::{Names, Words, fault_text, read_fault};
use faultline_runtime::text::listed;
use faultline_sim::{Fault, NodeId, Span, Time};

use super::Category;
use super::trail::{Loss, Trail};
use crate::Studio;
use crate::design::Kind;
use crate::diagnosis::Finding;
use crate::disruption::{Disruption, describe_speed};
pub(super) use crate::explain::words::capitalised;
use crate::explain::{in_hindsight, part_name};
use crate::message::{Answer, Failure, Operation, Outcome, Request, Value};
use crate::plan::Plan;
use crate::status::Anomaly;

/// A span to about three digits: "0.8 ms", "124 ms" or "1.25 s". No line breaks before the unit.
pub fn duration(span: Span) -> String {
    match span.as_millis_f64() {
        ..0.05 => "< 0.1 ms".into(),
        ms @ ..99.95 => format!("{ms:.1}\u{a0}ms"),
        ms @ ..999.5 => format!("{ms:.0}\u{a0}ms"),
        _ => format!("{:.2}\u{a0}s", span.as_secs_f64()),
    }
}

/// A time to the millisecond, rounded down so that an event before a fault never seems to follow
/// it.
pub fn moment(at: Time) -> String {
    let ms = at.as_nanos() / 1_000_000;
    format!("{}.{:03}\u{a0}s", ms / 1_000, ms % 1_000)
}

/// A request's name, such as "write 4182".
pub(super) fn request(request: Request) -> String {
    format!(
        "{} {}",
        request.operation.label().to_ascii_lowercase(),
        request.id
    )
}

pub(super) fn value(value: Value) -> String {
    match value.version {
        0 => "the key's initial value".into(),
        _ => format!("the value of write {}", value.write),
    }
}

pub(super) fn title(request: Request, anomaly: Option<&Anomaly>, is_orphan: bool) -> String {
    let verdict = match anomaly.map(Category::of) {
        Some(Category::Lost) => " was lost",
        Some(Category::Duplicate) => " was repeated",
        Some(Category::Stale) => " was stale",
        Some(Category::Ghost) => " saw a lost write",
        _ if is_orphan => " failed, but was charged",
        _ => "",
    };
    format!("{} {}{verdict}", request.operation.label(), request.id)
}

/// How a request ended, what delayed it, and what became of it afterwards.
pub(super) fn summary(
    trail: &Trail,
    delay: Option<String>,
    obstacle: Option<&Finding>,
    plan: &Plan,
) -> String {
    // Leave out a finding about stragglers, because `delay` already describes the wait for the
    // slowest parallel call.
    let obstacle = obstacle
        .filter(|finding| !matches!(finding, Finding::Stragglers(_)))
        .and_then(|finding| in_hindsight(&plan.design, finding))
        .map(|clause| format!("At the time, {clause}."));
    let sentences = [
        Some(describe_outcome(trail, plan)),
        delay,
        describe_skipped_calls(trail, plan),
        describe_hidden_effects(trail, plan).map(capitalised),
        obstacle,
    ];
    sentences
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" ")
}

fn describe_outcome(trail: &Trail, plan: &Plan) -> String {
    let Request { key, began, .. } = trail.request;
    // Leave out a payment's record key, which readers would mistake for its idempotency key.
    let record = match trail.request.operation {
        Operation::Payment => String::new(),
        _ => format!(" for the record with key {key}"),
    };
    let start = format!("It was sent at {}{record}, and", moment(began));
    let Some((at, answer)) = trail.finished else {
        return match trail.visits.first().and_then(|client| client.ended) {
            Some(_) => format!("{start} its client crashed before it had an answer."),
            None => format!("{start} still had no answer at {}.", moment(trail.now)),
        };
    };
    let by = plan.name_in_sentence(answer.by);
    let latency = duration(at.since(began));
    match answer.outcome {
        Outcome::Failed(_) => format!(
            "{start} failed after {latency} because {}.",
            why_failed(answer, plan)
        ),
        // Name no machine, because the answer was assembled from several calls.
        _ if trail.request.is_read() && answer.receipt.is_some() => {
            format!("{start} answered in {latency}.")
        }
        _ if trail.request.is_read() => format!("{start} answered from {by} in {latency}."),
        _ => format!("{start} confirmed by {by} in {latency}."),
    }
}

/// The part that a connection leads to.
pub(super) fn callee(plan: &Plan, connection: usize) -> String {
    part_name(&plan.design, plan.links[connection].to)
}

/// The optional calls that the client's answer went without.
fn describe_skipped_calls(trail: &Trail, plan: &Plan) -> Option<String> {
    let mut parts = Vec::new();
    for skip in trail.skips(false) {
        let name = callee(plan, skip.connection);
        if !parts.contains(&name) {
            parts.push(name);
        }
    }
    (!parts.is_empty()).then(|| {
        format!(
            "The request went on without an optional response from {}.",
            listed(parts, "and")
        )
    })
}

/// The clause that follows "because", for an answer that is a failure.
pub(super) fn why_failed(answer: Answer, plan: &Plan) -> String {
    let by = plan.name_in_sentence(answer.by);
    let part = |part: u16| part_name(&plan.design, part.into());
    match answer.outcome {
        Outcome::Failed(Failure::CallLimit(to)) => {
            format!("the bulkhead from {by} to {} was full", part(to))
        }
        Outcome::Failed(Failure::PoolTimeout(to)) => {
            format!("{by} had no free connection to {}", part(to))
        }
        Outcome::Failed(Failure::CircuitOpen(to)) => {
            format!("the breaker from {by} to {} was open", part(to))
        }
        Outcome::Failed(Failure::TimedOut) => format!("no reply came from {by} in time"),
        Outcome::Failed(Failure::Shed) if plan.kind_of(answer.by) == Kind::Queue => {
            format!("{by} was full")
        }
        Outcome::Failed(Failure::Shed) => format!("the queue at {by} was full"),
        Outcome::Failed(Failure::Limited) => format!("it was over the limit at {by}"),
        Outcome::Failed(Failure::BreakerOpen) => format!("{by} was open"),
        Outcome::Failed(Failure::NotPrimary) => format!("{by} was not the primary"),
        Outcome::Failed(_) if plan.kind_of(answer.by) == Kind::Balancer => {
            format!("{by} had no healthy instance")
        }
        _ => "no machine was ready to serve that key".into(),
    }
}

/// Describes any effects of the request that the client's answer does not reveal.
fn describe_hidden_effects(trail: &Trail, plan: &Plan) -> Option<String> {
    let (_, answer) = trail.finished?;
    if let Some(charge) = trail.orphaned_charge(plan) {
        return Some(format!(
            "{} charged it all the same.",
            plan.name_in_sentence(charge.node)
        ));
    }
    let behind = plan.design.reached_from(plan.part_of(answer.by));
    let stored = trail
        .visits
        .iter()
        .filter(|visit| answer.outcome != Outcome::Queued || behind[plan.part_of(visit.node)])
        .filter_map(|visit| Some((visit.stored?, visit.node)))
        .min();
    if answer.outcome.failure().is_some() {
        return Some(format!(
            "{} applied it all the same.",
            plan.name_in_sentence(stored?.1)
        ));
    }
    if answer.outcome != Outcome::Queued {
        return None;
    }
    let mut visits = trail.visits.iter().filter(|visit| visit.node == answer.by);
    let Some((at, database)) = stored else {
        return visits
            .any(|visit| visit.is_queued)
            .then(|| format!("It was still there at {}.", moment(trail.now)));
    };
    let accepted = visits
        .find(|visit| visit.outcome() == Some(Outcome::Queued))?
        .received;
    Some(format!(
        "It stayed there for {} before {} stored it, at {}.",
        duration(at.since(accepted)),
        plan.name_in_sentence(database),
        moment(at)
    ))
}

/// The words that follow "It is", for a lost message to `receiver`.
pub(super) fn loss(loss: Loss, receiver: &str) -> String {
    match loss {
        Loss::Down => format!("lost because {receiver} is down"),
        Loss::Cut => "lost in the partition".into(),
        Loss::Dropped => "lost in the network".into(),
    }
}

pub(super) fn fault(fault: &Fault, run: &Scene<Studio>) -> String {
    let plan = run.config();
    let list = |group: &Vec<NodeId>| {
        group
            .iter()
            .map(|node| plan.name_in_sentence(*node))
            .collect::<Vec<_>>()
            .join(", ")
    };
    match *fault {
        Fault::Crash { node } => format!("{} crashes.", plan.name_in_sentence(node)),
        Fault::Pause { node } => format!("{} pauses.", plan.name_in_sentence(node)),
        Fault::Restart {
            node,
            empty_disk: true,
        } => format!(
            "{} restarts with an empty disk.",
            plan.name_in_sentence(node)
        ),
        Fault::Restart { node, .. } => format!("{} restarts.", plan.name_in_sentence(node)),
        Fault::Resume { node } => format!("{} resumes.", plan.name_in_sentence(node)),
        Fault::Slow { node, factor } => describe_speed(&plan.name_in_sentence(node), factor),
        Fault::Heal => "The network heals.".into(),
        Fault::Partition { ref groups } => {
            format!(
                "A partition cuts off {}.",
                groups
                    .iter()
                    .min_by_key(|group| group.len())
                    .map(list)
                    .unwrap_or_default()
            )
        }
        Fault::Link { from, to, change } if change.cut == Some(true) => format!(
            "The link from {} to {} is cut.",
            plan.name_in_sentence(from),
            plan.name_in_sentence(to)
        ),
        Fault::Loss { percent: 0.0 } => "The message loss ends.".into(),
        Fault::Loss { percent } => format!("The network starts to lose {percent}% of messages."),
        _ => format!(
            "The fault “{}” takes effect.",
            fault_text(fault, Names(&run.names))
        ),
    }
}

/// Describes a command's effect in one sentence.
pub(crate) fn command(text: &str, run: &Scene<Studio>) -> Option<String> {
    let design = run.system.design();
    Some(match Disruption::of(text, design) {
        Some(disruption) => disruption.sentence(design),
        None => fault(
            &read_fault(&Words::new(text).ok()?, Names(&run.names))?.ok()?,
            run,
        ),
    })
}
