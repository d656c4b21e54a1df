//! Controls that are drawn on the stage. The page turns a click on a control into its action.

use super::pen::Pen;
use crate::display::{Bounds, Point, Rect, Stroke, TargetKind};
use crate::panel::Tone;

/// The name of the diagram part that contains all of a mechanism's controls. A goal hides this part
/// and provides its own controls.
pub const CONTROLS: &str = "controls";
/// The name of the diagram part that contains the controls which add a command, such as *Heal*. A
/// question hides them, because they would change the run that it asks about.
pub const FAULT_BUTTONS: &str = "fault-buttons";

impl Pen<'_> {
    /// A button that places a command on the timeline, such as `recover`.
    pub fn button(&mut self, rect: Rect, label: &str, tone: Tone, command: &str) {
        if !self.shows(CONTROLS) || !self.shows(FAULT_BUTTONS) {
            return;
        }
        let edge = Stroke::new(Tone::Muted, 1.2);
        self.list
            .rect(rect, self.unit * 0.4, Some(Tone::Paper.into()), Some(edge));
        let style = self.small(tone).bold().centered();
        self.text_within(&[label], rect.center(), style, rect.width);
        self.reserve(rect);
        let bounds = Bounds::Rect(rect);
        self.list
            .add_target(TargetKind::Action, bounds, command, |out| {
                out.push_str(label);
            });
    }

    /// A text field. What the reader types there is appended to a command, such as `write`.
    pub fn field(&mut self, rect: Rect, prompts: &[&str], command: &str) {
        if !self.shows(CONTROLS) {
            return;
        }
        let edge = Stroke::new(Tone::Muted, 1.2);
        self.list
            .rect(rect, self.unit * 0.4, Some(Tone::Paper.into()), Some(edge));
        let at = rect.at(0.0, 0.5).moved(self.unit * 0.5, 0.0);
        self.text_within(
            prompts,
            at,
            self.small(Tone::Muted),
            rect.width - self.unit * 0.7,
        );
        self.reserve(rect);
        self.list
            .add_target(TargetKind::Field, Bounds::Rect(rect), command, |out| {
                out.push_str(prompts.first().unwrap_or(&""));
            });
    }

    /// A slider that sets a whole-number parameter to one of its stops, which are evenly spaced.
    /// It needs a height of 3.8 units.
    pub fn slider(&mut self, rect: Rect, (title, param): (&str, &str), stops: &[u32], value: u32) {
        if !self.shows(CONTROLS) {
            return;
        }
        let unit = self.unit;
        let heading = self.small(Tone::Ink).bold();
        let top = rect.y + unit * 0.6;
        let figure = self.body(Tone::Ink).bold().right();
        let figure = self.text(&value.to_string(), Point::new(rect.right(), top), figure);
        let title_width = figure.x - rect.x - 4.0;
        self.text_within(&[title], Point::new(rect.x, top), heading, title_width);

        let track = rect.inset(unit, 0.0);
        let pitch = track.width / (stops.len().max(2) - 1) as f32;
        let at = |index: f32| Point::new(track.x + index * pitch, rect.y + unit * 1.9);
        let thumb = at(position(stops, value));
        let end = Point::new(track.right(), thumb.y);
        self.list
            .segments([(thumb, end)], Stroke::new(Tone::Hair, 3.0));
        self.list
            .segments([(at(0.0), thumb)], Stroke::new(Tone::Ink, 3.0));
        let paper = Some(Tone::Paper.into());
        let edge = Some(self.outline(Tone::Ink));
        self.list.circles([thumb], unit * 0.55, paper, edge);
        let tick = self.small(Tone::Muted).centered();
        for (index, stop) in stops.iter().enumerate() {
            let point = at(index as f32);
            let number = stop.to_string();
            self.text_within(&[&number], point.moved(0.0, unit * 1.25), tick, pitch);
            let reach = Rect::around(point.moved(0.0, unit * 0.5), pitch / 2.0, unit * 1.3);
            let bounds = Bounds::Rect(reach);
            let id = format!("{param}={stop}");
            self.list
                .add_target(TargetKind::Setting, bounds, &id, |out| {
                    out.extend([title, ": set to ", &number]);
                });
        }
        self.reserve(rect);
    }
}

/// A value's position among ascending stops, as a fractional index.
fn position(stops: &[u32], value: u32) -> f32 {
    match stops.iter().position(|stop| *stop >= value) {
        Some(0) => 0.0,
        Some(next) => {
            let (low, high) = (stops[next - 1], stops[next]);
            next as f32 - (high - value) as f32 / (high - low) as f32
        }
        None => stops.len().saturating_sub(1) as f32,
    }
}

#[cfg(test)]
mod tests {
    use super::position;

    #[test]
    fn the_thumb_lies_between_its_stops_and_on_the_track() {
        let at = |value| position(&[1, 10, 110], value);
        assert_eq!(
            [0, 1, 10, 60, 110, 999].map(at),
            [0.0, 0.0, 1.0, 1.5, 2.0, 2.0]
        );
    }
}
