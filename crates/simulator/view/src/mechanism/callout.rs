//! Callouts: labels that are placed beside their subjects after everything else is drawn.

use super::pen::{Pen, TextStyle};
use crate::display::{Anchor, Paint, Point, Rect};
use crate::panel::{Label, Tone};

/// A direction from the thing that a label names.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Side {
    /// Over it.
    Above,
    /// To its right.
    Right,
    /// Under it.
    Below,
    /// To its left.
    Left,
}

impl Side {
    const fn direction(self) -> (f32, f32) {
        match self {
            Self::Above => (0.0, -1.0),
            Self::Right => (1.0, 0.0),
            Self::Below => (0.0, 1.0),
            Self::Left => (-1.0, 0.0),
        }
    }
}

const DIRECTIONS: [(f32, f32); 8] = [
    (0.0, 1.0),
    (1.0, 0.0),
    (-1.0, 0.0),
    (0.0, -1.0),
    (1.0, 1.0),
    (-1.0, 1.0),
    (1.0, -1.0),
    (-1.0, -1.0),
];
/// The distances from the subject to try, as multiples of the font size, each with its cost. A
/// label goes to the position with the lowest total cost.
const GAPS: [(f32, f32); 2] = [(0.25, 0.0), (1.1, 2.5)];
/// The cost of a position that covers a line. For comparison, the side opposite the preferred one
/// costs 2.
const COVERED_LINE_COST: f32 = 3.0;

/// A label of one or more lines, placed automatically beside its subject. It never overlaps other
/// text or a reserved rectangle.
#[derive(Clone, Debug)]
pub struct Callout {
    around: Rect,
    side: Side,
    lines: Vec<(Label, TextStyle)>,
    optional: bool,
    /// The command that a click on it gives, which makes it a button.
    action: Option<&'static str>,
}

impl Callout {
    /// A label without text yet, preferably on one side of a rectangle.
    #[must_use]
    pub const fn new(around: Rect, side: Side) -> Self {
        Self {
            around,
            side,
            lines: Vec::new(),
            optional: false,
            action: None,
        }
    }

    /// Adds a line, unless it is empty.
    #[must_use]
    pub fn line(mut self, caption: impl Into<Label>, style: TextStyle) -> Self {
        let caption = caption.into();
        if !caption.is_empty() {
            self.lines.push((caption, style));
        }
        self
    }

    /// Makes it yield to other labels, and disappear without being reported if there is no room.
    #[must_use]
    pub const fn optional(mut self, optional: bool) -> Self {
        self.optional = optional;
        self
    }

    pub(super) const fn is_optional(&self) -> bool {
        self.optional
    }

    pub(super) const fn action(mut self, command: &'static str) -> Self {
        self.action = Some(command);
        self
    }

    fn size(&self, unit: f32) -> (f32, f32) {
        let widths = self
            .lines
            .iter()
            .map(|(caption, style)| style.width(caption));
        let width = widths.fold(0.0, f32::max);
        let height: f32 = self.lines.iter().map(|line| line.1.line_height()).sum();
        match self.action {
            Some(_) => (width + 1.2 * unit, height + 0.6 * unit),
            None => (width + 4.0, height),
        }
    }
}

/// A possible position for a label.
struct Candidate {
    rect: Rect,
    anchor: Anchor,
    covers_a_line: bool,
    cost: f32,
}

impl Pen<'_> {
    /// Adds a *free label*: one whose position is chosen after everything else has been drawn.
    pub fn callout(&mut self, callout: Callout) {
        if !callout.lines.is_empty() {
            self.callouts.push(callout);
        }
    }

    /// Removes the callout of the node centred at a point, for a diagram that labels that node
    /// itself.
    pub fn withdraw_callout(&mut self, center: Point) {
        self.callouts.retain(|callout| {
            callout.action.is_some() || callout.around.center().distance(center) > 0.5
        });
    }

    /// Places the callouts, the required ones first.
    pub(super) fn finish(mut self) {
        let mut callouts = std::mem::take(&mut self.callouts);
        for optional in [false, true] {
            for callout in callouts
                .iter_mut()
                .filter(|callout| callout.optional == optional)
            {
                self.place(callout);
            }
        }
    }

    /// Places a label, dropping lines from its end until it fits.
    fn place(&mut self, callout: &mut Callout) {
        while !callout.lines.is_empty() {
            let beside = self.best_place(callout, callout.around);
            if let Some(best) = beside.or_else(|| self.place_elsewhere(callout)) {
                return self.draw_callout(callout, &best);
            }
            if let Some((caption, _)) = callout.lines.pop().filter(|_| !callout.optional) {
                self.list.omit(&caption);
            }
        }
    }

    /// Finds the nearest free position for a button, which unlike a label is useful anywhere.
    fn place_elsewhere(&self, callout: &Callout) -> Option<Candidate> {
        callout.action?;
        let origin = callout.around.center();
        let grid = [0.1, 0.3, 0.5, 0.7, 0.9];
        let points = grid.map(|y| grid.map(|x| self.bounds.at(x, y)));
        let distance = |place: &Candidate| place.rect.center().distance(origin);
        let points = points.as_flattened().iter();
        points
            .filter_map(|at| self.best_place(callout, Rect::around(*at, 0.0, 0.0)))
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    fn best_place(&self, callout: &Callout, around: Rect) -> Option<Candidate> {
        let (width, height) = callout.size(self.unit);
        let bounds = self.bounds;
        if width > bounds.width || height > bounds.height {
            return None;
        }
        let preferred = callout.side.direction();
        let mut best: Option<Candidate> = None;
        for (gap, distance_cost) in GAPS {
            for (dx, dy) in DIRECTIONS {
                let slant = if dx * dy == 0.0 { 1.0 } else { 0.7 };
                let mut cost = distance_cost + 1.0 - (dx * preferred.0 + dy * preferred.1) * slant;
                if best.as_ref().is_some_and(|best| best.cost <= cost) {
                    continue;
                }
                let gap = gap * self.unit * slant;
                let middle = around.center().moved(
                    dx * ((around.width + width) / 2.0 + gap),
                    dy * ((around.height + height) / 2.0 * slant + gap),
                );
                let rect = Rect::around(middle, width / 2.0, height / 2.0).kept_within(bounds);
                let yields = callout.optional && callout.action.is_none();
                let moving = self.moving.iter().filter(|_| yields);
                if self
                    .taken
                    .iter()
                    .chain(moving)
                    .any(|taken| taken.overlaps(&rect))
                {
                    continue;
                }
                let covers_a_line = self.lines.iter().any(|line| rect.is_crossed_by(*line));
                cost += f32::from(u8::from(covers_a_line)) * COVERED_LINE_COST;
                if best.as_ref().is_none_or(|best| cost < best.cost) {
                    let anchor = match dx {
                        0.0 => Anchor::Middle,
                        1.0 => Anchor::Start,
                        _ => Anchor::End,
                    };
                    best = Some(Candidate {
                        rect,
                        anchor,
                        covers_a_line,
                        cost,
                    });
                }
            }
        }
        best
    }

    fn draw_callout(&mut self, callout: &Callout, place: &Candidate) {
        let rect = place.rect;
        if let (Some(command), Some((caption, style))) = (callout.action, callout.lines.first()) {
            return self.button(rect, caption, style.tone, command);
        }
        if place.covers_a_line || self.moving.iter().any(|message| message.overlaps(&rect)) {
            self.list
                .rect(rect, 4.0, Some(Paint::from(Tone::Paper)), None);
        }
        let x = match place.anchor {
            Anchor::Start => rect.x + 2.0,
            Anchor::Middle => rect.center().x,
            Anchor::End => rect.right() - 2.0,
        };
        let mut y = rect.y;
        for (caption, style) in &callout.lines {
            let anchor = place.anchor;
            let middle = Point::new(x, y + style.line_height() / 2.0);
            self.text(caption, middle, TextStyle { anchor, ..*style });
            y += style.line_height();
        }
        self.reserve(rect);
    }
}
