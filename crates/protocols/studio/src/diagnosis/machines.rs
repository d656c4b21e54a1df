//! Machines that have crashed, are paused or are cut off, and what still works without them.

use faultline_runtime::Scene;
use faultline_sim::NodeId;

use super::{Condition, Finding, Unresponsive, shards};
use crate::Studio;
use crate::design::{Kind, settings};
use crate::moment::{Moment, is_in_use, is_primary};
use crate::status::{MachineStatus, Role};

/// A part, other than a database or a cache, none of whose machines can answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    /// Its machines.
    pub machines: Unresponsive,
    /// The consequence.
    pub impact: Impact,
}

/// The consequence of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impact {
    /// It is a group of clients.
    NoRequests,
    /// Clients wait for it.
    Unanswered,
    /// Only optional calls need it.
    Optional,
    /// Only this queue's deliveries need it, and the queue is empty.
    NoDeliveries(usize),
    /// Only this queue's deliveries need it, and writes are waiting there.
    PilingUp(usize),
}

impl Impact {
    /// The queue whose deliveries suffer, if clients do not wait for the part.
    pub fn queue(self) -> Option<usize> {
        match self {
            Self::NoDeliveries(queue) | Self::PilingUp(queue) => Some(queue),
            Self::NoRequests | Self::Optional | Self::Unanswered => None,
        }
    }
}

/// Instances that cannot answer, and are still being sent requests.
#[derive(Clone, Debug, PartialEq)]
pub struct DeadInstance {
    /// The instances.
    pub machines: Unresponsive,
    /// Why requests still go there.
    pub routing: Routing,
}

/// Why requests still go to a dead instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// This balancer's health checks have yet to fail.
    Unnoticed(usize),
    /// This balancer has no health checks.
    Unchecked(usize),
    /// Service discovery has yet to drop it.
    Undiscovered,
    /// There is no balancer.
    Unbalanced,
}

/// Nodes of a cache that cannot answer.
#[derive(Clone, Debug, PartialEq)]
pub struct CacheDown {
    /// The nodes.
    pub machines: Unresponsive,
    /// Whether the cache has no others.
    pub is_whole_cache: bool,
}

/// A fault that the design has worked around.
#[derive(Clone, Debug, PartialEq)]
pub struct Survival {
    /// The machines that it does without.
    pub machines: Unresponsive,
    /// How it does so.
    pub workaround: Workaround,
}

/// How a part does without some of its machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Workaround {
    /// A replica has become the `primary`, and no acknowledged write is lost. `is_alone` means that
    /// replication `is_synchronous` but no replica is left, so writes are not replicated.
    Failover {
        primary: NodeId,
        is_synchronous: bool,
        is_alone: bool,
    },
    /// This machine is still the primary.
    SamePrimary(NodeId),
    /// Only `left` of `all` of a service's instances still answer.
    OtherInstances { left: usize, all: usize },
    /// Its balancer has other services to use.
    OtherServices,
}

/// The parts that are down with no substitute, except caches and clients, most urgent first. Those
/// that clients wait for precede those behind a queue. Within each group, callers precede their
/// dependencies, because no request gets past a caller that is down.
pub(super) fn unavailable_parts(moment: &Moment) -> Vec<usize> {
    let mut parts = Vec::new();
    for is_queued in [false, true] {
        for &part in &moment.order {
            if moment.is_unavailable(part)
                && !matches!(moment.kind(part), Kind::Cache | Kind::Clients)
                && moment.queue_before(part).is_some() == is_queued
                && !has_substitute(moment, part)
            {
                parts.push(part);
            }
        }
    }
    parts
}

/// Whether only balancers call this service, and each can route to another service that is up.
fn has_substitute(moment: &Moment, part: usize) -> bool {
    moment.callers(part).all(|caller| {
        moment.kind(caller) == Kind::Balancer
            && moment
                .design
                .outgoing(caller)
                .any(|index| !moment.is_unavailable(moment.ends(index).1))
    })
}

/// Whether a part's work can still be done, by its own machines or by another service's.
fn is_still_served(moment: &Moment, part: usize) -> bool {
    !matches!(moment.kind(part), Kind::Cache | Kind::Clients)
        && (!moment.is_unavailable(part) || has_substitute(moment, part))
}

pub(super) fn outages(run: &Scene<Studio>, moment: &Moment) -> Vec<Finding> {
    let finding = |part: usize| {
        let impact = match (moment.kind(part), moment.queue_before(part)) {
            (Kind::Database, _) => {
                return Some(Finding::Unavailable(shards::no_primary(run, moment, part)));
            }
            _ if moment.is_optional(part) => Impact::Optional,
            (_, Some(queue)) if moment.load(queue).queue > 0 => Impact::PilingUp(queue),
            (_, Some(queue)) => Impact::NoDeliveries(queue),
            (_, None) => Impact::Unanswered,
        };
        let machines = Unresponsive::of(moment, part)?;
        Some(Finding::Outage(Outage { machines, impact }))
    };
    unavailable_parts(moment)
        .into_iter()
        .filter_map(finding)
        .collect()
}

pub(super) fn client_outages(moment: &Moment) -> impl Iterator<Item = Outage> {
    moment.design.parts_of(Kind::Clients).filter_map(|part| {
        Some(Outage {
            machines: Unresponsive::of(moment, part)?,
            impact: Impact::NoRequests,
        })
    })
}

pub(super) fn dead_instances(
    run: &Scene<Studio>,
    moment: &Moment,
) -> impl Iterator<Item = DeadInstance> {
    moment.parts().filter_map(|part| {
        let routing = misrouting(run, moment, part)?;
        let machines = Unresponsive::among(moment, part, |machine| {
            routing.reaches(run, moment, machine)
        })?;
        Some(DeadInstance { machines, routing })
    })
}

/// Why requests go to one of a part's machines that cannot answer, if any do.
pub(super) fn misrouting(run: &Scene<Studio>, moment: &Moment, part: usize) -> Option<Routing> {
    if moment.kind(part) == Kind::Database || !is_still_served(moment, part) {
        return None;
    }
    moment.design.incoming(part).find_map(|index| {
        let caller = moment.ends(index).0;
        let routing = match moment.kind(caller) {
            Kind::Queue => return None,
            Kind::Balancer if moment.settings(caller).bool("health_checks") => {
                Routing::Unnoticed(caller)
            }
            Kind::Balancer => Routing::Unchecked(caller),
            _ if run.config().links[index].listed.is_some() => Routing::Undiscovered,
            _ => Routing::Unbalanced,
        };
        let mut machines = moment.machines(part).iter();
        machines
            .any(|machine| moment.is_unresponsive(machine) && routing.reaches(run, moment, machine))
            .then_some(routing)
    })
}

impl Routing {
    fn reaches(self, run: &Scene<Studio>, moment: &Moment, dead: &MachineStatus) -> bool {
        match self {
            Self::Unnoticed(_) => !dead.unhealthy,
            Self::Unchecked(_) => true,
            Self::Undiscovered => {
                let part = moment.part_of(dead.node);
                let machine_index = run.config().parts[part].index_of(dead.node);
                moment.design.incoming(part).any(|index| {
                    let caller = moment.ends(index).0;
                    run.config().links[index].listed.is_some()
                        && !matches!(moment.kind(caller), Kind::Balancer | Kind::Queue)
                        && moment.machines(caller).iter().any(|machine| {
                            moment.can_answer(machine)
                                && run.node(machine.node).listed(index).contains(machine_index)
                        })
                })
            }
            Self::Unbalanced => dead.node == moment.machines(moment.part_of(dead.node))[0].node,
        }
    }
}

pub(super) fn caches_down(moment: &Moment) -> impl Iterator<Item = CacheDown> {
    moment.design.parts_of(Kind::Cache).filter_map(|part| {
        Some(CacheDown {
            machines: Unresponsive::of(moment, part)?,
            is_whole_cache: moment.is_unavailable(part),
        })
    })
}

pub(super) fn survivals(moment: &Moment) -> impl Iterator<Item = Survival> {
    let parts = moment.order.iter().rev().copied();
    parts
        .filter(|part| is_still_served(moment, *part))
        .filter_map(|part| survival(moment, part))
}

/// The replicas that cannot reach a primary, if there are any.
pub(super) fn replicas_cut_off_from(moment: &Moment, primary: NodeId) -> Option<Unresponsive> {
    let part = moment.part_of(primary);
    let machines: Vec<_> = moment
        .machines(part)
        .iter()
        .filter(|other| moment.is_cut(primary, other.node))
        .map(|other| (other.node, Condition::ApartFrom(primary)))
        .collect();
    (!machines.is_empty()).then_some(Unresponsive { part, machines })
}

fn survival(moment: &Moment, part: usize) -> Option<Survival> {
    let all = moment.machines(part);
    let primary = all.iter().find(|machine| is_primary(machine));
    let machines =
        Unresponsive::of(moment, part).or_else(|| replicas_cut_off_from(moment, primary?.node))?;
    // Once the old primary has rejoined as a replica, the failover is over.
    let has_failed_over = all.iter().any(|machine| machine.role == Role::OldPrimary);
    let totals = &moment.status.totals;
    let has_lost_nothing =
        totals.lost_writes + totals.recovered_writes + totals.unsaved_writes == 0;
    let workaround = match primary {
        Some(_) if has_failed_over && !has_lost_nothing => return None,
        Some(new) if has_failed_over => {
            let replication = settings::Database::read(moment.settings(part)).replication;
            let is_synchronous = replication != settings::Replication::Async;
            Workaround::Failover {
                primary: new.node,
                is_synchronous,
                is_alone: is_synchronous && all.len() == 2,
            }
        }
        Some(old) => Workaround::SamePrimary(old.node),
        None if moment.is_unavailable(part) => Workaround::OtherServices,
        None => {
            let all = all.iter().filter(|machine| is_in_use(machine)).count();
            Workaround::OtherInstances {
                left: all - machines.machines.len(),
                all,
            }
        }
    };
    Some(Survival {
        machines,
        workaround,
    })
}
