//! A server's queue, and its share of the traffic.

use faultline_runtime::text::grouped;
use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{Badge, Pen};

use super::{LANES_MAX, Lane, phrase};

/// A tray with a dot for each request, and a cross for each whose caller has timed out. What does
/// not fit is counted at its open end, unless a caption counts it all.
pub fn paint_tray(lane: &Lane, tray: Rect, has_caption: bool, pen: &mut Pen) {
    let pitch = tray.height * 0.7;
    let slots_in = |width: f32| ((width - pitch * 0.3) / pitch) as u32;
    let slot = |index: u32| tray.at(1.0, 0.5).moved(-(index as f32 + 0.65) * pitch, 0.0);
    let mut shown = lane.queued;
    pen.queue(tray, 0, lane.tone);
    if shown > slots_in(tray.width) {
        let style = pen.small(Tone::Ink).bold();
        let room = style.width(&format!("+{shown}")) + 3.0;
        shown = slots_in(tray.width - room);
        let free = slot(shown).x + pitch * 0.4 - tray.x;
        let cover = tray.inset(0.0, 1.0).split_left(free).0;
        pen.list.rect(cover, 0.0, Some(Tone::Paper.into()), None);
        let more = match has_caption {
            true => "…".into(),
            false => format!("+{}", lane.queued - shown),
        };
        pen.text(&more, tray.at(0.0, 0.5).moved(1.0, 0.0), style);
    }
    let crosses = (lane.abandoned * shown).div_ceil(lane.queued.max(1));
    for index in 0..crosses {
        pen.badge(slot(index), pitch * 0.42, Badge::Cross, Tone::Bad);
    }
    let fill = Some(lane.tone.area().into());
    pen.list
        .circles((crosses..shown).map(slot), pitch * 0.4, fill, None);
}

/// Counts the queue beneath its tray, or says what the health checks have found.
pub fn paint_caption(
    lane: &Lane,
    state: &str,
    health: Option<[&str; 2]>,
    within: Rect,
    pen: &mut Pen,
) {
    let (bad, line) = (pen.small(Tone::Bad), pen.unit * 1.2);
    let start = Point::new(within.x, within.y + pen.unit * 0.85);
    if let Some([long, short]) = health {
        return pen.text_within(&[long, short, "unhealthy"], start, bad, within.width);
    }
    let waiting = lane.queued - lane.abandoned;
    let (count, bold) = (grouped(waiting.into()), pen.small(Tone::Ink).bold());
    let mut at = match waiting as usize {
        0 => start,
        // On its own, a small count would be highlighted along with the server of that name.
        1..=LANES_MAX => phrase(pen, &[(&format!("{count} {state}"), bold)], start),
        _ => phrase(pen, &[(&count, bold), (state, bold)], start),
    };
    if lane.abandoned > 0 {
        // The client's count of timeouts also includes requests that have left the server.
        let count = grouped(lane.abandoned.into());
        let wordings = [
            &*format!("{count} timed out but still here"),
            &format!("{count} abandoned"),
            "",
        ];
        if within.width < pen.unit * 12.5 && within.height >= 2.1 * line {
            at = start.moved(0.0, line);
        } else if waiting > 0 {
            at.x += pen.unit * 0.3;
        }
        pen.text_within(&wordings, at, bad, within.right() - at.x);
    }
}

/// The share as a figure and a bar: one above the other if there is the height, else in a line.
pub fn paint_share(lane: &Lane, servers: f32, within: Rect, pen: &mut Pen) {
    let (unit, left) = (pen.unit, within.at(0.0, 0.5));
    let percent = format!("{:.0}%", lane.share * 100.0);
    let bar = if within.height >= unit * 2.6 {
        let fitting = (within.height * 0.2).min(within.width / 2.7) / unit;
        let style = pen.scaled(fitting.clamp(1.0, 1.5), Tone::Ink);
        pen.text(&percent, left.moved(0.0, -style.size * 0.55), style.bold());
        Rect::new(left.x, left.y + unit * 0.2, within.width, unit * 0.7)
    } else {
        let (style, figure) = (pen.small(Tone::Ink).bold().right(), unit * 2.6);
        pen.text(&percent, left.moved(figure, 0.0), style);
        let (x, y) = (left.x + figure + 4.0, left.y - unit * 0.3);
        Rect::new(x, y, within.right() - x, unit * 0.6)
    };
    // A full bar is three fair shares, so that the bars of many servers can still be compared.
    pen.bar(bar, lane.share * (servers / 3.0).max(1.0), lane.tone);
}
