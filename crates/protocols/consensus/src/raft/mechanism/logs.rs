//! Draws a compact table of the logs inside the mechanism, for when the results picture, which
//! normally shows them, is not visible.

use std::ops::RangeInclusive;

use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};

use crate::raft::logs::{Logs, MAX_ENTRIES_SHOWN, Row};

/// The least and the greatest distance between rows, in units.
const ROW_PITCH: (f32, f32) = (1.45, 2.5);
/// The width of the column of names, in units.
const NAME_COLUMN_WIDTH: f32 = 2.7;
/// The width of the narrowest entry, in units.
pub(super) const MIN_ENTRY_WIDTH: f32 = 3.9;
/// The height of a line of captions, in units.
pub(super) const CAPTION_HEIGHT: f32 = 1.25;

pub(super) fn min_height(logs: &Logs, unit: f32) -> f32 {
    (CAPTION_HEIGHT + ROW_PITCH.0 * logs.rows.len() as f32) * unit
}

pub(super) fn paint(logs: &Logs, area: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let rows = logs.rows.len() as f32;
    // Show the terms and the legend only if there is room for three more lines of captions.
    let has_notes = area.height >= min_height(logs, unit) + 3.0 * CAPTION_HEIGHT * unit;
    let captions = CAPTION_HEIGHT * unit * if has_notes { 4.0 } else { 1.0 };
    let pitch = ((area.height - captions) / rows).min(ROW_PITCH.1 * unit);
    let mut area = area.inset(0.0, (area.height - captions - pitch * rows) / 2.0);
    pen.reserve(area);
    if has_notes {
        let (heading, rest) = area.split_top(CAPTION_HEIGHT * unit * 1.5);
        paint_legend(heading, pen);
        area = rest;
    }
    let (header, body) = area.split_top(CAPTION_HEIGHT * unit);
    let columns = Columns::new(logs, area.split_left(NAME_COLUMN_WIDTH * unit).1, unit);
    columns.indexes(header.at(0.0, 0.5), pen);
    for (position, row) in logs.rows.iter().enumerate() {
        let top = body.y + position as f32 * pitch;
        name(row, Point::new(area.x + 2.0, top + pitch / 2.0), pen);
        columns.entries(row, top, pitch, pen);
        if row.is_cut_off {
            let teeth = (area.width / 5.0) as u16;
            let corner = |tooth: u16| {
                let side = f32::from(tooth % 2) * 2.0 - 1.0;
                Point::new(area.x + f32::from(tooth) * 5.0, top + side * pitch * 0.06)
            };
            let stroke = Some(Stroke::new(Tone::Bad, 1.5));
            pen.list
                .polyline((0..=teeth).map(corner), false, None, stroke);
        }
    }
    if has_notes {
        columns.terms(logs, body.y + rows * pitch + 2.0, pen);
    }
}

/// The indexes that are in view, and their horizontal positions.
pub(super) struct Columns {
    window: RangeInclusive<u32>,
    left: f32,
    width: f32,
}

impl Columns {
    pub fn new(logs: &Logs, area: Rect, unit: f32) -> Self {
        let count = ((area.width / (MIN_ENTRY_WIDTH * unit)) as u32).clamp(1, MAX_ENTRIES_SHOWN);
        Self {
            window: logs.window(count),
            left: area.x,
            width: area.width / count as f32,
        }
    }

    fn x(&self, index: u32) -> f32 {
        self.left + (index - self.window.start()) as f32 * self.width
    }

    /// Draws the row of indexes, with its label at `at`.
    pub fn indexes(&self, at: Point, pen: &mut Pen) {
        let muted = pen.small(Tone::Muted);
        pen.text("index", at, muted);
        for index in self.window.clone() {
            let middle = Point::new(self.x(index) + self.width / 2.0, at.y);
            pen.text(&index.to_string(), middle, muted.centered());
        }
    }

    pub fn entries(&self, row: &Row, top: f32, height: f32, pen: &mut Pen) {
        for index in self.window.clone() {
            let slot = Rect::new(self.x(index), top, self.width, height).inset(1.5, height * 0.1);
            entry(row, index, index == *self.window.start(), slot, pen);
        }
    }

    /// A bracket beneath each term's entries.
    pub fn terms(&self, logs: &Logs, y: f32, pen: &mut Pen) {
        for (first, last, term, tone) in logs.terms(self.window.clone()) {
            let (from, to) = (self.x(first) + 2.0, self.x(last) + self.width - 2.0);
            let corners = [(from, y), (from, y + 4.0), (to, y + 4.0), (to, y)];
            let corners = corners.map(|(x, y)| Point::new(x, y));
            pen.list
                .polyline(corners, false, None, Some(Stroke::new(tone, 1.3)));
            let middle = Point::new((from + to) / 2.0, y + 4.0 + pen.unit * 0.75);
            let wordings = [&*format!("term {term}"), &term, ""];
            pen.text_within(&wordings, middle, pen.small(tone).centered(), to - from);
        }
    }
}

fn name(row: &Row, at: Point, pen: &mut Pen) {
    let tone = if row.is_down { Tone::Bad } else { Tone::Ink };
    let name = pen.text(&row.node.to_string(), at, pen.body(tone).bold());
    let badge = Point::new(name.right() + pen.unit * 0.75, at.y);
    if row.is_down || row.is_leader {
        let sign = if row.is_down {
            Badge::Cross
        } else {
            Badge::Star
        };
        pen.badge(badge, pen.unit * 0.5, sign, tone);
    }
}

fn entry(row: &Row, index: u32, is_first: bool, slot: Rect, pen: &mut Pen) {
    if let Some(cell) = row.cell(index) {
        let wordings = cell.wordings.iter().map(|label| &**label);
        let wordings: Vec<&str> = wordings.chain(["…"]).collect();
        return pen.entry(slot, &wordings, cell.tone(), index <= row.committed);
    }
    let background = Some(Paint::new(Tone::Muted, 0.08));
    pen.list.rect(slot, slot.height * 0.22, background, None);
    if is_first && row.last > 0 {
        let style = pen.small(Tone::Muted).centered();
        pen.text(&format!("← {}", row.last), slot.center(), style);
    }
}

pub(super) fn paint_legend(heading: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let style = pen.small(Tone::Muted).right();
    pen.text("Logs", heading.at(0.0, 0.4), pen.body(Tone::Ink).bold());
    let mut end = heading.at(1.0, 0.4);
    for (label, is_solid) in [("uncommitted", false), ("committed", true)] {
        end.x = pen.text(label, end, style).x - unit * 0.9;
        let sample = Rect::around(end, unit * 0.55, unit * 0.42);
        pen.entry(sample, &[], Tone::Muted, is_solid);
        end.x -= unit * 1.3;
    }
}
