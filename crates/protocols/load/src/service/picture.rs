//! The results: how long requests take, and how the load is spread over the servers.

use std::cmp::Reverse;

use faultline_runtime::panels::{seconds, table};
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Percentiles;
use faultline_runtime::{Curve, Scene};
use faultline_sim::{NodeId, Span, Time};
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::display::Dash;
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::{Block, Picture, chart, either, figure, text};
use faultline_view::{Label, Panel, Tone, View};

use super::load::{FOLLOWED, Statistic};
use super::manual_calls::request;
use super::process::Ended;
use super::report::{Measure, SMALL_CLUSTER_MAX};
use super::{Member, Service, client, figures, line_up, mechanism, members};
use crate::charts::{self, failure_tone, if_tall, over_long_time, stacked};

/// How many of the latest responses the table lists, and how many requests the chart shows.
const RESPONSES_MAX: usize = 8;
const BARS_MAX: usize = 5;

pub(super) fn view(run: &Scene<Service>) -> View {
    let system = &run.system;
    let members = members(run);
    let measure = Measure::of(run, &members);
    let latency = || charts::latency(run, &system.latest, &system.latencies);
    let mean_load = || load(run, &members, Statistic::Mean);
    // A rejected request is in no queue and has no latency, so it needs a chart of its own.
    let rejections = || (run.counter("refused") > 0).then(|| failures(run));
    let or_tail_bar = |charts| either([if_tall(charts), chart(tail_bar(measure, run))]);
    let (headline, charts) = match measure {
        _ if run.config().line_up => line_up::results(run),
        Measure::Answers => (answered_headline(run), chart(latest_requests(run))),
        Measure::Median => (
            median(run),
            stacked(slowdown(run, &members[0]), [latency()]),
        ),
        Measure::Throughput => (
            throughput_headline(run),
            stacked(throughput(run), [latency()]),
        ),
        Measure::Failures => (
            failures_headline(run),
            stacked(failures(run), [latency(), mean_load()]),
        ),
        Measure::Queues => (
            peak_queue_headline(run, &members),
            or_tail_bar(stacked(
                load(run, &members, Statistic::Peak),
                [rejections().unwrap_or_else(latency)],
            )),
        ),
        Measure::Tail => (
            tail_latency_headline(run, &members),
            or_tail_bar(stacked(latency(), [rejections().unwrap_or_else(mean_load)])),
        ),
    };
    let legend = match measure {
        Measure::Queues | Measure::Tail => text("p95: only 1 request in 20 is slower."),
        _ => Block::default(),
    };
    let (cluster, flow) = mechanism::build(run, &members);
    View {
        headline,
        legend,
        stage: Picture::new(charts),
        cluster,
        mechanism: Mechanism::new(flow),
        panels: vec![match measure {
            Measure::Answers => responses_table(run),
            _ => servers_table(run, members),
        }],
        ..View::default()
    }
}

/// A large figure with its name, and a detail beneath.
fn headline(run: &Scene<Service>, value: &str, name: &str, detail: &str) -> Block {
    figure(value)
        .and(name)
        .strong()
        .and(format!("\n{detail}"))
        .says(text_alternative(run, &format!("{value} {name}, {detail}")))
}

/// A headline's text alternative adds the latency of the whole run, which the metrics report and
/// lessons may quote.
fn text_alternative(run: &Scene<Service>, headline: &str) -> String {
    let overall = run.system.latencies.percentiles().map(|all| {
        let [median, p95] = [all.p50, all.p95].map(seconds);
        format!(". Over the whole run, the median latency is {median} and the p95 is {p95}")
    });
    format!("{headline}{}", overall.unwrap_or_default())
}

fn answered_headline(run: &Scene<Service>) -> Block {
    let [answered, sent] = [figures::answered(run), run.counter("requests_sent")].map(grouped);
    figure(format!("{answered} of {sent}")).and("requests\nanswered in time")
}

fn median(run: &Scene<Service>) -> Block {
    let [median, _] = figures::latencies(run);
    figure(median).and("latency")
}

fn tail_latency_headline(run: &Scene<Service>, members: &[Member]) -> Block {
    let [median, p95] = figures::latencies(run);
    let failures = in_words(&failure_counts(run));
    let detail = match failures.len() {
        0 if members.len() > SMALL_CLUSTER_MAX => {
            let peak = grouped(figures::peak(run, members).into());
            format!("peak queue length {peak}")
        }
        0 => format!("median {median}"),
        _ => failures.join(", "),
    };
    headline(run, &p95, "p95 latency", &detail).tone(failure_tone(!failures.is_empty()))
}

/// How many requests failed in each way, the commonest first.
fn failure_counts(run: &Scene<Service>) -> [(u64, &'static str); 3] {
    let mut counts = [
        (run.counter("timeouts"), "timed out"),
        (run.counter("refused"), "rejected"),
        (figures::unanswered(run), "unanswered"),
    ];
    counts.sort_by_key(|(count, _)| Reverse(*count));
    counts
}

/// Phrases such as "3 timed out", for the counts above zero.
fn in_words(counts: &[(u64, &str)]) -> Vec<String> {
    let counts = counts.iter().filter(|(count, _)| *count > 0);
    counts
        .map(|(count, outcome)| format!("{} {outcome}", grouped(*count)))
        .collect()
}

/// A headline with the number of requests that failed. A crash affects too few requests to show
/// reliably in a latency percentile.
fn failures_headline(run: &Scene<Service>) -> Block {
    let [(count, outcome), others @ ..] = failure_counts(run);
    let mut detail = vec![format!("of {} sent", grouped(run.counter("requests_sent")))];
    detail.extend(in_words(&others));
    headline(run, &grouped(count), outcome, &detail.join(", "))
}

/// A headline with the peak queue length and the p95 latency. The latency is a separate label, so
/// that a lesson can highlight it.
fn peak_queue_headline(run: &Scene<Service>, members: &[Member]) -> Block {
    let peak = grouped(figures::peak(run, members).into());
    let p95 = format_p95(Measure::Queues, run);
    let mut label = format!("{peak} peak queue length, p95 latency {p95}");
    let mut block = headline(run, &peak, "peak queue length", "p95 latency ")
        .and(p95)
        .strong();
    for failures in in_words(&failure_counts(run)) {
        label = format!("{label}, {failures}");
        block = block.and(", ").and(failures).tone(Tone::Bad);
    }
    block.says(text_alternative(run, &label))
}

/// The latency that a headline quotes. Beside the queues it covers the whole run, as they do, and
/// otherwise the moving window, as the chart of recent latency does.
fn quoted_latency(measure: Measure, run: &Scene<Service>) -> Option<Percentiles> {
    match measure {
        Measure::Queues => run.system.latencies.percentiles(),
        _ => figures::percentiles(run),
    }
}

fn format_p95(measure: Measure, run: &Scene<Service>) -> String {
    let latency = quoted_latency(measure, run);
    latency.map_or_else(|| "–".into(), |latency| seconds(latency.p95))
}

fn throughput_headline(run: &Scene<Service>) -> Block {
    let [median, p95] = figures::latencies(run);
    let detail = format!("median latency {median}, p95 {p95}");
    headline(run, &figures::throughput(run), "requests/s", &detail)
}

/// A server's colour, as in the mechanism.
fn tone(index: usize) -> Tone {
    Tone::Series(index as u8 % 6)
}

/// A line for each of a few servers, or the busiest of many beside the average.
fn load(run: &Scene<Service>, members: &[Member], statistic: Statistic) -> Chart {
    let axis = match statistic {
        Statistic::Mean => Axis::new("Load per server", "unfinished requests"),
        Statistic::Peak => Axis::new("Queue length", "waiting or being served"),
    };
    let chart = over_long_time(run, axis.whole().including(2.0));
    let load = &run.system.load;
    if members.len() > FOLLOWED {
        let [busiest, average] = load.busiest_and_average(run);
        return chart
            .line(Line::new("Busiest", Tone::Series(0), busiest))
            .line(Line::new("Average", Tone::Muted, average).area());
    }
    members
        .iter()
        .enumerate()
        .fold(chart, |chart, (index, member)| {
            chart.line(Line::new(
                &run.title(member.id),
                tone(index),
                load.of_server(index, statistic, run.now()),
            ))
        })
}

fn throughput(run: &Scene<Service>) -> Chart {
    let system = &run.system;
    let now = run.now();
    let mut average = system.throughputs.line(|sample| Some(*sample));
    average.push((now.as_secs_f64(), system.throughput(now)));
    over_long_time(run, Axis::new("Throughput", "requests per second").whole())
        .line(Line::new("Each second", Tone::Muted, system.succeeded.line(0, now)).area())
        .line(Line::new("Average", Tone::Series(0), average))
}

/// A bar for the p95 latency alone, for a pane that is too short to tell two lines apart.
fn tail_bar(measure: Measure, run: &Scene<Service>) -> Chart {
    let p95 = quoted_latency(measure, run).unwrap_or_default().p95;
    let label = format_p95(measure, run);
    Chart::new(
        Axis::new("", "").including(0.0),
        Axis::new("Latency", "seconds"),
    )
    .row("p95", tone(0), p95.as_secs_f64(), &label)
}

/// A line for each way in which requests have failed.
fn failures(run: &Scene<Service>) -> Chart {
    let system = &run.system;
    let so_far = |title| over_long_time(run, Axis::new(title, "so far").whole().including(2.0));
    let total = |label, tone, curve: &Curve| {
        let mut points = curve.line(run.now());
        points.insert(0, (0.0, 0.0));
        Line::new(label, tone, points).steps()
    };
    let unanswered = figures::unanswered(run);
    if unanswered + run.counter("refused") == 0 {
        return so_far("Timeouts").line(total("", Tone::Bad, &system.timeouts).area());
    }
    let mut chart = so_far("Failed requests");
    if run.counter("timeouts") > 0 {
        chart = chart.line(total("Timed out", Tone::Bad, &system.timeouts).area());
    }
    if run.counter("refused") > 0 {
        chart = chart.line(total("Rejected", Tone::Ink, &system.rejections));
    }
    if unanswered > 0 {
        let mut points = system.unanswered.line(|count| Some(*count as f64));
        points.push((run.now().as_secs_f64(), unanswered as f64));
        chart = chart.line(Line::new("Unanswered", Tone::Bad, points).dashed(Dash::Dashed));
    }
    chart
}

/// Two bars: the computing time that one request needs, and its median latency when it shares the
/// server with the rest of its batch.
fn slowdown(run: &Scene<Service>, only: &Member) -> Chart {
    let work = figures::work(run, only);
    let [median, _] = figures::latencies(run);
    Chart::new(Axis::new("", ""), Axis::new("Time per request", "seconds"))
        .row("Computing", Tone::Hair, work.as_secs_f64(), &seconds(work))
        .row(
            "Latency",
            tone(0),
            figures::percentiles(run)
                .unwrap_or_default()
                .p50
                .as_secs_f64(),
            &median,
        )
}

/// How long the client waited for each of its latest requests, or has waited so far.
fn latest_requests(run: &Scene<Service>) -> Chart {
    let mut bars = Vec::new();
    for (.., ended) in run.log().rev().take(BARS_MAX).rev() {
        let (tone, outcome) = match ended
            .reply
            .as_ref()
            .map(|reply| (reply.status(), reply.node))
        {
            None => (Tone::Bad, "timed out"),
            Some((200, node)) => (tone(run.system.index(node)), "OK"),
            Some((404, node)) => (tone(run.system.index(node)), "not found"),
            Some(_) => (Tone::Bad, "rejected"),
        };
        bars.push((ended.server, tone, ended.latency, outcome));
    }
    for (_, sent, request) in client(run).calls.iter().take(BARS_MAX) {
        let server =
            (request.to >= run.config().first_server()).then(|| run.config().number(request.to));
        bars.push((server, Tone::Hair, run.now().since(sent), "waiting"));
    }
    let waited = Axis::new("Time waited", "seconds").including(0.0);
    let mut chart =
        Chart::new(waited, Axis::new("Latest requests", "")).placeholder("No requests yet");
    for &(server, tone, took, outcome) in &bars[bars.len().saturating_sub(BARS_MAX)..] {
        let label = server.map_or("Balancer".into(), |number| format!("Server {number}"));
        chart = chart.row(
            &label,
            tone,
            took.as_secs_f64(),
            &format!("{}, {outcome}", seconds(took)),
        );
    }
    chart
}

/// A length of time in milliseconds, rounded for reading.
fn ms(span: Span) -> String {
    match span.as_millis_f64() {
        ms if ms >= 100.0 => grouped(libm::round(ms) as u64),
        ms => format!("{ms:.1}"),
    }
}

/// A table with a row for each server or, in a large cluster, for the busiest.
fn servers_table(run: &Scene<Service>, mut members: Vec<Member<'_>>) -> Panel {
    let title = if members.len() > SMALL_CLUSTER_MAX {
        members.sort_by_key(|member| (Reverse(member.server.station.active()), member.id));
        members.truncate(SMALL_CLUSTER_MAX);
        "The busiest servers"
    } else {
        "Servers"
    };
    let row_of = |member: Member<'_>| {
        let latencies = run.system.of_server(member.id);
        let quantile = |share| {
            let found = latencies.and_then(|all| all.quantile(share));
            found.map_or("–".into(), |found| ms(Span::from_millis(1).scaled(found)))
        };
        let state = match (member.down, member.out) {
            (true, _) => "down".into(),
            (_, true) => "removed".into(),
            _ => member.active().to_string(),
        };
        [
            format!("Server {}", member.name),
            state,
            format!("{:.1}", member.share * 100.0),
            member
                .expected
                .map_or("–".into(), |part| format!("{:.1}", part * 100.0)),
            quantile(0.5),
            quantile(0.95),
        ]
        .map(Label::from)
    };
    let columns = [
        ("server", false),
        ("active", true),
        ("share %", true),
        ("expected %", true),
        ("p50 ms", true),
        ("p95 ms", true),
    ];
    table(title, columns, members.into_iter().map(row_of))
}

/// A table of the latest finished requests, newest first.
fn responses_table(run: &Scene<Service>) -> Panel {
    let row_of = |(.., ended): &(Time, NodeId, Ended)| {
        let latency = ms(ended.latency);
        let status = ended.status();
        let server = ended.server.map(|server| server.to_string());
        let active = ended.reply.as_ref().map(|reply| reply.active.to_string());
        let server = server.unwrap_or_default();
        let active = active.unwrap_or("–".into());
        [request(&ended.rpc), server, status, latency, active].map(Label::from)
    };
    let columns = [
        ("request", false),
        ("server", true),
        ("response", false),
        ("ms", true),
        ("active", true),
    ];
    let last = run.log().rev().take(RESPONSES_MAX);
    table("Latest responses", columns, last.map(row_of))
}
