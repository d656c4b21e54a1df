//! Messages' labels, which are drawn beside their arrows where there is room.

use super::frame::SpaceTimeFrame;
use super::messages::Arrows;
use super::way::Way;
use crate::display::{Point, Rect};
use crate::paint::context::{PaintContext, Style, baseline};
use crate::spacetime::{SpaceTime, SpaceTimeMessage};

/// The maximum number of messages for which labels are drawn.
const MAX_LABELLED_MESSAGES: usize = 40;
/// The fractions along an arrow at which its label may go, in order of preference.
const LABEL_FRACTIONS: [f32; 5] = [0.5, 0.35, 0.65, 0.2, 0.8];

/// Labels the selected message, however many messages there are.
pub(super) fn selected(arrows: &Arrows, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    for (message, path) in arrows.selected() {
        label(arrows, (message, path), &[], context, frame);
    }
}

/// Labels the unselected messages, if there are few.
pub(super) fn unselected(
    arrows: &Arrows,
    data: &SpaceTime,
    context: &mut PaintContext,
    frame: &SpaceTimeFrame,
) {
    if data.messages.len() > MAX_LABELLED_MESSAGES || frame.pitch() < context.sizes.small * 2.2 {
        return;
    }
    let mut lines = core::mem::take(&mut context.list.scratch.places);
    arrows.lines(&mut lines);
    for (message, path) in arrows.unselected() {
        label(arrows, (message, path), &lines, context, frame);
    }
    context.list.scratch.places = lines;
}

/// Draws a message's label beside its arrow, where it covers no lane and none of `lines`, which are
/// pairs of points.
fn label(
    arrows: &Arrows,
    (message, path): (&SpaceTimeMessage, &Way),
    lines: &[Point],
    context: &mut PaintContext,
    frame: &SpaceTimeFrame,
) {
    let size = context.sizes.small;
    let style = Style::new(size, arrows.tone(message)).halo();
    let selected = lines.is_empty();
    let style = if selected { style.strong() } else { style };
    let width = style.width(&message.label).min(frame.plot().width * 0.4);
    // A slanting line needs more room beside it, for the height of the text.
    let lean = (path.along.x / path.along.y).abs().min(4.0);
    let gap = size * (0.4 + 0.5 * lean);
    let places = LABEL_FRACTIONS.into_iter().flat_map(|share| {
        let middle = path.start.toward(path.end, share);
        let top = middle.y - size * 0.55;
        [middle.x + gap, middle.x - gap - width].map(|left| Rect::new(left, top, width, size * 1.1))
    });
    let within = frame.plot();
    for place in places {
        let inside = place.y >= within.y && place.bottom() <= within.bottom();
        let on_lane = frame.distance_to_lane(place.center().y) < size * 0.6;
        let covers = || {
            lines
                .as_chunks::<2>()
                .0
                .iter()
                .any(|line| crosses_rect(line[0], line[1], place))
        };
        // The selected message's label must be seen, whatever lies beneath it.
        let clear = selected || !on_lane && !covers();
        if inside && clear && context.claim(place.inset(-size * 0.25, 0.0)) {
            let at = Point::new(place.x, baseline(place.center().y, size));
            context.label(&message.label, at, style, width + 0.1);
            break;
        }
    }
}

/// Whether a line passes through a rectangle: the part of it between the rectangle's sides also
/// lies between its top and bottom (Liang and Barsky, 1984).
fn crosses_rect(from: Point, to: Point, rect: Rect) -> bool {
    let (mut first, mut last) = (0.0f32, 1.0f32);
    let axes = [
        (from.x, to.x - from.x, rect.x, rect.right()),
        (from.y, to.y - from.y, rect.y, rect.bottom()),
    ];
    for (start, delta, low, high) in axes {
        if delta.abs() < 1e-6 {
            if !(low..=high).contains(&start) {
                return false;
            }
            continue;
        }
        let (a, b) = ((low - start) / delta, (high - start) / delta);
        first = first.max(a.min(b));
        last = last.min(a.max(b));
    }
    first <= last
}
