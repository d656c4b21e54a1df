//! What happened to the data: lost writes, duplicate payments and stale reads.

use faultline_runtime::text::{counted, grouped, listed};
use faultline_sim::Span;

use super::words::after;
use super::{Explanation, Moment, Topic};
use crate::follow::{Subject, moment as time};
use crate::status::{Anomaly, AnomalyKind, LossCause, StaleCause};

/// For this long, a loss is bigger news than requests that are failing.
const FRESH: Span = Span::from_secs(5);
/// Stale reads are only a footnote until there are so many, and they are one request in so many.
const OFTEN_STALE: (u64, u64) = (10, 25);

fn about(moment: &Moment, topic: Topic, anomaly: &Anomaly, pieces: [&str; 3]) -> Explanation {
    Explanation::new(topic, moment.part_of(anomaly.machine), pieces).following(Subject::of(anomaly))
}

pub(super) fn fresh_loss(moment: &Moment) -> Option<Explanation> {
    let is_fresh = |one: &Anomaly| {
        matches!(one.kind, AnomalyKind::Lost { .. }) && moment.status.now.since(one.at) < FRESH
    };
    loss(moment).filter(|_| moment.status.anomalies.iter().any(is_fresh))
}

pub(super) fn loss(moment: &Moment) -> Option<Explanation> {
    let losses = || {
        moment
            .status
            .anomalies
            .iter()
            .filter_map(|anomaly| match anomaly.kind {
                AnomalyKind::Lost { confirmed, cause } => Some((anomaly, confirmed, cause)),
                _ => None,
            })
    };
    // The first case on the machine that lost one last, which stays the same as more are lost.
    let machine = losses().next_back()?.0.machine;
    let (anomaly, confirmed, cause) = losses().find(|(anomaly, ..)| anomaly.machine == machine)?;
    let name = |node| &moment.machine(node).name;
    let why = match cause {
        LossCause::NotCopied {
            successor,
            crashed: true,
        } => format!(
            "{} crashed and {} took over without it",
            name(machine),
            name(successor)
        ),
        LossCause::NotCopied { successor, .. } => format!(
            "{} took over before {} had copied it",
            name(successor),
            name(machine)
        ),
        LossCause::SplitBrain { successor } => format!(
            "{} did not know that {} had replaced it",
            name(machine),
            name(successor)
        ),
        LossCause::DiskLost => format!("{} lost the only disk that had it", name(machine)),
    };
    let (request, totals) = (anomaly.request, &moment.status.totals);
    let noun = request.operation.label();
    let story = format!(
        "{noun} {} was confirmed at {}, but {why}, so ",
        request.id,
        time(confirmed)
    );
    let mut rest = match totals.lost_writes {
        0 | 1 => ".".to_owned(),
        count => format!(", along with {}.", counted(count - 1, "other", "others")),
    };
    match (totals.failed, moment.has_fresh_failures()) {
        (0, _) => {}
        (failed, false) => {
            rest += &format!(
                " Requests are succeeding again, after {} failed.",
                grouped(failed)
            )
        }
        (failed, _) => {
            rest += &format!(
                " So far {} failed.",
                counted(failed, "request has", "requests have")
            )
        }
    }
    let ghost = moment
        .status
        .anomalies
        .iter()
        .find(|one| matches!(one.kind, AnomalyKind::Ghost { .. }));
    rest.extend(
        ghost.map(|read| format!(" {} still had a copy of a lost write.", name(read.machine))),
    );
    Some(about(
        moment,
        Topic::LostWrites,
        anomaly,
        [
            &story,
            &format!("the {} is gone", noun.to_ascii_lowercase()),
            &rest,
        ],
    ))
}

pub(super) fn duplicates(moment: &Moment) -> Option<Explanation> {
    moment.status.anomalies.iter().find_map(|anomaly| {
        let AnomalyKind::Duplicate { first, .. } = anomaly.kind else { return None };
        let (id, first, again) = (anomaly.request.id, time(first), time(anomaly.at));
        let story = format!("Payment {id} was applied at {first} and arrived again at {again}. Nothing recognised the repeat, so ");
        let rest = match moment.status.totals.duplicate_writes {
            0 | 1 => ".",
            _ => ". It is not the only duplicate.",
        };
        Some(about(moment, Topic::Duplicates, anomaly, [&story, "the customer was charged twice", rest]))
    })
}

pub(super) fn stale_reads(moment: &Moment) -> Option<Explanation> {
    let count = moment.so_far(|second| second.stale);
    let is_often = count * OFTEN_STALE.1 >= moment.so_far(|second| second.requests);
    // Users notice when they miss their own writes, however rare that is.
    let is_noticed = 4 * moment.status.totals.own_writes_missed >= count;
    if count < OFTEN_STALE.0 || !(is_often || is_noticed) {
        return None;
    }
    moment.status.anomalies.iter().find_map(|anomaly| {
        let AnomalyKind::Stale {
            confirmed,
            own,
            cause,
            ..
        } = anomaly.kind
        else {
            return None;
        };
        let name = &moment.machine(anomaly.machine).name;
        let why = match cause {
            StaleCause::Cache => format!("{name} still held the old value"),
            StaleCause::SharedFetch => format!("{name} reused the answer to an earlier read"),
            StaleCause::Replica => format!("{name} had not copied the write yet"),
            StaleCause::OldPrimary => format!("{name} did not know that it had been replaced"),
            StaleCause::Queued => "the write was still in the queue".to_owned(),
            StaleCause::Overwritten => {
                "an older write had arrived late and replaced the newer one".to_owned()
            }
        };
        let write = if own {
            "the user's own write"
        } else {
            "a write"
        };
        let example = format!(
            ". For example, read {} missed {write} {} it was confirmed, because {why}.",
            anomaly.request.id,
            after(anomaly.request.began.since(confirmed))
        );
        Some(
            about(
                moment,
                Topic::StaleReads,
                anomaly,
                ["", "Some reads have been stale", &example],
            )
            .remarking(
                stale_sources(moment, Some(cause))
                    .map(|sources| format!(" Others came from {sources}.")),
            ),
        )
    })
}

/// Where the first and the latest stale reads came from, apart from a cause that has been `told`.
pub(super) fn stale_sources(moment: &Moment, told: Option<StaleCause>) -> Option<String> {
    let is_seen = |wanted| {
        let mut kinds = moment.status.anomalies.iter().map(|anomaly| anomaly.kind);
        kinds.any(|kind| matches!(kind, AnomalyKind::Stale { cause, .. } if cause == wanted))
    };
    let sources: Vec<_> = [
        (StaleCause::Cache, "old values in the cache"),
        (StaleCause::SharedFetch, "shared fetches"),
        (StaleCause::Replica, "replication lag"),
        (StaleCause::OldPrimary, "a replaced primary"),
        (StaleCause::Queued, "writes waiting in the queue"),
        (StaleCause::Overwritten, "writes applied out of order"),
    ]
    .into_iter()
    .filter(|(cause, _)| Some(*cause) != told && is_seen(*cause))
    .map(|(_, words)| words)
    .collect();
    (!sources.is_empty()).then(|| listed(sources, "and"))
}
