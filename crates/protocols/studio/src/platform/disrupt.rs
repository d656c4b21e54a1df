//! Applies a [`Disruption`] to a run.

use std::rc::Rc;

use faultline_runtime::{CommandError, Scene};
use faultline_sim::{Fault, Latency, NodeId};

use crate::Studio;
use crate::disruption::Disruption;
use crate::machine::Disk;
use crate::status::{LossCause, ZoneState};

pub(crate) fn apply(run: &mut Scene<Studio>, disruption: Disruption) -> Result<(), CommandError> {
    let plan = Rc::clone(run.config());
    let target = disruption.target(&plan.design);
    let refusal = |why: &str| CommandError(format!("{} {why}", target.called(&plan.design)));
    let nodes = target.machines(&plan.design);
    if nodes.is_empty() {
        return Err(refusal("has no machines"));
    }
    let faults = disruption.faults(&plan.design).into_iter();
    let faults: Vec<_> = faults
        .filter_map(|fault| adapt_fault(run, fault, &nodes))
        .collect();
    if let (Disruption::RestoreZone(_) | Disruption::PowerOn(_), []) = (disruption, &faults[..]) {
        return Err(refusal("is already up"));
    }
    let now = run.now();
    let first_entry = run.next_entry();
    run.system.meters.advance(now, &run.system.audit.findings);
    for fault in &faults {
        run.apply_user_fault(fault)
            .map_err(|error| CommandError(error.to_string()))?;
    }
    match disruption {
        Disruption::LoseZone(_) => destroy_disks(run, &nodes),
        Disruption::PowerCut(_) => lose_unflushed(run, &nodes),
        Disruption::Slow(_, factor) => compensate_inner_links(run, &nodes, factor),
        _ => {}
    }
    let world = &run.world;
    let studio = &mut run.system;
    studio.audit.search_for_unsaved(world);
    studio.platform.zones.update(world);
    studio
        .narrator
        .summarised
        .push(first_entry..world.next_entry());
    let sentence = disruption.sentence(&plan.design);
    studio.narrator.journal.tell(now, sentence);
    Ok(())
}

/// Adapts a fault to those already in force, or returns `None` if it would change nothing.
fn adapt_fault(run: &Scene<Studio>, fault: Fault, zone: &[NodeId]) -> Option<Fault> {
    match fault {
        Fault::Crash { node } => (!run.is_down(node)).then_some(fault),
        Fault::Restart { node, .. } => run.is_down(node).then_some(fault),
        // The network has one partition at a time, so the new one keeps the other groups.
        Fault::Partition { mut groups } => {
            groups.extend(groups_without(run, zone));
            Some(Fault::Partition { groups })
        }
        Fault::Heal if zone.iter().all(|node| run.network().group(*node).is_none()) => None,
        Fault::Heal => Some(match groups_without(run, zone) {
            groups if groups.is_empty() => Fault::Heal,
            groups => Fault::Partition { groups },
        }),
        _ => Some(fault),
    }
}

fn groups_without(run: &Scene<Studio>, zone: &[NodeId]) -> Vec<Vec<NodeId>> {
    let mut groups = vec![Vec::new(); run.node_count() as usize];
    for node in run.ids().filter(|node| !zone.contains(node)) {
        if let Some(group) = run.network().group(node) {
            groups[group as usize].push(node);
        }
    }
    groups.retain(|group| !group.is_empty());
    groups
}

fn destroy_disks(run: &mut Scene<Studio>, nodes: &[NodeId]) {
    let world = &mut run.world;
    let studio = &mut run.system;
    for &node in nodes {
        *world.disk_mut(node) = Disk::default();
        studio.platform.zones.machines[node.index()] = ZoneState::Lost;
        studio.meters.machines[node.index()].sample(world, node);
    }
    // Report every disk as lost together, so that the audit does not take one for another's
    // surviving copy.
    for &node in nodes {
        studio.audit.on_disk_lost(world, node, LossCause::DiskLost);
    }
}

fn lose_unflushed(run: &mut Scene<Studio>, nodes: &[NodeId]) {
    let now = run.now();
    let world = &mut run.world;
    let studio = &mut run.system;
    let mut damaged = Vec::new();
    for &node in nodes {
        let state = &mut studio.platform.zones.machines[node.index()];
        if *state == ZoneState::Up {
            *state = ZoneState::Unpowered;
        }
        if world.disk_mut(node).store.lose_unflushed(now) > 0 {
            damaged.push(node);
        }
    }
    for node in damaged {
        studio
            .audit
            .on_disk_lost(world, node, LossCause::NotFlushed);
    }
}

/// Compensates the links within a slowed part. The network slows a message once for each slow end,
/// which would square the factor between a primary and its replicas.
fn compensate_inner_links(run: &mut Scene<Studio>, nodes: &[NodeId], factor: f64) {
    for &from in nodes {
        for &to in nodes.iter().filter(|to| **to != from) {
            let usual = run.config().inner_link(from, to).map(|link| link.latency);
            if let Some(Latency::Uniform { min, max }) = usual {
                let [min, max] = [min, max].map(|span| span.scaled(1.0 / factor));
                let mut link = *run.network().link(from, to);
                link.latency = Latency::Uniform { min, max };
                run.world.network_mut().set_link(from, to, link);
            }
        }
    }
}
