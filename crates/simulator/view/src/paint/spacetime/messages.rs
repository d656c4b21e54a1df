//! Messages as arrows from their sending to their arrival.

use super::frame::SpaceTimeFrame;
use super::way::{Way, Ways};
use crate::display::{Bounds, Dash, Point, Stroke, TargetKind};
use crate::paint::context::{PaintContext, cross, tone_number};
use crate::panel::Tone;
use crate::sentences;
use crate::spacetime::{MessageFate, SpaceTime, SpaceTimeMessage};

/// The opacity of anything that is uncertain or only hinted at.
const HINT_OPACITY: f32 = 0.45;
/// Up to this many messages, a lost one has a dotted line to its intended destination.
const MAX_INTENDED_PATHS: usize = 80;

/// An arrow in a batch: (style, index of its first point, 0, index of its message). Sorting groups
/// the arrows by style.
type BatchEntry = (u32, u32, u32, u32);

/// The messages of a diagram, to be drawn.
pub struct Arrows<'a> {
    data: &'a SpaceTime,
    frame: &'a SpaceTimeFrame,
    /// The path of each message; `None` if none of it is visible.
    ways: Vec<Option<Way>>,
    /// The originally scheduled paths of messages that were held back.
    original_paths: Vec<Way>,
    /// The line width, which shrinks as the number of messages grows.
    width: f32,
    head: f32,
    /// The lines' opacity. With very many messages, only highlighted ones are opaque.
    opacity: f32,
}

impl<'a> Arrows<'a> {
    pub fn new(data: &'a SpaceTime, frame: &'a SpaceTimeFrame, small: f32) -> Self {
        let (width, head, opacity) = match data.messages.len() {
            0..=60 => (0.115, 0.72, 1.0),
            61..=400 => (0.095, 0.58, 1.0),
            _ => (0.075, 0.42, HINT_OPACITY),
        };
        let ways = Ways::new(data, frame);
        let original_paths = data.messages.iter().filter_map(|message| {
            let planned = message.planned_ns?;
            ways.of(&SpaceTimeMessage {
                arrives_ns: Some(planned),
                fate: MessageFate::Delivered { at_ns: planned },
                ..message.clone()
            })
        });
        Self {
            data,
            frame,
            original_paths: original_paths.collect(),
            ways: data
                .messages
                .iter()
                .map(|message| ways.of(message))
                .collect(),
            width: (small * width).max(0.75),
            head: (small * head).max(4.0),
            opacity,
        }
    }

    pub fn paint(&self, context: &mut PaintContext) {
        self.original_paths(context);
        self.intended_paths(context);
        self.paint_batched(context);
        for (message, path) in self.visible() {
            if self.is_drawn_alone(message, path) {
                self.paint_single(message, path, context);
            }
        }
        self.losses(context);
        self.waits(context);
    }

    /// The messages that are at least partly visible.
    fn visible(&self) -> impl Iterator<Item = (&SpaceTimeMessage, &Way)> {
        let pairs = self.data.messages.iter().zip(&self.ways);
        pairs.filter_map(|(message, path)| Some((message, path.as_ref()?)))
    }

    /// The selected message with its path, if it is visible.
    pub fn selected(&self) -> impl Iterator<Item = (&SpaceTimeMessage, &Way)> {
        self.visible()
            .filter(|(message, _)| self.data.selected.is_message(&message.id))
    }

    /// The other visible messages, with their paths.
    pub fn unselected(&self) -> impl Iterator<Item = (&SpaceTimeMessage, &Way)> {
        self.visible()
            .filter(|(message, _)| !self.data.selected.is_message(&message.id))
    }

    /// Whether a message is highlighted, because it is selected or a command has changed it.
    pub fn stands_out(&self, message: &SpaceTimeMessage) -> bool {
        message.command.is_some() || self.data.selected.is_message(&message.id)
    }

    /// The lines of all arrows, as pairs of points.
    pub fn lines(&self, out: &mut Vec<Point>) {
        out.clear();
        for (_, path) in self.visible() {
            match path.bow {
                Some(bow) => out.extend([path.start, bow, bow, path.end]),
                None => out.extend([path.start, path.end]),
            }
        }
    }

    fn is_drawn_alone(&self, message: &SpaceTimeMessage, path: &Way) -> bool {
        self.stands_out(message) || path.bow.is_some()
    }

    /// The tone of a message's arrow and label.
    pub fn tone(&self, message: &SpaceTimeMessage) -> Tone {
        if self.stands_out(message) {
            Tone::Accent
        } else {
            message.tone
        }
    }

    /// Draws the ordinary arrows, in one batch per style.
    fn paint_batched(&self, context: &mut PaintContext) {
        let mut order = core::mem::take(&mut context.list.scratch.order);
        let mut points = core::mem::take(&mut context.list.scratch.places);
        order.clear();
        points.clear();
        for (index, path) in self.ways.iter().enumerate() {
            let message = &self.data.messages[index];
            if let Some(path) = path.filter(|path| !self.is_drawn_alone(message, path)) {
                let style = tone_number(message.tone) * 2 + u32::from(message.copy);
                order.push((style, points.len() as u32, 0, index as u32));
                let tip = tip(message, &path).unwrap_or(Point::new(f32::NAN, f32::NAN));
                points.extend([path.start, path.certain, path.end, tip, path.along]);
            }
        }
        order.sort_unstable();
        for group in order.chunk_by(|first, other| first.0 == other.0) {
            let first = &self.data.messages[group[0].3 as usize];
            let at = |entry: &BatchEntry, part: usize| points[entry.1 as usize + part];
            let stroke = Stroke::new(first.tone, self.width);
            let hints = group.iter().map(|entry| (at(entry, 1), at(entry, 2)));
            let hints = hints.filter(|(from, to)| from != to);
            context
                .list
                .segments(hints, stroke.faded(HINT_OPACITY).dashed(Dash::Dotted));
            let lines = group.iter().map(|entry| (at(entry, 0), at(entry, 1)));
            context
                .list
                .segments(lines, stroke.faded(self.opacity).dashed(dash(first)));
            let heads = group.iter().map(|entry| (at(entry, 3), at(entry, 4)));
            let heads = heads.filter(|(tip, _)| tip.x.is_finite());
            context.list.arrows(heads, self.head, first.tone.into());
        }
        context.list.scratch.order = order;
        context.list.scratch.places = points;
    }

    /// Draws a highlighted message, or one from a node to itself.
    fn paint_single(&self, message: &SpaceTimeMessage, path: &Way, context: &mut PaintContext) {
        let selected = self.data.selected.is_message(&message.id);
        let tone = self.tone(message);
        let (thicker, larger) = match (selected, self.stands_out(message)) {
            (true, _) => (2.2, 1.4),
            (false, true) => (1.4, 1.15),
            (false, false) => (1.0, 1.0),
        };
        let width = self.width * thicker;
        let stroke = Stroke::new(tone, width).dashed(dash(message));
        if let Some(bow) = path.bow {
            let corners = [path.start, bow, path.end];
            context.list.polyline(corners, false, None, Some(stroke));
        } else {
            if path.certain != path.end {
                let hint = stroke.faded(HINT_OPACITY).dashed(Dash::Dotted);
                context.list.segments([(path.certain, path.end)], hint);
            }
            context.list.segments([(path.start, path.certain)], stroke);
        }
        if let Some(tip) = tip(message, path) {
            let heads = [(tip, path.along)];
            context.list.arrows(heads, self.head * larger, tone.into());
        }
        if selected {
            let fill = Some(tone.into());
            context.list.circles([path.start], width * 1.3, fill, None);
        }
    }

    /// Draws the original path of each message that a command held back.
    fn original_paths(&self, context: &mut PaintContext) {
        let original_paths = self
            .original_paths
            .iter()
            .map(|path| (path.start, path.end));
        let stroke = Stroke::new(Tone::Accent, self.width).faded(HINT_OPACITY);
        context
            .list
            .segments(original_paths, stroke.dashed(Dash::Dotted));
    }

    /// The paths of the messages that were lost within the window.
    fn lost(&self) -> impl Iterator<Item = Way> {
        let lost = self.visible().filter(|(message, _)| is_lost(message));
        lost.map(|(_, path)| *path).filter(|path| path.ends_inside)
    }

    /// Collects the points at which messages were lost on arrival at a node.
    pub fn losses_at_nodes(&self, out: &mut Vec<Point>) {
        out.clear();
        if self.opacity >= 1.0 {
            out.extend(
                self.lost()
                    .filter(|path| path.end == path.aim)
                    .map(|path| path.end),
            );
        }
    }

    /// Continues each lost message as a dotted line to its intended destination.
    fn intended_paths(&self, context: &mut PaintContext) {
        if self.data.messages.len() > MAX_INTENDED_PATHS {
            return;
        }
        let intended_paths = self.lost().map(|path| (path.end, path.aim));
        let stroke = Stroke::new(Tone::Bad, self.width).faded(HINT_OPACITY * 0.7);
        context
            .list
            .segments(intended_paths, stroke.dashed(Dash::Dotted));
    }

    /// A cross where a message was lost.
    fn losses(&self, context: &mut PaintContext) {
        let arm = (self.head * 0.5).max(2.6);
        let crosses = self.lost().flat_map(|path| cross(path.end, arm));
        let stroke = Stroke::new(Tone::Bad, (arm * 0.42).max(1.3));
        context.list.segments(crosses, stroke);
    }

    /// For each message that reached a paused node, draws a line along the lane until it was
    /// handled.
    fn waits(&self, context: &mut PaintContext) {
        let frame = self.frame;
        let waits = self.data.messages.iter().filter_map(|message| {
            let until = match message.fate {
                MessageFate::Delivered { at_ns } => at_ns,
                MessageFate::InFlight => self.data.known_ns,
                MessageFate::Dropped { .. } => return None,
            };
            let since = message.arrives_ns.filter(|since| *since < until)?;
            // Along the lower edge of the pause's box.
            let y = frame.y_of(message.to)? + frame.box_height(context.sizes.small) * 0.38;
            let (from, to) = (frame.x_of(since), frame.x_of(until));
            (to - from > 1.0).then_some((Point::new(from, y), Point::new(to, y)))
        });
        context
            .list
            .segments(waits, Stroke::new(Tone::Ink, self.width * 1.8));
    }

    /// Draws a dot on the arrow of each message that is in flight at the cursor, matching its
    /// progress on the stage.
    pub fn dots(&self, context: &mut PaintContext) {
        let cursor = self.data.cursor_ns;
        if !self.frame.is_in_window(cursor) {
            return;
        }
        let x = self.frame.x_of(cursor);
        let radius = self.head * 0.42;
        let places = self.visible().filter_map(|(message, path)| {
            let arrives = message.arrives_ns?.min(message.end_ns());
            let is_in_flight = (message.sent_ns..arrives).contains(&cursor);
            let width = path.end.x - path.start.x;
            if !is_in_flight || path.bow.is_some() || width < 1.0 {
                return None;
            }
            let share = ((x - path.start.x) / width).clamp(0.0, 1.0);
            Some(path.start.toward(path.end, share))
        });
        let ring = Stroke::new(Tone::Paper, radius * 0.5);
        let fill = Some(Tone::Ink.into());
        context.list.circles(places, radius, fill, Some(ring));
    }

    /// Adds a target for every message, and a draggable one for every arrowhead.
    pub fn targets(&self, context: &mut PaintContext) {
        for (message, path) in self.visible() {
            let line = Bounds::Line {
                from: path.bow.unwrap_or(path.start),
                to: path.end,
            };
            context
                .list
                .add_target(TargetKind::Message, line, &message.id, |out| {
                    sentences::push_space_time_message(out, self.data, message);
                });
            if let Some(tip) = tip(message, path) {
                let back = self.head * 0.5;
                let bounds = Bounds::Circle {
                    center: tip.moved(-path.along.x * back, -path.along.y * back),
                    radius: self.head * 0.6,
                };
                context
                    .list
                    .add_twin_target(TargetKind::MessageHead, bounds);
            }
        }
    }
}

fn dash(message: &SpaceTimeMessage) -> Dash {
    if message.copy {
        Dash::Dashed
    } else {
        Dash::Solid
    }
}

fn is_lost(message: &SpaceTimeMessage) -> bool {
    matches!(message.fate, MessageFate::Dropped { .. })
}

/// The position of the arrowhead; `None` for a message that is lost, or ends outside the window.
fn tip(message: &SpaceTimeMessage, path: &Way) -> Option<Point> {
    (path.ends_inside && !is_lost(message)).then_some(path.end)
}
