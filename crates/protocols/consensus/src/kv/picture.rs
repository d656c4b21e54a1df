//! The results: a timeline of each client's operations and each replica's value, and the first
//! response that is not linearizable.

use faultline_consistency::linearizability::{Action, Operation};
use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Tone, View};

use super::Kv;
use super::checker::{Violation, value};
use super::freshness::number;
use crate::raft::leader;
use crate::raft::picture::who_leads;

/// How many of the latest seconds are shown.
const WINDOW_SECS: f64 = 4.0;
/// A read that takes less than this many seconds has too narrow a box for its result, which is
/// written beside the box instead.
const QUICK_READ_SECS: f64 = 0.5;
/// The most replicas that get a row in the timeline. There are at most five clients, so no further
/// replica can be a client's nearest. The mechanism shows them all.
const REPLICAS_SHOWN: usize = 5;
/// How many of the palette's colours are used for values: all but grey and black.
const COLOUR_COUNT: u32 = 6;

pub(super) fn view(run: &Scene<Kv>) -> View {
    let (cluster, mechanism) = super::mechanism::view(run);
    View {
        headline: headline(run),
        legend: text(
            "Boxes span request to reply. Filled: write. Outlined: read. Dashed: no reply yet.",
        ),
        stage: stage(run),
        cluster,
        mechanism,
        panels: vec![who_leads(run)],
        ..View::default()
    }
}

/// The number of linearizable operations, and the first response that is not.
fn headline(run: &Scene<Kv>) -> Block {
    let checker = &run.system.history;
    let figure = figure(grouped(checker.explained));
    match &checker.violation {
        None if checker.is_linearizable().is_none() => {
            figure.and("operations are linearizable.\nThe rest are undecided")
        }
        None => figure.and("operations, all linearizable:\nas if there were only one copy"),
        Some(Violation { answer }) => {
            let client = run.name(NodeId(answer.client as u32));
            let result = value(answer).filter(|result| !result.is_empty());
            let result = result.unwrap_or("nothing");
            let verb = match answer.action {
                Action::Read { .. } => "read",
                _ => "wrote",
            };
            figure
                .and("operations were linearizable\n(like one copy), until ")
                .and(format!("{client} {verb} {} = {result}", answer.key))
                .strong()
                .tone(Tone::Bad)
        }
    }
}

/// The colour of a value.
pub(super) fn colour(value: u32) -> Tone {
    match value {
        0 => Tone::Muted,
        _ => Tone::Series((value % COLOUR_COUNT) as u8),
    }
}

/// A row for each replica, below rows for its nearest clients. A band marks a partition.
fn stage(run: &Scene<Kv>) -> Picture {
    let to = run.now().as_secs_f64().max(WINDOW_SECS);
    let span = (to - WINDOW_SECS, to);
    let settings = run.config();
    let mut rows = Vec::new();
    let mut previous_replica = None;
    for id in settings.members_from_leader().take(REPLICAS_SHOWN) {
        if previous_replica
            .is_some_and(|previous_replica| run.network().is_cut(previous_replica, id))
        {
            let cut = text("partition").strong().tone(Tone::Bad).centred();
            let line = || {
                column([
                    space().high(1.0),
                    space().hatched(Tone::Bad).high(2.0),
                    space().high(1.0),
                ])
                .gap(0.0)
            };
            let since = run
                .system
                .split_at
                .map_or(0.0, Time::as_secs_f64)
                .max(span.0);
            // While the partition's band is too short to hold its label, put the label to the left
            // of it.
            let spans = if to - since < WINDOW_SECS / 2.0 {
                vec![
                    (span.0, since, cut.across(Align::End)),
                    (since, to, line().high(1.0)),
                ]
            } else {
                vec![(since, to, row([line(), cut, line()]))]
            };
            let band = track(span.0, span.1, spans);
            rows.push([Block::default(), band.high(0.1)]);
        }
        previous_replica = Some(id);
        let nearest_clients = settings
            .clients()
            .filter(|client| settings.nearest(*client) == id);
        for client in nearest_clients {
            let name = text(run.name(client)).strong().node(run.name(client));
            let operations = track(span.0, span.1, operation_boxes(run, client, span.0));
            rows.push([name, operations.high(2.0)]);
        }
        let role = if leader(run).is_some_and(|(leader, _)| leader == id) {
            "Leader"
        } else {
            "Node"
        };
        let name = text(format!("{role}\u{a0}{}", run.name(id)))
            .quiet()
            .size(TextSize::Small);
        let values = track(span.0, span.1, replica_value_spans(run, id, span.0));
        rows.push([name.node(run.name(id)), values.high(1.0)]);
    }
    let label = text("Time").quiet().size(TextSize::Small);
    let without_axis = grid(rows.clone()).gap(0.1).high(1.0);
    rows.push([label, ticks(span)].map(|block| block.says("")));
    let with_axis = grid(rows).high(1.0);
    let heading = text("Latest operations")
        .strong()
        .and("  by client, above its nearest node")
        .quiet();
    let with_heading = |gap| column([heading.clone(), with_axis.clone().gap(gap)]).gap(gap);
    // As the pane gets shorter, drop the gaps first, then the heading, and the time axis last.
    Picture::new(either([
        with_heading(0.3),
        with_heading(0.1),
        with_axis.gap(0.1),
        without_axis,
    ]))
}

/// The time axis: a label for each whole second that has space for one between `from` and `to`.
fn ticks((from, to): (f64, f64)) -> Block {
    const MARGIN: f64 = 0.25;
    let seconds = ((from + MARGIN) as u32 + 1..=(to - MARGIN) as u32).map(|second| {
        let label = text(format!("{second}\u{a0}s"))
            .quiet()
            .size(TextSize::Small);
        (f64::from(second), f64::from(second), label)
    });
    track(from, to, seconds).high(0.0)
}

/// A box for each of a client's operations, from request to response.
fn operation_boxes(run: &Scene<Kv>, client: NodeId, from: f64) -> Vec<(f64, f64, Block)> {
    let commits = &run.system.commits;
    let is_from_client = |operation: &Operation| operation.client == u64::from(client.0);
    let all = run.operations();
    // Of the operations that began before the visible interval, only the last can reach into it.
    let earlier =
        all.partition_point(|operation| Time::from_nanos(operation.start).as_secs_f64() <= from);
    let first = all[..earlier]
        .iter()
        .rposition(|operation| is_from_client(operation));
    let client_operations = all[first.unwrap_or(earlier)..].iter();
    let client_operations = client_operations.filter(|operation| is_from_client(operation));
    // An unanswered operation ends when the client starts its next one.
    let next = client_operations
        .clone()
        .skip(1)
        .map(|operation| operation.start)
        .chain([run.now().as_nanos()]);
    let mut spans = Vec::new();
    let mut free_from = from;
    for (operation, next) in client_operations.zip(next) {
        let began = Time::from_nanos(operation.start);
        let end = Time::from_nanos(operation.end.unwrap_or(next)).as_secs_f64();
        if end <= from {
            continue;
        }
        let key = &operation.key;
        let since = began.as_secs_f64().max(from);
        let number = value(operation).map_or(0, number);
        let is_read = matches!(operation.action, Action::Read { .. });
        let is_stale = is_read && operation.end.is_some() && commits.is_stale(key, number, began);
        let (verb, operands, short) = match (is_read, operation.end) {
            (true, None) => ("read", key.to_string(), "?".into()),
            (true, _) if is_stale => ("stale", format!("{key} = {number}"), number.to_string()),
            (true, _) => ("read", format!("{key} = {number}"), number.to_string()),
            (false, _) => ("write", format!("{key} = {number}"), number.to_string()),
        };
        let framed = |block: Block| match operation.end {
            None => block.outlined(Tone::Muted).line(Line::Dashed),
            _ if is_stale => block.outlined(Tone::Bad).line(Line::Thick),
            _ if is_read => block.outlined(colour(number)).line(Line::Thick),
            _ => block.filled(colour(number)),
        };
        let tone = if is_stale { Tone::Bad } else { Tone::Ink };
        let wordings = [format!("{verb}\n{operands}"), operands, short]
            .map(|label| text(label.replace(' ', "\u{a0}")).strong().tone(tone));
        let inside = |label: Block| framed(label.centred());
        let mut boxes = Vec::new();
        let before = std::mem::replace(&mut free_from, end);
        if is_read && operation.end.is_some() && end - began.as_secs_f64() < QUICK_READ_SECS {
            let (start, stop, align) = if since - before >= QUICK_READ_SECS {
                (before, since, Align::End)
            } else {
                free_from = Time::from_nanos(next).as_secs_f64();
                (end, free_from, Align::Start)
            };
            let beside = wordings.map(|label| label.across(align));
            let beside = beside.into_iter().chain([Block::default()]);
            spans.extend((start < stop).then(|| (start, stop, either(beside))));
        } else {
            let sized = |label: Block| [label.clone(), label.size(TextSize::Small)];
            boxes.extend(wordings.into_iter().flat_map(sized).map(inside));
        }
        boxes.push(framed(Block::default()));
        spans.push((since, end, either(boxes).high(1.0)));
    }
    spans
}

/// The first key's value on a replica over time.
fn replica_value_spans(run: &Scene<Kv>, id: NodeId, from: f64) -> Vec<(f64, f64, Block)> {
    let states = run.system.replica_values.of(NodeId(id.0 - 1), run.now());
    let spans = states.map(|(value, since, until)| {
        let block = match value {
            None => {
                let label = text("down").strong().tone(Tone::Bad);
                either([label, text("")]).underlined(Tone::Bad, Line::Dotted)
            }
            Some(value) => {
                let label = text(value.to_string()).quiet();
                let long = text(format!("holds\u{a0}{value}")).quiet();
                either([long, label, text("")]).underlined(colour(value), Line::Thick)
            }
        };
        (since.as_secs_f64().max(from), until.as_secs_f64(), block)
    });
    spans.filter(|(_, until, _)| *until > from).collect()
}
