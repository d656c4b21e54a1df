//! Draws the lanes and their names.

use super::frame::SpaceTimeFrame;
use crate::display::{Bounds, Dash, Paint, Point, Rect, Stroke, TargetKind};
use crate::number::push_count;
use crate::paint::context::{PaintContext, Style, baseline, push_node_name};
use crate::panel::{NodeStatus, Tone};
use crate::spacetime::{SpaceTime, StatusSpan};

/// Draws a line for each lane, and a band behind the selected one.
pub(super) fn lines(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let plot = frame.plot();
    let small = context.sizes.small;
    if let Some(y) = selected_row(data, frame) {
        let height = frame.pitch().min(small * 2.2);
        let band = Rect::new(context.area.x, y - height / 2.0, context.area.width, height);
        let fill = Paint::new(Tone::Hair, 0.55);
        context.list.rect(band, small * 0.25, Some(fill), None);
    }
    let width = (small * 0.09).max(1.0);
    let node_lines = frame.rows().filter_map(|(lane, y)| {
        let since = data.lanes.get(lane as usize)?.since_ns;
        Some((
            Point::new(frame.x_of(since), y),
            Point::new(plot.right(), y),
        ))
    });
    context
        .list
        .segments(node_lines, Stroke::new(Tone::Hair, width));
    let others = frame
        .rows()
        .filter(|(lane, _)| data.lanes.get(*lane as usize).is_none());
    let others = others.map(|(_, y)| (Point::new(plot.x, y), Point::new(plot.right(), y)));
    context
        .list
        .segments(others, Stroke::new(Tone::Hair, width).dashed(Dash::Dashed));
}

fn selected_row(data: &SpaceTime, frame: &SpaceTimeFrame) -> Option<f32> {
    let lanes = data.lanes.iter();
    let lane = lanes
        .clone()
        .position(|lane| data.selected.is_node(&lane.name))?;
    let row = frame.row_of(lane as u32)?;
    frame.lane_of(row).map(|_| frame.y_of_row(row))
}

/// The names beside the lanes, which are targets.
pub(super) fn names(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let limit = frame.plot().x - context.area.x - context.sizes.small * 0.5;
    for (number, y) in frame.rows() {
        let Some(lane) = data.lanes.get(number as usize) else {
            let style = Style::new(context.sizes.small, Tone::Muted);
            let content = context.list.add_text(|out| {
                out.push_str("+ ");
                push_count(out, u64::from(frame.others()));
            });
            let at = Point::new(context.area.x, baseline(y, style.size));
            context.fitted(content, at, style, limit);
            continue;
        };
        // The body font is slightly too large for the minimum lane height.
        let size = context
            .sizes
            .body
            .min(frame.pitch() * 0.88)
            .max(context.sizes.small);
        let style = Style::new(size, lane.tone).strong();
        context.label(
            &lane.label,
            Point::new(context.area.x, baseline(y, size)),
            style,
            limit,
        );
        let height = frame.pitch().min(size * 2.0);
        let bounds = Rect::new(context.area.x, y - height / 2.0, limit, height);
        context
            .list
            .add_target(TargetKind::Lane, Bounds::Rect(bounds), &lane.name, |out| {
                push_node_name(out, &lane.label);
                let stop = lane.stops.iter().find(|stop| covers(stop, data.cursor_ns));
                out.push_str(match stop.map(|stop| stop.status) {
                    Some(NodeStatus::Down) => ", crashed",
                    Some(NodeStatus::Paused) => ", paused",
                    _ => "",
                });
            });
    }
}

fn covers(stop: &StatusSpan, ns: u64) -> bool {
    stop.from_ns <= ns && stop.to_ns.is_none_or(|to| to > ns)
}
