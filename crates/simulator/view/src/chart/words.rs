//! A chart's text alternative.

use super::parts::Join;
use super::{Axis, Chart, Line, Stretch};

/// The most items to list individually. Longer lists are summarised.
const MAX_LISTED: usize = 12;

impl Chart {
    /// Describes the chart in sentences, for a screen reader.
    #[must_use]
    pub fn describe(&self) -> Vec<String> {
        let mut out = vec![if self.x.is_time {
            format!("Chart: {}, over time.", name(&self.y))
        } else {
            format!(
                "Chart: {}. Horizontal axis: {}.",
                name(&self.y),
                name(&self.x)
            )
        }];
        if self.is_empty() && !self.placeholder.is_empty() {
            out.push(format!("{}.", self.placeholder));
        }
        out.extend(
            self.lines
                .iter()
                .filter(|line| !(line.is_before && line.label.is_empty()))
                .filter_map(|line| self.describe_line(line)),
        );
        let bars: Vec<_> = self
            .bars
            .iter()
            .map(|bar| (bar.from.midpoint(bar.to), bar.value))
            .collect();
        if !bars.is_empty() {
            out.push(format!("Bars: {}.", self.describe_points(&bars, true)));
        }
        for (label, value) in self.all_levels() {
            out.push(format!("{label} is at {}.", self.y.text(*value)));
        }
        out.extend(self.layer.iter().flat_map(|layer| layer.0.describe()));
        for lane in self.lanes.iter().take(MAX_LISTED) {
            let description = self.describe_stretches(&lane.states).join(", ") + &lane.value;
            if !description.is_empty() {
                out.push(format!("{}: {description}.", lane.label));
            }
        }
        out.extend(
            self.describe_stretches(&self.shades)
                .into_iter()
                .map(|description| description + "."),
        );
        out
    }

    fn describe_line(&self, line: &Line) -> Option<String> {
        let points = line.pieces(self.x_extent()).concat();
        let last = points.last()?;
        let label = match &*line.label {
            "" if line.theory => "Theory",
            "" => self.title(),
            label => label,
        };
        let description = match line.join {
            Join::None => format!("{} shown, the latest {}", points.len(), self.point(last)),
            _ => self.describe_points(&points, line.markers),
        };
        Some(format!("{label}: {description}."))
    }

    fn describe_points(&self, points: &[(f64, f64)], each_matters: bool) -> String {
        if each_matters && points.len() <= MAX_LISTED || points.len() < 3 {
            let each: Vec<String> = points.iter().map(|point| self.point(point)).collect();
            return each.join(", ");
        }
        let mut lowest = &points[0];
        let mut highest = &points[0];
        for point in points {
            lowest = if point.1 < lowest.1 { point } else { lowest };
            highest = if point.1 > highest.1 { point } else { highest };
        }
        let [lowest, highest, last] =
            [lowest, highest, &points[points.len() - 1]].map(|at| self.point(at));
        format!("lowest {lowest}, highest {highest}, and finally {last}")
    }

    fn point(&self, (x, y): &(f64, f64)) -> String {
        // Rounding errors can put the middle of a category's bar just off a whole number. Snap it,
        // so that the category's name is found.
        let rounded = libm::round(*x);
        let x = if (x - rounded).abs() < 1e-9 {
            rounded
        } else {
            *x
        };
        format!("{} at {}", self.y.text(*y), self.x.text(x))
    }

    /// Describes the latest labelled stretches in the visible range.
    fn describe_stretches(&self, all: &[Stretch]) -> Vec<String> {
        let range = self.x_extent();
        let visible = all
            .iter()
            .filter(|stretch| !stretch.label.is_empty() && stretch.is_within(range));
        let describe =
            |stretch: &Stretch| match [stretch.from, stretch.to].map(|at| self.x.text(at)) {
                [from, to] if from == to => format!("{} at {from}", stretch.label),
                [from, to] => format!("{} from {from} to {to}", stretch.label),
            };
        let mut latest: Vec<String> = visible.rev().take(MAX_LISTED).map(describe).collect();
        latest.reverse();
        latest
    }
}

fn name(axis: &Axis) -> String {
    match &*axis.unit {
        "" => axis.label.clone(),
        unit => format!("{} ({unit})", axis.label),
    }
}
