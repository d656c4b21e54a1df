//! Describes bottlenecks and backlogs.

use faultline_runtime::text::counted;
use faultline_sim::Time;

use super::cascade::pool_limit;
use super::health::busiest;
use super::words::{duration, percent, rounded, share};
use super::{Draft, Extent, Names, Topic};
use crate::diagnosis::{AutoscalerState, Backlog, BacklogCause, Health, Overload, OverloadCause};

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
    let cause = found
        .cause
        .as_ref()
        .map(|cause| describe_overload_cause(names, cause));
    let Some(OverloadCause::Storm(storm)) = found.cause else {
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

pub(super) fn describe_overload_cause(names: Names, cause: &OverloadCause) -> String {
    let answers = |hits: f64| format!("answers only {} of reads", share(hits));
    match *cause {
        OverloadCause::Storm(storm) => format!(
            "Retries make up {} of the calls from {}",
            share(storm.retries),
            names.part(storm.caller)
        ),
        OverloadCause::AllSlow => "It is running slowly".to_owned(),
        OverloadCause::Slow(node) => format!("{} is running slowly", names.machine(node)),
        OverloadCause::Unbalanced(node) => format!(
            "Without a load balancer, every request goes to {}",
            names.machine(node)
        ),
        OverloadCause::FewerInstances(ref out) => {
            format!("{}, which leaves more for the rest to do", names.fault(out))
        }
        OverloadCause::Moving(ref shards) => {
            format!("Keys have not finished moving to {}", names.shards(shards))
        }
        OverloadCause::CacheDown(ref out) => format!(
            "{}, so reads that were hits now reach the database",
            names.fault(out)
        ),
        OverloadCause::CacheBack(cache) => {
            format!("{} has only just come back", names.subject(cache))
        }
        OverloadCause::CacheStarved(cache, hits) => format!(
            "{} {}, and failed reads cannot fill it",
            names.subject(cache),
            answers(hits)
        ),
        OverloadCause::CacheWarming(cache, hits) => format!(
            "{} is still warming up, and {}",
            names.subject(cache),
            answers(hits)
        ),
        OverloadCause::CacheMisses(cache, hits) => {
            format!("{} {}", names.subject(cache), answers(hits))
        }
        OverloadCause::HotShard(traffic) => {
            format!("It is a hot shard, with {} of the traffic", share(traffic))
        }
    }
}

pub(super) fn backlog(names: Names, found: &Backlog, health: &Health) -> Draft {
    let name = names.subject(found.queue);
    let consumer = names.part(found.consumer);
    let cause = found.cause.map(|cause| match cause {
        BacklogCause::Failures(failing) => format!(
            "In the last second, {} of its deliveries failed",
            share(failing)
        ),
        BacklogCause::Silence => format!(
            "{} acknowledged nothing in the last second",
            names.subject(found.consumer)
        ),
        BacklogCause::Prefetch(limit) => {
            format!("The limit is the queue's prefetch: each instance gets only {limit} at a time")
        }
        BacklogCause::Redeliveries => {
            "Failed deliveries take up most of its prefetch until they are repeated".to_owned()
        }
        BacklogCause::Pool(pool) => pool_limit(names, pool),
    });
    if let Some(rejected) = found.rejected {
        let rest = format!(
            ", because {consumer} cannot keep up, so it rejects {} of new writes.",
            share(rejected)
        );
        return Draft::new(Topic::Overload, ["", &format!("{name} is full"), &rest])
            .with_extent(Extent::OneCause(rejected))
            .detail(cause);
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
    .detail(cause.or_else(|| busiest(names, health)))
    .then(failing)
}

pub(super) fn scaler(names: Names, (part, scaler): (usize, AutoscalerState)) -> String {
    let name = names.part(part);
    let time = |at: Time| duration(at.since(Time::ZERO));
    let instances = |count: u32| counted(count.into(), "instance", "instances");
    match scaler {
        AutoscalerState::Starting(count, ready) => format!(
            "The autoscaler is starting {}, but {name} gets no help until {}",
            instances(count),
            time(ready)
        ),
        AutoscalerState::AtMaximum(max) => format!(
            "The autoscaler has {name} at its maximum of {}",
            instances(max)
        ),
        AutoscalerState::ScaledIn(change) => format!(
            "{} looked idle, so the autoscaler cut it to {} at {}",
            names.subject(part),
            instances(change.to),
            time(change.at)
        ),
        AutoscalerState::Unaware(signal) => format!(
            "The autoscaler sees only {} utilisation, so it adds nothing",
            percent(signal)
        ),
        AutoscalerState::TargetTooHigh => {
            "The autoscaler's target is so near 100% that it never scales out".to_owned()
        }
        AutoscalerState::Pending => "The autoscaler is not starting any instances yet".to_owned(),
    }
}
