//! Finds text in a painted picture that a reader could not read, and data too small to see or missing.
//!
//! Layout follows the size of the canvas, so a picture may run out of room. The blocks of a result
//! and the pen of a mechanism both record what does not fit, and a native test fails on it.

use crate::display::{DisplayList, Geometry, Paint, Point, Rect, Shape, Size, Text};
use crate::picture::Sizes;

/// The minimum text size on a stage, in pixels at scale 1.
pub const SMALLEST_TEXT: f32 = 13.0;
/// Lines fainter than this, such as hatching, do not spoil the text over them.
const MAX_FAINT_OPACITY: f32 = 0.29;

/// One sentence for each text that is omitted, cut, too small, off the canvas, overlapped or
/// struck through.
#[must_use]
pub fn faults(list: &DisplayList, size: Size) -> Vec<String> {
    let omitted = list.omitted().iter();
    let mut defects: Vec<_> = omitted
        .map(|content| format!("{content:?} does not fit"))
        .collect();
    let canvas = Rect::new(0.0, 0.0, size.width, size.height).inset(-0.5, -0.5);
    let mut earlier: Vec<(&str, Rect)> = Vec::new();
    for (index, shape) in list.shapes().iter().enumerate() {
        let Geometry::Text(text) = &shape.geometry else {
            continue;
        };
        let content = list.str(text.content);
        let bounds = list.text_bounds(text);
        if text.size < SMALLEST_TEXT * size.scale - 0.01 {
            defects.push(format!("{content:?} is only {:.1} px high", text.size));
        }
        if !canvas.contains(&bounds) {
            defects.push(format!("{content:?} leaves the canvas"));
        }
        // Shrink the bounds to the letters themselves, without the blank space around them.
        let ink = bounds.inset(0.75, text.size * 0.14);
        for (other, _) in earlier.iter().filter(|(_, other)| other.overlaps(&ink)) {
            defects.push(format!("{content:?} overlaps {other:?}"));
        }
        if is_struck_through(list, index, text, ink) {
            defects.push(format!("a line strikes through {content:?}"));
        }
        earlier.push((content, ink));
    }
    defects
}

/// A sentence describing the first chart, or heap of dots, whose data is too small to see.
///
/// This is separate from [`faults`] because those decide whether a lesson passes `lint`.
#[must_use]
pub fn tiny_data(list: &DisplayList) -> Option<String> {
    let TinyDimension { dimension, pixels } = list.tiny_dimension?;
    let subject = match dimension {
        Dimension::PlotHeight => "the height of a plot",
        Dimension::LaneHeight => "the height of a chart's lanes",
        Dimension::BarLength => "the length of a chart's longest bar",
        Dimension::BarWidth => "the width of a chart's widest bar",
        Dimension::LineHeight => "the height of a chart's highest line",
        Dimension::HeapDot => "the size of the dots in nearly empty heaps",
        Dimension::QueueDot => "the size of the dots in a queue",
    };
    Some(format!("{subject} is only {pixels:.1} px"))
}

/// A sentence saying so if painted results have only text: no chart, dots, track or drawing.
///
/// This is separate from [`faults`] because a system's results may be just a table.
#[must_use]
pub fn missing_chart(list: &DisplayList) -> Option<String> {
    (!list.has_graphic).then(|| "the chart is missing".to_owned())
}

/// A length that decides whether data can be seen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Dimension {
    PlotHeight,
    LaneHeight,
    BarLength,
    BarWidth,
    LineHeight,
    HeapDot,
    QueueDot,
}

impl Dimension {
    /// The minimum visible length, in pixels at scale 1.
    const fn min_pixels(self) -> f32 {
        match self {
            Self::PlotHeight => 32.0,
            Self::BarLength => 6.0,
            Self::HeapDot => 4.0,
            Self::LaneHeight | Self::LineHeight => 3.0,
            Self::QueueDot => 2.0,
            Self::BarWidth => 1.0,
        }
    }
}

/// A dimension that is too small, with its length at scale 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TinyDimension {
    dimension: Dimension,
    pixels: f32,
}

impl DisplayList {
    /// Whether a chart is too low for its data to be seen.
    pub(crate) fn has_flat_chart(&self) -> bool {
        let dimension = self.tiny_dimension.map(|tiny| tiny.dimension);
        matches!(
            dimension,
            Some(Dimension::PlotHeight | Dimension::LaneHeight)
        )
    }

    /// Records a length for [`tiny_data`] if it is too small.
    pub(crate) fn check_size(&mut self, dimension: Dimension, length: f32, sizes: &Sizes) {
        let pixels = length * SMALLEST_TEXT / sizes.smallest;
        if pixels < dimension.min_pixels() {
            self.tiny_dimension
                .get_or_insert(TinyDimension { dimension, pixels });
        }
    }
}

/// Whether a visible line crosses a text: one painted over it, or one beneath it that neither a
/// halo nor an opaque shape hides.
fn is_struck_through(list: &DisplayList, index: usize, text: &Text, ink: Rect) -> bool {
    let (beneath, over) = list.shapes().split_at(index);
    let crosses = |shape: &Shape| {
        let is_visible = shape
            .stroke
            .is_some_and(|line| line.paint.opacity > MAX_FAINT_OPACITY);
        is_visible && any_segment(list, shape, &|segment| ink.is_crossed_by(segment))
    };
    let mut showing = beneath
        .iter()
        .rev()
        .take_while(|shape| !hides(list, shape, ink));
    over.iter().any(crosses) || !text.halo && showing.any(crosses)
}

fn any_segment(list: &DisplayList, shape: &Shape, test: &dyn Fn((Point, Point)) -> bool) -> bool {
    let holds = |pair: &[Point]| test((pair[0], pair[1]));
    match shape.geometry {
        Geometry::Segments { points } => {
            let (pairs, _) = list.points(points).as_chunks::<2>();
            pairs.iter().any(|pair| holds(pair))
        }
        Geometry::Polyline { points, .. } => list.points(points).windows(2).any(holds),
        _ => false,
    }
}

fn hides(list: &DisplayList, shape: &Shape, ink: Rect) -> bool {
    let is_opaque = shape
        .fill
        .is_some_and(|Paint { opacity, .. }| opacity >= 1.0);
    is_opaque
        && match shape.geometry {
            Geometry::Rect { rect, .. } => rect.contains(&ink),
            Geometry::Circles { centers, radius } => {
                let around = |center: &Point| Rect::around(*center, radius, radius);
                list.points(centers)
                    .iter()
                    .any(|center| around(center).contains(&ink))
            }
            _ => false,
        }
}
