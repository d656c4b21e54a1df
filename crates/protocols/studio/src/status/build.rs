//! Builds a [`Status`] from the meters, the audit and the machines.

use faultline_load::breaker::circuit_breaker::State;
use faultline_runtime::Scene;
use faultline_sim::{NodeId, Span};

use super::{Load, MachineStatus, Outcomes, PartStatus, Role, Status, Totals, ZoneState, platform};
use crate::Studio;
use crate::design::Kind;
use crate::machine::{add_usage, awaited};
use crate::message::Change;
use crate::meters::{Counts, Meters};
use crate::parts::Part;
use crate::platform::Instance;

impl Status {
    /// The status of a run at its cursor.
    pub fn of(run: &Scene<Studio>) -> Self {
        let findings = &run.system.audit.findings;
        let meters = run.system.meters.at(run.now(), findings);
        let mut anomalies: Vec<_> = findings.anomalies().copied().collect();
        anomalies.sort_by_key(|anomaly| anomaly.at);
        let mut connections = meters.last.connections.clone();
        for node in run.ids().filter(|node| !run.is_down(*node)) {
            add_usage(&run.world, node, &mut connections);
        }
        let parts: Vec<_> = (0..run.config().parts.len())
            .map(|index| part(run, &meters, index))
            .collect();
        for machine in parts.iter().flat_map(|part| &part.machines) {
            for &connection in &machine.awaited {
                connections[connection].held += 1;
            }
        }
        Self {
            now: run.now(),
            parts,
            connections,
            zones: platform::zones(run, &meters),
            totals: totals(run),
            seconds: meters.seconds.clone(),
            anomalies,
            recent: meters.recent.iter().copied().collect(),
            slowest: meters.slowest.clone(),
            failed: meters.failed.iter().copied().collect(),
        }
    }
}

fn totals(run: &Scene<Studio>) -> Totals {
    let plan = run.config();
    let meters = &run.system.meters;
    let findings = &run.system.audit.findings;
    let clients = meters.total(
        run.ids()
            .filter(|node| plan.kind_of(*node) == Kind::Clients),
        run.now(),
    );
    let percentiles = meters.latencies.percentiles().unwrap_or_default();
    Totals {
        requests: clients.requests,
        succeeded: clients.succeeded,
        failed: clients.failed,
        availability: clients.availability(),
        outcomes: meters.outcomes(run.now()),
        p50: percentiles.p50,
        p99: percentiles.p99,
        retries: meters.retries,
        shed: meters.total(run.ids(), run.now()).shed,
        lost_writes: findings.lost_writes(),
        recovered_writes: findings.recovered_writes(),
        unsaved_writes: run.system.audit.unsaved_writes(),
        duplicate_writes: findings.duplicates.count,
        stale_reads: findings.stale.count,
        own_writes_missed: findings.own_writes_missed,
        ghost_reads: findings.ghosts.count,
        degraded: findings.degraded,
        skipped_writes: findings.skipped_writes,
        uncharged_payments: findings.uncharged_payments,
        charges: findings.charges,
        duplicate_charges: findings.duplicate_charges,
        orphaned_charges: findings.orphaned_charges,
        pending_writes: run
            .ids()
            .map(|node| u64::from(run.disk(node).backlog.len()))
            .sum(),
        cost_usd: run.system.platform.cost_usd(run).into(),
    }
}

/// The figures that follow from a second's counts, for one or all of the machines like `node`.
fn rates(run: &Scene<Studio>, node: NodeId, counts: Counts) -> Load {
    let part = &run.node(node).part;
    Load {
        rate: counts.requests as f64,
        errors: counts.failed as f64,
        failing: 1.0 - counts.availability(),
        shed: counts.shed as f64,
        shed_payments: counts.shed_payments as f64,
        utilisation: part.occupancy().map(|_| counts.utilisation()),
        occupied: part.workers().map(|_| counts.occupied()),
        work_time: counts.mean_work(),
        wait: counts.mean_wait(),
        copy_delay: counts.copy_delay(),
        hit_rate: counts.hit_rate().filter(|_| matches!(part, Part::Cache(_))),
        ..Load::default()
    }
}

fn part(run: &Scene<Studio>, meters: &Meters, index: usize) -> PartStatus {
    let plan = &run.config().parts[index];
    let audit = &run.system.audit;
    let machines: Vec<_> = plan
        .nodes()
        .map(|node| machine(run, meters, node))
        .collect();
    let loads = || machines.iter().map(|machine| machine.load);
    let counts = plan
        .nodes()
        .map(|node| meters.machines[node.index()].last)
        .sum();
    let mut load = Load {
        workers: loads().map(|load| load.workers).sum(),
        working: loads().map(|load| load.working).sum(),
        held: loads().map(|load| load.held).sum(),
        queue: loads().map(|load| load.queue).sum(),
        queue_limit: loads().map(|load| load.queue_limit).sum(),
        entries: loads().map(|load| load.entries).sum(),
        lag: loads().filter_map(|load| load.lag).max(),
        ..rates(run, plan.node(0), counts)
    };
    let primary = audit.primary(index);
    let mut awaiting_replica = 0;
    if let Part::Database(database) = &run.node(primary).part {
        load.utilisation = loads().filter_map(|load| load.utilisation).reduce(f64::max);
        load.entries = run.disk(primary).store.keys();
        if !run.is_down(primary) {
            awaiting_replica = database.awaiting_replica();
        }
    }
    PartStatus {
        load,
        machines,
        lost_writes: audit.findings.lost_by_part[index],
        deduplicated: meters.total(plan.nodes(), run.now()).deduplicated,
        moving: plan.database.and_then(|_| moving(run, index)),
        keys: meters.last.keys[index],
        unflushed: platform::unflushed(run, index).count() as u32,
        scaling: run
            .system
            .platform
            .autoscaler(index)
            .map(|scaler| scaler.status()),
        awaiting_replica,
        outcomes: match plan.kind {
            Kind::Clients => meters.groups[plan.ordinal as usize].waits.at(run.now()),
            _ => Outcomes::default(),
        },
    }
}

pub(crate) fn moving(run: &Scene<Studio>, part: usize) -> Option<f64> {
    let plan = run.config();
    let store = &run.disk(run.system.audit.primary(part)).store;
    let shards = plan.shards_of(part)?;
    let mut done = 0.0;
    let mut total = 0.0;
    for stage in 1..=shards.stage_at(run.now()) {
        for source in shards.sources(stage, part) {
            done += f64::from(store.adopted(stage, source));
            total += f64::from(plan.keys);
        }
    }
    (done < total).then(|| done / total)
}

fn machine(run: &Scene<Studio>, meters: &Meters, node: NodeId) -> MachineStatus {
    let meter = &meters.machines[node.index()];
    let part = &run.node(node).part;
    let disk = run.disk(node);
    let mut load = Load {
        queue: backlog(run, node),
        lag: lag(run, node),
        ..rates(run, node, meter.last)
    };
    if let Some(workers) = part.workers() {
        let plan = workers.station.plan();
        load.queue_limit = if run.system.is_in_service(node) {
            plan.limit.map_or(0, |limit| limit - plan.workers)
        } else {
            load.queue
        };
        if !run.is_down(node) {
            load.working = workers.station.busy();
            load.held = workers.held();
            // An instance that has been taken out of service still finishes its requests.
            load.workers = if run.system.is_in_service(node) {
                plan.workers
            } else {
                load.working + load.held
            };
        }
    }
    match part {
        Part::Cache(cache) if !run.is_down(node) => load.entries = cache.entries(),
        Part::Database(_) => load.entries = disk.store.keys(),
        Part::Queue(queue) => load.queue_limit = queue.settings.capacity,
        _ => {}
    }
    let avoids = |caller| {
        !run.is_down(caller)
            && matches!(&run.node(caller).part, Part::Balancer(balancer) if balancer.avoids(node))
    };
    let has_dropped = |caller| {
        !run.is_down(caller)
            && matches!(&run.node(caller).part, Part::Queue(queue) if queue.has_dropped(node))
    };
    MachineStatus {
        node,
        name: run.name(node),
        state: run.status(node).unwrap_or(faultline_sim::Status::Down),
        since: meter.since,
        zone: run.config().zone_of(node),
        unpowered: run.system.platform.zones.machines[node.index()] == ZoneState::Unpowered,
        slowness: run.network().slowness(node),
        awaited: if run.is_down(node) {
            Vec::new()
        } else {
            awaited(&run.world, node)
        },
        role: role(run, node),
        unhealthy: run.config().callers(run.system.part_of(node)).any(avoids),
        dropped: run
            .config()
            .callers(run.system.part_of(node))
            .any(has_dropped),
        load,
    }
}

/// The requests or messages that wait at a machine.
pub(crate) fn backlog(run: &Scene<Studio>, node: NodeId) -> u32 {
    match run.node(node).part.workers() {
        Some(workers) if !run.is_down(node) => workers.waiting(),
        _ => run.disk(node).backlog.len(),
    }
}

/// See [`Load::lag`].
pub(crate) fn lag(run: &Scene<Studio>, node: NodeId) -> Option<Span> {
    match &run.node(node).part {
        Part::Database(database) if !run.is_down(node) && !database.is_primary() => {
            Some(replica_lag(run, node))
        }
        _ => Some(run.now().since(run.disk(node).backlog.oldest()?.began)),
    }
}

fn replica_lag(run: &Scene<Studio>, node: NodeId) -> Span {
    let primary = run.system.audit.primary(run.system.part_of(node));
    let mut missing = run
        .disk(primary)
        .store
        .entries_after(run.disk(node).store.length());
    let oldest = missing.find_map(|entry| match entry.change {
        Change::Write(record) => Some(run.now().since(record.value.stored)),
        _ => None,
    });
    oldest.unwrap_or_default()
}

fn role(run: &Scene<Studio>, node: NodeId) -> Role {
    let part = run.system.part_of(node);
    match &run.node(node).part {
        _ if run.now() < run.config().joins_at(node) => Role::Spare,
        Part::Database(database) if !database.is_primary() => Role::Replica,
        Part::Database(_) if run.system.audit.primary(part) != node => Role::OldPrimary,
        Part::Database(_) if run.config().parts[part].node(0) != node => Role::NewPrimary,
        Part::Database(_) => Role::Primary,
        Part::Breaker(breaker) => match breaker.circuit.state() {
            State::Closed => Role::Closed,
            State::Open => Role::Open,
            State::HalfOpen => Role::HalfOpen,
        },
        _ => match run.system.platform.instance(run.config(), node) {
            Instance::Spare => Role::Spare,
            Instance::Starting(_) => Role::Starting,
            Instance::Serving => Role::Plain,
        },
    }
}
