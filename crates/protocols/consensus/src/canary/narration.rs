//! Proposals, votes, decisions and changes of health, in sentences.

use std::sync::Arc;

use faultline_runtime::panels::newest;
use faultline_runtime::{Latest, Scene};
use faultline_sim::{NodeId, World};

use super::log::{ProposalReason, Routing, Status};
use super::process::{COORDINATOR, NODES, Node};
use super::{Canary, blocked};
use crate::past::Events;

/// Records each node's actions. The run's log would not do, because heartbeats soon displace
/// everything else in it.
#[derive(Clone, Default)]
pub(super) struct Narrator {
    seen: [Observed; NODES as usize],
    actions: Latest<(NodeId, Arc<str>)>,
}

/// A node's state after the previous event, kept to detect what has changed.
#[derive(Clone, Copy, Default)]
struct Observed {
    entries: usize,
    is_unhealthy: bool,
    is_blocked: bool,
}

impl Narrator {
    pub fn observe(&mut self, world: &World<Node>) {
        for id in world.running() {
            let log = &world.disk(id).log;
            let now = Observed {
                entries: log.len(),
                is_unhealthy: !world.node(id).health.is_good(world.config()),
                is_blocked: blocked(world).any(|other| other == id),
            };
            let before = std::mem::replace(&mut self.seen[id.index()], now);
            let mut record = |action: &str| self.actions.record(world.now(), (id, action.into()));
            if now.is_unhealthy && !before.is_unhealthy {
                record("becomes unhealthy");
            }
            for (state, status) in log.iter().skip(before.entries) {
                record(&match id {
                    COORDINATOR => describe_coordinator_entry(world.node(id), *state, *status),
                    _ => describe_participant_entry(world, id, *state, *status),
                });
            }
            if before.is_unhealthy && !now.is_unhealthy {
                record("is healthy again");
            }
            if now.is_blocked && !before.is_blocked {
                record("is blocked, as it cannot learn the decision");
            }
        }
    }
}

fn describe_coordinator_entry(
    node: &Node,
    Routing { percent, why, .. }: Routing,
    status: Status,
) -> String {
    match status {
        Status::Prepared if why == ProposalReason::RollBack => {
            format!("proposes a rollback to {percent}%")
        }
        Status::Prepared => format!("proposes sending {percent}% of traffic to v2"),
        Status::Committed => format!("has every vote, and commits {percent}%"),
        Status::Aborted if node.veto.is_some() => format!("aborts {percent}% after a No vote"),
        Status::Aborted => format!("aborts {percent}%, as it does not have every vote"),
    }
}

fn describe_participant_entry(
    world: &World<Node>,
    id: NodeId,
    state: Routing,
    status: Status,
) -> String {
    let percent = state.percent;
    let decision = world.disk(COORDINATOR).status(state.transaction);
    let voted_yes = world.disk(id).aborted().is_some_and(|(_, yes)| yes);
    match status {
        Status::Prepared => format!("votes Yes to {percent}%"),
        Status::Committed if decision.is_some_and(|decision| decision != status) => {
            format!("switches to {percent}% without waiting for the decision")
        }
        Status::Committed => format!("switches to {percent}%"),
        Status::Aborted if voted_yes || decision == Some(status) => {
            format!("stays at {}%", world.node(id).routing.percent)
        }
        Status::Aborted => format!("votes No to {percent}%"),
    }
}

pub(super) fn latest_events(run: &Scene<Canary>, count: usize) -> Events {
    let actions = run.system.narrator.actions.iter().rev().take(count);
    let actions =
        actions.map(|(at, (node, action))| (*at, format!("{} {action}.", run.title(*node))));
    newest(
        actions
            .chain(run.system.journal.latest(count))
            .collect::<Events>(),
        count,
    )
}
