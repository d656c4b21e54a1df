//! What is drawn around and behind a block.

use serde::{Deserialize, Serialize};

use super::sizes::Sizes;
use crate::display::{Dash, DisplayList, Paint, Point, Rect, Stroke};
use crate::panel::Tone;

/// What is drawn around and behind a block; by default nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// How it runs around the block.
    pub shape: FrameShape,
    /// Its line, if it has one.
    pub outline: Option<(Tone, Line)>,
    /// The ground within it.
    pub fill: Fill,
    /// It is full of this colour to this part of its height, from 0 to 1.
    pub level: Option<(f32, Tone)>,
}

/// How a [`Frame`] runs around its block.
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

/// A kind of line.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Line {
    /// What is there.
    #[default]
    Thin,
    /// What matters.
    Thick,
    /// What may not last.
    Dashed,
    /// What is missing.
    Dotted,
}

/// The ground within a [`Frame`].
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

/// How much a soft ground has of the grey of quiet text.
const SOFT: f32 = 0.08;

impl Line {
    /// As a stroke.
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

    /// Adds it to a list.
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
            // The words know how wide the gap is.
            FrameShape::Bracket => return,
        }
        // A line is drawn within the frame's edge, so that nothing leaves it.
        let half = outline.map_or(0.0, |stroke| stroke.width / 2.0);
        let rect = rect.inset(half, half);
        let least = rect.width.min(rect.height) / 2.0;
        let radius = match self.shape {
            FrameShape::Round => least,
            _ => (unit * 0.45).min(least * 0.4),
        };
        match self.fill {
            Fill::None => {}
            Fill::Soft => {
                let paint = Paint::new(Tone::Muted, SOFT);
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
        // Where the line meets the top edge, were that long enough; it falls to the left.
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
