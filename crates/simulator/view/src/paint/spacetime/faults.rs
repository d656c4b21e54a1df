//! Draws crashes, pauses and partitions.

use super::frame::SpaceTimeFrame;
use super::messages::Arrows;
use crate::display::{Anchor, Dash, Point, Rect, Stroke};
use crate::paint::context::{PaintContext, Style, baseline, cross};
use crate::panel::{NodeStatus, Tone};
use crate::spacetime::{PartitionSpan, SpaceTime, SpaceTimeLane, StatusSpan};

/// The rectangles for the intervals in which nodes were down or paused.
fn stops<'d>(
    data: &'d SpaceTime,
    frame: &'d SpaceTimeFrame,
    small: f32,
) -> impl Iterator<Item = (&'d SpaceTimeLane, &'d StatusSpan, Rect)> {
    let height = frame.box_height(small);
    let shown = frame
        .rows()
        .filter_map(|(lane, y)| Some((data.lanes.get(lane as usize)?, y)));
    shown.flat_map(move |(lane, y)| {
        let stops = lane.stops.iter();
        stops.filter_map(move |stop| {
            let until = stop.to_ns.unwrap_or(data.known_ns);
            let (from, to) = (frame.x_of(stop.from_ns), frame.x_of(until));
            let (first, last) = frame.window();
            let is_visible = stop.from_ns <= last && until >= first;
            let rect = Rect::new(from, y - height / 2.0, (to - from).max(1.5), height);
            let inside = rect.right() <= frame.plot().right() + 2.0;
            (is_visible && inside).then_some((lane, stop, rect))
        })
    })
}

/// Draws boxes over the lanes while their nodes were down or paused.
pub(super) fn boxes(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let small = context.sizes.small;
    for (_, stop, rect) in stops(data, frame, small) {
        let tone = tone(stop.status);
        let dash = match stop.status {
            NodeStatus::Down => Dash::Dashed,
            NodeStatus::Paused | NodeStatus::Up => Dash::Dotted,
        };
        let radius = (rect.height * 0.18).min(rect.width / 2.0);
        context
            .list
            .rect(rect, radius, Some(Tone::Paper.into()), None);
        let line = (small * 0.09).max(1.0);
        if stop.status == NodeStatus::Down {
            let stroke = Stroke::new(tone, line * 0.8).faded(0.28);
            context.list.segments(hatch(rect, small * 0.55), stroke);
        }
        let stroke = Stroke::new(tone, line).dashed(dash);
        context.list.rect(rect, radius, None, Some(stroke));
    }
}

/// Slanting lines that fill a rectangle.
fn hatch(rect: Rect, step: f32) -> impl Iterator<Item = (Point, Point)> {
    let count = (rect.width + rect.height) / step;
    (1..=count as u32).map(move |index| {
        // The line x + y = reach, cut off by the rectangle.
        let reach = index as f32 * step;
        let (low, high) = (reach.min(rect.height), (reach - rect.width).max(0.0));
        (
            Point::new(rect.x + reach - low, rect.y + low),
            Point::new(rect.x + reach - high, rect.y + high),
        )
    })
}

/// Labels the boxes. A label may cover arrows, but avoids the crosses of lost messages.
pub(super) fn box_labels(
    arrows: &Arrows,
    data: &SpaceTime,
    context: &mut PaintContext,
    frame: &SpaceTimeFrame,
) {
    let small = context.sizes.small;
    let mut losses = core::mem::take(&mut context.list.scratch.places);
    arrows.losses_at_nodes(&mut losses);
    for (lane, stop, rect) in stops(data, frame, small) {
        if !box_label(lane, stop.status, rect, &losses, context) && rect.width > small {
            let center = Point::new(rect.x + small * 0.5, rect.center().y);
            sign(stop.status, center, small * 0.3, context);
        }
        context.list.scratch.taken.push(rect);
    }
    context.list.scratch.places = losses;
}

/// Writes "B down" in a box, or "down"; false if there is no room.
fn box_label(
    lane: &SpaceTimeLane,
    status: NodeStatus,
    rect: Rect,
    losses: &[Point],
    context: &mut PaintContext,
) -> bool {
    let small = context.sizes.small;
    let state = match status {
        NodeStatus::Down => " down",
        NodeStatus::Paused | NodeStatus::Up => " paused",
    };
    let style = Style::new(small, tone(status)).strong().halo();
    let sign_width = small * 1.05;
    let available_width = rect.width - small;
    let full_width = sign_width + style.width(&lane.label) + style.width(state);
    let includes_name = full_width <= available_width;
    let width = if includes_name {
        full_width
    } else {
        sign_width + style.width(&state[1..])
    };
    if rect.height < small * 1.1 || width > available_width {
        return false;
    }
    let y = rect.center().y;
    // Use the leftmost position that covers no lost message, or else the left end.
    let first = rect.x + small * 0.5;
    let steps = ((available_width - width) / small) as u32;
    let place = |step: u32| {
        let left = first + step as f32 * small;
        Rect::new(left, y - small * 0.55, width, small * 1.1)
    };
    let clear = |place: &Rect| {
        let around = place.inset(-small * 0.4, 0.0);
        let within = |at: &Point| {
            (around.x..around.right()).contains(&at.x)
                && (around.y..around.bottom()).contains(&at.y)
        };
        !losses.iter().any(within)
    };
    let place = (0..=steps.min(60))
        .map(place)
        .find(clear)
        .unwrap_or(place(0));
    if !context.claim(place) {
        return false;
    }
    sign(
        status,
        Point::new(place.x + small * 0.3, y),
        small * 0.3,
        context,
    );
    let content = context.list.add_text(|out| {
        if includes_name {
            out.push_str(&lane.label);
            out.push_str(state);
        } else {
            out.push_str(&state[1..]);
        }
    });
    let at = Point::new(place.x + sign_width, baseline(y, small));
    context.span(content, at, style);
    true
}

fn tone(status: NodeStatus) -> Tone {
    match status {
        NodeStatus::Down => Tone::Bad,
        NodeStatus::Paused | NodeStatus::Up => Tone::Muted,
    }
}

/// Draws a cross for a crash, or two bars for a pause.
fn sign(status: NodeStatus, center: Point, size: f32, context: &mut PaintContext) {
    let stroke = Stroke::new(tone(status), size * 0.5);
    let lines = if status == NodeStatus::Down {
        cross(center, size * 0.85)
    } else {
        [-0.5, 0.5].map(|side| {
            let top = center.moved(side * size, -size);
            (top, top.moved(0.0, size * 2.0))
        })
    };
    context.list.segments(lines, stroke);
}

/// The y coordinates of the lines between lanes on different sides of a partition.
fn cuts<'d>(span: &'d PartitionSpan, frame: &'d SpaceTimeFrame) -> impl Iterator<Item = f32> + 'd {
    let side = |row: u32| {
        let lane = frame.lane_of(row)?;
        span.sides.get(lane as usize).copied()
    };
    let rows = frame.rows().count() as u32;
    (1..rows).filter_map(move |row| {
        let above = side(row - 1)?;
        let below = side(row)?;
        (above != below).then(|| (frame.y_of_row(row - 1) + frame.y_of_row(row)) / 2.0)
    })
}

/// A line between the sides of each partition while it lasted.
pub(super) fn partitions(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let stroke = Stroke::new(Tone::Bad, (context.sizes.small * 0.15).max(1.6));
    for (span, from, to) in visible_partitions(data, frame) {
        let lines = cuts(span, frame).map(|y| (Point::new(from, y), Point::new(to, y)));
        context.list.segments(lines, stroke);
    }
}

/// The partitions in the window, each with its range of x.
fn visible_partitions<'d>(
    data: &'d SpaceTime,
    frame: &'d SpaceTimeFrame,
) -> impl Iterator<Item = (&'d PartitionSpan, f32, f32)> {
    data.partitions.iter().filter_map(|span| {
        let until = span.to_ns.unwrap_or(data.known_ns);
        let (first, last) = frame.window();
        let is_visible = span.from_ns <= last && until >= first;
        is_visible.then(|| (span, frame.x_of(span.from_ns), frame.x_of(until)))
    })
}

/// Labels each partition at the start of its first line that has room.
pub(super) fn partition_labels(
    data: &SpaceTime,
    context: &mut PaintContext,
    frame: &SpaceTimeFrame,
) {
    let small = context.sizes.small;
    let style = Style::new(small, Tone::Bad)
        .strong()
        .halo()
        .anchor(Anchor::Start);
    for (span, from, to) in visible_partitions(data, frame) {
        for y in cuts(span, frame) {
            let limit = (to - from - small * 0.4).max(style.width("partition"));
            let width = style.width("partition").min(limit);
            let left = from + small * 0.4;
            let place = Rect::new(left, y - small * 1.25, width, small * 1.1);
            if frame.pitch() > small * 1.5
                && place.right() <= frame.plot().right()
                && context.claim(place)
            {
                let at = Point::new(left, y - small * 0.4);
                context.label("partition", at, style, width + 0.1);
                break;
            }
        }
        // Keep messages' labels off the line.
        let lines = cuts(span, frame).map(|y| Rect::new(from, y - 1.0, to - from, 2.0));
        context.list.scratch.taken.extend(lines);
    }
}
