//! The election at work: who is a candidate, and the Election, OK and Coordinator messages.

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::{Tone, Topology, TopologyNode};

use super::Bully;
use super::picture::colour;
use super::process::{Election, Message, Timer, id};

pub(super) fn cluster(run: &Scene<Bully>) -> Topology {
    ClusterView::of(run)
        .nodes(|node| Some(describe(run, node)))
        .messages(style)
        .timers("timeout", |timer| !matches!(timer, Timer::Poll))
        .build()
}

pub(super) fn interest(message: &Message) -> Interest {
    match message {
        Message::Poll { .. } | Message::PollReply { .. } => Interest::Routine,
        Message::Election | Message::Answer | Message::Coordinator => Interest::Notable,
    }
}

fn describe(run: &Scene<Bully>, node: NodeId) -> TopologyNode {
    if run.is_down(node) {
        return TopologyNode::default();
    }
    let state = run.node(node);
    let leads = state.leader == Some(node);
    let (role, doing, tone) = match (state.election, state.leader) {
        _ if leads => ("Leader", String::new(), colour(node)),
        (Election::Asking(_), _) => ("Candidate", "waits for an OK".to_owned(), colour(node)),
        (Election::Waiting(_), _) => ("Overruled", "awaits the winner".to_owned(), Tone::Muted),
        (Election::None, Some(leader)) => {
            let follows = format!("follows node {}", id(leader));
            ("Follower", follows, colour(leader))
        }
        (Election::None, None) => ("Follower", "has no leader".to_owned(), Tone::Muted),
    };
    TopologyNode {
        role: role.into(),
        state: doing.into(),
        tone,
        lead: leads,
        candidate: !leads && matches!(state.election, Election::Asking(_)),
        ..TopologyNode::default()
    }
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    let sender = colour(flight.from);
    match flight.message {
        Message::Election => MessageStyle::request("Election").tone(sender),
        Message::Answer => MessageStyle::reply("OK").tone(sender),
        Message::Coordinator => MessageStyle::request("Coordinator").tone(sender),
        Message::Poll { .. } => MessageStyle::request("Ping").tone(Tone::Muted),
        Message::PollReply { .. } => MessageStyle::reply("Alive").tone(Tone::Muted),
    }
}
