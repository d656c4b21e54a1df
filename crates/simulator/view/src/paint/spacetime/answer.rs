//! An answer that does not fit the others: a frame around the time from the question to it.

use super::frame::SpaceTimeFrame;
use crate::display::{Point, Rect, Stroke};
use crate::paint::context::{PaintContext, Style, baseline, cross};
use crate::panel::Tone;
use crate::spacetime::SpaceTime;

const WORDS: &str = "not linearizable";

/// The frame on the client's lane, with a cross where the answer came, and its words where they
/// have room.
pub(super) fn unexplained(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let Some(answer) = &data.unexplained else {
        return;
    };
    let (first, last) = frame.window();
    let Some(y) = frame.y_of(answer.lane) else {
        return;
    };
    if answer.from_ns > last || answer.to_ns < first {
        return;
    }
    let small = context.sizes.small;
    let (from, to) = (frame.x_of(answer.from_ns), frame.x_of(answer.to_ns));
    let height = frame.box_height(small);
    let around = Rect::new(from, y - height / 2.0, to - from, height).inset(-small * 0.3, 0.0);
    let stroke = Stroke::new(Tone::Bad, (small * 0.22).max(2.4));
    context.list.rect(around, small * 0.3, None, Some(stroke));
    context
        .list
        .segments(cross(Point::new(to, y), small * 0.45), stroke);
    let style = Style::new(small, Tone::Bad).strong().halo();
    let width = style.width(WORDS);
    let left = (around.x).min(frame.plot().right() - width);
    let places = [around.bottom() + small * 0.2, around.y - small * 1.3];
    for top in places {
        let place = Rect::new(left, top, width, small * 1.1);
        if context.claim(place) {
            let at = Point::new(left, baseline(place.center().y, small));
            return context.label(WORDS, at, style, width + 0.1);
        }
    }
}
