//! Shared painting helpers: the remaining area, font sizes and labels that are shortened to fit.

use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Span, Text, Weight};
use crate::measure;
use crate::panel::Tone;

/// Font sizes in pixels for an area.
#[derive(Clone, Copy, Debug)]
pub struct TypeSizes {
    /// The size of secondary labels and figures.
    pub small: f32,
    /// The size of ordinary labels.
    pub body: f32,
    /// Free space at the edge.
    pub margin: f32,
}

impl TypeSizes {
    /// Sizes for an area: 12 pixels on a phone, 14 on a laptop's stage, 18 where a picture
    /// fills a screen of 1080 lines, 31 on one of 2160.
    pub fn at(width: f32, height: f32, scale: f32) -> Self {
        let side = width.min(height * 1.25);
        let growth = (side - 220.0) * 0.0055 + (side - 750.0).max(0.0) * 0.0045;
        let body = (11.5 + growth).clamp(12.0, 36.0) * scale.clamp(0.5, 4.0);
        Self {
            small: body * 0.92,
            body,
            margin: (side * 0.025).clamp(4.0, 60.0),
        }
    }

    /// The height that a title takes above a picture.
    pub fn title_height(&self) -> f32 {
        self.body * 1.2 + self.margin
    }
}

/// The style of a label.
#[derive(Clone, Copy, Debug)]
pub struct Style {
    pub size: f32,
    pub tone: Tone,
    pub anchor: Anchor,
    pub weight: Weight,
    pub halo: bool,
}

impl Style {
    pub const fn new(size: f32, tone: Tone) -> Self {
        Self {
            size,
            tone,
            anchor: Anchor::Start,
            weight: Weight::Regular,
            halo: false,
        }
    }

    pub const fn anchor(mut self, anchor: Anchor) -> Self {
        self.anchor = anchor;
        self
    }

    pub const fn strong(mut self) -> Self {
        self.weight = Weight::Strong;
        self
    }

    pub const fn halo(mut self) -> Self {
        self.halo = true;
        self
    }

    pub fn width(&self, text: &str) -> f32 {
        measure::width(text, self.size, self.weight, Family::Sans)
    }

    /// The width of the widest of some texts, at most `limit`.
    pub fn widest<'t>(&self, texts: impl Iterator<Item = &'t str>, limit: f32) -> f32 {
        texts
            .map(|text| self.width(text))
            .fold(0.0, f32::max)
            .min(limit)
    }
}

/// The display list being filled, and the area that remains to be painted.
pub struct PaintContext<'a> {
    pub list: &'a mut DisplayList,
    pub area: Rect,
    pub sizes: TypeSizes,
    /// Magnification of text.
    pub scale: f32,
}

impl<'a> PaintContext<'a> {
    pub fn new(within: Rect, scale: f32, list: &'a mut DisplayList) -> Self {
        let sizes = TypeSizes::at(within.width, within.height, scale);
        list.scratch.taken.clear();
        Self {
            list,
            area: within.inset(sizes.margin, sizes.margin),
            sizes,
            scale,
        }
    }

    /// Draws a title at the upper left, and removes its height from the area.
    pub fn title(&mut self, title: &str) {
        if title.is_empty() {
            return;
        }
        let size = self.sizes.body;
        let at = Point::new(self.area.x, self.area.y + size * 0.9);
        self.label(
            title,
            at,
            Style::new(size, Tone::Ink).strong(),
            self.area.width,
        );
        let taken = self.sizes.title_height().min(self.area.height);
        self.area.y += taken;
        self.area.height -= taken;
    }

    /// Draws a label, shortened to a width.
    pub fn label(&mut self, text: &str, at: Point, style: Style, limit: f32) {
        let (part, cut) = measure::fit(text, limit, style.size, style.weight, Family::Sans);
        if part.is_empty() {
            return;
        }
        let content = self.list.add_text(|out| {
            out.push_str(part);
            if cut {
                out.push('…');
            }
        });
        self.span(content, at, style);
    }

    /// Draws a text that is already stored in the list, shortened to a width.
    pub fn fitted(&mut self, content: Span, at: Point, style: Style, limit: f32) {
        let text = self.list.str(content);
        let (part, cut) = measure::fit(text, limit, style.size, style.weight, Family::Sans);
        if !cut {
            self.span(content, at, style);
        } else if !part.is_empty() {
            let length = part.len();
            let content = self.list.add_shortened(content, length);
            self.span(content, at, style);
        }
    }

    /// Draws a text that is already stored in the list.
    pub fn span(&mut self, content: Span, at: Point, style: Style) {
        let text = Text {
            content,
            at,
            anchor: style.anchor,
            size: style.size,
            weight: style.weight,
            family: Family::Sans,
            halo: style.halo,
            on: None,
        };
        self.list.text_span(text, Paint::from(style.tone));
    }

    /// Claims a rectangle for a label; false if it leaves the area or overlaps another label.
    pub fn claim(&mut self, rect: Rect) -> bool {
        let inside = rect.x >= self.area.x
            && rect.right() <= self.area.right()
            && rect.y >= self.area.y
            && rect.bottom() <= self.area.bottom();
        let free = inside
            && !self
                .list
                .scratch
                .taken
                .iter()
                .any(|taken| taken.overlaps(&rect));
        if free {
            self.list.scratch.taken.push(rect);
        }
        free
    }
}

/// The baseline of a text that is vertically centred on `y`.
pub fn baseline(y: f32, size: f32) -> f32 {
    y + size * 0.35
}

/// Appends a node's spoken name; see [`node_name`].
pub fn push_node_name(out: &mut String, label: &str) {
    if needs_prefix(label) {
        out.push_str("Node ");
    }
    out.push_str(label);
}

/// A node's spoken name: "D" becomes "Node D", while "Node D" and "client 2" are unchanged.
#[must_use]
pub fn node_name(label: &str) -> String {
    let mut out = String::new();
    push_node_name(&mut out, label);
    out
}

/// Whether a label needs "Node" before it: a single letter or a bare number does not read as a
/// name.
fn needs_prefix(label: &str) -> bool {
    label.chars().count() == 1 || label.bytes().all(|byte| byte.is_ascii_digit())
}

/// The two strokes of a cross.
pub fn cross(center: Point, arm: f32) -> [(Point, Point); 2] {
    [
        (center.moved(-arm, -arm), center.moved(arm, arm)),
        (center.moved(-arm, arm), center.moved(arm, -arm)),
    ]
}

/// A small integer for a tone. Series repeat every eight, as in the theme.
pub fn tone_number(tone: Tone) -> u32 {
    match tone {
        Tone::Ink => 0,
        Tone::Muted => 1,
        Tone::Hair => 2,
        Tone::Accent => 3,
        Tone::Ok => 4,
        Tone::Bad => 5,
        Tone::Paper => 6,
        Tone::Surface => 7,
        Tone::Series(index) => 8 + u32::from(index % 8),
        Tone::Area(index) => 16 + u32::from(index % 8),
        Tone::Mark => 24,
    }
}
