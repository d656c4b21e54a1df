//! The layout for a narrow or crowded stage: the nodes' cards (the state that each shows) become
//! the rows of one table.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Pen;
use faultline_view::{NodeStatus, Tone, Topology};

use super::{Stage, items, radius};
use crate::hosted::widgets::{Card, Row};

/// Lengths in units of the font size: from one line to the next at most and at least, and between
/// two fields.
const PITCH: (f32, f32) = (1.55, 1.27);
const GAP: f32 = 0.7;
/// The most that the table takes of a narrow stage's height.
const SHARE_MAX: f32 = 0.58;

/// A row of a card, placed in the table.
struct Field<'a> {
    row: &'a Row,
    line: usize,
    x: f32,
    width: f32,
}

pub fn paint(stage: &Stage, cards: &[Card], cluster: &Topology, pen: &mut Pen) {
    let bounds = pen.area;
    let unit = pen.unit;
    let is_beside = bounds.width > bounds.height * 1.6;
    let width = if is_beside {
        (bounds.width * 0.44).min(unit * 26.0)
    } else {
        bounds.width
    };
    let names = cluster
        .nodes
        .iter()
        .zip(cards)
        .filter(|(_, card)| !card.rows.is_empty());
    let names = names.map(|(node, _)| pen.small(Tone::Ink).bold().width(&node.name));
    let gutter = names.fold(0.0, f32::max) + unit * GAP;
    let available = width - unit - gutter;
    let fields: Vec<_> = cards
        .iter()
        .map(|card| flow(card, cards, available, pen))
        .collect();
    let lines: usize = fields.iter().map(|fields| line_count(fields)).sum();
    let preferred_height = (lines as f32 * PITCH.0 + 0.5) * unit;
    let (area, table) = if lines == 0 {
        let spare = (bounds.width - unit * 44.0).max(0.0);
        (bounds.inset(spare / 2.0, 0.0), bounds)
    } else if is_beside {
        let (area, column) = bounds.split_right(width);
        (
            area,
            column.inset(0.0, (column.height - preferred_height).max(0.0) / 2.0),
        )
    } else {
        bounds.split_bottom(preferred_height.min(bounds.height * SHARE_MAX))
    };
    paint_cluster(stage, cluster, area, pen);
    if lines == 0 {
        return;
    }
    pen.panel(table);
    pen.reserve(table);
    let inner = table.inset(unit * 0.5, unit * 0.25);
    let pitch = (inner.height / lines as f32).max(unit * PITCH.1);
    let mut top = inner.y;
    for (node, fields) in cluster.nodes.iter().zip(&fields) {
        let height = line_count(fields) as f32 * pitch;
        if top + height > inner.bottom() + 0.5 {
            pen.list.omit(&format!("the state of {}", node.name));
        } else if height > 0.0 {
            let tone = match node.status {
                NodeStatus::Down => Tone::Bad,
                _ => node.tone,
            };
            let at = Point::new(inner.x, top + pitch / 2.0);
            pen.text(&node.name, at, pen.small(tone).bold());
            for field in fields {
                paint_field(
                    field,
                    at.moved(gutter + field.x, field.line as f32 * pitch),
                    pen,
                );
            }
            top += height;
        }
    }
}

fn paint_cluster(stage: &Stage, cluster: &Topology, area: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let reach = radius(area, pen) * 1.3;
    let across = (reach + unit * 4.6).min(area.width * 0.27);
    let has_top = stage
        .nodes
        .iter()
        .any(|node| node.place.y < 0.2 && (0.3..0.7).contains(&node.place.x));
    let above = if has_top && area.height > unit * 13.0 {
        unit * 1.2
    } else {
        0.0
    };
    let inner = area.split_top(above).1.inset(across, reach + unit * 0.3);
    let centres: Vec<_> = stage
        .nodes
        .iter()
        .map(|node| inner.at(node.place.x, node.place.y))
        .collect();
    stage
        .layout(cluster, pen, area, &centres)
        .paint(cluster, pen);
}

fn line_count(fields: &[Field]) -> usize {
    fields.last().map_or(0, |last| last.line + 1)
}

fn label_width(row: &Row, pen: &Pen) -> f32 {
    pen.small(Tone::Muted).width(&row.label) + pen.unit * 0.3
}

/// Sets a card's rows side by side, wrapping where needed. Rows with the same label are equally
/// wide in all cards, so that they line up.
fn flow<'a>(card: &'a Card, all: &[Card], available: f32, pen: &Pen) -> Vec<Field<'a>> {
    let mut line = 0;
    let mut x = 0.0;
    let place = |row: &'a Row| {
        let same_label = all.iter().flat_map(|card| &card.rows);
        let same_label = same_label.filter(|other| other.label == row.label);
        let widest = same_label.fold(0.0, |max, other| items::width(&other.items, pen).max(max));
        // Round the width up in steps, so that the table rarely moves.
        let step = pen.unit * 0.7;
        let width = (label_width(row, pen) + (widest / step).ceil() * step).min(available);
        if x > 0.0 && x + width > available {
            line += 1;
            x = 0.0;
        }
        let field = Field {
            row,
            line,
            x,
            width,
        };
        x += width + pen.unit * GAP;
        field
    };
    card.rows.iter().map(place).collect()
}

fn paint_field(field: &Field, at: Point, pen: &mut Pen) {
    let Field { row, width, .. } = field;
    let muted = pen.small(Tone::Muted);
    let indent = label_width(row, pen).min(width - pen.unit * 0.5);
    items::fitted_text(&row.label, at, muted, indent, pen);
    items::paint(&row.items, at.moved(indent, 0.0), width - indent, pen);
}
