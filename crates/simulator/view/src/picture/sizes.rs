//! A picture's font sizes.

use super::TextSize;
use crate::display::Size;

/// The minimum font size, in pixels at scale 1.
const MIN_FONT_SIZE: f32 = 13.0;

/// Lengths in pixels for a picture of a size.
#[derive(Clone, Copy, Debug)]
pub struct Sizes {
    /// The ordinary font size. All other lengths are multiples of it.
    pub unit: f32,
    /// The minimum font size.
    pub smallest: f32,
    /// Whether the picture is as narrow as on a phone.
    narrow: bool,
}

impl Sizes {
    /// The sizes for a canvas. Ordinary text is 13.5 pixels on a phone, 16 on a laptop, and 19
    /// where a picture fills a screen of 1080 lines.
    pub fn at(size: Size) -> Self {
        let scale = size.scale.clamp(0.5, 4.0);
        let side = size.width.min(size.height * 1.7);
        let growth = (side - 360.0).clamp(0.0, 600.0) * 0.0042 + (side - 1_050.0).max(0.0) * 0.006;
        Self {
            unit: (13.5 + growth).min(36.0) * scale,
            smallest: MIN_FONT_SIZE * scale,
            narrow: size.width < 45.0 * 13.5 * scale,
        }
    }

    /// The font size in pixels for a [`TextSize`], given the ordinary size.
    pub fn of(&self, size: TextSize, ordinary: f32) -> f32 {
        match size {
            TextSize::Small => (ordinary * 0.92).max(self.smallest),
            TextSize::Body => ordinary,
            TextSize::Large => ordinary * 1.25,
            TextSize::Huge => ordinary * 1.8,
            TextSize::Headline => ordinary * if self.narrow { 1.7 } else { 2.05 },
        }
    }
}
