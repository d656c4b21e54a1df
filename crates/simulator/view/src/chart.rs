//! Charts, for the stage, the Charts tab, sweeps and articles alike.
//!
//! A [`Chart`] is plain data. The plotters crate draws it into a [`DisplayList`], so that like any
//! other picture it can be shown on a canvas or as SVG, in any theme. Lines are labelled where they
//! end, and the vertical axis is named above the plot, so that no text is rotated. The ticks and
//! labels are our own, because plotters has no direct labels, and its ticks use the platform's
//! `powf`.
//!
//! ```
//! use faultline_view::Tone;
//! use faultline_view::chart::{Axis, Chart, Line, Stretch};
//!
//! let served = vec![(0.0, 240.0), (5.0, 200.0), (10.0, 0.0)];
//! let chart = Chart::new(Axis::time(0.0, 10.0), Axis::new("Requests", "per second"))
//!     .line(Line::new("Successful", Tone::Series(0), served).area())
//!     .level("Capacity", 300.0)
//!     .shade(Stretch::new(4.0, 6.0, "Server 3 down", Tone::Bad));
//! assert!(chart.describe().contains(&"Server 3 down from 4 s to 6 s.".to_owned()));
//! // As a block of a system's results:
//! let block = faultline_view::picture::chart(chart);
//! ```

mod axis;
mod backend;
mod comparison;
mod labels;
mod layer;
mod layout;
mod paint;
mod panels;
mod parts;
mod visibility;
mod words;

pub use axis::{Axis, number};
pub use layer::Layer;
pub(crate) use layout::Margins;
pub use layout::Plot;
pub use parts::{Bar, Line, Stretch};

use crate::display::{DisplayList, Point, Rect, Size};
use crate::mechanism::{Focus, Pen};
use crate::panel::Tone;
use crate::picture::Sizes;
use crate::svg::{self, Description};
use crate::theme::Theme;
use parts::{Lane, Note, OffScale};

/// A limit is drawn only up to this multiple of the highest data value. Scaling the axis to a
/// higher one would flatten the data.
const LIMIT_RATIO_MAX: f64 = 10.0;

/// Lines, bars and lanes over one horizontal axis.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    x: Axis,
    y: Axis,
    lines: Vec<Line>,
    bars: Vec<Bar>,
    /// The bars of an earlier run, drawn in grey beside this run's.
    bars_before: Vec<Bar>,
    lanes: Vec<Lane>,
    layer: Option<layer::SharedLayer>,
    levels: Vec<(String, f64)>,
    /// Limits above the vertical axis, which are named at its top but not drawn.
    off_scale: Vec<OffScale>,
    /// Shaded intervals of the horizontal axis. An interval of zero length is drawn as a vertical
    /// line.
    shades: Vec<Stretch>,
    notes: Vec<Note>,
    cursor: Option<f64>,
    /// The cursor's time on a chart of a whole run. Everything after it is faded.
    present: Option<f64>,
    placeholder: String,
    highlighted: Vec<String>,
}

impl Chart {
    /// An empty chart. The label and unit of `y` are its heading.
    #[must_use]
    pub fn new(x: Axis, y: Axis) -> Self {
        Self {
            x,
            y,
            ..Self::default()
        }
    }

    /// Adds a line, over those added before.
    #[must_use]
    pub fn line(mut self, line: Line) -> Self {
        self.lines.push(line);
        self
    }

    /// Adds upright bars. [`Axis::categories`] names them.
    #[must_use]
    pub fn bars(mut self, bars: impl IntoIterator<Item = Bar>) -> Self {
        self.bars.extend(bars);
        self
    }

    /// Adds a labelled strip of states beneath the plot. A chart of lanes alone is a Gantt chart.
    /// A state whose label never fits its stretch is explained in a key.
    #[must_use]
    pub fn lane(mut self, label: &str, states: Vec<Stretch>) -> Self {
        self.lanes.push(Lane {
            label: label.into(),
            states,
            ..Lane::default()
        });
        self
    }

    /// Adds a horizontal bar with its value in words at the end, for categories with long names.
    #[must_use]
    pub fn row(mut self, label: &str, tone: Tone, value: f64, text: &str) -> Self {
        self.lanes.push(Lane {
            label: label.into(),
            states: vec![Stretch::new(0.0, value.max(0.0), "", tone)],
            value: text.into(),
            ..Lane::default()
        });
        self
    }

    /// Adds a dashed horizontal line: a limit, a capacity or a goal.
    #[must_use]
    pub fn level(mut self, label: &str, value: f64) -> Self {
        if value.is_finite() {
            self.levels.push((label.into(), value));
        }
        self
    }

    /// Adds a [level](Self::level) whose value comes from a setting, and so may be far above the
    /// data added so far. In that case no line is drawn, and the limit appears at the top of the
    /// plot as its label, its value and an arrow.
    #[must_use]
    pub fn limit(mut self, label: &str, value: f64) -> Self {
        let highest = self.y_extent().high;
        if highest <= 0.0 || !value.is_finite() || value <= highest * LIMIT_RATIO_MAX {
            return self.level(label, value);
        }
        self.off_scale.push(OffScale {
            words: format!("{label} {} ↑", self.y.text(value)),
            level: (label.into(), value),
        });
        self
    }

    /// Shades a stretch of the horizontal axis, such as an outage. Where labels would collide, the
    /// one added last is shown.
    #[must_use]
    pub fn shade(mut self, stretch: Stretch) -> Self {
        self.shades.push(stretch);
        self
    }

    /// Marks a place on the horizontal axis with a vertical line.
    #[must_use]
    pub fn mark(self, at: f64, label: &str) -> Self {
        self.shade(Stretch::new(at, at, label, Tone::Muted))
    }

    /// Removes the labels of the shades and marks added so far. Use it when a chart above this one
    /// already shows them.
    #[must_use]
    pub fn unlabelled_shades(mut self) -> Self {
        self.shades.iter_mut().for_each(|shade| shade.label.clear());
        self
    }

    /// Emphasises a point, and writes a few words beside it if there is room.
    #[must_use]
    pub fn note(mut self, at: (f64, f64), text: &str, tone: Tone) -> Self {
        let text = text.into();
        self.notes.push(Note {
            at,
            words: text,
            tone,
        });
        self
    }

    /// Highlights the value of the horizontal axis that the reader has selected.
    #[must_use]
    pub fn cursor(mut self, at: f64) -> Self {
        self.cursor = Some(at);
        self
    }

    /// The text that the plot shows until it has data, such as "No request has finished yet".
    #[must_use]
    pub fn placeholder(mut self, text: &str) -> Self {
        self.placeholder = text.into();
        self
    }

    /// Its lines, in the order in which they were added.
    #[must_use]
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// Its heading, without the unit.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.y.label
    }

    /// Clears the list and paints the chart over a whole canvas; `None` if there is no room.
    pub fn paint(&self, size: Size, list: &mut DisplayList) -> Option<Plot> {
        list.clear();
        let canvas = Rect::new(0.0, 0.0, size.width, size.height).inset(2.0, 2.0);
        self.paint_within(list, canvas, Sizes::at(size), Margins::default())
    }

    /// The chart as a stand-alone SVG, with its text alternative.
    #[must_use]
    pub fn svg(&self, size: Size, theme: &Theme) -> String {
        let mut list = DisplayList::new();
        self.paint(size, &mut list);
        let accessible_text = Description {
            title: self.title(),
            description: &self.describe().join(" "),
        };
        svg::write(&list, size, theme, accessible_text)
    }

    /// The measured point nearest to a place on the canvas: the index of its line, its own index,
    /// and its distance in pixels.
    #[must_use]
    pub fn nearest(&self, plot: &Plot, place: Point) -> Option<(usize, usize, f32)> {
        let measured = self
            .lines
            .iter()
            .enumerate()
            .filter(|(_, series)| !series.theory);
        let points = measured.flat_map(|(line, series)| {
            let points = series.points.iter().enumerate();
            points
                .filter(|(_, point)| point.1.is_finite())
                .map(move |(index, point)| (line, index, plot.place(*point).distance(place)))
        });
        points.min_by(|a, b| a.2.total_cmp(&b.2))
    }

    pub(crate) fn paint_within(
        &self,
        list: &mut DisplayList,
        within: Rect,
        sizes: Sizes,
        margins: Margins,
    ) -> Option<Plot> {
        let Some(layout) = layout::Layout::new(self, within, sizes, margins) else {
            list.omit(self.title());
            return None;
        };
        if layout.header != layout::Header::Whole {
            list.omit(&format!("the heading or key of {}", self.title()));
        }
        list.has_graphic = true;
        paint::shapes(self, &layout, list);
        visibility::check(self, &layout, &sizes, list);
        let focus = Focus {
            marks: self.highlighted.clone(),
            ..Focus::default()
        };
        labels::write(self, &layout, Pen::sized(list, within, sizes, &focus));
        Some(layout.plot)
    }

    /// Whether one of its labels is exactly these words.
    #[must_use]
    pub fn says(&self, text: &str) -> bool {
        let is_match = |label: &String| label.eq_ignore_ascii_case(text);
        let in_lane = |lane: &Lane| {
            is_match(&lane.label)
                || is_match(&lane.value)
                || lane.states.iter().any(|state| is_match(&state.label))
        };
        is_match(&self.y.label)
            || self.lines.iter().any(|line| is_match(&line.label))
            || self.bars.iter().any(|bar| is_match(&bar.label))
            || self.all_levels().any(|(label, _)| is_match(label))
            || self.shades.iter().any(|shade| is_match(&shade.label))
            || self.notes.iter().any(|note| is_match(&note.words))
            || self.lanes.iter().any(in_lane)
            || self.layer.iter().any(|layer| layer.0.says(text))
    }

    /// Highlights the labels that are exactly these words.
    pub fn highlight(&mut self, text: &str) {
        self.highlighted.push(text.into());
    }

    /// Widens the axes to cover another chart of the same quantity, so that the two can be
    /// compared.
    pub(crate) fn share_scale(&mut self, other: &Self) {
        if self.is_comparable(other) {
            self.x.range = self.x.range.and(other.x_extent());
            self.widen_to(other);
        }
    }

    /// Widens the vertical axis to another chart's, which may bring limits back onto the scale.
    pub(crate) fn widen_to(&mut self, other: &Self) {
        self.y.range = self.y.range.and(other.y_extent());
        // The axis may double when it is rounded up. Draw any limit within that reach as a line, so
        // that an upward arrow never marks a limit that is actually on the scale.
        let reach = self.y_extent().high * 2.0;
        let near = self
            .off_scale
            .extract_if(.., |limit| limit.level.1 <= reach);
        self.levels.extend(near.map(|limit| limit.level));
    }

    fn all_levels(&self) -> impl Iterator<Item = &(String, f64)> {
        let off_scale = self.off_scale.iter().map(|limit| &limit.level);
        self.levels.iter().chain(off_scale)
    }

    /// Whether it has a vertical scale, unlike a chart of lanes alone.
    fn has_values(&self) -> bool {
        self.lanes.is_empty() || !self.lines.is_empty() || !self.bars.is_empty()
    }

    fn is_empty(&self) -> bool {
        let has_data = |line: &Line| !line.theory && line.points.iter().any(|at| at.1.is_finite());
        !self.lines.iter().any(has_data)
            && self.bars.is_empty()
            && (self.has_values() || self.lanes.iter().all(|lane| lane.states.is_empty()))
    }
}
