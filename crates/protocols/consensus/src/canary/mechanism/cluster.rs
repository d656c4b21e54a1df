//! Builds the cluster diagram: each node's role and state, and each message's label.

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::{Tone, Topology, TopologyNode};

use super::PROTOCOL_TONE;
use crate::canary::log::Status;
use crate::canary::process::{COORDINATOR, Message, Timer};
use crate::canary::{Canary, blocked};

pub(in crate::canary) fn cluster(run: &Scene<Canary>) -> Topology {
    // Timeouts are not cancelled when their transaction is decided, so show only those of a
    // transaction that is still in doubt.
    let open = |id: NodeId| run.disk(id).in_doubt().map(|state| state.transaction);
    let mut cluster = ClusterView::of(run)
        .nodes(|id| Some(describe(run, id)))
        .messages(style)
        .build();
    for pending in run.pending_timers() {
        if let Timer::VotesDue { transaction } | Timer::DecisionDue { transaction } = pending.timer
            && open(pending.node) == Some(*transaction)
        {
            cluster.nodes[pending.node.index()].timer = Some(pending.left(run.now()));
        }
    }
    cluster
}

pub(in crate::canary) fn interest(message: &Message) -> Interest {
    match message {
        Message::Prepare { .. } | Message::Vote { .. } | Message::Decision { .. } => {
            Interest::Notable
        }
        Message::Ask { .. } | Message::Heartbeat { .. } | Message::HealthSnapshot { .. } => {
            Interest::Routine
        }
    }
}

fn describe(run: &Scene<Canary>, id: NodeId) -> TopologyNode {
    let node = run.node(id);
    let disk = run.disk(id);
    let is_blocked = blocked(run).any(|other| other == id);
    let staged = disk.in_doubt();
    let role = match disk.log.last() {
        _ if id == COORDINATOR => "Coordinator",
        _ if is_blocked => "Blocked",
        _ if staged.is_some() => "Prepared",
        // The node has not heard of the coordinator's latest proposal yet. "Committed" or "Aborted"
        // would refer to an earlier one, but look like the outcome of the latest.
        _ if disk.newest < run.disk(COORDINATOR).newest => "Participant",
        Some((_, Status::Committed)) => "Committed",
        Some(_) => "Aborted",
        None => "Participant",
    };
    let state = match (staged, id == COORDINATOR) {
        (Some(_), true) if run.is_down(id) => "before deciding".to_owned(),
        (Some(_), true) => "collects votes".to_owned(),
        (Some(state), false) => format!("voted Yes to {}%", state.percent),
        (None, _) if run.is_down(id) => String::new(),
        (None, _) => format!("{}% to v2", node.routing.percent),
    };
    let health = node.health;
    let settings = run.config();
    let caption = if run.is_down(id) || health.is_good(settings) {
        String::new()
    } else if health.error_rate > settings.error_rate_max_percent {
        format!("{:.0}% errors", health.error_rate)
    } else {
        format!("p95 {:.0} ms", health.p95)
    };
    TopologyNode {
        role: role.into(),
        state: state.into(),
        caption: caption.into(),
        tone: match (is_blocked, staged.is_some() || id == COORDINATOR) {
            (true, _) => Tone::Bad,
            (_, true) => PROTOCOL_TONE,
            _ => Tone::Muted,
        },
        lead: id == COORDINATOR,
        filled: staged.is_some(),
        ..TopologyNode::default()
    }
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    match flight.message {
        Message::Prepare { .. } => MessageStyle::request("Prepare"),
        Message::Vote { vote, .. } if vote.yes => MessageStyle::reply("Yes"),
        Message::Vote { .. } => MessageStyle::reply("No").tone(Tone::Bad),
        Message::Decision { commit: true, .. } => MessageStyle::request("Commit"),
        Message::Decision { .. } => MessageStyle::request("Abort").tone(Tone::Bad),
        Message::Ask { .. } => MessageStyle::request("Decision?"),
        Message::Heartbeat { .. } => MessageStyle::request("Heartbeat").tone(Tone::Muted),
        Message::HealthSnapshot { .. } => MessageStyle::request("Health").tone(Tone::Muted),
    }
}
