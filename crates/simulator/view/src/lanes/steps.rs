//! The diagram as a sequence of steps: lifelines run downwards, and each event has a row.
//!
//! Time is counted in steps here, so an event and its arrows all use the step's number as their
//! time.

use super::{Arrow, Event, Lane, LaneDiagram};
use crate::display::{Dash, Point, Rect, Stroke};
use crate::mechanism::{Badge, Pen};
use crate::panel::Tone;

/// The widths of the columns for event names and times, as multiples of the font size.
const NAME_COLUMN_WIDTH: f32 = 6.0;
const TIME_COLUMN_WIDTH: f32 = 3.8;
/// The maximum number of steps shown, which are the latest.
const ROWS_MAX: usize = 14;

/// The contents of an event's row.
#[derive(Debug)]
pub struct Step {
    /// When it happened in the run.
    pub seconds: f64,
    /// The event's name, in a word or two.
    pub name: &'static str,
    /// The symbol on its lifeline, if any.
    pub symbol: Option<Symbol>,
    /// The colour of the name and the symbol.
    pub tone: Tone,
}

/// The symbol for a step on its lifeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Symbol {
    /// The node sends something.
    Disc,
    /// The node has won, as in an election.
    Star,
    /// One of its timers has expired.
    Clock,
}

/// The minimum width of a step diagram with this number of lanes, as a multiple of the font size.
#[must_use]
pub fn steps_width(lanes: usize) -> f32 {
    NAME_COLUMN_WIDTH + 1.4 + 1.25 * lanes as f32
}

impl LaneDiagram<Step> {
    /// Paints as many of the latest steps as fit, beneath the first of the titles that fits.
    pub fn paint_steps(&self, titles: &[&str], area: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let count = self.lanes.len() as f32;
        let (header, body) = area.split_top(1.9 * unit);
        let has_times = body.width >= (NAME_COLUMN_WIDTH + TIME_COLUMN_WIDTH + 2.0 * count) * unit;
        let times = if has_times {
            TIME_COLUMN_WIDTH * unit
        } else {
            0.0
        };
        let lanes = body.split_left(times + NAME_COLUMN_WIDTH * unit).1;
        let x = |lane: usize| lanes.x + (lane as f32 + 0.5) * lanes.width / count;

        let title = pen.small(Tone::Ink).bold();
        let y = header.center().y;
        let available_width = x(0) - header.x - unit;
        pen.text_within(titles, Point::new(header.x, y), title, available_width);
        for (index, lane) in self.lanes.iter().enumerate() {
            lifeline(lane, Point::new(x(index), y), body, pen);
        }

        let rows = ((body.height / (1.45 * unit)).max(1.0) as usize).min(ROWS_MAX);
        let pitch = body.height / rows as f32;
        let latest = &self.events[self.events.len().saturating_sub(rows)..];
        for (row, event) in latest.iter().enumerate() {
            let step = &event.mark;
            let y = body.y + (row as f32 + 0.5) * pitch;
            if has_times {
                let time = step.seconds;
                let available_width = times - 0.6 * unit;
                let wordings = [&*format!("{time:.2} s"), &format!("{time:.0} s"), ""];
                let at = Point::new(body.x + times - 0.6 * unit, y);
                pen.text_within(
                    &wordings,
                    at,
                    pen.small(Tone::Muted).right(),
                    available_width,
                );
            }
            let style = match step.symbol {
                Some(Symbol::Clock) => pen.small(step.tone),
                _ => pen.small(step.tone).bold(),
            };
            pen.text(step.name, Point::new(body.x + times, y), style);
            let place = |lane| Point::new(x(lane), y);
            self.paint_arrows(event, place, pen);
            step.paint_symbol(place(event.lane), pen);
        }
    }

    /// Draws a step's messages along one shared horizontal line. Each has an arrowhead where it
    /// arrives or, if it is lost, a cross on the other node's lifeline. A message from another node
    /// starts at a small ring.
    fn paint_arrows(&self, event: &Event<Step>, place: impl Fn(usize) -> Point, pen: &mut Pen) {
        let origin = place(event.lane);
        let size = symbol_size(pen);
        let arrows = self.arrows.iter().filter(|arrow| arrow.from.1 == event.at);
        let peer = |arrow: &Arrow| {
            if arrow.from.0 == event.lane {
                arrow.to.0
            } else {
                arrow.from.0
            }
        };
        let ends = arrows.clone().map(|arrow| place(peer(arrow)).x);
        let (left, right) = ends.fold((origin.x, origin.x), |span, x| {
            (span.0.min(x), span.1.max(x))
        });
        if let Some(first) = arrows.clone().next().filter(|_| left < right) {
            let shaft = (
                Point::new(left + 2.0, origin.y),
                Point::new(right - 2.0, origin.y),
            );
            pen.list.segments([shaft], Stroke::new(first.tone, 1.6));
        }
        for arrow in arrows {
            if arrow.is_lost {
                pen.badge(place(peer(arrow)), size, Badge::Cross, Tone::Bad);
                continue;
            }
            let (from, to) = (place(arrow.from.0), place(arrow.to.0));
            let head = (to, from.direction_to(to));
            pen.list.arrows([head], size * 1.5, arrow.tone.into());
            if arrow.from.0 != event.lane {
                let edge = pen.outline(self.lanes[arrow.from.0].tone);
                let paper = Some(Tone::Paper.into());
                pen.list.circles([from], size * 0.75, paper, Some(edge));
            }
        }
    }
}

fn symbol_size(pen: &Pen) -> f32 {
    pen.unit * 0.42
}

/// A lane's name at `heading`, and its line through the whole body.
fn lifeline(lane: &Lane, heading: Point, body: Rect, pen: &mut Pen) {
    let (tone, stroke) = if lane.is_down {
        (Tone::Bad, Stroke::new(Tone::Bad, 1.2).dashed(Dash::Dotted))
    } else {
        (lane.tone, Stroke::new(Tone::Muted, 1.2).faded(0.3))
    };
    pen.text(&lane.name, heading, pen.body(tone).bold().centered());
    let [top, bottom] = [body.y, body.bottom()].map(|y| Point::new(heading.x, y));
    pen.list.segments([(top, bottom)], stroke);
}

impl Step {
    fn paint_symbol(&self, at: Point, pen: &mut Pen) {
        let size = symbol_size(pen);
        let tone = self.tone;
        match self.symbol {
            None => {}
            Some(Symbol::Disc) => pen.list.circles([at], size * 0.85, Some(tone.into()), None),
            Some(Symbol::Star) => pen.badge(at, size * 1.25, Badge::Star, tone),
            Some(Symbol::Clock) => {
                let paper = Some(Tone::Paper.into());
                let stroke = Stroke::new(tone, 1.4);
                pen.list.circles([at], size * 1.1, paper, Some(stroke));
                let hands = [
                    at.moved(0.0, -size * 0.7),
                    at,
                    at.moved(size * 0.55, size * 0.2),
                ];
                pen.list.polyline(hands, false, None, Some(stroke));
            }
        }
    }
}
