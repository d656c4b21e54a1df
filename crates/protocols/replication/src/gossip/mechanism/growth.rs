//! Draws how many nodes the update had reached by the end of each round, as columns.

use faultline_runtime::text::grouped;
use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Pen;

use super::{Spread, UPDATE_TONE};
use crate::gossip::picture::COLUMNS_MAX;

/// Draws the columns. If they are narrow, only every few are labelled, counting back from the
/// latest.
pub(super) fn paint(spread: &Spread, area: Rect, pen: &mut Pen) {
    let all = &spread.tree.infections;
    let Some(origin) = all.first() else {
        return;
    };
    let unit = pen.unit;
    let muted = pen.small(Tone::Muted);
    pen.reserve(area);
    let (plot, axis) = area.split_bottom(1.3 * unit);
    let name = pen.text("round", axis.at(0.0, 0.55), muted);
    let plot = plot.split_left(name.width + 0.3 * unit).1;
    let columns = spread.round.min(COLUMNS_MAX);
    // Push takes about log₂ N + ln N rounds. Room for that many gives all modes the same scale.
    let nodes = (spread.census.live as usize).max(all.len());
    let expected_rounds = 1.7 * (nodes.ilog2() + 1) as f32;
    let pitch = (plot.width - unit) / expected_rounds.max(columns as f32);
    let style = pen.small(UPDATE_TONE).bold().centered();
    let label_width = style.width(&grouped(all.len() as u64)) + 0.5 * unit;
    let stride = ((label_width / pitch).ceil() as u64).max(1);
    for (position, round) in (spread.round - columns + 1..=spread.round).enumerate() {
        let end = origin.at + spread.period * round;
        let reached = all.partition_point(|infection| infection.at <= end);
        let height = ((plot.height - 1.3 * unit) * reached as f32 / nodes as f32).max(1.0);
        let top = Point::new(
            plot.x + (position as f32 + 0.5) * pitch,
            plot.bottom() - height,
        );
        let column = Rect::new(top.x - 0.36 * pitch, top.y, 0.72 * pitch, height);
        pen.list.rect(column, 0.0, Some(Tone::Area(4).into()), None);
        if !(spread.round - round).is_multiple_of(stride) {
            continue;
        }
        pen.text(&grouped(reached as u64), top.moved(0.0, -0.7 * unit), style);
        let at = Point::new(top.x, axis.at(0.0, 0.55).y);
        pen.text(&round.to_string(), at, muted.centered());
    }
}
