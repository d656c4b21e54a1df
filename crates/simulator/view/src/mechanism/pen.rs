//! Draws text and lines, and records their positions so that free labels (callouts, which are
//! placed automatically) can avoid them.

use super::Focus;
use super::callout::Callout;
use crate::chart::{Chart, Margins};
use crate::display::{Anchor, DisplayList, Family, Point, Rect, Size, Stroke, Text, Weight};
use crate::measure;
use crate::panel::Tone;
use crate::picture::Sizes;

/// The style of a line of text.
#[derive(Clone, Copy, Debug)]
pub struct TextStyle {
    /// The font size in pixels.
    pub size: f32,
    /// The colour.
    pub tone: Tone,
    /// Regular or bold.
    pub weight: Weight,
    /// The part of the text that is aligned with the given point.
    pub anchor: Anchor,
    /// The solid colour behind it, which makes it black or white.
    pub on: Option<Tone>,
}

impl TextStyle {
    /// Makes the text bold.
    #[must_use]
    pub const fn bold(mut self) -> Self {
        self.weight = Weight::Strong;
        self
    }

    /// Centres the text on its point.
    #[must_use]
    pub const fn centered(mut self) -> Self {
        self.anchor = Anchor::Middle;
        self
    }

    /// Right-aligns the text at its point.
    #[must_use]
    pub const fn right(mut self) -> Self {
        self.anchor = Anchor::End;
        self
    }

    /// Sets the solid colour behind the text.
    #[must_use]
    pub const fn on(mut self, background: Tone) -> Self {
        self.on = Some(background);
        self
    }

    /// The width of a text in this style.
    #[must_use]
    pub fn width(&self, content: &str) -> f32 {
        measure::width(content, self.size, self.weight, Family::Sans)
    }

    /// Breaks a text into lines that fit a width.
    #[must_use]
    pub fn wrap<'a>(&self, content: &'a str, width: f32) -> Vec<&'a str> {
        measure::wrap(content, " ", |rest| {
            let ends = rest.char_indices().map(|(at, last)| at + last.len_utf8());
            // The space at a break takes no room.
            let fits = |prefix: &&str| self.width(prefix.trim_end()) <= width;
            ends.map(|end| &rest[..end])
                .take_while(fits)
                .last()
                .unwrap_or_default()
        })
    }

    /// The distance from one line to the next.
    #[must_use]
    pub fn line_height(&self) -> f32 {
        self.size * 1.22
    }
}

/// The drawing interface for a [`Diagram`](super::Diagram). Lengths are pixels; derive them from
/// [`unit`](Pen::unit) so that they grow with the screen.
pub struct Pen<'a> {
    /// The display list, for shapes that the pen has no method for. Labels avoid such shapes only
    /// after [`Pen::reserve`].
    pub list: &'a mut DisplayList,
    /// The available area.
    pub area: Rect,
    /// The size of ordinary text.
    pub unit: f32,
    /// The minimum legible text size.
    smallest: f32,
    pub(super) focus: &'a Focus,
    /// The rectangle within which labels must stay.
    pub(super) bounds: Rect,
    pub(super) taken: Vec<Rect>,
    /// The messages' rectangles. Only optional labels avoid them, so that required labels do not
    /// jump as messages pass.
    pub(super) moving: Vec<Rect>,
    pub(super) lines: Vec<(Point, Point)>,
    pub(super) callouts: Vec<Callout>,
}

impl<'a> Pen<'a> {
    /// A pen for a rectangle; `None` if not even a letter would fit.
    pub(super) fn new(
        list: &'a mut DisplayList,
        within: Rect,
        scale: f32,
        focus: &'a Focus,
    ) -> Option<Self> {
        let Rect { width, height, .. } = within;
        let sizes = Sizes::at(Size {
            width,
            height,
            scale,
        });
        let area = within.inset(2.0, 2.0);
        (width.min(height) >= 2.0 * sizes.unit).then(|| Self::sized(list, area, sizes, focus))
    }

    /// A pen for a part of a picture, with that picture's text sizes.
    pub(crate) fn sized(
        list: &'a mut DisplayList,
        area: Rect,
        sizes: Sizes,
        focus: &'a Focus,
    ) -> Self {
        Self {
            list,
            area,
            unit: sizes.unit,
            smallest: sizes.smallest,
            focus,
            bounds: area,
            taken: Vec::new(),
            moving: Vec::new(),
            lines: Vec::new(),
            callouts: Vec::new(),
        }
    }

    /// Whether the lesson has revealed one of the diagram's [parts](super::Diagram::parts).
    #[must_use]
    pub fn shows(&self, part: &str) -> bool {
        !self.focus.hidden.iter().any(|hidden| hidden == part)
    }

    /// Whether the narration mentions exactly these words. [`Pen::text`] highlights such words
    /// automatically.
    #[must_use]
    pub fn is_marked(&self, content: &str) -> bool {
        let mut marks = self.focus.marks.iter();
        marks.any(|mark| mark.eq_ignore_ascii_case(content))
    }

    /// Whether the canvas is as narrow as a phone's.
    #[must_use]
    pub fn is_narrow(&self) -> bool {
        self.bounds.width < 36.0 * self.unit
    }

    /// Ordinary text.
    #[must_use]
    pub const fn body(&self, tone: Tone) -> TextStyle {
        TextStyle {
            size: self.unit,
            tone,
            weight: Weight::Regular,
            anchor: Anchor::Start,
            on: None,
        }
    }

    /// The smallest text, for captions.
    #[must_use]
    pub fn small(&self, tone: Tone) -> TextStyle {
        self.scaled(0.88, tone)
    }

    /// Text at a multiple of the ordinary size, but never below the minimum legible size.
    #[must_use]
    pub fn scaled(&self, factor: f32, tone: Tone) -> TextStyle {
        TextStyle {
            size: (self.unit * factor).max(self.smallest),
            ..self.body(tone)
        }
    }

    /// Draws one line of text, vertically centred on a point, and returns its bounds.
    pub fn text(&mut self, content: &str, at: Point, style: TextStyle) -> Rect {
        self.draw_text(content, at, style, false)
    }

    /// Like [`text`](Self::text), with a halo that hides any lines beneath it.
    pub fn haloed_text(&mut self, content: &str, at: Point, style: TextStyle) {
        self.draw_text(content, at, style, !self.is_marked(content));
    }

    /// Whether a rectangle is clear of all text and reserved room.
    #[must_use]
    pub fn is_free(&self, rect: Rect) -> bool {
        !self.taken.iter().any(|taken| taken.overlaps(&rect))
    }

    fn draw_text(&mut self, content: &str, at: Point, style: TextStyle, halo: bool) -> Rect {
        if content.is_empty() {
            return Rect::new(at.x, at.y, 0.0, 0.0);
        }
        let mut text = Text {
            content: self.list.add_str(content),
            at: at.moved(0.0, style.size * 0.35),
            anchor: style.anchor,
            size: style.size,
            weight: style.weight,
            family: Family::Sans,
            halo,
            on: style.on,
        };
        let bounds = self.list.text_bounds(&text);
        if self.is_marked(content) {
            let highlight = bounds.inset(-2.0, -1.0);
            self.list
                .rect(highlight, 3.0, Some(Tone::Mark.into()), None);
            text.on = Some(Tone::Mark);
        }
        self.list.text_span(text, style.tone.into());
        self.reserve(bounds);
        bounds
    }

    /// Draws the first wording that fits a width. If none does, the first is reported as omitted;
    /// end with `""` to make the text optional.
    pub fn text_within(&mut self, wordings: &[&str], at: Point, style: TextStyle, width: f32) {
        match wordings
            .iter()
            .find(|content| style.width(content) <= width)
        {
            Some(content) => _ = self.text(content, at, style),
            None => self.list.omit(wordings.first().unwrap_or(&"")),
        }
    }

    /// Draws text on an opaque background, for places where a link, a message or a partition may
    /// pass beneath it.
    pub fn opaque_text(&mut self, content: &str, at: Point, style: TextStyle) -> Rect {
        let half = style.width(content) / 2.0;
        let middle = match style.anchor {
            Anchor::Start => at.moved(half, 0.0),
            Anchor::Middle => at,
            Anchor::End => at.moved(-half, 0.0),
        };
        let patch = Rect::around(middle, half + 1.0, style.size * 0.56);
        self.list.rect(patch, 3.0, Some(Tone::Paper.into()), None);
        self.text(content, at, style)
    }

    /// Draws a chart in a rectangle.
    pub fn chart(&mut self, mut chart: Chart, within: Rect) {
        for content in &self.focus.marks {
            chart.highlight(content);
        }
        let mut sizes = Sizes::at(Size::new(within.width, within.height));
        sizes.unit = self.unit;
        sizes.smallest = self.smallest;
        chart.paint_within(self.list, within, sizes, Margins::default());
        self.reserve(within);
    }

    /// Keeps free labels out of a rectangle.
    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// A straight line that free labels avoid where they can.
    pub fn line(&mut self, from: Point, to: Point, stroke: Stroke) {
        self.list.segments([(from, to)], stroke);
        self.lines.push((from, to));
    }

    /// A polyline with an arrowhead at its last point.
    pub fn arrow(&mut self, corners: &[Point], stroke: Stroke) {
        let [.., before, tip] = *corners else {
            return;
        };
        let heading = before.direction_to(tip);
        let head = self.unit * 0.45 + stroke.width * 1.5;
        let base = tip.along(heading, -head * 0.8);
        let shaft = corners[..corners.len() - 1].iter().copied().chain([base]);
        self.list.polyline(shaft, false, None, Some(stroke));
        self.list.arrows([(tip, heading)], head, stroke.paint);
        self.lines
            .extend(corners.windows(2).map(|pair| (pair[0], pair[1])));
    }
}
