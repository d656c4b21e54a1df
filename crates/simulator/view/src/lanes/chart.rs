//! The diagram on a chart, which supplies the time axis, the lanes' names and the faults' marks.

use super::{Annotations, Arrow, Event, Lane, LaneDiagram, Moment};
use crate::chart::{Axis, Chart, Layer, Plot, number};
use crate::display::{Paint, Point, Rect, Stroke};
use crate::mechanism::Pen;
use crate::panel::Tone;

/// The text alternative lists this many of a lane's latest events.
const MAX_DESCRIBED: usize = 12;

/// An event's caption. It is drawn in a small box (a *chip*) if the event is an instant, and
/// otherwise in a bar.
#[derive(Debug)]
pub struct Caption {
    /// The text. If it is empty, an instant is drawn as a dot, or as a cross if it is a failure.
    pub words: String,
    /// Its colour.
    pub tone: Tone,
    /// Whether its box is tinted, or only outlined.
    pub is_solid: bool,
}

impl LaneDiagram<Caption> {
    /// A chart between two times in seconds, with arrows drawn up to their progress at `now`.
    #[must_use]
    pub fn chart(
        mut self,
        title: &str,
        (from, to): (f64, f64),
        now: f64,
        mut annotations: Annotations,
    ) -> Chart {
        let now = now.min(to);
        self.events
            .retain(|event| event.until.unwrap_or(event.at) >= from && event.at <= to);
        self.arrows
            .retain(|arrow| arrow.to.1 >= from && arrow.from.1 <= now);
        annotations.clip((from, to));
        let mut chart = Chart::new(Axis::time(from, to), Axis::new(title, ""));
        for lane in &self.lanes {
            chart = chart.lane(&lane.name, Vec::new());
        }
        chart.layer(LaneLayer {
            diagram: self,
            annotations,
            from,
            now,
        })
    }
}

/// Maps a chart's lanes and times to canvas positions.
#[derive(Clone, Copy)]
pub(super) struct Grid<'a> {
    pub plot: &'a Plot,
    /// The area that the lanes share.
    pub area: Rect,
    /// The height of a lane.
    pub pitch: f32,
}

impl Grid<'_> {
    pub fn place(&self, (lane, time): Moment) -> Point {
        Point::new(
            self.plot.x_of(time),
            self.area.y + (lane as f32 + 0.5) * self.pitch,
        )
    }
}

/// The part of a diagram that is in view.
#[derive(Debug)]
struct LaneLayer {
    diagram: LaneDiagram<Caption>,
    annotations: Annotations,
    /// Arrows are drawn between these times.
    from: f64,
    now: f64,
}

impl Layer for LaneLayer {
    fn paint(&self, plot: &Plot, area: Rect, pen: &mut Pen) {
        let pitch = area.height / self.diagram.lanes.len() as f32;
        let grid = Grid { plot, area, pitch };
        self.annotations.paint_cuts(grid, pen);
        let mut painter = Painter {
            diagram: &self.diagram,
            from: self.from,
            now: self.now,
            grid,
            height: (pen.unit * 1.5).min(pitch - 1.0),
            chips: Vec::new(),
            pen,
        };
        painter.place_chips();
        painter.paint();
        self.annotations.paint_labels(grid, self.now, pen);
    }

    fn says(&self, text: &str) -> bool {
        let mut events = self.diagram.events.iter();
        events.any(|event| event.mark.words.eq_ignore_ascii_case(text))
            || self.annotations.says(text)
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = self.diagram.describe();
        sentences.extend(self.annotations.describe(&self.diagram.lanes));
        sentences
    }
}

impl LaneDiagram<Caption> {
    fn describe(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for (lane, Lane { name, .. }) in self.lanes.iter().enumerate() {
            let lane_events = self.events.iter().filter(|event| event.lane == lane);
            let lane_events: Vec<String> = lane_events.map(Event::describe).collect();
            if !lane_events.is_empty() {
                let latest = &lane_events[lane_events.len().saturating_sub(MAX_DESCRIBED)..];
                sentences.push(format!("{name}: {}.", latest.join(", ")));
            }
        }
        for arrow in &self.arrows[self.arrows.len().saturating_sub(MAX_DESCRIBED)..] {
            let (from, to) = (&self.lanes[arrow.from.0].name, &self.lanes[arrow.to.0].name);
            let what = if arrow.is_lost {
                "lost message"
            } else {
                "message"
            };
            sentences.push(format!(
                "A {what} from {from} to {to} at {} s.",
                number(arrow.from.1)
            ));
        }
        sentences
    }
}

impl Caption {
    /// Draws the caption's box and words. Even a solid box is only tinted, since small text is hard
    /// to read on a full colour.
    fn paint_box(&self, pen: &mut Pen, rect: Rect, text: &str) {
        if !self.is_solid {
            return pen.entry(rect, &[text, ""], self.tone, false);
        }
        let radius = rect.height.min(rect.width) * 0.22;
        let tint = Paint::new(self.tone.area(), 0.25);
        let edge = Stroke::new(self.tone, 1.2);
        pen.list.rect(rect, radius, Some(Tone::Paper.into()), None);
        pen.list.rect(rect, radius, Some(tint), Some(edge));
        let style = pen.small(Tone::Ink).bold().centered();
        pen.text_within(&[text, ""], rect.center(), style, rect.width - 3.0);
        pen.reserve(rect);
    }
}

impl Event<Caption> {
    fn describe(&self) -> String {
        let text = match (&*self.mark.words, self.mark.tone) {
            ("", Tone::Bad) => "a failure",
            ("", _) => "an event",
            (text, _) => text,
        };
        match self.until {
            Some(until) => format!("{text} from {} s to {} s", number(self.at), number(until)),
            None => format!("{text} at {} s", number(self.at)),
        }
    }
}

struct Painter<'a, 'p> {
    diagram: &'a LaneDiagram<Caption>,
    from: f64,
    now: f64,
    grid: Grid<'a>,
    /// The height of a chip or a bar.
    height: f32,
    /// The chips (small labelled boxes) of those instant events that have room for one.
    chips: Vec<(&'a Event<Caption>, Rect)>,
    pen: &'a mut Pen<'p>,
}

impl Painter<'_, '_> {
    /// The rectangle for a chip centred on a point; `None` if it does not fit or overlaps another.
    fn free_rect(&self, text: &str, middle: Point) -> Option<Rect> {
        let style = self.pen.small(Tone::Ink).bold();
        let width = self.pen.area.right() - self.grid.area.x;
        let bounds = Rect {
            width,
            ..self.grid.area
        };
        let rect = Rect::around(middle, style.width(text) / 2.0 + 4.0, self.height / 2.0);
        let rect = rect.kept_within(bounds);
        let fits = rect.width <= width && self.height >= style.size;
        let is_free = !self.chips.iter().any(|(_, other)| other.overlaps(&rect));
        (!text.is_empty() && fits && is_free).then_some(rect)
    }

    /// Places the chips, starting with failures and those that the narration mentions. In a tall
    /// lane, a chip can go above or below another.
    fn place_chips(&mut self) {
        let step = self.height + 1.0;
        let rows = (self.grid.pitch / step).clamp(1.0, 3.0) as usize;
        for is_urgent in [true, false] {
            for event in self
                .diagram
                .events
                .iter()
                .filter(|event| event.until.is_none())
            {
                if is_urgent
                    == (event.mark.tone == Tone::Bad || self.pen.is_marked(&event.mark.words))
                {
                    let at = self.grid.place((event.lane, event.at));
                    let mut shifts = [0.0, -step, step].into_iter().take(rows);
                    let chip =
                        shifts.find_map(|by| self.free_rect(&event.mark.words, at.moved(0.0, by)));
                    self.chips.extend(chip.map(|rect| (event, rect)));
                }
            }
        }
    }

    fn paint(&mut self) {
        let diagram = self.diagram;
        for lane in 0..diagram.lanes.len() {
            let start = self.grid.place((lane, self.from));
            let stroke = Stroke::new(Tone::Muted, 1.0).faded(0.4);
            self.pen
                .line(start, start.moved(self.grid.area.width, 0.0), stroke);
        }
        for arrow in &diagram.arrows {
            self.arrow(arrow);
        }
        for event in &diagram.events {
            let at = self.grid.place((event.lane, event.at));
            match event.until {
                Some(until) => self.bar(event, at, self.grid.plot.x_of(until) - at.x),
                None => self.dot(at, event.mark.tone),
            }
        }
        for (event, rect) in &self.chips {
            event.mark.paint_box(self.pen, *rect, &event.mark.words);
        }
    }

    /// Draws an event that lasts as a bar. Its words appear once it is wide enough for them.
    fn bar(&mut self, event: &Event<Caption>, start: Point, width: f32) {
        let top = start.y - self.height / 2.0;
        let rect = Rect::new(start.x, top, (width - 1.0).max(3.5), self.height);
        let chip = self.free_rect(&event.mark.words, rect.center());
        let text = chip.map_or("", |_| &event.mark.words);
        event.mark.paint_box(self.pen, rect, text);
    }

    fn dot(&mut self, at: Point, tone: Tone) {
        let radius = self.pen.unit * 0.28;
        if tone != Tone::Bad {
            return self.pen.list.circles([at], radius, Some(tone.into()), None);
        }
        for dy in [radius, -radius] {
            self.pen.line(
                at.moved(-radius, -dy),
                at.moved(radius, dy),
                Stroke::new(tone, 2.5),
            );
        }
    }

    fn arrow(&mut self, arrow: &Arrow) {
        let sent = arrow.from.1;
        let length = (arrow.to.1 - arrow.from.1).max(1e-9);
        let (top, bottom) = (self.grid.place(arrow.from).y, self.grid.place(arrow.to).y);
        let point = |share: f64| {
            Point::new(
                self.grid.plot.x_of(sent + length * share),
                top + (bottom - top) * share as f32,
            )
        };
        let has_chip = self
            .chips
            .iter()
            .any(|(event, _)| (event.lane, event.at) == arrow.to);
        let is_beneath = |event: &Event<Caption>| {
            event.lane == arrow.to.0 && event.at <= arrow.to.1 && event.until >= Some(arrow.to.1)
        };
        let has_bar = self.diagram.events.iter().any(is_beneath);
        // Shorten the arrow, so that a lost message's cross comes before the receiver's lane, and
        // an arrowhead stops at the edge of the receiver's chip or bar.
        let shortening = match (arrow.is_lost, has_chip || has_bar) {
            (true, _) => self.grid.pitch / 2.0,
            (_, true) => self.height / 2.0,
            _ => 0.0,
        };
        let end_fraction = f64::from(1.0 - shortening / (bottom - top).abs().max(self.grid.pitch));
        let first = ((self.from - sent) / length).max(0.0);
        let last = ((self.now - sent) / length).min(end_fraction);
        let (start, end) = (point(first), point(last));
        if last <= first || start.distance(end) < self.pen.unit * 0.4 {
            return;
        }
        let stroke = Stroke::new(arrow.tone, 1.3).dashed(arrow.dash);
        if arrow.is_lost {
            self.pen.line(start, end, stroke);
            self.dot(end, Tone::Bad);
            let reach = self.pen.unit * 0.35;
            self.pen.reserve(Rect::around(end, reach, reach));
        } else {
            self.pen.arrow(&[start, end], stroke);
        }
    }
}
