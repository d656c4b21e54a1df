//! The results: the verdict, and the chart that suits the workload.

use faultline_runtime::text::grouped;
use faultline_runtime::{Curve, Scene};
use faultline_sim::Span;
use faultline_view::chart::{Axis, Chart};
use faultline_view::picture::{Block, Picture, chart, column, figure, text};
use faultline_view::{Tone, View};

use super::activity::LANES_MAX;
use super::knowledge::{Knowledge, mentions};
use super::{OwnNodes, lanes, mechanism};
use crate::host::finding::Category;
use crate::host::message::int;
use crate::host::process::Node;
use crate::host::results::latencies;
use crate::host::workload::Workload;
use crate::latency_chart::Window;

/// Up to this many replicas of a counter each get a line.
const LINES_MAX: u32 = 5;

pub(super) fn view(run: &Scene<OwnNodes>) -> View {
    let (cluster, mechanism) = mechanism::view(run);
    View {
        headline: headline(run),
        stage: results(run),
        cluster,
        mechanism,
        ..View::default()
    }
}

fn results(run: &Scene<OwnNodes>) -> Picture {
    let settings = run.config();
    let has_lanes = settings.nodes as usize <= LANES_MAX;
    Picture::new(chart(match settings.workload {
        _ if settings.clients == 0 && has_lanes => lanes::messages(run),
        _ if settings.clients == 0 => return Picture::none(),
        Workload::Broadcast => return Picture::new(broadcast(run)),
        Workload::Echo if settings.nodes <= 2 => lanes::messages(run),
        Workload::UniqueIds if has_lanes => lanes::responses(run, "IDs that each node returned"),
        Workload::LinKv if has_lanes && run.system.judge.mistake(Category::Incorrect).is_some() => {
            lanes::responses(run, "Reads and writes at each node")
        }
        Workload::GCounter if settings.nodes <= LINES_MAX => counter(run),
        _ => latencies(run),
    }))
}

/// The charts' time window, which stops scrolling when the workload is over.
fn window(run: &Scene<OwnNodes>, rate: u32) -> Window {
    let last = run.system.judge.recent().next_back();
    let last = last.filter(|_| run.system.judge.is_over());
    Window::new(run.now(), last.map(|(end, _)| end), rate)
}

/// The charts of a broadcast: how far the nodes lag behind the clients, and how many messages they
/// send.
fn broadcast(run: &Scene<OwnNodes>) -> Block {
    // The window normally narrows as the request rate rises. These curves keep an equally long
    // history at any rate, so size it as for one request a second.
    let activity = &run.system.activity;
    let window = window(run, 1);
    let line = |label, tone, curve: &Curve| window.steps(label, tone, curve.line(run.now()));
    let counts = |title| window.chart(run, Axis::new(title, "so far").whole().including(2.0));
    let values = counts("Values from clients")
        .line(line(
            "Accepted by a node",
            Tone::Series(1),
            &activity.acknowledged,
        ))
        .line(line("On every node", Tone::Series(0), &activity.everywhere).area());
    let traffic = counts("Messages between nodes")
        .unlabelled_shades()
        .line(line("Sent", Tone::Muted, &activity.traffic));
    let note = activity
        .was_partitioned
        .then(|| partition_note(run).optional());
    let blocks = [Some(chart(values)), note, Some(chart(traffic).optional())];
    column(blocks.into_iter().flatten()).gap(0.5)
}

/// A note that explains the chart's "Partition", and says whether the missing values are lost or
/// late.
fn partition_note(run: &Scene<OwnNodes>) -> Block {
    let known = Knowledge::of(run);
    let flights = run
        .in_flight()
        .filter(|flight| flight.to.0 < run.config().nodes);
    let flights: Vec<_> = flights.collect();
    let is_on_its_way = |value| flights.iter().any(|flight| mentions(flight.message, value));
    let mut missing = known.missing(&run.system.replicas);
    let explanation = if run.now().since(run.system.judge.last_fault) < Span::from_secs(2) {
        // It is too early to tell whether they are lost or late, and a lesson may be asking the
        // learner just that.

        ""
    } else if missing.all(|sent| is_on_its_way(sent.value)) {
        "Values were only late: none is lost."
    } else {
        "The missing values stay lost unless a node resends them."
    };
    let meaning = "A partition splits the network and drops the messages between its sides. ";
    text(meaning).quiet().and(explanation).strong()
}

/// The total that each replica last returned to a client, against the true total.
fn counter(run: &Scene<OwnNodes>) -> Chart {
    let activity = &run.system.activity;
    let axis = Axis::new("Total last read at each node", "")
        .whole()
        .including(5.0);
    let window = window(run, run.config().rate);
    let added = window.steps(
        "True total",
        Tone::Ink,
        activity.acknowledged.line(run.now()),
    );
    let mut chart = window.chart(run, axis).line(added.theory());
    for node in run.config().servers() {
        let node_reads = run
            .system
            .judge
            .recent()
            .filter(|(_, request)| request.node == node && request.body.kind() == "read");
        let reads = node_reads.filter_map(|(at, request)| {
            Some((at.as_secs_f64(), int(request.result("value")?)? as f64))
        });
        let mut reads: Vec<_> = reads.collect();
        if let Some(&(_, total)) = reads.last() {
            reads.push((run.now().as_secs_f64(), total));
            let label = format!("{}: {total}", run.name(node));
            chart = chart.line(window.steps(&label, Tone::Series(node.0 as u8), reads));
        }
    }
    chart.placeholder("No read has finished yet")
}

/// The workload's main result as a figure, followed by the verdict.
fn headline(run: &Scene<OwnNodes>) -> Block {
    let judge = &run.system.judge;
    let settings = run.config();
    let replicas = &run.system.replicas;
    let (passed, wording) = run.system.verdict();
    let ratio = |count: u64, total_count: u64| {
        figure(format!("{} of {}", grouped(count), grouped(total_count)))
    };
    let block = match settings.workload {
        _ if settings.clients == 0 => match run.counts().delivered {
            1 => figure("1").and("message delivered"),
            count => figure(grouped(count)).and("messages delivered"),
        },
        Workload::Broadcast if settings.nodes as usize > LANES_MAX => {
            let messages = judge.messages_per_op();
            let decimals = usize::from(messages < 10.0);
            let block = figure(format!("{messages:.decimals$}")).and("messages per request");
            match replicas.latency(0.5).as_millis_f64() {
                0.0 => block,
                median_ms => block
                    .and(format!("\n{median_ms:.0} ms "))
                    .strong()
                    .and("median latency to reach every node"),
            }
        }
        Workload::Broadcast => {
            let missing = Knowledge::of(run).missing(replicas).count() as u64;
            let total_count = replicas.acknowledged().count() as u64;
            ratio(total_count - missing, total_count).and("values reached every node")
        }
        Workload::GCounter => figure(replicas.added.to_string()).and("added in total"),
        Workload::UniqueIds => figure(grouped(judge.succeeded)).and("IDs generated"),
        _ => {
            let block =
                ratio(judge.succeeded, judge.succeeded + judge.failed).and("requests answered");
            // Mention open requests only for small echo runs, whose chart shows an arrow for a
            // request that is not counted yet.
            let is_open =
                |node: &Node<_>| matches!(node, Node::Client(client) if client.is_waiting());
            match run.nodes().iter().filter(|node| is_open(node)).count() {
                open @ 1.. if settings.workload == Workload::Echo && settings.nodes <= 2 => {
                    block.and(format!(" ({open} more in progress)"))
                }
                _ => block,
            }
        }
    };
    let tone = if passed {
        Tone::Ok
    } else if run.system.is_undecided() {
        Tone::Muted
    } else {
        Tone::Bad
    };
    if !run.system.has_verdict() {
        return block;
    }
    let block = block.and(format!("\n{}", wording.sentence));
    let block = block.strong().tone(tone);
    match &run.system.extra_field {
        Some(note) if passed => block.and(format!("\n{note}")).quiet(),
        _ => block,
    }
}
