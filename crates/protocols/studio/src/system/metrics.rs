//! The studio's metrics.

use faultline_runtime::{MetricSpec, Metrics, Scene, metrics};
use faultline_sim::{NodeId, Span};

use super::Studio;
use crate::design::{Kind, zone_letter};
use crate::meters::{Counts, Group, Timeliness};
use crate::platform::Autoscaler;
use crate::status::{Second, backlog, lag, moving, services_in, unflushed};

pub(super) const SPECS: &[MetricSpec] = Studio::METRICS;

impl Studio {
    metrics! { |run|
        /// The share of finished requests that succeeded.
        "availability_percent" ["%"] = 100.0 * clients(run).availability();
        /// The median latency of the requests that succeeded.
        "latency_ms_p50" ["ms"] = run.system.meters.latencies.percentiles().unwrap_or_default().p50;
        /// The 99th percentile latency of the requests that succeeded.
        "latency_ms_p99" ["ms"] = run.system.meters.latencies.percentiles().unwrap_or_default().p99;
        /// The mean latency of the requests that succeeded.
        "latency_ms_mean" ["ms"] = run.system.meters.latencies.mean().unwrap_or_default();
        /// Confirmed writes and payments that no database or queue has any more.
        "lost_writes" = run.system.audit.findings.lost_writes();
        /// Extra times that payments were applied.
        "duplicate_writes" = run.system.audit.findings.duplicates.count;
        /// Reads that missed a write which was confirmed before they began.
        "stale_reads" = run.system.audit.findings.stale.count;
        /// How long a stale value had been out of date, on average.
        "stale_age_ms_mean" ["ms"] = mean_stale_age(run);
        /// The longest that a stale value had been out of date.
        "stale_age_ms_max" ["ms"] = run.system.audit.findings.stale_age_max;
        /// Stale reads that missed the user's own write.
        "read_your_writes_violations" = run.system.audit.findings.own_writes_missed;
        /// Reads that returned a value which the database had lost.
        "ghost_reads" = run.system.audit.findings.ghosts.count;
        /// The monthly cost of the machines; with autoscaling, on average over the run.
        "cost_usd" ["USD"] = run.system.platform.cost_usd(run);
        /// Successful requests per second, over the whole run.
        "throughput" ["req/s"] = clients(run).succeeded as f64 / run.now().as_secs_f64().max(1e-9);
        /// Requests that clients have made.
        "requests" = clients(run).requests;
        /// Requests that succeeded.
        "succeeded" = clients(run).succeeded;
        /// Requests that failed, after any retries.
        "failed" = clients(run).failed;
        /// The share of requests that succeeded by their deadline, of those answered or past it.
        "on_time_percent" ["%"] = timeliness(run).on_time_percent();
        /// Requests that succeeded by their deadline.
        "on_time" = timeliness(run).on_time;
        /// Requests that failed, or had no response by their deadline.
        "missed" = timeliness(run).missed();
        /// Requests that had neither succeeded nor failed by their deadline.
        "overdue" = timeliness(run).overdue;
        /// The share of look-ups that hit, in all caches.
        "cache_hit_percent" ["%"] = 100.0 * counts_of(run, Kind::Cache).hit_rate().unwrap_or(0.0);
        /// Retries and redeliveries, on all connections.
        "retries" = run.system.meters.retries;
        /// Attempts that timed out, on all connections.
        "timeouts" = run.system.meters.timeouts;
        /// Attempts rejected by a full queue, a rate limiter or an open breaker.
        "shed" = run.system.meters.total(run.ids(), run.now()).shed;
        /// Writes and payments that clients were told had succeeded.
        "confirmed_writes" = run.system.audit.findings.confirmed_writes;
        /// Writes and payments that are waiting in a queue.
        "pending_writes" = run.ids().map(|node| run.disk(node).backlog.len()).sum::<u32>();
        /// Times that another machine has taken over as a primary.
        "failovers" = run.system.audit.findings.failovers;
        /// Keys that have moved to another shard.
        "keys_moved" = run.system.meters.keys_moved;
        /// Shards that have joined, and are still waiting for some of their keys.
        "shards_moving" = parts_of(run, Kind::Database).filter_map(|part| moving(run, part)).count() as u64;
        /// Requests that succeeded in the last whole second.
        "recent_throughput" ["req/s"] = last_second(run).succeeded;
        /// The share of requests that succeeded in the last whole second.
        "recent_availability_percent" ["%"] = recent_availability(last_second(run));
        /// The 99th percentile latency in the last whole second.
        "recent_latency_ms_p99" ["ms"] = last_second(run).p99;
        /// The share of requests answered on time, counting those still waiting or held back by a wait.
        "served_percent" ["%"] = 100.0 * served_share(run);
        /// The 99th percentile wait, including requests that failed or are still waiting.
        "wait_ms_p99" ["ms"] = run.system.meters.wait_p99(run.now());
        /// Requests that succeeded after their deadline.
        "late_requests" = Studio::outcomes(run).late;
        /// Requests that are still unanswered after their deadline, or after a second if that is sooner.
        "waiting_requests" = Studio::outcomes(run).waiting;
        /// Times that a lost write has come back, through another failover or a late retry.
        "recovered_writes" = run.system.audit.findings.recovered_writes();
        /// Confirmed writes that have lost their last disk, but are on their way to another.
        "unsaved_writes" = run.system.audit.unsaved_writes();
        /// Writes that a primary has applied, but has yet to flush to its disk.
        "unflushed_writes" = parts_of(run, Kind::Database).flat_map(|part| unflushed(run, part)).count() as u64;
        /// Requests that succeeded without one of their optional calls.
        "degraded_responses" = run.system.audit.findings.degraded;
        /// The share of successful requests in which every optional call succeeded too.
        "complete_percent" ["%"] = 100.0 - 100.0 * run.system.audit.findings.degraded as f64 / clients(run).succeeded.max(1) as f64;
        /// Confirmed writes and payments that went without an optional call to a store or a provider.
        "skipped_writes" = run.system.audit.findings.skipped_writes;
        /// Confirmed writes and payments that were sent to no store, although the design has a database.
        "unstored_writes" = run.system.audit.findings.unstored_writes;
        /// Charges that outside services have made.
        "charges" = run.system.audit.findings.charges;
        /// Charges that repeated an earlier one for the same payment.
        "duplicate_charges" = run.system.audit.findings.duplicate_charges;
        /// Payments that were charged, although the client was told that they had failed.
        "orphaned_charges" = run.system.audit.findings.orphaned_charges;
        /// Attempts sent on all connections, including retries and hedges.
        "calls" = run.system.meters.calls;
        /// Copies of slow reads sent, on all connections.
        "hedges" = run.system.meters.hedges;
        /// Calls that a connection's limit or breaker failed without sending them.
        "refused_calls" = run.system.meters.refused;
        /// Confirmed payments that went without an optional call to a provider, and that none has charged.
        "uncharged_payments" = run.system.audit.findings.uncharged_payments;
        /// Reads that consulted none of the stores to which their key's latest confirmed write had gone.
        "misdirected_reads" = run.system.audit.findings.misdirected_reads;

        for (name, part) in (parts(run, |_| true)) {
            /// Attempts that the part has received or, for clients, requests made.
            "part.<name>.requests" = counts(run, part).requests;
        }
        for (name, part) in (parts(run, |kind| kind == Kind::Clients)) {
            /// The share of the group's finished requests that succeeded.
            "part.<name>.availability_percent" ["%"] = 100.0 * counts(run, part).availability();
            /// The 99th percentile latency of the group's requests that succeeded.
            "part.<name>.latency_ms_p99" ["ms"] = group(run, part).latencies.percentiles().unwrap_or_default().p99;
            /// The group's requests that succeeded.
            "part.<name>.succeeded" = counts(run, part).succeeded;
            /// The group's requests that failed, after any retries.
            "part.<name>.failed" = counts(run, part).failed;
            /// The share of the group's requests that succeeded by their deadline.
            "part.<name>.on_time_percent" ["%"] = group_timeliness(run, part).on_time_percent();
            /// The group's requests that succeeded by their deadline.
            "part.<name>.on_time" = group_timeliness(run, part).on_time;
            /// The group's requests that failed, or had no response by their deadline.
            "part.<name>.missed" = group_timeliness(run, part).missed();
            /// The group's requests that had neither succeeded nor failed by their deadline.
            "part.<name>.overdue" = group_timeliness(run, part).overdue;
        }
        for (name, part) in (parts(run, can_shed)) {
            /// Attempts that the part has rejected.
            "part.<name>.shed" = counts(run, part).shed;
        }
        for (name, part) in (parts(run, has_queue)) {
            /// How busy the part has been while up; for a database, its busiest machine.
            "part.<name>.utilisation_percent" ["%"] = 100.0 * utilisation(run, part);
            /// Requests or messages that are waiting at the part.
            "part.<name>.queue" = nodes(run, part).map(|node| backlog(run, node)).sum::<u32>();
        }
        for (name, part) in (parts(run, |kind| matches!(kind, Kind::Service | Kind::Database))) {
            /// The mean wait for one of the part's workers.
            "part.<name>.wait_ms_mean" ["ms"] = counts(run, part).mean_wait();
        }
        for (name, part) in (parts(run, |kind| matches!(kind, Kind::Service | Kind::Cache))) {
            /// Look-ups that hit, in a cache or by a service.
            "part.<name>.hits" = counts(run, part).hits;
            /// Look-ups that missed or timed out, in a cache or by a service.
            "part.<name>.misses" = counts(run, part).misses;
            /// The share of the part's look-ups that hit.
            "part.<name>.hit_percent" ["%"] = 100.0 * counts(run, part).hit_rate().unwrap_or(0.0);
        }
        for (name, part) in (parts(run, |kind| matches!(kind, Kind::Database | Kind::Queue))) {
            /// The age of the oldest write that a replica lacks, or that a queue holds.
            "part.<name>.lag_ms" ["ms"] = longest_lag(run, part);
        }
        for (name, part) in (parts(run, |kind| kind == Kind::Service)) {
            /// The share of the service's workers that have been working or held, on average.
            "part.<name>.occupied_percent" ["%"] = 100.0 * counts(run, part).occupied();
            /// The service's workers that are held, waiting for a call.
            "part.<name>.held_workers" = held_workers(run, part);
        }
        for (name, part) in (parts(run, |kind| matches!(kind, Kind::Database | Kind::Queue | Kind::Outside))) {
            /// Confirmed writes and payments that the part has lost.
            "part.<name>.lost_writes" = run.system.audit.findings.lost_by_part[part];
        }
        for (name, part) in (parts(run, |kind| kind == Kind::Service)) {
            /// The service's instances, including any that are starting or have crashed.
            "part.<name>.instances" = instances(run, part, &|scaler| scaler.running().into()) as u32;
            /// How many it has had on average, which is what it pays for.
            "part.<name>.instances_mean" = instances(run, part, &|scaler| scaler.mean_instances(run.now()));
            /// The fewest that it has had.
            "part.<name>.instances_min" = instances(run, part, &|scaler| scaler.extremes.0.into()) as u32;
            /// The most that it has had.
            "part.<name>.instances_max" = instances(run, part, &|scaler| scaler.extremes.1.into()) as u32;
        }
        for (name, counts) in (zones(run)) {
            /// Attempts that the services in a zone have received.
            "zone.<name>.requests" = counts.requests;
            /// How busy those services have been while up.
            "zone.<name>.utilisation_percent" ["%"] = 100.0 * counts.utilisation();
        }
        for (name, kind) in (kinds(can_shed)) {
            /// Attempts that parts of this kind have rejected.
            "kind.<name>.shed" = counts_of(run, kind).shed;
        }
        for (name, kind) in (kinds(has_queue)) {
            /// How busy the busiest machine of this kind has been while up.
            "kind.<name>.utilisation_percent" ["%"] = 100.0 * busiest(run, nodes_of(run, kind));
        }
    }
}

pub(super) fn read(run: &Scene<Studio>) -> Metrics {
    Studio::metrics(run)
}

fn instances(run: &Scene<Studio>, part: usize, scaled: &dyn Fn(&Autoscaler) -> f64) -> f64 {
    let fixed = nodes(run, part).count() as f64;
    run.system.platform.autoscaler(part).map_or(fixed, scaled)
}

fn zones(run: &Scene<Studio>) -> impl Iterator<Item = (String, Counts)> {
    (0..run.system.design().zones()).map(|zone| {
        let services = services_in(run.config(), zone);
        (
            zone_letter(zone).to_string(),
            run.system.meters.total(services, run.now()),
        )
    })
}

/// Whether a metric is the mean wait at a part that has yet to serve a request.
pub(super) fn is_wait_of_no_request(run: &Scene<Studio>, metric: &str) -> bool {
    let name = metric.strip_suffix(".wait_ms_mean");
    let Some(name) = name.and_then(|name| name.strip_prefix("part.")) else {
        return false;
    };
    let mut parts = parts(run, has_queue).into_iter();
    parts.any(|(id, part)| id == name && counts(run, part).served == 0)
}

fn has_queue(kind: Kind) -> bool {
    matches!(kind, Kind::Service | Kind::Database | Kind::Queue)
}

fn can_shed(kind: Kind) -> bool {
    has_queue(kind) || matches!(kind, Kind::Limiter | Kind::Breaker)
}

fn parts(run: &Scene<Studio>, filter: fn(Kind) -> bool) -> Vec<(String, usize)> {
    let parts = run.system.design().parts.iter().enumerate();
    parts
        .filter(|(_, part)| filter(part.kind))
        .map(|(index, part)| (part.id(), index))
        .collect()
}

fn nodes(run: &Scene<Studio>, part: usize) -> impl Iterator<Item = NodeId> {
    run.config().parts[part].nodes()
}

fn counts(run: &Scene<Studio>, part: usize) -> Counts {
    run.system.meters.total(nodes(run, part), run.now())
}

/// The kinds that pass `filter`, each with a name that a metric expression can use, whether or not
/// the design has such a part.
fn kinds(filter: fn(Kind) -> bool) -> impl Iterator<Item = (String, Kind)> {
    let kinds = Kind::ALL.into_iter().filter(move |kind| filter(*kind));
    kinds.map(|kind| (kind.name().replace('-', "_"), kind))
}

fn parts_of(run: &Scene<Studio>, kind: Kind) -> impl Iterator<Item = usize> {
    run.system.design().parts_of(kind)
}

fn nodes_of(run: &Scene<Studio>, kind: Kind) -> impl Iterator<Item = NodeId> {
    parts_of(run, kind).flat_map(move |part| nodes(run, part))
}

fn counts_of(run: &Scene<Studio>, kind: Kind) -> Counts {
    run.system.meters.total(nodes_of(run, kind), run.now())
}

fn clients(run: &Scene<Studio>) -> Counts {
    counts_of(run, Kind::Clients)
}

pub(super) fn utilisation(run: &Scene<Studio>, part: usize) -> f64 {
    if run.config().parts[part].kind != Kind::Database {
        return counts(run, part).utilisation();
    }
    busiest(run, nodes(run, part))
}

fn busiest(run: &Scene<Studio>, nodes: impl Iterator<Item = NodeId>) -> f64 {
    let each = nodes.map(|node| run.system.meters.machines[node.index()].total(run.now()));
    each.map(|counts| counts.utilisation()).fold(0.0, f64::max)
}

fn held_workers(run: &Scene<Studio>, part: usize) -> u32 {
    let running = nodes(run, part).filter(|node| !run.is_down(*node));
    running
        .filter_map(|node| Some(run.node(node).part.workers()?.held()))
        .sum()
}

fn longest_lag(run: &Scene<Studio>, part: usize) -> Span {
    nodes(run, part)
        .filter_map(|node| lag(run, node))
        .max()
        .unwrap_or_default()
}

fn group(run: &Scene<Studio>, part: usize) -> &Group {
    &run.system.meters.groups[run.config().parts[part].ordinal as usize]
}

fn group_timeliness(run: &Scene<Studio>, part: usize) -> Timeliness {
    group(run, part).deadlines.at(run.now())
}

fn timeliness(run: &Scene<Studio>) -> Timeliness {
    parts_of(run, Kind::Clients)
        .map(|part| group_timeliness(run, part))
        .sum()
}

fn served_share(run: &Scene<Studio>) -> f64 {
    let outcomes = Studio::outcomes(run);
    outcomes.share(outcomes.on_time).unwrap_or(1.0)
}

fn mean_stale_age(run: &Scene<Studio>) -> Span {
    let findings = &run.system.audit.findings;
    Span(findings.stale_age_sum.0 / findings.stale.count.max(1))
}

fn last_second(run: &Scene<Studio>) -> Second {
    run.system
        .meters
        .at(run.now(), &run.system.audit.findings)
        .last
        .second
}

fn recent_availability(second: Second) -> f64 {
    if second.succeeded == 0 && second.longest_wait.is_some() {
        return 0.0;
    }
    100.0 - 100.0 * f64::from(second.failed) / f64::from((second.succeeded + second.failed).max(1))
}
