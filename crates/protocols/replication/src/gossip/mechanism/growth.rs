//! Draws how many nodes the update had reached by the end of each round, as columns.

use faultline_runtime::text::grouped;
use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Pen;

use super::{Spread, UPDATE};

/// The least and the greatest width of a column, in units.
const PITCH: (f32, f32) = (2.9, 9.0);

/// Shows as many of the latest rounds as fit.
pub(super) fn paint(spread: &Spread, area: Rect, pen: &mut Pen) {
    let all = &spread.tree.infections;
    let Some(origin) = all.first() else {
        return;
    };
    let (unit, quiet) = (pen.unit, pen.small(Tone::Muted));
    pen.reserve(area);
    let (plot, axis) = area.split_bottom(1.3 * unit);
    let name = pen.text("round", axis.at(0.0, 0.55), quiet);
    let plot = plot.split_left(name.width + 0.3 * unit).1;
    let columns = ((plot.width / (PITCH.0 * unit)) as u64).clamp(1, spread.round);
    let pitch = (plot.width / columns as f32).min(PITCH.1 * unit);
    for (place, round) in (spread.round - columns + 1..=spread.round).enumerate() {
        let end = origin.at + spread.period * round;
        let reached = all.partition_point(|one| one.at <= end);
        let height = ((plot.height - 1.3 * unit) * reached as f32 / all.len() as f32).max(1.0);
        let top = Point::new(
            plot.x + (place as f32 + 0.5) * pitch,
            plot.bottom() - height,
        );
        let column = Rect::new(top.x - 0.36 * pitch, top.y, 0.72 * pitch, height);
        pen.list.rect(column, 0.0, Some(Tone::Area(4).into()), None);
        let style = pen.small(UPDATE).bold().centered();
        pen.text(&grouped(reached as u64), top.moved(0.0, -0.7 * unit), style);
        let at = Point::new(top.x, axis.at(0.0, 0.55).y);
        pen.text(&round.to_string(), at, quiet.centered());
    }
}
