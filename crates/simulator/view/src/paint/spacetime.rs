//! The space-time diagram: time runs to the right, each node has a lane, each message an arrow.
//!
//! The layout is the same in a strip of 150 pixels and on a whole screen: command flags at the top,
//! then the lanes, then the time axis. Known events are solid, and those that are only scheduled,
//! or come after the cursor, are fainter.

mod answer;
mod axis;
mod faults;
mod frame;
mod labels;
mod lanes;
mod marks;
mod messages;
mod way;

pub use frame::{SpaceTimeFrame, lanes_that_fit};

use super::context::{PaintContext, Style};
use crate::display::{Anchor, DisplayList, Rect, Size};
use crate::panel::Tone;
use crate::spacetime::SpaceTime;
use messages::Arrows;

/// Empties the list and paints a space-time diagram over a whole canvas.
/// Returns the frame, which maps times and lanes to positions.
pub fn space_time(data: &SpaceTime, size: Size, list: &mut DisplayList) -> SpaceTimeFrame {
    list.clear();
    if size.width < 1.0 || size.height < 1.0 {
        return SpaceTimeFrame::default();
    }
    let canvas = Rect::new(0.0, 0.0, size.width, size.height);
    let mut context = PaintContext::new(canvas, size.scale, list);
    context.title(&data.title);
    let frame = SpaceTimeFrame::new(data, context.area, &context.sizes);
    if data.lanes.is_empty() {
        let style = Style::new(context.sizes.small, Tone::Muted).anchor(Anchor::Middle);
        let limit = context.area.width;
        context.label("no nodes yet", context.area.center(), style, limit);
        return frame;
    }
    if !frame.has_room(context.sizes.small) {
        return frame;
    }
    picture(data, &mut context, &frame);
    frame
}

fn picture(data: &SpaceTime, context: &mut PaintContext, frame: &SpaceTimeFrame) {
    let arrows = Arrows::new(data, frame, context.sizes.small);
    axis::grey_unknown(data, context, frame);
    lanes::lines(data, context, frame);
    faults::boxes(data, context, frame);
    faults::partitions(data, context, frame);
    arrows.paint(context);
    lanes::names(data, context, frame);
    arrows.targets(context);
    marks::events(data, context, frame);
    axis::fade_future(data, context, frame);
    axis::cursor(data, context, frame);
    arrows.dots(context);
    axis::hidden_count(data, context, frame);
    answer::unexplained(data, context, frame);
    labels::selected(&arrows, context, frame);
    faults::box_labels(&arrows, data, context, frame);
    faults::partition_labels(data, context, frame);
    marks::flags(data, context, frame);
    labels::unselected(&arrows, data, context, frame);
    axis::ticks(data, context, frame);
    axis::cursor_target(data, context, frame);
}
