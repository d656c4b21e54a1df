//! A finding names only what happened in the run.

use faultline_sim::NodeId;
use faultline_studio::Studio;
use faultline_studio::design::Kind;
use faultline_studio::diagnosis::{
    ActiveFault, Busiest, Diagnosis, Finding, Guard, OverloadCause, Symptom, Workaround,
};
use faultline_studio::event::{Event, Notice};
use faultline_studio::message::{Failure, Outcome, RequestId};
use faultline_studio::status::{Anomaly, AnomalyKind, LossCause, StaleCause, Status};

use super::generator::{self, Balancers};
use super::limits::{named_pool, tighten};
use super::record::Record;
use super::{design_from_routes, sweep};
use crate::parts::status;

/// Queries about the run so far.
impl Record {
    fn part_of(&self, node: NodeId) -> usize {
        self.lab.scene::<Studio>().system.part_of(node)
    }

    fn has_failed_over(&self, database: usize) -> bool {
        self.any(|part, event| {
            part == database && matches!(event, Event::Notice(Notice::Promoted(_)))
        })
    }

    fn has_rejected(&self, rejecter: usize) -> bool {
        self.any(|part, event| {
            matches!(event, Event::Replied { answer, .. } if part == rejecter
                && self.part_of(answer.by) == part
                && answer.outcome.failure().is_some())
        })
    }

    fn has_stored(&self, write: RequestId, store: usize) -> bool {
        self.any(|part, event| {
            part == store && matches!(event, Event::Stored { id, .. } if id == write)
        })
    }

    fn has_event_on_connection(
        &self,
        from: usize,
        to: usize,
        connection_of: fn(Event) -> Option<u16>,
    ) -> bool {
        let call = self.design().connection(from, to);
        call.is_some() && self.any(|_, event| connection_of(event).map(usize::from) == call)
    }

    fn has_injected(&self, fault: ActiveFault) -> bool {
        let name = |node: NodeId| self.lab.scene::<Studio>().name(node);
        let slowing = |part: usize| format!("slow-part {} ", self.design().parts[part].id());
        let command = match fault {
            ActiveFault::Crash(node) => format!("crash {}", name(node)),
            ActiveFault::Pause(node) => format!("pause {}", name(node)),
            ActiveFault::Slow(node) => slowing(self.part_of(node)),
            ActiveFault::AllSlow(part) => slowing(part),
            ActiveFault::Partition => "partition".to_owned(),
            _ => return false,
        };
        let mut commands = self.commands.iter();
        commands.any(|(_, text)| text.starts_with(&command))
    }
}

fn timed_out(event: Event) -> Option<u16> {
    match event {
        Event::Returned {
            connection, answer, ..
        } if answer.outcome == Outcome::Failed(Failure::TimedOut) => Some(connection),
        _ => None,
    }
}

fn pooled(event: Event) -> Option<u16> {
    match event {
        Event::Pooled { connection, .. } => Some(connection),
        _ => None,
    }
}

fn refused(event: Event) -> Option<u16> {
    match event {
        Event::Refused { connection, .. } => Some(connection),
        _ => None,
    }
}

fn skipped(event: Event) -> Option<u16> {
    match event {
        Event::Gathered {
            connection, answer, ..
        } => answer.outcome.failure().and(Some(connection)),
        _ => None,
    }
}

fn supports_anomaly(record: &Record, anomaly: &Anomaly) -> bool {
    let id = anomaly.request.id;
    let part = record.part_of(anomaly.machine);
    let design_part = &record.design().parts[part];
    match anomaly.kind {
        AnomalyKind::Stale { missed, cause, .. } => match cause {
            StaleCause::Cache => design_part.kind == Kind::Cache,
            StaleCause::SharedFetch => design_part.kind == Kind::Service,
            StaleCause::Replica => {
                let is_first = *record.lab.scene::<Studio>().name(anomaly.machine)
                    == *design_part.machine_name(0);
                design_part.settings.bool("replica_reads")
                    && (!is_first || record.has_failed_over(part))
            }
            StaleCause::OldPrimary => record.has_failed_over(part),
            StaleCause::Queued => record.any(
                |_, event| matches!(event, Event::Enqueued { request } if request.id == missed.id),
            ),
            StaleCause::Skipped => record.degraded().contains(&missed.id),
            StaleCause::Overwritten => record.contents().contains_key(&missed.id),
            StaleCause::Missing => record.design().parts_of(Kind::Database).any(|database| {
                record.has_stored(missed.id, database) && record.has_failed_over(database)
            }),
        },
        AnomalyKind::Lost { cause, .. } => match cause {
            LossCause::NotCopied { .. } | LossCause::SplitBrain { .. } => {
                record.has_stored(id, part) && record.has_failed_over(part)
            }
            LossCause::Skipped => record.degraded().contains(&id),
            // These runs lose neither a disk nor the power.
            LossCause::DiskLost | LossCause::NotFlushed => false,
        },
        AnomalyKind::Duplicate { .. } => record.contents()[&id].values().any(|count| *count > 1),
        AnomalyKind::Ghost { write } => record.contents().contains_key(&write.id),
    }
}

fn supports_finding(record: &Record, finding: &Finding) -> bool {
    let is_supported = match finding {
        Finding::Overload(found) => {
            let has_retried =
                || record.any(|_, event| matches!(event, Event::Called { retry: 1.., .. }));
            (found.rejected.is_none() || record.has_rejected(found.part))
                && (!matches!(found.cause, Some(OverloadCause::Storm(_))) || has_retried())
        }
        Finding::Cascade(found) => match found.symptom {
            Symptom::Starved(workers) => {
                record.design().parts[found.from].settings.choice("waiting") == "hold"
                    && (workers.rejected.is_none() || record.has_rejected(found.from))
            }
            Symptom::Guarded(Guard::Pool(_), _) => {
                record.has_event_on_connection(found.from, found.to, pooled)
            }
            Symptom::Guarded(..) => record.has_event_on_connection(found.from, found.to, refused),
            Symptom::Timeouts(..) => {
                record.has_event_on_connection(found.from, found.to, timed_out)
            }
            Symptom::Late => true,
        },
        Finding::Degraded(found) => record.has_event_on_connection(found.from, found.to, skipped),
        Finding::Timeouts(found) => record.has_event_on_connection(found.from, found.to, timed_out),
        Finding::CacheTimeouts(found) => {
            record.has_event_on_connection(found.calls.from, found.calls.to, timed_out)
        }
        Finding::Rejection(found) => record.has_rejected(found.part),
        Finding::Backlog(found) => {
            record.any(|part, event| part == found.queue && matches!(event, Event::Enqueued { .. }))
        }
        Finding::Survival(found) => {
            !matches!(found.workaround, Workaround::Failover { .. })
                || record.has_failed_over(found.machines.part)
        }
        Finding::Orphans(found) => {
            let mut confirmed = record.confirmed().into_iter();
            record.has_stored(found.example, found.part)
                && confirmed.all(|write| write.id != found.example)
        }
        Finding::Outage(_)
        | Finding::Unavailable(_)
        | Finding::DeadInstance(_)
        | Finding::CacheDown(_) => !record.commands.is_empty(),
        Finding::Loss(found) => supports_anomaly(record, &found.example),
        Finding::Duplicates(found) => supports_anomaly(record, &found.example),
        Finding::StaleReads(found) => supports_anomaly(record, &found.example),
        Finding::Late(_) | Finding::Failures(_) => {
            let outcomes = status(&record.lab).totals.outcomes;
            outcomes.late + outcomes.failed + outcomes.waiting > 0
        }
        // These designs have no slow share, and no shard that joins.
        Finding::Stragglers(_) | Finding::Resharding(_) => false,
    };
    let mut faults = finding.faults().into_iter();
    is_supported
        && faults.all(|fault| record.has_injected(fault))
        && named_pool(finding)
            .is_none_or(|(from, to)| record.has_event_on_connection(from, to, pooled))
}

/// Whether no other service's or database's card shows a higher figure than the busiest parts'.
fn supports_ranking(record: &Record, status: &Status, busiest: Busiest) -> bool {
    let named = match busiest {
        Busiest::Part(part, busy) | Busiest::Occupied(part, busy) => vec![(part, busy)],
        Busiest::Tied(both) => both.to_vec(),
        Busiest::Unbalanced(node, busy) => vec![(record.part_of(node), busy)],
        Busiest::Limiter(part, used) => vec![(part, used)],
    };
    let design = record.design();
    let mut others = (design.parts_of(Kind::Service))
        .chain(design.parts_of(Kind::Database))
        .filter(|other| named.iter().all(|(part, _)| part != other));
    others.all(|other| {
        let utilisation = status.parts[other].load.utilisation;
        named.iter().all(|(_, busy)| utilisation <= Some(*busy))
    })
}

fn violations(record: &Record, diagnosis: &Diagnosis, status: &Status) -> Vec<String> {
    let mut found = Vec::new();
    for finding in diagnosis.findings.iter().chain(&diagnosis.rare_failures) {
        found.extend((!supports_finding(record, finding)).then(|| format!("{finding:?}")));
    }
    for &fault in &diagnosis.faults {
        found.extend((!record.has_injected(fault)).then(|| format!("{fault:?}")));
    }
    if let Some(busiest) = diagnosis.health.busiest {
        found.extend((!supports_ranking(record, status, busiest)).then(|| format!("{busiest:?}")));
    }
    let recent = |anomaly: &&Anomaly| status.now.since(anomaly.at).as_secs_f64() <= 1.0;
    for anomaly in status.anomalies.iter().filter(recent) {
        found.extend((!supports_anomaly(record, anomaly)).then(|| format!("{anomaly:?}")));
    }
    found
}

fn violations_now(record: &Record) -> Vec<String> {
    let diagnosis = Diagnosis::of(record.lab.scene());
    violations(record, &diagnosis, &status(&record.lab))
}

#[test]
fn a_finding_names_only_what_happened() {
    sweep(40, 500, |seed| {
        let mut design = generator::design(seed, Balancers::SeveralServices);
        if seed.is_multiple_of(2) {
            design = tighten(&design, seed).tight;
        }
        let commands = generator::random_faults(&mut design, seed);
        let mut record = Record::new(&design, commands, seed);
        let mut found = Vec::new();
        for second in 1..=5 {
            record.run_until(second);
            found.extend(violations_now(&record));
        }
        found
    });
}

#[test]
fn an_invented_failover_or_ranking_is_caught() {
    let settings = "Users.writes=50 Users.keys=3 Users.read_back=100 A.replication=sync";
    let design = design_from_routes("Users>Shop>A Shop>Queue>Worker>A", settings);
    let [mut healthy, mut crashed] = [vec![], vec![(1, "crash A1".to_owned())]]
        .map(|commands| Record::new(&design, commands, 1));
    healthy.run_until(2);
    crashed.run_until(2);
    assert_eq!([&healthy, &crashed].map(violations_now), [[""; 0]; 2]);

    let mut diagnosis = Diagnosis::of(healthy.lab.scene());
    let mut now = status(&healthy.lab);
    assert!(!violations(&healthy, &Diagnosis::of(crashed.lab.scene()), &now).is_empty());
    diagnosis.health.busiest = Some(Busiest::Part(1, 0.01));
    assert_eq!(violations(&healthy, &diagnosis, &now), ["Part(1, 0.01)"]);

    diagnosis.health.busiest = None;
    for anomaly in &mut now.anomalies {
        if let AnomalyKind::Stale { cause, .. } = &mut anomaly.kind {
            *cause = StaleCause::OldPrimary;
        }
    }
    assert!(violations(&healthy, &diagnosis, &now)[0].contains("OldPrimary"));
}
