//! A block's outline and background.

use serde::{Deserialize, Serialize};

use super::sizes::Sizes;
use crate::display::{Dash, DisplayList, Paint, Point, Rect, Stroke};
use crate::panel::Tone;

/// A block's outline and background; by default it has neither.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// The frame's shape.
    pub shape: FrameShape,
    /// Its outline, if it has one.
    pub outline: Option<(Tone, Line)>,
    /// Its background.
    pub fill: Fill,
    /// A fill of this colour up to this fraction of its height, from 0 to 1.
    pub level: Option<(f32, Tone)>,
}

/// The shape of a [`Frame`].
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FrameShape {
    /// A box.
    #[default]
    Box,
    /// A circle, or a box with round ends.
    Round,
    /// A line beneath.
    Underline,
    /// A line above with its ends bent down, which the words interrupt.
    Bracket,
}

/// A line style.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Line {
    /// A thin line, which is the default.
    #[default]
    Thin,
    /// A thick line, for emphasis.
    Thick,
    /// A dashed line, for something provisional.
    Dashed,
    /// A dotted line, for something missing.
    Dotted,
}

/// The background of a [`Frame`].
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fill {
    /// None.
    #[default]
    None,
    /// Light grey.
    Soft,
    /// A colour.
    Solid(Tone),
    /// Slanting lines of a colour.
    Hatched(Tone),
}

/// The opacity of the muted grey in a soft background.
const SOFT_OPACITY: f32 = 0.08;

impl Line {
    /// The stroke for this style, in a tone and at a font size.
    pub fn stroke(self, tone: Tone, unit: f32) -> Stroke {
        let (width, dash) = match self {
            Self::Thin => (0.1, Dash::Solid),
            Self::Thick => (0.36, Dash::Solid),
            Self::Dashed => (0.13, Dash::Dashed),
            Self::Dotted => (0.2, Dash::Dotted),
        };
        Stroke::new(tone, (unit * width).max(1.0)).dashed(dash)
    }
}

impl Frame {
    /// Whether anything is drawn.
    pub fn is_seen(&self) -> bool {
        *self != Self::default()
    }

    /// Whether it encloses its block.
    pub fn encloses(&self) -> bool {
        self.is_seen() && matches!(self.shape, FrameShape::Box | FrameShape::Round)
    }

    /// Paints the frame in a rectangle.
    pub fn paint(&self, list: &mut DisplayList, rect: Rect, sizes: &Sizes) {
        let unit = sizes.unit;
        let outline = self.outline.map(|(tone, line)| line.stroke(tone, unit));
        match self.shape {
            FrameShape::Box | FrameShape::Round => {}
            FrameShape::Underline => {
                let Some(stroke) = outline else { return };
                let y = rect.bottom() - stroke.width / 2.0;
                let ends = (Point::new(rect.x, y), Point::new(rect.right(), y));
                list.segments([ends], stroke);
                return;
            }
            // A bracket is painted with its text, whose width decides the gap.
            FrameShape::Bracket => return,
        }
        // Inset the outline so that it stays within the rectangle.
        let half = outline.map_or(0.0, |stroke| stroke.width / 2.0);
        let rect = rect.inset(half, half);
        let max_radius = rect.width.min(rect.height) / 2.0;
        let radius = match self.shape {
            FrameShape::Round => max_radius,
            _ => (unit * 0.45).min(max_radius * 0.4),
        };
        match self.fill {
            Fill::None => {}
            Fill::Soft => {
                let paint = Paint::new(Tone::Muted, SOFT_OPACITY);
                list.rect(rect, radius, Some(paint), None);
            }
            Fill::Solid(tone) => list.rect(rect, radius, Some(tone.area().into()), None),
            Fill::Hatched(tone) => hatch(list, rect, tone, unit),
        }
        if let Some((part, tone)) = self.level {
            let height = rect.height * part.clamp(0.0, 1.0);
            let full = Rect::new(rect.x, rect.bottom() - height, rect.width, height);
            let radius = radius.min(height / 2.0);
            list.rect(full, radius, Some(tone.area().into()), None);
        }
        if outline.is_some() {
            list.rect(rect, radius, None, outline);
        }
    }
}

/// Slanting lines over a rectangle.
fn hatch(list: &mut DisplayList, rect: Rect, tone: Tone, unit: f32) {
    let step = (unit * 0.8).max(4.0);
    let count = ((rect.width + rect.height) / step) as u32;
    let lines = (1..=count.min(2_000)).map(|index| {
        // The offset at which the line meets the top edge or its extension. The line slopes down to
        // the left.
        let at = index as f32 * step;
        let right = (at - rect.width).max(0.0);
        let left = at.min(rect.height);
        (
            Point::new(rect.x + at - right, rect.y + right),
            Point::new(rect.x + at - left, rect.y + left),
        )
    });
    let stroke = Stroke::new(tone, (unit * 0.16).max(1.0)).faded(0.3);
    list.segments(lines, stroke);
}
