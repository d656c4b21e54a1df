//! The results: when the registry was wrong about each node, and how near entries come to expiry.

use faultline_runtime::Scene;
use faultline_runtime::panels::{bars, stretch, table};
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::picture::{Block, Picture, chart, either, figure, text};
use faultline_view::{Label, Panel, Tone, View};

use super::console::port;
use super::mechanism::{self, LISTED};
use super::process::{REGISTRY, name};
use super::{EMPTY_TEXT, INFO, Registry, age, entries};
use crate::charts::{failure_tone, heaps, if_tall, with_detail};

/// The table lists at most this many entries.
const ROWS_MAX: u32 = 16;
/// Up to this many nodes each have a lane in the chart.
const LANES_MAX: u32 = 8;

pub(super) fn view(run: &Scene<Registry>) -> View {
    let system = &run.system;
    let now = run.now();
    let false_positives = u64::from(system.expired_running);
    let counts = [
        (
            "stopped",
            Tone::Ok,
            run.counter("expired") - false_positives,
        ),
        ("running", Tone::Bad, false_positives),
    ];
    let mut expired = bars("Entries that expired", "entries", counts);
    if let Panel::Bars(bars) = &mut expired {
        bars.bars[1].expected = Some(system.expected.total(now));
    }
    View {
        headline: headline(run),
        legend: text("An entry expires after its time to live (TTL) without a heartbeat."),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![table_of_entries(run), expired],
        ..View::default()
    }
}

/// The headline: how many requests have gone to a dead node since it failed or, if no dead node is
/// listed, how many running nodes are listed. On a lossy network, it gives the number of false
/// positives instead.
fn headline(run: &Scene<Registry>) -> Block {
    let system = &run.system;
    if system.expected.total(run.now()) > 0.0 {
        let count = grouped(system.expired_running.into());
        let tone = failure_tone(system.expired_running > 0);
        return figure(count).tone(tone).and("false positives");
    }
    let dead = system
        .states
        .current()
        .iter()
        .filter(|(state, _)| state.is_dead());
    let Some(since) = dead.map(|(_, since)| *since).min() else {
        let listed = system.count(|state| state.runs && state.listed);
        let running = system.count(|state| state.runs);
        let caption = match system.count(|state| !state.runs) {
            0 => "running nodes\nare listed".to_owned(),
            1 => "running nodes are listed;\n1 other is not running".to_owned(),
            others => format!("running nodes are listed;\n{others} others are not running"),
        };
        return figure(format!("{listed} of {running}")).and(caption);
    };
    let calls = system.calls.iter().filter(|(at, _)| *at >= since);
    let (total, to_dead) = calls.fold((0, 0), |(total, to_dead), (_, (_, answered))| {
        (total + 1, to_dead + u32::from(!answered))
    });
    figure(format!("{to_dead} of {total}"))
        .tone(failure_tone(to_dead > 0))
        .and("requests since the failure\nwent to a failed node")
}

/// The results picture: a lane for each node or, if those do not fit, only how many nodes are
/// listed.
fn stage(run: &Scene<Registry>) -> Picture {
    let full =
        (run.config().nodes <= LANES_MAX).then(|| with_detail(lanes(run), Some(silence(run))));
    let [listed, running] = [
        run.system.count(|state| state.listed),
        run.system.count(|state| state.runs),
    ];
    let compact = heaps(&[
        (listed as u64, "listed", LISTED),
        (running as u64, "running", Tone::Ink),
    ]);
    Picture::new(either(
        full.into_iter()
            .chain([if_tall(chart(counts(run))), compact]),
    ))
}

/// An empty chart with room for the whole of a playground's run.
fn over_time(run: &Scene<Registry>, y: Axis) -> Chart {
    run.time_chart(y, 10.0..=INFO.duration.as_secs_f64())
}

fn lanes(run: &Scene<Registry>) -> Chart {
    let chart = over_time(run, Axis::new("Registry entries", ""));
    run.config().services().fold(chart, |chart, node| {
        let states = run.system.states.of(NodeId(node.0 - 1), run.now());
        // Skip the time before a node first registers, since the registry is not wrong to omit it
        // then.
        let states = states.skip_while(|(state, from, _)| *from == Time::ZERO && !state.listed);
        let states = states.map(|(state, from, to)| match (state.listed, state.runs) {
            (true, true) => stretch(from, to, "listed", LISTED),
            (true, false) => stretch(from, to, "down but listed", Tone::Bad),
            (false, true) => stretch(from, to, "up but unlisted", Tone::Series(2)),
            (false, false) => stretch(from, to, "removed", Tone::Hair),
        });
        chart.lane(&run.title(node), states.collect())
    })
}

fn counts(run: &Scene<Registry>) -> Chart {
    let system = &run.system;
    let now = run.now();
    over_time(run, Axis::new("Nodes", "").whole())
        .line(Line::new("Running", Tone::Ink, system.running.line(now)).steps())
        .line(
            Line::new("Listed", LISTED, system.listed.line(now))
                .steps()
                .area(),
        )
}

fn silence(run: &Scene<Registry>) -> Chart {
    over_time(run, Axis::new("Longest wait for a heartbeat", "seconds"))
        .line(Line::new("", LISTED, run.system.silence.line(run)))
        .limit("TTL", run.config().ttl.as_secs_f64())
        .placeholder("No node is listed")
}

/// The table as the workshop's visualiser shows it. A long one is cut to the entries closest to
/// expiry.
fn table_of_entries(run: &Scene<Registry>) -> Panel {
    let now = run.clock_of(REGISTRY);
    let ttl = run.config().ttl;
    let mut entries: Vec<(NodeId, Time)> = entries(run).iter().map(|(id, at)| (*id, *at)).collect();
    let total = entries.len();
    let title = match total {
        0 => EMPTY_TEXT.into(),
        _ if total > ROWS_MAX as usize => {
            entries.sort_by_key(|(node, last_seen)| (*last_seen, *node));
            entries.truncate(ROWS_MAX as usize);
            format!("The {ROWS_MAX} of {total} entries closest to expiry")
        }
        _ => "Registry entries".into(),
    };
    let row = |(node, last_seen): (NodeId, Time)| {
        let expires = match (last_seen + ttl).since(now) {
            Span::ZERO => "at the next prune".into(),
            left => format!("in {:.1}s", left.as_secs_f64()),
        };
        let seen = age(now, last_seen);
        [name(node), port(node).to_string(), seen, expires].map(Label::from)
    };
    let columns = [
        ("node", false),
        ("port", true),
        ("last seen", true),
        ("expires", true),
    ];
    table(&title, columns, entries.into_iter().map(row))
}
