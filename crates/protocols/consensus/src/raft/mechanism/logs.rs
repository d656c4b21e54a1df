//! A compact table of the logs, for a mechanism that has the stage to itself.

use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};

use crate::raft::logs::{Logs, Row, SHOWN_MAX};

/// The least and the greatest distance between rows, in units.
const PITCH: (f32, f32) = (1.45, 2.5);
/// The widths of the column of names and of the narrowest entry, and the height of a caption.
const NAMES: f32 = 2.7;
const ENTRY: f32 = 3.9;
const CAPTION: f32 = 1.25;

pub(super) fn least_height(logs: &Logs, unit: f32) -> f32 {
    (CAPTION + PITCH.0 * logs.rows.len() as f32) * unit
}

pub(super) fn paint(logs: &Logs, area: Rect, pen: &mut Pen) {
    let (unit, rows) = (pen.unit, logs.rows.len() as f32);
    // The terms and the key come with two more lines of room.
    let has_notes = area.height >= least_height(logs, unit) + 3.0 * CAPTION * unit;
    let captions = CAPTION * unit * if has_notes { 4.0 } else { 1.0 };
    let pitch = ((area.height - captions) / rows).min(PITCH.1 * unit);
    let mut area = area.inset(0.0, (area.height - captions - pitch * rows) / 2.0);
    pen.reserve(area);
    if has_notes {
        let (heading, rest) = area.split_top(CAPTION * unit * 1.5);
        key(heading, pen);
        area = rest;
    }
    let (header, body) = area.split_top(CAPTION * unit);
    let left = area.x + NAMES * unit;
    let columns = (((area.right() - left) / (ENTRY * unit)) as u32).clamp(1, SHOWN_MAX);
    let (window, width) = (logs.window(columns), (area.right() - left) / columns as f32);
    let x = |index: u32| left + (index - window.start()) as f32 * width;
    let (muted, y) = (pen.small(Tone::Muted), header.center().y);
    pen.text("index", Point::new(area.x, y), muted);
    for index in window.clone() {
        let middle = Point::new(x(index) + width / 2.0, y);
        pen.text(&index.to_string(), middle, muted.centered());
    }
    for (place, row) in logs.rows.iter().enumerate() {
        let top = body.y + place as f32 * pitch;
        name(row, Point::new(area.x + 2.0, top + pitch / 2.0), pen);
        for index in window.clone() {
            let slot = Rect::new(x(index), top, width, pitch).inset(1.5, pitch * 0.1);
            entry(row, index, index == *window.start(), slot, pen);
        }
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
    let y = body.y + rows * pitch + 2.0;
    for (first, last, term, tone) in logs.terms(window.clone()).into_iter().filter(|_| has_notes) {
        let (from, to) = (x(first) + 2.0, x(last) + width - 2.0);
        let corners = [(from, y), (from, y + 4.0), (to, y + 4.0), (to, y)];
        let corners = corners.map(|(x, y)| Point::new(x, y));
        pen.list
            .polyline(corners, false, None, Some(Stroke::new(tone, 1.3)));
        let middle = Point::new((from + to) / 2.0, y + 4.0 + unit * 0.75);
        let wordings = [&*format!("term {term}"), &term, ""];
        pen.text_within(&wordings, middle, pen.small(tone).centered(), to - from);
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
        let wordings = cell.wordings.iter().map(|words| &**words);
        let wordings: Vec<&str> = wordings.chain(["…"]).collect();
        return pen.entry(slot, &wordings, cell.tone(), index <= row.committed);
    }
    let ground = Some(Paint::new(Tone::Muted, 0.08));
    pen.list.rect(slot, slot.height * 0.22, ground, None);
    if is_first && row.last > 0 {
        let style = pen.small(Tone::Muted).centered();
        pen.text(&format!("← {}", row.last), slot.center(), style);
    }
}

fn key(heading: Rect, pen: &mut Pen) {
    let (unit, style) = (pen.unit, pen.small(Tone::Muted).right());
    pen.text("Logs", heading.at(0.0, 0.4), pen.body(Tone::Ink).bold());
    let mut end = heading.at(1.0, 0.4);
    for (words, is_solid) in [("uncommitted", false), ("committed", true)] {
        end.x = pen.text(words, end, style).x - unit * 0.9;
        let sample = Rect::around(end, unit * 0.55, unit * 0.42);
        pen.entry(sample, &[], Tone::Muted, is_solid);
        end.x -= unit * 1.3;
    }
}
