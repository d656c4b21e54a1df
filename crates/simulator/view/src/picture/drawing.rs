//! Shapes of a system's own, fitted to their place.

use serde::{Deserialize, Serialize};

use super::block::{Block, drawing, row};
use super::sizes::Sizes;
use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Text, Weight};
use crate::panel::Tone;

/// Shapes that were drawn once on a canvas of their own size.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Drawing {
    /// In pixels for type of 16 pixels.
    pub width: f32,
    /// In pixels for type of 16 pixels.
    pub height: f32,
    /// The shapes, with coordinates from 0 to these.
    pub shapes: DisplayList,
}

/// The type's size for which a drawing is made.
const TYPE: f32 = 16.0;
/// A drawing may be shrunk to this.
const SMALLEST: f32 = 0.55;

impl Drawing {
    /// The width that it has at least, and the one that it likes.
    pub(super) fn widths(&self, sizes: &Sizes) -> (f32, f32) {
        let likes = self.width * sizes.unit / TYPE;
        (likes * SMALLEST, likes)
    }

    /// The height that it has at least, and the one that it likes in this width.
    pub(super) fn heights(&self, width: f32, sizes: &Sizes) -> (f32, f32) {
        let scale = (width / self.width.max(1.0)).min(sizes.unit / TYPE);
        let least = scale.min(SMALLEST * sizes.unit / TYPE);
        (self.height * least, self.height * scale)
    }

    /// Adds it in the middle of a rectangle, as large as that allows.
    pub(super) fn paint(&self, list: &mut DisplayList, rect: Rect, sizes: &Sizes) {
        let (width, height) = (self.width.max(1.0), self.height.max(1.0));
        let scale = (rect.width / width).min(rect.height / height);
        let corner = rect
            .center()
            .moved(-width * scale / 2.0, -height * scale / 2.0);
        // Words that would be too small to read say nothing.
        list.add_list(&self.shapes, corner, scale, sizes.smallest);
    }
}

/// An empty block with a least width and height, in multiples of the type's size.
#[doc(hidden)]
pub fn strut(width: f32, height: f32) -> Block {
    let [width, height] = [width, height].map(|length| (length * TYPE / SMALLEST).max(1.0));
    drawing(width, height, |_| {})
}

/// A block that gives way to the next of an `either` below this multiple of the type's size.
#[doc(hidden)]
pub fn with_least_height(block: Block, height: f32) -> Block {
    row([block.wide(1.0).high(1.0), strut(0.0, height)]).gap(0.0)
}

/// Adds a word to a drawing, with its middle at a point; in ink it is bold.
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
