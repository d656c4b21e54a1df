//! Marks a response that is not linearizable, with a box from the request to the response.

use super::frame::SpaceTimeFrame;
use crate::display::{Point, Rect, Stroke};
use crate::paint::context::{PaintContext, Style, baseline, cross};
use crate::panel::Tone;
use crate::spacetime::SpaceTime;

const LABEL: &str = "not linearizable";

/// Draws the box on the client's lane, a cross at the response, and a label if there is room.
pub(super) fn unexplained(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let Some(response) = &data.unexplained else {
        return;
    };
    let (first, last) = frame.window();
    let Some(y) = frame.y_of(response.lane) else {
        return;
    };
    if response.from_ns > last || response.to_ns < first {
        return;
    }
    let small = context.sizes.small;
    let (from, to) = (frame.x_of(response.from_ns), frame.x_of(response.to_ns));
    let height = frame.box_height(small);
    let around = Rect::new(from, y - height / 2.0, to - from, height).inset(-small * 0.3, 0.0);
    let stroke = Stroke::new(Tone::Bad, (small * 0.22).max(2.4));
    context.list.rect(around, small * 0.3, None, Some(stroke));
    context
        .list
        .segments(cross(Point::new(to, y), small * 0.45), stroke);
    let style = Style::new(small, Tone::Bad).strong().halo();
    let width = style.width(LABEL);
    let left = (around.x).min(frame.plot().right() - width);
    let places = [around.bottom() + small * 0.2, around.y - small * 1.3];
    for top in places {
        let place = Rect::new(left, top, width, small * 1.1);
        if context.claim(place) {
            let at = Point::new(left, baseline(place.center().y, small));
            return context.label(LABEL, at, style, width + 0.1);
        }
    }
}
