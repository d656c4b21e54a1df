//! Styles each node and message according to whether it has the last update.

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::{Topology, TopologyNode};

use super::{OVERWRITTEN_TONE, RING_MAX_NODES, SPREADING_TONE, UPDATE_TONE, node_tones};
use crate::gossip::Gossip;
use crate::gossip::process::{Message, Timer};

/// In a cluster of up to this many nodes, each node shows its version vector and its timer, and
/// every link is drawn.
pub(super) const DETAILED_MAX_NODES: u32 = 6;
/// In a large cluster, playback slows down only until this many nodes have the update.
const FOLLOWED_INFECTIONS: usize = 4;

pub(in crate::gossip) fn cluster(run: &Scene<Gossip>) -> Topology {
    // Clones of this node share its strings, so a thousand nodes allocate nothing.
    let blank = TopologyNode::default();
    let mut view = ClusterView::of(run)
        .nodes(|id| Some(describe(run, id, blank.clone())))
        .messages(|flight| style(run, flight));
    if run.node_count() <= DETAILED_MAX_NODES {
        view = view.timers("next round", |timer| matches!(timer, Timer::Round));
    }
    let mut cluster = view.build();
    if run.node_count() > DETAILED_MAX_NODES {
        // Hide idle links: any node may call any other, and a full mesh would bury the tree.
        let messages = &cluster.messages;
        let is_unpartitioned = cluster.sides.is_empty();
        cluster.links.retain(|link| {
            let mut ends = messages.iter().map(|message| (message.from, message.to));
            link.cut && is_unpartitioned
                || ends.any(|(a, b)| (a.min(b), a.max(b)) == (link.a, link.b))
        });
    }
    cluster
}

pub(in crate::gossip) fn interest(run: &Scene<Gossip>, flight: &Flight<'_, Message>) -> Interest {
    let is_followed = run.node_count() <= RING_MAX_NODES
        || run.system.tree.infections.len() < FOLLOWED_INFECTIONS;
    if is_followed && run.system.brings_update(run, flight) {
        Interest::Notable
    } else {
        Interest::Routine
    }
}

fn describe(run: &Scene<Gossip>, id: NodeId, mut view: TopologyNode) -> TopologyNode {
    let system = &run.system;
    let node = run.node(id);
    if run.is_down(id) {
        return view;
    }
    let (informed, uninformed) = node_tones(run.node_count());
    view.tone = if system.is_informed(node) {
        if run.config().is_rumour() && node.hot > 0 {
            SPREADING_TONE
        } else {
            informed
        }
    } else if run.config().can_forget() && system.tree.contains(id) {
        OVERWRITTEN_TONE
    } else {
        uninformed
    };
    view.filled = view.tone != uninformed;
    if run.node_count() <= DETAILED_MAX_NODES {
        let number = |of: NodeId| node.versions.of(of.0).number.to_string();
        let numbers: Vec<String> = run.ids().map(number).collect();
        view.state = format!("[{}]", numbers.join(",")).into();
    }
    view
}

fn style(run: &Scene<Gossip>, flight: &Flight<'_, Message>) -> MessageStyle {
    let style = match flight.message {
        Message::Push { .. } => MessageStyle::request("Push"),
        Message::Pull { .. } => MessageStyle::request("Pull"),
        Message::PushPull { .. } => MessageStyle::request("Push-pull"),
        Message::Ack { .. } => MessageStyle::reply("Ack"),
        Message::State { .. } => MessageStyle::reply("State"),
    };
    if run.system.brings_update(run, flight) {
        style.tone(UPDATE_TONE)
    } else {
        style.tone(node_tones(run.node_count()).1)
    }
}
