//! Builds the cluster diagram: each node's role, and each message's label. A node has the colour of
//! the leader that it follows.

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId, Span};
use faultline_view::{Tone, Topology, TopologyNode};

use crate::bully::picture::colour;
use crate::bully::process::{Election, Message, Timer, id};
use crate::bully::{Bully, Role};

/// A ping is shown as overdue, with a countdown to its timeout, once less than this share of the
/// timeout is left.
const OVERDUE_FRACTION: f32 = 0.8;
/// Among more nodes than this, only the links that are busy or cut are drawn.
const FULL_MESH_MAX_NODES: u32 = 6;

pub(in crate::bully) fn cluster(run: &Scene<Bully>) -> Topology {
    let is_busy = |from, to| {
        run.in_flight()
            .any(|flight| (flight.from, flight.to) == (from, to))
    };
    let is_cut = |from, to| !run.network().is_partitioned() && run.network().is_cut(from, to);
    ClusterView::of(run)
        .nodes(|node| Some(describe(run, node)))
        .messages(|flight| style(run, flight))
        .timers("timeout", |timer| !matches!(timer, Timer::Poll))
        .links(|from, to| {
            run.node_count() <= FULL_MESH_MAX_NODES || is_busy(from, to) || is_cut(from, to)
        })
        .build()
}

pub(in crate::bully) fn interest(message: &Message) -> Interest {
    match message {
        Message::Poll { .. } | Message::PollReply { .. } => Interest::Routine,
        Message::Election | Message::Answer | Message::Coordinator => Interest::Notable,
    }
}

/// The time until a node gives up on an OK, or on a ping that is overdue.
pub(super) fn time_until_timeout(run: &Scene<Bully>, node: NodeId) -> Option<Span> {
    let mut timers = run.pending_timers().filter(|pending| pending.node == node);
    let timeout = timers.find(|pending| match pending.timer {
        Timer::AnswerTimeout => true,
        Timer::PollTimeout => pending.left(run.now()) < OVERDUE_FRACTION,
        Timer::Poll | Timer::CoordinatorTimeout => false,
    });
    timeout.map(|pending| pending.due.since(run.now()))
}

fn describe(run: &Scene<Bully>, node: NodeId) -> TopologyNode {
    if run.is_down(node) {
        let roles = run.system.roles.of(node, run.now()).map(|(role, ..)| role);
        let before = roles.filter(|role| !matches!(role, Role::Down | Role::Paused));
        let has_led = before.last() == Some(Role::Leads);
        return TopologyNode {
            state: if has_led { "former leader" } else { "" }.into(),
            ..TopologyNode::default()
        };
    }
    let state = run.node(node);
    let leads = state.leader == Some(node);
    let slowness = run.network().slowness(node);
    let (role, activity, tone) = match (state.election, state.leader) {
        _ if leads && !run.is_up(node) => (
            "Leader",
            "thinks it leads".to_owned(),
            colour(node, run.node_count()),
        ),
        _ if leads && slowness > 1.0 => (
            "Leader",
            format!("{slowness} times slower"),
            colour(node, run.node_count()),
        ),
        _ if leads => ("Leader", String::new(), colour(node, run.node_count())),
        (Election::AwaitingAnswer(_), _) => (
            "Candidate",
            "awaits an OK".to_owned(),
            colour(node, run.node_count()),
        ),
        (Election::AwaitingCoordinator(_), _) => {
            ("Overruled", "awaits the winner".to_owned(), Tone::Muted)
        }
        (Election::None, Some(leader)) => {
            let follows = format!("follows node {}", id(leader));
            ("Follower", follows, colour(leader, run.node_count()))
        }
        (Election::None, None) => ("Follower", "has no leader".to_owned(), Tone::Muted),
    };
    let countdown = time_until_timeout(run, node).filter(|_| run.is_up(node));
    let countdown = countdown.map(|left| format!("timeout in {:.1} s", left.as_secs_f64()));
    TopologyNode {
        role: role.into(),
        state: countdown.unwrap_or(activity).into(),
        tone,
        lead: leads,
        filled: state.leader.is_some(),
        candidate: !leads && matches!(state.election, Election::AwaitingAnswer(_)),
        ..TopologyNode::default()
    }
}

fn style(run: &Scene<Bully>, flight: &Flight<'_, Message>) -> MessageStyle {
    let sender = colour(flight.from, run.node_count());
    match flight.message {
        Message::Election => MessageStyle::request("Election").tone(sender),
        Message::Answer => MessageStyle::reply("OK").tone(sender),
        Message::Coordinator => MessageStyle::request("Coordinator").tone(sender),
        Message::Poll { .. } => MessageStyle::request("Ping").tone(Tone::Muted),
        Message::PollReply { .. } => MessageStyle::reply("Alive").tone(Tone::Muted),
    }
}
