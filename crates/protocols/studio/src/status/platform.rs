//! The status of zones, autoscalers and unflushed writes.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Time};

use crate::Studio;
use crate::design::Kind;
use crate::message::{LogEntry, RequestId};
use crate::meters::Meters;
use crate::plan::Plan;

/// A zone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ZoneStatus {
    /// The state of the zone as a whole.
    pub state: ZoneState,
    /// When that state began.
    pub since: Time,
    /// The requests that its services received.
    pub rate: f64,
}

/// The state of a whole zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoneState {
    /// It is working, although single machines may be down.
    Up,
    /// Its machines and their disks have been destroyed.
    Lost,
    /// Its machines can reach only each other.
    CutOff,
    /// Its machines have no power.
    Unpowered,
}

/// A service's autoscaler.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scaling {
    /// The instances that are in service, including any that have crashed.
    pub serving: u32,
    /// Those that are not ready yet.
    pub starting: u32,
    /// The minimum number of instances.
    pub min: u32,
    /// The maximum number of instances.
    pub max: u32,
    /// The utilisation that it has measured over the last few seconds.
    pub signal: f64,
    /// The utilisation that it aims for.
    pub target: f64,
    /// When the next instance will be ready.
    pub next_ready: Option<Time>,
    /// Its latest decision.
    pub last_change: Option<ScalingChange>,
}

/// An autoscaler's decision.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ScalingChange {
    /// When it was made.
    pub at: Time,
    /// How many instances were serving or starting before it.
    pub from: u32,
    /// How many instances were serving or starting after it.
    pub to: u32,
    /// The utilisation that led to it.
    pub signal: f64,
}

pub(crate) fn services_in(plan: &Plan, zone: u32) -> impl Iterator<Item = NodeId> {
    let nodes = (0..plan.node_count()).map(NodeId);
    nodes.filter(move |node| {
        plan.zone_of(*node).unwrap_or(0) == zone && plan.kind_of(*node) == Kind::Service
    })
}

pub(super) fn zones(run: &Scene<Studio>, meters: &Meters) -> Vec<ZoneStatus> {
    let rate = |node: NodeId| meters.machines[node.index()].last.requests;
    let states = (0..).zip(&run.system.platform.zones.states);
    states
        .map(|(zone, &(state, since))| ZoneStatus {
            state,
            since,
            rate: services_in(run.config(), zone).map(rate).sum::<u64>() as f64,
        })
        .collect()
}

/// The writes that a database's primary has applied, but has yet to flush.
pub(crate) fn unflushed(run: &Scene<Studio>, part: usize) -> impl Iterator<Item = RequestId> {
    let store = &run.disk(run.system.audit.primary(part)).store;
    let entries = store.entries_after(store.flushed_length(run.now()));
    entries
        .filter_map(LogEntry::record)
        .map(|record| record.request.id)
}
