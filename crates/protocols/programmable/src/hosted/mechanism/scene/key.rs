//! A colour key, beneath the stage or a grid.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Pen;
use faultline_view::{Label, Tone, Topology};

use crate::hosted::mechanism::items::fitted_text;
use crate::hosted::widgets::Fields;

/// Lengths in units of the font size: a line, the room for a dot, and the gap after an entry.
const LINE_HEIGHT: f32 = 1.25;
const DOT_WIDTH: f32 = 1.0;
const GAP: f32 = 0.8;
/// The width that the legend of requests and replies takes, in units.
const STANDARD_WIDTH: f32 = 16.0;

/// A legend's entries. Each has a colour, unless it is only a note.
#[derive(Clone, Default)]
pub struct Key(pub Vec<(Label, Option<Tone>)>);

impl Key {
    pub fn read(entries: Fields, note: &str) -> Self {
        let entry = |fields: Fields| {
            (
                fields.text(0).into(),
                Some(fields.tone(1).unwrap_or(Tone::Hair)),
            )
        };
        let note = (!note.is_empty()).then(|| (note.into(), None));
        Self(entries.each().map(entry).chain(note).collect())
    }

    /// The rectangle of each entry, when the entries wrap at `width`.
    fn flow(&self, width: f32, pen: &Pen) -> Vec<Rect> {
        let mut at = Point::default();
        let place = |(text, tone): &(Label, Option<Tone>)| {
            let length =
                pen.small(Tone::Muted).width(text) + tone.map_or(0.0, |_| pen.unit * DOT_WIDTH);
            if at.x > 0.0 && at.x + length > width {
                at = Point::new(0.0, at.y + pen.unit * LINE_HEIGHT);
            }
            let rect = Rect::new(at.x, at.y, length.min(width), pen.unit * LINE_HEIGHT);
            at.x += length + pen.unit * GAP;
            rect
        };
        self.0.iter().map(place).collect()
    }

    pub fn height(&self, width: f32, pen: &Pen) -> f32 {
        self.flow(width, pen).last().map_or(0.0, Rect::bottom)
    }

    pub fn paint(&self, within: Rect, pen: &mut Pen) {
        for ((text, tone), rect) in self.0.iter().zip(self.flow(within.width, pen)) {
            let mut rect = Rect::new(
                within.x + rect.x,
                within.y + rect.y,
                rect.width,
                rect.height,
            );
            pen.reserve(rect);
            if let Some(tone) = tone {
                let radius = pen.unit * 0.36;
                pen.list.circles(
                    [rect.at(0.0, 0.5).moved(radius, 0.0)],
                    radius,
                    Some(tone.area().into()),
                    None,
                );
                rect = rect.split_left(pen.unit * DOT_WIDTH).1;
            }
            fitted_text(
                text,
                rect.at(0.0, 0.5),
                pen.small(Tone::Muted),
                rect.width,
                pen,
            );
        }
    }

    /// Draws the key at the bottom of the pen's area, and shrinks that area. The standard legend
    /// follows it if there is room.
    pub fn paint_as_legend(&self, cluster: &Topology, pen: &mut Pen) {
        let bounds = pen.area;
        let unit = pen.unit;
        let Some(last) = self.flow(bounds.width, pen).pop() else {
            return;
        };
        self.paint(bounds.split_bottom(last.bottom()).1, pen);
        pen.area = bounds.split_left(last.right() + unit * GAP).1;
        if last.y == 0.0 && pen.area.width >= unit * STANDARD_WIDTH {
            pen.legend(cluster);
        }
        pen.area = bounds.split_bottom(last.bottom() + unit * 0.3).0;
    }
}
