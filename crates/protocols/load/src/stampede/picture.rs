//! The results: how many requests and queries wait for the database, and the latency.

use faultline_runtime::Scene;
use faultline_runtime::panels::{seconds, stretch, table};
use faultline_runtime::text::{counted, grouped};
use faultline_sim::{NodeId, Span, Time};
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::picture::{Block, Picture, either, figure};
use faultline_view::plural::noun_for;
use faultline_view::{Label, Tone, View};

use super::clients::Waits;
use super::mechanism::{self, QUERY, SHARED};
use super::process::{Line as LogLine, Request, Traffic};
use super::{Stampede, nodes, waits};
use crate::charts::{heaps, over_long_time, over_time, with_detail};

/// The table shows this many of the latest log lines.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Stampede>) -> View {
    let is_steady = run.config().asks == Traffic::Again;
    let latency = is_steady.then(|| waiting_time(run));
    let queries = heaps(&[(run.counter("db_queries"), "sent to the database", QUERY)]);
    let columns = [("time (s)", true), ("source", false), ("event", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let rows = run.log().skip(earlier).map(log_row);
    View {
        headline: headline(run),
        stage: Picture::new(either([with_detail(backlog(run), latency), queries])),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![table("At the application", columns, rows)],
        ..View::default()
    }
}

/// Requests that wait for another request's query.
fn sharing(run: &Scene<Stampede>) -> usize {
    let waiters = nodes(run).1.queries().map(|query| query.waiters.len());
    waiters.map(|waiters| waiters.saturating_sub(1)).sum()
}

/// The number of queries, with the longest wait in a burst or the peak of waiting requests under
/// steady traffic.
fn headline(run: &Scene<Stampede>) -> Block {
    let queries = run.counter("db_queries");
    let noun = noun_for(queries, ("query", "queries"));
    if run.config().asks == Traffic::Again {
        let peak = run
            .system
            .waiting
            .line(run.now())
            .into_iter()
            .map(|(_, count)| count as u64);
        let peak = counted(peak.max().unwrap_or(0), "request", "requests");
        return figure(grouped(queries)).and(format!("{noun} so far,\nup to {peak} waiting"));
    }
    let longest = seconds(nodes(run).0.longest_wait(run.now())).replace(' ', "\u{a0}");
    figure(grouped(queries)).and(match sharing(run) {
        0 => format!("{noun},\nlongest wait {longest}"),
        sharing => format!("{noun}, shared\nby {} more", grouped(sharing as u64)),
    })
}

fn backlog(run: &Scene<Stampede>) -> Chart {
    let system = &run.system;
    let now = run.now();
    let axis = Axis::new("Waiting for the database", "count").whole();
    let chart = match run.config().asks {
        Traffic::Once => over_long_time(run, axis),
        Traffic::Again => over_time(run, axis),
    };
    let expiries = system
        .expiries
        .waves()
        .map(|(from, to)| stretch(from, to, "Cache expires", Tone::Muted));
    let mut chart = expiries.fold(chart, Chart::shade);
    let requests = system.waiting.line(now);
    let queries = system.queries.line(now);
    // Draw the capacity only when there are several queries. It limits queries, not requests, so it
    // would mislead when many requests share one query.
    if queries.iter().any(|(_, count)| *count > 1.0) {
        chart = chart.level("Query capacity", run.config().connections.into());
    } else if let Some(&peak) = requests.iter().max_by(|a, b| a.1.total_cmp(&b.1))
        && peak.1 > 1.0
    {
        let label = format!("1 query for {}", grouped(peak.1 as u64));
        chart = chart.note((peak.0, 1.0), &label, QUERY);
    }
    chart
        .line(Line::new("Requests", SHARED, requests).steps().area())
        .line(Line::new("Queries", QUERY, queries).steps())
}

fn waiting_time(run: &Scene<Stampede>) -> Chart {
    let line = |label, tone, of: fn(&Waits) -> Option<Span>| {
        let seconds = |waits: &Waits| of(waits).map_or(f64::NAN, Span::as_secs_f64);
        let mut points = run.system.waits.line(|waits| Some(seconds(waits)));
        points.push((run.now().as_secs_f64(), seconds(&waits(run))));
        Line::new(label, tone, points)
    };
    over_time(run, Axis::new("Waiting time", "seconds"))
        .line(line("Oldest in flight", SHARED, |waits| Some(waits.oldest)))
        .line(line("Answered, p95", Tone::Ink, |waits| waits.p95))
}

/// A line of the application's log.
fn log_row((at, _, line): &(Time, NodeId, LogLine)) -> [Label; 3] {
    let client = |request: &Request| format!("client {}", request.client);
    let (source, event) = match line {
        LogLine::Queries { request, query, .. } => {
            (client(request), format!("sends query {query}"))
        }
        LogLine::Waits(request) => (client(request), "waits for the shared query".into()),
        LogLine::Stale(request) => (client(request), "gets the stale value".into()),
        LogLine::Cached { query, answers, .. } => {
            let event = format!("query {query} returns: {answers} answered");
            ("db".into(), event)
        }
    };
    [format!("{:.3}", at.as_secs_f64()), source, event].map(Label::from)
}
