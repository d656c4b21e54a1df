//! Axes: their ranges, ticks and numbers.

use super::Chart;
use crate::number::{next_round, push_readable};

/// The largest value that an axis shows. Larger ones are clamped, which keeps the arithmetic
/// finite.
const MAX_MAGNITUDE: f64 = 1e12;
/// A range narrower than this fraction of its upper end counts as a single value.
const MIN_RELATIVE_RANGE: f64 = 1e-9;

/// An axis with its label and unit.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Axis {
    pub(super) label: String,
    pub(super) unit: String,
    pub(super) range: Extent,
    pub(super) is_time: bool,
    /// Whether the range stays as set, instead of growing with the data.
    fixed: bool,
    logarithmic: bool,
    whole: bool,
    floating: bool,
    ticks: Vec<(f64, String)>,
}

impl Axis {
    /// A linear axis that covers its data. The vertical one also covers zero.
    #[must_use]
    pub fn new(label: &str, unit: &str) -> Self {
        Self {
            label: label.into(),
            unit: unit.into(),
            ..Self::default()
        }
    }

    /// A time axis between two times in seconds.
    #[must_use]
    pub fn time(from: f64, to: f64) -> Self {
        let mut axis = Self::new("Time", "s").between(from, to);
        axis.is_time = true;
        axis
    }

    /// An axis of named categories at 0, 1, 2 and so on.
    #[must_use]
    pub fn categories(label: &str, names: Vec<String>) -> Self {
        let end = names.len() as f64 - 0.5;
        let ticks = (0..).map(f64::from).zip(names).collect();
        Self::new(label, "").between(-0.5, end).ticks(ticks)
    }

    /// Fixes the range, whatever the data.
    #[must_use]
    pub fn between(mut self, low: f64, high: f64) -> Self {
        self.range = Extent::default().with(low).with(high);
        self.fixed = true;
        self
    }

    /// Extends the range to a value, so that the scale stays fixed while the data grows towards it.
    #[must_use]
    pub fn including(mut self, value: f64) -> Self {
        self.range = self.range.with(value);
        self
    }

    /// A logarithmic scale, provided that all values are positive.
    #[must_use]
    pub fn logarithmic(mut self) -> Self {
        self.logarithmic = true;
        self.floating()
    }

    /// Ticks at whole numbers only, for counts.
    #[must_use]
    pub fn whole(mut self) -> Self {
        self.whole = true;
        self
    }

    /// Lets the axis leave out zero.
    #[must_use]
    pub fn floating(mut self) -> Self {
        self.floating = true;
        self
    }

    /// Uses these ascending ticks instead of round numbers. Some are skipped if they would collide.
    #[must_use]
    pub fn ticks(mut self, ticks: Vec<(f64, String)>) -> Self {
        self.range = ticks.iter().fold(self.range, |all, tick| all.with(tick.0));
        self.ticks = ticks;
        self
    }

    pub(super) fn has_same_quantity(&self, other: &Self) -> bool {
        self.label == other.label && self.unit == other.unit
    }

    /// Whether the ticks carry the unit, which then need not follow the label.
    fn has_unit_in_ticks(&self) -> bool {
        self.is_time || self.unit == "%"
    }

    /// The grey text after the label: the unit, and whether the scale is logarithmic.
    pub(super) fn caption(&self, scale: Scale) -> String {
        let unit = if self.has_unit_in_ticks() {
            ""
        } else {
            &self.unit
        };
        match (unit, scale.logarithmic) {
            (_, false) => unit.into(),
            ("", true) => "log scale".into(),
            (_, true) => format!("{unit}, log scale"),
        }
    }

    /// A value as a tick or a sentence shows it.
    pub(super) fn text(&self, value: f64) -> String {
        match self.ticks.iter().find(|tick| tick.0 == value) {
            Some((_, name)) => name.clone(),
            None => self.with_unit(number(value)),
        }
    }

    fn with_unit(&self, number: String) -> String {
        if self.has_unit_in_ticks() {
            if self.is_time {
                number + " s"
            } else {
                number + &self.unit
            }
        } else {
            number
        }
    }

    /// The scale over an extent, and its ticks, with up to `steps` steps between them. A `rounded`
    /// scale ends on ticks.
    pub(super) fn scale(
        &self,
        extent: Extent,
        steps: f32,
        rounded: bool,
    ) -> (Scale, Vec<(f64, String)>) {
        let mut range = extent.non_degenerate();
        let logarithmic = self.logarithmic && range.low > 0.0;
        let rounded = rounded && !self.fixed;
        let steps = f64::from(steps.clamp(2.0, 10.0));
        if !self.ticks.is_empty() {
            return (Scale { range, logarithmic }, self.ticks.clone());
        }
        let values = if logarithmic {
            logarithmic_ticks(&mut range, steps, rounded)
        } else {
            let min_step = if self.whole { 1.0 } else { 0.0 };
            let step = next_round((range.high - range.low) / steps).max(min_step);
            linear_ticks(&mut range, step, rounded)
        };
        let tick = |value| (value, self.with_unit(significant(value, 10)));
        (
            Scale { range, logarithmic },
            values.into_iter().map(tick).collect(),
        )
    }
}

fn linear_ticks(range: &mut Extent, step: f64, rounded: bool) -> Vec<f64> {
    const TOLERANCE: f64 = 1e-6;
    if rounded {
        range.low = libm::floor(range.low / step + TOLERANCE) * step;
        range.high = (libm::ceil(range.high / step - TOLERANCE) * step).max(range.low + step);
    }
    let first = libm::ceil(range.low / step - TOLERANCE) as i64;
    let last = libm::floor(range.high / step + TOLERANCE) as i64;
    (first..=last).map(|index| index as f64 * step).collect()
}

/// Ticks at 1, 2 and 5 times each power of ten, or only at the powers if those would be too many.
fn logarithmic_ticks(range: &mut Extent, steps: f64, rounded: bool) -> Vec<f64> {
    let mut values = vec![next_round(range.low / 2.01)];
    while let Some(&last) = values.last().filter(|last| **last < range.high) {
        values.push(next_round(last * 1.5));
    }
    if rounded {
        let below = values.iter().rfind(|value| **value <= range.low);
        *range = range
            .with(*below.unwrap_or(&range.low))
            .with(values[values.len() - 1]);
    }
    values.retain(|value| range.contains(*value));
    if values.len() as f64 > (steps + 1.0).max(5.0) {
        values.retain(|value| {
            let exponent = libm::log10(*value);
            (exponent - libm::round(exponent)).abs() < 0.01
        });
    }
    values
}

/// Formats a number to three significant digits, keeping all its integer digits: "0.0125", "24.6",
/// "1,204".
#[must_use]
pub fn number(value: f64) -> String {
    significant(value, 3)
}

fn significant(value: f64, digits: u32) -> String {
    let mut factor = 1.0;
    let threshold = 10_u64.pow(digits - 1) as f64;
    while value.abs() * factor < threshold && factor < MAX_MAGNITUDE {
        factor *= 10.0;
    }
    let rounded = libm::round(value * factor) / factor;
    if rounded.abs() < 1_000.0 {
        // Adding zero turns -0 into 0.
        return (rounded + 0.0).to_string();
    }
    let mut out = String::new();
    push_readable(&mut out, rounded);
    out
}

/// The range of some values; empty by default.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Extent {
    pub low: f64,
    pub high: f64,
}

impl Default for Extent {
    fn default() -> Self {
        Self {
            low: f64::INFINITY,
            high: f64::NEG_INFINITY,
        }
    }
}

impl Extent {
    fn with(self, value: f64) -> Self {
        if !value.is_finite() {
            return self;
        }
        let value = if value.abs() < 1.0 / MAX_MAGNITUDE {
            0.0
        } else {
            value.clamp(-MAX_MAGNITUDE, MAX_MAGNITUDE)
        };
        Self {
            low: self.low.min(value),
            high: self.high.max(value),
        }
    }

    pub fn and(self, other: Self) -> Self {
        self.with(other.low).with(other.high)
    }

    pub fn contains(self, value: f64) -> bool {
        (self.low..=self.high).contains(&value)
    }

    /// This range, widened if it is empty or a single value.
    fn non_degenerate(self) -> Self {
        let Self { low, high } = self;
        let (low, high) = if high - low > high.abs() * MIN_RELATIVE_RANGE {
            (low, high)
        } else if low > high || low == 0.0 {
            (0.0, 1.0)
        } else {
            (low - low.abs() / 2.0, high + high.abs() / 2.0)
        };
        Self { low, high }
    }
}

/// Maps values to fractions of an axis's length, and back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Scale {
    pub range: Extent,
    logarithmic: bool,
}

impl Scale {
    /// Clamps a value to the range, and converts it to the linear space that plotters draws in.
    pub fn linear(self, value: f64) -> f64 {
        let value = value.max(self.range.low).min(self.range.high);
        if self.logarithmic {
            libm::log10(value)
        } else {
            value
        }
    }

    pub fn linear_range(self) -> std::ops::Range<f64> {
        self.linear(self.range.low)..self.linear(self.range.high)
    }

    pub fn share(self, value: f64) -> f32 {
        let range = self.linear_range();
        ((self.linear(value) - range.start) / (range.end - range.start)) as f32
    }

    pub fn value(self, share: f32) -> f64 {
        let range = self.linear_range();
        let linear = range.start + (range.end - range.start) * f64::from(share.clamp(0.0, 1.0));
        if self.logarithmic {
            libm::exp10(linear)
        } else {
            linear
        }
    }
}

impl Chart {
    pub(super) fn x_extent(&self) -> Extent {
        let mut extent = self.x.range;
        if self.x.fixed {
            return extent;
        }
        for (x, _) in self.lines.iter().flat_map(|line| &line.points) {
            extent = extent.with(*x);
        }
        for bar in &self.bars {
            extent = extent.with(bar.from).with(bar.to);
        }
        for lane in &self.lanes {
            extent = lane.expected.map_or(extent, |value| extent.with(value));
            for state in &lane.states {
                extent = extent.with(state.from).with(state.to);
            }
        }
        extent
    }

    /// The range of the values within the visible horizontal range.
    pub(super) fn y_extent(&self) -> Extent {
        let visible = self.x_extent();
        let mut extent = self.y.range;
        if self.y.fixed {
            return extent;
        }
        for line in &self.lines {
            line.trace(visible, &mut |corner| {
                extent = corner.map_or(extent, |(_, y)| extent.with(y));
            });
            for (_, low, high) in &line.spread {
                extent = extent.with(*low).with(*high);
            }
        }
        for bar in self.bars.iter().filter(|bar| bar.to >= visible.low) {
            extent = extent.with(bar.value);
        }
        for (_, value) in &self.levels {
            extent = extent.with(*value);
        }
        if self.y.floating {
            extent
        } else {
            extent.with(0.0)
        }
    }
}
