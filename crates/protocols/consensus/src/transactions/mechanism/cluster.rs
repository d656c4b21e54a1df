//! Builds the cluster diagram: coordinators and replicas, the links that they use, and each
//! message's label.

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::{NodeKind, Tone, Topology, TopologyNode};

use super::{colour, volatile_state};
use crate::transactions::group::Role;
use crate::transactions::process::{Message, Node, Timer};
use crate::transactions::shard::Vote;
use crate::transactions::{Transactions, leader, shard};

pub(in crate::transactions) fn cluster(run: &Scene<Transactions>) -> Topology {
    let settings = run.config();
    // A shard is reached through its leader, which alone talks to its other replicas.
    let contact = |number: u32| leader(run, number).or_else(|| settings.group(number).next());
    let contacts: Vec<Option<NodeId>> = (0..settings.shards).map(contact).collect();
    let is_linked = |from: NodeId, to: NodeId| {
        settings.shard_of(to).is_some_and(|number| {
            contacts[number as usize] == Some(to)
                && settings
                    .shard_of(from)
                    .is_none_or(|sender_shard| sender_shard == number)
        })
    };
    let mut cluster = ClusterView::of(run)
        .nodes(|id| Some(describe(run, id)))
        .messages(style)
        .links(is_linked)
        .build();
    // Timeouts are not cancelled when their transaction moves on, so show only those that can still
    // have an effect.
    for pending in run.pending_timers() {
        let is_relevant = match (pending.timer, settings.shard_of(pending.node)) {
            (Timer::VotesDue { id }, _) => {
                let open = volatile_state(run, pending.node).and_then(|node| node.attempt.as_ref());
                let decisions = &run.disk(pending.node).commit_records;
                open.is_some_and(|open| open.id == *id)
                    && decisions.iter().all(|decision| decision.id != *id)
            }
            (Timer::DecisionDue { id }, Some(number)) => {
                shard(run, number).prepared().any(|open| open.id == *id)
            }
            _ => false,
        };
        if is_relevant {
            let timer = &mut cluster.nodes[pending.node.index()].timer;
            let left = pending.left(run.now());
            *timer = Some(timer.map_or(left, |other| other.min(left)));
        }
    }
    cluster
}

pub(in crate::transactions) fn interest(message: &Message) -> Interest {
    match message {
        Message::Prepare(_)
        | Message::Vote { .. }
        | Message::Commit { .. }
        | Message::Abort { .. }
        | Message::Lead { .. }
        | Message::Follow { .. } => Interest::Notable,
        Message::Ack { .. }
        | Message::Inquiry { .. }
        | Message::Hold { .. }
        | Message::Holds { .. } => Interest::Routine,
    }
}

fn describe(run: &Scene<Transactions>, id: NodeId) -> TopologyNode {
    match run.node(id) {
        Node::Coordinator(_) => TopologyNode {
            tone: colour(id),
            lead: true,
            ..TopologyNode::default()
        },
        Node::Replica(replica) => {
            let leads = matches!(replica.role, Role::Leader(_));
            TopologyNode {
                kind: NodeKind::Storage,
                tone: if leads { Tone::Ink } else { Tone::Muted },
                lead: leads && run.config().copies > 1,
                candidate: matches!(replica.role, Role::Candidate(..)),
                ..TopologyNode::default()
            }
        }
    }
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    let (request, reply) = (MessageStyle::request, MessageStyle::reply);
    match flight.message {
        Message::Prepare(prepare) => request("Prepare").tone(colour(prepare.id.by)),
        Message::Vote { vote: Vote::No, .. } => reply("No").tone(Tone::Bad),
        Message::Vote { id, .. } => reply("Yes").tone(colour(id.by)),
        Message::Commit { id, .. } => request("Commit").tone(colour(id.by)),
        Message::Abort { .. } => request("Abort").tone(Tone::Bad),
        Message::Ack { id, .. } => reply("Ack").tone(colour(id.by)),
        Message::Inquiry { id, .. } => request("Decision?").tone(colour(id.by)),
        Message::Hold { .. } => request("Replicate").tone(Tone::Muted),
        Message::Holds { .. } => reply("Stored").tone(Tone::Muted),
        Message::Lead { .. } => request("View change").tone(Tone::Muted),
        Message::Follow { .. } => reply("State").tone(Tone::Muted),
    }
}
