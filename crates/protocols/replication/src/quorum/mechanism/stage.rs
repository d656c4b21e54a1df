//! Draws the replicas with the two quorums around them, and a card each for writes and reads.

use faultline_sim::NodeId;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, ClusterLayout, Pen, Side};
use faultline_view::{Label, NodeStatus, Tone, Topology};

use super::{AVAILABILITY, Operations, Quorums};

/// The heights of a card's two halves, in units.
const QUORUM_ROWS: f32 = 3.3;
const AVAILABILITY_ROWS: f32 = 3.0;

pub fn paint(quorums: &Quorums, cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let shows_availability = pen.shows(AVAILABILITY);
    let height = unit * (QUORUM_ROWS + AVAILABILITY_ROWS * f32::from(shows_availability));
    let (inequality, consequence) = quorums.rule();
    let (strong, quiet) = (pen.small(Tone::Ink).bold(), pen.small(Tone::Muted));
    let (main, cards) = if pen.area.width < 32.0 * unit {
        let (rest, row) = pen.area.split_bottom(height);
        let (main, rule) = rest.split_bottom(unit * 1.5);
        let at = rule.at(0.0, 0.45);
        let end = pen.text(&format!("{inequality}:"), at, strong).right();
        pen.text(consequence, Point::new(end + unit * 0.4, at.y), quiet);
        let width = (row.width - unit * 0.4) / 2.0;
        (main, [row.split_left(width).0, row.split_right(width).1])
    } else {
        let margin = (pen.area.width - unit * 64.0).max(0.0) / 2.0;
        pen.area = pen.area.inset(margin, 0.0);
        let width = (pen.area.width * 0.32).clamp(unit * 12.8, unit * 18.0);
        let (main, column) = pen.area.split_right(width);
        let gap = ((column.height - 2.0 * height - unit * 2.8) / 2.0).min(unit * 0.8);
        let height = height + ((column.height - 2.0 * height - unit * 6.0) / 2.0).clamp(0.0, unit);
        let top = column.center().y - height - gap - unit * 1.4;
        let rule = Point::new(column.center().x, top + height + gap + unit * 0.8);
        pen.text(&inequality, rule, pen.body(Tone::Ink).bold().centered());
        pen.text(consequence, rule.moved(0.0, unit * 1.25), quiet.centered());
        let card = |y: f32| Rect::new(column.x, y, width, height);
        pen.area = main;
        pen.legend(cluster);
        (
            pen.area,
            [card(top), card(top + height + 2.0 * gap + unit * 2.8)],
        )
    };
    for (operations, rect) in [&quorums.write, &quorums.read].into_iter().zip(cards) {
        card(quorums, operations, rect, pen);
    }
    replicas(quorums, cluster, main, pen);
}

fn card(quorums: &Quorums, operations: &Operations, rect: Rect, pen: &mut Pen) {
    let (unit, Operations { name, tone, .. }) = (pen.unit, operations);
    pen.panel(rect);
    pen.reserve(rect);
    let inner = rect.inset(unit * 0.55, unit * 0.25);
    let rows = if pen.shows(AVAILABILITY) { 4.2 } else { 2.0 };
    let row = |index: f32| inner.at(0.0, (index + 0.5) / rows);
    let right = |at: Point| Point::new(inner.right(), at.y);
    pen.text(&format!("{name} quorum"), row(0.0), pen.body(*tone).bold());
    let size = format!("{} = {}", &name[..1], operations.size);
    pen.text(&size, right(row(0.0)), pen.body(Tone::Ink).bold().right());
    let (outcome, is_bad) = &operations.outcome;
    let style = match is_bad {
        true => pen.small(Tone::Bad).bold(),
        false => pen.small(Tone::Ink),
    };
    pen.text_within(
        &[&format!("Last: {outcome}"), outcome],
        row(1.0),
        style,
        inner.width,
    );
    if !pen.shows(AVAILABILITY) {
        return;
    }
    let rule = (row(1.62), right(row(1.62)));
    pen.list.segments([rule], Stroke::new(Tone::Hair, 1.0));
    let (sign, tone, word) = match quorums.is_available(operations) {
        true => (Badge::Check, Tone::Ink, "available"),
        false => (Badge::Cross, Tone::Bad, "unavailable"),
    };
    pen.badge(row(2.25).moved(unit * 0.6, 0.0), unit * 0.6, sign, tone);
    let (at, style) = (row(2.25).moved(unit * 1.5, 0.0), pen.body(tone).bold());
    pen.text_within(
        &[&format!("{name}s {word}"), word],
        at,
        style,
        inner.right() - at.x,
    );
    let count = format!(
        "{} reachable, {} needed",
        quorums.reachable.len(),
        operations.needed
    );
    pen.text_within(&[&count], row(3.2), pen.small(Tone::Muted), inner.width);
}

/// The client on the left, and the replicas on a bow, so that a quorum can enclose any of them and
/// leave out those in between.
fn replicas(quorums: &Quorums, cluster: &Topology, area: Rect, pen: &mut Pen) {
    let (unit, count) = (pen.unit, quorums.replicas as f32);
    let radius = (area.height / (count * 2.5 + 3.0)).min(unit * 2.0);
    let pad = (radius * 0.3).min(unit * 0.5);
    let reach = radius + 2.0 * pad;
    let span = (area.height - 2.0 * reach - 4.0).min(radius * 5.0 * (count - 1.0));
    let depth = if count < 3.0 {
        0.0
    } else {
        (reach + radius + 2.0 * pad).max(span * 0.3)
    };
    let is_roomy = span / (count - 1.0).max(1.0) >= unit * 2.6 || count == 1.0;
    let labels = unit * if is_roomy { 4.4 } else { 9.0 };
    let apex = area.right() - labels - reach - unit * 0.5;
    let client = Point::new(area.x + unit * 3.0, area.center().y);
    let place = |index: u32| {
        let aside = match quorums.replicas {
            1 => 0.0,
            _ => 2.0 * index as f32 / (count - 1.0) - 1.0,
        };
        Point::new(apex - depth * aside * aside, client.y + aside * span / 2.0)
    };
    let places = [client].into_iter().chain((0..quorums.replicas).map(place));
    let places: Vec<Point> = places.collect();

    // The write quorum is drawn wider, so that both show where they have the same members.
    for (operations, reach) in [(&quorums.write, reach), (&quorums.read, radius + pad)] {
        let corners: Vec<Point> = (operations.members.iter())
            .map(|id| places[id.index()])
            .collect();
        enclose(&corners, reach, operations, pen);
        // Among many replicas the bow is too flat to keep the others outside.
        let (first, last) = (operations.members.first(), operations.members.last());
        let between = first.map_or(0, |id| id.0)..last.map_or(0, |id| id.0);
        let others = between.filter(|id| count > 3.0 && !operations.members.contains(&NodeId(*id)));
        let holes = others.map(|id| places[id as usize]);
        let hole = if operations.tone == super::WRITE {
            reach - pad * 0.5
        } else {
            radius + pad * 0.6
        };
        pen.list
            .circles(holes, hole, Some(Tone::Paper.into()), None);
    }

    let mut bare = cluster.clone();
    for (id, (node, at)) in (0..)
        .map(NodeId)
        .zip(bare.nodes.iter_mut().zip(&places))
        .skip(1)
    {
        let name = format!("Node {id}");
        let is_named = pen.is_marked(&name) || pen.is_marked(&format!("machine {id}"));
        let is_in_both = quorums.is_in_both(id);
        if is_named || is_in_both && pen.is_marked("in both") {
            let halo = Stroke::new(Tone::Mark, pad);
            pen.list
                .circles([*at], radius + pad * 0.4, None, Some(halo));
        }
        pen.reserve(Rect::around(*at, reach * 0.9, reach * 0.9));
        let is_cut_off = node.status == NodeStatus::Up
            && cluster.nodes[0].status == NodeStatus::Up
            && !quorums.reachable.contains(&id);
        let mut words = vec![(name, pen.small(Tone::Ink).bold())];
        let mut state = std::mem::take(&mut node.state).to_string();
        if radius < unit * 1.1 {
            state = std::mem::take(&mut node.label).to_string();
            (words[0].0, node.label) = (String::new(), node.name.clone());
            node.label = if radius < unit * 0.7 {
                Label::default()
            } else {
                node.name.clone()
            };
            if node.label.is_empty() {
                words[0].0 = format!("{id}:");
            }
        }
        words.push((state, pen.small(node.tone)));
        if is_cut_off {
            words.push(("cut off".to_owned(), pen.small(Tone::Bad).bold()));
        } else if is_in_both {
            words.push(("in both".to_owned(), pen.small(Tone::Ink)));
        }
        let x = if count > 3.0 {
            apex + reach
        } else {
            (apex + reach).min(at.x + reach * 2.0)
        };
        let is_stacked = is_roomy && span / (count - 1.0).max(1.0) >= unit * 3.6 || count == 1.0;
        let mut cursor = Point::new(x + unit * 0.5, at.y - unit * 1.15 * f32::from(is_stacked));
        for (words, style) in words {
            let set = pen.text(&words, cursor, style);
            match is_stacked {
                true => cursor.y += unit * 1.15,
                false => cursor.x = set.right() + unit * 0.4,
            }
        }
    }

    let mut layout = ClusterLayout::at(&bare, pen, area, &places, radius);
    let size = radius.max(unit * 1.3);
    layout.spots[0].half = (size, size * 0.75);
    for spot in &mut layout.spots[1..] {
        spot.side = Side::Left;
    }
    layout.paint(&bare, pen);
    let (replied, tone) = &quorums.replied;
    for (from, to) in replied.iter().filter_map(|id| layout.route(0, id.0)) {
        let (at, size) = (from.toward(to, 0.3), (unit * 0.5).min(radius * 0.6));
        pen.badge(at, size, Badge::Check, *tone);
    }
}

/// Draws a rounded outline at a distance around the corners of a convex polygon, given clockwise.
/// It is dashed if they were too few for a quorum.
fn enclose(corners: &[Point], reach: f32, operations: &Operations, pen: &mut Pen) {
    let count = corners.len();
    // The direction, in turns, that faces outwards from the edge that leaves a corner.
    let outwards = |index: usize| {
        let heading = corners[index % count].direction_to(corners[(index + 1) % count]);
        libm::atan2f(heading.y, heading.x) / core::f32::consts::TAU
    };
    let mut edge = pen.outline(operations.tone);
    if !operations.is_quorum {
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
            // Tells labels where the straight part runs.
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
