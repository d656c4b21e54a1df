//! Draws a tile: a tinted box with a label, an optional sign such as a tick, and a note.

use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::fitted_text;
use crate::hosted::item::Tile;

/// The room that a sign takes beside the words, in units of the font size.
const SIGN_WIDTH: f32 = 1.15;

pub fn widths(tile: &Tile, pen: &Pen) -> (f32, f32) {
    let unit = pen.unit;
    let style = pen.small(Tone::Ink);
    let text_width = style.bold().width(&tile.words);
    let signed = text_width + tile.sign.map_or(0.0, |_| unit * SIGN_WIDTH);
    let preferred = signed.max(style.width(&tile.note)) + unit * 0.8;
    (
        (text_width + unit * 0.35).max(unit),
        preferred.max(unit * 1.25),
    )
}

pub fn paint(tile: &Tile, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let tone = tile.tone.unwrap_or(Tone::Muted);
    let radius = (rect.height * 0.22).min(unit * 0.5);
    let edge = Stroke::new(tone, 1.4);
    let (tint, edge) = match (tile.is_solid, tile.tone) {
        (false, None) => (None, edge.dashed(Dash::Dashed).faded(0.45)),
        (false, _) => (None, edge.dashed(Dash::Dashed)),
        (true, None) => (None, Stroke::new(tone, 1.0).faded(0.45)),
        (true, Some(_)) => (Some(Paint::new(tone.area(), 0.2)), edge),
    };
    pen.list.rect(rect, radius, Some(Tone::Paper.into()), None);
    pen.list
        .rect(rect.inset(0.7, 0.7), radius, tint, Some(edge));

    let available = rect.width - 3.0;
    let muted = pen.small(tile.tone.map_or(Tone::Muted, |_| Tone::Ink));
    let style = match tile.tone {
        Some(_) => muted.bold(),
        None => muted,
    };
    let text_width = style.width(&tile.words).min(available);
    let note = muted.width(&tile.note);
    let has_room_for_sign = text_width + unit * SIGN_WIDTH <= available || tile.words.is_empty();
    let sign = tile
        .sign
        .filter(|_| has_room_for_sign)
        .map_or(0.0, |_| unit * SIGN_WIDTH);
    let mut at = rect.center().moved(-(sign + text_width) / 2.0, 0.0);
    // The note stands beneath the words, or after them, or is left to the text alternative.
    if note > 0.0 && note <= available && rect.height >= muted.size * 2.35 {
        at.y -= muted.size * 0.54;
        pen.text(
            &tile.note,
            rect.center().moved(0.0, muted.size * 0.54),
            muted.centered(),
        );
    } else if note > 0.0 && sign + text_width + note + unit * 0.7 <= available {
        at.x -= note / 2.0 + unit * 0.2;
        pen.text(
            &tile.note,
            at.moved(sign + text_width + unit * 0.4, 0.0),
            muted,
        );
    }
    match tile.sign {
        Some(badge) if has_room_for_sign => {
            pen.badge(at.moved(unit * 0.5, 0.0), unit * 0.46, badge, tone)
        }
        Some(badge) => pen.badge(rect.at(1.0, 0.0).moved(-1.5, 1.0), unit * 0.33, badge, tone),
        None => {}
    }
    fitted_text(&tile.words, at.moved(sign, 0.0), style, available, pen);
    pen.reserve(rect);
}
