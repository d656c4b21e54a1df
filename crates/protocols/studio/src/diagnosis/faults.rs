//! The faults that are in effect, and which of them a finding accounts for.

use faultline_runtime::Scene;
use faultline_sim::{Latency, Link, NodeId, Span, Status as State};

use super::{Cascade, Degraded, Finding, Hindrance, OverloadCause, RootProblem};
use crate::Studio;
use crate::moment::Moment;
use crate::status::{AnomalyKind, LossCause, MachineStatus, ZoneState};

/// A fault that has been injected, and not yet repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActiveFault {
    /// A machine is down.
    Crash(NodeId),
    /// A machine is paused.
    Pause(NodeId),
    /// A machine is running slowly.
    Slow(NodeId),
    /// All of a part's machines are running slowly.
    AllSlow(usize),
    /// A whole zone is in this state.
    Zone(u32, ZoneState),
    /// Machines have no power.
    PowerCut,
    /// Machines that need to talk cannot.
    Partition,
    /// The network drops more messages than the design says.
    Loss,
    /// The network takes longer than the design says.
    Delay,
    /// The network duplicates messages.
    Duplication,
}

/// Machines of one part that cannot do their job.
#[derive(Clone, Debug, PartialEq)]
pub struct Unresponsive {
    /// The part.
    pub part: usize,
    /// At least one machine, each with its condition.
    pub machines: Vec<(NodeId, Condition)>,
}

/// Why a machine cannot do its job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// It is down.
    Crashed,
    /// It is paused.
    Paused,
    /// None of its callers can reach it.
    CutOff,
    /// Requests reach it, but none of its responses gets back.
    Muted,
    /// It cannot reach this machine, which is its primary.
    ApartFrom(NodeId),
    /// Its whole zone is in this state.
    Zone(u32, ZoneState),
    /// It has no power.
    Unpowered,
}

impl Condition {
    /// The condition of a machine that cannot answer.
    fn of(moment: &Moment, machine: &MachineStatus) -> Self {
        let zone = machine.zone.unwrap_or(0);
        let state = moment.zone_state(machine);
        let is_everywhere = moment.status.zones.iter().all(|other| other.state == state);
        match (machine.state, state) {
            (_, ZoneState::Lost) | (State::Up, ZoneState::CutOff) => Self::Zone(zone, state),
            (_, ZoneState::Unpowered) if !is_everywhere => Self::Zone(zone, state),
            _ if machine.unpowered => Self::Unpowered,
            (State::Down, _) => Self::Crashed,
            (State::Paused, _) => Self::Paused,
            (State::Up, _) if moment.muted.contains(&machine.node) => Self::Muted,
            (State::Up, _) => Self::CutOff,
        }
    }

    fn fault(self, node: NodeId) -> ActiveFault {
        match self {
            Self::Crashed => ActiveFault::Crash(node),
            Self::Paused => ActiveFault::Pause(node),
            Self::CutOff | Self::Muted | Self::ApartFrom(_) => ActiveFault::Partition,
            Self::Zone(zone, state) => ActiveFault::Zone(zone, state),
            Self::Unpowered => ActiveFault::PowerCut,
        }
    }
}

impl Unresponsive {
    pub(super) fn of(moment: &Moment, part: usize) -> Option<Self> {
        Self::among(moment, part, |_| true)
    }

    pub(super) fn among(
        moment: &Moment,
        part: usize,
        filter: impl Fn(&MachineStatus) -> bool,
    ) -> Option<Self> {
        let machines: Vec<_> = moment
            .machines(part)
            .iter()
            .filter(|machine| moment.is_unresponsive(machine) && filter(machine))
            .map(|machine| (machine.node, Condition::of(moment, machine)))
            .collect();
        (!machines.is_empty()).then_some(Self { part, machines })
    }

    fn faults(&self) -> Vec<ActiveFault> {
        self.machines
            .iter()
            .map(|(node, condition)| condition.fault(*node))
            .collect()
    }
}

impl Finding {
    /// The active faults that this finding accounts for.
    pub fn faults(&self) -> Vec<ActiveFault> {
        let faults_of_hindrance = |hindrance| match hindrance {
            Some(Hindrance::Cut(..)) => vec![ActiveFault::Partition],
            Some(Hindrance::Loss(_)) => vec![ActiveFault::Loss],
            Some(Hindrance::Delay(_)) => vec![ActiveFault::Delay],
            Some(Hindrance::AllSlow(part)) => vec![ActiveFault::AllSlow(part)],
            Some(Hindrance::Slow(node)) => vec![ActiveFault::Slow(node)],
            _ => Vec::new(),
        };
        let faults_of_overload = |part, overload_cause: &Option<OverloadCause>| match overload_cause
        {
            Some(OverloadCause::Slow(node)) => vec![ActiveFault::Slow(*node)],
            Some(OverloadCause::AllSlow) => vec![ActiveFault::AllSlow(part)],
            Some(
                OverloadCause::FewerInstances(unresponsive)
                | OverloadCause::CacheDown(unresponsive),
            ) => unresponsive.faults(),
            _ => Vec::new(),
        };
        match self {
            Self::Outage(found) => found.machines.faults(),
            Self::DeadInstance(found) => found.machines.faults(),
            Self::CacheDown(found) => found.machines.faults(),
            Self::Survival(found) => found.machines.faults(),
            Self::Unavailable(found) => found
                .machines
                .iter()
                .flat_map(Unresponsive::faults)
                .collect(),
            Self::Overload(found) => faults_of_overload(found.part, &found.cause),
            Self::Cascade(Cascade { root, .. }) | Self::Degraded(Degraded { root, .. }) => {
                match &root.problem {
                    Some(RootProblem::Unresponsive(unresponsive)) => unresponsive.faults(),
                    Some(RootProblem::Hindered(_, cause)) => faults_of_hindrance(Some(*cause)),
                    Some(RootProblem::Overloaded(cause)) => faults_of_overload(root.part, cause),
                    _ => Vec::new(),
                }
            }
            Self::Timeouts(found) => faults_of_hindrance(found.cause),
            Self::CacheTimeouts(found) => faults_of_hindrance(found.calls.cause),
            Self::Late(found) => faults_of_hindrance(found.cause.map(|(.., cause)| cause)),
            Self::Loss(found) => match found.example.kind {
                AnomalyKind::Lost {
                    cause: LossCause::NotCopied { crashed: true, .. },
                    ..
                } => {
                    vec![ActiveFault::Crash(found.example.machine)]
                }
                _ => Vec::new(),
            },
            _ => Vec::new(),
        }
    }
}

/// The links between a connection's machines, in both directions.
fn links(run: &Scene<Studio>, connection: usize) -> impl Iterator<Item = &Link> {
    let plan = run.config();
    let network = run.network();
    let ends = &plan.design.connections[connection];
    plan.parts[ends.from].nodes().flat_map(move |from| {
        let targets = plan.parts[ends.to].nodes();
        targets.flat_map(move |to| [network.link(from, to), network.link(to, from)])
    })
}

/// The longest that a message can take on a link, if a fault has made that longer than usual.
fn delay(link: &Link, usual: Span) -> Option<Span> {
    let (Latency::Constant(mut longest)
    | Latency::Uniform {
        max: mut longest, ..
    }) = link.latency
    else {
        return None;
    };
    if link.reorder_percent > 0.0 {
        longest += link.reorder_by;
    }
    (longest > usual * 2).then_some(longest)
}

/// The longest such delay on a connection, allowing for the usual latency between zones.
pub(super) fn longest_delay(run: &Scene<Studio>, connection: usize) -> Option<Span> {
    let plan = run.config();
    let mut usual = plan.links[connection].settings.latency;
    if plan.design.zones() > 1 {
        usual += plan.design.site().zone_latency;
    }
    links(run, connection)
        .filter_map(|link| delay(link, usual))
        .max()
}

pub(super) fn active(run: &Scene<Studio>, moment: &Moment) -> Vec<ActiveFault> {
    let is_isolated = |node| moment.zone_state(moment.machine(node)) == ZoneState::CutOff;
    let fault = |node| {
        let machine = moment.machine(node);
        let part = moment.part_of(node);
        if machine.state != State::Up || is_isolated(node) {
            Some(Condition::of(moment, machine).fault(node))
        } else if moment.is_all_slow(part) {
            Some(ActiveFault::AllSlow(part))
        } else {
            moment
                .slow
                .contains(&node)
                .then_some(ActiveFault::Slow(node))
        }
    };
    let mut loses = false;
    let mut delays = false;
    let mut duplicates = false;
    for (connection, planned) in run.config().links.iter().enumerate() {
        delays |= longest_delay(run, connection).is_some();
        for link in links(run, connection) {
            loses |= link.loss_percent > planned.settings.loss;
            duplicates |= link.duplicate_percent > 0.0;
        }
    }
    let network = [
        moment
            .cuts
            .iter()
            .any(|(node, other)| !is_isolated(*node) && !is_isolated(*other))
            .then_some(ActiveFault::Partition),
        loses.then_some(ActiveFault::Loss),
        delays.then_some(ActiveFault::Delay),
        duplicates.then_some(ActiveFault::Duplication),
    ];
    let mut faults = Vec::new();
    for fault in run.ids().map(fault).chain(network).flatten() {
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    faults
}
