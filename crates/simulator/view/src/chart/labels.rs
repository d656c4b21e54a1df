//! Writes a chart's text, so that no label covers another.

use super::layout::{Header, Layout, SAMPLE};
use super::{Chart, Note, Stretch};
use crate::display::{Anchor, Bounds, Family, Point, Rect, Stroke, TargetKind};
use crate::measure;
use crate::mechanism::{Pen, TextStyle};
use crate::panel::Tone;

pub(super) fn write(chart: &Chart, layout: &Layout, pen: Pen) {
    let mut labels = Labels { chart, layout, pen };
    if layout.header != Header::Nothing {
        labels.heading();
    }
    labels.horizontal_axis();
    labels.lanes();
    labels.vertical_axis();
    if layout.has_direct_labels {
        labels.lines();
    }
    labels.notes();
    labels.annotations();
    if let Some(layer) = &chart.layer {
        layer.0.paint(&layout.plot, layout.lanes, &mut labels.pen);
    }
}

struct Labels<'a, 'p> {
    chart: &'a Chart,
    layout: &'a Layout<'a>,
    pen: Pen<'p>,
}

impl Labels<'_, '_> {
    fn style(&self, tone: Tone) -> TextStyle {
        TextStyle {
            tone,
            ..self.layout.text
        }
    }

    /// Draws a required text. One that is too long is truncated and reported.
    fn draw_required(&mut self, text: &str, at: Point, style: TextStyle) {
        let within = self.layout.within;
        let available_width = match style.anchor {
            Anchor::End => at.x - within.x,
            _ => within.right() - at.x,
        };
        match measure::fit(
            text,
            available_width + 0.1,
            style.size,
            style.weight,
            Family::Sans,
        ) {
            (_, false) => _ = self.pen.text(text, at, style),
            (start, true) => {
                self.pen.list.omit(text);
                if !start.is_empty() {
                    self.pen.text(&format!("{start}…"), at, style);
                }
            }
        }
    }

    /// The rectangle for a text centred on a point; `None` if it would overlap another or does not
    /// fit.
    fn free_rect(&self, text: &str, middle: Point, style: TextStyle) -> Option<Rect> {
        let within = self.layout.within;
        let rect =
            Rect::around(middle, style.width(text) / 2.0, style.size * 0.55).kept_within(within);
        let is_free = self.pen.is_free(rect.inset(-0.25 * style.size, 0.5));
        (!text.is_empty() && is_free && rect.width <= within.width).then_some(rect)
    }

    /// Draws a text if there is room for it.
    fn draw_optional(&mut self, text: &str, middle: Point, style: TextStyle) {
        if let Some(rect) = self.free_rect(text, middle, style) {
            self.pen.text(text, rect.at(0.0, 0.5), style);
        }
    }

    /// Draws a text within the plot, at the first of `places` that is free.
    fn draw_over_plot(&mut self, text: &str, places: &[Point], style: TextStyle) {
        if let Some(rect) = places
            .iter()
            .find_map(|at| self.free_rect(text, *at, style))
        {
            self.pen.haloed_text(text, rect.at(0.0, 0.5), style);
        }
    }

    fn heading(&mut self) {
        let Self { chart, layout, .. } = *self;
        let at = layout
            .within
            .at(0.0, 0.0)
            .moved(0.0, layout.heading.size * 0.55);
        self.draw_required(&chart.y.label, at, layout.heading);
        self.draw_required(
            &chart.y.caption(layout.plot.y),
            layout.caption_at,
            layout.text,
        );
        for (key, at) in &layout.key {
            self.draw_required(
                key.label,
                at.moved(SAMPLE * layout.row, 0.0),
                self.style(Tone::Ink),
            );
        }
    }

    fn horizontal_axis(&mut self) {
        let Self { chart, layout, .. } = *self;
        let plot = &layout.plot;
        let text = layout.text;
        let within = layout.within;
        let y = layout.lanes.bottom() + 0.75 * layout.row;
        let label = &chart.x.label;
        if chart.x.is_time {
            let last = layout
                .x_ticks
                .last()
                .map_or(0.0, |tick| text.width(&tick.1));
            let x = plot.area.right() + last / 2.0 + 0.7 * text.size;
            self.draw_required(
                label,
                Point::new(x.min(within.right() - text.width(label)), y),
                text,
            );
        } else if !label.is_empty() {
            let bold = self.style(Tone::Ink).bold();
            let caption = chart.x.caption(plot.x);
            let offset = bold.width(label) + 0.5 * text.size;
            let middle = Point::new(plot.area.center().x, y + 1.1 * layout.row);
            let label_rect = Rect::around(middle, (offset + text.width(&caption)) / 2.0, 0.0);
            let start = label_rect.kept_within(within).at(0.0, 0.0);
            self.draw_required(label, start, bold);
            self.draw_required(&caption, start.moved(offset, 0.0), text);
        }
        let selected = layout
            .x_ticks
            .iter()
            .find(|tick| Some(tick.0) == chart.cursor);
        if let Some((value, tick_label)) = selected {
            self.draw_optional(
                tick_label,
                Point::new(plot.x_of(*value), y),
                self.style(Tone::Ink).bold(),
            );
        }
        // Skipping every second or third tick reads better than skipping those that collide.
        let widths = layout
            .x_ticks
            .iter()
            .map(|tick| text.width(&tick.1) + 0.6 * text.size);
        let stride = 1 + (widths.sum::<f32>() / (plot.area.width + layout.row)) as usize;
        for (value, tick_label) in layout.x_ticks.iter().step_by(stride) {
            self.draw_optional(tick_label, Point::new(plot.x_of(*value), y), text);
        }
    }

    fn vertical_axis(&mut self) {
        let Layout {
            plot,
            text,
            y_ticks,
            ..
        } = self.layout;
        // Place the highest and lowest ticks first, since they show the scale.
        for (value, tick_label) in y_ticks.last().into_iter().chain(y_ticks) {
            let x = plot.area.x - 0.5 * text.size - text.width(tick_label) / 2.0;
            // Raise the lowest label clear of the horizontal axis's first tick.
            let y = plot.y_of(*value).min(plot.area.bottom() - 0.2 * text.size);
            self.draw_optional(tick_label, Point::new(x, y), *text);
        }
    }

    fn lanes(&mut self) {
        let Self { chart, layout, .. } = *self;
        let ink = self.style(Tone::Ink);
        let gap = 0.5 * layout.text.size;
        let stride = 1 + (ink.size * 1.02 / layout.lane_height) as u16 as usize;
        for (index, lane) in chart.lanes.iter().enumerate() {
            let top = layout.lanes.y + index as f32 * layout.lane_height;
            let strip = Rect::new(layout.lanes.x, top, layout.lanes.width, layout.lane_height);
            let y = strip.center().y;
            if index % stride == stride / 2 {
                self.draw_required(&lane.label, Point::new(strip.x - gap, y), ink.right());
            }
            if !lane.value.is_empty() && chart.title().is_empty() {
                self.pen.list.add_target(
                    TargetKind::Bar,
                    Bounds::Rect(strip),
                    &lane.label,
                    |out| {
                        out.push_str(&format!("{}: {} {}", lane.label, lane.value, chart.x.label));
                    },
                );
            }
            for state in lane.states.iter().filter(|_| stride == 1) {
                let rect = layout.state(index, state);
                if layout.fits(state) {
                    self.pen.text(&state.label, rect.center(), ink.centered());
                }
                let x = rect.right() + 0.8 * gap + ink.bold().width(&lane.value) / 2.0;
                self.draw_over_plot(&lane.value, &[Point::new(x, y)], ink.bold());
            }
        }
    }

    /// Names each line where it ends, and each level in the margin.
    fn lines(&mut self) {
        let Self { chart, layout, .. } = *self;
        let plot = &layout.plot;
        let size = layout.text.size;
        let mut labels: Vec<(Point, &str, TextStyle)> = Vec::new();
        // No label goes left of the latest measurement, where it would cover another line.
        let mut latest_x = plot.area.x;
        for line in &chart.lines {
            let Some(end) = line.end(plot.x.range) else {
                continue;
            };
            let end = plot.place(end);
            let style = self.style(line.tone);
            if !line.theory {
                latest_x = latest_x.max(end.x);
            }
            if chart.sample(line).is_line() {
                labels.push((
                    end,
                    &line.label,
                    if line.theory || line.is_before {
                        style
                    } else {
                        style.bold()
                    },
                ));
            }
        }
        for (label, value) in &chart.levels {
            let end = Point::new(plot.area.right(), plot.y_of(*value));
            labels.push((end, label, self.style(Tone::Ink)));
        }
        for limit in &chart.off_scale {
            labels.push((plot.area.at(1.0, 0.0), &limit.words, self.style(Tone::Ink)));
        }
        labels.retain(|label| !label.1.is_empty());
        labels.sort_by(|a, b| a.0.y.total_cmp(&b.0.y));
        let mut labels_right = 0.0_f32;
        for (end, text, style) in &mut labels {
            end.x = end.x.max(latest_x) + 0.65 * size;
            if end.x < plot.area.right() {
                labels_right = labels_right.max(end.x + style.width(text));
            }
        }
        // Labels in the right margin cannot collide with those that end left of it, so lay out the
        // two groups separately.
        let (margin, inner) = labels
            .into_iter()
            .partition(|label| labels_right < plot.area.right() && label.0.x > labels_right);
        self.column(inner);
        self.column(margin);
    }

    /// Draws labels, given from top to bottom, as close to their positions as they fit.
    fn column(&mut self, labels: Vec<(Point, &str, TextStyle)>) {
        let plot = &self.layout.plot;
        let size = self.layout.text.size;
        let mut rows: Vec<f32> = labels.iter().map(|label| label.0.y).collect();
        let pitch = (plot.area.height / rows.len() as f32).clamp(1.03 * size, 1.15 * size);
        // If there is room, leave the row above the plot for the labels of faults.
        let spare = plot.area.height - 0.55 * size - (rows.len() as f32 - 1.0) * pitch;
        let is_inside = labels.iter().any(|label| label.0.x < plot.area.right());
        let inset = if is_inside {
            spare.clamp(0.0, 0.5 * size)
        } else {
            0.0
        };
        spread(
            &mut rows,
            pitch,
            plot.area.y + inset,
            plot.area.bottom() - 0.55 * size,
        );
        let mut leaders = Vec::new();
        for ((end, text, style), y) in labels.into_iter().zip(rows) {
            let at = Point::new(end.x, y);
            if at.x < plot.area.right() {
                // Use an opaque background, since a halo would let a level's dashed line show
                // between the letters.
                let background =
                    Rect::new(at.x, y, style.width(text), 0.0).inset(-2.0, -0.5 * size);
                self.pen
                    .list
                    .rect(background, 3.0, Some(Tone::Paper.into()), None);
            }
            if (y - end.y).abs() > 0.6 * size {
                leaders.push((end.moved(-0.6 * size, 0.0), at.moved(-2.0, 0.0), style.tone));
            }
            self.draw_required(text, at, style);
        }
        for (from, to, tone) in leaders {
            let leader_bounds = Rect::new(
                from.x,
                from.y.min(to.y),
                to.x - from.x,
                (to.y - from.y).abs(),
            );
            if self.pen.is_free(leader_bounds) {
                self.pen
                    .list
                    .segments([(from, to)], Stroke::new(tone, 1.0).faded(0.6));
            }
        }
    }

    /// How many of the chart's lines pass through a rectangle.
    fn crossings(&self, rect: Rect) -> usize {
        let place = |point| self.layout.plot.place(point);
        let crosses = |pair: &[(f64, f64)]| rect.is_crossed_by((place(pair[0]), place(pair[1])));
        let lines = self.chart.lines.iter();
        lines
            .filter(|line| line.points.windows(2).any(crosses))
            .count()
    }

    fn notes(&mut self) {
        let Self { chart, layout, .. } = *self;
        let plot = &layout.plot;
        let row = layout.row;
        for (index, note) in chart.notes.iter().enumerate() {
            let at = plot.place(note.at);
            // Where lines coincide, their value is written once, in the colour of none of them.
            let is_twin = |other: &Note| {
                other.words == note.words && plot.place(other.at).distance(at) < 0.5 * row
            };
            if !plot.x.range.contains(note.at.0) || chart.notes[..index].iter().any(is_twin) {
                continue;
            }
            let is_shared = chart.notes[index + 1..].iter().any(is_twin);
            let tone = if is_shared { Tone::Ink } else { note.tone };
            let style = self.style(tone).bold();
            let beside = style.width(&note.words) / 2.0 + 0.5 * row;
            let sides = [
                (-1.0, -0.6),
                (1.0, -0.6),
                (1.0, 0.6),
                (-1.0, 0.6),
                (-1.0, 0.0),
                (1.0, 0.0),
            ];
            // A note that is nearer to another point would be read as that point's value.
            let is_ambiguous = |place: &Point| {
                let mut others = chart.notes.iter().map(|other| plot.place(other.at));
                others.any(|other| {
                    (other.x - at.x).abs() < row
                        && (other.y - place.y).abs() + 2.0 < (at.y - place.y).abs()
                })
            };
            let places = sides.map(|(dx, dy)| at.moved(dx * beside, dy * row));
            let free = places
                .into_iter()
                .filter(|at| at.x - beside >= plot.area.x - 0.5 * row && at.y < plot.area.bottom())
                .filter(|place| !is_ambiguous(place))
                .filter(|place| self.free_rect(&note.words, *place, style).is_some());
            let mut best = None;
            let mut fewest = usize::MAX;
            for place in free {
                let crossings = self.crossings(Rect::around(place, beside - 0.5 * row, 0.3 * row));
                if crossings < fewest {
                    best = Some(place);
                    fewest = crossings;
                }
                // Stop at the first position that crosses no line. Counting crossings is costly: it
                // walks every point of every line, in every frame.
                if fewest == 0 {
                    break;
                }
            }
            self.draw_over_plot(&note.words, best.as_slice(), style);
        }
    }

    fn annotations(&mut self) {
        let Self { chart, layout, .. } = *self;
        let plot = &layout.plot;
        let row = layout.row;
        for bar in &chart.bars {
            let top = plot.place((bar.from.midpoint(bar.to), bar.value));
            let places = [top.moved(0.0, -0.55 * row), top.moved(0.0, 0.55 * row)];
            self.draw_over_plot(&bar.label, &places, self.style(Tone::Ink).bold());
        }
        let mut previous = ("", 0.0);
        for shade in chart
            .shades
            .iter()
            .rev()
            .filter(|shade| shade.is_within(plot.x.range))
        {
            let style = self.style(shade.tone);
            let half = style.width(&shade.label) / 2.0;
            let start = Point::new(plot.x_of(shade.from), plot.area.y);
            // Neighbouring shades with the same text share one label.
            if previous.0 == shade.label && previous.1 - start.x < 3.0 * half {
                continue;
            }
            previous = (&shade.label, start.x);
            let mut places = vec![start.moved(half, -0.55 * row)];
            places.extend(
                chart
                    .has_values()
                    .then(|| start.moved(half + 3.0, 0.55 * row)),
            );
            // Allow the label left of the shade's start only if no earlier shade is there, which it
            // would seem to name.
            let is_beneath = |other: &Stretch| {
                other.from < shade.from && plot.x_of(other.to) > start.x - 2.0 * half
            };
            if !chart.shades.iter().any(is_beneath) {
                places.push(start.moved(-half, -0.55 * row));
            }
            self.draw_over_plot(&shade.label, &places, style);
        }
        if chart.is_empty() {
            let middle = plot
                .area
                .at(0.5, 0.0)
                .toward(layout.lanes.at(0.5, 1.0), 0.45);
            self.draw_over_plot(&chart.placeholder, &[middle], layout.text);
        }
    }
}

/// Spreads ascending positions at least `pitch` apart, moving them little and keeping them within
/// bounds.
fn spread(rows: &mut [f32], pitch: f32, top: f32, bottom: f32) {
    let mut up = rows.to_vec();
    let mut limit = bottom;
    for row in up.iter_mut().rev() {
        *row = row.min(limit);
        limit = *row - pitch;
    }
    // Averaging the push up and the push down centres a group of labels on its lines.
    let mut pushed_down = top;
    let mut min_y = top;
    for (row, up) in rows.iter_mut().zip(up) {
        pushed_down = pushed_down.max(*row);
        *row = pushed_down.midpoint(up).max(min_y);
        pushed_down += pitch;
        min_y = *row + pitch;
    }
    let mut max_y = bottom.max(top + rows.len().saturating_sub(1) as f32 * pitch);
    for row in rows.iter_mut().rev() {
        *row = row.min(max_y);
        max_y = *row - pitch;
    }
}
