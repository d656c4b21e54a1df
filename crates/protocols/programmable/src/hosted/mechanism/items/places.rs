//! Draws logs, queues and the states of a state machine.

use faultline_view::Tone;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{CHIP_HEIGHT, GAP, bare_widths, paint_bare};
use crate::hosted::item::{Dots, Form, Item, Places};

/// The least and the usual room for the arrow between two steps, in units of the font size.
const ARROW_WIDTHS: (f32, f32) = (0.55, 1.2);
/// How many items a narrow log or queue still shows.
const VISIBLE_ITEMS_MIN: usize = 2;

fn count_width(further: usize, pen: &Pen) -> f32 {
    match further {
        0 => 0.0,
        _ => pen.small(Tone::Muted).width(&format!("+{further}")) + pen.unit * GAP,
    }
}

/// The minimum and preferred widths of the widest cell.
fn widest(places: &Places, pen: &Pen) -> (f32, f32) {
    let cells = places.cells.iter().map(|cell| bare_widths(cell, pen));
    let (minimum, preferred) =
        bare_widths(&Item::Chip(places.widest.clone(), Tone::Ink, true), pen);
    cells.fold(
        (minimum, preferred.max(pen.unit * CHIP_HEIGHT * 1.3)),
        |max, cell| (max.0.max(cell.0), max.1.max(cell.1)),
    )
}

fn total_min_width(cells: &[Item], pen: &Pen) -> f32 {
    cells.iter().map(|cell| bare_widths(cell, pen).0).sum()
}

pub fn widths(places: &Places, pen: &Pen) -> (f32, f32) {
    let (minimum, preferred) = widest(places, pen);
    let unit = pen.unit;
    let size = places.size as f32;
    let further = count_width(places.further, pen);
    match places.form {
        Form::Stack => (
            minimum.max(unit * 3.0) + further,
            preferred.max(unit * 5.0) + further,
        ),
        Form::Steps => (
            total_min_width(&places.cells, pen) + (size - 1.0) * unit * ARROW_WIDTHS.0,
            size * preferred + (size - 1.0) * unit * ARROW_WIDTHS.1,
        ),
        Form::Slots | Form::Tray => {
            let row = |count: f32, cell: f32| count * (cell + unit * GAP) + unit * GAP;
            let visible = places.size.min(VISIBLE_ITEMS_MIN);
            let few = row(visible as f32, minimum)
                + count_width(places.further + places.size - visible, pen);
            (
                few.min(row(size, minimum) + further),
                row(size, preferred) + further,
            )
        }
    }
}

pub fn paint(places: &Places, rect: Rect, pen: &mut Pen) {
    match places.form {
        Form::Slots => paint_row(places, rect, pen),
        Form::Stack => paint_stack(places, rect, pen),
        Form::Steps => paint_steps(places, rect, pen),
        Form::Tray => {
            paint_tray(rect, pen);
            paint_row(places, rect.inset(pen.unit * GAP, pen.unit * 0.2), pen);
        }
    }
}

/// Draws a row of equally wide places. If not all fit, a log keeps its newest items and a queue
/// those at its head.
fn paint_row(places: &Places, rect: Rect, pen: &mut Pen) {
    let gap = pen.unit * GAP;
    let minimum = widest(places, pen).0;
    let surplus = |size: usize| places.cells.len().saturating_sub(size);
    let pitch_of = |size: usize| {
        (rect.width + gap - count_width(places.further + surplus(size), pen)) / size as f32
    };
    let size = (1..=places.size)
        .rfind(|size| pitch_of(*size) - gap >= minimum - 0.5)
        .unwrap_or(1);
    let pitch = pitch_of(size);
    let further = places.further + surplus(size);
    if further > 0 {
        pen.text(
            &format!("+{further}"),
            rect.at(0.0, 0.5),
            pen.small(Tone::Muted),
        );
    }
    let left = rect.x + count_width(further, pen);
    for slot in 0..size {
        let cell = Rect::new(left + slot as f32 * pitch, rect.y, pitch - gap, rect.height);
        let index = match places.form {
            Form::Tray => size - 1 - slot,
            _ => surplus(size) + slot,
        };
        match (places.cells.get(index), places.form) {
            (Some(item), _) => paint_bare(item, cell, pen),
            (None, Form::Tray) => {
                pen.list
                    .circles([cell.center()], 1.8, Some(Tone::Hair.into()), None)
            }
            (None, _) => paint_bare(&Item::Blank, cell, pen),
        }
    }
}

fn paint_stack(places: &Places, rect: Rect, pen: &mut Pen) {
    let gap = pen.unit * GAP;
    let pitch = (rect.height + gap) / places.size as f32;
    for slot in 0..places.size {
        let mut cell = Rect::new(
            rect.x,
            rect.y + slot as f32 * pitch,
            rect.width,
            pitch - gap,
        );
        if slot == 0 && places.further > 0 {
            pen.text(
                &format!("+{}", places.further),
                cell.at(0.0, 0.5),
                pen.small(Tone::Muted),
            );
            cell = cell.split_left(count_width(places.further, pen)).1;
        }
        paint_bare(places.cells.get(slot).unwrap_or(&Item::Blank), cell, pen);
    }
}

fn paint_steps(places: &Places, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let count = places.size as f32;
    let needed = total_min_width(&places.cells, pen);
    let gap =
        ((rect.width - needed) / count / 2.0).clamp(unit * ARROW_WIDTHS.0, unit * ARROW_WIDTHS.1);
    let available = rect.width - gap * (count - 1.0);
    let are_equal = widest(places, pen).1 * count <= available;
    let mut left = rect.x;
    for (index, cell) in places.cells.iter().enumerate() {
        let width = if are_equal {
            available / count
        } else {
            bare_widths(cell, pen).0 + (available - needed) / count
        };
        if index > 0 {
            let tip = Point::new(left - 1.0, rect.center().y);
            pen.list.segments(
                [(tip.moved(2.0 - gap, 0.0), tip.moved(-2.0, 0.0))],
                Stroke::new(Tone::Muted, 1.2),
            );
            pen.list.arrows(
                [(tip, Point::new(1.0, 0.0))],
                unit * 0.42,
                Tone::Muted.into(),
            );
        }
        paint_bare(cell, Rect::new(left, rect.y, width, rect.height), pen);
        left += width + gap;
    }
}

/// Draws the outline of a queue, which is open on the left.
fn paint_tray(rect: Rect, pen: &mut Pen) {
    let corners = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)].map(|(x, y)| rect.at(x, y));
    pen.list.rect(rect, 0.0, Some(Tone::Paper.into()), None);
    pen.list.polyline(
        corners,
        false,
        None,
        Some(Stroke::new(Tone::Muted, 1.3).faded(0.7)),
    );
    pen.reserve(rect);
}

pub fn dots(dots: &Dots, rect: Rect, pen: &mut Pen) {
    paint_tray(rect, pen);
    let inner = rect.inset(pen.unit * 0.2, 0.0);
    let radius = (inner.width / dots.size as f32 * 0.42).min(rect.height * 0.32);
    for slot in 0..dots.size {
        let at = inner.at(1.0 - (slot as f32 + 0.5) / dots.size as f32, 0.5);
        match dots.tones.get(slot) {
            _ if dots.overflows && slot + 1 == dots.size => {
                pen.text("+", at, pen.small(Tone::Ink).bold().centered());
            }
            Some(tone) => pen
                .list
                .circles([at], radius, Some(tone.area().into()), None),
            None => pen.list.circles([at], 1.5, Some(Tone::Hair.into()), None),
        }
    }
}
