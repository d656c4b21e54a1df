//! Divides a chart's area among its heading, key, plot, lanes and axes.

use super::axis::Scale;
use super::parts::Join;
use super::{Chart, Line, Stretch};
use crate::display::{Anchor, Dash, Point, Rect, Weight};
use crate::mechanism::TextStyle;
use crate::panel::Tone;
use crate::picture::Sizes;

/// The largest share of the width for labels at the ends of lines. If they need more, a key names
/// the lines instead.
const LABELS_SHARE: f32 = 0.31;
/// The minimum height of a plot, and the height above which it can spare a row for labels. Both are
/// in rows of text.
const MIN_PLOT_ROWS: f32 = 1.5;
const HEADROOM_PLOT_ROWS: f32 = 3.2;
/// The height of a lane beneath a plot, and the maximum height of a lane without a plot, in rows.
const LANE_ROWS: f32 = 1.35;
const MAX_LANE_ROWS: f32 = 4.4;
/// The width of the line or colour sample in a key entry, including its gap, in rows of text.
pub const SAMPLE: f32 = 1.3;

/// The mapping between a painted chart's values and canvas positions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plot {
    pub(super) area: Rect,
    pub(super) x: Scale,
    pub(super) y: Scale,
}

impl Plot {
    /// The rectangle between the ends of the axes.
    #[must_use]
    pub const fn area(&self) -> Rect {
        self.area
    }

    /// The x coordinate of a value, clamped to the axis.
    #[must_use]
    pub fn x_of(&self, value: f64) -> f32 {
        self.area.x + self.area.width * self.x.share(value)
    }

    /// The y coordinate of a value, clamped to the axis.
    #[must_use]
    pub fn y_of(&self, value: f64) -> f32 {
        self.area.bottom() - self.area.height * self.y.share(value)
    }

    /// The canvas position of a data point.
    #[must_use]
    pub fn place(&self, (x, y): (f64, f64)) -> Point {
        Point::new(self.x_of(x), self.y_of(y))
    }

    /// The value of the horizontal axis at an x coordinate.
    #[must_use]
    pub fn value_at(&self, x: f32) -> f64 {
        self.x.value((x - self.area.x) / self.area.width)
    }
}

/// The margins beside a plot. Charts over time share theirs, so that their axes line up.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Margins {
    left: f32,
    right: f32,
}

impl Margins {
    pub fn and(self, other: Self) -> Self {
        Self {
            left: self.left.max(other.left),
            right: self.right.max(other.right),
        }
    }
}

/// The sample drawn beside a name in the key.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Sample {
    Line(Dash),
    Marker,
    State,
    /// One entry that stands for the theoretical predictions of several lines.
    Theory,
    /// The bars of an earlier run.
    Before,
}

impl Sample {
    /// Whether it is a line, which can be labelled at its end instead of in the key.
    pub fn is_line(self) -> bool {
        matches!(self, Self::Line(_))
    }
}

/// An entry of the key.
#[derive(Clone, Copy)]
pub(super) struct Key<'a> {
    pub label: &'a str,
    pub tone: Tone,
    pub sample: Sample,
}

/// The rows above a plot. They are given up before the plot is.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Header {
    Whole,
    WithoutKey,
    Nothing,
}

pub(super) struct Layout<'a> {
    pub within: Rect,
    pub header: Header,
    pub plot: Plot,
    /// The rectangle around all lanes. The horizontal axis runs along its lower edge.
    pub lanes: Rect,
    pub lane_height: f32,
    pub x_ticks: Vec<(f64, String)>,
    pub y_ticks: Vec<(f64, String)>,
    /// The style of ticks and labels. `row` is its line height.
    pub text: TextStyle,
    pub row: f32,
    pub heading: TextStyle,
    /// The position of the vertical axis's unit.
    pub caption_at: Point,
    /// The key's entries, each with its left end.
    pub key: Vec<(Key<'a>, Point)>,
    pub has_direct_labels: bool,
    /// Whether a row above the plot is kept for the labels of shades and bars.
    pub has_headroom: bool,
}

fn text_style(sizes: Sizes) -> TextStyle {
    TextStyle {
        size: (sizes.unit * 0.88).max(sizes.smallest),
        tone: Tone::Muted,
        weight: Weight::Regular,
        anchor: Anchor::Start,
        on: None,
    }
}

impl Chart {
    /// The minimum and preferred heights at a given width.
    pub(crate) fn heights(&self, width: f32, sizes: Sizes) -> (f32, f32) {
        let text = text_style(sizes);
        let are_lines_keyed = self.labels_width(text) > width * LABELS_SHARE;
        let has_key = self.layer.is_none() && self.lanes.iter().any(|lane| lane.value.is_empty());
        let keys = self
            .named_entries()
            .into_iter()
            .filter(|key| are_lines_keyed || !key.sample.is_line());
        let key_width: f32 = keys
            .map(|key| text.width(key.label) + 2.0 * text.size)
            .sum();
        let key_rows = libm::ceilf(key_width / width).max(f32::from(has_key));
        let frame = 2.9 + f32::from(!self.x.is_time) + key_rows;
        let lanes = self.lanes.len().min(12) as f32;
        let (minimum, preferred) = if self.has_values() {
            (2.0 + lanes * LANE_ROWS, 4.0 + lanes * LANE_ROWS)
        } else {
            (lanes, lanes * LANE_ROWS)
        };
        let row = text.line_height();
        ((frame + minimum) * row, (frame + preferred) * row)
    }

    /// The margins that this chart needs, which all time charts in a picture then share. They are
    /// zero unless it has a time axis.
    pub(crate) fn margins(&self, within: Rect, sizes: Sizes) -> Margins {
        let layout = Layout::new(self, within, sizes, Margins::default());
        let margins = layout.filter(|_| self.x.is_time).map(|layout| Margins {
            left: layout.plot.area.x - within.x,
            right: within.right() - layout.plot.area.right(),
        });
        margins.unwrap_or_default()
    }

    pub(super) fn sample(&self, line: &Line) -> Sample {
        let is_unnamed_theory = |other: &Line| other.theory && other.label.is_empty();
        match line.join {
            Join::None => Sample::Marker,
            _ if line.theory && self.lines.iter().any(is_unnamed_theory) => Sample::Theory,
            _ => Sample::Line(line.dash),
        }
    }

    /// An entry for each named line and level.
    fn named_entries(&self) -> Vec<Key<'_>> {
        let lines = self.lines.iter().map(|line| Key {
            label: &line.label,
            tone: line.tone,
            sample: self.sample(line),
        });
        let levels = self.levels.iter().map(|(label, _)| label);
        let off_scale = self.off_scale.iter().map(|limit| &limit.words);
        let levels = levels.chain(off_scale).map(|label| Key {
            label,
            tone: Tone::Ink,
            sample: Sample::Line(Dash::Dashed),
        });
        let bars_before = self.bars_before.first().map(|_| Key {
            label: "Before",
            tone: Tone::Muted,
            sample: Sample::Before,
        });
        lines
            .chain(levels)
            .chain(bars_before)
            .filter(|key| !key.label.is_empty())
            .collect()
    }

    fn labels_width(&self, text: TextStyle) -> f32 {
        let lines = self
            .named_entries()
            .into_iter()
            .filter(|key| key.sample.is_line());
        lines.fold(0.0, |widest, key| widest.max(text.bold().width(key.label)))
    }
}

impl<'a> Layout<'a> {
    /// Lays out a chart; `None` if there is no room for a plot.
    pub fn new(chart: &'a Chart, within: Rect, sizes: Sizes, shared: Margins) -> Option<Self> {
        [Header::Whole, Header::WithoutKey, Header::Nothing]
            .into_iter()
            .find_map(|header| Self::with_header(chart, within, sizes, shared, header))
    }

    fn with_header(
        chart: &'a Chart,
        within: Rect,
        sizes: Sizes,
        shared: Margins,
        header: Header,
    ) -> Option<Self> {
        let text = text_style(sizes);
        let (x, x_ticks) = chart
            .x
            .scale(chart.x_extent(), within.width / (text.size * 5.0), false);
        let steps = within.height / text.line_height() / 2.0 - 1.0 - chart.lanes.len() as f32;
        let (y, mut y_ticks) = chart.y.scale(chart.y_extent(), steps.clamp(3.0, 7.0), true);
        y_ticks.retain(|_| chart.has_values());
        let mut layout = Self {
            within,
            header,
            plot: Plot { area: within, x, y },
            lanes: within,
            lane_height: 0.0,
            x_ticks,
            y_ticks,
            text,
            row: text.line_height(),
            heading: TextStyle {
                size: sizes.unit,
                tone: Tone::Ink,
                ..text.bold()
            },
            caption_at: Point::default(),
            key: Vec::new(),
            has_direct_labels: chart.labels_width(text) <= within.width * LABELS_SHARE,
            has_headroom: false,
        };
        layout.divide(chart, shared);
        let labels = chart
            .named_entries()
            .iter()
            .filter(|key| key.sample.is_line())
            .count();
        if labels as f32 * text.size > layout.plot.area.height + text.size * 0.7 {
            layout.has_direct_labels = false;
            layout.divide(chart, shared);
        }
        let is_high_enough = if chart.has_values() {
            layout.plot.area.height >= MIN_PLOT_ROWS * layout.row
        } else {
            layout.lanes.height >= text.size
        };
        (is_high_enough && layout.plot.area.width >= 3.0 * layout.row).then_some(layout)
    }

    /// The rectangle of a state in a lane. Even an instant is wide enough to see.
    pub fn state(&self, lane: usize, state: &Stretch) -> Rect {
        let (left, right) = (self.plot.x_of(state.from), self.plot.x_of(state.to));
        let top = self.lanes.y + lane as f32 * self.lane_height;
        let gap = ((self.lane_height - self.row) * 0.3).max(self.lane_height * 0.05);
        Rect::new(left, top, (right - left).max(1.5), self.lane_height).inset(0.0, gap)
    }

    /// Whether a state is long enough for its label.
    pub fn fits(&self, state: &Stretch) -> bool {
        self.text.width(&state.label) + 6.0 <= self.plot.x_of(state.to) - self.plot.x_of(state.from)
    }

    fn divide(&mut self, chart: &'a Chart, shared: Margins) {
        let within = self.within;
        let row = self.row;
        let required = self.margins(chart);
        let Margins { left, right } = if chart.x.is_time {
            required.and(shared)
        } else {
            required
        };
        self.plot.area = within.split_left(left).1.split_right(right).0;

        let mut keys = self.keys(chart);
        keys.retain(|_| self.header == Header::Whole);
        let content_bottom = self.place_lanes_key(chart, &mut keys);
        let mut top = match self.header {
            Header::Nothing => within.y,
            _ => self.place_heading(chart, keys),
        };
        // A time axis is named at the end of its ticks, and any other in a row of its own.
        let has_label_row = !chart.x.is_time && !chart.x.label.is_empty();
        let bottom = content_bottom - row * if has_label_row { 2.35 } else { 1.25 };
        let lanes = chart.lanes.len() as f32;
        let needed = if chart.has_values() {
            HEADROOM_PLOT_ROWS + lanes * LANE_ROWS
        } else {
            1.1 + lanes
        };
        // Reserve a row above the plot for labels. A tall time chart does so even before it has
        // any, so that its layout does not jump at the first fault.
        let wants_headroom = chart.x.is_time && bottom - top > 2.5 * needed * row
            || chart.shades.iter().any(|shade| !shade.label.is_empty())
            || chart.bars.iter().any(|bar| !bar.label.is_empty());
        self.has_headroom = wants_headroom && bottom - top >= needed * row;
        top += row * if self.has_headroom { 1.1 } else { 0.5 };

        let available_height = (bottom - top).max(0.0);
        self.lane_height = if chart.has_values() {
            LANE_ROWS * row
        } else if chart.layer.is_some() {
            (available_height / lanes).min(2.0 * MAX_LANE_ROWS * row)
        } else {
            (available_height / lanes).min(MAX_LANE_ROWS * row)
        };
        let lanes_height = lanes * self.lane_height;
        let (height, gap) = if chart.has_values() {
            if lanes > 0.0 {
                (available_height - lanes_height - 0.3 * row, 0.3 * row)
            } else {
                (available_height, 0.0)
            }
        } else {
            (0.0, 0.0)
        };
        let Rect { x, width, .. } = self.plot.area;
        self.plot.area = Rect::new(x, top, width, height);
        self.lanes = Rect::new(x, top + height + gap, width, lanes_height);
    }

    fn margins(&self, chart: &Chart) -> Margins {
        let text = self.text;
        let half = |tick: Option<&(f64, String)>| {
            tick.map_or(0.0, |tick| text.width(&tick.1).min(4.0 * text.size) / 2.0)
        };
        let (mut left, mut right) = (half(self.x_ticks.first()), half(self.x_ticks.last()));
        if chart.x.is_time {
            right += text.width(&chart.x.label);
        }
        for (_, tick) in &self.y_ticks {
            left = left.max(text.width(tick));
        }
        for lane in &chart.lanes {
            left = left.max(text.width(&lane.label));
            right = right.max(text.bold().width(&lane.value));
        }
        if self.has_direct_labels {
            right = right.max(chart.labels_width(text));
        }
        Margins {
            left: left.min(self.within.width * 0.4) + 0.5 * text.size,
            right: right.min(self.within.width * 0.35) + 0.8 * text.size,
        }
    }

    /// Moves the lanes' key to the bottom, next to the lanes, if they are beneath a plot and there
    /// is a row to spare. Returns the bottom edge of the rest of the chart.
    fn place_lanes_key(&mut self, chart: &Chart, keys: &mut Vec<Key<'a>>) -> f32 {
        let within = self.within;
        let row = self.row;
        let mut at = Point::new(self.plot.area.x, within.bottom() - 0.5 * row);
        self.key.clear();
        for key in keys.iter().filter(|key| key.sample == Sample::State) {
            self.key.push((*key, at));
            at.x += (SAMPLE + 0.7) * row + self.text.width(key.label);
        }
        let needed = 4.0 + HEADROOM_PLOT_ROWS + chart.lanes.len() as f32 * LANE_ROWS;
        let fits = at.x <= within.right() && within.height >= needed * row;
        if self.key.is_empty() || !fits || !chart.has_values() {
            self.key.clear();
            return within.bottom();
        }
        keys.retain(|key| key.sample != Sample::State);
        within.bottom() - 1.1 * row
    }

    /// Flows the heading, its unit and the key into rows, and returns where they end.
    fn place_heading(&mut self, chart: &Chart, keys: Vec<Key<'a>>) -> f32 {
        let within = self.within;
        let row = self.row;
        let text = self.text;
        let start = Point::new(within.x, within.y + self.heading.size * 0.55);
        let mut next = start;
        let mut allocate = |width: f32, gap: f32| {
            if next.x > within.x && next.x + width > within.right() {
                next = Point::new(within.x, next.y + row);
            }
            let at = next;
            next.x += if width > 0.0 { width + gap } else { 0.0 };
            at
        };
        allocate(self.heading.width(&chart.y.label), 0.5 * row);
        self.caption_at = allocate(text.width(&chart.y.caption(self.plot.y)), row);
        for key in keys {
            self.key.push((
                key,
                allocate(SAMPLE * row + text.width(key.label), 0.7 * row),
            ));
        }
        if next == start {
            within.y
        } else {
            next.y + 0.55 * row
        }
    }

    /// The key's entries: everything that cannot be labelled where it is drawn.
    fn keys(&self, chart: &'a Chart) -> Vec<Key<'a>> {
        let mut keys = chart.named_entries();
        keys.retain(|key| !key.sample.is_line() || !self.has_direct_labels);
        let states = chart.lanes.iter().flat_map(|lane| &lane.states);
        let states: Vec<&Stretch> = states
            .filter(|state| !state.label.is_empty() && state.is_within(self.plot.x.range))
            .collect();
        let are_lanes_thin = (chart.lanes.len() + 4) as f32 * self.text.size > self.within.height;
        let labelled = states
            .iter()
            .filter(|state| !are_lanes_thin && self.fits(state));
        let mut explained: Vec<Tone> = labelled.map(|state| state.tone).collect();
        for state in &states {
            if explained.contains(&state.tone) {
                continue;
            }
            explained.push(state.tone);
            // A colour that stands for several labels cannot be explained by one of them.
            let is_unambiguous = states
                .iter()
                .all(|other| other.tone != state.tone || other.label == state.label);
            let is_listed = |key: &Key| key.sample == Sample::State && key.label == state.label;
            if is_unambiguous && !keys.iter().any(is_listed) {
                keys.push(Key {
                    label: &state.label,
                    tone: state.tone,
                    sample: Sample::State,
                });
            }
        }
        keys
    }
}
