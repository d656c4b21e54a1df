//! Suggests the setting that would prevent an anomaly or a failed request, and says what that
//! setting costs.

use faultline_runtime::text::listed;
use faultline_sim::Span;

use super::trail::{Trail, Visit};
use crate::Studio;
use crate::design::Kind;
use crate::design::settings::{self, Replication};
use crate::diagnosis::{Cascade, Finding, Symptom};
use crate::explain::part_name;
use crate::message::{Failure, Outcome};
use crate::plan::Plan;
use crate::status::{Anomaly, AnomalyKind, LossCause, StaleCause, ZoneState};

/// Suggests the setting that would prevent an anomaly. Returns `None` if no single setting is known
/// to help, or the design already has it.
pub(super) fn of(anomaly: &Anomaly, trail: &Trail, studio: &Studio, plan: &Plan) -> Option<String> {
    let design = &plan.design;
    let part = studio.part_of(anomaly.machine);
    let name = design.parts[part].label();
    match anomaly.kind {
        AnomalyKind::Lost { cause: LossCause::Skipped, .. } => {
            Some(format!("Turn off “Optional” on the way to {name}. A write then fails if it cannot be stored."))
        }
        AnomalyKind::Lost { cause: LossCause::NotFlushed, .. } => {
            Some(format!("At {name}, set “Flush to disk every” to 0. Each write then waits for the disk."))
        }
        AnomalyKind::Lost { cause, .. } if cause != LossCause::DiskLost => {
            (plan.parts[part].database?.replication == Replication::Async).then(|| {
                format!("At {name}, set “Confirm a write when” to “one replica has it too”. Writes then take longer, and stop if the primary cannot reach enough replicas.")
            })
        }
        AnomalyKind::Stale { cause: StaleCause::Skipped, .. } => {
            Some("Turn off “Optional” on the call that failed. A write then fails unless that store has it too.".into())
        }
        AnomalyKind::Duplicate { .. } if design.parts[part].kind == Kind::Outside => {
            let keyless = design.incoming(part).filter(|index| !plan.links[*index].settings.pass_key);
            let callers: Vec<_> = keyless.map(|index| part_name(design, design.connections[index].from)).collect();
            (!callers.is_empty()).then(|| {
                format!("On the calls from {} to {name}, turn on “Pass on the idempotency key”. A key in your own database cannot stop a second charge there.", listed(callers, "and"))
            })
        }
        AnomalyKind::Lost { cause: LossCause::DiskLost, .. } => {
            let zone = plan.zone_of(anomaly.machine)?;
            let is_lost = studio.platform.zones.states[zone as usize].0 == ZoneState::Lost;
            let is_confined = plan.parts[part].nodes().all(|node| plan.zone_of(node) == Some(zone));
            (is_lost && is_confined).then(|| {
                format!("Give {name} a machine in another zone, which has each write before it is confirmed. Writes then wait for a round trip between zones.")
            })
        }
        // Suggest this only if one machine applied both: another machine might never have been sent
        // the idempotency key.
        AnomalyKind::Duplicate { first_machine, .. } if first_machine == anomaly.machine => {
            let visited = trail.visits.iter().map(|visit| studio.part_of(visit.node));
            let visited = visited.filter(|other| design.reached_from(*other)[part]).map(|other| &design.parts[other]);
            let services: Vec<_> = visited.filter(|part| part.kind == Kind::Service).collect();
            let name = services.first()?.label();
            let has_keys = services.iter().any(|part| settings::Service::read(&part.settings).idempotency);
            (!has_keys).then(|| {
                format!("At {name}, turn on “Idempotency keys”. The database must then store a key with every write.")
            })
        }
        AnomalyKind::Stale { cause: StaleCause::Replica, .. } => {
            plan.parts[part].database?.replica_reads.then(|| {
                format!("At {name}, turn off “Read from replicas”. The primary must then serve their reads too.")
            })
        }
        AnomalyKind::Stale { cause: StaleCause::SharedFetch, .. } => {
            let name = design.parts[design.connections[design.cache(part)?].to].label();
            Some(format!("At {name}, turn off “Single flight”. Every miss then reaches the database, and the cache itself can still be stale."))
        }
        AnomalyKind::Stale { cause: StaleCause::Cache, .. } => {
            // A write invalidates the cache only if it passes a service that uses this cache. So
            // suggest invalidation only if no service can store a write without using it.
            let uses_cache = |service| design.connection(service, part).is_some();
            let stores = |service: &usize| !plan.branches || plan.parts[*service].source.is_some();
            let helps = design.parts_of(Kind::Service).filter(stores).all(uses_cache)
                && !settings::Cache::read(&design.parts[part].settings).invalidate;
            helps.then(|| {
                format!("At {name}, turn on “Invalidate on write”. More reads then miss, and one that races with a write can still cache an old value.")
            })
        }
        _ => None,
    }
}

pub(super) fn of_orphan(charge: &Visit, trail: &Trail, plan: &Plan) -> Option<String> {
    let (_, answer) = trail.finished?;
    let provider = plan.name_in_sentence(charge.node);
    let is_further_on =
        !plan.design.reached_from(plan.part_of(answer.by))[plan.part_of(charge.node)];
    let advice = match answer.outcome {
        _ if is_further_on => format!("Call {provider} last, once every other call has succeeded."),
        Outcome::Failed(Failure::TimedOut) => format!(
            "Allow more time for {provider} to respond, or retry with “Pass on the idempotency key” on."
        ),
        _ => return None,
    };
    Some(
        advice
            + " That only makes this rarer, so real systems also reconcile their records with the provider's, and refund such charges.",
    )
}

pub(super) fn of_obstacle(finding: &Finding, plan: &Plan) -> Option<String> {
    let design = &plan.design;
    match finding {
        Finding::Cascade(Cascade {
            pool: Some(pool), ..
        }) => {
            let [from, to] = [pool.from, pool.to].map(|part| part_name(design, part));
            Some(format!(
                "On the connection from {from} to {to}, raise “Calls at once”. More calls then reach {to} at the same time."
            ))
        }
        Finding::Cascade(found)
            if matches!(found.symptom, Symptom::Starved(_)) && design.branches(found.from) =>
        {
            let link = &plan.links[design.connection(found.from, found.to)?].settings;
            let [from, to] = [found.from, found.to].map(|part| part_name(design, part));
            let trade_off = if link.optional {
                format!("Some responses then go without {to}.")
            } else {
                "A request whose call is rejected still fails, unless the call is optional."
                    .to_owned()
            };
            (link.max_calls == 0 && design.parts[found.to].kind != Kind::Cache).then(|| {
format!("On the connection from {from} to {to}, set “Calls at once” well below an instance's workers. This bulkhead keeps the others free. {trade_off}")
})
        }
        Finding::Stragglers(found) => {
            let link = &plan.links[design.connection(found.from, found.part)?].settings;
            let [from, to] = [found.from, found.part].map(|part| part_name(design, part));
            (link.hedge_after == Span::ZERO && link.requests.has_reads()).then(|| {
format!("On the connection from {from} to {to}, set “Hedge reads after” to a little more than most calls take. Each slower read is then sent twice.")
})
        }
        _ => None,
    }
}
