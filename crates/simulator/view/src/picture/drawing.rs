//! A system's own shapes, scaled to fit their area.

use serde::{Deserialize, Serialize};

use super::block::{Block, drawing, row};
use super::sizes::Sizes;
use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Text, Weight};
use crate::panel::Tone;

/// Shapes that were drawn once on a canvas of their own size.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Drawing {
    /// The canvas's width in pixels, for a font size of 16 pixels.
    pub width: f32,
    /// The canvas's height in pixels, for a font size of 16 pixels.
    pub height: f32,
    /// The shapes, with coordinates from 0 to the width and the height.
    pub shapes: DisplayList,
}

/// The font size that a drawing is designed for.
const FONT_SIZE: f32 = 16.0;
/// The smallest scale to which a drawing may shrink.
const SCALE_MIN: f32 = 0.55;

impl Drawing {
    /// The minimum and preferred widths.
    pub(super) fn widths(&self, sizes: &Sizes) -> (f32, f32) {
        let preferred = self.width * sizes.unit / FONT_SIZE;
        (preferred * SCALE_MIN, preferred)
    }

    /// The minimum and preferred heights at this width.
    pub(super) fn heights(&self, width: f32, sizes: &Sizes) -> (f32, f32) {
        let scale = (width / self.width.max(1.0)).min(sizes.unit / FONT_SIZE);
        let min_scale = scale.min(SCALE_MIN * sizes.unit / FONT_SIZE);
        (self.height * min_scale, self.height * scale)
    }

    /// Paints the drawing centred in a rectangle, as large as fits.
    pub(super) fn paint(&self, list: &mut DisplayList, rect: Rect, sizes: &Sizes) {
        let (width, height) = (self.width.max(1.0), self.height.max(1.0));
        let scale = (rect.width / width).min(rect.height / height);
        let corner = rect
            .center()
            .moved(-width * scale / 2.0, -height * scale / 2.0);
        // Text that would be too small to read is omitted.
        list.add_list(&self.shapes, corner, scale, sizes.smallest);
    }
}

/// An empty block with a minimum width and height, as multiples of the font size.
pub fn strut(width: f32, height: f32) -> Block {
    let [width, height] = [width, height].map(|length| (length * FONT_SIZE / SCALE_MIN).max(1.0));
    drawing(width, height, |_| {})
}

/// Gives a block a minimum height, as a multiple of the font size. With less room than that, an
/// enclosing `either` uses its next alternative.
pub fn with_least_height(block: Block, height: f32) -> Block {
    row([block.wide(1.0).high(1.0), strut(0.0, height)]).gap(0.0)
}

/// Adds a word to a drawing, centred on a point. It is bold unless its tone is `Muted`.
pub fn word(list: &mut DisplayList, words: &str, middle: Point, size: f32, tone: Tone) {
    let content = list.add_str(words);
    let text = Text {
        content,
        at: middle.moved(0.0, size * 0.35),
        anchor: Anchor::Middle,
        size,
        weight: match tone {
            Tone::Muted => Weight::Regular,
            _ => Weight::Strong,
        },
        family: Family::Sans,
        halo: false,
        on: None,
    };
    list.text_span(text, Paint::from(tone));
}
