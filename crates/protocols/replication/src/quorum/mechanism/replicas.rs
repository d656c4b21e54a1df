//! Draws the client and the replicas, with the two quorums around them.

use faultline_sim::NodeId;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, ClusterLayout, Pen};
use faultline_view::{NodeStatus, Tone, Topology, TopologyNode};

use super::{Operations, Quorums};

/// The client on the left, and the replicas in a column. Three of them form a triangle instead, so
/// that a quorum can enclose any two.
struct Positions {
    /// The centre of each node, in the order of the cluster's nodes.
    centers: Vec<Point>,
    radius: f32,
    /// The gap between a replica and the read quorum's outline, and between that outline and the
    /// write quorum's.
    pad: f32,
    /// The x coordinate of the rightmost replica's centre.
    rightmost_x: f32,
    /// Whether a version fits inside a replica, and three lines beside it.
    is_large: bool,
}

impl Positions {
    fn new(replicas: u32, area: Rect, unit: f32) -> Self {
        let count = replicas as f32;
        let radius = (area.height / (count * 2.5 + 3.0)).min(unit * 2.0);
        let pad = (radius * 0.3).min(unit * 0.5);
        let is_large = radius >= unit * 1.25;
        let reach = radius + 2.0 * pad;
        let span = (area.height - 2.0 * reach - 4.0).min(radius * 5.0 * (count - 1.0));
        let depth = (2.0 * reach).max(span * 0.3) * f32::from(replicas == 3);
        let rightmost_x = area.right() - reach - unit * if is_large { 5.2 } else { 9.2 };
        let client = Point::new(area.x + unit * 3.0, area.center().y);
        let center = |index: u32| {
            let offset = (2.0 * index as f32 - (count - 1.0)) / (count - 1.0).max(1.0);
            Point::new(
                rightmost_x - depth * offset * offset,
                client.y + offset * span / 2.0,
            )
        };
        Self {
            centers: [client]
                .into_iter()
                .chain((0..replicas).map(center))
                .collect(),
            radius,
            pad,
            rightmost_x,
            is_large,
        }
    }

    /// The distance from a replica's centre to the outer quorum outline, which is the write
    /// quorum's.
    fn reach(&self) -> f32 {
        self.radius + 2.0 * self.pad
    }

    fn quorum(&self, operations: &Operations, reach: f32, pen: &mut Pen) {
        let members = &operations.survivors;
        // In a column, an outline cannot skip a replica, so each run of neighbours has its own.
        let is_joined = |id: &NodeId, next: &NodeId| self.is_triangle() || id.0 + 1 == next.0;
        for run in members.chunk_by(is_joined) {
            let mut corners: Vec<Point> = run.iter().map(|id| self.centers[id.index()]).collect();
            if !self.is_triangle() && corners.len() > 2 {
                corners.drain(1..corners.len() - 1);
            }
            enclose(&corners, reach, operations, pen);
        }
    }

    fn is_triangle(&self) -> bool {
        self.centers.len() == 4
    }

    /// If a quorum is two of three replicas, draws its label ("read" or "write") between them. The
    /// label is shifted to one `side`, to clear the link that runs through the middle.
    fn tag(&self, operations: &Operations, side: f32, pen: &mut Pen) {
        let &[first, second] = &operations.survivors[..] else {
            return;
        };
        if !self.is_triangle() {
            return;
        }
        let (first, second) = (self.centers[first.index()], self.centers[second.index()]);
        let unit = pen.unit;
        if first.distance(second) > 2.0 * self.radius + unit * 3.8 {
            let at = first.toward(second, 0.5);
            let at = at.along(first.direction_to(second), side * unit * 0.8);
            let name = operations.name.to_lowercase();
            let rect = Rect::around(at, unit * 1.4, unit * 0.6);
            pen.entry(rect, &[&name], operations.tone, true);
        }
    }

    /// Writes a replica's name beside it, or its version where that does not fit inside.
    fn label(&self, id: NodeId, node: &TopologyNode, note: Option<(&str, Tone)>, pen: &mut Pen) {
        let unit = pen.unit;
        let at = self.centers[id.index()];
        let heading = if self.is_large {
            format!("Node {id}")
        } else {
            node.label.to_string()
        };
        let note = note.map(|(line_text, tone)| (line_text, pen.small(tone).bold()));
        let lines = [
            (&*heading, pen.small(Tone::Ink).bold()),
            (&*node.state, pen.small(node.tone)),
        ];
        let clearance = (self.rightmost_x - at.x).min(self.reach() * 0.75);
        let mut cursor = at.moved(clearance + self.reach() + unit * 0.5, 0.0);
        cursor.y -= unit * 1.15 * f32::from(self.is_large);
        for (line_text, style) in lines.into_iter().chain(note) {
            // Clear the background, because a partition's line may run behind the words.
            let half = style.width(line_text) / 2.0;
            let background = Rect::around(cursor.moved(half, 0.0), half + 1.0, unit * 0.56);
            pen.list
                .rect(background, 0.0, Some(Tone::Paper.into()), None);
            let bounds = pen.text(line_text, cursor, style);
            if self.is_large {
                cursor.y += unit * 1.15;
            } else {
                cursor.x = bounds.right() + unit * 0.3;
            }
        }
    }
}

pub fn paint(quorums: &Quorums, cluster: &Topology, area: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let positions = Positions::new(quorums.replicas, area, pen.unit);
    // The write quorum is drawn wider, so that both show where they have the same members.
    positions.quorum(&quorums.write, positions.reach(), pen);
    positions.quorum(&quorums.read, positions.reach() - positions.pad, pen);

    let mut unlabelled = cluster.clone();
    for (id, node) in (1..).map(NodeId).zip(&mut unlabelled.nodes[1..]) {
        let at = positions.centers[id.index()];
        let is_named = ["node", "machine"].map(|word| pen.is_marked(&format!("{word} {id}")));
        if is_named.contains(&true) || quorums.is_in_both(id) && pen.is_marked("in both") {
            let halo = Some(Stroke::new(Tone::Mark, positions.pad));
            pen.list
                .circles([at], positions.radius + positions.pad * 0.4, None, halo);
        }
        let half_height = if positions.is_large {
            positions.reach()
        } else {
            positions.radius
        };
        pen.reserve(Rect::around(at, positions.reach(), half_height));
        if !positions.is_large {
            node.label = node.name.clone();
        }
    }
    let mut layout =
        ClusterLayout::at(&unlabelled, pen, area, &positions.centers, positions.radius);
    let size = positions.radius.max(unit * 1.3);
    layout.spots[0].half = (size, size * 0.75);
    layout.paint(&unlabelled, pen);
    // The column is so tight that an automatically placed label could end up beside the wrong
    // replica.
    for center in &positions.centers[1..] {
        pen.withdraw_callout(*center);
    }

    positions.tag(&quorums.write, -1.0, pen);
    positions.tag(&quorums.read, 1.0, pen);
    let is_client_up = cluster.nodes[0].status == NodeStatus::Up;
    for (id, node) in (1..).map(NodeId).zip(&cluster.nodes[1..]) {
        let is_cut_off = is_client_up && !quorums.write.reachable.contains(&id);
        let note = match node.status {
            NodeStatus::Down => Some(("Crashed", Tone::Bad)),
            NodeStatus::Paused => Some(("Paused", Tone::Muted)),
            NodeStatus::Up if is_cut_off => Some(("cut off", Tone::Bad)),
            NodeStatus::Up => quorums.is_in_both(id).then_some(("in both", Tone::Ink)),
        };
        positions.label(id, node, note, pen);
    }
    let (replied, tone) = &quorums.replied;
    for (from, to) in replied.iter().filter_map(|id| layout.route(0, id.0)) {
        let at = from.toward(to, 0.3);
        let size = (unit * 0.5).min(positions.radius * 0.6);
        pen.badge(at, size, Badge::Check, *tone);
    }
}

/// Draws a rounded outline at a distance around the corners of a convex polygon, given clockwise.
/// The outline is dashed if too few replicas replied for a quorum, or too few of them are still up.
pub fn enclose(corners: &[Point], reach: f32, operations: &Operations, pen: &mut Pen) {
    let count = corners.len();
    // The direction, in turns, that faces outwards from the edge that leaves a corner.
    let outwards = |index: usize| {
        let heading = corners[index % count].direction_to(corners[(index + 1) % count]);
        libm::atan2f(heading.y, heading.x) / core::f32::consts::TAU
    };
    let mut edge = pen.outline(operations.tone);
    if !operations.is_quorum || (operations.survivors.len() as u32) < operations.size {
        edge = edge.dashed(Dash::Dashed);
    }
    let mut outline = Vec::new();
    for (index, corner) in corners.iter().enumerate() {
        let (from, to) = (outwards(index + count - 1), outwards(index));
        let sweep = if count == 1 {
            1.0
        } else {
            (to - from + 1.001) % 1.0
        };
        let bend = |step: u8| corner.at_turn(reach, from + sweep * f32::from(step) / 24.0);
        outline.extend((0..=24).map(bend));
        if count > 1 {
            // An invisible line keeps labels off the straight part.
            let next = corners[(index + 1) % count];
            pen.line(
                corner.at_turn(reach, to),
                next.at_turn(reach, to),
                edge.faded(0.0),
            );
        }
    }
    let tint = Paint::new(operations.tone, 0.11);
    pen.list.polyline(outline, true, Some(tint), Some(edge));
}
