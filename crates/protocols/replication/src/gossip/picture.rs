//! What there is to see: who hears the news in which round, the spread beside the logistic curve,
//! the rows of the workshop's visualiser.

use faultline_runtime::Scene;
use faultline_runtime::panels::{expected, series, steps, table};
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Panel, SeriesMark, Tone, View};

use super::{Gossip, mechanism, row as node_row};

/// Up to so many nodes each is shown by itself.
const ROWS_MAX: u32 = 16;
/// The most rounds that are shown.
const ROUNDS_MAX: u64 = 24;
/// Up to so many columns each has its number and its count.
const LABELLED_MAX: usize = 8;
/// Points of the logistic curve, which goes on so far beyond its expected end.
const CURVE_POINTS: u32 = 64;
const CURVE_BEYOND: f64 = 1.25;
/// The most updates that are marked on the chart, the latest.
const MARKS_MAX: usize = 12;

pub(super) fn view(run: &Scene<Gossip>) -> View {
    let is_small = run.node_count() <= ROWS_MAX;
    let mut panels = vec![curve(run)];
    if is_small {
        let columns = [("node", false), ("port", true), ("state", false)];
        let rows = run.ids().map(|id| node_row(run, id));
        panels.push(table("Version vectors", columns, rows));
    }
    let dot = queue(1, [group(1, Tone::Series(0))]);
    View {
        headline: headline(run),
        legend: row([dot, text("a node first receives the update")]),
        stage: rounds(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels,
        ..View::default()
    }
}

/// How many know the news, and after how many rounds all do.
fn headline(run: &Scene<Gossip>) -> Block {
    let census = run.system.census(run);
    let live = grouped(census.live.into());
    if run.system.news.is_none() || run.system.spread.goes_on() {
        let informed = grouped(census.informed.into());
        return figure(informed).and(format!("of {live} have\nthe update"));
    }
    let spread = run.system.spread.span(run.now()).unwrap_or_default();
    let rounds = spread
        .as_nanos()
        .div_ceil(run.config().period.as_nanos().max(1));
    figure(rounds.to_string()).and(format!("rounds to reach\nall {live} nodes"))
}

/// Each node as a dot in the round in which it first heard the last update.
fn rounds(run: &Scene<Gossip>) -> Picture {
    let Some(news) = run.system.news else {
        return Picture::new(text("No node has been updated yet.").quiet());
    };
    let period = run.config().period.as_nanos();
    let round = |at: Time| at.since(news.at).as_nanos().saturating_sub(1) / period;
    let infections = &run.system.tree.infections;
    let last = infections.last().map_or(0, |one| round(one.at));
    let shown = round(run.now()).min(last.max(ROUNDS_MAX - 1)) + 1;
    // A column stands for several rounds once there are too many.
    let merged = shown.div_ceil(ROUNDS_MAX);
    let mut counts = vec![0; shown.div_ceil(merged) as usize];
    for one in infections {
        counts[(round(one.at) / merged) as usize] += 1;
    }
    let end = counts.len() as f64;
    let heaps = (0..).zip(&counts).map(|(index, count): (u32, _)| {
        let mut heap = group(*count, mechanism::UPDATE);
        if counts.len() <= LABELLED_MAX {
            heap = heap.label(grouped((*count).into()));
        }
        (f64::from(index), f64::from(index + 1), dots([heap]))
    });
    let every = if counts.len() <= LABELLED_MAX { 1 } else { 5 };
    let numbered = (1..=counts.len() as u64).filter(|number| number % every == 0 || *number == 1);
    let numbers = numbered.map(|number| {
        let at = number as f64 - 0.5;
        (at, at, text((number * merged).to_string()).quiet())
    });
    let heaps = track(0.0, end, heaps).underlined(Tone::Ink, Line::Thin);
    let name = text("round").quiet();
    let measure = text("newly\ninformed").quiet();
    let rows = [
        [
            measure.size(TextSize::Small).down(Align::End),
            heaps.high(1.0),
        ],
        [name, track(0.0, end, numbers)],
    ];
    let said = counts.iter().map(u32::to_string).collect::<Vec<_>>();
    let said = format!(
        "Newly informed nodes, column by column: {}",
        said.join(", ")
    );
    Picture::new(grid(rows).gap(0.2).says(said))
}

/// The informed over time, beside the logistic curve of the last update.
fn curve(run: &Scene<Gossip>) -> Panel {
    let (system, now) = (&run.system, run.now());
    let mut lines = Vec::new();
    if let Some(news) = system.news {
        lines.push(steps("informed", Tone::Accent, system.informed.line(now)));
        let longest = system.epidemic.spread_s() * CURVE_BEYOND;
        let length = now.since(news.at).as_secs_f64().max(longest);
        let point = |index: u32| {
            let seconds = length * f64::from(index) / f64::from(CURVE_POINTS);
            let at = news.at.as_secs_f64() + seconds;
            (at, system.epidemic.informed(seconds))
        };
        let points = (0..=CURVE_POINTS).map(point).collect();
        lines.push(expected("expected (logistic)", points));
    }
    let mut series = series("Informed nodes", "nodes", lines);
    let mark = |(at, node): &(Time, NodeId)| SeriesMark {
        x: at.as_secs_f64(),
        label: format!("update {}", node.0 + 1).into(),
    };
    let shown = system.updates.len().saturating_sub(MARKS_MAX);
    series.marks = system.updates[shown..].iter().map(mark).collect();
    Panel::Series(series)
}
