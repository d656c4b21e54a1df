//! Draws all of a chart except its text.

use std::cell::Cell;
use std::ops::Range;

use plotters::coord::types::RangedCoordf64;
use plotters::prelude::{
    BLACK, Cartesian2d, DrawingArea, IntoDrawingArea, PathElement, Polygon, Rectangle,
};

use super::axis::Extent;
use super::backend::{Backend, SUBPIXELS};
use super::layout::{Layout, Plot, SAMPLE, Sample};
use super::parts::Join;
use super::{Bar, Chart, Line};
use crate::display::{Dash, DisplayList, Paint, Point, Rect, Stroke};
use crate::panel::Tone;

/// The opacity of areas and spreads, and of shaded stretches.
const TINT_OPACITY: f32 = 0.15;
const SHADE_OPACITY: f32 = 0.08;
/// The opacities of an earlier run, and of the part of this run that is after the cursor.
const BEFORE_OPACITY: f32 = 0.55;
const FUTURE_OPACITY: f32 = 0.7;
/// The fraction of a bar's width, or of a lane's height, that an earlier run gets.
const BEFORE_SHARE: f64 = 0.25;
/// The most colours in one swatch of the key. More could not be told apart.
const SWATCH_TONES_MAX: usize = 3;

pub(super) fn shapes(chart: &Chart, layout: &Layout, list: &mut DisplayList) {
    backdrop(chart, layout, list);
    if chart.has_values() {
        let style = Cell::new(Stroke::new(Tone::Ink, 1.0));
        list.add_series(|list| Plotter::new(list, &style, layout).draw(chart));
    }
    lanes(chart, layout, list);
    present(chart, layout, list);
    axis(layout, list);
    points(chart, layout, list);
    for (key, at) in &layout.key {
        let sample = Rect::new(at.x, at.y, (SAMPLE - 0.3) * layout.row, 0.0);
        match key.sample {
            Sample::Line(dash) => {
                let stroke = Stroke::new(key.tone, layout.row * 0.12).dashed(dash);
                list.segments([(*at, sample.at(1.0, 0.0))], stroke);
            }
            Sample::Theory => {
                let stroke = Stroke::new(Tone::Muted, layout.row * 0.09).dashed(Dash::Dashed);
                list.segments([(*at, sample.at(1.0, 0.0))], stroke);
            }
            Sample::Marker => markers(list, vec![sample.at(0.7, 0.0)], layout.row * 0.22, key.tone),
            Sample::Before => {
                let swatch = sample.inset(0.0, -0.2 * layout.row);
                list.rect(
                    swatch,
                    1.0,
                    Some(Paint::new(key.tone, BEFORE_OPACITY)),
                    None,
                );
            }
            Sample::State => {
                let swatch = sample.inset(0.0, -0.33 * layout.row);
                let tones = tones_of(chart, key.label, layout.plot.x.range);
                let width = swatch.width / tones.len() as f32;
                for (index, tone) in tones.into_iter().enumerate() {
                    let x = swatch.x + index as f32 * width;
                    labelled_state(list, Rect { x, width, ..swatch }, tone);
                }
            }
        }
    }
}

/// The first few colours of the states that have this label. They share one entry of the key.
fn tones_of(chart: &Chart, label: &str, range: Extent) -> Vec<Tone> {
    let mut tones = Vec::new();
    for state in chart.lanes.iter().flat_map(|lane| &lane.states) {
        if state.label == label && state.is_within(range) && !tones.contains(&state.tone) {
            tones.push(state.tone);
        }
    }
    tones.truncate(SWATCH_TONES_MAX);
    tones
}

/// Shades, marks and the cursor, which reach across the plot and the lanes.
fn backdrop(chart: &Chart, layout: &Layout, list: &mut DisplayList) {
    let plot = &layout.plot;
    let (top, bottom) = (plot.area.y, layout.lanes.bottom());
    let vertical_line = |x: f32| [(Point::new(x, top), Point::new(x, bottom))];
    for shade in chart
        .shades
        .iter()
        .filter(|shade| shade.is_within(plot.x.range))
    {
        let (left, right) = (plot.x_of(shade.from), plot.x_of(shade.to));
        let rect = Rect::new(left, top, right - left, bottom - top);
        list.rect(rect, 0.0, Some(Paint::new(shade.tone, SHADE_OPACITY)), None);
        if plot.x.range.contains(shade.from) {
            list.segments(vertical_line(left), Stroke::new(shade.tone, 1.0).faded(0.7));
        }
    }
    if let Some(x) = chart.cursor.map(|value| plot.x_of(value)) {
        let strip = Rect::new(x, top, 0.0, bottom - top).inset(-0.4 * layout.row, 0.0);
        list.rect(strip, 0.0, Some(Paint::new(Tone::Mark, 0.3)), None);
        list.segments(
            vertical_line(x),
            Stroke::new(Tone::Ink, 1.0).dashed(Dash::Dotted),
        );
    }
}

/// Draws in the chart's own units.
struct Plotter<'a> {
    area: DrawingArea<Backend<'a>, Cartesian2d<RangedCoordf64, RangedCoordf64>>,
    style: &'a Cell<Stroke>,
    layout: &'a Layout<'a>,
}

// These methods discard drawing results and pass a dummy colour, because the backend cannot fail
// and takes its style from `self.style`.
impl<'a> Plotter<'a> {
    fn new(list: &'a mut DisplayList, style: &'a Cell<Stroke>, layout: &'a Layout<'a>) -> Self {
        let Plot { area, x, y } = layout.plot;
        let to_subpixels = |pixels: f32| (pixels * SUBPIXELS) as i32;
        let pixels = (
            to_subpixels(area.x)..to_subpixels(area.right()),
            to_subpixels(area.bottom())..to_subpixels(area.y),
        );
        let coordinates = Cartesian2d::new(x.linear_range(), y.linear_range(), pixels);
        let area = Backend { list, style }
            .into_drawing_area()
            .apply_coord_spec(coordinates);
        Self {
            area,
            style,
            layout,
        }
    }

    fn draw(&self, chart: &Chart) {
        let range = self.layout.plot.x.range;
        let row = self.layout.row;
        let across = |value: f64| [(range.low, value), (range.high, value)];
        for (value, _) in &self.layout.y_ticks {
            self.stroke(&across(*value), Stroke::new(Tone::Muted, 1.0).faded(0.18));
        }
        let split = if chart.bars_before.is_empty() {
            0.0
        } else {
            BEFORE_SHARE
        };
        for bar in &chart.bars_before {
            let grey = Stroke::new(Tone::Muted, 0.0).faded(BEFORE_OPACITY);
            self.bar(bar, 0.04..split, grey);
        }
        for bar in &chart.bars {
            self.bar(bar, split + 0.04..0.96, Stroke::new(bar.tone.area(), 0.0));
        }
        for line in &chart.lines {
            self.tints(line);
        }
        for line in chart.lines.iter().filter(|line| line.join != Join::None) {
            // An earlier run is thin as well as grey, since this run's lines may be grey too.
            let width = row * if line.is_measured_now() { 0.135 } else { 0.09 };
            let stroke = Stroke::new(line.tone, width).dashed(line.dash);
            let draw = |range: Extent, stroke: Stroke| {
                for piece in line.pieces(range) {
                    self.stroke(&piece, stroke);
                }
            };
            match chart.present {
                _ if line.is_before => draw(range, stroke.faded(BEFORE_OPACITY)),
                Some(now) if !line.theory => {
                    let now = now.max(range.low);
                    draw(Extent { low: now, ..range }, stroke.faded(FUTURE_OPACITY));
                    draw(Extent { high: now, ..range }, stroke);
                }
                _ => draw(range, stroke),
            }
        }
        for (_, value) in &chart.levels {
            self.stroke(
                &across(*value),
                Stroke::new(Tone::Ink, row * 0.08).dashed(Dash::Dashed),
            );
        }
    }

    /// Draws a bar over a part of its width, given as fractions.
    fn bar(&self, bar: &Bar, part: Range<f64>, style: Stroke) {
        if !bar.value.is_finite() {
            return;
        }
        let x = |share: f64| bar.from + (bar.to - bar.from) * share;
        let corners = self.linear(&[(x(part.start), bar.value), (x(part.end), 0.0)]);
        self.style.set(style);
        _ = self
            .area
            .draw(&Rectangle::new([corners[0], corners[1]], BLACK));
    }

    fn tints(&self, line: &Line) {
        // The band has a gap wherever the line does.
        let gaps = line.points.iter().filter(|point| !point.1.is_finite());
        let is_unbroken = |from: f64, to: f64| !gaps.clone().any(|gap| from < gap.0 && gap.0 < to);
        for band in line.spread.chunk_by(|a, b| is_unbroken(a.0, b.0)) {
            let highs = band.iter().map(|&(x, _, high)| (x, high));
            let lows = band.iter().rev().map(|&(x, low, _)| (x, low));
            self.fill(&highs.chain(lows).collect::<Vec<_>>(), line.tone);
        }
        if line.area {
            for mut piece in line.pieces(self.layout.plot.x.range) {
                piece.extend([(piece[piece.len() - 1].0, 0.0), (piece[0].0, 0.0)]);
                self.fill(&piece, line.tone);
            }
        }
    }

    fn stroke(&self, points: &[(f64, f64)], stroke: Stroke) {
        self.style.set(stroke);
        _ = self
            .area
            .draw(&PathElement::new(self.linear(points), BLACK));
    }

    fn fill(&self, points: &[(f64, f64)], tone: Tone) {
        self.style.set(Stroke::new(tone, 0.0).faded(TINT_OPACITY));
        _ = self.area.draw(&Polygon::new(self.linear(points), BLACK));
    }

    fn linear(&self, points: &[(f64, f64)]) -> Vec<(f64, f64)> {
        let Plot { x, y, .. } = self.layout.plot;
        points
            .iter()
            .map(|at| (x.linear(at.0), y.linear(at.1)))
            .collect()
    }
}

fn lanes(chart: &Chart, layout: &Layout, list: &mut DisplayList) {
    for (index, lane) in chart.lanes.iter().enumerate() {
        let earlier = if lane.before.is_empty() {
            0.0
        } else {
            BEFORE_SHARE as f32
        };
        for state in &lane.before {
            if state.is_within(layout.plot.x.range) {
                let rect = layout.state(index, state);
                let strip = rect.split_bottom(rect.height * earlier * 0.8).1;
                list.rect(
                    strip,
                    1.0,
                    Some(Paint::new(Tone::Muted, BEFORE_OPACITY)),
                    None,
                );
            }
        }
        for state in lane
            .states
            .iter()
            .filter(|state| state.is_within(layout.plot.x.range))
        {
            let rect = layout.state(index, state);
            let rect = rect.split_bottom(rect.height * earlier).0;
            // A thin gap separates neighbours of the same colour.
            let rect = if rect.width > 4.0 {
                rect.split_right(1.0).0
            } else {
                rect
            };
            if state.label.is_empty() {
                list.rect(rect, 1.0, Some(state.tone.into()), None)
            } else {
                labelled_state(list, rect, state.tone)
            }
        }
        if let Some(expected) = lane.expected.filter(|value| value.is_finite()) {
            let top = layout.lanes.y + index as f32 * layout.lane_height;
            let from = Point::new(layout.plot.x_of(expected), top);
            let stroke = Stroke::new(Tone::Ink, 1.5).dashed(Dash::Dashed);
            list.segments([(from, from.moved(0.0, layout.lane_height))], stroke);
        }
    }
}

/// The cursor on a chart of a whole run: a dotted line with a dot on each series, after which the
/// lanes are pale.
fn present(chart: &Chart, layout: &Layout, list: &mut DisplayList) {
    let Some(now) = chart.present else { return };
    let plot = &layout.plot;
    let lanes = layout.lanes;
    let x = plot.x_of(now);
    if lanes.height > 0.0 {
        let future = Rect::new(x, lanes.y, lanes.right() - x + 1.0, lanes.height);
        list.rect(future, 0.0, Some(Paint::new(Tone::Paper, 0.3)), None);
    }
    if !plot.x.range.contains(now) {
        return;
    }
    // The cursor line is faint, so that the states' labels stay legible where it crosses them.
    let dotted = Stroke::new(Tone::Ink, 2.0).dashed(Dash::Dotted).faded(0.28);
    let ends = (Point::new(x, plot.area.y), Point::new(x, lanes.bottom()));
    list.segments([ends], dotted);
    let past = Extent {
        high: now,
        ..plot.x.range
    };
    for line in chart.lines.iter().filter(|line| line.is_measured_now()) {
        if let Some(point) = line.end(past).filter(|point| point.0 == now) {
            let fill = Some(line.tone.into());
            list.circles([plot.place(point)], layout.row * 0.22, fill, None);
        }
    }
}

/// Draws a state as a tint, on which text is legible, with an outline that keeps a short state
/// visible.
fn labelled_state(list: &mut DisplayList, rect: Rect, tone: Tone) {
    list.rect(rect, 2.0, Some(Tone::Paper.into()), None);
    let outline = Stroke::new(tone, 1.5);
    list.rect(
        rect.inset(0.7, 0.7),
        2.0,
        Some(Paint::new(tone, 0.27)),
        Some(outline),
    );
}

fn axis(layout: &Layout, list: &mut DisplayList) {
    let (start, end) = (layout.lanes.at(0.0, 1.0), layout.lanes.at(1.0, 1.0));
    let ticks = layout.x_ticks.iter().map(|(value, _)| {
        let at = Point::new(layout.plot.x_of(*value), start.y);
        (at, at.moved(0.0, 0.2 * layout.row))
    });
    list.segments(ticks.chain([(start, end)]), Stroke::new(Tone::Muted, 1.0));
}

/// Markers, the latest value of each line, and the points that have a note.
fn points(chart: &Chart, layout: &Layout, list: &mut DisplayList) {
    let plot = &layout.plot;
    let is_earlier_scatter = |line: &&Line| line.is_before && line.join == Join::None;
    for line in chart.lines.iter().filter(is_earlier_scatter) {
        let points = line.points.iter();
        let points = points.filter(|(x, y)| plot.x.range.contains(*x) && y.is_finite());
        let places = points.map(|point| plot.place(*point));
        let grey = Some(Paint::new(line.tone, BEFORE_OPACITY));
        list.circles(places, layout.row * 0.13, grey, None);
    }
    for line in chart.lines.iter().filter(|line| line.is_measured_now()) {
        let mut points = line.points.clone();
        points.retain(|(x, y)| plot.x.range.contains(*x) && y.is_finite());
        if !line.markers {
            // A piece of one point has no length, so it needs a dot to be seen.
            let pieces = line.pieces(plot.x.range);
            let lone = pieces
                .iter()
                .filter(|piece| piece.len() == 1)
                .map(|piece| piece[0]);
            let latest = points.pop().filter(|_| chart.present.is_none());
            points = lone.chain(latest).collect();
        }
        let is_crowded = points.len() as f32 * layout.row * 0.4 > plot.area.width;
        let radius = layout.row * if is_crowded { 0.13 } else { 0.2 };
        let places = points.into_iter().map(|point| plot.place(point)).collect();
        match line.join {
            Join::None => markers(list, places, radius, line.tone),
            _ => list.circles(places, radius, Some(line.tone.into()), None),
        }
    }
    for note in chart
        .notes
        .iter()
        .filter(|note| plot.x.range.contains(note.at.0))
    {
        let rim = Some(Stroke::new(Tone::Paper, 1.5));
        list.circles(
            [plot.place(note.at)],
            layout.row * 0.34,
            Some(note.tone.into()),
            rim,
        );
    }
}

/// Dots, or crosses for failures, so that colour is not the only difference.
fn markers(list: &mut DisplayList, places: Vec<Point>, radius: f32, tone: Tone) {
    if tone != Tone::Bad {
        return list.circles(places, radius, Some(tone.into()), None);
    }
    let cross =
        |at: Point| [radius, -radius].map(|dy| (at.moved(-radius, -dy), at.moved(radius, dy)));
    list.segments(
        places.into_iter().flat_map(cross),
        Stroke::new(tone, radius * 0.55),
    );
}
