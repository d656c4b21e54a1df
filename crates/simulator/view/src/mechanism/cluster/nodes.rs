//! Nodes: their shapes, roles, timers, queues and labels.

use super::{ClusterLayout, Spot};
use crate::display::{Bounds, Dash, Paint, Point, Rect, Stroke, TargetKind};
use crate::mechanism::callout::Callout;
use crate::mechanism::glyphs::{Badge, TINT};
use crate::mechanism::pen::Pen;
use crate::paint::push_node_name;
use crate::panel::{NodeKind, NodeStatus, Tone, Topology, TopologyNode};

/// With more nodes than this, a label is shown only if there happens to be room.
const MAX_ALWAYS_LABELLED: usize = 12;
/// With more nodes than this, none has a label beside it.
const MAX_LABELLED: usize = 24;

pub(super) fn paint(layout: &ClusterLayout, cluster: &Topology, pen: &mut Pen) {
    let nodes = || cluster.nodes.iter().zip(&layout.spots);
    let count = cluster.nodes.len();
    for (node, spot) in nodes() {
        if let (Some(tray), Some(waiting)) = (spot.tray, node.queue) {
            pen.queue(tray, waiting, node.tone);
        }
    }
    if layout.is_crowd(pen) {
        dots(layout, cluster, pen);
    } else {
        for (node, spot) in nodes() {
            let is_named = paint_node(node, spot, pen);
            let around = decorations(node, spot, layout.radius, pen);
            pen.reserve(around);
            if count <= MAX_LABELLED {
                let label = label(node, Callout::new(around, spot.side), is_named, pen);
                pen.callout(label.optional(count > MAX_ALWAYS_LABELLED));
            }
        }
    }
}

pub(super) fn targets(layout: &ClusterLayout, cluster: &Topology, pen: &mut Pen) {
    for (node, spot) in cluster.nodes.iter().zip(&layout.spots) {
        let bounds = match node.kind {
            NodeKind::Server => Bounds::Circle {
                center: spot.center,
                radius: spot.half.0,
            },
            _ => Bounds::Rect(spot.rect()),
        };
        pen.list
            .add_target(TargetKind::Node, bounds, &node.name, |out| {
                push_description(node, out)
            });
    }
}

fn push_description(node: &TopologyNode, out: &mut String) {
    push_node_name(out, &node.name);
    let status = match node.status {
        NodeStatus::Down => "crashed",
        NodeStatus::Paused => "paused",
        NodeStatus::Up if node.lead && node.role.is_empty() => "leader",
        NodeStatus::Up => &node.role,
    };
    for part in [status, &node.state, &node.caption] {
        if !part.is_empty() {
            out.extend([", ", part]);
        }
    }
}

/// Draws a large cluster as dots, with one shape for all nodes that look alike.
fn dots(layout: &ClusterLayout, cluster: &Topology, pen: &mut Pen) {
    let appearance = |node: &TopologyNode| match node.status {
        NodeStatus::Down => (Tone::Bad, true),
        NodeStatus::Paused => (Tone::Hair, true),
        NodeStatus::Up => (node.tone, node.filled || node.lead),
    };
    let mut appearances: Vec<(Tone, bool)> = Vec::new();
    for style in cluster.nodes.iter().map(appearance) {
        if !appearances.contains(&style) {
            appearances.push(style);
        }
    }
    for (tone, solid) in appearances {
        let nodes = cluster.nodes.iter().zip(&layout.spots);
        let alike = nodes.filter(|(node, _)| appearance(node) == (tone, solid));
        let centers = alike.map(|(_, spot)| spot.center);
        let radius = layout.radius;
        if tone == Tone::Bad {
            let crosses = centers.flat_map(|at| crate::paint::cross(at, radius * 0.8));
            let stroke = Stroke::new(tone, (radius * 0.4).max(1.0));
            pen.list.segments(crosses, stroke);
        } else if solid {
            pen.list.circles(centers, radius, Some(tone.into()), None);
        } else {
            let edge = Stroke::new(tone, (radius * 0.2).max(0.7));
            pen.list.circles(centers, radius * 0.9, None, Some(edge));
        }
    }
}

/// Draws a node's shape, with its name inside if that fits; returns whether it did.
fn paint_node(node: &TopologyNode, spot: &Spot, pen: &mut Pen) -> bool {
    let is_up = node.status == NodeStatus::Up;
    let tone = match node.status {
        NodeStatus::Up => node.tone,
        NodeStatus::Down => Tone::Bad,
        NodeStatus::Paused => Tone::Muted,
    };
    let is_solid = is_up && node.lead && node.kind == NodeKind::Server;
    let is_tinted = is_up && (node.filled || node.candidate);
    let mut edge = pen.outline(tone);
    if is_up && node.candidate {
        edge = edge.dashed(Dash::Dashed);
    }
    let fill = match (is_solid, is_tinted) {
        (true, _) => Some(Paint::from(tone)),
        (_, true) => Some(Paint::new(tone, TINT)),
        _ if node.status == NodeStatus::Paused => Some(Tone::Hair.into()),
        _ => None,
    };
    pen.node_shape(node, spot.center, spot.half, fill, edge);

    let ink = if is_up { Tone::Ink } else { tone };
    let factor = (spot.half.0.min(spot.half.1) * 0.7 / pen.unit).min(1.25);
    let styles = [pen.scaled(factor, ink), pen.scaled(0.0, ink)];
    let fits = styles
        .into_iter()
        .map(|style| style.bold().centered())
        .find(|style| {
            style.width(&node.label) <= spot.half.0 * 1.75 && style.size <= spot.half.1 * 1.5
        });
    let Some(style) = fits.filter(|_| node.kind != NodeKind::Client) else {
        return false;
    };
    let style = if is_solid { style.on(tone) } else { style };
    let drop = match node.kind {
        NodeKind::Storage => spot.half.1 * 0.25,
        _ => 0.0,
    };
    pen.text(&node.label, spot.center.moved(0.0, drop), style);
    true
}

impl Pen<'_> {
    /// A node's shape alone, hatched if it has crashed. `half` is half its width and height.
    pub fn node_shape(
        &mut self,
        node: &TopologyNode,
        center: Point,
        half: (f32, f32),
        fill: Option<Paint>,
        edge: Stroke,
    ) {
        shape(
            node.kind,
            center,
            half,
            Some(Tone::Paper.into()),
            None,
            self,
        );
        if node.status == NodeStatus::Down {
            hatch(center, half.0.min(half.1) * 0.95, self);
        }
        shape(node.kind, center, half, fill, Some(edge), self);
    }
}

fn shape(
    kind: NodeKind,
    center: Point,
    (half_width, half_height): (f32, f32),
    fill: Option<Paint>,
    edge: Option<Stroke>,
    pen: &mut Pen,
) {
    let rect = Rect::around(center, half_width, half_height);
    match kind {
        NodeKind::Server => pen.list.circles([center], half_width, fill, edge),
        NodeKind::Box => pen.list.rect(rect, pen.unit * 0.55, fill, edge),
        NodeKind::Client => {
            let screen = Rect::new(
                rect.x + half_width * 0.22,
                rect.y,
                half_width * 1.56,
                half_height * 1.6,
            );
            pen.list.rect(screen, half_width * 0.14, fill, edge);
            if let Some(edge) = edge {
                let base = (rect.at(0.0, 0.97), rect.at(1.0, 0.97));
                let width = edge.width * 1.4;
                pen.list.segments([base], Stroke { width, ..edge });
            }
        }
        NodeKind::Storage => {
            let lip = half_height * 0.3;
            let half_ellipse = |y: f32, from: f32| {
                (0..=12u8).map(move |step| {
                    let unit = Point::default().at_turn(1.0, from + f32::from(step) / 24.0);
                    Point::new(rect.center().x + unit.x * half_width, y + unit.y * lip)
                })
            };
            let (top, bottom) = (rect.y + lip, rect.bottom() - lip);
            let outline = half_ellipse(top, 0.75).chain(half_ellipse(bottom, 0.25));
            pen.list.polyline(outline, true, fill, edge);
            if edge.is_some() {
                pen.list
                    .polyline(half_ellipse(top, 0.25), false, None, edge);
            }
        }
    }
}

/// Slanting lines across the circle that fits a node.
fn hatch(center: Point, radius: f32, pen: &mut Pen) {
    let (across, along) = (Point::new(0.707, 0.707), Point::new(0.707, -0.707));
    let chord = |index: i8| {
        let offset = f32::from(index) * radius / 3.5;
        let half = (radius * radius - offset * offset).sqrt();
        let middle = center.along(across, offset);
        (middle.along(along, -half), middle.along(along, half))
    };
    let stroke = Stroke::new(Tone::Bad, (radius * 0.07).clamp(1.0, 3.0)).faded(0.25);
    pen.list.segments((-3..=3).map(chord), stroke);
}

/// Draws a node's timer and badge, and returns the rectangle that it occupies with or without them.
fn decorations(node: &TopologyNode, spot: &Spot, radius: f32, pen: &mut Pen) -> Rect {
    let gap = (radius * 0.2).min(pen.unit * 0.36);
    let size = (radius * 0.38).clamp(pen.unit * 0.36, pen.unit * 0.7);
    let corner = match node.kind {
        NodeKind::Server => spot.center.at_turn(spot.half.0, 0.125),
        _ => spot.rect().at(1.0, 0.0).moved(-size * 0.5, size * 0.3),
    };
    let badge = match node.status {
        NodeStatus::Down => Some((Badge::Cross, Tone::Bad)),
        NodeStatus::Paused => Some((Badge::Pause, Tone::Muted)),
        NodeStatus::Up => node.lead.then_some((Badge::Star, Tone::Ink)),
    };
    let timer = node.timer.filter(|_| node.status != NodeStatus::Down);
    let on_corner = timer.is_some() && node.kind != NodeKind::Server;
    if badge.is_some() || on_corner {
        pen.list
            .circles([corner], size + 1.5, Some(Tone::Paper.into()), None);
    }
    match timer {
        Some(left) if on_corner => pen.timer(corner, size * 0.85, left, Tone::Muted),
        Some(left) => pen.timer(spot.center, spot.half.0 + gap, left, Tone::Muted),
        None => {}
    }
    if let Some((sign, tone)) = badge {
        pen.badge(corner, size, sign, tone);
    }
    spot.rect().inset(-gap * 1.2, -gap * 1.2)
}

fn label(node: &TopologyNode, callout: Callout, is_named: bool, pen: &Pen) -> Callout {
    let heading = |tone| pen.scaled(0.96, tone).bold();
    let callout = if is_named {
        callout
    } else {
        callout.line(node.label.clone(), heading(Tone::Ink))
    };
    let callout = match node.status {
        NodeStatus::Up => callout.line(node.role.clone(), heading(Tone::Ink)),
        NodeStatus::Down => callout.line("Crashed", heading(Tone::Bad)),
        NodeStatus::Paused => callout.line("Paused", heading(Tone::Muted)),
    };
    let tone = match node.status {
        NodeStatus::Up => node.tone,
        _ => Tone::Muted,
    };
    let cell_labels: Vec<&str> = node.cells.iter().map(|cell| &*cell.label).collect();
    callout
        .line(node.state.clone(), pen.small(tone))
        .line(node.caption.clone(), pen.small(Tone::Muted))
        .line(cell_labels.join(" "), pen.small(tone))
}
