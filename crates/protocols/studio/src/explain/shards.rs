//! Describes a database that cannot confirm writes.

use super::words::{duration, share};
use super::{Draft, Names, Topic};
use crate::diagnosis::{OtherShards, Primary, Reads, RequestOutcome, Unavailable};

pub(super) fn unavailable(names: Names, found: &Unavailable) -> Draft {
    let (cause, name) = match (&found.machines, found.primary) {
        (Some(unresponsive), Primary::AwaitingReplicas(_)) => (
            format!(
                "{}, and replication is synchronous, so ",
                names.fault(unresponsive)
            ),
            names.part(found.part),
        ),
        (Some(unresponsive), _) => (
            format!("{}, so ", names.fault(unresponsive)),
            names.part(found.part),
        ),
        (None, _) => (String::new(), names.subject(found.part)),
    };
    let (state, remark) = match found.primary {
        Primary::OutOfReach => ("has no primary within reach", "."),
        Primary::NoMajority => ("has no primary", ", and too few machines to elect one."),
        Primary::Takeover(..) | Primary::Undecided => ("has no primary", " for now."),
        Primary::NoFailover => ("has no primary", ", and failover is off."),
        Primary::Down => ("is down", "."),
        Primary::AwaitingReplicas(_) => ("cannot confirm writes", "."),
    };
    let full = match found.primary {
        Primary::Takeover(delay, successor) => format!(
            " until {} takes over after the {} detection delay.",
            successor.map_or("a replica".to_owned(), |node| names.machine(node)),
            duration(delay)
        ),
        _ => remark.to_owned(),
    };
    let popular = |part| format!("Popular keys give this one {} of requests", share(part));
    Draft::new(Topic::Outage, [&cause, &format!("{name} {state}"), ""])
        .with_clause(&full, remark)
        .detail(requests(names, found))
        .then(others(names, found))
        .aside(found.popularity.map(popular))
}

fn requests(names: Names, found: &Unavailable) -> Option<String> {
    let verb = |outcome| match outcome {
        RequestOutcome::Fail => "fail".to_owned(),
        RequestOutcome::Unanswered => "go unanswered".to_owned(),
        RequestOutcome::Queued(queue) => format!("wait in {}", names.part(queue)),
        RequestOutcome::FailOrQueued(queue) => format!("fail or wait in {}", names.part(queue)),
    };
    let (reads, outcome) = match found.reads {
        None => return Some(format!("Its writes {}", verb(found.writes?))),
        Some(Reads::Answered) => ("It still answers reads".to_owned(), None),
        Some(Reads::PartlyAnswered) => ("It answers only some reads".to_owned(), None),
        Some(Reads::Unserved(outcome)) => (
            format!("Reads of its keys {}", verb(outcome)),
            Some(outcome),
        ),
        Some(Reads::Uncached(outcome)) => (
            format!("Reads of its keys that miss the cache {}", verb(outcome)),
            Some(outcome),
        ),
        Some(Reads::Cached(hits, outcome)) => {
            let hits = hits.map_or("some of its reads".to_owned(), |hits| {
                share(hits) + " of the reads of its keys"
            });
            (
                format!(
                    "The cache still answers {hits}, but the rest {}",
                    verb(outcome)
                ),
                Some(outcome),
            )
        }
    };
    Some(match found.writes {
        None => reads,
        writes if writes == outcome => format!("{reads}, as do its writes"),
        Some(writes) if found.reads == Some(Reads::Answered) => {
            format!("{reads}, but its writes {}", verb(writes))
        }
        Some(writes) => format!("{reads}, and its writes {}", verb(writes)),
    })
}

fn others(names: Names, found: &Unavailable) -> Option<String> {
    let they_are = match found.shards {
        1 => "The other shard is",
        _ => "The other shards are",
    };
    Some(match found.others? {
        OtherShards::Rejected(breaker) => format!(
            "{} is open, and rejects requests for every shard",
            names.subject(breaker)
        ),
        OtherShards::Blocked(blockage) => format!(
            "{} is blocked by this shard's writes, which hold up every shard's",
            names.subject(blockage.consumer)
        ),
        OtherShards::Failing => "Requests for other keys are failing too".to_owned(),
        OtherShards::Overdue => "Requests for other keys are being kept waiting too".to_owned(),
        OtherShards::Answering => format!("{they_are} still answering"),
        OtherShards::Unaffected => format!("{they_are} unaffected"),
    })
}

pub(super) fn resharding(names: Names, shards: &[usize], is_serving: bool) -> Draft {
    let opening = match shards.len() {
        1 => "A shard has joined, so ",
        _ => "The database has grown, so ",
    };
    let effect = format!("keys are moving to {}", names.shards(shards));
    let rest = if is_serving {
        " while requests are still being served."
    } else {
        "."
    };
    Draft::new(Topic::Resharding, [opening, &effect, rest])
}
