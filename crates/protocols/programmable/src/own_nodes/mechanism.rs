//! The diagram of the learner's nodes: their messages, timers and state, and the clients that call
//! them.

mod layout;
mod spread;
mod state;
mod table;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_runtime::text::{grouped, pluralise, shortened};
use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, MessageId, NodeId};
use faultline_view::mechanism::{Diagram, Mechanism, Pen};
use faultline_view::{NodeKind, Tone, Topology, TopologyNode};

use super::OwnNodes;
use super::activity::LANES_MAX;
use super::knowledge::mentions;
use crate::caption::Caption;
use crate::host::message::{Body, plain};
use crate::host::process::{Node, Timer};
use crate::host::settings::{Cables, Settings};
use crate::host::stage;
use crate::host::workload::Workload;
use spread::Spread;
use state::Field;

/// The colour (blue) of the broadcast value whose spread is shown, or else of all traffic between
/// nodes.
const HIGHLIGHT: Tone = Tone::Series(0);
/// Up to this many requests a second, playback slows down for every message.
const NOTABLE_RATE_MAX: u32 = 5;

struct Lab {
    nodes: usize,
    /// The number of columns in which the wiring places the nodes; none for a full mesh.
    columns: Option<usize>,
    hub: Option<NodeId>,
    caption: Caption,
    /// Empty in a cluster that is too large for a table.
    fields: Rc<[Field]>,
    spread: Option<Spread>,
    /// The messages in flight between nodes, kept while a broadcast value is highlighted so that
    /// they can be recoloured for another value.
    gossip: Vec<(MessageId, Body)>,
}

pub(super) fn view(run: &Scene<OwnNodes>) -> (Topology, Mechanism) {
    let settings = run.config();
    let spread = (settings.workload == Workload::Broadcast).then(|| Spread::of(run));
    let followed = spread.as_ref().and_then(Spread::followed);
    let is_drawn = |id| !matches!(run.node(id), Node::Service(_));
    let gossip = RefCell::new(Vec::new());
    let cluster = ClusterView::of(run)
        .nodes(|id| {
            is_drawn(id).then(|| node(run, id, followed.is_some_and(|value| value.has(id))))
        })
        .messages(|flight| {
            if followed.is_some() && flight.from.max(flight.to).0 < settings.nodes {
                gossip
                    .borrow_mut()
                    .push((flight.id, flight.message.clone()));
            }
            style(settings, flight, followed.map(|value| value.value))
        })
        .timers("timer", |timer| match timer {
            Timer::Own { .. } => true,
            // The clients of a large cluster are too small for a timer.
            Timer::Overdue { .. } => settings.nodes as usize <= LANES_MAX,
            _ => false,
        })
        .links(|from, to| is_linked(run, from, to))
        .build();
    let nodes = settings.nodes as usize;
    let lab = Lab {
        nodes,
        columns: match settings.cables {
            Cables::Line if nodes <= LANES_MAX => Some(nodes),
            Cables::All if nodes <= LANES_MAX => None,
            _ => Some(settings.side() as usize),
        }
        .filter(|_| nodes > 2),
        hub: hub(run),
        caption: spread.as_ref().map_or_else(|| totals(run), Spread::caption),
        fields: if nodes <= LANES_MAX {
            state::fields(run, spread.is_some()).into()
        } else {
            Rc::default()
        },
        spread,
        gossip: gossip.take(),
    };
    (cluster, Mechanism::new(lab))
}

pub(super) fn interest(run: &Scene<OwnNodes>, flight: &Flight<'_, Body>) -> Interest {
    let settings = run.config();
    match settings.workload {
        _ if settings.clients == 0 => Interest::Notable,
        // The nodes of a store exchange heartbeats all the time.
        Workload::LinKv => Interest::Routine,
        _ if settings.rate > NOTABLE_RATE_MAX => Interest::Routine,
        _ if matches!(flight.message.kind(), "read" | "read_ok") => Interest::Routine,
        _ => Interest::Notable,
    }
}

fn node(run: &Scene<OwnNodes>, id: NodeId, has_value: bool) -> TopologyNode {
    let Node::Server(_) = run.node(id) else {
        return TopologyNode {
            kind: NodeKind::Client,
            ..TopologyNode::default()
        };
    };
    let leads = super::roles::leads(run, id);
    TopologyNode {
        tone: if leads || has_value {
            HIGHLIGHT
        } else {
            Tone::Ink
        },
        filled: has_value,
        lead: leads,
        role: if leads { "Leader" } else { "" }.into(),
        ..TopologyNode::default()
    }
}

/// The hub of a broadcast that uses a large mesh as a star. Such a mesh's links are not drawn,
/// which leaves room to show the star.
fn hub(run: &Scene<OwnNodes>) -> Option<NodeId> {
    let settings = run.config();
    let is_large_mesh = settings.cables == Cables::All && settings.nodes as usize > LANES_MAX;
    let hub = run.system.activity.hub_detector.hub(settings.nodes);
    hub.filter(|_| is_large_mesh && settings.workload == Workload::Broadcast)
}

fn is_linked(run: &Scene<OwnNodes>, from: NodeId, to: NodeId) -> bool {
    let settings = run.config();
    match run.node(from) {
        // After a failure the client has already chosen its next node. Until it calls that one,
        // keep the link to the node that failed.
        Node::Client(client) => match run.system.judge.latest_of(from) {
            Some(last) if !client.is_waiting() && !last.is_ok() => last.node == to,
            _ => client.server == to,
        },
        // A large mesh would hide everything else, so only its cuts and spokes are drawn.
        _ if settings.cables == Cables::All && settings.nodes as usize > LANES_MAX => {
            let network = run.network();
            let is_spoke = hub(run).is_some_and(|hub| (from == hub) != (to == hub));
            to.0 < settings.nodes
                && (is_spoke || !network.is_partitioned() && network.is_cut(from, to))
        }
        _ => to.0 < settings.nodes && settings.are_neighbours(from, to),
    }
}

fn style(settings: &Settings, flight: &Flight<'_, Body>, followed: Option<i64>) -> MessageStyle {
    let style = stage::style(settings, flight);
    let body = flight.message;
    let is_between_nodes = flight.from.max(flight.to).0 < settings.nodes;
    let is_unrelated = followed.is_some_and(|value| !mentions(body, value));
    let style = if is_between_nodes && is_unrelated {
        style.tone(Tone::Muted)
    } else {
        style
    };
    // Use a longer detail than the host's default, since the lab's stage has room for it.
    let detail = payload(body).map(|(name, value)| format!("{name}: {value}"));
    style.detail(shortened(&detail.unwrap_or_default(), 24))
}

/// The first field of a message that is not part of its envelope.
fn payload(body: &Body) -> Option<(&str, String)> {
    let (name, value) = body.payload()?;
    let value = match value {
        Datum::List(items) if items.len() > 4 => pluralise(items.len(), "item"),
        Datum::Dict(entries) => pluralise(entries.len(), "key"),
        other => plain(other),
    };
    Some((name, value))
}

fn totals(run: &Scene<OwnNodes>) -> Caption {
    let judge = &run.system.judge;
    let counts = run.counts();
    let (noun, succeeded, failed) = match run.config().clients {
        0 => (
            "Messages",
            format!("{} delivered", grouped(counts.delivered)),
            format!("{} dropped", grouped(counts.dropped)),
        ),
        _ => (
            "Requests",
            format!("{} answered", grouped(judge.succeeded)),
            format!("{} failed", grouped(judge.failed)),
        ),
    };
    let full = format!("{noun} so far: {succeeded}, {failed}.");
    Caption::new(full, format!("{succeeded}, {failed}"), Tone::Ink)
}

impl Lab {
    /// A copy of this picture that highlights another broadcast value, if the text beside the stage
    /// names one.
    fn following_marked(&self, cluster: &Topology, pen: &Pen) -> Option<(Self, Topology)> {
        let spread = self.spread.as_ref()?.following_marked(pen)?;
        let followed = spread.followed()?;
        let mut cluster = cluster.clone();
        for (id, node) in (0..).zip(&mut cluster.nodes[..self.nodes]) {
            node.filled = followed.has(NodeId(id));
            node.tone = if node.filled || node.lead {
                HIGHLIGHT
            } else {
                Tone::Ink
            };
        }
        for message in &mut cluster.messages {
            let id = MessageId {
                from: NodeId(message.from),
                number: message.number + u32::from(message.copy) * MessageId::COPIES_ABOVE,
            };
            if let Some((_, body)) = self.gossip.iter().find(|(known, _)| *known == id) {
                message.tone = if mentions(body, followed.value) {
                    HIGHLIGHT
                } else {
                    Tone::Muted
                };
            }
        }
        let lab = Self {
            caption: spread.caption(),
            fields: Rc::clone(&self.fields),
            spread: Some(spread),
            gossip: Vec::new(),
            ..*self
        };
        Some((lab, cluster))
    }
}

impl Diagram for Lab {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        if let Some((lab, cluster)) = self.following_marked(cluster, pen) {
            return lab.paint(&cluster, pen);
        }
        self.caption.paint(pen);
        pen.legend(cluster);
        let has_table = self.nodes <= LANES_MAX && pen.shows("state");
        let (layout, table) = layout::arrange(self, cluster, has_table, pen);
        stage::paint(cluster, &layout, pen);
        if let Some(table) = table {
            table.paint(self, cluster, &layout, pen);
        }
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = vec![self.caption.full.clone()];
        sentences.extend(self.spread.iter().flat_map(Spread::describe));
        sentences.extend((0..self.nodes).filter_map(|node| state::describe(&self.fields, node)));
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        &["state"]
    }
}
