//! Describes lost writes, duplicate payments and stale reads.

use faultline_runtime::text::{counted, grouped, listed};

use super::health::failures_so_far;
use super::words::{after, capitalised};
use super::{Draft, Names, Topic};
use crate::design::Kind;
use crate::diagnosis::{Diagnosis, Finding, Health, Loss, Orphans, Traffic};
use crate::follow::moment as time;
use crate::status::{Anomaly, AnomalyKind, LossCause, Misdirection, StaleCause};

const UNSAVED_WRITES_TEXT: &str = "Some confirmed writes are only in memory";

/// The cause of an anomaly, as a clause in the past tense that follows a mention of the write.
pub(super) fn cause(names: Names, anomaly: &Anomaly) -> String {
    let name = names.machine(anomaly.machine);
    match anomaly.kind {
        AnomalyKind::Lost { cause, .. } => match cause {
            LossCause::NotCopied {
                successor,
                crashed: true,
            } => {
                format!(
                    "{name} crashed and {} took over without it",
                    names.machine(successor)
                )
            }
            LossCause::NotCopied { successor, .. } => {
                format!(
                    "{} took over before {name} had copied it",
                    names.machine(successor)
                )
            }
            LossCause::SplitBrain { successor } => {
                format!(
                    "{name} did not know that {} had replaced it",
                    names.machine(successor)
                )
            }
            LossCause::Skipped => format!("an optional call to {name} failed"),
            LossCause::NotFlushed => format!("{name} lost power before it had flushed"),
            LossCause::DiskLost => format!("{name} lost its disk, and nothing restored it"),
        },
        AnomalyKind::Stale { cause, .. } => match cause {
            StaleCause::Cache => format!("{name} still held the old value"),
            StaleCause::SharedFetch => format!("{name} reused the answer to an earlier read"),
            StaleCause::Replica => format!("{name} had not copied the write yet"),
            StaleCause::OldPrimary => format!("{name} did not know that it had been replaced"),
            StaleCause::Skipped => "the optional call to store the write had failed".to_owned(),
            StaleCause::Queued => "the write was still in the queue".to_owned(),
            StaleCause::Missing => "the database had lost the write for a time".to_owned(),
            StaleCause::Overwritten => {
                "an older write had arrived late and replaced the newer one".to_owned()
            }
        },
        AnomalyKind::Duplicate { .. } if names.kind(anomaly.machine) == Kind::Outside => {
            format!("{name} had no idempotency key to recognise the repeat by")
        }
        AnomalyKind::Duplicate { .. } => format!("{name} did not recognise the repeat"),
        AnomalyKind::Ghost { .. } => format!("{name} still had a copy of a lost write"),
    }
}

pub(super) fn anomaly(names: Names, example: &Anomaly, health: &Health) -> Draft {
    let noun = example.request.operation.label();
    let id = example.request.id;
    let why = cause(names, example);
    match example.kind {
        AnomalyKind::Lost { confirmed, .. } => {
            let narrative = format!(
                "{noun} {id} was confirmed at {}, but {why}, so ",
                time(confirmed)
            );
            let rest = match health.totals.lost_writes {
                0 | 1 => ".".to_owned(),
                count => format!(", along with {}.", counted(count - 1, "other", "others")),
            };
            let effect = format!("the {} is gone", noun.to_ascii_lowercase());
            Draft::new(Topic::LostWrites, [&narrative, &effect, &rest])
        }
        AnomalyKind::Duplicate { first, .. } => {
            let first = time(first);
            let again = time(example.at);
            let why = capitalised(why);
            // If the design has a provider, that charges the customer. A duplicate in a database is
            // then only a second record, and not a second charge.
            let is_record = names.kind(example.machine) != Kind::Outside
                && names.0.parts_of(Kind::Outside).next().is_some();
            let effect = if is_record {
                "the payment was recorded twice"
            } else {
                "the customer was charged twice"
            };
            let narrative =
                format!("{noun} {id} was applied at {first} and again at {again}. {why}, so ");
            let others = (health.totals.duplicate_writes > 1)
                .then(|| "It is not the only duplicate".to_owned());
            Draft::new(Topic::Duplicates, [&narrative, effect, "."]).detail(others)
        }
        AnomalyKind::Stale {
            confirmed,
            own,
            cause,
            ..
        } => {
            let write = if own {
                "the user's own write"
            } else {
                "a write"
            };
            let when = after(example.request.began.since(confirmed));
            let narrative = format!(
                ". For example, read {id} missed {write} {when} it was confirmed, because {why}."
            );
            Draft::new(
                Topic::StaleReads,
                ["", "Some reads have been stale", &narrative],
            )
            .aside(
                stale_sources(health, Some(cause))
                    .map(|sources| format!("Others came from {sources}")),
            )
        }
        AnomalyKind::Ghost { .. } => Draft::new(Topic::LostWrites, ["", &why, "."]),
    }
}

pub(super) fn loss(names: Names, loss: &Loss, health: &Health) -> Draft {
    let requests = match health.totals.failed {
        0 if !health.has_overdue => None,
        failed if health.traffic == Traffic::Answered => Some(format!(
            "Requests are succeeding again, after {} failed",
            grouped(failed)
        )),
        _ => Some(failures_so_far(health)),
    };
    anomaly(names, &loss.example, health)
        .detail(requests)
        .detail(loss.ghost.map(|read| cause(names, &read)))
}

pub(super) fn orphans(names: Names, found: &Orphans, health: &Health) -> Draft {
    let narrative = format!(
        "The customer was told that payment {} had failed, but ",
        found.example
    );
    let effect = format!("{} charged it all the same", names.part(found.part));
    let rest = match health.totals.orphaned_charges {
        0 | 1 => ".".to_owned(),
        count => format!(". There are {} such orphaned charges.", grouped(count)),
    };
    Draft::new(Topic::OrphanedCharges, [&narrative, &effect, &rest])
        .detail(Some(failures_so_far(health)))
}

pub(super) fn unsaved() -> Draft {
    let rest = ". The last disk that held them was lost, and they have yet to reach another.";
    Draft::new(Topic::UnsavedWrites, ["", UNSAVED_WRITES_TEXT, rest])
}

pub(super) fn misdirection(names: Names, found: Misdirection) -> String {
    let written_to = names.part(found.written_to);
    match found.read_from.map(|part| names.part(part)) {
        Some(store) => format!("Reads from {store} miss writes that go to {written_to} instead"),
        None => format!("Reads that reach no database miss the writes to {written_to}"),
    }
}

/// Whether the duplicates are at a provider whose callers retry without passing on the key.
fn are_charges_retried(names: Names, diagnosis: &Diagnosis) -> bool {
    let design = names.0;
    diagnosis.findings.iter().any(|finding| match finding {
        Finding::Duplicates(found) if design.parts[found.part].kind == Kind::Outside => design
            .incoming(found.part)
            .map(|call| design.link(call))
            .all(|link| link.retries > 0 && !link.pass_key),
        _ => false,
    })
}

/// The harm to the data that a sentence on this topic would leave out, worst first.
pub(super) fn unmentioned_harms(
    names: Names,
    diagnosis: &Diagnosis,
    topic: Topic,
) -> Vec<&'static str> {
    let totals = &diagnosis.health.totals;
    let mut harms = Vec::new();
    if topic != Topic::LostWrites {
        harms.extend(match (totals.lost_writes, totals.recovered_writes) {
            (0, 0) => None,
            (0, 1) => Some("A confirmed write was lost for a time"),
            (0, _) => Some("Confirmed writes were lost for a time"),
            (1, _) => Some("A confirmed write has been lost"),
            _ => Some("Confirmed writes have been lost"),
        });
    }
    if diagnosis.unstored_writes > 0 {
        harms.push("Some confirmed writes are not sent to any store");
    }
    if topic != Topic::Duplicates && totals.duplicate_writes > 0 {
        harms.push(
            match (
                totals.duplicate_writes,
                are_charges_retried(names, diagnosis),
            ) {
                (_, true) if totals.duplicate_charges == 1 => {
                    "A repeated call without an idempotency key charged a customer twice"
                }
                (_, true) => {
                    "Repeated calls without an idempotency key have charged customers twice"
                }
                (1, false) => "A payment has been duplicated",
                (_, false) => "Payments have been duplicated",
            },
        );
    }
    if topic != Topic::OrphanedCharges && totals.orphaned_charges > 0 {
        harms.push(match totals.orphaned_charges {
            1 => "A failed payment was still charged",
            _ => "Failed payments were still charged",
        });
    }
    harms.extend(match totals.uncharged_payments {
        0 => None,
        1 => Some("A confirmed payment has not been charged"),
        _ => Some("Confirmed payments have not been charged"),
    });
    if topic != Topic::LostWrites && totals.skipped_writes > totals.uncharged_payments {
        harms.push(match totals.skipped_writes {
            1 => "A confirmed write skipped an optional call",
            _ => "Confirmed writes skipped an optional call",
        });
    }
    let mut other_findings = diagnosis.findings.iter().skip(1);
    if topic == Topic::Survived
        && other_findings.any(|finding| matches!(finding, Finding::Degraded(_)))
    {
        harms.push("Some optional calls are failing");
    }
    if topic != Topic::UnsavedWrites && totals.unsaved_writes > 0 {
        harms.push(UNSAVED_WRITES_TEXT);
    }
    // Stale reads matter less than an outage, but are still mentioned when the main topic is good
    // or minor news.
    let is_stale = |finding: &Finding| matches!(finding, Finding::StaleReads(_));
    if matches!(
        topic,
        Topic::Survived | Topic::Resharding | Topic::Tail | Topic::OrphanedCharges
    ) && diagnosis.findings.iter().any(is_stale)
    {
        harms.push("Some reads have been stale");
    }
    harms
}

/// The sources of stale reads, apart from the cause that has been `mentioned`.
pub(super) fn stale_sources(health: &Health, mentioned: Option<StaleCause>) -> Option<String> {
    let describe = |cause: &StaleCause| match cause {
        StaleCause::Cache => "old values in the cache",
        StaleCause::SharedFetch => "shared fetches",
        StaleCause::Replica => "replication lag",
        StaleCause::OldPrimary => "a replaced primary",
        StaleCause::Skipped => "optional writes that failed",
        StaleCause::Queued => "writes waiting in the queue",
        StaleCause::Overwritten => "writes applied out of order",
        StaleCause::Missing => "writes that were lost for a time",
    };
    let causes = health
        .stale_causes
        .iter()
        .filter(|cause| Some(**cause) != mentioned);
    let sources: Vec<_> = causes.map(describe).collect();
    (!sources.is_empty()).then(|| listed(sources, "and"))
}
