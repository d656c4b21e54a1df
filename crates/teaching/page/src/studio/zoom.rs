//! How large the picture is drawn, and where the buttons for that go.

use faultline_view::display::{Rect, Size};

/// The picture's sizes, as multiples of the smallest at which it is legible.
const ZOOM_FACTORS: [f32; 9] = [0.25, 0.35, 0.5, 0.65, 0.8, 1.0, 1.25, 1.5, 2.0];
/// The space that the zoom buttons take in a corner, with their margin.
const BUTTONS_SIZE: Size = Size::new(124.0, 44.0);

/// One of the three buttons.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Zoom {
    /// Smaller.
    Out,
    /// Larger.
    In,
    /// The whole design, however it grows.
    Fit,
}

/// The zoom level: one of `ZOOM_FACTORS`, or zero to fit the whole design.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Scale(f32);

impl Default for Scale {
    fn default() -> Self {
        Self(1.0)
    }
}

impl Scale {
    const FIT: Self = Self(0.0);

    /// The picture's width and height, where they exceed the available size.
    pub fn overflow(self, legible: Size, available: Size) -> [Option<f32>; 2] {
        [
            (legible.width, available.width),
            (legible.height, available.height),
        ]
        .map(|(legible, available)| {
            (legible * self.0 > available).then(|| (legible * self.0).ceil())
        })
    }

    /// The scale after a press; none if that would change nothing.
    pub fn after(self, zoom: Zoom, legible: Size, available: Size) -> Option<Self> {
        let scrolls = |scale: &Self| scale.overflow(legible, available) != [None; 2];
        let mut scales = ZOOM_FACTORS.into_iter().map(Self).filter(scrolls);
        match zoom {
            Zoom::In => scales.find(|scale| scale.0 > self.0),
            _ if !scrolls(&self) => None,
            Zoom::Out => scales.rfind(|scale| scale.0 < self.0).or(Some(Self::FIT)),
            Zoom::Fit => Some(Self::FIT),
        }
    }
}

/// Whether the buttons would hide less of these shapes at the bottom left than at the top right.
pub(super) fn is_clearer_below(shapes: &[Rect], available: Size) -> bool {
    let hidden = |left: f32, top: f32| -> f32 {
        let area = |shape: &Rect| {
            let width = shape.right().min(left + BUTTONS_SIZE.width) - shape.x.max(left);
            let height = shape.bottom().min(top + BUTTONS_SIZE.height) - shape.y.max(top);
            width.max(0.0) * height.max(0.0)
        };
        shapes.iter().map(area).sum()
    };
    hidden(0.0, available.height - BUTTONS_SIZE.height)
        < hidden(available.width - BUTTONS_SIZE.width, 0.0)
}
