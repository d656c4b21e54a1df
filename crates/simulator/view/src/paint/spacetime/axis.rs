//! The time axis, the cursor, and the parts of the run that are not known.

use super::frame::{HANDLE, SpaceTimeFrame};
use crate::display::{Anchor, Bounds, Paint, Point, Rect, Stroke, TargetKind};
use crate::number::{push_moment, push_tick};
use crate::paint::context::{PaintContext, Style};
use crate::panel::Tone;
use crate::spacetime::SpaceTime;

/// The opacity of the overlay that fades events after the cursor.
const FUTURE_OVERLAY_OPACITY: f32 = 0.62;
/// The opacity of the grey over times that are not known.
const UNKNOWN_OPACITY: f32 = 0.38;
/// The maximum number of ticks, whatever the width.
const MAX_TICKS: u64 = 40;

/// Greys the parts of the window that have not been computed, or are not kept.
pub(super) fn grey_unknown(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let plot = frame.plot();
    let known = frame.x_of(data.known_ns.max(data.cursor_ns));
    let since = frame.x_of(data.since_ns);
    for (from, to) in [(plot.x, since), (known, plot.right())] {
        if to - from >= 1.0 {
            let rect = Rect::new(from, plot.y, to - from, plot.height);
            let fill = Paint::new(Tone::Hair, UNKNOWN_OPACITY);
            context.list.rect(rect, 0.0, Some(fill), None);
        }
    }
}

/// Fades the events after the cursor, when the run has been rewound.
pub(super) fn fade_future(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let plot = frame.plot();
    let (from, to) = (frame.x_of(data.cursor_ns), frame.x_of(data.known_ns));
    if to - from >= 1.0 {
        let rect = Rect::new(from, plot.y, to - from, plot.height);
        let fill = Paint::new(Tone::Paper, FUTURE_OVERLAY_OPACITY);
        context.list.rect(rect, 0.0, Some(fill), None);
    }
}

/// The cursor: a line through all lanes with a handle at the top.
pub(super) fn cursor(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    if !frame.is_in_window(data.cursor_ns) {
        return;
    }
    let small = context.sizes.small;
    let x = frame.x_of(data.cursor_ns);
    let (top, bottom) = (
        frame.flag_row(0, small) - HANDLE * small,
        frame.plot().bottom(),
    );
    let line = (Point::new(x, top), Point::new(x, bottom + small * 0.35));
    context
        .list
        .segments([line], Stroke::new(Tone::Ink, (small * 0.14).max(1.6)));
    let half = small * 0.5;
    let handle = [
        (-half, 0.0),
        (half, 0.0),
        (half, half * 0.5),
        (0.0, half * 1.6),
        (-half, half * 0.5),
    ];
    let corners = handle.map(|(dx, dy)| Point::new(x + dx, top + dy));
    context
        .list
        .polyline(corners, true, Some(Tone::Ink.into()), None);
}

/// Adds the cursor's target. It is added last, so it is on top.
pub(super) fn cursor_target(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    if !frame.is_in_window(data.cursor_ns) {
        return;
    }
    let small = context.sizes.small;
    let center = Point::new(
        frame.x_of(data.cursor_ns),
        frame.flag_row(0, small) - HANDLE * small * 0.4,
    );
    let bounds = Bounds::Circle {
        center,
        radius: small * 0.7,
    };
    context
        .list
        .add_target(TargetKind::Cursor, bounds, "cursor", |out| {
            out.push_str("Cursor at ");
            push_moment(out, data.cursor_ns, 3);
        });
}

/// Draws the axis's ticks and their times. The cursor's time is written in the same row, and takes
/// priority over them.
pub(super) fn ticks(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let plot = frame.plot();
    let small = context.sizes.small;
    let tick_style = Style::new(small, Tone::Muted).anchor(Anchor::Middle);
    let y = plot.bottom() + small * 1.45;
    let (from, to) = frame.window();
    if frame.is_in_window(data.cursor_ns) {
        let style = Style::new(small, Tone::Ink).strong().anchor(Anchor::Middle);
        let content = context
            .list
            .add_text(|out| push_moment(out, data.cursor_ns, 3));
        let width = style.width(context.list.str(content));
        let x = clamped_center(frame.x_of(data.cursor_ns), width, context.area);
        if context.claim(Rect::new(
            x - width / 2.0 - small * 0.4,
            y - small,
            width + small * 0.8,
            small,
        )) {
            context.span(content, Point::new(x, y), style);
        }
    }
    // The widest label decides how many ticks there can be.
    let step = step_ns(frame.length_ns(), |step| {
        let text = context
            .list
            .add_text(|out| push_tick(out, to - to % step, step, to));
        let width = tick_style.width(context.list.str(text)) + small * 1.8;
        (plot.width / width) as u64
    });
    let first = from.div_ceil(step);
    let last = to / step;
    let times = (first..=last)
        .take(MAX_TICKS as usize)
        .map(|index| index * step);
    let marks = times.clone().map(|ns| {
        let at = Point::new(frame.x_of(ns), plot.bottom());
        (at, at.moved(0.0, small * 0.35))
    });
    context
        .list
        .segments(marks, Stroke::new(Tone::Muted, (small * 0.08).max(1.0)));
    for ns in times {
        let content = context.list.add_text(|out| push_tick(out, ns, step, to));
        let width = tick_style.width(context.list.str(content));
        let x = frame.x_of(ns);
        let place = Rect::new(x - width / 2.0, y - small, width, small);
        if context.claim(place.inset(-small * 0.3, 0.0)) {
            context.span(content, Point::new(x, y), tick_style);
        }
    }
}

/// The centre nearest to `x` at which a text of this width stays within an area.
fn clamped_center(x: f32, width: f32, area: Rect) -> f32 {
    let half = width / 2.0 + 0.5;
    x.min(area.right() - half).max(area.x + half)
}

/// The smallest tick step out of 1, 2, 5, 10, 20, 50 ... nanoseconds whose ticks fit.
/// `ticks_that_fit` gives the number of ticks that fit for a step.
fn step_ns(length: u64, mut ticks_that_fit: impl FnMut(u64) -> u64) -> u64 {
    let mut step: u64 = 1;
    // `ticks_that_fit` is called only once there are at most `MAX_TICKS` ticks.
    let mut factors = [2u64, 5, 10].into_iter().cycle();
    let mut factor = factors.next().unwrap_or(2);
    let mut decade: u64 = 1;
    while length / step > MAX_TICKS || length / step > ticks_that_fit(step) {
        let Some(next) = decade.checked_mul(factor) else {
            break;
        };
        step = next;
        if factor == 10 {
            decade = step;
        }
        factor = factors.next().unwrap_or(2);
    }
    step
}

/// Writes the number of messages that are not drawn, at the upper right.
pub(super) fn hidden_count(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    if data.hidden == 0 {
        return;
    }
    let style = Style::new(context.sizes.small, Tone::Muted).anchor(Anchor::End);
    let limit = frame.plot().width * 0.6;
    let content = context.list.add_text(|out| {
        crate::number::push_count(out, data.hidden);
        out.push_str(" more messages");
    });
    let width = style.width(context.list.str(content)).min(limit);
    let top = frame.flag_row(0, style.size);
    let place = Rect::new(context.area.right() - width, top, width, style.size * 1.2);
    if context.claim(place) {
        let at = Point::new(context.area.right(), top + style.size * 0.95);
        context.fitted(content, at, style, limit);
    }
}
