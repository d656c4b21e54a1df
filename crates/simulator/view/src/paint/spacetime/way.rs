//! The path of a message through the diagram.

use super::frame::SpaceTimeFrame;
use crate::display::Point;
use crate::spacetime::{DropPlace, MessageFate, SpaceTime, SpaceTimeMessage};

/// How far along its path a message is drawn if the network dropped it on sending, as a fraction of
/// the typical latency.
const LOST_AT_FRACTION: f32 = 0.42;

/// The visible part of a message's path.
#[derive(Clone, Copy, Debug)]
pub struct Way {
    /// Where it begins, or enters the window.
    pub start: Point,
    /// Where it ends, or leaves the window.
    pub end: Point,
    /// The unit vector along it.
    pub along: Point,
    /// The point up to which the path is known, which may be `end`.
    pub certain: Point,
    /// Whether it ends within the window.
    pub ends_inside: bool,
    /// Where it would have ended if it had not been lost; else `end`.
    pub aim: Point,
    /// The apex of the arc, for a message from a node to itself.
    pub bow: Option<Point>,
}

/// Computes messages' paths.
pub struct Ways<'a> {
    pub data: &'a SpaceTime,
    pub frame: &'a SpaceTimeFrame,
    /// A typical latency, for messages that never had an arrival time.
    typical_latency_ns: u64,
}

impl<'a> Ways<'a> {
    pub fn new(data: &'a SpaceTime, frame: &'a SpaceTimeFrame) -> Self {
        let flights = data.messages.iter().filter_map(|message| {
            let flight = message.arrives_ns?.checked_sub(message.sent_ns)?;
            Some(u128::from(flight))
        });
        let (sum, count) = flights.fold((0, 0), |(sum, count), flight| (sum + flight, count + 1));
        let max_ns = frame.length_ns() / 6;
        let typical_latency_ns = match count {
            0 => frame.length_ns() / 16,
            count => ((sum / count) as u64).min(max_ns),
        };
        Self {
            data,
            frame,
            typical_latency_ns,
        }
    }

    /// The path of a message; `None` if none of it is visible.
    pub fn of(&self, message: &SpaceTimeMessage) -> Option<Way> {
        let frame = self.frame;
        let data = self.data;
        let (from, to) = (frame.row_of(message.from)?, frame.row_of(message.to)?);
        if from == to && frame.lane_of(from).is_none() {
            // Both nodes are in the shared row for nodes without a lane, so there is nothing to
            // draw.
            return None;
        }
        let due = match message.arrives_ns {
            Some(arrives) => arrives.max(message.sent_ns),
            None => message.sent_ns.saturating_add(self.typical_latency_ns),
        };
        let start = Point::new(frame.x_unclamped(message.sent_ns), frame.y_of_row(from));
        let aim = Point::new(frame.x_unclamped(due), frame.y_of_row(to));
        let share = self.travelled_fraction(message, (from, to), due);
        let end = start.toward(aim, share);
        let certain = match message.fate {
            MessageFate::InFlight => fraction(message.sent_ns, due, data.known_ns),
            _ => 1.0,
        };
        let length = start.distance(aim).max(1e-3);
        let along = Point::new((aim.x - start.x) / length, (aim.y - start.y) / length);
        if from == to {
            return self.bow(start, aim);
        }
        let (left, right) = (frame.plot().x, frame.plot().right());
        if end.x < left || start.x > right {
            return None;
        }
        let clip = |point: Point| clip(start, end, point, (left, right));
        Some(Way {
            start: clip(start),
            end: clip(end),
            along,
            certain: clip(start.toward(end, certain)),
            ends_inside: (left..=right).contains(&end.x),
            aim: self::clip(start, aim, aim, (left, right)),
            bow: None,
        })
    }

    /// The path of a message from a node to itself, which arches above the lane and comes back.
    fn bow(&self, start: Point, aim: Point) -> Option<Way> {
        let plot = self.frame.plot();
        if aim.x < plot.x || start.x > plot.right() {
            return None;
        }
        let height = self.frame.pitch() * 0.38;
        let start = Point::new(start.x.clamp(plot.x, plot.right()), start.y);
        let width = (aim.x - start.x).max(height * 0.6);
        let end = Point::new((start.x + width).min(plot.right()), start.y);
        let bow = start.toward(end, 0.5).moved(0.0, -height);
        let length = bow.distance(end).max(1e-3);
        Some(Way {
            start,
            end,
            along: Point::new((end.x - bow.x) / length, (end.y - bow.y) / length),
            certain: end,
            ends_inside: true,
            aim: end,
            bow: Some(bow),
        })
    }

    /// The fraction of its path that a message travels.
    fn travelled_fraction(
        &self,
        message: &SpaceTimeMessage,
        (from, to): (u32, u32),
        due: u64,
    ) -> f32 {
        let MessageFate::Dropped { at_ns, place, .. } = &message.fate else {
            return 1.0;
        };
        match place {
            DropPlace::AtTheReceiver => 1.0,
            DropPlace::OnTheWay if message.arrives_ns.is_none() => LOST_AT_FRACTION,
            DropPlace::OnTheWay => fraction(message.sent_ns, due, *at_ns),
            DropPlace::AtTheCut => self.fraction_at_partition(message, (from, to), due, *at_ns),
        }
    }

    /// The fraction of its path at which a message meets a partition. That is the first line
    /// between two sides, unless the message had already passed that line when the partition began,
    /// in which case it is the message's position at that time.
    fn fraction_at_partition(
        &self,
        message: &SpaceTimeMessage,
        (from, to): (u32, u32),
        due: u64,
        at: u64,
    ) -> f32 {
        let covers = |from_ns: u64, to_ns: Option<u64>| {
            from_ns <= at && to_ns.is_none_or(|until| until >= at)
        };
        let span = self.data.partitions.iter().rev();
        let Some(span) = span.clone().find(|span| covers(span.from_ns, span.to_ns)) else {
            return 0.5;
        };
        let side = |row: u32| {
            let lane = self.frame.lane_of(row)?;
            span.sides.get(lane as usize).copied()
        };
        let rows = from.abs_diff(to);
        let step = |count: u32| {
            if to > from {
                from + count
            } else {
                from - count
            }
        };
        let crossed = (1..=rows).find(|count| side(step(*count)) != side(from));
        let line = crossed.map_or(0.5, |count| (count as f32 - 0.5) / rows as f32);
        if message.arrives_ns.is_none() {
            return line;
        }
        line.max(fraction(message.sent_ns, due, span.from_ns))
    }
}

/// The fraction of the way from `from` to `to` at which `at` lies, from 0 to 1.
fn fraction(from: u64, to: u64, at: u64) -> f32 {
    if at >= to {
        return 1.0;
    }
    (at.saturating_sub(from) as f64 / (to - from).max(1) as f64) as f32
}

/// Moves a point along its line until its x is between two bounds.
fn clip(start: Point, end: Point, point: Point, (left, right): (f32, f32)) -> Point {
    let width = end.x - start.x;
    if width < 1e-3 || (left..=right).contains(&point.x) {
        return point;
    }
    let x = point.x.clamp(left, right);
    Point::new(x, start.toward(end, (x - start.x) / width).y)
}
