//! A board: a panel on the stage that holds a table, a grid or a timeline.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::chart::Chart;
use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;

use super::sheet::Sheet;
use crate::hosted::widgets::Fields;
use crate::hosted::{Hosted, timeline};

/// Lengths in units of the font size: the room around a board's contents, across and down.
const PADDING: (f32, f32) = (0.5, 0.35);
/// Lengths in units: the height of a timeline's heading and axis, the minimum and preferred heights
/// of a lane, and the minimum and preferred widths of the timeline.
const TIMELINE_FRAME_HEIGHT: f32 = 3.3;
const LANE_HEIGHTS: (f32, f32) = (1.5, 4.6);
const TIMELINE_WIDTH: (f32, f32) = (18.0, 30.0);

#[derive(Clone)]
pub enum Board {
    Sheet(Sheet),
    /// A timeline, and the number of its lanes.
    Timeline(Box<Chart>, usize),
}

impl Board {
    pub fn read(run: &Scene<Hosted>, fields: Fields) -> Option<Self> {
        let now = run.now().as_secs_f64();
        Some(match fields.text(0) {
            "table" => Self::Sheet(Sheet::table(fields, now)),
            "grid" => Self::Sheet(Sheet::grid(fields, now)),
            "timeline" => {
                let chart = run.mark_faults(timeline::chart(run, fields));
                Self::Timeline(Box::new(chart), fields.list(1).count())
            }
            _ => return None,
        })
    }

    /// A copy with only the parts that the lesson has revealed.
    pub fn revealed(&self, pen: &Pen) -> Option<Self> {
        match self {
            Self::Sheet(sheet) => sheet.revealed(pen).map(Self::Sheet),
            Self::Timeline(chart, _) => pen.shows(chart.title()).then(|| self.clone()),
        }
    }

    pub fn parts(&self) -> Vec<&str> {
        match self {
            Self::Sheet(sheet) => sheet.parts(),
            Self::Timeline(chart, _) => vec![chart.title()],
        }
    }

    /// Its minimum and preferred widths.
    pub fn widths(&self, pen: &Pen) -> (f32, f32) {
        let (minimum, preferred) = match self {
            Self::Sheet(sheet) => sheet.widths(pen),
            Self::Timeline(chart, _) => {
                let title = pen.body(Tone::Ink).bold().width(chart.title());
                (
                    title.max(TIMELINE_WIDTH.0 * pen.unit),
                    title.max(TIMELINE_WIDTH.1 * pen.unit),
                )
            }
        };
        let padding = 2.0 * PADDING.0 * pen.unit;
        (minimum + padding, preferred + padding)
    }

    pub fn heights(&self, pen: &Pen) -> (f32, f32) {
        let (minimum, preferred) = match self {
            Self::Sheet(sheet) => sheet.heights(pen),
            Self::Timeline(_, lanes) => {
                let height = |lane: f32| (TIMELINE_FRAME_HEIGHT + lane * *lanes as f32) * pen.unit;
                (height(LANE_HEIGHTS.0), height(LANE_HEIGHTS.1))
            }
        };
        let padding = 2.0 * PADDING.1 * pen.unit;
        (minimum + padding, preferred + padding + pen.unit * 0.6)
    }

    pub fn paint(&self, rect: Rect, pen: &mut Pen) {
        pen.panel(rect);
        pen.reserve(rect);
        let spare = (rect.height - self.heights(pen).0).min(rect.width - self.widths(pen).0);
        let extra = (spare * 0.08).clamp(0.0, pen.unit * 0.4);
        let inner = rect.inset(PADDING.0 * pen.unit + extra, PADDING.1 * pen.unit + extra);
        match self {
            Self::Sheet(sheet) => sheet.paint(inner, pen),
            Self::Timeline(chart, _) => pen.chart(Chart::clone(chart), inner),
        }
    }

    pub fn describe(&self) -> Vec<String> {
        match self {
            Self::Sheet(sheet) => sheet.describe(),
            Self::Timeline(chart, _) => chart.describe(),
        }
    }
}
