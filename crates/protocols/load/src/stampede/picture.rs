//! What there is to see: the herd before the database, its queue and the latencies over time, and
//! what the application did last.

use faultline_runtime::Scene;
use faultline_runtime::panels::{line, seconds, series, steps, table};
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Percentiles;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::process::{Asks, DATABASE, Line as LogLine, Request};
use super::{Stampede, at_database, latency_ms, mechanism, nodes};

/// Lines of the log that are shown, the latest.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Stampede>) -> View {
    let (now, system) = (run.now(), &run.system);
    let queries = vec![
        steps("running", Tone::Accent, system.running.line(now)),
        steps("queued", Tone::Bad, system.waiting.line(now)),
    ];
    let percentile = |label, tone, of: fn(Percentiles) -> Span| {
        let seconds = |latest: &Option<Percentiles>| Some(of((*latest)?).as_secs_f64());
        line(label, Tone::Series(tone), system.latency.line(seconds))
    };
    let latencies = vec![
        percentile("p50", 0, |all| all.p50),
        percentile("p95", 1, |all| all.p95),
        percentile("p99", 2, |all| all.p99),
    ];
    let columns = [("time (s)", true), ("source", false), ("event", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let rows = run.log().skip(earlier).map(log_row);
    View {
        headline: headline(run),
        legend: row([
            sign(Sign::Dot, Tone::Series(0)),
            text("queries the database"),
            queue(1, [group(1, mechanism::SHARED).hollow()]),
            text("shares a query"),
        ]),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![
            Panel::Series(series("Queries at the database", "queries", queries)),
            Panel::Series(series("Latency of the last 5 s", "s", latencies)),
            table("At the application", columns, rows),
        ],
        ..View::default()
    }
}

/// Requests that wait for the answer to another one's query.
fn sharing(run: &Scene<Stampede>) -> usize {
    let waiters = nodes(run).1.queries().map(|query| query.waiters.len());
    waiters.map(|waiters| waiters.saturating_sub(1)).sum()
}

/// Requests whose query died with the database: nobody will answer them.
fn lost(run: &Scene<Stampede>) -> usize {
    let queries = || nodes(run).1.queries();
    let (running, waiting) = at_database(run);
    let between = run.in_flight();
    let between = between.filter(|one| [one.from, one.to].contains(&DATABASE));
    match (running + waiting) as usize + between.count() {
        0 => queries().map(|query| query.waiters.len()).sum(),
        alive => queries().count().saturating_sub(alive),
    }
}

/// How often the database was asked or, where people ask again and again, how long they wait.
fn headline(run: &Scene<Stampede>) -> Block {
    if run.config().asks == Asks::Again {
        let usual = Span::from_nanos((latency_ms(run, 0.95) * 1e6) as u64);
        return figure(seconds(usual)).and("p95 latency\n(1 in 20 is slower)");
    }
    let (queries, sharing) = (run.counter("db_queries"), sharing(run));
    let figure = figure(grouped(queries));
    let asked = if queries == 1 { "query" } else { "queries" };
    match (sharing, run.counter("duplicates")) {
        (1.., _) => {
            let sharing = grouped(sharing as u64);
            figure.and(format!("{asked}, shared\nby {sharing} more"))
        }
        (0, 1..) if run.config().key_count == 1 => figure.and(format!("{asked},\nall for one key")),
        _ => figure.and(format!("{asked}\nto the database")),
    }
}

/// The database with those whom it answers, and the crowd before it.
fn stage(run: &Scene<Stampede>) -> Picture {
    let (running, waiting) = at_database(run);
    let settings = run.config();
    let room = match settings.connections {
        1 => "1 connection".to_owned(),
        many => format!("{} connections", grouped(many.into())),
    };
    let room = format!("{room}, {} per query", settings.query_time).replace(' ', "\u{a0}");
    let name = match run.is_up(DATABASE) {
        true => text("Database").strong(),
        false => text("The database is down").strong().tone(Tone::Bad),
    };
    let name = name.size(TextSize::Large);
    let with_room = column([name.clone(), text(room).quiet()]).gap(0.0);
    let places = queue(settings.connections, [group(running, Tone::Series(0))]);
    let database = row([either([with_room, name]), places.wide(1.0)]);
    let database = database.soft().outlined(Tone::Ink);
    let lost = lost(run) as u32;
    // Who shares a query that is lost is lost as well.
    let sharing = (sharing(run) as u32).saturating_sub(lost);
    let (waits, shares) = (
        group(waiting, Tone::Series(0)),
        group(sharing, mechanism::SHARED).hollow(),
    );
    let crowd = dots([group(lost, Tone::Bad).hollow(), shares, waits]);
    let words = match (waiting, sharing, running) {
        (0, 0, 0) if lost > 0 => {
            let words = format!("{} waiting for a lost query", grouped(lost.into()));
            text(words).strong().tone(Tone::Bad)
        }
        (1.., ..) => text("These requests wait in the queue."),
        (0, 1.., _) => text("These requests wait for that query."),
        (0, 0, _) if run.config().asks == Asks::Again => text(grouped(run.counter("db_queries")))
            .strong()
            .size(TextSize::Huge)
            .and(" database queries")
            .size(TextSize::Large),
        (0, 0, 1..) => text("No request is queued."),
        (0, 0, 0) => {
            let longest = nodes(run).0.longest_wait(run.now());
            let answered = grouped(run.counter("answered"));
            text(format!("{answered} answered, the slowest in "))
                .size(TextSize::Large)
                .and(seconds(longest).replace(' ', "\u{a0}"))
                .strong()
                .size(TextSize::Huge)
        }
    };
    let database = database.node(run.name(DATABASE));
    // Where nobody waits, the words have the room.
    let rest = match waiting + sharing + lost {
        0 => vec![words.centred().high(1.0)],
        _ => vec![crowd.high(1.0), words.centred()],
    };
    Picture::new(column([database].into_iter().chain(rest)).gap(0.6))
}

/// A line of the application's log.
fn log_row((at, _, line): &(Time, NodeId, LogLine)) -> [Label; 3] {
    let client = |request: &Request| format!("client {}", request.client);
    let (who, what) = match line {
        LogLine::Queries { request, query, .. } => {
            (client(request), format!("sends query {query}"))
        }
        LogLine::Waits(request) => (client(request), "waits for the shared query".into()),
        LogLine::Stale(request) => (client(request), "gets the stale value".into()),
        LogLine::Cached { query, answers, .. } => {
            let what = format!("query {query} returns: {answers} answered");
            ("db".into(), what)
        }
    };
    [format!("{:.3}", at.as_secs_f64()), who, what].map(Label::from)
}
