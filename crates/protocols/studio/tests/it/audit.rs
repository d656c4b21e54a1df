//! Compares the audit with a brute-force check, under random faults.
//!
//! The brute-force check knows only what clients saw, and what the databases contain at the end. It
//! gets their contents by restarting a replica with an empty disk, and reading the whole log that
//! the primary then sends it.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, replay, troubles};
use faultline_sim::{Span, Time};
use faultline_studio::Studio;
use faultline_studio::event::Event;
use faultline_studio::message::{LogEntry, Message, Operation, Outcome, RequestId};
use faultline_studio::status::{AnomalyKind, Finished, Role, Status};
use faultline_testing::seeds;

use crate::parts::{play_seed, status};
use crate::watch::watch;

const TRAFFIC: &str =
    "Users.rate=40 Users.keys=12 Users.popularity=uniform Users.writes=25 Users.payments=25";
const RETRIES: &str =
    "Users.Shop.retries=2 Users.Shop.timeout=300ms A.failover_after=400ms A.replicate_every=300ms";
const SHARDS: &str = "Users>Shop>Router>A Router>B";
const DESIGNS: [(&str, &str); 6] = [
    ("Users>Shop>A", "A.replica_reads=true"),
    (
        "Users>Shop>A Shop>Cache",
        "A.replicas=2 Cache.single_flight=true Shop.Cache.timeout=50ms Shop.A.retries=1 Shop.A.timeout=100ms",
    ),
    (
        "Users>Shop>A Shop>Queue>Worker>A",
        "Worker.instances=2 Queue.redeliver_after=300ms",
    ),
    (
        SHARDS,
        "B.joins_at=8s B.failover_after=400ms Router.A.retries=3 Router.A.timeout=200ms Router.A.backoff=50ms",
    ),
    (
        "Users>Shop>Limiter>Breaker>A Shop>Cache",
        "A.replication=sync A.replica_reads=true Limiter.algorithm=leaky-bucket Limiter.rate=80 Limiter.burst=10",
    ),
    (
        "Users>Shop>Balancer>Worker>A Shop>Cache",
        "Worker.instances=2 Shop.idempotency=true Cache.invalidate=false Cache.ttl=1s Balancer.Worker.retries=1",
    ),
];

/// A run at time 0 of one of several designs that lack safeguards, with 20 s of random faults
/// scheduled.
pub(crate) fn with_random_faults(seed: u64) -> Lab {
    let (routes, set) = DESIGNS[seed as usize % DESIGNS.len()];
    let mut lab = play_seed(
        routes,
        &format!("{TRAFFIC} {RETRIES} {set}"),
        "",
        "0s",
        seed,
    )
    .untraced();
    let names = lab.node_names();
    // The databases are where data is lost, so they get more than their share.
    let targets: Vec<&str> = names[1..]
        .iter()
        .map(|name| &**name)
        .chain(["A1", "A1", "A2"])
        .collect();
    for (index, (at, mut text)) in troubles(seed, &targets, 60).into_iter().enumerate() {
        let at = Time::from_nanos(at.as_nanos() / 3);
        // Repair each fault, or outages would pile up until no request got through and no anomaly
        // could occur.
        let repair = match text.split_once(' ') {
            Some(("crash", node)) if index % 4 == 0 => format!("restart {node} --empty"),
            Some(("crash", node)) => format!("restart {node}"),
            Some(("pause", node)) => format!("resume {node}"),
            Some(("partition", _)) => "heal".into(),
            Some(("latency", _)) => "latency 1-2ms".into(),
            _ => "loss 0".into(),
        };
        if text.starts_with("partition A") && routes == SHARDS {
            text += ",B1,B2";
        }
        lab.insert(at, &text).unwrap();
        lab.insert(at + Span::from_millis(900), &repair).unwrap();
    }
    lab
}

/// Each application of a write (its id and time) that is in the database which serves the write's
/// key.
fn contents(lab: &mut Lab, owners: &BTreeMap<u32, usize>) -> BTreeSet<(RequestId, Time)> {
    let machines = status(lab).parts.into_iter().filter_map(|part| {
        part.machines
            .into_iter()
            .find(|machine| machine.role == Role::Replica)
    });
    for replica in machines {
        lab.insert(lab.now(), &format!("restart {} --empty", replica.name))
            .unwrap();
    }
    let mut contents = BTreeSet::new();
    watch(lab, lab.now() + Span::from_secs(2), |lab, _| {
        let run = lab.scene::<Studio>();
        for flight in run.in_flight() {
            if let Message::Replicate { entries, .. } = flight.message {
                let records = entries.iter().filter_map(LogEntry::record);
                let owned = records.filter(|record| {
                    owners[&record.request.key] == run.system.part_of(flight.from)
                });
                contents.extend(owned.map(|record| (record.request.id, record.value.stored)));
            }
        }
    });
    contents
}

/// Collects each duplicate's payment by the case's index, because a status keeps only a few.
fn note_duplicates(status: &Status, cases: &mut BTreeMap<u64, RequestId>) {
    for anomaly in &status.anomalies {
        if let AnomalyKind::Duplicate { .. } = anomaly.kind {
            cases.insert(anomaly.index, anomaly.request.id);
        }
    }
}

/// Checks a run whose faults end by 21 s, and returns its lost writes, duplicates and stale reads.
fn check(mut lab: Lab) -> [usize; 3] {
    lab.insert(Time::from_secs(36), "crash Users").unwrap();
    let mut reads = Vec::new();
    let mut writes = BTreeMap::new();
    let mut payments = BTreeSet::new();
    let mut owners = BTreeMap::new();
    let mut keys = BTreeMap::new();
    let mut stored = BTreeMap::<_, Vec<Time>>::new();
    let mut totals = status(&lab).totals;
    let mut last_failure = Time::ZERO;
    // The writes that were ever reported lost. A second failover can bring one back, but a read
    // that missed it meanwhile need not count as stale.
    let mut once_lost = BTreeSet::new();
    let mut duplicate_cases = BTreeMap::new();
    watch(&mut lab, Time::from_secs(38), |lab, event| match event {
        Event::Began { request } => {
            keys.insert(request.id, request);
            payments.extend((request.operation == Operation::Payment).then_some(request.id));
        }
        Event::Stored { id, .. } => {
            stored.entry(id).or_default().push(lab.now());
            note_duplicates(&status(lab), &mut duplicate_cases);
        }
        Event::Replied { id, answer, .. }
            if !keys[&id].is_read() && matches!(answer.outcome, Outcome::Value(_)) =>
        {
            owners.insert(
                keys[&id].key,
                lab.scene::<Studio>().system.part_of(answer.by),
            );
        }
        Event::Finished { request, answer } => match answer.outcome {
            Outcome::Failed(_) => last_failure = lab.now(),
            Outcome::Value(value) if request.is_read() => {
                let status = status(lab);
                let losses = status
                    .anomalies
                    .iter()
                    .filter(|anomaly| matches!(anomaly.kind, AnomalyKind::Lost { .. }));
                once_lost.extend(losses.map(|anomaly| anomaly.request.id));
                let before = std::mem::replace(&mut totals, status.totals);
                reads.push((
                    request,
                    value,
                    totals.stale_reads > before.stale_reads,
                    totals.ghost_reads > before.ghost_reads,
                ));
            }
            _ => {
                _ = writes.insert(
                    request.id,
                    Finished {
                        request,
                        ended: lab.now(),
                        answer,
                    },
                )
            }
        },
        _ => {}
    });
    let run = replay(&lab).replace('\n', " ");
    assert!(
        last_failure < Time::from_secs(32),
        "it has not recovered: {run}"
    );
    assert_eq!(number(&lab, "pending_writes"), 0.0, "{run}");

    let contents = contents(&mut lab, &owners);
    let copies = |id: RequestId| contents.range((id, Time::ZERO)..=(id, Time::MAX)).count();
    let lost = writes.keys().filter(|id| copies(**id) == 0).count();
    let mut repeats = BTreeMap::new();
    note_duplicates(&status(&lab), &mut duplicate_cases);
    for id in duplicate_cases.into_values() {
        *repeats.entry(id).or_insert(0) += 1;
    }
    let duplicates: usize = payments
        .iter()
        .map(|id| copies(*id).saturating_sub(1))
        .sum();
    assert_eq!(
        number(&lab, "lost_writes"),
        lost as f64,
        "lost writes: {run}"
    );
    // A duplicate stays counted when a failover or a lost disk takes the evidence away.
    let mut vanished = 0;
    for id in &payments {
        let counted = repeats.get(id).copied().unwrap_or(0);
        let [surviving, applied] =
            [copies(*id), stored.get(id).map_or(0, Vec::len)].map(|count| count.saturating_sub(1));
        assert!(
            (surviving..=applied).contains(&counted),
            "payment {id}: {run}"
        );
        vanished += counted - surviving;
    }
    assert_eq!(
        number(&lab, "duplicate_writes"),
        (duplicates + vanished) as f64,
        "duplicates: {run}"
    );

    // Concurrent writes may be put in either order, so brute force cannot always say whether a read
    // is stale. Check that the audit reports every read that must be stale, and none that cannot
    // be.
    let was_never_lost = |id: RequestId| {
        !once_lost.contains(&id)
            && stored
                .get(&id)
                .is_some_and(|times| times.len() == copies(id))
    };
    for &(read, value, is_stale, is_ghost) in &reads {
        let others = || {
            writes.values().filter(|write| {
                write.request.key == read.key
                    && write.ended <= read.began
                    && write.request.id != value.write
            })
        };
        let may_be_stale = others().any(|write| {
            keys.get(&value.write)
                .is_none_or(|source| source.began <= write.ended)
        });
        let missed = others()
            .filter(|write| was_never_lost(write.request.id))
            .find(|write| {
                value.stored < write.request.began
                    || writes
                        .get(&value.write)
                        .is_some_and(|source| source.ended < write.request.began)
            });
        assert!(
            may_be_stale || !is_stale,
            "read {} is not stale: {run}",
            read.id
        );
        assert!(
            missed.is_none() || is_stale || is_ghost,
            "{read:?} returned {value:?} after {missed:?}: {run}"
        );
        assert!(
            !is_ghost || !was_never_lost(value.write),
            "read {} saw nothing lost: {run}",
            read.id
        );
    }
    [lost, duplicates, totals.stale_reads as usize]
}

#[test]
fn the_audit_agrees_with_brute_force() {
    let found: Vec<_> = seeds(18, 600)
        .map(|seed| check(with_random_faults(seed)))
        .collect();
    let totals = [0, 1, 2].map(|kind| found.iter().map(|counts| counts[kind]).sum::<usize>());
    println!(
        "lost, duplicated and stale in {} runs: {totals:?}",
        found.len()
    );
    assert!(found.len() == 1 || !totals.contains(&0), "{totals:?}");
}

#[test]
fn no_write_is_lost_unnoticed_when_keys_move_during_a_failover() {
    for faults in [
        // The new shard can reach only the primary that has been replaced.
        "4s partition A1,B1,B2; 10s heal",
        // The old shard's replica takes over just after the handover, while the router retries.
        "7500ms cut Router>B1; 7900ms cut Router>A1; 8020ms crash A1; 10s heal; 12s restart A1",
        // The old shard forgets the handover, and a router with a slow clock has yet to hear of it.
        "1s clock Router 0.5; 9s restart A1 --empty; 9s restart A2 --empty",
    ] {
        check(play_seed(
            SHARDS,
            &format!("{TRAFFIC} {RETRIES} {}", DESIGNS[3].1),
            faults,
            "0s",
            1,
        ));
    }
}
