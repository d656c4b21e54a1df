//! Finds which finding of the run's diagnosis made one request fail or wait.

use faultline_runtime::Scene;

use super::replay::Replay;
use super::trail::{Extent, Trail};
use crate::Studio;
use crate::diagnosis::{Diagnosis, Finding, OtherShards, Primary, Rule, Symptom};
use crate::message::{Failure, Outcome};
use crate::plan::Plan;

/// The finding that explains why a request failed or was kept waiting. Other requests have none.
pub(super) async fn of(trail: &Trail, replay: &mut Replay) -> Option<Finding> {
    let request = trail.request;
    let clients = &replay.run().system.design().parts[usize::from(request.group)];
    let deadline = request.began + clients.settings.span("deadline");
    let stored = trail.visits.iter().filter_map(|visit| visit.stored).min();
    let (ended, has_failed) = match trail.finished {
        Some((_, answer)) if answer.outcome == Outcome::Queued => {
            (stored.unwrap_or(trail.now), false)
        }
        Some((at, answer)) => (at, answer.outcome.failure().is_some()),
        None => (trail.now, false),
    };
    if !has_failed && ended <= deadline {
        return None;
    }
    // Diagnose halfway through the request's wait, because the obstacle may be gone by the end.
    let wait = ended.min(deadline).since(request.began);
    replay.seek(request.began + wait.scaled(0.5)).await;
    let find_obstacle = |run: &Scene<Studio>, predicate: fn(&Finding) -> bool| {
        let diagnosis = Diagnosis::of(run);
        let mut obstacles = diagnosis.obstacles();
        obstacles
            .find(|finding| predicate(finding) && was_affected_by(trail, finding, run.config()))
            .cloned()
    };
    let found = find_obstacle(replay.run(), |_| true);
    if found.is_some() || !replay.run().config().branches {
        return found;
    }
    // Look for stragglers at the cursor: they are there from the start, but take a while to show in
    // the figures.
    replay.seek(replay.cursor).await;
    find_obstacle(replay.run(), |finding| {
        matches!(finding, Finding::Stragglers(_))
    })
}

fn was_affected_by(trail: &Trail, finding: &Finding, plan: &Plan) -> bool {
    let ending = trail
        .finished
        .map(|(_, answer)| (answer.outcome, plan.part_of(answer.by)));
    let is_queued_in = |queue| ending == Some((Outcome::Queued, queue));
    let is_stopped_by = |breaker| ending == Some((Outcome::Failed(Failure::BreakerOpen), breaker));
    let callees = || trail.attempts.iter().map(|attempt| attempt.to);
    let has_called = callees().any(|node| Some(plan.part_of(node)) == finding.part());
    match finding {
        Finding::Unavailable(found) => match found.others {
            Some(OtherShards::Rejected(breaker)) if is_stopped_by(breaker) => true,
            Some(OtherShards::Blocked(blockage)) if is_queued_in(blockage.queue) => true,
            _ if matches!(found.primary, Primary::AwaitingReplicas(_)) => {
                has_called && !trail.request.is_read()
            }
            _ => has_called,
        },
        Finding::Outage(outage) => has_called || outage.impact.queue().is_some_and(is_queued_in),
        Finding::DeadInstance(dead) => callees().any(|node| {
            dead.machines
                .machines
                .iter()
                .any(|(other, _)| *other == node)
        }),
        Finding::Overload(_) => has_called,
        Finding::Cascade(found) => {
            let connection = plan.design.connection(found.from, found.to);
            let is_on_connection = |extent: Extent| Some(extent.connection) == connection;
            match found.symptom {
                Symptom::Starved(_) => callees().any(|node| plan.part_of(node) == found.from),
                Symptom::Guarded(..) => {
                    trail
                        .unsent
                        .iter()
                        .any(|call| is_on_connection(call.extent))
                        || trail.attempts.iter().any(|attempt| {
                            is_on_connection(attempt.extent) && attempt.extent.began < attempt.sent
                        })
                }
                Symptom::Timeouts(..) | Symptom::Late => has_called,
            }
        }
        Finding::Stragglers(found) => trail.visits.iter().any(|visit| {
            plan.part_of(visit.node) == found.part
                && visit
                    .served
                    .is_some_and(|(_, worked)| worked == found.slow_time)
        }),
        Finding::Rejection(found) => {
            matches!(found.rule, Rule::Breaker(_)) && is_stopped_by(found.part)
        }
        // The request's own trail describes the other findings more exactly.
        _ => false,
    }
}
