//! Regions and emphasised links, which lie behind the nodes.

use faultline_view::display::{Dash, Paint, Rect, Stroke};
use faultline_view::mechanism::{Callout, ClusterLayout, Pen, Side};
use faultline_view::{Label, Tone};

use super::Actor;
use super::plate::paint_text_background;
use crate::hosted::widgets::Fields;

/// The indexes of those of the named nodes that are shown.
fn members<'a>(names: impl Iterator<Item = &'a str>, actors: &[Actor]) -> Vec<usize> {
    names
        .filter_map(|name| actors.iter().position(|actor| *actor.id == *name))
        .collect()
}

fn names<'a>(list: Fields<'a>) -> impl Iterator<Item = &'a str> {
    (0..list.count()).map(move |at| list.text(at))
}

pub struct Region {
    pub name: Label,
    pub members: Vec<usize>,
    note: Label,
    tone: Tone,
}

impl Region {
    pub fn new<'a>(
        name: &str,
        nodes: impl Iterator<Item = &'a str>,
        actors: &[Actor],
    ) -> Option<Self> {
        let members = members(nodes, actors);
        (!members.is_empty()).then(|| Self {
            name: name.into(),
            members,
            note: Label::default(),
            tone: Tone::Muted,
        })
    }

    pub fn read(fields: Fields, actors: &[Actor]) -> Option<Self> {
        Some(Self {
            note: fields.text(4).into(),
            tone: fields.tone(2).unwrap_or(Tone::Muted),
            ..Self::new(fields.text(1), names(fields.list(3)), actors)?
        })
    }

    pub fn paint(&self, rect: Rect, pen: &mut Pen) {
        let edge = Stroke::new(self.tone, 1.0).faded(0.28);
        pen.list.rect(
            rect,
            pen.unit * 0.8,
            Some(Paint::new(self.tone, 0.06)),
            Some(edge),
        );
    }

    pub fn paint_name(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let mut line = rect.inset(unit * 0.5, unit * 0.2).split_top(unit * 1.1).0;
        for (text, style) in [
            (&self.name, pen.small(self.tone).bold()),
            (&self.note, pen.small(Tone::Muted)),
        ] {
            let width = style.width(text);
            if width > 0.0 && width <= line.width + 0.5 {
                paint_text_background(line.split_left(width).0, pen);
                pen.text(text, line.at(0.0, 0.5), style);
            }
            line = line.split_left(width + unit * 0.5).1;
        }
    }

    pub fn describe(&self, actors: &[Actor]) -> String {
        let names: Vec<_> = self.members.iter().map(|at| actors[*at].name()).collect();
        let note = if self.note.is_empty() {
            String::new()
        } else {
            format!(" ({})", self.note)
        };
        format!("{}{note} contains {}.", self.name, names.join(", "))
    }
}

pub struct Link {
    ends: [usize; 2],
    words: Label,
    tone: Option<Tone>,
    is_arrow: bool,
    is_solid: bool,
}

impl Link {
    pub fn read(fields: Fields, actors: &[Actor]) -> Option<Self> {
        Some(Self {
            ends: members(names(fields.list(3)), actors).try_into().ok()?,
            words: fields.text(1).into(),
            tone: fields.tone(2),
            is_arrow: fields.flag(4),
            is_solid: fields.flag(5),
        })
    }

    pub fn paint(&self, layout: &ClusterLayout, pen: &mut Pen) {
        let Some((from, to)) = layout.route(self.ends[0] as u32, self.ends[1] as u32) else {
            return;
        };
        let tone = self.tone.unwrap_or(Tone::Muted);
        let heading = from.direction_to(to);
        let dash = if self.is_solid {
            Dash::default()
        } else {
            Dash::Dashed
        };
        let stroke = Stroke::new(tone, pen.unit * 0.16).dashed(dash);
        if self.is_arrow {
            pen.arrow(&[from, to.along(heading, -pen.unit * 0.2)], stroke);
        } else if self.tone.is_some() || !self.is_solid {
            pen.line(from, to, stroke);
        }
        let side = if heading.x.abs() > heading.y.abs() {
            Side::Above
        } else {
            Side::Right
        };
        // Keep the label far enough from the link for messages to pass between them.
        let middle = Rect::around(from.toward(to, 0.5), pen.unit * 0.6, pen.unit * 0.6);
        pen.callout(
            Callout::new(middle, side)
                .line(self.words.clone(), pen.small(tone))
                .optional(true),
        );
    }

    pub fn describe(&self, actors: &[Actor]) -> Option<String> {
        let [from, to] = self.ends.map(|at| actors[at].name());
        match &*self.words {
            "" => self
                .is_arrow
                .then(|| format!("An arrow leads from {from} to {to}.")),
            text => Some(format!("From {from} to {to}: {text}.")),
        }
    }
}
