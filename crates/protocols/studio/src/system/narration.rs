//! Describes a run as text: its latest events, and the summary that the command line prints.

use std::ops::Range;

use faultline_runtime::Scene;
use faultline_runtime::journal::Journal;
use faultline_runtime::text::noun_for;
use faultline_sim::{EntryId, NodeId, Span, World};

use super::{Studio, metrics};
use crate::Machine;
use crate::audit::Findings;
use crate::event::Event;
use crate::explain::words::capitalised;
use crate::message::{Failure, Request};
use crate::plan::Plan;
use crate::status::{Anomaly, AnomalyKind, LossCause, Outcomes, StaleCause, Status, Totals};

#[derive(Clone, Default)]
pub(crate) struct Narrator {
    pub journal: Journal,
    /// The trace entries of each disruption, which the journal summarises in a single sentence.
    pub summarised: Vec<Range<EntryId>>,
    /// How many anomalies of each kind the narrator has seen.
    seen: [u64; 4],
}

impl Narrator {
    pub fn observe(
        &mut self,
        world: &World<Machine>,
        node: NodeId,
        event: &Event,
        findings: &Findings,
    ) {
        let plan = world.config();
        let now = world.now();
        match *event {
            Event::Notice(notice) => {
                let predicate = notice.predicate(|other| plan.name(other));
                self.journal.tell(
                    now,
                    capitalised(format!("{} {predicate}.", plan.name_in_sentence(node))),
                );
            }
            Event::Finished { request, answer } => match answer.outcome.failure() {
                Some(failure) => self.journal.sometimes(now, "failure", || {
                    format!(
                        "{} fails, because {} {}.",
                        request_name(request),
                        plan.name_in_sentence(answer.by),
                        failure_reason(failure)
                    )
                }),
                None => self.journal.routine(now, || {
                    format!(
                        "{} succeeds after {}.",
                        request_name(request),
                        milliseconds(now.since(request.began))
                    )
                }),
            },
            _ => {}
        }
        let topics = ["lost", "duplicate", "stale", "ghost"]
            .into_iter()
            .zip(findings.kinds());
        for ((topic, cases), seen) in topics.zip(&mut self.seen) {
            if std::mem::replace(seen, cases.count) < cases.count
                && let Some(latest) = cases.iter().next_back()
            {
                self.journal
                    .sometimes(now, topic, || describe(plan, latest));
            }
        }
    }
}

fn request_name(request: Request) -> String {
    format!("{} {}", request.operation.label(), request.id)
}

fn milliseconds(span: Span) -> String {
    format!("{:.0} ms", span.as_millis_f64())
}

fn failure_reason(failure: Failure) -> &'static str {
    match failure {
        Failure::TimedOut => "does not reply in time",
        Failure::Shed => "is full",
        Failure::Limited => "has reached its limit",
        Failure::BreakerOpen => "is open",
        Failure::CircuitOpen(_) => "has an open breaker",
        Failure::CallLimit(_) => "has too many calls in progress",
        Failure::PoolTimeout(_) => "has no free connection in its pool",
        Failure::NotPrimary => "is not the primary",
        Failure::Unavailable | Failure::Behind | Failure::Moved(_) => {
            "has no machine that can serve it"
        }
    }
}

fn describe(plan: &Plan, anomaly: &Anomaly) -> String {
    let request = request_name(anomaly.request);
    let machine = plan.name(anomaly.machine);
    match anomaly.kind {
        AnomalyKind::Lost { cause, .. } => {
            let why = match cause {
                LossCause::NotCopied { successor, .. } => {
                    format!("had not copied it to {}", plan.name(successor))
                }
                LossCause::SplitBrain { successor } => {
                    format!("accepted it after {} had taken over", plan.name(successor))
                }
                LossCause::Skipped => "missed an optional call".into(),
                LossCause::NotFlushed => "lost power before it had flushed it".into(),
                LossCause::DiskLost => "has lost its disk".into(),
            };
            format!("{request} was confirmed but is lost, because {machine} {why}.")
        }
        AnomalyKind::Duplicate { first, .. } => {
            format!(
                "{request} is taken again by {machine}, {} after the first time.",
                milliseconds(anomaly.at.since(first))
            )
        }
        AnomalyKind::Stale { missed, cause, .. } => {
            let why = match cause {
                StaleCause::Cache => format!("{machine} still holds an older value"),
                StaleCause::SharedFetch => {
                    format!("{machine} reuses the answer to an earlier read")
                }
                StaleCause::Replica => format!("{machine} has not copied it yet"),
                StaleCause::OldPrimary => format!("{machine} is no longer the primary"),
                StaleCause::Skipped => "the optional call to store it there failed".into(),
                StaleCause::Queued => "that is still in a queue".into(),
                StaleCause::Overwritten => "an older write has replaced it".into(),
                StaleCause::Missing => "the database had lost it for a time".into(),
            };
            format!("{request} misses write {}, because {why}.", missed.id)
        }
        AnomalyKind::Ghost { write } => format!(
            "{request} gets write {} from {machine}, although the database has lost it.",
            write.id
        ),
    }
}

/// The counts that are not zero, each after a comma and before its label.
fn nonzero_counts(counts: &[(u64, &str)]) -> String {
    let counts = counts.iter().filter(|(count, _)| *count > 0);
    let each: Vec<_> = counts
        .map(|(count, label)| format!(", {count} {label}"))
        .collect();
    each.concat()
}

fn requests(outcomes: &Outcomes) -> String {
    if outcomes.share(outcomes.on_time).is_none() {
        return "none has finished yet".into();
    }
    let rest = nonzero_counts(&[
        (outcomes.late, "answered late"),
        (outcomes.failed, "failed"),
        (outcomes.waiting, "still waiting"),
        (
            outcomes.unsent.round() as u64,
            "not sent because their users were waiting",
        ),
    ]);
    format!(
        "{} answered on time ({}){rest}",
        outcomes.on_time,
        outcomes.headline()
    )
}

fn latency(totals: &Totals, wait_p99: Span) -> String {
    let [median, p99, wait] = [totals.p50, totals.p99, wait_p99].map(milliseconds);
    match totals.succeeded {
        0 => "no request has succeeded".into(),
        _ if wait == p99 => format!("{median} at the median, {p99} at p99"),
        _ => format!(
            "{wait} at p99; for those that succeeded, {median} at the median and {p99} at p99"
        ),
    }
}

fn data(totals: &Totals, findings: &Findings) -> String {
    let confirmed = findings.confirmed_writes;
    let uncharged = totals.uncharged_payments;
    let misdirected = findings.misdirected_reads;
    let rest = nonzero_counts(&[
        (totals.recovered_writes, "lost and later recovered"),
        (totals.unsaved_writes, "only in memory"),
        (totals.pending_writes, "still queued"),
        (findings.unstored_writes, "sent to no store"),
        (
            findings.writes_without_store,
            "confirmed without an optional store",
        ),
        (
            uncharged,
            &format!(
                "{} confirmed but never charged",
                noun_for(uncharged, "payment")
            ),
        ),
        (
            totals.orphaned_charges,
            "charged although the payment failed",
        ),
        (
            misdirected,
            &format!(
                "{} that could not see a write to another store",
                noun_for(misdirected, "read")
            ),
        ),
    ]);
    format!(
        "{} lost, {} duplicated, {} stale{rest} (writes confirmed: {confirmed}, reads answered: {})",
        totals.lost_writes,
        totals.duplicate_writes,
        totals.stale_reads,
        totals.succeeded - confirmed
    )
}

/// The totals, a table of the parts, and the first anomaly of each kind.
pub(super) fn summary(run: &Scene<Studio>) -> String {
    let plan = run.config();
    let Status {
        totals,
        parts,
        anomalies,
        ..
    } = Status::of(run);
    let Studio { meters, audit, .. } = &run.system;
    let mut lines = vec![
        format!(
            "Requests: {}{}",
            requests(&totals.outcomes),
            nonzero_counts(&[(totals.degraded, "answered without an optional call")])
        ),
        format!("Latency:  {}", latency(&totals, meters.wait_p99(run.now()))),
        format!("Data:     {}", data(&totals, &audit.findings)),
        format!("Cost:     ${} a month", totals.cost_usd),
        String::new(),
    ];
    let row = |[up, requests, shed, busy, hits, name]: [String; 6]| {
        format!("{up:>7} {requests:>9} {shed:>8} {busy:>5} {hits:>5}  {name}")
    };
    let percent =
        |share: Option<f64>| share.map_or("-".into(), |share| format!("{:.0}%", 100.0 * share));
    lines.push(row(
        ["up", "requests", "rejected", "busy", "hits", "part"].map(String::from)
    ));
    for (index, part) in parts.iter().enumerate() {
        let nodes = plan.parts[index].nodes();
        let counts = meters.total(nodes.clone(), run.now());
        let nodes = nodes.filter(|node| run.system.is_in_service(*node));
        lines.push(row([
            format!(
                "{}/{}",
                nodes.clone().filter(|node| run.is_up(*node)).count(),
                nodes.count()
            ),
            counts.requests.to_string(),
            counts.shed.to_string(),
            percent(
                part.load
                    .utilisation
                    .map(|_| metrics::utilisation(run, index)),
            ),
            percent(counts.hit_rate()),
            plan.design.parts[index].label(),
        ]));
    }
    lines.push(String::new());
    for anomaly in anomalies.iter().filter(|anomaly| anomaly.index == 0) {
        let recovery_note = match anomaly.kind {
            AnomalyKind::Lost { .. } if !audit.is_lost(anomaly.request.id) => {
                " It comes back later."
            }
            _ => "",
        };
        lines.push(format!(
            "{:8.3} s  {}{recovery_note}",
            anomaly.at.as_secs_f64(),
            describe(plan, anomaly)
        ));
    }
    format!("{}\n", lines.join("\n").trim_end())
}
