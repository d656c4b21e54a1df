//! The charts that give each node a lane, which shows its messages or its responses.

use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_runtime::text::shortened;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::Tone;
use faultline_view::chart::Chart;
use faultline_view::lanes::{Annotations, Arrow, Caption, Event, Lane, LaneDiagram};

use super::OwnNodes;
use super::activity::Message;
use crate::host::finding::Category;
use crate::host::history::Request;
use crate::host::message::plain;
use crate::host::workload::register::letter;

/// The length of the time axis, as a multiple of the message latency.
const AXIS_LATENCIES: f64 = 30.0;
/// How many responses of each node the time axis has room for.
const AXIS_RESPONSES: f64 = 6.0;
/// The maximum length of an event's label, in characters.
const LABEL_CHARS_MAX: usize = 24;

/// A chart of every message, with the nodes' log lines and the failed requests.
pub fn messages(run: &Scene<OwnNodes>) -> Chart {
    let settings = run.config();
    let activity = &run.system.activity;
    // Each client stands above its node.
    let with_client = |id: NodeId| [NodeId(settings.nodes + id.0), id];
    let mut nodes: Vec<NodeId> = run.config().servers().flat_map(with_client).collect();
    nodes.retain(|id| id.0 < settings.nodes + settings.clients);
    let services = run.ids().skip(nodes.len()).zip(run.system.judge.used);
    nodes.extend(services.filter_map(|(id, is_used)| is_used.then_some(id)));
    let lane = |id: NodeId| nodes.iter().position(|other| *other == id).unwrap_or(0);

    let mut events = Vec::new();
    let mut arrows = Vec::new();
    for (sent, message) in activity.messages.iter() {
        let arrives = message.arrived.or_else(|| arrival_time(run, message));
        let end = arrives.unwrap_or(*sent + settings.latency);
        let has_client = settings.is_client(message.from.max(message.to));
        let tone = Tone::Series(has_client.into());
        let from = (lane(message.from), sent.as_secs_f64());
        let to = (lane(message.to), end.as_secs_f64());
        arrows.push(Arrow {
            is_lost: arrives.is_none(),
            ..Arrow::new(from, to, tone)
        });
        if let (Some(at), "echo", Some(text)) = (
            message.arrived,
            message.body.kind(),
            message.body.get("echo"),
        ) {
            events.push(labelled_event(lane(message.to), at, &plain(text), tone));
        }
    }
    for (at, request) in run
        .system
        .judge
        .recent()
        .filter(|(_, request)| !request.is_ok())
    {
        events.push(labelled_event(lane(request.client), at, "", Tone::Bad));
    }
    for (at, (node, text)) in run.system.judge.lines.iter() {
        events.push(labelled_event(lane(*node), *at, text, Tone::Muted));
    }
    let times = events
        .iter()
        .map(|event| event.at)
        .chain(arrows.iter().map(|arrow| arrow.to.1));
    let window = window(
        run,
        times.fold(0.0, f64::max),
        settings.latency.scaled(AXIS_LATENCIES),
    );
    draw(run, "Messages over time", &nodes, window, events, arrows)
}

/// A chart of each node's responses, with wrong ones drawn as failures.
pub fn responses(run: &Scene<OwnNodes>, title: &str) -> Chart {
    let settings = run.config();
    let judge = &run.system.judge;
    let mut events = Vec::new();
    let mut last = 0.0;
    let mut unexplained = None;
    let blamed = judge
        .mistake(Category::Incorrect)
        .and_then(|finding| finding.blamed);
    for (end, index) in judge.completed.iter() {
        let request = &judge.history[*index];
        let Some(mut label) = response_label(request) else {
            continue;
        };
        // Assume that the node answered halfway between the request and its response.
        let at = request.start + end.since(request.start).scaled(0.5);
        let id = request.result("id");
        let mut is_wrong =
            !request.is_ok() || id.is_some_and(|id| judge.ledger.ids.is_repeated(id));
        last = at.as_secs_f64();
        if id.is_none() && blamed == Some(*index) {
            // The verdict refers to this response by its client, so put the client's name in the
            // label.
            label = format!("{}: {label}", run.name(request.client));
            is_wrong = true;
            unexplained = Some(last);
        }
        let tone = if is_wrong { Tone::Bad } else { Tone::Muted };
        events.push(labelled_event(request.node.index(), at, &label, tone));
    }
    let seconds = AXIS_RESPONSES * f64::from(settings.nodes) / f64::from(settings.rate);
    let window = window(
        run,
        unexplained.unwrap_or(last),
        Span::from_secs(1).scaled(seconds),
    );
    let nodes: Vec<NodeId> = run.config().servers().collect();
    draw(run, title, &nodes, window, events, Vec::new())
}

/// The visible range of time. It follows the run, but stops scrolling while the moment `focus` is
/// still well in view.
fn window(run: &Scene<OwnNodes>, focus: f64, length: Span) -> (f64, f64) {
    let length = length.as_secs_f64();
    let end = run
        .now()
        .as_secs_f64()
        .min(focus + length / 3.0)
        .max(length);
    (end - length, end)
}

fn draw(
    run: &Scene<OwnNodes>,
    title: &str,
    nodes: &[NodeId],
    window: (f64, f64),
    events: Vec<Event<Caption>>,
    arrows: Vec<Arrow>,
) -> Chart {
    let diagram = LaneDiagram {
        lanes: nodes.iter().map(|id| Lane::new(&*run.name(*id))).collect(),
        events,
        arrows,
    };
    let now = run.now().as_secs_f64();
    run.mark_faults(diagram.chart(title, window, now, Annotations::default()))
}

fn labelled_event(lane: usize, at: Time, label: &str, tone: Tone) -> Event<Caption> {
    let caption = Caption {
        words: shortened(label, LABEL_CHARS_MAX),
        tone,
        is_solid: true,
    };
    Event::instant((lane, at.as_secs_f64()), caption)
}

/// When a message that is still in flight will arrive.
fn arrival_time(run: &Scene<OwnNodes>, message: &Message) -> Option<Time> {
    let flight = run.in_flight().find(|flight| {
        (flight.from, flight.to) == (message.from, message.to)
            && Rc::ptr_eq(&flight.message.0, &message.body.0)
    });
    flight.map(|flight| flight.arrives)
}

/// A response in as few words as possible. A failure gets an empty text, which is drawn as a cross.
fn response_label(request: &Request) -> Option<String> {
    let Some(response) = request.outcome.response() else {
        return Some(String::new());
    };
    let Some(key) = request.body.number("key").map(letter) else {
        return response.get("id").map(plain);
    };
    Some(match (request.body.kind(), response.number("value")) {
        ("read", Some(value)) => format!("{key} is {value}"),
        ("read", None) => format!("no {key}"),
        _ if response.kind() == "error" => return None,
        ("write", _) => format!("{key}={}", request.body.number("value")?),
        _ => format!("{key}={}", request.body.number("to")?),
    })
}
