//! Findings about the data: lost writes, duplicate payments and stale reads.

use faultline_runtime::Scene;
use faultline_sim::Span;

use crate::Studio;
use crate::design::Kind;
use crate::message::RequestId;
use crate::moment::Moment;
use crate::status::{Anomaly, AnomalyKind, StaleCause};

/// How long after a loss of writes it still ranks above failing requests.
const RECENT_LOSS_WINDOW: Span = Span::from_secs(5);
/// Stale reads count as frequent when there are at least 10, and they are at least 1 request in 25.
const STALE_COUNT_MIN: u64 = 10;
const REQUESTS_PER_STALE_MAX: u64 = 25;

/// Confirmed writes that are gone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Loss {
    /// The part that lost `example`.
    pub part: usize,
    /// One of the lost writes.
    pub example: Anomaly,
    /// Whether any was lost in the last few seconds.
    pub is_fresh: bool,
    /// A read that has returned one of them, if any has.
    pub ghost: Option<Anomaly>,
}

/// Payments that were applied twice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Duplicates {
    /// The part that applied `example`.
    pub part: usize,
    /// The first of them.
    pub example: Anomaly,
}

/// Payments that were charged, although their clients were told that they had failed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Orphans {
    /// The provider that charged `example`.
    pub part: usize,
    /// The first of them.
    pub example: RequestId,
}

/// Reads that returned old values.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StaleReads {
    /// The part that answered `example`.
    pub part: usize,
    /// The first of them.
    pub example: Anomaly,
}

pub(super) fn loss(run: &Scene<Studio>, moment: &Moment) -> Option<Loss> {
    let audit = &run.system.audit;
    let losses = || {
        audit
            .findings
            .lost
            .iter_all()
            .filter(|anomaly| audit.is_lost(anomaly.request.id))
    };
    let latest = losses().next_back()?;
    // Use the first loss on the machine with the latest loss, so that the example stays the same as
    // more writes are lost there.
    let example = *losses().find(|anomaly| anomaly.machine == latest.machine)?;
    Some(Loss {
        part: moment.part_of(example.machine),
        example,
        is_fresh: moment.status.now.since(latest.at) < RECENT_LOSS_WINDOW,
        ghost: audit.findings.ghosts.iter().next().copied(),
    })
}

pub(super) fn duplicates(moment: &Moment) -> Option<Duplicates> {
    let anomalies = moment.status.anomalies.iter();
    // Prefer a duplicate charge at a provider to a duplicate record in a database.
    let example = *anomalies
        .filter(|anomaly| matches!(anomaly.kind, AnomalyKind::Duplicate { .. }))
        .min_by_key(|anomaly| moment.kind(moment.part_of(anomaly.machine)) != Kind::Outside)?;
    let part = moment.part_of(example.machine);
    (moment.status.totals.duplicate_writes > 0).then_some(Duplicates { part, example })
}

pub(super) fn stale_reads(moment: &Moment) -> Option<StaleReads> {
    let count = moment.so_far(|second| second.stale);
    let is_often = count * REQUESTS_PER_STALE_MAX >= moment.so_far(|second| second.requests);
    // Users notice when they miss their own writes. So report even infrequent stale reads if at
    // least a quarter of them are of that kind.
    let is_noticed = 4 * moment.status.totals.own_writes_missed >= count;
    let mut anomalies = moment.status.anomalies.iter();
    let example = *anomalies.find(|anomaly| matches!(anomaly.kind, AnomalyKind::Stale { .. }))?;
    let part = moment.part_of(example.machine);
    (count >= STALE_COUNT_MIN && (is_often || is_noticed)).then_some(StaleReads { part, example })
}

pub(super) fn stale_causes(moment: &Moment) -> Vec<StaleCause> {
    let anomalies = moment.status.anomalies.iter();
    let mut causes: Vec<_> = anomalies
        .filter_map(|anomaly| match anomaly.kind {
            AnomalyKind::Stale { cause, .. } => Some(cause),
            _ => None,
        })
        .collect();
    causes.sort_by_key(|cause| *cause as u8);
    causes.dedup();
    causes
}

pub(super) fn orphans(run: &Scene<Studio>) -> Option<Orphans> {
    let (payment, provider) = run.system.audit.findings.first_orphan?;
    Some(Orphans {
        part: run.config().part_of(provider),
        example: payment.id,
    })
}
