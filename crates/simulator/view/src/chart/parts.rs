//! The parts of a chart: lines, bars and stretches.

use super::axis::Extent;
use crate::display::Dash;
use crate::panel::Tone;

/// A series of points, labelled where it ends.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Line {
    pub(super) label: String,
    pub(super) tone: Tone,
    pub(super) points: Vec<(f64, f64)>,
    pub(super) spread: Vec<(f64, f64, f64)>,
    pub(super) join: Join,
    pub(super) dash: Dash,
    pub(super) area: bool,
    pub(super) markers: bool,
    pub(super) theory: bool,
    /// Whether it belongs to an earlier run.
    pub(super) is_before: bool,
}

/// The interpolation between a line's points.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Join {
    #[default]
    Straight,
    Steps,
    None,
}

impl Line {
    /// Measured points, ascending in x. A value that is not finite leaves a gap.
    #[must_use]
    pub fn new(label: &str, tone: Tone, mut points: Vec<(f64, f64)>) -> Self {
        // Store gaps as infinity, because NaN would make a view compare unequal to itself.
        for point in points.iter_mut().filter(|point| point.1.is_nan()) {
            point.1 = f64::INFINITY;
        }
        Self {
            label: label.into(),
            tone,
            points,
            ..Self::default()
        }
    }

    /// Each value holds until the next point, as a count does.
    #[must_use]
    pub fn steps(mut self) -> Self {
        self.join = Join::Steps;
        self
    }

    /// Tints the area beneath the line.
    #[must_use]
    pub fn area(mut self) -> Self {
        self.area = true;
        self
    }

    /// Puts a dot on each point.
    #[must_use]
    pub fn markers(mut self) -> Self {
        self.markers = true;
        self
    }

    /// Draws only dots, for single events. In [`Tone::Bad`] they are crosses.
    #[must_use]
    pub fn scatter(mut self) -> Self {
        self.join = Join::None;
        self.markers()
    }

    /// Sets a dash pattern, so that colour is not the only difference from other lines.
    #[must_use]
    pub fn dashed(mut self, dash: Dash) -> Self {
        self.dash = dash;
        self
    }

    /// A prediction or a changing limit rather than a measurement: thin and dashed.
    #[must_use]
    pub fn theory(mut self) -> Self {
        self.theory = true;
        self.dashed(Dash::Dashed)
    }

    /// Adds a tinted band around the line. Each entry is x, the lowest value and the highest.
    #[must_use]
    pub fn spread(mut self, spread: Vec<(f64, f64, f64)>) -> Self {
        self.spread = spread;
        self.spread
            .retain(|(x, low, high)| (x + low + high).is_finite());
        self
    }

    /// Its label.
    #[must_use]
    pub fn label(&self) -> &str {
        &self.label
    }

    /// Its points.
    #[must_use]
    pub fn points(&self) -> &[(f64, f64)] {
        &self.points
    }

    /// Whether it is neither a prediction nor from an earlier run.
    pub(super) fn is_measured_now(&self) -> bool {
        !self.theory && !self.is_before
    }

    /// The vertices of the line's unbroken pieces, clipped to a range of x.
    pub(super) fn pieces(&self, range: Extent) -> Vec<Vec<(f64, f64)>> {
        let mut pieces = Vec::new();
        let mut piece = Vec::new();
        self.trace(range, &mut |corner| match corner {
            Some(corner) => piece.push(corner),
            None => pieces.push(std::mem::take(&mut piece)),
        });
        pieces.push(piece);
        pieces.retain(|piece| !piece.is_empty());
        pieces
    }

    /// The line's last vertex within a range of x.
    pub(super) fn end(&self, range: Extent) -> Option<(f64, f64)> {
        let mut last = None;
        self.trace(range, &mut |corner| last = corner.or(last));
        last
    }

    /// Visits the vertices within a range of x, passing `None` for each gap. Layout calls this in
    /// every frame, so it does not allocate.
    pub(super) fn trace(&self, range: Extent, visit: &mut dyn FnMut(Option<(f64, f64)>)) {
        let mut before: Option<(f64, f64)> = None;
        for &(x, y) in self.points.iter().filter(|point| point.0.is_finite()) {
            if let Some((from, previous_y)) = before.filter(|_| self.join != Join::None) {
                let end_y = if self.join == Join::Steps {
                    previous_y
                } else {
                    y
                };
                for edge in [range.low, range.high] {
                    if from < edge && edge < x && end_y.is_finite() {
                        visit(Some((
                            edge,
                            previous_y + (end_y - previous_y) * (edge - from) / (x - from),
                        )));
                    }
                }
                if self.join == Join::Steps && previous_y != y && range.contains(x) {
                    visit(Some((x, previous_y)));
                }
            }
            before = y.is_finite().then_some((x, y));
            match before {
                Some(point) if range.contains(x) => visit(Some(point)),
                Some(_) => {}
                None => visit(None),
            }
        }
    }
}

/// An upright bar.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) value: f64,
    pub(super) tone: Tone,
    pub(super) label: String,
}

impl Bar {
    /// A bar over a range of the horizontal axis, as in a histogram.
    #[must_use]
    pub fn new(from: f64, to: f64, value: f64, tone: Tone) -> Self {
        let label = String::new();
        Self {
            from,
            to,
            value,
            tone,
            label,
        }
    }

    /// The bar of one of the axis's [categories](super::Axis::categories).
    #[must_use]
    pub fn category(index: usize, value: f64, tone: Tone) -> Self {
        let middle = index as f64;
        Self::new(middle - 0.35, middle + 0.35, value, tone)
    }

    /// Writes its value above it, if there is room.
    #[must_use]
    pub fn label(mut self, label: &str) -> Self {
        self.label = label.into();
        self
    }
}

/// A labelled range of the horizontal axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) label: String,
    pub(super) tone: Tone,
}

impl Stretch {
    /// A stretch between two values.
    #[must_use]
    pub fn new(from: f64, to: f64, label: &str, tone: Tone) -> Self {
        let label = label.into();
        Self {
            from,
            to,
            label,
            tone,
        }
    }

    pub(super) fn is_within(&self, range: Extent) -> bool {
        self.to >= range.low && self.from <= range.high
    }
}

/// A horizontal strip: states over time, or one bar with its value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Lane {
    pub label: String,
    pub states: Vec<Stretch>,
    /// The states of an earlier run, drawn in grey beneath this run's.
    pub before: Vec<Stretch>,
    pub value: String,
    pub expected: Option<f64>,
}

/// A level that is too high for its chart's scale.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct OffScale {
    /// Its label and its value.
    pub level: (String, f64),
    /// The label and value as displayed, such as "TTL 300 ↑".
    pub words: String,
}

/// A text beside a point.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Note {
    pub at: (f64, f64),
    pub words: String,
    pub tone: Tone,
}
