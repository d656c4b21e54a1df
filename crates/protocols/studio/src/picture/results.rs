//! The results over time: throughput, latency and anomalies.

use faultline_runtime::{Lab, Scene, SharedVec};
use faultline_sim::Span;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::display::Dash;
use faultline_view::picture::{Block, Picture, chart, column, either, figure, row};

use super::{FLOW, STRAIN};
use crate::Studio;
use crate::explain::words::availability;
use crate::status::{Second, Status};

/// The time axis grows to so many seconds, and then scrolls.
const LONGEST: usize = 120;

/// A run's results up to the cursor, to compare those of the next design with.
#[derive(Clone, Debug, PartialEq)]
pub struct Trend(SharedVec<Second>);

impl Trend {
    /// That of a run of the studio.
    pub fn of(lab: &Lab) -> Self {
        Self(Status::of(lab.scene::<Studio>()).seconds)
    }
}

/// Throughput, latency and any anomalies, with the previous design's results faintly behind them.
pub fn charts(lab: &Lab, previous: Option<&Trend>) -> Vec<Chart> {
    let run = lab.scene::<Studio>();
    all(
        run,
        &Status::of(run).seconds,
        previous.map(|trend| &trend.0),
    )
}

pub(super) fn headline(status: &Status) -> Block {
    let totals = &status.totals;
    let share = match totals.succeeded + totals.failed {
        0 => "–".to_owned(),
        _ => availability(totals.availability),
    };
    figure(share).and("of requests answered")
}

pub(super) fn picture(run: &Scene<Studio>, status: &Status) -> Picture {
    let charts: Vec<Block> = all(run, &status.seconds, None)
        .into_iter()
        .map(chart)
        .collect();
    let first = |count: usize| charts.iter().take(count).cloned();
    Picture::new(either([
        column(first(3)),
        row(first(3)).gap(1.5),
        column(first(2)),
        column(first(1)),
    ]))
}

fn all(
    run: &Scene<Studio>,
    seconds: &SharedVec<Second>,
    previous: Option<&SharedVec<Second>>,
) -> Vec<Chart> {
    let empty = |axis: Axis| run.time_chart(axis, 30.0..=LONGEST as f64);
    let skipped = seconds.len().saturating_sub(LONGEST + 1);
    let points =
        |seconds: &SharedVec<Second>, value: &mut dyn FnMut(&Second) -> f64| -> Vec<(f64, f64)> {
            // A running total needs to see the seconds that have scrolled away too.
            let values = seconds
                .iter()
                .map(value)
                .enumerate()
                .filter(|(index, _)| *index >= skipped);
            values
                .map(|(index, value)| (index as f64 + 0.5, value))
                .collect()
        };
    let faint = |label: &str, points| Line::new(label, Tone::Area(6), points).dashed(Dash::Dotted);

    let mut answered = |second: &Second| f64::from(second.succeeded);
    let mut p99 = |second: &Second| milliseconds(second, second.p99);
    let mut throughput = empty(Axis::new("Requests", "per second")).placeholder("No results yet");
    let mut latency = empty(Axis::new("Latency", "ms"))
        .unlabelled_shades()
        .placeholder("No results yet");
    if let Some(previous) = previous {
        throughput = throughput.line(faint("Before", points(previous, &mut answered)));
        latency = latency.line(faint("p99 before", points(previous, &mut p99)));
    }
    if seconds.iter().any(|second| second.retries > 0) {
        throughput = throughput.line(Line::new(
            "Retries",
            STRAIN,
            points(seconds, &mut |second| second.retries.into()),
        ));
    }
    let mut charts = vec![
        throughput
            .line(
                Line::new(
                    "Offered",
                    Tone::Ink,
                    points(seconds, &mut |second| second.requests.into()),
                )
                .dashed(Dash::Dashed),
            )
            .line(Line::new("Answered", FLOW, points(seconds, &mut answered)).area()),
        latency
            .line(Line::new(
                "Median",
                FLOW,
                points(seconds, &mut |second| milliseconds(second, second.p50)),
            ))
            .line(Line::new("p99", Tone::Series(3), points(seconds, &mut p99))),
    ];

    let mut anomalies = empty(Axis::new("Anomalies", "so far").whole()).unlabelled_shades();
    for (kind, (label, tone)) in [
        ("Lost", Tone::Bad),
        ("Duplicated", Tone::Series(3)),
        ("Stale", FLOW),
    ]
    .into_iter()
    .enumerate()
    {
        let running_total = |seconds: &SharedVec<Second>| {
            let mut total = 0.0;
            let points = points(seconds, &mut |second| {
                total += f64::from([second.lost, second.duplicates, second.stale][kind]);
                total
            });
            (points, total > 0.0)
        };
        let (now, has_any) = running_total(seconds);
        let before = previous.map(running_total).filter(|(_, had_any)| *had_any);
        if has_any || before.is_some() {
            if let Some((before, _)) = before {
                anomalies = anomalies.line(faint(&format!("{label} before"), before).steps());
            }
            anomalies = anomalies.line(Line::new(label, tone, now).steps());
        }
    }
    charts.extend((!anomalies.lines().is_empty()).then_some(anomalies));
    charts
}

/// A second in which nothing succeeded has no latency, and leaves a gap.
fn milliseconds(second: &Second, latency: Span) -> f64 {
    if second.succeeded == 0 {
        f64::NAN
    } else {
        latency.as_millis_f64()
    }
}
