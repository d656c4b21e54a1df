//! Schedules a crash at a chosen step of two-phase commit, and the restart.

use faultline_runtime::OwnCommand;
use faultline_sim::{Fault, NodeId, Span, Time, World};

use super::bank::Request;
use super::process::{Crash, Node};
use super::{Transactions, leader, shard};

/// The earliest time of the crash, which lets some transactions succeed first.
const EARLIEST_CRASH: Time = Time::from_secs(3);
/// The search for the moment gives up after this many events.
const EVENTS_MAX: u64 = 100_000;

/// The time and node of the crash that the settings ask for. Runs are deterministic, so this finds
/// the moment by running a copy of the world ahead.
pub fn find_time_and_node(world: &World<Node>) -> Option<(Time, NodeId)> {
    if world.config().crash == Crash::None {
        return None;
    }
    let mut lookahead = world.clone();
    for _ in 0..EVENTS_MAX {
        let before = lookahead.now();
        lookahead.step();
        if let Some(victim) = victim(&lookahead).filter(|_| lookahead.now() > EARLIEST_CRASH) {
            let is_before = matches!(lookahead.config().crash, Crash::CoordinatorBeforePrepare);
            return Some((if is_before { before } else { lookahead.now() }, victim));
        }
    }
    None
}

/// The node to crash, if the first coordinator is running a transfer between two shards and has
/// reached the chosen step.
fn victim(world: &World<Node>) -> Option<NodeId> {
    let coordinator = NodeId(0);
    let Node::Coordinator(node) = world.node(coordinator) else {
        return None;
    };
    let attempt = node.attempt.as_ref()?;
    let shards = attempt.participants(world.config());
    if shards.len() < 2 || !matches!(attempt.pending.request, Request::Transfer(..)) {
        return None;
    }
    let is_prepared = |number: &u32| {
        shard(world, *number)
            .prepared()
            .any(|prepared| prepared.id == attempt.id)
    };
    let prepared = shards.iter().filter(|number| is_prepared(number)).count();
    let is_decided = world
        .disk(coordinator)
        .commit_records
        .iter()
        .any(|decision| decision.id == attempt.id);
    let participant = leader(world, shards[1]);
    match world.config().crash {
        Crash::None => None,
        Crash::CoordinatorBeforePrepare => Some(coordinator),
        Crash::CoordinatorAfterPrepare => {
            (prepared == shards.len() && !is_decided).then_some(coordinator)
        }
        Crash::CoordinatorAfterDecision => is_decided.then_some(coordinator),
        Crash::ParticipantBeforePrepare => participant.filter(|_| prepared == 0),
        Crash::ParticipantAfterPrepare => {
            participant.filter(|_| is_prepared(&shards[1]) && !is_decided)
        }
        Crash::ParticipantAfterDecision => participant.filter(|_| is_decided),
    }
}

/// The crash, and the restart some time later.
pub fn commands(at: Time, node: NodeId, back_after: Span) -> [(Time, OwnCommand<Transactions>); 2] {
    let restart = Fault::Restart {
        node,
        empty_disk: false,
    };
    [
        (at, OwnCommand::outage("crash", Fault::Crash { node })),
        (at + back_after, OwnCommand::outage("restart", restart)),
    ]
}
