//! Measures and draws the items (text, chips, bars, queues and so on) in a row of a node's state,
//! or in a cell of a table or grid.

mod meters;
mod places;
mod tile;

use faultline_runtime::text::shortened;
use faultline_view::Tone;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{Pen, TextStyle};

use crate::hosted::item::{Form, Item};

/// Lengths in units of the font size: the height of a chip and of a tray, the gap between two
/// items, and a bar's length.
const CHIP_HEIGHT: f32 = 1.25;
pub const TRAY: f32 = 1.65;
const GAP: f32 = 0.22;
const BAR_LENGTH: f32 = 2.2;
/// The greatest height of anything but a tile in a board's cell, in units.
const CELL_HEIGHT_MAX: f32 = 1.9;

/// An item's minimum and preferred widths, without the label that may follow a log or queue.
pub fn bare_widths(item: &Item, pen: &Pen) -> (f32, f32) {
    let unit = pen.unit;
    let bold = pen.small(Tone::Ink).bold();
    let text_width = bold.width(item.words());
    match item {
        Item::Chip(..) | Item::Blank => (
            (text_width + unit * 0.35).max(unit),
            (text_width + unit * 0.6).max(unit * CHIP_HEIGHT),
        ),
        Item::Tile(tile) => tile::widths(tile, pen),
        Item::Places(places) => places::widths(places, pen),
        Item::Dots(dots) => (
            unit * (0.55 * dots.size as f32 + 0.4),
            unit * (0.95 * dots.size as f32 + 0.4),
        ),
        Item::Coins(..) => (text_width + unit * 2.4, text_width + unit * 4.2),
        Item::Gauge(_) => (text_width + unit * 3.0, 2.0 * text_width + unit * 3.0),
        // Reserve a minimum width, so that a countdown's changing digits move nothing.
        Item::Bar(..) => {
            let width = unit * (BAR_LENGTH + GAP) + text_width.max(bold.width("0.0 s"));
            (width, width)
        }
        _ => (text_width, text_width),
    }
}

/// The width of the label that follows a log or queue.
fn suffix_width(item: &Item, pen: &Pen) -> f32 {
    match item {
        Item::Places(_) | Item::Dots(_) if !item.words().is_empty() => {
            pen.small(Tone::Ink).bold().width(item.words()) + pen.unit * 0.4
        }
        _ => 0.0,
    }
}

fn item_width(item: &Item, pen: &Pen) -> f32 {
    bare_widths(item, pen).1 + suffix_width(item, pen)
}

pub fn width(items: &[Item], pen: &Pen) -> f32 {
    let gaps = items.len().saturating_sub(1) as f32 * pen.unit * GAP;
    items.iter().map(|item| item_width(item, pen)).sum::<f32>() + gaps
}

/// The width that shows at least the last item in full.
pub fn least_width(items: &[Item], pen: &Pen) -> f32 {
    if let [item] = items {
        return bare_widths(item, pen).0 + suffix_width(item, pen);
    }
    let last = &items[items.len().saturating_sub(1)..];
    let count = pen.small(Tone::Muted).width("+00") + pen.unit * GAP;
    width(items, pen).min(width(last, pen) + count)
}

/// The minimum and preferred widths for [`fill`].
pub fn cell_widths(items: &[Item], pen: &Pen) -> (f32, f32) {
    let minimum = match items {
        [Item::Bar(text, ..)] => pen.small(Tone::Ink).bold().width(text) + pen.unit * 0.4,
        _ => least_width(items, pen),
    };
    (minimum, width(items, pen))
}

pub fn height(items: &[Item], pen: &Pen) -> f32 {
    let units = |item: &Item| match item {
        Item::Places(places) if places.form == Form::Stack => {
            places.size as f32 * (CHIP_HEIGHT + GAP) - GAP
        }
        Item::Places(places) if places.form == Form::Tray => TRAY,
        Item::Coins(..) => TRAY,
        _ => CHIP_HEIGHT,
    };
    items.iter().map(units).fold(CHIP_HEIGHT, f32::max) * pen.unit
}

/// Draws text, shortened if necessary. Any shortening is recorded, so that a layout test can fail
/// on it.
pub fn fitted_text(text: &str, at: Point, style: TextStyle, available: f32, pen: &mut Pen) {
    if style.width(text) <= available + 0.5 {
        pen.text(text, at, style);
        return;
    }
    pen.list.omit(text);
    let mut shorter = (1..text.chars().count()).rev().map(|n| shortened(text, n));
    if let Some(text) = shorter.find(|text| style.width(text) <= available) {
        pen.text(&text, at, style);
    }
}

/// Draws items from left to right. If they do not all fit, the first ones are replaced by a count
/// such as "+3".
pub fn paint(items: &[Item], mut at: Point, available: f32, pen: &mut Pen) {
    let gap = pen.unit * GAP;
    let right = at.x + available;
    let muted = pen.small(Tone::Muted);
    let count = |skipped: usize| match skipped {
        0 => 0.0,
        _ => muted.width(&format!("+{skipped}")) + gap,
    };
    let last = items.len().saturating_sub(1);
    let fits =
        |skipped: &usize| count(*skipped) + width(&items[*skipped..], pen) <= available + 0.5;
    let skipped = (0..last).find(fits).unwrap_or(last);
    if skipped > 0 {
        pen.text(&format!("+{skipped}"), at, muted);
        at.x += count(skipped);
    }
    for item in &items[skipped..] {
        let width = item_width(item, pen).min(right - at.x).max(0.0);
        let height = height(std::slice::from_ref(item), pen);
        paint_item(
            item,
            Rect::new(at.x, at.y - height / 2.0, width, height),
            pen,
        );
        at.x += width + gap;
    }
}

/// Draws the items of a board's cell. A lone item stretches, and anything else is centred.
pub fn fill(items: &[Item], cell: Rect, pen: &mut Pen) {
    let tallest = (height(items, pen) * 1.3).max(pen.unit * CELL_HEIGHT_MAX);
    let strip = cell.inset(0.0, (cell.height - tallest).max(0.0) / 2.0);
    match items {
        [Item::Tile(tile)] => tile::paint(tile, cell, pen),
        [Item::Bar(text, tone, share)] => meters::task(text, *tone, *share as f32, strip, pen),
        [Item::Gauge(gauge)] => meters::gauge(gauge, cell, pen),
        [item @ (Item::Places(_) | Item::Dots(_))] => paint_item(item, strip, pen),
        _ => {
            let width = width(items, pen).min(cell.width);
            paint(items, cell.center().moved(-width / 2.0, 0.0), width, pen);
        }
    }
}

fn paint_item(item: &Item, rect: Rect, pen: &mut Pen) {
    let (rect, suffix) = rect.split_right(suffix_width(item, pen));
    paint_bare(item, rect, pen);
    if suffix.width > 1.0 {
        let style = pen.small(Tone::Ink).bold().right();
        fitted_text(item.words(), suffix.at(1.0, 0.5), style, suffix.width, pen);
    }
}

/// Draws an item over a whole rectangle, without the label that may follow a log or queue.
pub fn paint_bare(item: &Item, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let at = rect.at(0.0, 0.5);
    match item {
        Item::Chip(text, tone, is_solid) => {
            let short = shortened(text, (rect.width / unit * 1.3) as usize);
            if pen.small(*tone).bold().width(text) > rect.width - 3.0 {
                pen.list.omit(text);
            }
            pen.entry(rect, &[text, &short], *tone, *is_solid);
        }
        Item::Bar(text, tone, share) => {
            let style = pen.small(Tone::Ink).bold();
            let length = if text.is_empty() {
                rect.width
            } else {
                (rect.width - style.width(text) - unit * GAP).clamp(unit, unit * BAR_LENGTH)
            };
            pen.bar(
                Rect::new(at.x, at.y - unit * 0.275, length, unit * 0.55),
                *share as f32,
                *tone,
            );
            let rest = rect.split_left(length + unit * GAP).1;
            fitted_text(text, rest.at(0.0, 0.5), style, rest.width, pen);
        }
        Item::Text(text, tone) => {
            fitted_text(
                text,
                rect.center(),
                pen.small(*tone).bold().centered(),
                rect.width,
                pen,
            );
        }
        Item::Blank => {
            let edge = Stroke::new(Tone::Muted, 1.0).faded(0.28);
            pen.list
                .rect(rect.inset(0.5, 0.5), unit * 0.28, None, Some(edge));
        }
        Item::Tile(tile) => tile::paint(tile, rect, pen),
        Item::Places(places) => places::paint(places, rect, pen),
        Item::Dots(dots) => places::dots(dots, rect, pen),
        Item::Coins(text, tone, count) => meters::coins(text, *tone, *count, rect, pen),
        Item::Gauge(gauge) => meters::gauge(gauge, rect, pen),
        // `Item::at` has already resolved these to other variants.
        Item::Progress(..) | Item::Countdown(..) | Item::Clock => {}
    }
}
