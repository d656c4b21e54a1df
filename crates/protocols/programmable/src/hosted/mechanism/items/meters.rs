//! Draws the items that show a quantity: a task's progress bar, a gauge, and piles of coins.

use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::fitted_text;
use crate::hosted::item::Gauge;

/// The coins in a pile, and the most piles.
const COINS_PER_PILE: usize = 5;
const PILES_MAX: usize = 6;

/// Draws a progress bar that fills behind its label.
pub fn task(text: &str, tone: Tone, share: f32, rect: Rect, pen: &mut Pen) {
    let radius = pen.unit * 0.28;
    let done = rect.split_left(rect.width * share).0;
    pen.list.rect(rect, radius, Some(Tone::Paper.into()), None);
    pen.list.rect(
        done,
        radius.min(done.width / 2.0),
        Some(Paint::new(tone.area(), 0.35)),
        None,
    );
    pen.list.rect(
        rect.inset(0.6, 0.6),
        radius,
        None,
        Some(Stroke::new(tone, 1.2)),
    );
    fitted_text(
        text,
        rect.center(),
        pen.small(Tone::Ink).bold().centered(),
        rect.width,
        pen,
    );
}

pub fn gauge(gauge: &Gauge, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let style = pen.small(gauge.tone).bold().centered();
    let scale = rect.inset(unit * 0.4, 0.0);
    let place = |share: f32| scale.at(share.clamp(0.0, 1.0), 0.5);
    let low = place(gauge.at - gauge.spread);
    let high = place(gauge.at + gauge.spread);
    pen.list.segments(
        [(place(0.0), place(1.0))],
        Stroke::new(Tone::Muted, 1.5).faded(0.28),
    );
    if gauge.spread > 0.0 {
        let band = Rect::new(low.x, low.y - unit * 0.45, high.x - low.x, unit * 0.9);
        pen.list.rect(
            band,
            2.0,
            Some(Paint::new(gauge.tone.area(), 0.25)),
            Some(Stroke::new(gauge.tone, 1.2)),
        );
    }
    let mark = gauge.mark.map(place);
    if let Some(at) = mark {
        // The mark reaches into the neighbouring rows, so that the marks of a column form one line.
        let reach = rect.height / 2.0 + 1.0;
        let stroke = Stroke::new(Tone::Ink, 1.3).dashed(Dash::Dashed);
        pen.list
            .segments([(at.moved(0.0, -reach), at.moved(0.0, reach))], stroke);
    }
    let rim = Some(Stroke::new(Tone::Paper, 1.5));
    pen.list
        .circles([place(gauge.at)], unit * 0.38, Some(gauge.tone.into()), rim);

    // Put the label beside the point if it fits, and never on the mark.
    let half = style.width(&gauge.words) / 2.0 + 2.0;
    let reach = half + unit * 0.45;
    let marked = mark.map_or(low.x, |at| at.x);
    let middles = [
        high.x + reach,
        low.x - reach,
        marked.max(high.x) + reach,
        marked.min(low.x) - reach,
    ];
    let patches = middles.map(|x| Rect::around(Point::new(x, low.y), half, style.size * 0.56));
    let fits = |patch: &&Rect| {
        patch.x >= rect.x
            && patch.right() <= rect.right()
            && (patch.center().x - marked).abs() > half
    };
    if let Some(patch) = patches.iter().find(fits) {
        pen.list.rect(*patch, 4.0, Some(Tone::Paper.into()), None);
        pen.text(&gauge.words, patch.center(), style);
    }
}

pub fn coins(text: &str, tone: Tone, count: usize, rect: Rect, pen: &mut Pen) {
    let style = pen.small(Tone::Ink).bold();
    fitted_text(text, rect.at(0.0, 0.5), style, rect.width, pen);
    let piles = rect.split_left(style.width(text) + pen.unit * 0.3).1;
    let count = count.min(COINS_PER_PILE * PILES_MAX);
    let pitch = piles.width / count.div_ceil(COINS_PER_PILE).max(3) as f32;
    let thickness = rect.height / COINS_PER_PILE as f32;
    for coin in 0..count {
        let x = piles.x + (coin / COINS_PER_PILE) as f32 * pitch;
        let y = piles.bottom() - (coin % COINS_PER_PILE + 1) as f32 * thickness;
        let shape = Rect::new(x, y, pitch - 2.0, thickness - 1.0);
        pen.list.rect(
            shape,
            shape.height / 2.0,
            Some(tone.area().into()),
            Some(Stroke::new(tone, 0.6)),
        );
    }
}
