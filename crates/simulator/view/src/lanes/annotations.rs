//! Annotations on a chart of lanes: cuts, and labels beside arrows.

use super::chart::Grid;
use super::{Lane, Moment};
use crate::chart::number;
use crate::display::{Paint, Point, Rect, Stroke};
use crate::mechanism::Pen;
use crate::panel::Tone;

/// The cuts and arrow labels to draw over a chart of lanes.
#[derive(Debug, Default)]
pub struct Annotations {
    /// Lines that divide the past from the future, as a snapshot does. Each one's moments are in
    /// lane order.
    pub cuts: Vec<Path>,
    /// Labels for arrows, each with its arrow's two ends as its moments. If room is short, later
    /// labels take priority.
    pub arrow_labels: Vec<Path>,
}

/// A line through some moments.
#[derive(Debug)]
pub struct Path {
    /// The moments that it passes through.
    pub moments: Vec<Moment>,
    /// Its label; may be empty.
    pub words: String,
    /// The colour of the line and the label.
    pub tone: Tone,
}

impl Annotations {
    /// Drops what is out of view.
    pub(super) fn clip(&mut self, (from, to): (f64, f64)) {
        self.cuts
            .retain(|cut| cut.moments.iter().any(|(_, at)| (from..=to).contains(at)));
        self.arrow_labels
            .retain(|arrow| (from..to).contains(&arrow.moments[0].1));
    }

    /// Each cut's line, with the past shaded.
    pub(super) fn paint_cuts(&self, grid: Grid, pen: &mut Pen) {
        let left = grid.area.x;
        let overhang = grid.pitch * 0.45;
        for cut in &self.cuts {
            // Leave a gap at any lane that the cut has not reached yet.
            for piece in cut.moments.chunk_by(|above, below| above.0 + 1 == below.0) {
                let top = grid.place(piece[0]).moved(0.0, -overhang);
                let bottom = grid.place(piece[piece.len() - 1]).moved(0.0, overhang);
                let mut corners = vec![top];
                corners.extend(piece.iter().map(|moment| grid.place(*moment)));
                corners.push(bottom);
                let stroke = Stroke::new(cut.tone, pen.unit * 0.2);
                pen.list
                    .polyline(corners.clone(), false, None, Some(stroke));
                corners.extend([Point::new(left, bottom.y), Point::new(left, top.y)]);
                pen.list
                    .polyline(corners, true, Some(Paint::new(cut.tone, 0.11)), None);
            }
        }
    }

    /// Draws the labels. An arrow's label appears once the arrow has reached its position by `now`.
    pub(super) fn paint_labels(&self, grid: Grid, now: f64, pen: &mut Pen) {
        let mut crowded_out = Vec::new();
        for cut in &self.cuts {
            let beside = cut.half_width(pen) + pen.unit * 0.4;
            let mut places = Vec::new();
            for at in cut.moments.iter().map(|moment| grid.place(*moment)) {
                places.extend([beside, -beside].map(|dx| at.moved(dx, -grid.pitch * 0.4)));
            }
            if !cut.label(&places, grid.area, pen) {
                crowded_out.push((cut, &cut.moments[..]));
            }
        }
        for arrow in self.arrow_labels.iter().rev() {
            let (from, to) = (grid.place(arrow.moments[0]), grid.place(arrow.moments[1]));
            let (sent, arrives) = (arrow.moments[0].1, arrow.moments[1].1);
            // Put the label in the first gap between lanes, beside the arrow so as not to hide it.
            let share = (0.45 * grid.pitch / (to.y - from.y).abs()).min(0.45);
            let time = sent + (arrives - sent) * f64::from(share);
            if time <= now {
                let at = Point::new(grid.plot.x_of(time), from.toward(to, share).y);
                let beside = arrow.half_width(pen) + pen.unit * 0.45;
                let places = [beside, -beside, beside + pen.unit].map(|dx| at.moved(dx, 0.0));
                if !arrow.label(&places, grid.area, pen) {
                    crowded_out.push((arrow, &arrow.moments[..1]));
                }
            }
        }
        // Retry the labels that did not fit between thin lanes. Put each on a lane instead, to the
        // left of its line or of the event's chip (small labelled box) there.
        for (path, moments) in crowded_out {
            let half = path.half_width(pen);
            let before = |moment: &Moment| {
                [0.4, 1.6].map(|gap| grid.place(*moment).moved(-half - gap * pen.unit, 0.0))
            };
            let places: Vec<_> = moments.iter().flat_map(before).collect();
            path.label(&places, grid.area, pen);
        }
    }

    pub(super) fn says(&self, text: &str) -> bool {
        let mut paths = self.cuts.iter().chain(&self.arrow_labels);
        paths.any(|path| path.words.eq_ignore_ascii_case(text))
    }

    pub(super) fn describe(&self, lanes: &[Lane]) -> Vec<String> {
        let moment = |&(lane, at): &Moment| format!("{} at {} s", lanes[lane].name, number(at));
        let mut sentences = Vec::new();
        for arrow in &self.arrow_labels {
            let sent = moment(&arrow.moments[0]);
            sentences.push(format!("From {sent}: {}.", arrow.words));
        }
        for cut in &self.cuts {
            let moments: Vec<_> = cut.moments.iter().map(moment).collect();
            let name = if cut.words.is_empty() {
                String::new()
            } else {
                format!(" “{}”", cut.words)
            };
            sentences.push(format!("The cut{name} crosses {}.", moments.join(", ")));
        }
        sentences
    }
}

impl Path {
    fn half_width(&self, pen: &Pen) -> f32 {
        pen.small(self.tone).bold().width(&self.words) / 2.0
    }

    /// Draws the label at the first of `places` that is free; false if none is.
    fn label(&self, places: &[Point], within: Rect, pen: &mut Pen) -> bool {
        let style = pen.small(self.tone).bold().centered();
        let half = self.half_width(pen) + 1.0;
        let mut rects = places
            .iter()
            .map(|at| Rect::around(*at, half, style.size * 0.56).kept_within(within));
        let can_fit = !self.words.is_empty() && 2.0 * half < within.width;
        let free = rects.find(|rect| can_fit && pen.is_free(*rect));
        if let Some(rect) = free {
            pen.opaque_text(&self.words, rect.center(), style);
        }
        free.is_some()
    }
}
