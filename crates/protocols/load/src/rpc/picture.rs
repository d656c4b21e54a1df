//! The results: how many requests ran once, twice or never.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_runtime::text::{counted, grouped};
use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::chart::{Axis, Line};
use faultline_view::display::Dash;
use faultline_view::picture::{Block, Picture, column, either, figure, text};
use faultline_view::plural::noun_for;
use faultline_view::{Label, Tone, View};

use super::process::{Line as LogLine, Retention, SERVER, Semantics};
use super::{Rpc, mechanism, timeline};
use crate::charts::{failure_tone, heaps, if_tall, over_long_time, stacked};
use crate::recorders::Count;

/// A single client's requests are drawn individually on a timeline if they are at least this far
/// apart.
const TIMELINE_INTERVAL_MIN: Span = Span::from_secs(10);
/// The table shows this many of the latest log lines.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Rpc>) -> View {
    let row = |(at, node, line): &(Time, NodeId, LogLine)| {
        let at = format!("{:.2}", at.as_secs_f64());
        [at.into(), run.name(*node), Label::from(line.to_string())]
    };
    let columns = [("time (s)", true), ("node", false), ("event", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let shows_timeline =
        run.config().clients == 1 && (TIMELINE_INTERVAL_MIN..NEVER).contains(&run.config().every);
    View {
        headline: headline(run),
        legend: if shows_timeline {
            text("Time runs from left to right.")
        } else {
            text("A request that runs again moves from “Ran once” to “Duplicated”.")
        },
        stage: if shows_timeline {
            timeline::picture(run)
        } else {
            totals(run)
        },
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![table(
            "What happened",
            columns,
            run.log().skip(earlier).map(row),
        )],
        ..View::default()
    }
}

/// How many times the only request ran, or else how many requests ran once, twice and never.
fn headline(run: &Scene<Rpc>) -> Block {
    let system = &run.system;
    if let (1, Some((request, outcome))) = (
        system.requests.totals.requests,
        system.requests.iter().next(),
    ) {
        return figure(outcome.times.to_string())
            .tone(failure_tone(outcome.times > 1))
            .and(format!(
                "{} of {request}",
                noun_for(outcome.times, "execution")
            ));
    }
    let [once, twice, never] = system.outcomes.each_ref().map(Count::value);
    let total = u64::from(once + twice + never);
    let others = match (twice, never) {
        (0, 0) => "no duplicates".to_owned(),
        (twice, 0) => format!("{twice} duplicated"),
        (0, never) => format!("{never} never ran"),
        (twice, never) => format!("{twice} duplicated, {never} never ran"),
    };
    let share = format!("{once} of {}", grouped(total));
    let brief = text(share.clone()).strong().and(" ran once");
    let longer = brief.clone().and(format!(",\n{others}"));
    let full = figure(share)
        .and("requests ran once,\n")
        .and(others)
        .strong()
        .tone(failure_tone(twice + never > 0));
    either([full, longer, brief])
}

pub(super) fn colour(client: NodeId) -> Tone {
    Tone::Series((client.0 - 1) as u8 % 6)
}

/// Whether the execution at an index of the server's list repeats an earlier one.
pub(super) fn is_duplicate(run: &Scene<Rpc>, index: usize) -> bool {
    let list = &run.disk(SERVER).store.list;
    run.system.requests.is_duplicate(list, index)
}

/// A chart of how many requests ran once, more than once and never. Under exactly-once semantics, a
/// chart of the deduplication table's size may stand beneath it.
fn totals(run: &Scene<Rpc>) -> Picture {
    let system = &run.system;
    let now = run.now();
    let line = |label, tone, index: usize| {
        Line::new(label, tone, system.outcomes[index].line(now)).steps()
    };
    let outcomes = over_long_time(
        run,
        Axis::new("Requests", "by how often they ran")
            .whole()
            .including(4.0),
    )
    .line(line("Ran once", Tone::Ink, 0))
    .line(line("Duplicated", Tone::Bad, 1))
    .line(line("Never ran", Tone::Series(3), 2).dashed(Dash::Dashed));
    let cached = counted(system.cached.value().into(), "reply", "replies");
    let table = (run.config().semantics == Semantics::ExactlyOnce).then(|| {
        over_long_time(
            run,
            Axis::new("Cached replies", "at the server")
                .whole()
                .including(2.0),
        )
        .line(
            Line::new(&cached, Tone::Muted, system.cached.line(now))
                .steps()
                .area(),
        )
    });
    let executions = counted(
        run.disk(SERVER).store.list.len() as u64,
        "execution",
        "executions",
    );
    let caption = text(match table {
        Some(_) => format!("Server: {executions}, {cached} cached"),
        None => format!("Server: {executions}"),
    });
    let [once, twice, never] = system
        .outcomes
        .each_ref()
        .map(|count| u64::from(count.value()));
    let mut counts = vec![
        (once, "ran once", Tone::Ink),
        (twice, "duplicated", Tone::Bad),
        (never, "never ran", Tone::Series(3)),
    ];
    counts.retain(|(count, ..)| *count > 0);
    // Acknowledgements keep the table at one reply for each client, which is not worth a chart.
    let table = table.filter(|_| run.config().keep != Retention::UntilSeen);
    let full = column([if_tall(stacked(outcomes, table)), caption]).gap(0.2);
    let compact = (!counts.is_empty()).then(|| heaps(&counts));
    Picture::new(either([full].into_iter().chain(compact)))
}
