//! `Moment` is a snapshot of a run at its cursor: the design, its status and its network faults.
//! The diagnosis and the picture both query it, so that the two always agree.

use std::ops::Range;

use faultline_runtime::{Scene, Values};
use faultline_sim::{NodeId, Span, Status as State, Time};

use crate::Studio;
use crate::design::{Design, Kind, settings};
use crate::status::{Load, MachineStatus, Role, Second, Status, ZoneState};

/// Beyond this utilisation, queues grow quickly.
pub(crate) const NEAR_LIMIT: f64 = 0.85;
/// A machine is saturated at 97% occupancy if requests also wait for 8 service times. Either
/// alone happens by chance well below the limit.
const SATURATED_OCCUPANCY: f64 = 0.97;
const SATURATED_WAIT: f64 = 8.0;

pub(crate) struct Moment {
    pub design: Design,
    pub status: Status,
    /// The pairs of machines that need to talk and cannot, in both orders and sorted.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// The machines that hear a caller, but whose responses do not reach it.
    pub muted: Vec<NodeId>,
    /// The machines that a fault has slowed down.
    pub slow: Vec<NodeId>,
    /// For each connection, the share of messages that the network drops.
    pub loss: Vec<f64>,
    /// For each connection, how long its caller waits.
    pub timeouts: Vec<Span>,
    /// Whether the last whole second began after the latest fault or repair, and so shows its effect.
    pub is_settled: bool,
    /// The parts, callers first.
    pub order: Vec<usize>,
    /// For each part, the utilisation of its busiest machine over all whole seconds.
    pub mean_utilisation_by_part: Vec<f64>,
    /// The database machines whose logs an election can rely on.
    pub in_sync: Vec<NodeId>,
    /// For each connection, whether a request goes on if its call fails.
    pub optional_calls: Vec<bool>,
    /// For each connection, whether writes or payments are sent along it.
    pub write_calls: Vec<bool>,
    /// For each part, whether some route to it has no optional call.
    required: Vec<bool>,
    cut_off: Vec<NodeId>,
    /// For each node, when it last started, resumed or became a primary.
    serving_since: Vec<Time>,
    /// For each node, its part and its index within the part.
    node_locations: Vec<(usize, usize)>,
}

/// Whether a machine is running as its database's rightful primary.
pub(crate) fn is_primary(machine: &MachineStatus) -> bool {
    machine.state == State::Up && matches!(machine.role, Role::Primary | Role::NewPrimary)
}

/// Whether a machine is meant to be taking requests.
pub(crate) fn is_in_use(machine: &MachineStatus) -> bool {
    !matches!(machine.role, Role::Spare | Role::Starting)
}

/// Whether workers spend longer waiting for calls than working.
fn mostly_waits(load: &Load) -> bool {
    load.occupied > load.utilisation.map(|busy| 2.0 * busy)
}

impl Moment {
    pub fn of(run: &Scene<Studio>) -> Self {
        let design = run.system.design();
        let status = Status::of(run);
        let network = run.network();
        let nodes = |part: usize| {
            status.parts[part]
                .machines
                .iter()
                .map(|machine| machine.node)
        };
        let links = || {
            design
                .connections
                .iter()
                .map(|connection| (connection.from, connection.to))
        };
        let mut cuts = Vec::new();
        let mut muted = Vec::new();
        if network.is_partitioned() || network.has_cuts() {
            for (from, to) in
                links().chain(design.parts_of(Kind::Database).map(|part| (part, part)))
            {
                for (a, b) in nodes(from).flat_map(|a| nodes(to).map(move |b| (a, b))) {
                    if a != b && (network.is_cut(a, b) || network.is_cut(b, a)) {
                        cuts.extend([(a, b), (b, a)]);
                        if from != to && !network.is_cut(a, b) {
                            muted.push(b);
                        }
                    }
                }
            }
            cuts.sort();
        }
        let first = |part: usize| status.parts[part].machines[0].node;
        let loss =
            links().map(|(from, to)| network.link(first(from), first(to)).loss_percent / 100.0);
        let parts = 0..design.parts.len();
        let tiers = design.tiers();
        let mut order: Vec<usize> = parts.clone().collect();
        order.sort_by_key(|part| tiers[*part]);
        let meters = run.system.meters.at(run.now(), &run.system.audit.findings);
        let busy = |node: NodeId| meters.machines[node.index()].past.utilisation();
        let optional_calls: Vec<_> = run
            .config()
            .links
            .iter()
            .map(|link| link.settings.optional)
            .collect();
        let mut required = vec![false; order.len()];
        for &part in &order {
            required[part] = design.parts[part].kind == Kind::Clients
                || design.incoming(part).any(|index| {
                    !optional_calls[index] && required[design.connections[index].from]
                });
        }
        let mut moment = Self {
            optional_calls,
            write_calls: run.config().write_calls(),
            required,
            mean_utilisation_by_part: parts
                .clone()
                .map(|part| nodes(part).map(busy).fold(0.0, f64::max))
                .collect(),
            design: design.clone(),
            cuts,
            muted,
            slow: parts
                .clone()
                .flat_map(nodes)
                .filter(|node| network.slowness(*node) > 1.0)
                .collect(),
            loss: loss.collect(),
            timeouts: run
                .config()
                .links
                .iter()
                .map(|link| link.settings.timeout)
                .collect(),
            is_settled: run.system.last_fault + Span::from_secs(1)
                <= Time::from_secs(status.seconds.len() as u64),
            order,
            in_sync: design
                .parts_of(Kind::Database)
                .flat_map(nodes)
                .filter(|node| run.disk(*node).store.in_sync)
                .collect(),
            cut_off: Vec::new(),
            serving_since: meters
                .machines
                .iter()
                .map(|meter| meter.since.max(meter.promoted))
                .collect(),
            node_locations: parts
                .flat_map(|part| (0..nodes(part).len()).map(move |index| (part, index)))
                .collect(),
            status,
        };
        moment.cut_off = moment.find_cut_off();
        moment
    }

    /// Finds the machines that are cut off from their callers. A machine is not included if its
    /// callers are the ones that are cut off.
    fn find_cut_off(&self) -> Vec<NodeId> {
        let mut found = Vec::new();
        for &part in &self.order {
            let callers = || self.callers(part).flat_map(|caller| self.machines(caller));
            for machine in self.machines(part) {
                if self.zone_state(machine) == ZoneState::CutOff
                    || callers().all(|caller| self.is_cut(caller.node, machine.node))
                        && callers().any(|caller| !found.contains(&caller.node))
                {
                    found.push(machine.node);
                }
            }
        }
        found
    }

    pub fn parts(&self) -> Range<usize> {
        0..self.design.parts.len()
    }

    pub fn kind(&self, part: usize) -> Kind {
        self.design.parts[part].kind
    }

    pub fn label(&self, part: usize) -> String {
        self.design.parts[part].label()
    }

    pub fn settings(&self, part: usize) -> &Values {
        &self.design.parts[part].settings
    }

    pub fn load(&self, part: usize) -> &Load {
        &self.status.parts[part].load
    }

    pub fn machines(&self, part: usize) -> &[MachineStatus] {
        &self.status.parts[part].machines
    }

    pub fn part_of(&self, node: NodeId) -> usize {
        self.node_locations[node.index()].0
    }

    pub fn machine(&self, node: NodeId) -> &MachineStatus {
        let (part, index) = self.node_locations[node.index()];
        &self.machines(part)[index]
    }

    pub fn callers(&self, part: usize) -> impl Iterator<Item = usize> {
        self.design
            .incoming(part)
            .map(|connection| self.design.connections[connection].from)
    }

    /// A connection's caller, and the part that it calls.
    pub fn ends(&self, connection: usize) -> (usize, usize) {
        let ends = &self.design.connections[connection];
        (ends.from, ends.to)
    }

    /// Whether every route to a part has an optional call, so that requests can succeed without it.
    pub fn is_optional(&self, part: usize) -> bool {
        !self.required[part]
    }

    pub fn zone_state(&self, machine: &MachineStatus) -> ZoneState {
        machine
            .zone
            .map_or(ZoneState::Up, |zone| self.status.zones[zone as usize].state)
    }

    /// Whether a part has several machines, and a fault has slowed them all.
    pub fn is_all_slow(&self, part: usize) -> bool {
        let machines = self.machines(part);
        machines.len() > 1
            && machines
                .iter()
                .all(|machine| self.slow.contains(&machine.node))
    }

    /// Whether anything spreads requests over a service's instances.
    pub fn is_balanced(&self, part: usize) -> bool {
        self.callers(part)
            .any(|caller| matches!(self.kind(caller), Kind::Balancer | Kind::Queue))
            || self.design.parts[part].autoscales()
            || self
                .design
                .incoming(part)
                .any(|index| self.design.link(index).spread)
    }

    /// Whether a service has instances that get no requests.
    pub fn lacks_balancer(&self, part: usize) -> bool {
        self.kind(part) == Kind::Service && self.machines(part).len() > 1 && !self.is_balanced(part)
    }

    pub fn has_workers(&self, part: usize) -> bool {
        matches!(self.kind(part), Kind::Service | Kind::Database)
    }

    /// The settings of each group of clients.
    pub fn clients(&self) -> impl Iterator<Item = settings::Clients> {
        let groups = self.design.parts_of(Kind::Clients);
        groups.map(|part| settings::Clients::read(self.settings(part)))
    }

    /// The share of its requests that a part rejects, if that is at least one in a hundred.
    pub fn rejected(&self, part: usize) -> Option<f64> {
        Some(self.load(part).shed / self.load(part).rate.max(1.0)).filter(|share| *share >= 0.01)
    }

    /// Whether a part is a circuit breaker that lets at most a probe through.
    pub fn is_open(&self, part: usize) -> bool {
        let machine = &self.machines(part)[0];
        self.can_answer(machine) && matches!(machine.role, Role::Open | Role::HalfOpen)
    }

    /// A queue in front of a part, if every route to it has one, so that no client waits for it.
    pub fn queue_before(&self, part: usize) -> Option<usize> {
        self.design.parts_of(Kind::Queue).next()?;
        // Work this out in one topological pass, because a graph can have far more routes than
        // parts.
        let mut queues = vec![None; self.order.len()];
        for &next in &self.order {
            for caller in self.callers(next) {
                queues[next] = match self.kind(caller) {
                    Kind::Queue => Some(caller),
                    _ => queues[caller],
                };
                if queues[next].is_none() {
                    break;
                }
            }
        }
        queues[part]
    }

    /// The connections over which requests come to a part, nearest first.
    pub fn upstream(&self, part: usize) -> Vec<usize> {
        let mut found: Vec<usize> = Vec::new();
        for &next in self.order.iter().rev() {
            if next == part
                || found
                    .iter()
                    .any(|index| self.design.connections[*index].from == next)
            {
                found.extend(self.design.incoming(next));
            }
        }
        found
    }

    pub fn is_cut(&self, node: NodeId, other: NodeId) -> bool {
        self.cuts.binary_search(&(node, other)).is_ok()
    }

    /// Whether none of a machine's callers can reach it.
    pub fn is_cut_off(&self, node: NodeId) -> bool {
        self.cut_off.contains(&node)
    }

    /// A caller on a connection, and a machine at its other end that it cannot reach.
    pub fn cut_on(&self, connection: usize) -> Option<(NodeId, NodeId)> {
        let ends = &self.design.connections[connection];
        self.cuts
            .iter()
            .copied()
            .find(|(a, b)| (self.part_of(*a), self.part_of(*b)) == (ends.from, ends.to))
    }

    pub fn can_answer(&self, machine: &MachineStatus) -> bool {
        machine.state == State::Up && !self.is_cut_off(machine.node)
    }

    pub fn is_unresponsive(&self, machine: &MachineStatus) -> bool {
        is_in_use(machine) && !self.can_answer(machine)
    }

    fn serves(&self, machine: &MachineStatus) -> bool {
        self.can_answer(machine)
            && (self.kind(self.part_of(machine.node)) != Kind::Database || is_primary(machine))
    }

    /// Whether a part that is in use has no machine that can do its job.
    pub fn is_unavailable(&self, part: usize) -> bool {
        let in_use = || {
            self.machines(part)
                .iter()
                .filter(|machine| is_in_use(machine))
        };
        in_use().next().is_some() && !in_use().any(|machine| self.serves(machine))
    }

    /// Whether a database has a replica that is answering reads.
    pub fn reads_from_replica(&self, part: usize) -> bool {
        let is_reader =
            |machine: &MachineStatus| machine.role == Role::Replica && self.can_answer(machine);
        self.machines(part).iter().any(is_reader)
            && settings::Database::read(self.settings(part)).replica_reads
    }

    /// Whether no request on a connection can be answered.
    pub fn is_dead(&self, connection: usize) -> bool {
        let ends = &self.design.connections[connection];
        self.is_unavailable(ends.from)
            || self.is_unavailable(ends.to) && !self.reads_from_replica(ends.to)
    }

    /// Whether a machine has more work than its workers can do.
    pub fn is_saturated(&self, machine: &MachineStatus) -> bool {
        let part = self.part_of(machine.node);
        let load = &machine.load;
        let work = match self.kind(part) {
            _ if machine.state != State::Up
                || load.occupied < Some(SATURATED_OCCUPANCY)
                || mostly_waits(load) =>
            {
                return false;
            }
            Kind::Service => settings::Service::read(self.settings(part)).service_time,
            Kind::Database => settings::Database::read(self.settings(part)).write_time,
            _ => return false,
        };
        load.shed > 0.0 || load.wait > work.scaled(SATURATED_WAIT)
    }

    /// Whether a service has run out of workers, because they are waiting for calls.
    pub fn is_starved(&self, part: usize) -> bool {
        let is_full = |machine: &MachineStatus| {
            machine.load.occupied >= Some(SATURATED_OCCUPANCY) && machine.load.queue > 0
        };
        self.kind(part) == Kind::Service
            && mostly_waits(self.load(part))
            && !self.is_unavailable(part)
            && (self.rejected(part).is_some() || self.machines(part).iter().any(is_full))
    }

    /// Whether a machine has restarted or resumed within the last `seconds`.
    pub fn has_recently_returned(&self, machine: &MachineStatus, seconds: u64) -> bool {
        machine.state == State::Up
            && machine.since > Time::ZERO
            && self.status.now.since(machine.since) < Span::from_secs(seconds)
    }

    /// Whether a part has recovered so recently that the last whole second still includes its
    /// outage.
    pub fn is_recovering(&self, part: usize) -> bool {
        let start = Time::from_secs((self.status.seconds.len() as u64).saturating_sub(1));
        let serving = self
            .machines(part)
            .iter()
            .filter(|machine| self.serves(machine));
        serving
            .map(|machine| self.serving_since[machine.node.index()])
            .min()
            > Some(start)
    }

    /// The last whole second.
    pub fn second(&self) -> Second {
        self.status
            .seconds
            .iter()
            .next_back()
            .copied()
            .unwrap_or_default()
    }

    /// The share of requests that failed, among those that ended in the last whole second.
    pub fn failing(&self) -> f64 {
        let Second {
            succeeded, failed, ..
        } = self.second();
        f64::from(failed) / f64::from((succeeded + failed).max(1))
    }

    /// Whether any request has failed since the last whole second began.
    pub fn has_fresh_failures(&self) -> bool {
        self.second().failed > 0 || self.status.totals.failed > self.so_far(|second| second.failed)
    }

    /// A total up to the end of the last whole second. It lags behind the results table, so it is
    /// never shown to the user.
    pub fn so_far(&self, count: fn(&Second) -> u32) -> u64 {
        self.status
            .seconds
            .iter()
            .map(|second| u64::from(count(second)))
            .sum()
    }
}
