//! Describes bottlenecks and backlogs.

use faultline_runtime::text::counted;
use faultline_sim::Time;

use super::cascade::pool_limit;
use super::health::busiest;
use super::words::{duration, percent, rounded, share};
use super::{Draft, Extent, Names, Topic};
use crate::diagnosis::{Backlog, Brake, Health, Overload, Scaler, Strain};

/// A smaller share of failures is not worth a clause.
const NOTABLE_FAILURE_SHARE: f64 = 0.01;

pub(super) fn overload(names: Names, found: &Overload, health: &Health) -> Draft {
    let mut effect = match found.rejected {
        Some(rejected) => format!(
            "its queue overflows, so it rejects {} of its {} requests a second",
            share(rejected),
            rounded(found.rate)
        ),
        None => format!("requests wait {} for a free worker", duration(found.wait)),
    };
    if found.also_times_out {
        effect += ". Others time out";
    }
    let mut extent = found.rejected.map_or(Extent::Unstated, Extent::OneCause);
    if found.also_times_out || found.rejected.is_none() && health.failing >= NOTABLE_FAILURE_SHARE {
        effect += &format!(", and {} of all requests fail", share(health.failing));
        extent = Extent::Overall;
    }
    let name = names.subject(found.part);
    let cause = found.cause.as_ref().map(|cause| strain(names, cause));
    let Some(Strain::Storm(storm)) = found.cause else {
        return Draft::new(
            Topic::Overload,
            ["", &format!("{name} is the bottleneck"), ""],
        )
        .with_extent(extent)
        .with_clause(&format!(": {effect}."), ".")
        .then(cause);
    };
    let draft = Draft::new(
        Topic::RetryStorm,
        [&format!("{name} is overloaded in "), "a retry storm", ""],
    );
    if storm.timeouts < NOTABLE_FAILURE_SHARE {
        return draft
            .with_extent(extent)
            .with_clause(&format!(": {effect}."), ".")
            .then(cause);
    }
    let calls = format!(
        ": {} of the calls from {} time out after {}, and {} are retries.",
        share(storm.timeouts),
        names.part(storm.caller),
        duration(storm.timeout),
        share(storm.retries)
    );
    let mut waste = format!("{name} still works on calls that have timed out");
    waste.extend(
        found
            .rejected
            .map(|part| format!(", and rejects {} of new ones", share(part))),
    );
    draft.with_clause(&calls, ".").detail(Some(waste))
}

pub(super) fn strain(names: Names, cause: &Strain) -> String {
    let answers = |hits: f64| format!("answers only {} of reads", share(hits));
    match *cause {
        Strain::Storm(storm) => format!(
            "Retries make up {} of the calls from {}",
            share(storm.retries),
            names.part(storm.caller)
        ),
        Strain::AllSlow => "It is running slowly".to_owned(),
        Strain::Slow(node) => format!("{} is running slowly", names.machine(node)),
        Strain::Unbalanced(node) => format!(
            "Without a load balancer, every request goes to {}",
            names.machine(node)
        ),
        Strain::FewerInstances(ref out) => {
            format!("{}, which leaves more for the rest to do", names.fault(out))
        }
        Strain::Moving(ref shards) => {
            format!("Keys have not finished moving to {}", names.shards(shards))
        }
        Strain::CacheDown(ref out) => format!(
            "{}, so reads that were hits now reach the database",
            names.fault(out)
        ),
        Strain::CacheBack(cache) => format!("{} has only just come back", names.subject(cache)),
        Strain::CacheStarved(cache, hits) => format!(
            "{} {}, and failed reads cannot fill it",
            names.subject(cache),
            answers(hits)
        ),
        Strain::CacheWarming(cache, hits) => format!(
            "{} is still warming up, and {}",
            names.subject(cache),
            answers(hits)
        ),
        Strain::CacheMisses(cache, hits) => format!("{} {}", names.subject(cache), answers(hits)),
        Strain::HotShard(traffic) => {
            format!("It is a hot shard, with {} of the traffic", share(traffic))
        }
    }
}

pub(super) fn backlog(names: Names, found: &Backlog, health: &Health) -> Draft {
    let name = names.subject(found.queue);
    let consumer = names.part(found.consumer);
    let brake = found.brake.map(|brake| match brake {
        Brake::Failures(failing) => format!(
            "In the last second, {} of its deliveries failed",
            share(failing)
        ),
        Brake::Silence => format!(
            "{} acknowledged nothing in the last second",
            names.subject(found.consumer)
        ),
        Brake::Prefetch(limit) => {
            format!("The limit is the queue's prefetch: each instance gets only {limit} at a time")
        }
        Brake::Redeliveries => {
            "Failed deliveries take up most of its prefetch until they are repeated".to_owned()
        }
        Brake::Pool(pool) => pool_limit(names, pool),
    });
    if let Some(rejected) = found.rejected {
        let rest = format!(
            ", because {consumer} cannot keep up, so it rejects {} of new writes.",
            share(rejected)
        );
        return Draft::new(Topic::Overload, ["", &format!("{name} is full"), &rest])
            .with_extent(Extent::OneCause(rejected))
            .detail(brake);
    }
    let rest = format!(
        ": it accepts writes at once, but the oldest has waited over {} s for {consumer}.",
        found.seconds
    );
    let failing = (health.failing >= NOTABLE_FAILURE_SHARE).then(|| {
        format!(
            "Meanwhile, {} of requests are failing",
            share(health.failing)
        )
    });
    Draft::new(
        Topic::Backlog,
        ["", &format!("{name} has a backlog"), &rest],
    )
    .detail(brake.or_else(|| busiest(names, health)))
    .then(failing)
}

pub(super) fn scaler(names: Names, (part, scaler): (usize, Scaler)) -> String {
    let name = names.part(part);
    let time = |at: Time| duration(at.since(Time::ZERO));
    let instances = |count: u32| counted(count.into(), "instance", "instances");
    match scaler {
        Scaler::Starting(count, ready) => format!(
            "The autoscaler is starting {}, but {name} gets no help until {}",
            instances(count),
            time(ready)
        ),
        Scaler::AtMaximum(max) => format!(
            "The autoscaler has {name} at its maximum of {}",
            instances(max)
        ),
        Scaler::ScaledIn(change) => format!(
            "{} looked idle, so the autoscaler cut it to {} at {}",
            names.subject(part),
            instances(change.to),
            time(change.at)
        ),
        Scaler::Unaware(signal) => format!(
            "The autoscaler sees only {} utilisation, so it adds nothing",
            percent(signal)
        ),
        Scaler::TargetTooHigh => {
            "The autoscaler's target is so near 100% that it never scales out".to_owned()
        }
        Scaler::Pending => "The autoscaler is not starting any instances yet".to_owned(),
    }
}
