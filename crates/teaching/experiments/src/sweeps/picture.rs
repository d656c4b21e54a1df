//! A sweep as a chart.

use std::mem::take;

use faultline_session::exports::html::element;
use faultline_systems::ParamKind;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::display::{Dash, Size};
use faultline_view::svg::escaped;
use faultline_view::theme::Theme;

use crate::sweeps::words::axis_unit;
use crate::sweeps::{Curves, Stop};

/// Each value gets a tick if there are at most this many, and a dot if there are at most
/// `MAX_MARKERS`.
const MAX_TICKS: usize = 12;
const MAX_MARKERS: usize = 50;
/// With more lines than this, the cursor does not write their values.
const MAX_NOTES: usize = 5;
/// The colours of the palette. Further lines are told apart by their dashes.
const COLOURS: usize = 8;
/// A steeply rising formula is cut off at this multiple of the highest result, so that it does not
/// flatten the results.
const THEORY_HEADROOM: f64 = 2.0;

impl Curves {
    /// The chart so far, with the values written at a stop.
    pub fn chart(&self, cursor: Option<usize>) -> Chart {
        let placeholder = match self.pending().next() {
            Some(_) => "Waiting for the first run",
            None if self.has_unfinished() => "No run was complete",
            None => "No run has a value for this metric",
        };
        let mut chart = Chart::new(self.x_axis(), self.y_axis()).placeholder(placeholder);
        // Add the measured lines first, so that each has the same index in the chart as in the
        // sweep.
        for (line, title) in self.titles().iter().enumerate() {
            chart = chart.line(self.measured(line, title));
        }
        chart = self.with_unfinished(self.with_theory(chart));
        for (label, value) in &self.plan.style.levels {
            chart = chart.level(label, *value);
        }
        match cursor.filter(|stop| *stop < self.stops().len()) {
            Some(stop) => self.with_cursor(chart, stop),
            None => chart,
        }
    }

    /// The chart as a file for a slide or a document.
    pub fn svg(&self) -> String {
        self.chart(None).svg(Size::new(900.0, 520.0), &Theme::LIGHT)
    }

    /// The chart and its caption, for a printed page.
    pub fn figure_html(&self, size: Size) -> String {
        let picture = self.chart(Some(self.selected())).svg(size, &Theme::LIGHT);
        element("figure class=drawing", &picture) + &element("p", &escaped(&self.caption()))
    }

    /// The colour of a line.
    pub fn tone(&self, line: usize) -> Tone {
        Tone::Series(self.plan.lines[line].colour.unwrap_or(line as u8))
    }

    pub(crate) fn has_categories(&self) -> bool {
        matches!(
            self.param.kind,
            ParamKind::Choice { .. } | ParamKind::Bool { .. }
        )
    }

    fn x_axis(&self) -> Axis {
        let style = &self.plan.style;
        let stops = self.stops();
        let label = self.x_label();
        if self.has_categories() {
            return Axis::categories(
                &label,
                stops.iter().map(|stop| stop.label.clone()).collect(),
            );
        }
        let has_ticks = stops.len() <= MAX_TICKS || !style.ticks.is_empty();
        let is_time = matches!(self.param.kind, ParamKind::Span { .. });
        let unit = match (&style.x.unit, axis_unit(self.param, &self.plan).0) {
            // The ticks of a time axis already show the unit.
            (Some(custom_unit), unit)
                if has_ticks && is_time && style.ticks.is_empty() && custom_unit == unit =>
            {
                ""
            }
            (Some(custom_unit), _) => custom_unit,
            _ if !style.ticks.is_empty() || has_ticks && is_time => "",
            (_, unit) if label.to_lowercase().contains(unit) => "",
            (_, unit) => unit,
        };
        let mut axis = Axis::new(&label, unit);
        if has_ticks {
            axis = axis.ticks(
                stops
                    .iter()
                    .map(|stop| (stop.x, stop.label.clone()))
                    .collect(),
            );
        }
        let [min, middle, max] = [0, stops.len() / 2, stops.len() - 1].map(|stop| stops[stop].x);
        let crowds_at_the_start = max >= 16.0 * min && max >= 4.0 * middle;
        if style.x.log.unwrap_or(crowds_at_the_start) {
            axis.logarithmic()
        } else {
            axis
        }
    }

    fn y_axis(&self) -> Axis {
        let style = &self.plan.style;
        let mut axis = Axis::new(&self.y_label(), self.y_unit());
        if let Some((low, high)) = style.range {
            axis = axis.between(low, high);
        }
        match style.y.log {
            Some(true) => axis.logarithmic(),
            _ => axis,
        }
    }

    fn measured(&self, line: usize, title: &str) -> Line {
        let mut points = Vec::new();
        let mut spread = Vec::new();
        for (index, stop) in self.stops().iter().enumerate() {
            let point = self.point(line, index);
            points.push((
                stop.x,
                point.map_or(f64::NAN, |point| self.scaled(point.mean)),
            ));
            let band = point.filter(|_| self.plan.seeds > 1);
            spread
                .extend(band.map(|point| (stop.x, self.scaled(point.min), self.scaled(point.max))));
        }
        let dash = if line < COLOURS {
            Dash::Solid
        } else {
            Dash::Long
        };
        let chart_line = Line::new(title, self.tone(line), points)
            .spread(spread)
            .dashed(dash);
        if self.stops().len() <= MAX_MARKERS {
            chart_line.markers()
        } else {
            chart_line
        }
    }

    /// Adds the theory of each line that has one. Only the first is labelled.
    fn with_theory(&self, mut chart: Chart) -> Chart {
        let results = self
            .places()
            .filter_map(|(line, stop)| self.point(line, stop));
        let limit = match results.fold(0.0, |max, point| point.max.max(max)) {
            highest if highest > 0.0 && self.pending().next().is_none() => {
                THEORY_HEADROOM * highest
            }
            _ => f64::INFINITY,
        };
        let count = self.plan.lines.len();
        let mut label = "Theory";
        for line in 0..count {
            let points = self.predicted(line, limit);
            let Some(&end) = points.iter().rfind(|point| point.1.is_finite()) else {
                continue;
            };
            let tone = if count == 1 {
                Tone::Muted
            } else {
                self.tone(line)
            };
            // If the theory line ends before the last stop, put its label at its end. The usual
            // place, in the margin, would be far from it.
            if !label.is_empty() && self.stops().iter().any(|stop| stop.x > end.0) {
                chart = chart.note(end, take(&mut label), Tone::Muted);
            }
            chart = chart.line(Line::new(take(&mut label), tone, points).theory());
        }
        chart
    }

    /// The points of a line's theoretical curve, with gaps where it exceeds `limit`. On an axis of
    /// choices there are no values in between, so each choice gets a short stroke of its own.
    fn predicted(&self, line: usize, limit: f64) -> Vec<(f64, f64)> {
        let mut points = Vec::new();
        for (index, &Stop { x, .. }) in self.stops().iter().enumerate() {
            let theory = self
                .theory(line, index)
                .filter(|theory| theory.value <= limit);
            let y = theory.map_or(f64::NAN, |theory| self.scaled(theory.value));
            if self.has_categories() {
                points.extend([(x - 0.2, y), (x + 0.2, y), (x + 0.5, f64::NAN)]);
            } else {
                points.push((x, y));
            }
        }
        points
    }

    fn with_cursor(&self, mut chart: Chart, stop: usize) -> Chart {
        let x = self.stops()[stop].x;
        let lines = self.plan.lines.len();
        for line in 0..lines {
            if let Some(point) = self.point(line, stop) {
                let text = if lines <= MAX_NOTES {
                    self.figure(point.mean)
                } else {
                    String::new()
                };
                chart = chart.note((x, self.scaled(point.mean)), &text, self.tone(line));
            }
        }
        // If a line falls from a peak at the first stop, also write the peak's value, for
        // comparison.
        if let Some((line, mean)) = self.opening_peak().filter(|_| stop > 0) {
            let at = (self.stops()[0].x, self.scaled(mean));
            chart = chart.note(at, &self.figure(mean), self.tone(line));
        }
        chart.cursor(x)
    }

    /// The line whose first result is higher than every other of the finished chart, with that result.
    fn opening_peak(&self) -> Option<(usize, f64)> {
        if self.pending().next().is_some() || self.has_categories() {
            return None;
        }
        (0..self.plan.lines.len()).find_map(|line| {
            let mean = self.point(line, 0)?.mean;
            let others = self.places().filter(|place| *place != (line, 0));
            let mut others = others.filter_map(|(line, stop)| self.point(line, stop));
            others
                .all(|other| other.mean < mean)
                .then_some((line, mean))
        })
    }
}
