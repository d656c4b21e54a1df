//! The infection tree and the spread curve, both on an axis of rounds.

use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_sim::Time;
use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{Spread, UPDATE};
use crate::gossip::Gossip;

/// How many stretches the curves have along the whole axis.
const SAMPLES: u32 = 160;

/// The share of informed nodes over time. All coordinates go from 0 to 1.
pub(super) struct Curves {
    start: Time,
    /// The length of the axis.
    rounds: u32,
    nodes: u32,
    measured: Vec<Point>,
    /// The logistic curve; empty where it does not apply.
    expected: Vec<Point>,
}

impl Curves {
    pub(super) fn of(run: &Scene<Gossip>) -> Self {
        let (system, settings) = (&run.system, run.config());
        let (period, nodes) = (settings.period.as_secs_f64(), f64::from(settings.nodes));
        let start = system.news.map_or(run.now(), |news| news.at);
        let points = system.informed.points();
        // The axis grows by half at a time, so that it seldom moves.
        let changed = points.last().map_or(start, |(at, _)| *at).since(start);
        let mut rounds = (system.epidemic.spread_s() / period * 1.1) as u32 + 1;
        while f64::from(rounds) * period < changed.as_secs_f64() {
            rounds += rounds.div_ceil(2);
        }
        let length = settings.period * u64::from(rounds);
        let point = |part: f64, count: f64| Point::new(part as f32, (count / nodes) as f32);
        let parts = || (0..=SAMPLES).map(|index| f64::from(index) / f64::from(SAMPLES));
        let passed = (run.now().since(start).as_secs_f64() / length.as_secs_f64()).min(1.0);
        let measure = |part: f64| {
            let time = (start + length.scaled(part)).min(run.now());
            let known = &points[..points.partition_point(|(at, _)| *at <= time)];
            point(part, known.last().map_or(0.0, |(_, count)| *count))
        };
        let expect = |part| point(part, system.epidemic.informed(part * length.as_secs_f64()));
        // The model has no latency, and its nodes neither forget nor fall silent.
        let is_logistic = !settings.is_rumour()
            && !settings.can_forget()
            && settings.latency * 5 <= settings.period;
        let so_far = parts().take_while(|part| *part < passed).chain([passed]);
        Self {
            start,
            rounds,
            nodes: settings.nodes,
            measured: so_far.map(measure).collect(),
            expected: parts()
                .step_by(4)
                .filter(|_| is_logistic)
                .map(expect)
                .collect(),
        }
    }
}

/// Stacks the charts where they fit, else sets them side by side, else keeps the curve.
/// Returns whether the tree is among them.
pub(super) fn paint(spread: &Spread, area: Rect, pen: &mut Pen) -> bool {
    let unit = pen.unit;
    let (has_tree, has_curve) = (pen.shows("tree"), pen.shows("curve"));
    if has_tree && has_curve && area.height >= 16.0 * unit {
        let (upper, lower) = area.split_top(area.height * 0.56);
        tree(spread, upper, false, pen);
        curve(spread, lower, pen);
    } else if has_tree && has_curve && area.width >= 27.0 * unit && area.height > 7.0 * unit {
        let (left, right) = area.split_left(area.width / 2.0);
        tree(spread, left.split_right(unit).0, true, pen);
        curve(spread, right, pen);
    } else if has_curve {
        curve(spread, area, pen);
        return false;
    } else if has_tree && area.height > 7.0 * unit {
        tree(spread, area, true, pen);
    } else {
        return false;
    }
    true
}

/// Draws a chart's title and grid, and returns the room for its data.
fn frame(spread: &Spread, area: Rect, title: &str, has_axis: bool, pen: &mut Pen) -> Rect {
    let (unit, small) = (pen.unit, pen.small(Tone::Muted));
    let mut rest = area;
    if area.height > 6.0 * unit {
        let at = Point::new(area.x, area.y + 0.6 * unit);
        pen.text(title, at, pen.small(Tone::Ink).bold());
        rest = area.split_top(1.3 * unit).1;
    }
    let (rest, axis) = rest.split_bottom(if has_axis { 1.3 * unit } else { 0.3 * unit });
    let margin = small.width("rounds") + 0.6 * unit;
    let plot = rest.split_left(margin).1.split_right(0.7 * unit).0;
    let plot = plot.split_top(0.5 * unit).1;
    let rounds = spread.curves.rounds;
    let pitch = plot.width / rounds as f32;
    let least = small.width(&rounds.to_string()) + 0.9 * unit;
    let mut steps = (0..9).flat_map(|power| [1, 2, 5].map(|step| step * 10_u32.pow(power)));
    let step = steps.find(|step| *step as f32 * pitch >= least);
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
    if has_axis {
        let y = axis.center().y + 1.0;
        pen.text("rounds", Point::new(axis.x + 2.0, y), small);
        for round in ticks().skip(1) {
            pen.text(
                &round.to_string(),
                Point::new(x(round), y),
                small.centered(),
            );
        }
    }
    pen.reserve(area);
    plot
}

/// Writes a remark at the right end of a chart's title, if both fit.
fn remark(wordings: &[&str], area: Rect, title: &str, pen: &mut Pen) {
    let room = area.width - pen.small(Tone::Ink).bold().width(title) - pen.unit;
    let at = Point::new(area.right(), area.y + 0.6 * pen.unit);
    pen.text_within(wordings, at, pen.small(Tone::Muted).right(), room);
}

fn curve(spread: &Spread, area: Rect, pen: &mut Pen) {
    const TITLE: &str = "Informed nodes";
    let (curves, unit) = (&spread.curves, pen.unit);
    let plot = frame(spread, area, TITLE, true, pen);
    if area.height > 6.0 * unit && !curves.expected.is_empty() {
        remark(
            &["dashed: predicted by theory", "dashed: theory", ""],
            area,
            TITLE,
            pen,
        );
    }
    let place = |point: &Point| plot.at(point.x, 1.0 - point.y);
    let tick = pen.small(Tone::Muted).right();
    for (count, y) in [(curves.nodes, 0.0), (0, 1.0)] {
        let (left, right) = (plot.at(0.0, y), plot.at(1.0, y));
        pen.list
            .segments([(left, right)], Stroke::new(Tone::Hair, 1.0));
        let at = left.moved(-0.5 * unit, -0.3 * unit * y);
        pen.text(&grouped(count.into()), at, tick);
    }
    let model = Some(Stroke::new(Tone::Muted, 1.2).dashed(Dash::Dashed));
    pen.list
        .polyline(curves.expected.iter().map(place), false, None, model);
    if let Some(last) = curves.measured.last() {
        let line = curves.measured.iter().map(place);
        let closed = line
            .clone()
            .chain([plot.at(last.x, 1.0), plot.at(0.0, 1.0)]);
        pen.list
            .polyline(closed, true, Some(Paint::new(UPDATE, 0.14)), None);
        pen.list
            .polyline(line, false, None, Some(Stroke::new(UPDATE, 2.2)));
        pen.list
            .circles([place(last)], 3.5, Some(UPDATE.into()), None);
    }
}

/// Each node has a row, and a branch leaves that row whenever it informs another.
fn tree(spread: &Spread, area: Rect, has_axis: bool, pen: &mut Pen) {
    const TITLE: &str = "Infection tree";
    let plot = frame(spread, area, TITLE, has_axis, pen);
    let (tree, curves) = (&spread.tree, &spread.curves);
    let (all, rows) = (&tree.infections, tree.rows());
    if tree.depth() > 0 {
        let hops = spread.hops();
        remark(
            &[
                &format!("longest chain: {hops} from the origin"),
                &format!("longest chain: {hops}"),
                &hops,
                "",
            ],
            area,
            TITLE,
            pen,
        );
    }
    let length = spread.period.as_secs_f64() * f64::from(curves.rounds);
    let pitch = (plot.height / all.len() as f32).min(1.5 * pen.unit);
    let top = plot.center().y - pitch * (all.len() as f32 - 1.0) / 2.0;
    let point = |place: usize| {
        let part = (all[place].at.since(curves.start).as_secs_f64() / length).min(1.0);
        let y = top + f32::from(rows[place]) * pitch;
        Point::new(plot.x + part as f32 * plot.width, y)
    };
    let branch = |place: usize| {
        let (from, to) = (point(usize::from(all[place].parent?)), point(place));
        let corner = Point::new(to.x, from.y);
        Some([(from, corner), (corner, to)])
    };
    let stroke = Stroke::new(UPDATE, (pitch * 0.5).clamp(0.6, 1.5)).faded(0.6);
    pen.list
        .segments((0..all.len()).filter_map(branch).flatten(), stroke);
    if curves.nodes > super::RING_NODES {
        let chain = tree.longest_chain().filter_map(branch).flatten();
        pen.list.segments(chain, Stroke::new(Tone::Ink, 1.6));
    }
    let style = pen.scaled(0.0, Tone::Ink).centered();
    if pitch < style.size {
        let (radius, fill) = ((pitch * 0.45).clamp(0.9, 3.5), Some(UPDATE.into()));
        return pen
            .list
            .circles((0..all.len()).map(point), radius, fill, None);
    }
    for (place, one) in all.iter().enumerate() {
        let name = (one.node.0 + 1).to_string();
        let half = (pitch / 2.0).min(style.size * 0.65);
        let pill = Rect::around(point(place), half.max(style.width(&name) / 2.0 + 3.0), half);
        let (paper, edge) = (Some(Tone::Paper.into()), Some(Stroke::new(UPDATE, 1.2)));
        pen.list.rect(pill, half, paper, edge);
        pen.text(&name, pill.center(), style);
    }
}
