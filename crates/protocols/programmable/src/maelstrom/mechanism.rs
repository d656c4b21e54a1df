//! Draws clients, nodes and services in three columns, beside a panel with the state of each node
//! and service. The nodes of a large cluster stand in a grid, without their clients.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_runtime::{ClusterView, Scene};
use faultline_sim::NodeId;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Diagram, Mechanism, Pen};
use faultline_view::{Label, NodeKind, Tone, Topology, TopologyNode};

use super::Maelstrom;
use crate::host::message::{abridged, displayed, readable, unambiguous};
use crate::host::process::{Node, Timer};
use crate::host::settings::{Cables, Role};
use crate::host::stage::{self, style};

/// The most values of one node or service that are prepared for the panel.
const VALUES_MAX: usize = 12;
/// The most nodes that fit in a column.
const NODES_PER_COLUMN_MAX: usize = 9;

struct Columns {
    nodes: usize,
    /// How many nodes stand side by side, if they are in a grid.
    grid: Option<usize>,
    services: usize,
    states: Vec<NodeState>,
}

/// A node or service with its state.
struct NodeState {
    name: Label,
    tone: Tone,
    /// Each value with its name, from the fullest wording to the shortest.
    values: Vec<[String; 3]>,
    count: usize,
}

impl NodeState {
    fn add(&mut self, name: &str, value: &Datum) {
        self.count += 1;
        if self.values.len() < VALUES_MAX {
            let wording = |items| {
                let value = match value {
                    Datum::List(_) => abridged(value, items),
                    _ => displayed(value),
                };
                shortened(&format!("{name} = {value}"), 80)
            };
            self.values.push([10, 5, 2].map(wording));
        }
    }

    /// Adds a value. A dictionary gets a line for each entry.
    fn add_entries(&mut self, name: &str, value: &Datum) {
        match value {
            Datum::Dict(entries) if !entries.is_empty() => {
                for (key, value) in entries {
                    self.add(&format!("{name}[{}]", unambiguous(key)), value);
                }
            }
            _ => self.add(name, value),
        }
    }
}

fn node_state(run: &Scene<Maelstrom>, id: NodeId) -> Option<NodeState> {
    let mut state = NodeState {
        name: run.name(id),
        tone: if run.is_down(id) {
            Tone::Bad
        } else {
            Tone::Ink
        },
        values: Vec::new(),
        count: 0,
    };
    let disk = run.disk(id);
    match run.node(id) {
        Node::Server(server) => {
            let memory = if run.is_down(id) {
                Rc::default()
            } else {
                Rc::clone(&server.handlers.state)
            };
            for (name, value) in disk.entries.iter().chain(memory.iter()) {
                state.add_entries(&displayed(name), &readable(value));
            }
        }
        Node::Service(service) if run.system.judge.used[*service as usize] => {
            for (key, value) in disk.store.contents(*service) {
                state.add_entries(&key, &value);
            }
        }
        _ => return None,
    }
    Some(state)
}

pub fn view(run: &Scene<Maelstrom>) -> (Topology, Mechanism) {
    let settings = run.config();
    let nodes = settings.nodes as usize;
    let is_large = nodes > NODES_PER_COLUMN_MAX;
    let node = |id| {
        let kind = match settings.role(id) {
            Role::Server => NodeKind::Server,
            Role::Client(_) if is_large => return None,
            Role::Client(_) => NodeKind::Client,
            Role::Service(service) => {
                run.system.judge.used[service as usize].then_some(NodeKind::Box)?
            }
        };
        Some(TopologyNode {
            kind,
            tone: Tone::Ink,
            ..TopologyNode::default()
        })
    };
    let cluster = ClusterView::of(run)
        .nodes(node)
        .messages(|flight| style(settings, flight))
        .timers("timer", |timer| matches!(timer, Timer::Own { .. }))
        .links(|from, to| match settings.role(from) {
            Role::Client(number) => settings.server_of(number) == to,
            _ if settings.role(to) != Role::Server => false,
            _ if !is_large => true,
            // In a large cluster, leave out the links of a full mesh, which would hide everything
            // else.
            Role::Server => settings.cables != Cables::All && settings.are_neighbours(from, to),
            Role::Service(_) => false,
        })
        .build();
    let states: Vec<_> = run.ids().filter_map(|id| node_state(run, id)).collect();
    let columns = Columns {
        nodes,
        grid: is_large.then(|| settings.side() as usize),
        services: states.len() - nodes,
        states,
    };
    (cluster, Mechanism::new(columns))
}

impl Columns {
    fn layout(&self, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
        let unit = pen.unit;
        let nodes = self.nodes;
        let per_node = (cluster.nodes.len() - nodes - self.services) / nodes;
        let pitch = area.height / nodes as f32;
        let radius = (pitch * 0.3)
            .min(area.width * 0.06)
            .clamp(unit * 0.8, unit * 1.9);
        let down =
            |place: usize, of: usize| area.y + area.height * (place as f32 + 0.5) / of as f32;
        let middle = area.x + area.width * if self.services > 0 { 0.45 } else { 0.62 };
        let client_size = (pitch / per_node as f32 * 0.55).min(radius);
        let service_half = unit * 2.3;
        let place = |index: usize| match index.checked_sub(nodes) {
            // In a zigzag, so that no link passes through a third node.
            None if nodes > 2 => {
                let side = if index.is_multiple_of(2) { -0.05 } else { 0.13 };
                Point::new(middle + area.width * side, down(index, nodes))
            }
            None => Point::new(middle, down(index, nodes)),
            Some(service) if service < self.services => {
                let x = area.right() - service_half - unit * 0.8;
                Point::new(x, down(service, self.services))
            }
            Some(other) => {
                let client = other - self.services;
                let row = client % nodes * per_node + client / nodes;
                Point::new(area.x + radius + unit * 0.4, down(row, nodes * per_node))
            }
        };
        let places: Vec<Point> = (0..cluster.nodes.len()).map(place).collect();
        let mut layout = ClusterLayout::at(cluster, pen, area, &places, radius);
        let (services, clients) = layout.spots[nodes..].split_at_mut(self.services);
        for spot in services {
            spot.half = (service_half, radius.min(unit * 1.3));
        }
        for spot in clients {
            spot.half = (client_size, client_size * 0.75);
        }
        layout
    }

    /// Divides the panel's lines among the nodes and services: one each, and the rest round robin.
    fn allocate_lines(&self, available: usize) -> Vec<usize> {
        let mut lines = vec![1; self.states.len().min(available)];
        let mut spare = available - lines.len();
        for round in 1..VALUES_MAX {
            for (state, lines) in self.states.iter().zip(&mut lines).rev() {
                if spare > 0 && state.values.len() > round {
                    *lines += 1;
                    spare -= 1;
                }
            }
        }
        lines
    }

    fn paint_state(&self, rect: Rect, pen: &mut Pen) {
        pen.reserve(rect);
        let unit = pen.unit;
        let style = pen.small(Tone::Ink);
        let muted = pen.small(Tone::Muted);
        let inner = rect.inset(unit * 0.5, unit * 0.2);
        let lines = self.allocate_lines((inner.height / (style.size * 1.3)) as usize);
        let total = lines.iter().sum::<usize>() as f32;
        let pitch = (inner.height / total).min(unit * 1.6);
        let gap = ((inner.height - pitch * total) / lines.len() as f32).min(unit * 0.8);
        let span = pitch * (total - 1.0) + gap * (lines.len() as f32 - 1.0);
        pen.panel(rect.inset(0.0, (rect.height - span - unit * 2.6).max(0.0) / 2.0));
        let mut y = inner.center().y - span / 2.0;
        let indent = match (self.services, self.grid) {
            (0, None) => 2.0,
            (0, Some(_)) => 2.6,
            _ => 3.7,
        };
        let x = inner.x + unit * indent;
        for (state, lines) in self.states.iter().zip(lines) {
            let name = pen.small(state.tone).bold();
            pen.text(&state.name, Point::new(inner.x, y), name);
            if state.values.is_empty() {
                pen.text("no state", Point::new(x, y), muted);
                y += pitch;
            }
            for (line, wordings) in state.values.iter().enumerate().take(lines) {
                let mut width = inner.right() - x;
                if line + 1 == lines && state.count > lines {
                    let more = format!("+{}", state.count - lines);
                    pen.text(&more, Point::new(inner.right(), y), muted.right());
                    width -= muted.width(&more) + unit * 0.5;
                }
                let shorter = (4..80).rev().map(|chars| shortened(&wordings[2], chars));
                let mut all = wordings.iter().cloned().chain(shorter);
                if let Some(text) = all.find(|text| style.width(text) <= width) {
                    pen.text(&text, Point::new(x, y), style);
                }
                y += pitch;
            }
            y += gap;
        }
    }
}

impl Diagram for Columns {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        pen.legend(cluster);
        let bounds = pen.area;
        let (area, panel) = if bounds.width < bounds.height * 1.5 {
            bounds.split_bottom(bounds.height * 0.4)
        } else {
            bounds.split_right(bounds.width * 0.38)
        };
        let layout = match self.grid {
            Some(columns) => stage::with_services(cluster, self.nodes, area, pen, &|servers| {
                stage::grid(self.nodes, columns, servers, pen)
            }),
            None => self.layout(cluster, area, pen),
        };
        self.paint_state(panel, pen);
        stage::paint(cluster, &layout, pen);
    }

    fn describe(&self) -> Vec<String> {
        let states = self.states.iter().filter(|state| !state.values.is_empty());
        let sentence = |state: &NodeState| {
            let values: Vec<&str> = state.values.iter().map(|wordings| &*wordings[0]).collect();
            format!("{} holds {}.", state.name, values.join("; "))
        };
        states.map(sentence).collect()
    }
}
