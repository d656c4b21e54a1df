//! The diagram of service discovery: the nodes, whose heartbeats renew their entries, the
//! registry's table, and a client that looks nodes up in it.

mod entries;

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Diagram, Mechanism, Pen, Side};
use faultline_view::{NodeKind, NodeStatus, Tone, Topology, TopologyNode};

use super::Registry;
use super::client::Call;
use super::process::{HttpStatus, Message, Node, REGISTRY, Timer, name};
use crate::ports::add_ports;
use entries::Entries;

const CALL: Tone = Tone::Series(0);
pub(super) const LISTED: Tone = Tone::Series(1);
const REGISTER: Tone = Tone::Series(3);
/// Playback slows down for every registration among up to this many nodes.
const FOLLOWED_NODES: u32 = 8;

pub(super) fn cluster(run: &Scene<Registry>) -> Topology {
    let client = run.system.client;
    let called = match last_call(run) {
        Call::Calling(node) | Call::Answered(node) | Call::TimedOut(node) => Some(node),
        _ => None,
    };
    ClusterView::of(run)
        .nodes(|id| Some(node(run, id)))
        .messages(style)
        .timers("next heartbeat", |timer| matches!(timer, Timer::Heartbeat))
        .links(|from, to| from == REGISTRY || from == client && Some(to) == called)
        .build()
}

pub(super) fn diagram(run: &Scene<Registry>) -> Mechanism {
    Mechanism::new(RegistryDiagram(Entries::of(run)))
}

pub(super) fn interest(run: &Scene<Registry>, flight: &Flight<'_, Message>) -> Interest {
    let is_notable = match flight.message {
        Message::Register => run.is_up(REGISTRY),
        Message::Registered => true,
        Message::HeartbeatReply { says } => *says == HttpStatus::NotFound,
        Message::Call { .. } => !run.is_up(flight.to),
        _ => false,
    };
    if is_notable && run.config().nodes <= FOLLOWED_NODES {
        Interest::Notable
    } else {
        Interest::Routine
    }
}

fn last_call(run: &Scene<Registry>) -> Call {
    match run.node(run.system.client) {
        Node::Client(client) if !run.is_down(run.system.client) => client.last_call,
        _ => Call::None,
    }
}

fn node(run: &Scene<Registry>, id: NodeId) -> TopologyNode {
    let mut topology_node = TopologyNode::default();
    match run.node(id) {
        Node::Registry(_) => {
            topology_node.kind = NodeKind::Box;
            topology_node.label = "Registry".into();
        }
        Node::Client(_) => {
            let call = last_call(run);
            topology_node.state = match call {
                Call::None => String::new(),
                Call::LookingUp => "looking up".into(),
                Call::Calling(node) => format!("calling {}", name(node)),
                Call::Answered(node) => format!("{} replied", name(node)),
                Call::TimedOut(node) => format!("{} timed out", name(node)),
                Call::LookupTimedOut => "lookup failed".into(),
                Call::NoneListed => "no node listed".into(),
            }
            .into();
            topology_node.kind = NodeKind::Client;
            topology_node.label = "Client".into();
            topology_node.tone = if call.has_failed() { Tone::Bad } else { CALL };
        }
        Node::Service(_) => {
            let (state, _) = run.system.states.current()[id.index() - 1];
            topology_node.label = id.0.to_string().into();
            topology_node.filled = state.listed;
            topology_node.tone = if state.listed { LISTED } else { Tone::Muted };
            if state.is_missing() {
                topology_node.state = "unlisted".into();
            }
        }
    }
    topology_node
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    match flight.message {
        Message::Register => MessageStyle::request("Register").tone(REGISTER),
        Message::Registered => MessageStyle::reply("Registered").tone(REGISTER),
        Message::Heartbeat => MessageStyle::request("Heartbeat").tone(LISTED),
        Message::HeartbeatReply { says } => match says {
            HttpStatus::Ok => MessageStyle::reply("200 OK").tone(LISTED),
            HttpStatus::NotFound => MessageStyle::reply("404 Unknown").tone(Tone::Bad),
        },
        Message::Lookup { .. } => MessageStyle::request("Lookup"),
        Message::Entries { nodes, .. } => MessageStyle::reply(format!("{} listed", nodes.0.len())),
        Message::Call { .. } => MessageStyle::request("Request"),
        Message::CallReply { .. } => MessageStyle::reply("Response"),
    }
}

/// Takes the last node out of a cluster, with its links and messages.
fn remove_last(cluster: &mut Topology) {
    cluster.nodes.pop();
    let count = cluster.nodes.len();
    let remains = |a: u32, b: u32| (a.max(b) as usize) < count;
    cluster.sides.truncate(count);
    cluster.links.retain(|link| remains(link.a, link.b));
    cluster.messages.retain(|sent| remains(sent.from, sent.to));
    cluster.losses.retain(|loss| remains(loss.from, loss.to));
}

struct RegistryDiagram(Entries);

impl Diagram for RegistryDiagram {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        // There are few things to draw, so they grow to fill a large canvas.
        let fitted_unit = (pen.area.width / 48.0).min(pen.area.height / 26.0);
        pen.unit = pen.unit.max(fitted_unit.min(24.0));
        let unit = pen.unit;
        let is_narrow = pen.is_narrow();
        let entries = &self.0;
        pen.area = pen
            .area
            .inset((pen.area.width - 62.0 * unit).max(0.0) / 2.0, 0.0);
        let mut topology = cluster.clone();
        if !pen.shows("timers") {
            topology.timer_name = Default::default();
            topology.nodes.iter_mut().for_each(|node| node.timer = None);
        }
        if pen.area.height > 22.0 * unit {
            pen.legend(&topology);
        }
        let (caption, body) = pen.area.split_top((pen.area.height * 0.09).max(1.8 * unit));
        let style = pen.scaled(if is_narrow { 1.0 } else { 1.2 }, Tone::Ink);
        pen.text_within(
            &[&entries.caption(pen.shows("timers"))],
            caption.at(0.0, 0.4),
            style,
            caption.width,
        );

        // The client stands below the table if the canvas is high, and else to its left.
        let is_tall = body.height > 19.0 * unit;
        let (upper, lower) = body.split_bottom(if is_tall { 6.2 * unit } else { 0.0 });
        let width = (body.width * 0.43).max(11.8 * unit);
        let table = upper.split_right(width).1.inset(0.4 * unit, 0.4 * unit);
        let left = body.x + if is_narrow { 6.3 } else { 7.0 } * unit;
        let client = if is_tall {
            Point::new(table.x + 1.2 * unit, lower.bottom() - 1.4 * unit)
        } else {
            Point::new(table.x - 6.5 * unit, body.bottom() - 1.2 * unit)
        };
        let count = entries.len();
        let top = table.y + 0.6 * unit;
        let block = Rect::new(
            body.x,
            top,
            (table.x - body.x) * 0.6,
            body.bottom() - top - 2.8 * unit,
        );
        let is_column = block.height / count as f32 > 2.0 * unit;
        let pitch = |rows: usize| {
            let across = block.width / count.div_ceil(rows) as f32;
            across.min(block.height / rows as f32)
        };
        let rows = (1..=count)
            .max_by_key(|rows| pitch(*rows) as u32)
            .unwrap_or(1);
        let (rows, pitch) = if is_column {
            (count, (block.height / count as f32).min(5.0 * unit))
        } else {
            (rows, pitch(rows))
        };
        let service = |index: usize| {
            let x = block.x + ((index / rows) as f32 + 0.5) * pitch;
            let y = top + ((index % rows) as f32 + 0.5) * pitch;
            Point::new(if is_column { left } else { x }, y)
        };
        let services = (0..count).map(service);
        let mut places: Vec<Point> = [table.center()].into_iter().chain(services).collect();
        if pen.shows("client") {
            places.push(client);
        } else {
            remove_last(&mut topology);
        }
        let first_port = places.len();
        // Each node's link ends at its own row of the table.
        if let Some(ports) = entries.ports(table, unit).filter(|_| is_column) {
            add_ports(&mut topology, count);
            places.extend(ports);
        }
        let radius = (pitch * 0.36).min(1.5 * unit);
        let mut layout = ClusterLayout::at(&topology, pen, body, &places, radius);
        // Draw the registry and the client at a legible size, however small the other nodes are.
        layout.radius = radius.max(0.7 * unit);
        layout.spots[0].fill(table);
        for (spot, node) in layout
            .spots
            .iter_mut()
            .zip(&mut topology.nodes)
            .skip(1)
            .take(count)
        {
            spot.side = Side::Left;
            if !is_column {
                node.state = Default::default();
            }
            if radius < 0.7 * unit {
                (node.label, node.timer) = Default::default();
            }
        }
        for port in &mut layout.spots[first_port..] {
            port.half = (0.0, 0.0);
        }
        topology.nodes[0].label = Default::default();
        if pen.shows("client") {
            layout.spots[count + 1].half = (1.4 * unit, 1.05 * unit);
            let status = std::mem::take(&mut topology.nodes[count + 1].state);
            topology.nodes[count + 1].label = Default::default();
            // When the client is beside the table, put both its labels low, where no link crosses
            // them.
            let name = client.moved(1.9 * unit, if is_tall { -0.55 } else { 0.6 } * unit);
            pen.text("Client", name, pen.body(Tone::Ink).bold());
            let style = pen.small(topology.nodes[count + 1].tone);
            if is_tall {
                pen.text(&status, name.moved(0.0, 1.2 * unit), style)
            } else {
                pen.text(&status, name.moved(-3.8 * unit, 0.0), style.right())
            };
        }
        layout.paint(&topology, pen);
        if cluster.nodes[0].status != NodeStatus::Down {
            entries.paint(table, pen);
        }
    }

    fn describe(&self) -> Vec<String> {
        self.0.describe()
    }

    fn parts(&self) -> &'static [&'static str] {
        &["ttl", "client", "timers"]
    }
}
