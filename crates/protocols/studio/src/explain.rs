//! Writes the one sentence that says what matters most in a run at the cursor.
//!
//! The sentence describes the first finding of a [`Diagnosis`], names any open breaker, and counts
//! the faults that the finding leaves out. Harm to the data and a total outage are mentioned even
//! when another finding comes first.
//!
//! The sentence quotes rounded rates from whole seconds, so that it can be read during playback. A
//! count is always the total at the cursor, and counts that never stop rising are left to the
//! results.

mod cascade;
mod data;
mod draft;
mod faults;
mod health;
mod hindsight;
mod load;
pub(crate) mod memory;
mod names;
mod shards;
mod traffic;
pub(crate) mod words;

use std::ops::Range;

use faultline_runtime::Lab;

use crate::design::Design;

use draft::{Draft, Extent};
pub use hindsight::{cause_of, in_hindsight};
use names::Names;
pub use words::part_name;

use crate::Studio;
use crate::diagnosis::{
    Cascade, Degraded, Diagnosis, Finding, Guard, Health, OtherShards, Symptom, Traffic,
};
use crate::follow::{Category, Subject};

/// A sentence about a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// The sentence, as plain text.
    pub text: String,
    /// The byte range of the key phrase within `text`.
    pub highlight: Range<usize>,
    /// The part that the sentence blames, if any.
    pub part: Option<usize>,
    /// A request that illustrates the sentence.
    pub follow: Option<Subject>,
    /// The label of the button that follows that request.
    pub follow_label: &'static str,
    /// The sentence's topic, which stays the same while only its figures change.
    pub topic: Topic,
}

/// The topic of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// There is nothing to measure.
    Quiet,
    /// Requests succeed.
    Healthy,
    /// A part or a machine cannot answer.
    Outage,
    /// The design carries on despite a fault.
    Survived,
    /// A part has more work than it can do.
    Overload,
    /// Retries keep a part overloaded.
    RetryStorm,
    /// A service's workers are used up waiting for a dependency.
    Cascade,
    /// Fan-out makes rare slow calls common.
    Tail,
    /// Work arrives faster than it is finished, but none is rejected.
    Backlog,
    /// A rate limiter or a circuit breaker rejects requests.
    Rejection,
    /// Requests time out or fail for another reason.
    Failures,
    /// Keys are moving to a new shard.
    Resharding,
    /// Confirmed writes are gone.
    LostWrites,
    /// Confirmed writes are on no disk, but may yet reach one.
    UnsavedWrites,
    /// Payments were applied twice.
    Duplicates,
    /// Payments that failed were charged.
    OrphanedCharges,
    /// Reads returned old values.
    StaleReads,
    /// The run has reached its memory limit.
    Stopped,
}

/// Explains a run of the studio at its cursor.
pub fn explain(lab: &Lab) -> Explanation {
    let run = lab.scene::<Studio>();
    of(run.system.design(), &Diagnosis::of(run))
}

fn of(design: &Design, diagnosis: &Diagnosis) -> Explanation {
    if let Some(exhaustion) = diagnosis.exhaustion {
        return Explanation::new(&memory::exhausted(design, exhaustion), None, None);
    }
    let names = Names(design);
    let health = &diagnosis.health;
    let finding = diagnosis.findings.first();
    let draft = match finding {
        Some(finding) => describe_finding(names, finding, health),
        None if health.traffic == Traffic::Answered && health.totals.unsaved_writes > 0 => {
            data::unsaved()
        }
        None => health::summary(names, health),
    };
    let overall = health::overall(health, draft.extent);
    let after_finding = draft.end();
    let mut breakers = diagnosis.open_breakers.clone();
    breakers.retain(|breaker| match finding {
        Some(Finding::Rejection(found)) => found.part != *breaker,
        Some(Finding::Unavailable(found)) => found.others != Some(OtherShards::Rejected(*breaker)),
        _ => true,
    });
    let draft = draft.then(faults::open_breakers(names, &breakers));
    let mut circuits = diagnosis.open_circuits.clone();
    if let Some(
        Finding::Cascade(Cascade {
            from,
            to,
            symptom: Symptom::Guarded(Guard::Breaker, _),
            ..
        })
        | Finding::Degraded(Degraded {
            from,
            to,
            guard: Some(Guard::Breaker),
            ..
        }),
    ) = finding
    {
        circuits.retain(|ends| *ends != (*from, *to));
    }
    let draft = draft
        .detail(faults::open_circuits(names, &circuits))
        .detail(diagnosis.scaler.map(|found| load::scaler(names, found)));
    let mentioned = finding.map(Finding::faults).unwrap_or_default();
    let mut draft = faults::add_unmentioned(names, draft, &diagnosis.faults, &mentioned);
    if let Some(overall) = overall {
        draft = draft.warning_at(after_finding, &overall);
    }
    let harms = data::unmentioned_harms(names, diagnosis, draft.topic);
    let misdirection = diagnosis
        .misdirection
        .map(|found| data::misdirection(names, found));
    let cache = traffic::unmentioned_cache_timeouts(names, &diagnosis.findings);
    let warnings = (harms.into_iter())
        .chain(misdirection.as_deref())
        .chain(cache.as_deref());
    Explanation::new(
        &warnings.fold(draft, Draft::warning),
        finding.and_then(Finding::part),
        evidence(finding, health),
    )
}

fn describe_finding(names: Names, finding: &Finding, health: &Health) -> Draft {
    match finding {
        Finding::Outage(found) => faults::outage(names, found),
        Finding::Unavailable(found) => shards::unavailable(names, found),
        Finding::DeadInstance(found) => faults::dead_instance(names, found),
        Finding::Overload(found) => load::overload(names, found, health),
        Finding::Cascade(found) => cascade::cascade(names, found, health),
        Finding::Degraded(found) => cascade::degraded(names, found, health),
        Finding::Stragglers(found) => cascade::stragglers(names, found, health),
        Finding::Orphans(found) => data::orphans(names, found, health),
        Finding::Backlog(found) => load::backlog(names, found, health),
        Finding::CacheDown(found) => faults::cache_down(names, found, health),
        Finding::CacheTimeouts(found) => traffic::cache_timeouts(names, found, health),
        Finding::Rejection(found) => traffic::rejection(names, found),
        Finding::Timeouts(found) => traffic::timeouts(names, found),
        Finding::Late(found) => traffic::late(names, found, health),
        Finding::Failures(share) => traffic::failures(*share),
        Finding::Survival(found) => faults::survival(names, found, health),
        Finding::Resharding(to) => shards::resharding(names, to, health.second.succeeded > 0),
        Finding::Loss(found) => data::loss(names, found, health),
        Finding::Duplicates(found) => data::anomaly(names, &found.example, health),
        Finding::StaleReads(found) => data::anomaly(names, &found.example, health),
    }
}

/// A request that illustrates a finding.
fn evidence(finding: Option<&Finding>, health: &Health) -> Option<Subject> {
    match (finding, health.totals.outcomes.longest_wait) {
        (Some(Finding::Loss(found)), _) => Some(Subject::of(&found.example)),
        (Some(Finding::Duplicates(found)), _) => Some(Subject::of(&found.example)),
        (Some(Finding::StaleReads(found)), _) => Some(Subject::of(&found.example)),
        (Some(Finding::Orphans(found)), _) => Some(Subject::Request(found.example)),
        (Some(Finding::Stragglers(_)), _) => Some(Subject::SLOW),
        (Some(_), _) if health.failing > 0.0 => Some(Subject::FAILED),
        (_, Some((_, oldest))) if health.has_overdue => Some(Subject::Request(oldest)),
        (Some(Finding::Late(_)), _) if health.totals.succeeded > 0 => Some(Subject::SLOW),
        _ => (health.totals.succeeded > 0).then_some(Subject::TYPICAL),
    }
}

impl Explanation {
    fn new(draft: &Draft, part: Option<usize>, follow: Option<Subject>) -> Self {
        let (text, highlight) = draft.finish();
        Self {
            text,
            highlight,
            part,
            follow,
            follow_label: match follow {
                _ if draft.topic == Topic::OrphanedCharges => "Follow this payment",
                Some(Subject::Case(Category::Lost, _)) => "Follow this write",
                Some(Subject::Case(Category::Duplicate, _)) => "Follow this payment",
                Some(Subject::Case(Category::Stale, _)) => "Follow this read",
                Some(Subject::Case(Category::Failed, _)) => "Follow a failure",
                _ => "Follow a request",
            },
            topic: draft.topic,
        }
    }

    /// The text before the key phrase, the phrase, and the text after it.
    pub fn pieces(&self) -> [&str; 3] {
        let Range { start, end } = self.highlight;
        [
            &self.text[..start],
            &self.text[start..end],
            &self.text[end..],
        ]
    }
}
