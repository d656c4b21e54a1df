//! Draws commands and faults as flags, and nodes' local events as ticks.

use super::frame::SpaceTimeFrame;
use crate::display::{Bounds, Dash, Point, Rect, Stroke, TargetKind};
use crate::paint::context::{PaintContext, Style};
use crate::panel::Tone;
use crate::sentences;
use crate::spacetime::{LaneEvent, Selection, SpaceTime, SpaceTimeMark};

/// The suffix for the label of a command that was refused.
const REFUSED_SUFFIX: &str = " (no effect)";

fn tone(mark: &SpaceTimeMark) -> Tone {
    if mark.command.is_some() && mark.refused.is_none() {
        Tone::Accent
    } else {
        Tone::Muted
    }
}

/// Flags at the top, each with its pole down to the node it concerns, or through all lanes.
pub(super) fn flags(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let small = context.sizes.small;
    let limit = frame.plot().width * 0.45;
    // If two labels collide, the later flag keeps its label, because the latest action matters
    // most. The selected flag takes priority over all.
    let selected = |mark: &SpaceTimeMark| data.selected.is_mark(&mark.id);
    let count = data.marks.len();
    let order = (0..count)
        .filter(|index| selected(&data.marks[*index]))
        .chain(
            (0..count)
                .rev()
                .filter(|index| !selected(&data.marks[*index])),
        );
    for index in order {
        let mark = &data.marks[index];
        if !frame.is_in_window(mark.at_ns) {
            continue;
        }
        let x = frame.x_of(mark.at_ns);
        let style = Style::new(small, tone(mark)).strong().halo();
        let extra = if mark.refused.is_some() {
            REFUSED_SUFFIX
        } else {
            ""
        };
        let width = (style.width(&mark.label) + style.width(extra)).min(limit);
        let gap = small * if mark.command.is_some() { 0.85 } else { 0.4 };
        let mut top = frame.plot().y - small * 0.3;
        // Try the right of the pole in every row, then the left.
        let places = [x + gap, x - small * 0.4 - width]
            .into_iter()
            .flat_map(|left| {
                let rows = (0..frame.flag_rows()).rev();
                rows.map(move |row| Rect::new(left, frame.flag_row(row, small), width, small * 1.2))
            });
        for place in places {
            let pole = Rect::new(x - 1.0, place.y, 2.0, frame.plot().y - place.y);
            let crosses = context
                .list
                .scratch
                .taken
                .iter()
                .any(|taken| taken.overlaps(&pole));
            if !crosses && context.claim(place.inset(-small * 0.25, 0.0)) {
                let content = context.list.add_text(|out| {
                    out.push_str(&mark.label);
                    out.push_str(extra);
                });
                let at = Point::new(place.x, place.y + small * 0.95);
                context.fitted(content, at, style, width + 0.1);
                top = place.y;
                break;
            }
        }
        pole(data, mark, (x, top), context, frame);
    }
}

/// Draws a flag's pole and pennant, and adds its target for pointing and dragging.
fn pole(
    data: &SpaceTime,
    mark: &SpaceTimeMark,
    (x, top): (f32, f32),
    context: &mut PaintContext,
    frame: &SpaceTimeFrame,
) {
    let small = context.sizes.small;
    let tone = tone(mark);
    let thin = (small * 0.11).max(1.2);
    let selected = data.selected.is_mark(&mark.id);
    let width = if selected { thin * 2.0 } else { thin };
    let dash = if mark.command.is_none() || mark.refused.is_some() {
        Dash::Dashed
    } else {
        Dash::Solid
    };
    let lane = mark.lane.and_then(|lane| frame.y_of(lane));
    let bottom = lane.unwrap_or(frame.plot().bottom());
    let line = (Point::new(x, top + small * 0.15), Point::new(x, bottom));
    context
        .list
        .segments([line], Stroke::new(tone, width).dashed(dash));
    // Keep other text off the pole.
    let taken = Rect::new(x - thin, top, thin * 2.0, bottom - top);
    context.list.scratch.taken.push(taken);
    if lane.is_some() {
        let foot = [Point::new(x, bottom)];
        context
            .list
            .circles(foot, small * 0.22, Some(tone.into()), None);
    }
    if mark.command.is_some() {
        let pennant = [(0.0, 0.15), (0.62, 0.5), (0.0, 0.85)];
        let corners = pennant.map(|(dx, dy)| Point::new(x + dx * small, top + dy * small));
        context
            .list
            .polyline(corners, true, Some(tone.into()), None);
    }
    let bounds = Rect::new(x - small * 0.4, top, small * 1.1, bottom - top);
    let kind = match mark.command {
        Some(_) => TargetKind::Command,
        None => TargetKind::Mark,
    };
    context
        .list
        .add_target(kind, Bounds::Rect(bounds), &mark.id, |out| {
            sentences::push_space_time_mark(out, mark);
        });
}

/// Draws events as ticks on the lanes, and notes as rings.
pub(super) fn events(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let small = context.sizes.small;
    let reach = (frame.pitch() * 0.2).clamp(1.6, small * 0.34);
    let places = |note: bool| {
        let matching = data.events.iter().filter(move |event| event.note == note);
        matching.filter_map(|event| {
            let middle = event.from_ns + event.to_ns.saturating_sub(event.from_ns) / 2;
            let y = frame
                .y_of(event.lane)
                .filter(|_| frame.is_in_window(middle))?;
            Some((event, Point::new(frame.x_of(middle), y)))
        })
    };
    let ordinary = || places(false);
    let notes = || places(true);
    let ticks = ordinary().map(|(event, at)| {
        let reach = if event.count > 1 { reach * 1.5 } else { reach };
        (at.moved(0.0, -reach), at.moved(0.0, reach))
    });
    context
        .list
        .segments(ticks, Stroke::new(Tone::Muted, (small * 0.08).max(0.9)));
    let ring = Stroke::new(Tone::Ink, (small * 0.1).max(1.0));
    let centers = notes().map(|(_, at)| at);
    context
        .list
        .circles(centers, reach * 0.9, Some(Tone::Paper.into()), Some(ring));
    if let Selection::Mark(mark) = &data.selected {
        let entry = mark.strip_prefix('e').and_then(|id| id.parse().ok());
        let is_selected = |event: &LaneEvent| Some(event.id) == entry;
        let highlighted = ordinary().chain(notes());
        let highlighted = highlighted
            .filter(|(event, _)| is_selected(event))
            .map(|(_, at)| at);
        let ring = Stroke::new(Tone::Accent, (small * 0.16).max(1.6));
        context
            .list
            .circles(highlighted, reach * 1.5, None, Some(ring));
    }
    for (event, at) in ordinary().chain(notes()) {
        let bounds = Bounds::Circle {
            center: at,
            radius: reach,
        };
        let lane = data.lane_name(event.lane);
        let id = context.list.add_text(|out| {
            out.push_str(&format!("e{}", event.id));
        });
        context
            .list
            .add_target_with(TargetKind::Event, bounds, id, |out| {
                sentences::push_space_time_event(out, lane, event);
            });
    }
}
