//! Draws Alice and Bob in opposite corners, with the replicas on a slant between them, so that a
//! longer link is a slower one.

use faultline_sim::NodeId;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Callout, ClusterLayout, Pen, Side, TextStyle};
use faultline_view::{Label, NodeKind, NodeStatus, Tone, Topology, TopologyNode};

use super::replicas::enclose;
use super::{ACK, ACKS, Operations, QUORUMS, Quorums, RULE, VERSIONS};
use crate::quorum::availability::QuorumStatus;
use crate::quorum::process::CLIENT;

/// The height of a line of text above or below the cluster, in units.
const ROW_HEIGHT: f32 = 1.5;

struct Positions {
    /// The centre of each node: Alice, the replicas, then Bob.
    centers: Vec<Point>,
    radius: f32,
    /// The gap between a replica and the read quorum's outline, and between that outline and the
    /// write quorum's.
    pad: f32,
}

impl Positions {
    fn new(replicas: u32, area: Rect, unit: f32) -> Self {
        let count = replicas as f32;
        let radius = (area.height / (count * 2.75)).min(unit * 2.4);
        let pad = radius * 0.15;
        let inner = area.inset(unit * 2.0, radius + 2.0 * pad + 2.0);
        let slant = (inner.width / inner.height * 0.13).min(0.3);
        let center = |index: u32| {
            let y_fraction = index as f32 / (count - 1.0).max(1.0);
            inner.at(0.5 + (y_fraction - 0.5) * slant, y_fraction)
        };
        let mut centers = vec![inner.at(0.0, 0.0)];
        centers.extend((0..replicas).map(center));
        centers.push(inner.at(1.0, 1.0));
        Self {
            centers,
            radius,
            pad,
        }
    }

    fn around(&self, id: NodeId) -> Rect {
        let reach = self.radius + 2.0 * self.pad;
        Rect::around(self.centers[id.index()], reach, reach)
    }

    /// Whether a written-back quorum consists of the first and last of three replicas, so that its
    /// outline must bend round the middle one.
    fn needs_arc(&self, operations: &Operations) -> bool {
        operations.is_written_back
            && self.centers.len() == 5
            && operations.survivors == [NodeId(1), NodeId(3)]
    }

    /// Encloses the outer two of three replicas in an arc that passes the middle one.
    fn paint_arc(&self, reach: f32, tone: Tone, pen: &mut Pen) {
        use core::f32::consts::TAU;
        let first = self.centers[1];
        let middle = self.centers[2];
        let half = first.distance(middle);
        let heading = first.direction_to(middle);
        let bulge = 2.0 * reach;
        let radius = (half * half + bulge * bulge) / (2.0 * bulge);
        let outwards = libm::atan2f(heading.y, heading.x) / TAU + 0.5;
        let center = middle.at_turn(bulge - radius, outwards);
        let sweep = libm::atan2f(half, radius - bulge) / TAU;
        let (start, end) = (outwards - sweep, outwards + sweep);
        let mut outline = Vec::new();
        for (around, distance, from, to) in [
            (center, radius + reach, start, end),
            (center.at_turn(radius, end), reach, end, end + 0.5),
            (center, radius - reach, end, start),
            (center.at_turn(radius, start), reach, start - 0.5, start),
        ] {
            let point =
                |step: u8| around.at_turn(distance, from + (to - from) * f32::from(step) / 24.0);
            outline.extend((0..=24).map(point));
        }
        let tint = Paint::new(tone, 0.11);
        let edge = pen.outline(tone);
        pen.list.polyline(outline, true, Some(tint), Some(edge));
    }

    /// Outlines a quorum. A straight outline cannot skip a replica, so each run of neighbours gets
    /// its own.
    fn quorum(&self, operations: &Operations, pads: f32, pen: &mut Pen) {
        let reach = self.radius + pads * self.pad;
        if self.needs_arc(operations) {
            return self.paint_arc(reach, operations.tone, pen);
        }
        for run in operations.survivors.chunk_by(|id, next| id.0 + 1 == next.0) {
            let ends = [run[0], run[run.len() - 1]].map(|id| self.centers[id.index()]);
            enclose(&ends[..run.len().min(2)], reach, operations, pen);
        }
    }

    /// Names the two quorums, and a replica that they share.
    fn tags(&self, quorums: &Quorums, pen: &mut Pen) {
        let Quorums { write, read, .. } = quorums;
        let mut tag = |id: Option<&NodeId>, caption: &'static str, tone, side| {
            if let Some(id) = id {
                let tag = Callout::new(self.around(*id), side).line(caption, pen.body(tone).bold());
                pen.callout(tag.optional(true));
            }
        };
        let [written, read_from] = [write, read].map(|operations| {
            if operations.is_quorum {
                operations.survivors.as_slice()
            } else {
                &[]
            }
        });
        if written == read_from {
            return tag(written.first(), "Both quorums", Tone::Ink, Side::Right);
        }
        // The arc of the write quorum runs where this tag would go.
        if !self.needs_arc(write) {
            let shared = written.iter().find(|id| read_from.contains(id));
            // If crashes have left only one member of the write quorum, it gets the tag "From the
            // write quorum" further down, and has no room for a second tag.
            let is_lone_survivor = written.len() == 1 && write.members.len() > 1;
            tag(
                shared.filter(|_| !is_lone_survivor),
                "in both",
                Tone::Ink,
                Side::Left,
            );
        }
        let name = if written.len() < write.members.len() {
            "From the write quorum"
        } else {
            "Write quorum"
        };
        tag(written.first(), name, write.tone, Side::Right);
        let only_read = read_from.iter().rfind(|id| !written.contains(id));
        tag(
            only_read.or(read_from.last()),
            "Read quorum",
            read.tone,
            if self.needs_arc(write) {
                Side::Right
            } else {
                Side::Left
            },
        );
    }
}

pub fn paint(quorums: &Quorums, distances: &[(NodeId, String)], cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let bob = quorums.replicas + 1;
    let area = paint_margins(quorums, cluster, pen);
    let positions = Positions::new(quorums.replicas, area, unit);
    let shows_acks = pen.shows(ACKS);
    let shows_quorums = pen.shows(QUORUMS);
    if shows_quorums {
        positions.quorum(&quorums.write, 2.0, pen);
        positions.quorum(&quorums.read, 1.0, pen);
    }

    let holds_two_lines = positions.radius >= unit * 1.15;
    let mut unlabelled = cluster.clone();
    unlabelled
        .messages
        .retain(|message| shows_acks || message.name != ACK);
    for node in &mut unlabelled.nodes {
        (node.state, node.caption) = Default::default();
        if holds_two_lines || node.kind == NodeKind::Client {
            node.label = Label::default();
        }
    }
    let mut layout =
        ClusterLayout::at(&unlabelled, pen, area, &positions.centers, positions.radius);
    for ((id, spot), node) in (0..).map(NodeId).zip(&mut layout.spots).zip(&cluster.nodes) {
        // An ack's arrow leaves to the left, so put "Crashed" on the right to avoid covering it.
        spot.side = if node.status != NodeStatus::Up && has_acked(quorums, id) {
            Side::Right
        } else {
            Side::Left
        };
    }
    let has_prices = !quorums.versions.is_empty();
    let size = positions
        .radius
        .min(unit * if has_prices { 2.0 } else { 1.7 });
    for client in [0, bob as usize] {
        layout.spots[client].half = (size, size * 0.75);
    }
    let exchanges = quorums.exchanges.iter();
    let exchanges = exchanges.filter(|exchange| shows_acks || exchange.to != CLIENT);
    for exchange in exchanges.clone() {
        exchange.paint_arrow(&layout, pen);
    }
    let written_back = write_back(quorums, &layout, pen);
    layout.paint(&unlabelled, pen);
    for exchange in exchanges {
        exchange.paint_label(&layout, pen);
    }
    for (index, (node, at)) in cluster
        .nodes
        .iter()
        .zip(&positions.centers)
        .skip(1)
        .enumerate()
    {
        if holds_two_lines && node.kind != NodeKind::Client {
            let version = quorums.versions.get(index).filter(|_| pen.shows(VERSIONS));
            replica(node, version, *at, positions.radius, pen);
        }
    }
    for (client, operations) in [(0, &quorums.write), (bob as usize, &quorums.read)] {
        if cluster.nodes[client].status == NodeStatus::Up {
            screen(operations, layout.spots[client].rect(), pen);
        }
    }
    if let Some(label) = written_back {
        pen.callout(label);
    }
    if shows_quorums {
        positions.tags(quorums, pen);
    }
    // The latency labels help to predict whose reply will come first, so they are dropped once Bob
    // has a reply, which settles the question.
    let mut exchanges = quorums.exchanges.iter();
    let is_settled = exchanges.any(|exchange| exchange.from.0 == bob || exchange.to.0 == bob);
    if is_settled || !pen.shows(VERSIONS) {
        return;
    }
    for (id, distance) in distances {
        // The label would hide a message on its link.
        let mut ends = cluster
            .messages
            .iter()
            .map(|message| (message.from, message.to));
        let is_busy = ends.any(|ends| ends == (bob, id.0) || ends == (id.0, bob));
        if let Some((from, to)) = layout
            .route(id.0, bob)
            .filter(|_| !is_busy && quorums.replicas <= 3)
        {
            let at = from.toward(to, 0.55);
            let style = pen.small(Tone::Muted).centered();
            let background = Rect::around(at, style.width(distance) / 2.0 + 2.0, unit * 0.6);
            pen.list
                .rect(background, 0.0, Some(Tone::Paper.into()), None);
            pen.text(distance, at, style);
        }
    }
}

/// Shows the price that a client last wrote or read on the screen of its laptop icon.
fn screen(operations: &Operations, laptop: Rect, pen: &mut Pen) {
    let (Some(price), Some((_, is_bad))) = (&operations.price, &operations.outcome) else {
        return;
    };
    let tone = if *is_bad { Tone::Bad } else { operations.tone };
    let style = pen.scaled(laptop.width / pen.unit * 0.34, tone);
    let at = laptop.at(0.5, 0.4);
    let available_width = laptop.width * 0.74;
    pen.text_within(&[price, ""], at, style.bold().centered(), available_width);
}

fn has_acked(quorums: &Quorums, id: NodeId) -> bool {
    let mut exchanges = quorums.exchanges.iter();
    exchanges.any(|exchange| (exchange.from, exchange.to) == (id, CLIENT))
}

/// Draws an arrow from Bob to each replica that his write-back reached, beside its reply.
/// Returns their label, to be placed once the cluster has been drawn.
fn write_back(quorums: &Quorums, layout: &ClusterLayout, pen: &mut Pen) -> Option<Callout> {
    let unit = pen.unit;
    let write = &quorums.write;
    let added = quorums.written_back_to.iter();
    let routes = added.filter_map(|id| layout.route(quorums.replicas + 1, id.0));
    let mut label = None;
    for (index, (from, to)) in routes.rev().enumerate() {
        // The reply arrows converge on Bob, so only the lowest has room for a write-back arrow
        // beneath it. The others get theirs above.
        let shift = if index == 0 { -unit } else { unit };
        let across = from.direction_to(to).perpendicular();
        let ends = [from, to].map(|end| end.along(across, shift));
        pen.arrow(&ends, Stroke::new(write.tone, unit * 0.12));
        if index == 0 {
            let around = Rect::around(ends[0].toward(ends[1], 0.25), unit * 0.3, unit * 0.3);
            let style = pen.small(write.tone).bold();
            label = Some(Callout::new(around, Side::Below).line("Written back", style));
        }
    }
    label
}

/// Writes the lines above Alice and beneath Bob, and returns the room between them.
fn paint_margins(quorums: &Quorums, cluster: &Topology, pen: &mut Pen) -> Rect {
    let unit = pen.unit;
    let spare = (pen.area.width - unit * 54.0).max(0.0);
    let (top, mut area) = pen
        .area
        .inset(spare / 2.0, 0.0)
        .split_top(unit * ROW_HEIGHT);
    if pen.shows(RULE) {
        let (rest, row) = area.split_bottom(unit * ROW_HEIGHT);
        let (premise, conclusion, tone) = verdict(quorums);
        let at = row.at(0.0, 0.5);
        let style = pen.small(tone);
        let end = pen.text(&format!("{premise}:"), at, style).right();
        pen.text(conclusion, Point::new(end + unit * 0.4, at.y), style.bold());
        // On a wide canvas, this text shares a line with Bob's status and needs no row of its own.
        if area.width < unit * 44.0 {
            area = rest;
        }
    }
    let (area, bottom) = area.split_bottom(unit * ROW_HEIGHT);
    let bob = &cluster.nodes[cluster.nodes.len() - 1];
    let reads = quorums.successive_reads.as_ref();
    for (client, operations, reads, part, row, across) in [
        (&cluster.nodes[0], &quorums.write, None, ACKS, top, 0.0),
        (bob, &quorums.read, reads, QUORUMS, bottom, 1.0),
    ] {
        let mut pieces = Vec::from(status(client, operations, reads, pen));
        let gap = unit * 0.5;
        if !pen.shows(part) {
            pieces.truncate(1);
        }
        // Bob's line is mirrored, so that his name stays beneath his laptop.
        if across > 0.0 {
            pieces.reverse();
        }
        let width: f32 = pieces
            .iter()
            .map(|(caption, style)| style.width(caption) + gap)
            .sum();
        let mut at = row.at(across, 0.5).moved(-width * across, 0.0);
        for (caption, style) in pieces {
            at.x = pen.text(&caption, at, style).right() + gap;
        }
    }
    area
}

/// Why the last request failed for want of replicas, or else whether the quorums must overlap.
fn verdict(quorums: &Quorums) -> (String, &'static str, Tone) {
    let mut both = [&quorums.write, &quorums.read].into_iter();
    let lacks_replicas = |operations: &&Operations| {
        let has_failed = operations.outcome.is_some() && !operations.is_quorum;
        has_failed && operations.status == QuorumStatus::Unavailable
    };
    match both.find(lacks_replicas) {
        Some(operations) => {
            let reachable = operations.reachable.len();
            let kind = operations.name.to_ascii_lowercase();
            let count = format!("{reachable} reachable, {kind}s need {}", operations.needed);
            (count, "unavailable", Tone::Bad)
        }
        None => {
            let (inequality, consequence) = quorums.rule();
            (inequality, consequence, Tone::Ink)
        }
    }
}

/// A client's name, the size of its quorum, and the progress or outcome of its latest request.
fn status(
    client: &TopologyNode,
    operations: &Operations,
    reads: Option<&[String; 2]>,
    pen: &Pen,
) -> [(String, TextStyle); 3] {
    let (progress, tone) = match &operations.outcome {
        _ if !client.state.is_empty() => (
            format!("{}, {}", client.state, client.caption),
            operations.tone,
        ),
        Some((outcome, is_bad)) => (
            match reads {
                Some([first, second]) => format!("read {first}, then {second}"),
                None => format!("{} {outcome}", operations.name.to_lowercase()),
            },
            if *is_bad { Tone::Bad } else { operations.tone },
        ),
        None => (String::new(), Tone::Muted),
    };
    let size = format!("{} = {}", &operations.name[..1], operations.size);
    let style = |tone| pen.scaled(if pen.is_narrow() { 1.0 } else { 1.12 }, tone);
    [
        (client.name.to_string(), style(Tone::Ink).bold()),
        (size, style(Tone::Ink)),
        (progress, style(tone).bold()),
    ]
}

/// Writes a replica's name and label inside it, and a price's version if there is room.
fn replica(node: &TopologyNode, version: Option<&Label>, at: Point, radius: f32, pen: &mut Pen) {
    let tone = if node.filled && node.status == NodeStatus::Up {
        node.tone
    } else {
        Tone::Ink
    };
    let small = pen.small(Tone::Ink).centered();
    let version = version.filter(|version| radius >= pen.unit * 1.9 && **version != node.label);
    let share = if version.is_some() { 0.5 } else { 0.58 };
    let large = pen
        .scaled(radius / pen.unit * share, tone)
        .bold()
        .centered();
    let at = at.moved(0.0, -small.size * if version.is_some() { 0.5 } else { 0.0 });
    let name = format!("Node {}", node.name);
    let above = at.moved(0.0, -large.size * 0.52);
    // In a small circle, the badge of a fault would cover the end of the full name.
    let is_covered = node.status != NodeStatus::Up && radius < pen.unit * 1.8;
    let name: &str = if is_covered { &node.name } else { &name };
    pen.text_within(&[name, &node.name], above, small, radius * 1.65);
    let below = at.moved(0.0, small.size * 0.55);
    let available_width = radius * 1.65;
    if let Some(version) = version {
        let beneath = below.moved(0.0, (large.size + small.size) * 0.55);
        pen.text(version, beneath, small.bold());
    }
    let label = large.width(&node.label) + 4.0;
    let state = small.width(&node.state) + 4.0;
    match &*node.state {
        "empty" => pen.text_within(
            &["empty", &node.label],
            below,
            small.bold(),
            available_width,
        ),
        "old" if label + state <= available_width => {
            pen.text(&node.label, below.moved(-state / 2.0, 0.0), large);
            pen.text("old", below.moved(label / 2.0, 1.0), small);
        }
        _ => _ = pen.text(&node.label, below, large),
    }
}
