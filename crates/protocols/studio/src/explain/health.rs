//! Describes a run in which nothing in particular is wrong.

use faultline_runtime::text::counted;

use super::data::stale_sources;
use super::words::{availability, percent, rounded, share};
use super::{Draft, Extent, Names, Topic};
use crate::diagnosis::{Busiest, Health, Traffic};

/// The overall failure rate is added to a sentence if it exceeds the share that the sentence quotes
/// by this much.
const UNDERSTATEMENT_MARGIN: f64 = 0.1;

pub(super) fn summary(names: Names, health: &Health) -> Draft {
    let totals = &health.totals;
    let quiet = |text| Draft::new(Topic::Quiet, [text, "", ""]);
    let (topic, verdict) = match health.traffic {
        Traffic::Starting => return quiet("The first requests are on their way."),
        Traffic::Idle => {
            return quiet("No request has finished in the last second.")
                .with_extent(Extent::Overall)
                .then((totals.failed > 0).then(|| failures_so_far(health)));
        }
        Traffic::PilingUp => {
            let counts = format!(
                ": in the last second, clients made {} and had {} answered.",
                rounded(health.second.requests.into()),
                rounded(health.second.succeeded.into())
            );
            return Draft::new(Topic::Backlog, ["", "Requests are piling up", &counts]);
        }
        Traffic::Late if health.has_overdue => (
            Topic::Backlog,
            "Some requests are being kept waiting".to_owned(),
        ),
        Traffic::Late => (
            Topic::Healthy,
            "Requests are being answered, but a few are late".to_owned(),
        ),
        Traffic::Failing(answered) => (
            Topic::Healthy,
            format!(
                "{} of the last second's requests were answered",
                availability(answered)
            ),
        ),
        Traffic::JustFailed => (Topic::Healthy, "A request has just failed".to_owned()),
        Traffic::Answered if totals.failed > 0 => {
            (Topic::Healthy, "Requests are succeeding again".to_owned())
        }
        Traffic::Answered => (Topic::Healthy, "Every request is being answered".to_owned()),
    };
    Draft::new(topic, ["", &verdict, "."])
        .detail(busiest(names, health))
        .then((totals.failed > 0).then(|| failures_so_far(health)))
        .aside(
            (totals.degraded > 0)
                .then(|| "Some responses have gone without an optional call".to_owned()),
        )
        .aside(
            stale_sources(health, None)
                .map(|sources| format!("Stale reads have come from {sources}")),
        )
        .aside(
            (totals.own_writes_missed > 0).then(|| "A user has missed their own write".to_owned()),
        )
}

/// How the requests as a whole are faring, if a sentence about one cause would understate that.
pub(super) fn overall(health: &Health, extent: Extent) -> Option<String> {
    match extent {
        Extent::Overall => None,
        _ if health.is_total_outage => Some("No request is succeeding".to_owned()),
        Extent::OneCause(quoted_share)
            if health.failing >= quoted_share + UNDERSTATEMENT_MARGIN =>
        {
            Some(format!(
                "In all, {} of requests fail",
                share(health.failing)
            ))
        }
        Extent::OneCause(_) | Extent::Unstated => None,
    }
}

/// Describes the failures so far, and any waiting: failures alone would flatter a design that keeps
/// its requests waiting.
pub(super) fn failures_so_far(health: &Health) -> String {
    let failed = health.totals.failed;
    let late = health.totals.outcomes.late;
    let failures = counted(failed, "request has", "requests have");
    match (failed, health.has_overdue) {
        (0, true) => "No request has failed yet, but some are still waiting".to_owned(),
        (0, false) if late > 0 => "No request has failed, but not all were on time".to_owned(),
        (0, false) => "So far no request has failed".to_owned(),
        (_, true) => format!("So far {failures} failed, and more are waiting"),
        (_, false) => format!("So far {failures} failed"),
    }
}

pub(super) fn busiest(names: Names, health: &Health) -> Option<String> {
    Some(match health.busiest? {
        Busiest::Part(part, busy) => format!(
            "{} is nearest its limit, at {} busy",
            names.subject(part),
            percent(busy)
        ),
        Busiest::Occupied(part, occupied) => format!(
            "{} is nearest its limit, with {} of its workers working or waiting for calls",
            names.subject(part),
            percent(occupied)
        ),
        Busiest::Tied([a, b]) => format!(
            "{} and {} are nearest their limits, at {} and {} busy",
            names.subject(a.0),
            names.part(b.0),
            percent(a.1),
            percent(b.1)
        ),
        Busiest::Unbalanced(node, occupied) if names.holds_workers(node) => format!(
            "Without a load balancer, {} gets every request and is nearest its limit, with {} of its workers working or waiting",
            names.machine(node),
            percent(occupied)
        ),
        Busiest::Unbalanced(node, busy) => format!(
            "Without a load balancer, {} gets every request and is nearest its limit, at {} busy",
            names.machine(node),
            percent(busy)
        ),
        Busiest::Limiter(part, used) => format!(
            "{} is nearest its limit, with {} of it used",
            names.subject(part),
            percent(used)
        ),
    })
}
