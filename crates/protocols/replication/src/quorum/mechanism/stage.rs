//! Arranges the replicas and a card each for writes and reads.

use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};
use faultline_view::{Tone, Topology};

use super::{AVAILABILITY, Operations, Quorums, UNRELIABLE_TONE, replicas};
use crate::quorum::availability::QuorumStatus;

/// The heights of a card's two halves, in units.
const QUORUM_HEIGHT: f32 = 3.3;
const AVAILABILITY_HEIGHT: f32 = 3.0;

pub fn paint(quorums: &Quorums, cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let shows_availability = pen.shows(AVAILABILITY);
    let height = unit * (QUORUM_HEIGHT + AVAILABILITY_HEIGHT * f32::from(shows_availability));
    let (inequality, consequence) = quorums.rule();
    let strong = pen.small(Tone::Ink).bold();
    let quiet = pen.small(Tone::Muted);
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
        card(operations, rect, pen);
    }
    replicas::paint(quorums, cluster, main, pen);
}

fn card(operations: &Operations, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let Operations { name, tone, .. } = operations;
    pen.panel(rect);
    pen.reserve(rect);
    let inner = rect.inset(unit * 0.55, unit * 0.25);
    let rows = if pen.shows(AVAILABILITY) { 4.2 } else { 2.0 };
    let row = |index: f32| inner.at(0.0, (index + 0.5) / rows);
    let right = |at: Point| Point::new(inner.right(), at.y);
    pen.text(&format!("{name} quorum"), row(0.0), pen.body(*tone).bold());
    let size = format!("{} = {}", &name[..1], operations.size);
    pen.text(&size, right(row(0.0)), pen.body(Tone::Ink).bold().right());
    let noun = name.to_lowercase();
    let (long, short, is_bad) = match &operations.outcome {
        Some((outcome, is_bad)) => (format!("Last {noun} {outcome}"), &**outcome, *is_bad),
        None if operations.is_pending => (format!("First {noun} under way"), "under way", false),
        None => (format!("No {noun} yet"), "", false),
    };
    let style = if is_bad {
        pen.small(Tone::Bad).bold()
    } else {
        pen.small(Tone::Ink)
    };
    pen.text_within(&[&long, short], row(1.0), style, inner.width);
    if !pen.shows(AVAILABILITY) {
        return;
    }
    let rule = (row(1.62), right(row(1.62)));
    pen.list.segments([rule], Stroke::new(Tone::Hair, 1.0));
    let (sign, tone, word) = match operations.status {
        QuorumStatus::Available => (Badge::Check, Tone::Ink, "available"),
        QuorumStatus::Unreliable => (Badge::Minus, UNRELIABLE_TONE, "may fail"),
        QuorumStatus::Unavailable => (Badge::Cross, Tone::Bad, "unavailable"),
    };
    pen.badge(row(2.25).moved(unit * 0.6, 0.0), unit * 0.6, sign, tone);
    let at = row(2.25).moved(unit * 1.5, 0.0);
    let style = pen.body(tone).bold();
    pen.text_within(
        &[&format!("{name}s {word}"), word],
        at,
        style,
        inner.right() - at.x,
    );
    let count = format!(
        "{} reachable, {} needed",
        operations.reachable.len(),
        operations.needed
    );
    pen.text_within(&[&count], row(3.2), pen.small(Tone::Muted), inner.width);
}
