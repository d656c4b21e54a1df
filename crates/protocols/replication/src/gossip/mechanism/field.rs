//! Draws the nodes, on top of arrows that show who first informed whom.

use std::borrow::Cow;

use faultline_view::display::{Dash, Point, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Pen, Side};
use faultline_view::{Tone, Topology};

use super::cluster::DETAILED_MAX_NODES;
use super::{REPAIRED_TONE, RING_MAX_NODES, Spread, UPDATE_TONE};
use crate::gossip::tree::Infection;
use crate::halo;

/// In a cluster of up to this many nodes, every arrow from an informant to the node that it
/// informed stays visible. In a larger one, an arrow fades within a round.
const ARROWS_MAX: usize = 100;
/// How many of the latest fading arrows are drawn for each unit of height.
const FRESH_PER_UNIT: f32 = 1.4;
/// In a crowd, about this many messages of each kind are drawn at most.
const MESSAGES_MAX: usize = 24;
/// The largest radius of a dot, in units.
const MAX_DOT_RADIUS: f32 = 0.6;
/// The golden angle as a fraction of a turn: the angle between successive dots in `sunflower`.
const GOLDEN_TURN: f32 = 0.381_966;
/// The stages of fading: an arrow's greatest age in rounds, its width and its opacity.
const FADING: [(f32, f32, f32); 3] = [(0.25, 2.0, 0.9), (0.6, 1.5, 0.55), (1.0, 1.2, 0.3)];

pub(super) fn paint(
    spread: &Spread,
    cluster: &Topology,
    has_chain: bool,
    area: Rect,
    pen: &mut Pen,
) {
    if cluster.nodes.len() <= RING_MAX_NODES as usize {
        let layout = ring(cluster, area, pen);
        halo::around_named_nodes(cluster, &layout, pen);
        let all = spread.tree.infections.iter();
        for (from, to) in all.filter_map(|infection| edge(spread, &layout, infection)) {
            pen.arrow(&[from, to], Stroke::new(UPDATE_TONE, 2.0).faded(0.6));
        }
        if cluster.nodes.len() > DETAILED_MAX_NODES as usize {
            origin(spread, &layout, pen);
        }
        return layout.paint(cluster, pen);
    }
    let layout = sunflower(cluster, area, pen);
    let sampled = with_sampled_messages(cluster);
    layout.paint(&sampled, pen);
    if !spread.repaired.is_empty() {
        let centers = spread
            .repaired
            .iter()
            .map(|id| layout.spots[id.index()].center);
        pen.list
            .circles(centers, layout.radius, Some(REPAIRED_TONE.into()), None);
    }
    trails(&sampled, &layout, pen);
    tree(spread, &layout, pen);
    if has_chain {
        chain(spread, &layout, pen);
    }
    circle_cut_off_nodes(cluster, &layout, pen);
    origin(spread, &layout, pen);
}

/// The sampling strides for messages that bring the update and for the others: one in every
/// `stride` is drawn. They are powers of two, so that a message stays in the sample while the
/// traffic varies.
pub(super) fn strides(cluster: &Topology) -> [u32; 2] {
    if cluster.nodes.len() <= RING_MAX_NODES as usize {
        return [1, 1];
    }
    let updates = cluster
        .messages
        .iter()
        .filter(|message| message.tone == UPDATE_TONE)
        .count();
    let counts = [updates, cluster.messages.len() - updates];
    counts.map(|count| count.div_ceil(MESSAGES_MAX).next_power_of_two() as u32)
}

/// The cluster with only a sample of its messages. Those that bring the update are sampled
/// separately, or they would vanish among the rest.
fn with_sampled_messages(cluster: &Topology) -> Cow<'_, Topology> {
    let strides = strides(cluster);
    if strides == [1, 1] {
        return Cow::Borrowed(cluster);
    }
    let sample = cluster.messages.iter().filter(|message| {
        let stride = strides[usize::from(message.tone != UPDATE_TONE)];
        message
            .number
            .wrapping_add(message.from)
            .is_multiple_of(stride)
    });
    Cow::Owned(Topology {
        nodes: cluster.nodes.clone(),
        messages: sample.cloned().collect(),
        losses: cluster.losses.clone(),
        sides: cluster.sides.clone(),
        ..Topology::default()
    })
}

fn origin(spread: &Spread, layout: &ClusterLayout, pen: &mut Pen) {
    let origin = spread.tree.infections.first();
    let center = origin.map(|infection| layout.spots[infection.node.index()].center);
    let edge = Some(Stroke::new(Tone::Ink, 1.8));
    pen.list
        .circles(center, layout.radius * 1.1 + 2.5, None, edge);
}

fn ring(cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let count = cluster.nodes.len() as f32;
    let unit = pen.unit;
    let radius = area.height.min(area.width) * 0.75 / (count.max(6.0) + 3.0);
    let radius = radius.clamp(0.75 * unit, 2.0 * unit);
    let has_vectors = cluster.nodes.len() <= DETAILED_MAX_NODES as usize;
    let inner = if has_vectors {
        area.inset((radius * 1.3).max(2.9 * unit), radius * 1.3 + 1.4 * unit)
    } else {
        area.inset(radius * 1.3, radius * 1.3)
    };
    let half_width = inner.width.min(inner.height * 1.7) / 2.0;
    let position = |index: usize| {
        let on_circle = Point::default().at_turn(1.0, index as f32 / count);
        let (x, y) = (on_circle.x * half_width, on_circle.y * inner.height / 2.0);
        inner.center().moved(x, y)
    };
    let positions: Vec<Point> = (0..cluster.nodes.len()).map(position).collect();
    let mut layout = ClusterLayout::at(cluster, pen, area, &positions, radius);
    // Labels face outwards only if they show version vectors, since only then is a margin left
    // round the ring. Otherwise they face inwards.
    for spot in &mut layout.spots {
        spot.side = if (spot.center.y < inner.center().y - 1.0) == has_vectors {
            Side::Above
        } else {
            Side::Below
        };
    }
    layout
}

/// Spreads any number of nodes evenly over an ellipse, with node 1 in the middle.
fn sunflower(cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let count = cluster.nodes.len() as f32;
    let (width, height) = (area.width.min(area.height * 1.6), area.height);
    let height = height.min(width * 1.2);
    let spaced =
        (0.26 * (width * height / count).sqrt()).min(0.33 * height.min(width) / count.sqrt());
    let radius = spaced.clamp(1.2, pen.unit * MAX_DOT_RADIUS);
    let (width, height) = (width / 2.0 - radius - 2.0, height / 2.0 - radius - 2.0);
    let position = |index: usize| {
        let distance = ((index as f32 + 0.5) / count).sqrt();
        let offset = Point::default().at_turn(distance, (index as f32 * GOLDEN_TURN) % 1.0);
        area.center().moved(offset.x * width, offset.y * height)
    };
    let positions: Vec<Point> = (0..cluster.nodes.len()).map(position).collect();
    ClusterLayout::at(cluster, pen, area, &positions, radius)
}

/// The line from a node's informant to the node.
fn edge(spread: &Spread, layout: &ClusterLayout, infection: &Infection) -> Option<(Point, Point)> {
    let (from, to) = layout.route(spread.tree.parent(infection)?.node.0, infection.node.0)?;
    Some((from, to.along(to.direction_to(from), layout.radius * 0.25)))
}

fn arrows(edges: &[(Point, Point)], head: f32, stroke: Stroke, pen: &mut Pen) {
    let shaft = |&(from, to): &(Point, Point)| (from, to.along(to.direction_to(from), head * 0.8));
    pen.list.segments(edges.iter().map(shaft), stroke);
    let heads = edges.iter().map(|&(from, to)| (to, from.direction_to(to)));
    pen.list.arrows(heads, head, stroke.paint);
}

fn tree(spread: &Spread, layout: &ClusterLayout, pen: &mut Pen) {
    let all = &spread.tree.infections;
    let nodes = layout.spots.len();
    let fresh = (layout.area.height / pen.unit * FRESH_PER_UNIT) as usize;
    let arrow_count = if nodes > ARROWS_MAX { fresh } else { nodes };
    let latest = &all[all.len().saturating_sub(arrow_count)..];
    let period = spread.period.as_secs_f64();
    let age =
        |infection: &Infection| (spread.now.since(infection.at).as_secs_f64() / period) as f32;
    let permanent_stage = (nodes <= ARROWS_MAX).then_some((f32::INFINITY, 1.0, 0.28));
    let mut edges = Vec::with_capacity(latest.len());
    let mut min_age = -1.0;
    for (max_age, width, opacity) in FADING.into_iter().chain(permanent_stage) {
        let of_age = |infection: &&Infection| min_age < age(infection) && age(infection) <= max_age;
        edges.clear();
        let infections = latest.iter().filter(of_age);
        edges.extend(infections.filter_map(|infection| edge(spread, layout, infection)));
        let thinning = if nodes > ARROWS_MAX { 0.6 } else { 1.0 };
        let stroke = Stroke::new(UPDATE_TONE, width * thinning).faded(opacity);
        arrows(&edges, (layout.radius * 0.9).clamp(5.0, 9.0), stroke, pen);
        if min_age < 0.0 && spread.darkens_fresh_nodes() {
            let fresh = all
                .iter()
                .rev()
                .take_while(|infection| age(infection) <= max_age);
            let centers = fresh.map(|infection| layout.spots[infection.node.index()].center);
            pen.list
                .circles(centers, layout.radius, Some(UPDATE_TONE.into()), None);
        }
        min_age = max_age;
    }
}

fn chain(spread: &Spread, layout: &ClusterLayout, pen: &mut Pen) {
    let infections = spread.tree.longest_chain();
    let edges = infections.filter_map(|index| edge(spread, layout, &spread.tree.infections[index]));
    let stroke = Stroke::new(Tone::Ink, 1.2).faded(0.75);
    arrows(&edges.collect::<Vec<_>>(), 7.0, stroke, pen);
}

/// In a crowd of dots, draws a growing trail behind each message that brings the update.
fn trails(cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
    let updates = cluster
        .messages
        .iter()
        .filter(|message| message.tone == UPDATE_TONE);
    let trails = updates.filter_map(|message| {
        let (from, to) = layout.route(message.from, message.to)?;
        Some((from, from.toward(to, message.progress.max(0.05))))
    });
    let stroke = Stroke::new(UPDATE_TONE, 1.1).faded(0.8);
    arrows(&trails.collect::<Vec<_>>(), 7.0, stroke, pen);
}

/// Circles the nodes that a partition separates from the largest side: in a crowd, there is seldom
/// a straight line between the sides.
fn circle_cut_off_nodes(cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
    let sides = &cluster.sides;
    let mut sizes = vec![0_u32; sides.iter().max().map_or(0, |last| *last as usize + 1)];
    sides.iter().for_each(|side| sizes[*side as usize] += 1);
    let largest = (0..sizes.len()).max_by_key(|side| sizes[*side]);
    let spots = sides.iter().zip(&layout.spots);
    let separated = spots.filter(|(side, _)| Some(**side as usize) != largest);
    let stroke = Stroke::new(Tone::Bad, 1.5).dashed(Dash::Dotted);
    let centers = separated.map(|(_, spot)| spot.center);
    pen.list
        .circles(centers, layout.radius * 1.2 + 1.5, None, Some(stroke));
}
