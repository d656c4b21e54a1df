//! The glyphs that all mechanisms share.

use super::callout::{Callout, Side};
use super::pen::Pen;
use crate::display::{Dash, Paint, Point, Rect, Stroke};
use crate::panel::{Tone, Topology};

/// The sign in a small disc.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Badge {
    /// Succeeded.
    Check,
    /// Failed, crashed or dropped.
    Cross,
    /// Rejected.
    Minus,
    /// Paused.
    Pause,
    /// Leader or coordinator.
    Star,
}

/// The opacity of a tinted area.
pub(super) const TINT: f32 = 0.16;

/// The smallest radius at which a message's disc has room for an arrow.
const MIN_ARROW_RADIUS: f32 = 5.0;

impl Pen<'_> {
    /// An outline of the standard width.
    #[must_use]
    pub fn outline(&self, tone: Tone) -> Stroke {
        Stroke::new(tone, self.unit * 0.125)
    }

    /// A light panel behind a group of things.
    pub fn panel(&mut self, rect: Rect) {
        let background = Paint::new(Tone::Muted, 0.07);
        self.list
            .rect(rect, self.unit * 0.8, Some(background), None);
    }

    /// A disc with a sign in it.
    pub fn badge(&mut self, center: Point, radius: f32, sign: Badge, paint: impl Into<Paint>) {
        self.list
            .circles([center], radius, Some(paint.into()), None);
        let at = |x: f32, y: f32| center.moved(x * radius, y * radius);
        let stroke = Stroke::new(Tone::Paper, radius * 0.26);
        let strokes: &[[f32; 4]] = match sign {
            Badge::Cross => &[[-0.4, -0.4, 0.4, 0.4], [-0.4, 0.4, 0.4, -0.4]],
            Badge::Minus => &[[-0.5, 0.0, 0.5, 0.0]],
            Badge::Pause => &[[-0.24, -0.42, -0.24, 0.42], [0.24, -0.42, 0.24, 0.42]],
            Badge::Check => {
                let tick = [at(-0.46, 0.02), at(-0.12, 0.36), at(0.48, -0.34)];
                return self.list.polyline(tick, false, None, Some(stroke));
            }
            Badge::Star => {
                let corner = |index: u8| {
                    let reach = [0.72, 0.3][usize::from(index % 2)];
                    center.at_turn(radius * reach, f32::from(index) / 10.0)
                };
                let paper = Some(Tone::Paper.into());
                return self.list.polyline((0..10).map(corner), true, paper, None);
            }
        };
        let ends = |[a, b, c, d]: &[f32; 4]| (at(*a, *b), at(*c, *d));
        self.list.segments(strokes.iter().map(ends), stroke);
    }

    /// A timer: an arc that drains towards twelve o'clock. `left` goes from 1 to 0.
    pub fn timer(&mut self, center: Point, radius: f32, left: f32, tone: Tone) {
        let half = (radius * 0.12).clamp(self.unit * 0.09, self.unit * 0.15);
        let (inner, outer) = (radius - half, radius + half);
        let track = Stroke::new(Tone::Hair, 2.0 * half);
        self.list.circles([center], radius, None, Some(track));
        if left > 0.0 {
            let span = [(0.0, left.min(1.0))];
            self.list.sectors(center, inner, outer, span, tone.into());
        }
    }

    /// Draws a message as a disc with an arrow and a tail. `size` is the disc's radius and the
    /// tail's length. `appearance` is the tone and whether the message is a reply, which is hollow.
    pub fn message(
        &mut self,
        (at, heading): (Point, Point),
        size: (f32, f32),
        appearance: (Tone, bool),
    ) {
        let ((radius, tail), (tone, is_reply)) = (size, appearance);
        let across = heading.perpendicular();
        let corners = [
            at.along(across, radius * 0.75),
            at.along(heading, -tail),
            at.along(across, -radius * 0.75),
        ];
        let faint = Some(Paint::new(tone, 0.19));
        self.list.polyline(corners, true, faint, None);
        let (background, sign) = if is_reply {
            (Tone::Paper, tone)
        } else {
            (tone, Tone::Paper)
        };
        let edge = Stroke::new(tone, radius * 0.2);
        self.list
            .circles([at], radius * 0.9, Some(background.into()), Some(edge));
        self.moving.push(Rect::around(at, radius, radius));
        if radius >= MIN_ARROW_RADIUS {
            let tip = at.along(heading, radius * 0.5);
            let barb = |side: f32| (at.along(across, side * radius * 0.45), tip);
            let shaft = (at.along(heading, -radius * 0.5), tip);
            let stroke = Stroke::new(sign, radius * 0.19);
            self.list.segments([shaft, barb(1.0), barb(-1.0)], stroke);
        }
    }

    /// A queue: a tray that is open on the left, with one dot for each waiting request. A queue
    /// that outgrows the tray also shows its length.
    pub fn queue(&mut self, tray: Rect, waiting: u32, tone: Tone) {
        let (left, right, top, bottom) = (tray.x, tray.right(), tray.y, tray.bottom());
        let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
        let edge = Stroke::new(Tone::Muted, 1.3).faded(0.7);
        let corners = corners.map(|(x, y)| Point::new(x, y));
        self.list
            .polyline(corners, false, Some(Tone::Paper.into()), Some(edge));
        let pitch = (tray.height * 0.7).max(3.0);
        let slot = |index: u32| Point::new(right - (index as f32 + 0.65) * pitch, tray.center().y);
        let mut slots = ((tray.width - pitch * 0.3) / pitch) as u32;
        if waiting > slots {
            let count = waiting.to_string();
            let style = self.small(Tone::Ink).bold();
            let count_width = style.width(&count) + 4.0;
            if count_width <= tray.width && style.size <= tray.height + 1.0 {
                self.text(&count, Point::new(left + 1.0, tray.center().y), style);
                slots = ((tray.width - count_width - pitch * 0.3) / pitch) as u32;
            }
        }
        let filled = waiting.min(slots);
        let dot = Some(tone.area().into());
        let hair = Some(Tone::Hair.into());
        self.list
            .circles((0..filled).map(slot), pitch * 0.4, dot, None);
        self.list
            .circles((filled..slots).map(slot), 1.5, hair, None);
        self.reserve(tray);
    }

    /// A bar that is filled to a fraction between 0 and 1.
    pub fn bar(&mut self, rect: Rect, share: f32, tone: Tone) {
        let radius = (rect.height / 2.0).min(3.0);
        self.list.rect(rect, radius, Some(Tone::Hair.into()), None);
        if share > 0.0 {
            let width = rect.width * share.min(1.0);
            let filled = Rect { width, ..rect };
            let paint = Some(tone.area().into());
            self.list.rect(filled, radius.min(width / 2.0), paint, None);
        }
        self.reserve(rect);
    }

    /// A log entry or a value: solid once it is committed, dashed until then. It shows the first
    /// wording that fits; see [`Pen::text_within`].
    pub fn entry(&mut self, rect: Rect, wordings: &[&str], tone: Tone, solid: bool) {
        let style = self.small(tone).bold().centered();
        let radius = rect.height.min(rect.width) * 0.22;
        let style = if solid {
            self.list.rect(rect, radius, Some(tone.area().into()), None);
            style.on(tone.area())
        } else {
            let edge = Stroke::new(tone, 1.5).dashed(Dash::Dashed);
            let paper = Some(Tone::Paper.into());
            self.list
                .rect(rect.inset(0.75, 0.75), radius, paper, Some(edge));
            style
        };
        self.text_within(wordings, rect.center(), style, rect.width - 3.0);
        self.reserve(rect);
    }

    /// A partition: a vermillion zigzag.
    pub fn zigzag(&mut self, from: Point, to: Point) {
        let across = from.direction_to(to).perpendicular();
        let teeth = ((from.distance(to) / (self.unit * 0.75)) as u32).clamp(3, 400);
        let reach = self.unit * 0.33;
        let corner = |index: u32| {
            let side = match index {
                _ if index == 0 || index == teeth => 0.0,
                _ if index.is_multiple_of(2) => reach,
                _ => -reach,
            };
            from.toward(to, index as f32 / teeth as f32)
                .along(across, side)
        };
        let stroke = Stroke::new(Tone::Bad, self.unit * 0.15);
        self.list
            .polyline((0..=teeth).map(corner), false, None, Some(stroke));
        for side in [-reach, reach] {
            self.lines
                .push((from.along(across, side), to.along(across, side)));
        }
    }

    /// Draws a legend for requests, replies and timers, in a row removed from the bottom of
    /// [`Pen::area`]. A short canvas gets no legend.
    pub fn legend(&mut self, cluster: &Topology) {
        let unit = self.unit;
        let style = self.small(Tone::Muted);
        if self.area.height < 19.0 * unit {
            return;
        }
        let (rest, row) = self.area.split_bottom(unit * 1.5);
        self.area = rest;
        let mut at = Point::new(row.x, row.center().y + 2.0);
        for (caption, is_reply) in [("request", false), ("reply", true)] {
            let disc = (at.moved(unit * 1.2, 0.0), Point::new(1.0, 0.0));
            self.message(disc, (unit * 0.45, unit * 1.2), (Tone::Muted, is_reply));
            at.x = self.text(caption, at.moved(unit * 2.0, 0.0), style).right() + unit * 0.8;
        }
        let timer = &cluster.timer_name;
        if !timer.is_empty() && at.x + unit * 1.4 + style.width(timer) <= row.right() {
            self.timer(at.moved(unit * 0.5, 0.0), unit * 0.4, 0.7, Tone::Muted);
            at.x = self.text(timer, at.moved(unit * 1.4, 0.0), style).right();
        }
        self.reserve(Rect::new(row.x, row.y, at.x - row.x, row.height));
        let hint = Callout::new(Rect::new(row.right(), row.y, 0.0, row.height), Side::Left);
        if at.x + 2.0 * unit + style.width(self.focus.hint) <= row.right() {
            self.callout(hint.line(self.focus.hint, style).optional(true));
        }
    }
}
