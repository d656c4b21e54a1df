//! The vocabulary of shapes. Lengths are CSS pixels, y grows downwards.

use serde::{Deserialize, Serialize};

use crate::panel::Tone;

/// A position or a vector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// The coordinate that grows to the right.
    pub x: f32,
    /// The coordinate that grows downwards.
    pub y: f32,
}

impl Point {
    /// A point.
    #[must_use]
    pub const fn new(x: f32, y: f32) -> Self {
        Self { x, y }
    }

    /// The point at a distance from this one, in the direction of a clock's hand: 0 turns is
    /// up, 0.25 turns is right.
    #[must_use]
    pub fn at_turn(self, distance: f32, turn: f32) -> Self {
        let (sin, cos) = libm::sincosf(turn * core::f32::consts::TAU);
        Self::new(self.x + distance * sin, self.y - distance * cos)
    }

    /// This point moved.
    #[must_use]
    pub const fn moved(self, dx: f32, dy: f32) -> Self {
        Self::new(self.x + dx, self.y + dy)
    }

    /// The point a fraction of the way to another.
    #[must_use]
    pub fn toward(self, other: Self, fraction: f32) -> Self {
        Self::new(
            self.x + (other.x - self.x) * fraction,
            self.y + (other.y - self.y) * fraction,
        )
    }

    /// Distance to another point.
    #[must_use]
    pub fn distance(self, other: Self) -> f32 {
        let (dx, dy) = (other.x - self.x, other.y - self.y);
        (dx * dx + dy * dy).sqrt()
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Rect {
    /// Left edge.
    pub x: f32,
    /// Upper edge.
    pub y: f32,
    /// Width, at least 0.
    pub width: f32,
    /// Height, at least 0.
    pub height: f32,
}

impl Rect {
    /// A rectangle; a negative extent becomes 0.
    #[must_use]
    pub fn new(x: f32, y: f32, width: f32, height: f32) -> Self {
        Self {
            x,
            y,
            width: width.max(0.0),
            height: height.max(0.0),
        }
    }

    /// The right edge.
    #[must_use]
    pub fn right(&self) -> f32 {
        self.x + self.width
    }

    /// The lower edge.
    #[must_use]
    pub fn bottom(&self) -> f32 {
        self.y + self.height
    }

    /// The centre.
    #[must_use]
    pub fn center(&self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// Whether the interiors of two rectangles intersect.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    /// The rectangle less a margin on every side.
    #[must_use]
    pub fn inset(&self, dx: f32, dy: f32) -> Self {
        Self::new(
            self.x + dx,
            self.y + dy,
            self.width - 2.0 * dx,
            self.height - 2.0 * dy,
        )
    }
}

/// The size of a canvas.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Size {
    /// Width in CSS pixels.
    pub width: f32,
    /// Height in CSS pixels.
    pub height: f32,
    /// Magnification of text: 1 for a desktop, more for a projector. This is not the pixel density,
    /// which the adapter handles.
    pub scale: f32,
}

impl Size {
    /// A canvas with text at its ordinary size.
    #[must_use]
    pub const fn new(width: f32, height: f32) -> Self {
        Self {
            width,
            height,
            scale: 1.0,
        }
    }
}

/// A range of a display list's points or text.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
pub struct Span {
    pub(crate) start: u32,
    pub(crate) end: u32,
}

impl Span {
    /// Whether the range is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.start >= self.end
    }
}

/// A colour role with an opacity.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Paint {
    /// The role; a theme gives the colour.
    pub tone: Tone,
    /// From 0 (transparent) to 1.
    pub opacity: f32,
}

impl Paint {
    /// A tone with an opacity.
    #[must_use]
    pub const fn new(tone: Tone, opacity: f32) -> Self {
        Self { tone, opacity }
    }
}

/// A line's style. Lines have flat caps and round joins.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stroke {
    /// Its colour.
    pub paint: Paint,
    /// Its width in pixels.
    pub width: f32,
    /// Its dash pattern.
    pub dash: Dash,
}

impl Stroke {
    /// A solid, opaque line.
    #[must_use]
    pub const fn new(tone: Tone, width: f32) -> Self {
        Self {
            paint: Paint::new(tone, 1.0),
            width,
            dash: Dash::Solid,
        }
    }

    /// Sets the dash pattern.
    #[must_use]
    pub const fn dashed(mut self, dash: Dash) -> Self {
        self.dash = dash;
        self
    }

    /// Sets the opacity.
    #[must_use]
    pub const fn faded(mut self, opacity: f32) -> Self {
        self.paint.opacity = opacity;
        self
    }
}

/// A dash pattern, which distinguishes lines without relying on colour.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
pub enum Dash {
    /// An unbroken line.
    #[default]
    Solid,
    /// Short dashes.
    Dashed,
    /// Dots.
    Dotted,
    /// Long dashes.
    Long,
    /// A dash, a dot.
    DashDot,
}

impl Dash {
    /// Alternating lengths of dashes and gaps, in units of the stroke's width or one pixel,
    /// whichever is larger. Empty for a solid line.
    #[must_use]
    pub const fn pattern(self) -> &'static [f32] {
        match self {
            Self::Solid => &[],
            Self::Dashed => &[3.5, 2.5],
            Self::Dotted => &[1.2, 2.0],
            Self::Long => &[8.0, 3.0],
            Self::DashDot => &[7.0, 2.5, 1.2, 2.5],
        }
    }
}

/// The part of a text that is aligned with its position.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
pub enum Anchor {
    /// Its left end.
    #[default]
    Start,
    /// Its middle.
    Middle,
    /// Its right end.
    End,
}

/// A font weight.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
pub enum Weight {
    /// 400.
    #[default]
    Regular,
    /// 600.
    Strong,
}

impl Weight {
    /// The numeric weight, as in CSS.
    #[must_use]
    pub const fn number(self) -> u32 {
        match self {
            Self::Regular => 400,
            Self::Strong => 600,
        }
    }
}

/// The kind of typeface.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
pub enum Family {
    /// The interface's typeface, with tabular figures.
    #[default]
    Sans,
    /// A monospaced typeface.
    Mono,
    /// For headlines. Despite the name it uses the stage's font, because only that font's widths
    /// are known.
    Serif,
    /// For large figures: the interface's typeface with tighter letter spacing.
    Figure,
}

/// The letter spacing of large figures, as a fraction of the font size.
pub(crate) const FIGURE_TRACKING: f32 = -0.015;

/// A line of text.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Text {
    /// The string, which [`DisplayList::str`](super::DisplayList::str) looks up.
    pub content: Span,
    /// The position of its anchor, on the baseline.
    pub at: Point,
    /// The part of the text that is at that position.
    pub anchor: Anchor,
    /// The font size in pixels.
    pub size: f32,
    /// The font weight.
    pub weight: Weight,
    /// The typeface.
    pub family: Family,
    /// Whether an outline in the paper's colour, [`Text::halo_width`] wide, is painted first, to
    /// hide any lines beneath.
    pub halo: bool,
    /// The coloured background beneath it, if any. The text is then black or white, whichever is
    /// more legible, instead of its own colour.
    pub on: Option<Tone>,
}

impl Text {
    /// The letter spacing of its family, as a fraction of the font size.
    #[must_use]
    pub const fn tracking(&self) -> f32 {
        match self.family {
            Family::Figure => FIGURE_TRACKING,
            Family::Sans | Family::Mono | Family::Serif => 0.0,
        }
    }

    /// Width of the outline of a text with a halo, in pixels.
    #[must_use]
    pub fn halo_width(&self) -> f32 {
        self.size * 0.28
    }
}

/// The geometry of a shape.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Geometry {
    /// Line segments: pairs of points.
    Segments {
        /// The start and end of each segment in turn.
        points: Span,
    },
    /// A line through points.
    Polyline {
        /// The vertices.
        points: Span,
        /// Joins the last to the first.
        closed: bool,
    },
    /// Circles of one radius.
    Circles {
        /// Their centres.
        centers: Span,
        /// Their radius.
        radius: f32,
    },
    /// A rectangle.
    Rect {
        /// Its position and size.
        rect: Rect,
        /// Radius of its corners.
        radius: f32,
    },
    /// Annular sectors around one centre.
    Sectors {
        /// The centre.
        center: Point,
        /// Inner radius.
        inner: f32,
        /// Outer radius.
        outer: f32,
        /// Points whose x is the start and whose y is the end, in turns clockwise from the
        /// top; the end is never before the start and at most one turn after it.
        spans: Span,
    },
    /// Arrow heads, as long as wide.
    Arrows {
        /// Pairs: the tip, and the unit vector it points along.
        heads: Span,
        /// The length from tip to base.
        length: f32,
    },
    /// A line of text.
    Text(Text),
}

impl Geometry {
    /// Splits a batch of segments, circles or arrows: keeps the first `limit` points, and returns
    /// the rest if there are any. `limit` should be even, since some points come in pairs.
    pub fn split_off(&mut self, limit: u32) -> Option<Self> {
        let mut others = *self;
        let ((Self::Segments { points: first }, Self::Segments { points: rest })
        | (Self::Circles { centers: first, .. }, Self::Circles { centers: rest, .. })
        | (Self::Arrows { heads: first, .. }, Self::Arrows { heads: rest, .. })) =
            (self, &mut others)
        else {
            return None;
        };
        let middle = first.start.saturating_add(limit);
        if middle >= first.end {
            return None;
        }
        first.end = middle;
        rest.start = middle;
        Some(others)
    }
}

/// The corners of an arrow head: the tip and the two ends of its base.
#[must_use]
pub fn arrow_corners(tip: Point, along: Point, length: f32) -> [Point; 3] {
    let base = tip.moved(-along.x * length, -along.y * length);
    let half = length * 0.5;
    [
        tip,
        base.moved(-along.y * half, along.x * half),
        base.moved(along.y * half, -along.x * half),
    ]
}

/// A geometry with its colours. A text's fill is the colour of its letters.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Shape {
    /// The geometry.
    pub geometry: Geometry,
    /// The fill colour.
    pub fill: Option<Paint>,
    /// Its outline.
    pub stroke: Option<Stroke>,
}
