//! A node on the stage: its size, what is written inside it, and its queue.

use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Pen, TextStyle};
use faultline_view::{Label, NodeKind, NodeStatus, Tone};

use super::arrange::Seat;
use super::plate::paint_text_background;
use crate::hosted::item::{self, Item};
use crate::hosted::mechanism::items;
use crate::hosted::widgets::{Card, Row};

/// The seconds in which a clock's hand goes round, with a mark for each.
const DIAL_SECONDS: u8 = 12;
/// How much a shape other than a circle may widen for its words.
const WIDENING_MAX: f32 = 1.6;

/// A node as the diagram draws it.
#[derive(Clone)]
pub struct Actor {
    pub id: Label,
    pub kind: NodeKind,
    pub status: NodeStatus,
    /// The node's position, from 0 to 1 across and down.
    pub place: Point,
    /// The time on its clock, and how far that is ahead of the true time, in seconds.
    pub clock: f64,
    pub skew: f64,
    pub card: Card,
    /// The largest card that it has shown, for which room is reserved.
    pub largest: Card,
}

/// Whether the name and the value fit inside a node's shape.
#[derive(Clone, Copy)]
pub struct Inside {
    pub name: bool,
    pub value: bool,
}

impl Actor {
    pub fn name(&self) -> &str {
        if self.card.name.is_empty() {
            &self.id
        } else {
            &self.card.name
        }
    }

    /// A copy with only the parts that the lesson has revealed.
    pub fn revealed(&self, pen: &Pen) -> Self {
        let mut actor = self.clone();
        for card in [&mut actor.card, &mut actor.largest] {
            card.rows.retain(|row| {
                pen.shows(if row.label.is_empty() {
                    "holds"
                } else {
                    &row.label
                })
            });
            card.value.take_if(|_| !pen.shows("value"));
            card.queue.take_if(|_| !pen.shows("queue"));
        }
        actor
    }

    /// The share of its shape's width that words may take.
    fn text_width_share(&self) -> f32 {
        if self.kind == NodeKind::Client {
            0.68
        } else {
            0.86
        }
    }

    /// Its shape around the origin, and what fits into that.
    pub fn body(&self, radius: f32, pen: &Pen) -> (Rect, Inside) {
        let (width_factor, height_factor, widened) = match self.kind {
            NodeKind::Server => (1.0, 1.0, 1.0),
            NodeKind::Client => (1.0, 0.75, WIDENING_MAX),
            NodeKind::Storage => (0.9, 1.0, WIDENING_MAX),
            NodeKind::Box => (1.15, 0.9, WIDENING_MAX),
        };
        let style = pen.scaled(0.0, Tone::Ink).bold();
        let half = |text: &str| (style.width(text) + 1.0) / self.text_width_share() / 2.0;
        let name = half(self.name());
        let max_half_width = radius * width_factor * widened;
        let (value, fits_name) = match &self.largest.value {
            None => (0.0, name <= max_half_width),
            Some(Item::Clock | Item::Countdown(..)) => (0.0, false),
            Some(value) => {
                let minimum = if self.kind == NodeKind::Storage {
                    2.1
                } else {
                    1.5
                };
                (
                    half(value.words()),
                    name <= max_half_width * 0.88 && radius >= pen.unit * minimum,
                )
            }
        };
        let inside = Inside {
            name: (fits_name || value > max_half_width && name <= max_half_width)
                && self.kind != NodeKind::Client,
            value: value <= max_half_width,
        };
        let needed = (name * f32::from(inside.name)).max(value * f32::from(inside.value));
        (
            Rect::around(
                Point::default(),
                needed.max(radius * width_factor),
                radius * height_factor,
            ),
            inside,
        )
    }

    /// Draws extra shapes behind a node that represents many nodes.
    pub fn paint_crowd(&self, body: Rect, pen: &mut Pen) {
        if !self.card.is_crowd {
            return;
        }
        let (shape, radius) = match self.kind {
            NodeKind::Server => (body, body.width / 2.0),
            NodeKind::Client => (
                body.inset(body.width * 0.11, 0.0)
                    .split_top(body.height * 0.8)
                    .0,
                body.width * 0.07,
            ),
            _ => (body, pen.unit * 0.55),
        };
        for (shift, opacity) in [(0.44, 0.35), (0.22, 0.6)] {
            let shift = shift * pen.unit;
            let behind = Rect::new(shape.x + shift, shape.y - shift, shape.width, shape.height);
            let edge = pen.outline(Tone::Muted).faded(opacity);
            pen.list
                .rect(behind, radius, Some(Tone::Paper.into()), Some(edge));
        }
    }

    /// Draws its queue, and fills the shape that the cluster has drawn.
    pub fn paint(&self, seat: &Seat, pen: &mut Pen) {
        if let (Some(queue), Some(tray)) = (&self.card.queue, seat.tray) {
            items::paint_bare(queue, tray, pen);
            let style = pen.small(Tone::Ink).bold().centered();
            let at = tray.at(0.5, 1.0).moved(0.0, pen.unit * 0.7);
            paint_text_background(
                Rect::around(at, style.width(queue.words()) / 2.0, style.size * 0.52),
                pen,
            );
            pen.text(queue.words(), at, style);
        }
        let (down, share) = match self.kind {
            NodeKind::Client => (0.4, 0.8),
            NodeKind::Storage => (0.64, 0.7),
            _ => (0.5, 1.0),
        };
        let body = seat.body;
        let face = Rect::around(
            body.at(0.5, down),
            body.width * self.text_width_share() / 2.0,
            body.height * share / 2.0,
        );
        let radius = (face.width / 2.0).min(face.height * 0.43);
        match self.card.value.as_ref().filter(|_| seat.inside.value) {
            Some(Item::Clock) => self.paint_clock(face.center(), radius, pen),
            Some(&Item::Countdown(tone, end, length)) => {
                let left = (end - self.clock).max(0.0);
                let span = [(0.0, (left / length.max(left).max(1e-9)) as f32)];
                let rim = Some(Stroke::new(tone, 1.2));
                pen.list
                    .circles([face.center()], radius, Some(Tone::Paper.into()), rim);
                pen.list
                    .sectors(face.center(), 0.0, radius, span, Paint::from(tone.area()));
            }
            Some(value) if seat.inside.name => {
                let name = self.style(0.0, Tone::Ink, pen);
                let rest = face.inset(face.width * 0.04, face.height * 0.15);
                let style = self.largest_style(value, rest, pen);
                pen.text(
                    self.name(),
                    face.center().moved(0.0, -style.size * 0.56),
                    name,
                );
                pen.text(
                    value.words(),
                    face.center().moved(0.0, name.size * 0.5),
                    style,
                );
            }
            Some(value) => {
                _ = pen.text(
                    value.words(),
                    face.center(),
                    self.largest_style(value, face, pen),
                )
            }
            None if seat.inside.name => {
                let name = Item::Text(self.name().into(), Tone::Ink);
                let style = self.largest_style(&name, face.inset(0.0, face.height * 0.2), pen);
                pen.text(self.name(), face.center(), style);
            }
            None => {}
        }
    }

    fn is_solid(&self) -> bool {
        self.status == NodeStatus::Up && self.card.is_leader && self.kind == NodeKind::Server
    }

    fn style(&self, factor: f32, tone: Tone, pen: &Pen) -> TextStyle {
        let tone = match self.status {
            NodeStatus::Up => tone,
            NodeStatus::Down => Tone::Bad,
            NodeStatus::Paused => Tone::Muted,
        };
        let style = pen.scaled(factor, tone).centered();
        if self.is_solid() {
            style.on(self.card.tone.unwrap_or(Tone::Ink))
        } else {
            style
        }
    }

    /// The largest type in which a value fits a rectangle.
    fn largest_style(&self, value: &Item, available: Rect, pen: &Pen) -> TextStyle {
        let across =
            available.width * 0.92 / pen.body(Tone::Ink).bold().width(value.words()).max(1.0);
        let factor = across.min(available.height * 0.52 / pen.unit).min(1.5);
        self.style(factor, value.tone().unwrap_or(Tone::Ink), pen)
            .bold()
    }

    fn paint_clock(&self, centre: Point, radius: f32, pen: &mut Pen) {
        let tone = if self.is_solid() {
            Tone::Paper
        } else {
            self.card.tone.unwrap_or(Tone::Ink)
        };
        let mark = |second: u8| {
            let turn = f32::from(second) / f32::from(DIAL_SECONDS);
            let inner = if second.is_multiple_of(3) { 0.72 } else { 0.86 };
            (
                centre.at_turn(radius * inner, turn),
                centre.at_turn(radius, turn),
            )
        };
        pen.list
            .segments((0..DIAL_SECONDS).map(mark), Stroke::new(Tone::Muted, 1.2));
        let turn = (self.clock / f64::from(DIAL_SECONDS)).fract() as f32;
        let error = (self.skew / f64::from(DIAL_SECONDS)).clamp(-1.0, 1.0) as f32;
        if error.abs() > 0.002 {
            let from = (turn - error.max(0.0)).rem_euclid(1.0);
            pen.list.sectors(
                centre,
                0.0,
                radius,
                [(from, from + error.abs())],
                Paint::new(Tone::Bad, 0.3),
            );
        }
        let hand = (
            centre.at_turn(-radius * 0.15, turn),
            centre.at_turn(radius * 0.82, turn),
        );
        pen.list
            .segments([hand], Stroke::new(tone, (radius * 0.11).max(2.0)));
        pen.list
            .circles([centre], radius * 0.13, Some(tone.into()), None);
    }

    /// Its text alternative; none if it shows only its name.
    pub fn describe(&self) -> Option<String> {
        let card = &self.card;
        let row = |row: &Row| {
            format!("{} {}", row.label, item::describe(&row.items))
                .trim()
                .to_owned()
        };
        let mut parts = vec![card.role.to_string()];
        parts.extend(
            card.value
                .iter()
                .map(|value| value.at(self.clock).describe()),
        );
        parts.extend(
            card.queue
                .iter()
                .map(|queue| format!("queue {}", queue.describe())),
        );
        parts.extend(card.rows.iter().map(row));
        parts.push(card.caption.trim_end_matches('.').to_owned());
        parts.retain(|part| !part.is_empty());
        (!parts.is_empty()).then(|| format!("{}: {}.", self.name(), parts.join("; ")))
    }
}
