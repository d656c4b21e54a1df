//! The diagnosis of a run at its cursor, as data.
//!
//! The sentence beneath the picture, *Follow a request* and a brief's verdict all describe this one
//! diagnosis. A finding carries its own evidence, and [`explain`](crate::explain) sees nothing else
//! of the run, so it cannot claim what was not measured. Rates and shares cover the last whole
//! second.

mod caches;
mod cascade;
mod culprit;
mod data;
mod faults;
mod health;
mod load;
mod machines;
mod pools;
mod queues;
mod scaling;
mod shards;
mod trace;
mod traffic;

use faultline_runtime::Scene;

pub use caches::CacheTimeouts;
pub use cascade::{Cascade, Degraded, Guard, Root, RootProblem, Starvation, Stragglers, Symptom};
pub(crate) use culprit::culprit;
pub use culprit::highlighted;
pub use data::{Duplicates, Loss, Orphans, StaleReads};
pub use faults::{ActiveFault, Condition, Unresponsive};
pub use health::{Busiest, Health, Tail, Traffic};
pub use load::{Overload, OverloadCause, Storm};
pub use machines::{CacheDown, DeadInstance, Impact, Outage, Routing, Survival, Workaround};
pub use pools::Pool;
pub use queues::{Backlog, BacklogCause, Blockage};
pub use scaling::AutoscalerState;
pub use shards::{OtherShards, Primary, Reads, RequestOutcome, Unavailable};
pub use traffic::{BucketDelay, Hindrance, Late, Neighbours, Rejection, Rule, Timeouts};

use crate::Studio;
use crate::moment::Moment;
use crate::status::{Exhaustion, Misdirection};

/// Everything that is known to be wrong at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagnosis {
    /// The findings in order of importance, with a cause before its symptoms.
    pub findings: Vec<Finding>,
    /// The cause of failures that are too few to be among the findings.
    pub rare_failures: Option<Finding>,
    /// The faults that are in effect, whether or not they do any harm.
    pub faults: Vec<ActiveFault>,
    /// The circuit breakers that are open, callers first.
    pub open_breakers: Vec<usize>,
    /// The two ends of each connection on which a caller's own breaker is open.
    pub open_circuits: Vec<(usize, usize)>,
    /// An autoscaled service that bears on the first finding, and what its autoscaler is doing.
    pub scaler: Option<(usize, AutoscalerState)>,
    /// Whether the first finding is a minor one, such as failing optional calls or stale reads. No
    /// part is then named as the culprit.
    is_minor: bool,
    /// How the clients are faring.
    pub health: Health,
    /// Confirmed writes for which no call led to a store, although the design has a database.
    pub unstored_writes: u64,
    /// The first read that could not see a write, because that had gone to another store.
    pub misdirection: Option<Misdirection>,
    /// Why the run has ended, if it has reached its memory limit. There are then no findings.
    pub exhaustion: Option<Exhaustion>,
}

/// One thing that is wrong, or that the design is coping with. Parts and connections are indices
/// into the design.
#[derive(Clone, Debug, PartialEq)]
pub enum Finding {
    /// None of a part's machines can answer.
    Outage(Outage),
    /// A database cannot confirm writes.
    Unavailable(Unavailable),
    /// An instance that cannot answer is still being sent requests.
    DeadInstance(DeadInstance),
    /// A part has more work than it can do.
    Overload(Overload),
    /// A caller suffers because of a part behind it.
    Cascade(Cascade),
    /// Requests go on without an optional call.
    Degraded(Degraded),
    /// Requests that fan out often meet a slow call.
    Stragglers(Stragglers),
    /// Writes wait in a queue.
    Backlog(Backlog),
    /// Some or all of a cache's nodes cannot answer.
    CacheDown(CacheDown),
    /// A cache is running, but calls to it time out.
    CacheTimeouts(CacheTimeouts),
    /// A rate limiter or a circuit breaker rejects requests.
    Rejection(Rejection),
    /// Calls on a connection time out.
    Timeouts(Timeouts),
    /// Requests miss their deadline.
    Late(Late),
    /// This share of requests failed, for no reason that still holds.
    Failures(f64),
    /// The design has worked around a fault.
    Survival(Survival),
    /// Keys are moving to these shards.
    Resharding(Vec<usize>),
    /// Confirmed writes are gone.
    Loss(Loss),
    /// Payments were applied twice.
    Duplicates(Duplicates),
    /// Payments were charged, although their clients were told that they had failed.
    Orphans(Orphans),
    /// Reads often return old values.
    StaleReads(StaleReads),
}

/// When at least this share of requests fail, the failures rank above an old anomaly.
const HIGH_FAILURE_SHARE: f64 = 0.1;
/// Below this share, failures are left out of the findings.
const MIN_FAILURE_SHARE: f64 = 0.01;

impl Diagnosis {
    /// Diagnoses a run at its cursor.
    pub fn of(run: &Scene<Studio>) -> Self {
        let moment = &Moment::of(run);
        let health = Health::of(moment);
        let mut loss = data::loss(run, moment);
        let mut failures = traffic::failures(run, moment);
        let mut findings = machines::outages(run, moment);
        findings.extend(loss.take_if(|loss| loss.is_fresh).map(Finding::Loss));
        findings.extend(shards::unconfirmed(run, moment).map(Finding::Unavailable));
        findings.extend(machines::dead_instances(run, moment).map(Finding::DeadInstance));
        let overloads = load::overloads(moment).map(Finding::Overload).collect();
        let mut optional = Vec::new();
        let mut keep_required = |mut found: Vec<Finding>| {
            let is_optional = |finding: &mut Finding| {
                !matches!(finding, Finding::Loss(_))
                    && finding.part().is_some_and(|part| moment.is_optional(part))
            };
            optional.extend(found.extract_if(.., is_optional));
            found
        };
        let mut findings = keep_required(findings);
        let mut overloads = keep_required(overloads);
        add_cascade(&mut findings, cascade::starved(run, moment));
        add_cascade(&mut overloads, cascade::guarded(run, moment));
        findings.extend(overloads);
        findings.extend(queues::backlogs(run, moment).map(Finding::Backlog));
        findings.extend(failures.take_if(|found| {
            moment.failing() >= HIGH_FAILURE_SHARE && !matches!(found, Finding::Failures(_))
        }));
        findings.extend(machines::caches_down(moment).map(Finding::CacheDown));
        let late = traffic::late(run, moment);
        let mut stragglers = cascade::stragglers(run, moment).map(Finding::Stragglers);
        findings.extend(
            stragglers.take_if(|_| matches!(late, Some(Finding::Late(Late { cause: None, .. })))),
        );
        findings.extend(late);
        findings.extend(loss.map(Finding::Loss));
        findings.extend(data::duplicates(moment).map(Finding::Duplicates));
        findings.extend(machines::client_outages(moment).map(Finding::Outage));
        findings.extend(keep_required(
            machines::survivals(moment).map(Finding::Survival).collect(),
        ));
        findings.extend(failures.take_if(|_| moment.failing() >= MIN_FAILURE_SHARE));
        let is_minor = findings.is_empty();
        findings.extend(cascade::degraded(run, moment).map(Finding::Degraded));
        findings.extend(optional);
        findings.extend(caches::timeouts(run, moment).map(Finding::CacheTimeouts));
        findings.extend(data::orphans(run).map(Finding::Orphans));
        findings.extend(stragglers);
        findings.extend(shards::joining(moment).map(Finding::Resharding));
        findings.extend(data::stale_reads(moment).map(Finding::StaleReads));
        let exhaustion = run.system.memory.exhaustion();
        if exhaustion.is_some() {
            // After the memory limit has stopped the run, any findings would blame the design for
            // the stop itself.
            findings = Vec::new();
            failures = None;
        }
        let parts = moment.order.iter().copied();
        let flows = moment.status.connections.iter().enumerate();
        Self {
            scaler: scaling::of(moment, findings.first()),
            open_circuits: flows
                .filter(|(_, flow)| flow.open_breakers > 0)
                .map(|(index, _)| moment.ends(index))
                .collect(),
            is_minor,
            findings,
            rare_failures: failures,
            unstored_writes: run.system.audit.findings.unstored_writes,
            misdirection: run.system.audit.findings.first_misdirection,
            exhaustion,
            faults: faults::active(run, moment),
            open_breakers: parts.filter(|part| moment.is_open(*part)).collect(),
            health,
        }
    }

    /// The part that the first finding blames, unless the design is coping with it.
    pub fn culprit(&self) -> Option<usize> {
        match self.findings.first().filter(|_| !self.is_minor)? {
            Finding::Backlog(Backlog { rejected: None, .. })
            | Finding::Timeouts(Timeouts {
                cause: Some(Hindrance::Returned(_)),
                ..
            })
            | Finding::CacheDown(_)
            | Finding::Survival(_)
            | Finding::Stragglers(_) => None,
            finding => finding.part(),
        }
    }

    /// The findings that can make a request fail or wait, as opposed to those about the data.
    pub fn obstacles(&self) -> impl Iterator<Item = &Finding> {
        self.findings
            .iter()
            .chain(&self.rare_failures)
            .filter(|finding| finding.is_obstacle())
    }
}

/// Inserts a cascade before any other obstacle at its root part, because a cascade names both the
/// root and the harm.
fn add_cascade(findings: &mut Vec<Finding>, cascade: Option<Cascade>) {
    if let Some(cascade) = cascade {
        let index = findings
            .iter()
            .position(|finding| finding.is_obstacle() && finding.part() == Some(cascade.root.part))
            .filter(|_| cascade.undersized.is_none());
        findings.insert(index.unwrap_or(findings.len()), Finding::Cascade(cascade));
    }
}

impl Finding {
    fn is_obstacle(&self) -> bool {
        match self {
            Self::Outage(outage) => outage.impact != Impact::NoRequests,
            Self::Survival(_)
            | Self::Degraded(_)
            | Self::CacheTimeouts(_)
            | Self::Resharding(_)
            | Self::Loss(_)
            | Self::Duplicates(_)
            | Self::Orphans(_)
            | Self::StaleReads(_) => false,
            _ => true,
        }
    }

    /// The part that the finding blames, if any.
    // Inlined into a loop, Rust 1.95 can read a backlog's field before it has checked the variant,
    // at an offset taken from another variant's data, and crash (see rust-lang/rust#159035).
    #[inline(never)]
    pub fn part(&self) -> Option<usize> {
        match self {
            Self::Outage(Outage { machines, .. })
            | Self::DeadInstance(DeadInstance { machines, .. })
            | Self::CacheDown(CacheDown { machines, .. })
            | Self::Survival(Survival { machines, .. }) => Some(machines.part),
            Self::Cascade(found) => found.undersized.or(Some(found.root.part)),
            Self::Degraded(found) => Some(found.root.part),
            Self::CacheTimeouts(found) => Some(found.calls.to),
            Self::Unavailable(Unavailable { part, .. })
            | Self::Stragglers(Stragglers { part, .. })
            | Self::Orphans(Orphans { part, .. })
            | Self::Overload(Overload { part, .. })
            | Self::Rejection(Rejection { part, .. })
            | Self::Timeouts(Timeouts { to: part, .. })
            | Self::Loss(Loss { part, .. })
            | Self::Duplicates(Duplicates { part, .. })
            | Self::StaleReads(StaleReads { part, .. }) => Some(*part),
            Self::Backlog(backlog) if backlog.rejected.is_some() => Some(backlog.consumer),
            Self::Backlog(backlog) => Some(backlog.queue),
            Self::Late(late) => late.cause.map(|(_, to, _)| to),
            Self::Resharding(shards) => shards.first().copied(),
            Self::Failures(_) => None,
        }
    }
}
