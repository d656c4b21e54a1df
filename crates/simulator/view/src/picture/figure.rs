//! A figure: one number in large type, such as "74.6%". Its caption goes beside it, or beneath it
//! if that lets the number be much larger.

use super::Text;
use super::letters::Letters;
use super::sizes::Sizes;
use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Weight};
use crate::measure;
use crate::panel::Tone;

/// The figure's maximum and minimum font size, as multiples of the picture's.
const MAX_FONT_SIZE: f32 = 2.6;
const MIN_FONT_SIZE: f32 = 2.0;
/// The figure's height, and the part of it above the baseline, as fractions of its font size.
/// Digits have no descenders.
const HEIGHT: f32 = 0.86;
const ASCENT: f32 = 0.8;
/// The caption's font size as a fraction of the figure's.
const CAPTION_RATIO: f32 = 0.22;
/// The gap between the figure and a caption beside it.
const GAP: f32 = 0.28;
/// The caption stays beside the figure unless that shrinks the figure below this fraction of the
/// size that it could have with the caption beneath.
const BESIDE_RATIO_MIN: f32 = 0.72;

/// A figure's layout within an area.
pub struct Fitted {
    pub size: f32,
    /// Whether the caption is beside the figure rather than beneath it.
    beside: bool,
    caption_height: f32,
}

/// A figure and its caption.
pub struct Figure<'a> {
    pub value: &'a Text,
    pub words: &'a Text,
    pub sizes: &'a Sizes,
    /// The maximum font size.
    pub largest: f32,
}

impl<'a> Figure<'a> {
    /// The caption's text settings. It grows with the figure.
    fn letters(&self, size: f32) -> Letters<'a> {
        let ordinary = (size * CAPTION_RATIO).max(self.sizes.unit);
        Letters {
            sizes: self.sizes,
            ordinary,
        }
    }

    fn value(&self) -> &'a str {
        self.value.runs.first().map_or("", |run| &run.words)
    }

    /// The figure's width at font size 1.
    fn em(&self) -> f32 {
        measure::width(self.value(), 1.0, Weight::Strong, Family::Figure).max(0.1)
    }

    fn width_beside(&self, size: f32) -> f32 {
        if self.words.is_empty() {
            self.em() * size
        } else {
            (self.em() + GAP) * size + self.letters(size).widths(self.words).1
        }
    }

    /// The largest font size at which the caption fits beside the figure.
    fn largest_beside(&self, width: f32) -> f32 {
        if self.words.is_empty() {
            return width / self.em();
        }
        // The caption has a fixed size beside a small figure, and a proportional one beside a large
        // figure.
        let letters = self.letters(0.0);
        let words = letters.widths(self.words).1;
        let small = (width - words) / (self.em() + GAP);
        if small * CAPTION_RATIO > letters.ordinary {
            width / (self.em() + GAP + CAPTION_RATIO * words / letters.ordinary)
        } else {
            small.max(1.0)
        }
    }

    /// The minimum and preferred widths.
    pub fn widths(&self) -> (f32, f32) {
        let unit = self.sizes.unit;
        let minimum = self.em() * MIN_FONT_SIZE * unit;
        let word = self.letters(0.0).widths(self.words).0;
        (minimum.max(word), self.width_beside(MAX_FONT_SIZE * unit))
    }

    /// The minimum and preferred heights at this width.
    pub fn heights(&self, width: f32) -> (f32, f32) {
        let best = self.fit(width, f32::INFINITY);
        let minimum = MIN_FONT_SIZE * self.sizes.unit;
        let minimum = if self.width_beside(minimum) <= width {
            let caption_width = width - (self.em() + GAP) * minimum;
            let words = self.letters(minimum).height(self.words, caption_width);
            words.max(HEIGHT * minimum)
        } else {
            HEIGHT * minimum + self.letters(minimum).height(self.words, width)
        };
        let preferred = if best.beside {
            HEIGHT * best.size
        } else {
            HEIGHT * best.size + best.caption_height
        };
        (minimum, preferred.max(minimum))
    }

    /// The largest layout that fits an area.
    pub fn fit(&self, width: f32, height: f32) -> Fitted {
        let largest = (MAX_FONT_SIZE * self.sizes.unit)
            .min(self.largest)
            .min(width / self.em());
        let beside = largest.min(height / HEIGHT).min(self.largest_beside(width));
        let caption_height = self.letters(largest).height(self.words, width);
        // Keep the figure larger than its caption, however little room there is.
        let beneath = largest.min((height - caption_height) / HEIGHT);
        let beneath = beneath.max(1.6 * self.sizes.unit);
        if self.words.is_empty() || beside >= beneath * BESIDE_RATIO_MIN {
            return Fitted {
                size: beside,
                beside: true,
                caption_height: 0.0,
            };
        }
        Fitted {
            size: beneath,
            beside: false,
            caption_height,
        }
    }

    /// Paints the figure at the upper left of a rectangle.
    pub fn paint(&self, list: &mut DisplayList, rect: Rect, on: Option<Tone>) {
        let fitted = self.fit(rect.width, rect.height);
        let size = fitted.size;
        let base = rect.y + size * ASCENT;
        let is_marked = self.value.runs.first().is_some_and(|run| run.marked);
        if is_marked {
            let mark = Rect::new(
                rect.x - size * 0.04,
                base - size * 0.76,
                (self.em() + 0.08) * size,
                size * 0.84,
            );
            list.rect(mark, 2.0, Some(Tone::Mark.into()), None);
        }
        let content = list.add_str(self.value());
        let text = crate::display::Text {
            content,
            at: Point::new(rect.x, base),
            anchor: Anchor::Start,
            size,
            weight: Weight::Strong,
            family: Family::Figure,
            halo: false,
            on: if is_marked { Some(Tone::Mark) } else { on },
        };
        let tone = self.value.runs.first().map_or(Tone::Ink, |run| run.tone);
        list.text_span(text, Paint::from(tone));
        let letters = self.letters(size);
        let below = rect.y + size * HEIGHT;
        let place = if fitted.beside {
            let x = rect.x + (self.em() + GAP) * size;
            let width = rect.right() - x;
            // Align the caption's last line approximately with the figure's baseline.
            let height = letters.height(self.words, width);
            let bottom = base + letters.ordinary * 0.32;
            Rect::new(x, (bottom - height).max(rect.y), width, height)
        } else {
            Rect::new(rect.x, below, rect.width, rect.bottom() - below)
        };
        let align = (super::Align::Start, super::Align::Start);
        letters.paint(list, self.words, place, align, on);
    }
}
