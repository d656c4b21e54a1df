//! Draws the infection tree on an axis of rounds.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{Spread, UPDATE_TONE};
use crate::gossip::Gossip;

const TITLE: &str = "Infection tree";

/// The length of the time axis, in rounds. It grows by half at a time, so that the scale seldom
/// changes.
pub(super) fn rounds(run: &Scene<Gossip>) -> u32 {
    let infections = &run.system.tree.infections;
    let period = run.config().period.as_secs_f64();
    let elapsed_secs = infections
        .last()
        .map_or(0.0, |last| last.at.since(infections[0].at).as_secs_f64());
    let mut rounds = (run.system.epidemic.spread_s() / period * 1.1) as u32 + 1;
    while f64::from(rounds) * period < elapsed_secs {
        rounds += rounds.div_ceil(2);
    }
    rounds
}

/// Draws the title and the grid, and returns the room for the tree.
fn paint_frame(rounds: u32, area: Rect, pen: &mut Pen) -> Rect {
    let unit = pen.unit;
    let small = pen.small(Tone::Muted);
    let at = Point::new(area.x, area.y + 0.6 * unit);
    pen.text(TITLE, at, pen.small(Tone::Ink).bold());
    let (rest, axis) = area.split_top(1.3 * unit).1.split_bottom(1.3 * unit);
    let margin = small.width("rounds") + 0.6 * unit;
    let plot = rest.split_left(margin).1.split_right(0.7 * unit).0;
    let plot = plot.split_top(0.5 * unit).1;
    let pitch = plot.width / rounds as f32;
    let min_spacing = small.width(&rounds.to_string()) + 0.9 * unit;
    let mut steps = (0..9).flat_map(|power| [1, 2, 5].map(|step| step * 10_u32.pow(power)));
    let step = steps.find(|step| *step as f32 * pitch >= min_spacing);
    let ticks = || (0..=rounds).step_by(step.unwrap_or(rounds) as usize);
    let x = |round: u32| plot.x + round as f32 * pitch;
    let rule = |round| {
        (
            Point::new(x(round), plot.y),
            Point::new(x(round), plot.bottom()),
        )
    };
    let hair = Stroke::new(Tone::Muted, 1.0).faded(0.14);
    pen.list.segments(ticks().map(rule), hair);
    let y = axis.center().y + 1.0;
    pen.text("rounds", Point::new(axis.x + 2.0, y), small);
    for round in ticks().skip(1) {
        pen.text(
            &round.to_string(),
            Point::new(x(round), y),
            small.centered(),
        );
    }
    pen.reserve(area);
    plot
}

/// Writes a remark at the right end of the title, if both fit.
fn paint_remark(wordings: &[&str], area: Rect, pen: &mut Pen) {
    let available_width = area.width - pen.small(Tone::Ink).bold().width(TITLE) - pen.unit;
    let at = Point::new(area.right(), area.y + 0.6 * pen.unit);
    pen.text_within(
        wordings,
        at,
        pen.small(Tone::Muted).right(),
        available_width,
    );
}

/// Draws the tree. Each node has a row, and a branch leaves that row whenever the node informs
/// another.
pub(super) fn paint(spread: &Spread, has_chain: bool, area: Rect, pen: &mut Pen) {
    let tree = &spread.tree;
    let plot = paint_frame(spread.rounds, area, pen);
    let infections = &tree.infections;
    let rows = tree.rows();
    if tree.depth() > 0 {
        let hops = spread.hops();
        paint_remark(
            &[
                &format!("longest chain: {hops} from the origin"),
                &format!("longest chain: {hops}"),
                &hops,
                "",
            ],
            area,
            pen,
        );
    }
    let length = spread.period.as_secs_f64() * f64::from(spread.rounds);
    let pitch = (plot.height / infections.len() as f32).min(1.5 * pen.unit);
    let top = plot.center().y - pitch * (infections.len() as f32 - 1.0) / 2.0;
    let point = |index: usize| {
        let fraction =
            (infections[index].at.since(infections[0].at).as_secs_f64() / length).min(1.0);
        let y = top + f32::from(rows[index]) * pitch;
        Point::new(plot.x + fraction as f32 * plot.width, y)
    };
    let branch = |index: usize| {
        let (from, to) = (point(usize::from(infections[index].parent?)), point(index));
        let corner = Point::new(to.x, from.y);
        Some([(from, corner), (corner, to)])
    };
    let stroke = Stroke::new(UPDATE_TONE, (pitch * 0.5).clamp(0.6, 1.5)).faded(0.6);
    pen.list
        .segments((0..infections.len()).filter_map(branch).flatten(), stroke);
    if has_chain {
        let chain = tree.longest_chain().filter_map(branch).flatten();
        pen.list.segments(chain, Stroke::new(Tone::Ink, 1.6));
    }
    let style = pen.scaled(0.0, Tone::Ink).centered();
    if pitch < style.size {
        let radius = (pitch * 0.45).clamp(0.9, 3.5);
        let fill = Some(UPDATE_TONE.into());
        return pen
            .list
            .circles((0..infections.len()).map(point), radius, fill, None);
    }
    for (index, infection) in infections.iter().enumerate() {
        let name = (infection.node.0 + 1).to_string();
        let half = (pitch / 2.0).min(style.size * 0.65);
        let pill = Rect::around(point(index), half.max(style.width(&name) / 2.0 + 3.0), half);
        let paper = Some(Tone::Paper.into());
        let edge = Some(Stroke::new(UPDATE_TONE, 1.2));
        pen.list.rect(pill, half, paper, edge);
        pen.text(&name, pill.center(), style);
    }
}
