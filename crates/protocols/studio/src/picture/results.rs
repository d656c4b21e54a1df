//! Charts of the results over time: throughput, latency, instances, the backlog and anomalies.

use faultline_runtime::commands::Words;
use faultline_runtime::text::shortened;
use faultline_runtime::{Lab, Scene, SharedVec};
use faultline_sim::{Span, Time};
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line, Stretch};
use faultline_view::display::Dash;
use faultline_view::picture::{Block, Picture, chart, column, either, figure, row};

use super::{TRAFFIC_TONE, WARNING_TONE};
use crate::Studio;
use crate::design::{Kind, Part, zone_letter};
use crate::disruption::{Disruption, Target};
use crate::status::{Second, Status};

/// The time axis grows to this many seconds, and then scrolls.
const TIME_AXIS_SECONDS_MAX: usize = 120;

/// A run's results up to the cursor, to compare those of the next design with.
#[derive(Clone, Debug, PartialEq)]
pub struct Trend(SharedVec<Second>);

impl Trend {
    /// The trend of a run of the studio.
    pub fn of(lab: &Lab) -> Self {
        Self(Status::of(lab.scene::<Studio>()).seconds)
    }
}

/// Throughput, latency, and any instances, backlog or anomalies, with the previous design's
/// dotted over them.
pub fn charts(lab: &Lab, previous: Option<&Trend>) -> Vec<Chart> {
    let run = lab.scene::<Studio>();
    all(
        run,
        &Status::of(run).seconds,
        previous.map(|trend| &trend.0),
        outages(lab).or_else(|| disruptions(lab)).as_deref(),
    )
}

/// The periods for which each machine was down, or `None` if the run has other faults too. The
/// charts' default fault marks restart whenever any machine does, which looks as if those that are
/// still down had just crashed.
fn outages(lab: &Lab) -> Option<Vec<Stretch>> {
    let names = lab.node_names();
    let commands = lab.commands();
    let mut periods: Vec<(&str, Time, Option<Time>)> = Vec::new();
    for command in commands.iter().filter(|command| command.at <= lab.now()) {
        let (verb, name) = command.text.split_once(' ')?;
        names.iter().find(|known| ***known == *name)?;
        let open = periods
            .iter()
            .position(|(other, _, to)| *other == name && to.is_none());
        match (verb, open) {
            ("crash", None) => periods.push((name, command.at, None)),
            ("restart", Some(open)) => periods[open].2 = Some(command.at),
            _ => return None,
        }
    }
    let together = periods.chunk_by(|a, b| (a.1, a.2) == (b.1, b.2));
    Some(
        together
            .map(|group| {
                let (name, from, to) = group[0];
                let label = match group.len() {
                    1 => format!("{name} down"),
                    count => format!("{count} nodes down"),
                };
                Stretch::new(
                    from.as_secs_f64(),
                    to.unwrap_or(lab.now()).as_secs_f64(),
                    &label,
                    Tone::Bad,
                )
            })
            .collect(),
    )
}

/// The periods for which each part was slow or each zone had failed, or `None` if the run has other
/// faults too. The charts' default fault marks would only count the machines.
fn disruptions(lab: &Lab) -> Option<Vec<Stretch>> {
    let design = lab.scene::<Studio>().system.design();
    let mut periods: Vec<(Target, String, Time, Time)> = Vec::new();
    for command in lab
        .commands()
        .iter()
        .filter(|command| command.at <= lab.now())
    {
        let zone = |zone, state| {
            (
                Target::Zone(zone),
                Some(format!("zone {} {state}", zone_letter(zone))),
            )
        };
        let (target, label) =
            match Disruption::read(&Words::new(&command.text).ok()?, design)?.ok()? {
                Disruption::Slow(part, factor) => {
                    let label = format!("{} slow", shortened(&design.parts[part].label(), 16));
                    (Target::Part(part), (factor > 1.0).then_some(label))
                }
                Disruption::LoseZone(index) => zone(index, "lost"),
                Disruption::IsolateZone(index) => zone(index, "cut off"),
                Disruption::RestoreZone(index) => (Target::Zone(index), None),
                _ => return None,
            };
        for (.., to) in periods.iter_mut().filter(|period| period.0 == target) {
            *to = command.at.min(*to);
        }
        periods.extend(label.map(|label| (target, label, command.at, lab.now())));
    }
    let stretches = periods.iter().map(|(_, label, from, to)| {
        Stretch::new(from.as_secs_f64(), to.as_secs_f64(), label, Tone::Bad)
    });
    Some(stretches.collect())
}

pub(super) fn headline(status: &Status) -> Block {
    figure(status.totals.outcomes.headline()).and("answered on time")
}

pub(super) fn picture(run: &Scene<Studio>, status: &Status) -> Picture {
    let charts: Vec<Block> = all(run, &status.seconds, None, None)
        .into_iter()
        .map(chart)
        .collect();
    let first = |count: usize| charts.iter().take(count).cloned();
    Picture::new(either([
        column(first(5)),
        column(first(4)),
        row(first(4)).gap(1.5),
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
    outages: Option<&[Stretch]>,
) -> Vec<Chart> {
    let empty = |axis: Axis| {
        let end = run.now().as_secs_f64().max(30.0);
        let chart = Chart::new(
            Axis::time((end - TIME_AXIS_SECONDS_MAX as f64).max(0.0), end),
            axis,
        );
        match outages {
            Some(outages) => outages.iter().cloned().fold(chart, Chart::shade),
            None => run.mark_faults(chart),
        }
    };
    let skipped = seconds.len().saturating_sub(TIME_AXIS_SECONDS_MAX + 1);
    let points =
        |seconds: &SharedVec<Second>, value: &mut dyn FnMut(&Second) -> f64| -> Vec<(f64, f64)> {
            // Map before skipping, because a running total must include the seconds that have
            // scrolled away.
            let values = seconds
                .iter()
                .map(value)
                .enumerate()
                .filter(|(index, _)| *index >= skipped);
            values
                .map(|(index, value)| (index as f64 + 0.5, value))
                .collect()
        };
    let now = seconds.len() as f64;

    let mut answered = |second: &Second| f64::from(second.succeeded);
    let mut p99 = |second: &Second| milliseconds(second, second.p99);
    let mut throughput = empty(Axis::new("Requests", "per second")).placeholder("No results yet");
    let mut latency = empty(Axis::new("Latency", "ms"))
        .unlabelled_shades()
        .placeholder("No results yet");
    if seconds.iter().any(|second| second.retries > 0) {
        throughput = throughput.line(Line::new(
            "Retries",
            WARNING_TONE,
            points(seconds, &mut |second| second.retries.into()),
        ));
    }
    // Plot the longest wait too, because the percentiles include a request only once it succeeds.
    if seconds
        .iter()
        .skip(skipped)
        .any(|second| second.longest_wait.is_some())
    {
        let mut wait = |second: &Second| second.longest_wait.map_or(0.0, Span::as_millis_f64);
        latency = latency.line(
            Line::new("Unanswered", Tone::Bad, points(seconds, &mut wait)).dashed(Dash::Dashed),
        );
    }
    let mut charts = vec![
        throughput
            .line(
                Line::new(
                    "Offered",
                    Tone::Muted,
                    points(seconds, &mut |second| second.requests.into()),
                )
                .dashed(Dash::Dashed),
            )
            .line(Line::new("Answered", TRAFFIC_TONE, points(seconds, &mut answered)).area()),
        latency
            .line(Line::new(
                "Median",
                TRAFFIC_TONE,
                points(seconds, &mut |second| milliseconds(second, second.p50)),
            ))
            .line(Line::new("p99", Tone::Series(3), points(seconds, &mut p99))),
    ];
    if let Some(previous) = previous {
        let lines = [
            ("Answered", points(previous, &mut answered)),
            ("p99", points(previous, &mut p99)),
        ];
        charts = charts
            .into_iter()
            .zip(lines)
            .map(|(chart, (name, points))| with_previous(chart, name, points, now, |line| line))
            .collect();
    }

    if run.system.design().parts.iter().any(Part::autoscales) {
        let mut serving = |second: &Second| f64::from(second.instances);
        let starting = points(seconds, &mut |second| second.starting.into());
        let instances = empty(Axis::new("Instances", "autoscaled").whole())
            .unlabelled_shades()
            .placeholder("No results yet")
            .line(
                Line::new("Starting", WARNING_TONE, starting)
                    .steps()
                    .dashed(Dash::Dashed),
            )
            .line(Line::new("Serving", TRAFFIC_TONE, points(seconds, &mut serving)).steps());
        let before = previous.filter(|seconds| seconds.iter().any(|second| second.instances > 0));
        charts.push(match before {
            Some(before) => with_previous(
                instances,
                "Serving",
                points(before, &mut serving),
                now,
                Line::steps,
            ),
            None => instances,
        });
    }

    let mut queued = |second: &Second| f64::from(second.backlog);
    let previous_backlog =
        previous.filter(|seconds| seconds.iter().any(|second| second.backlog > 0));
    if run.config().count(Kind::Queue) > 0 || previous_backlog.is_some() {
        let backlog = empty(Axis::new("Backlog", "writes").whole())
            .unlabelled_shades()
            .placeholder("No results yet")
            .line(Line::new("Queued", WARNING_TONE, points(seconds, &mut queued)).area());
        charts.push(match previous_backlog {
            Some(before) => with_previous(
                backlog,
                "Queued",
                points(before, &mut queued),
                now,
                |line| line,
            ),
            None => backlog,
        });
    }

    let mut anomalies = empty(Axis::new("Anomalies", "so far").whole()).unlabelled_shades();
    for (kind, (label, tone)) in [
        ("Lost", Tone::Bad),
        ("Duplicated", Tone::Series(3)),
        ("Stale", TRAFFIC_TONE),
    ]
    .into_iter()
    .enumerate()
    {
        let running_total = |seconds: &SharedVec<Second>| {
            let mut total = 0.0;
            let mut has_any = false;
            let points = points(seconds, &mut |second| {
                let (found, undone) = [
                    (second.lost, second.recovered),
                    (second.duplicates, 0),
                    (second.stale, 0),
                ][kind];
                has_any |= found > 0;
                total += f64::from(found) - f64::from(undone);
                total
            });
            (points, has_any)
        };
        let (current, has_any) = running_total(seconds);
        let before = previous.map(running_total).filter(|(_, had_any)| *had_any);
        if has_any || before.is_some() {
            anomalies = anomalies.line(Line::new(label, tone, current).steps());
            if let Some((before, _)) = before {
                anomalies = with_previous(anomalies, label, before, now, Line::steps);
            }
        }
    }
    charts.extend((!anomalies.lines().is_empty()).then_some(anomalies));
    charts
}

/// Adds a previous result on top, so that it shows even where nothing has changed.
fn with_previous(
    chart: Chart,
    name: &str,
    mut points: Vec<(f64, f64)>,
    now: f64,
    join: fn(Line) -> Line,
) -> Chart {
    points.retain(|point| point.0 < now);
    let label = format!("{name} before");
    let end = points.iter().copied().rfind(|point| point.1.is_finite());
    let line = |label: &str| join(Line::new(label, Tone::Ink, points).dashed(Dash::Dotted));
    match end {
        // Lines are normally labelled at the cursor. If this one ended well before it, label its
        // end instead.
        Some(end) if end.0 + 2.0 < now => chart.line(line("")).note(end, &label, Tone::Ink),
        _ => chart.line(line(&label)),
    }
}

/// A latency in milliseconds, or NaN if nothing succeeded in that second, which leaves a gap in the
/// line.
fn milliseconds(second: &Second, latency: Span) -> f64 {
    if second.succeeded == 0 {
        f64::NAN
    } else {
        latency.as_millis_f64()
    }
}
