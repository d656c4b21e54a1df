//! The gossip view: a chart of the share of informed nodes against the theoretical logistic curve,
//! and a table of each node's port and version vector.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_runtime::text::grouped;
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::display::Rect;
use faultline_view::picture::{Block, Picture, chart, column, drawing, figure, text};
use faultline_view::plural::noun_for;
use faultline_view::{Tone, View};

use super::mechanism::UPDATE_TONE;
use super::progress::Progress;
use super::theory::Epidemic;
use super::{Gossip, mechanism, row as node_row};
use crate::low_pane::chart_or;

/// The table of version vectors is shown for at most this many nodes.
const ROWS_MAX: u32 = 16;
/// The number of points plotted on the logistic curve. They span about three times the expected
/// time to spread, after which the curve is flat.
const CURVE_POINTS: u32 = 192;
/// The time axis's initial length, as a multiple of the expected time to spread.
const AXIS_LENGTH_FACTOR: f64 = 1.1;
/// The time axis starts out no longer than this many seconds, however slow the spread.
const INITIAL_AXIS_MAX_SECONDS: f64 = 60.0;
/// If the update is still only on its first node after this many seconds, and its line is too low
/// to see, the chart says so in a note.
const STALLED_SECONDS: f64 = 5.0;
/// A line below this percentage is indistinguishable from the axis.
const VISIBLE_PERCENT: f64 = 2.0;
/// A pane too short for the chart shows a column for each round instead. There is always room for
/// this many columns, so that two short runs have the same scale.
const COLUMNS_MIN: u64 = 16;
/// Only this many of the latest rounds have a column.
pub(super) const COLUMNS_MAX: u64 = 40;

pub(super) fn view(run: &Scene<Gossip>) -> View {
    let mut panels = Vec::new();
    if run.node_count() <= ROWS_MAX {
        let columns = [("node", false), ("port", true), ("state", false)];
        let rows = run
            .ids()
            .map(|id| node_row(run, id, |versions| versions.to_string()));
        panels.push(table("Version vectors", columns, rows));
    }
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels,
        ..View::default()
    }
}

fn stage(run: &Scene<Gossip>) -> Picture {
    let curve = chart(spread(run));
    Picture::new(match columns(run) {
        Some(columns) => chart_or(curve, columns),
        None => curve,
    })
}

/// A column for each round since the last update, filled by the share of nodes that had it.
fn columns(run: &Scene<Gossip>) -> Option<Block> {
    let settings = run.config();
    let start = run.system.last_update?.at;
    let last = match finish(run) {
        Some(_) => run.system.spread_rounds(run),
        None => run
            .now()
            .since(start)
            .as_nanos()
            .div_ceil(settings.period.as_nanos()),
    };
    let counts = run.system.informed.points();
    let column_count = Some(last.min(COLUMNS_MAX)).filter(|count| *count > 0)?;
    let (width, height) = (340.0, 64.0);
    let pitch = width / column_count.max(COLUMNS_MIN) as f32;
    let columns = drawing(width, height, |list| {
        for (position, round) in (last - column_count + 1..=last).enumerate() {
            let end = start + settings.period * round;
            let count = counts
                .iter()
                .rfind(|(at, _)| *at <= end)
                .map_or(0.0, |point| point.1);
            let share = (count / f64::from(settings.nodes)).min(1.0) as f32;
            let full_column = Rect::new(position as f32 * pitch, 0.0, 0.8 * pitch, height);
            list.rect(full_column, 0.0, Some(Tone::Hair.into()), None);
            list.rect(
                full_column.split_bottom(share * height).1,
                0.0,
                Some(UPDATE_TONE.into()),
                None,
            );
        }
    });
    let caption = text("Informed nodes, up to ")
        .and(format!("round {last}"))
        .strong();
    Some(column([columns.wide(1.0).high(1.0), caption]).gap(0.2))
}

/// When the last update reached everyone, in seconds, and how many nodes that was. None if the
/// number has changed since, as when a node restarts without it.
pub(super) fn finish(run: &Scene<Gossip>) -> Option<(f64, f64)> {
    let system = &run.system;
    let census = run.system.census(run);
    let at = system.last_update?.at + system.spread.span(run.now())?;
    let (_, count) = *system
        .informed
        .points()
        .iter()
        .rfind(|point| point.0 <= at)?;
    let still_holds = census.informed == census.live && count == f64::from(census.live);
    (still_holds && !system.spread.goes_on()).then_some((at.as_secs_f64(), count))
}

/// The headline. While the update spreads, it says how many nodes have it. Once the spread has
/// ended, well or badly, it says how long it took to reach all nodes, so that two outcomes side by
/// side answer the same question.
fn headline(run: &Scene<Gossip>) -> Block {
    let census = run.system.census(run);
    let live = grouped(census.live.into());
    if finish(run).is_none() {
        let informed = grouped(census.informed.into());
        return match run.system.progress(run, census) {
            Progress::Lost | Progress::DiedOut if run.system.spread.goes_on() => {
                figure("Never").and(format!("reached all nodes:\n{informed} of {live} have it"))
            }
            _ => figure(informed).and(format!("of {live} have\nthe update")),
        };
    }
    let rounds = run.system.spread_rounds(run);
    let unit = noun_for(rounds, "round");
    let nodes = if census.live < run.node_count() {
        "live nodes"
    } else {
        "nodes"
    };
    figure(rounds.to_string()).and(format!("{unit} to reach\nall {live} {nodes}"))
}

/// Charts the informed nodes as a share, so that clusters of different sizes can be compared.
fn spread(run: &Scene<Gossip>) -> Chart {
    let system = &run.system;
    let settings = run.config();
    let share = Axis::new("Informed nodes", "%").between(0.0, 100.0);
    let now = run.now().as_secs_f64();
    let expected_span = system.epidemic.spread_s() * AXIS_LENGTH_FACTOR;
    let Some(last_update) = system.last_update else {
        return run
            .time_chart(share, expected_span..=expected_span)
            .placeholder("No update yet");
    };
    let start = last_update.at.as_secs_f64();
    let percent = |count: f64| 100.0 * count / f64::from(settings.nodes);
    let counts = system
        .informed
        .line(run.now())
        .into_iter()
        .filter(|(at, _)| *at > start);
    let counts = [(start, 1.0)].into_iter().chain(counts);
    let measured: Vec<_> = counts.map(|(at, count)| (at, percent(count))).collect();

    // End the time axis soon after the number of informed nodes last changed, so that a long flat
    // tail does not squeeze the curve.
    let last_change = system
        .informed
        .points()
        .last()
        .map_or(start, |(at, _)| at.as_secs_f64());
    let period = settings.period.as_secs_f64();
    let finish = finish(run);
    let margin = if finish.is_none() {
        2.0 * expected_span
    } else {
        period
    };
    let end = now
        .min(last_change + margin)
        .max(start + expected_span.min(INITIAL_AXIS_MAX_SECONDS));
    let mut chart = run.mark_faults(Chart::new(
        Axis::time((start - period).max(0.0), end),
        share,
    ));

    if let Some(loss_percent) = last_update.loss_percent.filter(|percent| *percent < 100.0)
        && Epidemic::describes(settings)
    {
        let epidemic = Epidemic::with_loss(settings, loss_percent);
        let length = 3.0 * AXIS_LENGTH_FACTOR * epidemic.spread_s();
        // The theoretical curve also stops at the current time, or it would give away how the run
        // ends.
        let steps = (0..CURVE_POINTS).map(|step| f64::from(step) / f64::from(CURVE_POINTS));
        let times = steps
            .map(|fraction| start + fraction * length)
            .take_while(|at| *at < now);
        let expected = |at| (at, percent(epidemic.informed(at - start)));
        let points = times.chain([now]).map(expected).collect();
        let label = theory_label(run, loss_percent);
        chart = chart.line(Line::new(label, Tone::Ink, points).theory());
    }
    if let Some((at, count)) = finish {
        chart = chart.note(
            (at, percent(count)),
            &format!("Round {}", system.spread_rounds(run)),
            UPDATE_TONE,
        );
    }
    let is_stalled = system.tree.infections.len() == 1 && now - start >= STALLED_SECONDS;
    if is_stalled && system.census(run).informed == 1 && percent(1.0) < VISIBLE_PERCENT {
        let note = format!("Only node {} has it", last_update.node.0 + 1);
        return chart.note((now.min(end), percent(1.0)), &note, UPDATE_TONE);
    }
    chart.line(Line::new("This run", UPDATE_TONE, measured).steps().area())
}

/// The label of the theoretical curve, which says which of the run's faults it accounts for.
fn theory_label(run: &Scene<Gossip>, loss_percent: f64) -> &'static str {
    let network = run.network();
    let is_impaired = |id| !run.is_up(id) || network.slowness(id) != 1.0;
    let has_faults = network.is_partitioned() || network.has_cuts() || run.ids().any(is_impaired);
    let has_loss = loss_percent > 0.0;
    if has_faults && has_loss {
        "Theory, loss only"
    } else if has_faults {
        "Theory, without faults"
    } else if has_loss {
        "Theory, with loss"
    } else {
        "Theory"
    }
}
