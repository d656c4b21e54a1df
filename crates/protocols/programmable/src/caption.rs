//! Text that the mechanism views of this crate share.

use faultline_sim::Span;
use faultline_view::display::Point;
use faultline_view::mechanism::Pen;
use faultline_view::{Tone, Topology};

/// A sentence about the whole run, above the cluster.
#[derive(Default)]
pub struct Caption {
    /// The sentence, which is also its text alternative.
    pub full: String,
    /// A shorter version for a phone.
    pub short: String,
    pub tone: Tone,
}

impl Caption {
    pub fn new(full: String, short: String, tone: Tone) -> Self {
        Self { full, short, tone }
    }

    /// Draws the caption in a row at the top of the pen's area, and removes that row from the area.
    pub fn paint(&self, pen: &mut Pen) {
        let (row, rest) = pen.area.split_top(pen.unit * 1.5);
        pen.area = rest;
        let at = Point::new(row.x, row.y + pen.unit * 0.6);
        let style = pen.body(self.tone);
        pen.text_within(&[&self.full, &self.short], at, style, row.width);
    }
}

/// Leaves one label for messages that a node sends to several others at once.
pub fn label_once(cluster: &mut Topology) {
    let mut labelled = Vec::new();
    for message in &mut cluster.messages {
        let kind = (message.from, message.name.clone());
        if labelled.contains(&kind) {
            (message.name, message.detail) = Default::default();
        } else {
            labelled.push(kind)
        }
    }
}

/// A countdown, such as "4.0 s".
pub fn seconds(span: Span) -> String {
    format!("{:.1} s", span.as_secs_f64())
}
