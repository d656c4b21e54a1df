//! One client's messages on a timeline, which shows why a request ran twice or never.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Time};
use faultline_view::Tone;
use faultline_view::lanes::{Arrow, Event, Lane, LaneDiagram};
use faultline_view::picture::*;

use super::picture::{colour, is_duplicate};
use super::process::{Line as LogLine, RequestId, SERVER, Semantics};
use super::{Rpc, SentMessage};
use crate::charts::if_tall;

const CLIENT: NodeId = NodeId(1);
/// The length of the time axis, as a multiple of the timeout.
const AXIS_TIMEOUTS: f64 = 3.0;
/// The lengths to try for a list of the latest executions or cached replies, longest first. The
/// first that fits is shown.
const LIST_LENGTHS: [usize; 7] = [16, 10, 7, 4, 3, 2, 1];
/// The lanes, from top to bottom.
const LANES: [NodeId; 2] = [CLIENT, SERVER];

fn lane(node: NodeId) -> usize {
    usize::from(node == SERVER)
}

/// Draws the client's lane above the server's, with the messages between them and the list of
/// executions beneath.
pub(super) fn picture(run: &Scene<Rpc>) -> Picture {
    let settings = run.config();
    // Between requests the timeline stands still, so that the last exchange stays in sight.
    let is_idle = !run.disk(CLIENT).waits && run.system.in_flight.is_empty();
    let now = match run.log().next_back() {
        Some((at, ..)) if is_idle => run.now().min(*at + settings.timeout),
        _ => run.now(),
    };
    let min_end = (settings.timeout + settings.latency.scaled(2.0)).as_secs_f64();
    let to = (now.as_secs_f64() + settings.latency.as_secs_f64()).max(min_end);
    let from = (to - settings.timeout.scaled(AXIS_TIMEOUTS).as_secs_f64()).max(0.0);
    let finished_messages = run.system.finished_messages.iter();
    let ended = finished_messages.map(|(end, record)| arrow(run, record, Some(*end)));
    let in_flight = run
        .system
        .in_flight
        .iter()
        .map(|record| arrow(run, record, None));
    let diagram = LaneDiagram {
        lanes: LANES.map(|id| Lane::new(&*run.name(id))).into(),
        events: [waits(run, CLIENT, from), server_events(run, from)].concat(),
        arrows: ended.chain(in_flight).collect(),
    };
    let (lanes, links) = diagram.blocks((from, to), run.now().as_secs_f64());
    let [list, cached, count] = lists(run);
    // Show the cached replies only under exactly-once semantics, where they are used to answer
    // retries.
    let caches = settings.semantics == Semantics::ExactlyOnce;
    let both = grid([list].into_iter().chain(caches.then_some(cached))).gap(0.4);
    let count = caches.then(|| row(count).gap(0.4));
    let full = if_tall(column([lanes.clone(), both.clone()]).gap(0.8));
    // A short pane has room for only one of the two: the lanes for a single request, or the lists
    // for many.
    let compact = (run.system.requests.totals.requests <= 1)
        .then(|| column([lanes].into_iter().chain(count)).gap(0.1));
    let picture = Picture::new(either([full].into_iter().chain(compact).chain([both])));
    links.into_iter().fold(picture, Picture::link)
}

/// The arrow for a message that ended at `end`, or is still in flight if that is `None`.
fn arrow(run: &Scene<Rpc>, record: &SentMessage, end: Option<Time>) -> Arrow {
    let (from, to) = if record.is_reply {
        (SERVER, CLIENT)
    } else {
        (CLIENT, SERVER)
    };
    let flight = run.in_flight().find(|flight| flight.id == record.id);
    let arrives = match (flight, end) {
        (Some(flight), _) => flight.arrives,
        (None, Some(end)) if !record.is_lost => end,
        _ => record.sent + run.config().latency,
    };
    let (sent, arrives) = (record.sent.as_secs_f64(), arrives.as_secs_f64());
    Arrow {
        is_lost: record.is_lost,
        id: record.id.to_string(),
        ..Arrow::new((lane(from), sent), (lane(to), arrives), colour(CLIENT))
    }
}

/// A bar for each of a client's waits, ending in a sign of whether it got the right reply.
fn waits(run: &Scene<Rpc>, client: NodeId, from: f64) -> Vec<Event<Block>> {
    let mut events = Vec::new();
    let mut wait = |since: Time, until: Time, request: RequestId, end: Option<Block>| {
        let (since, until) = (since.as_secs_f64(), until.as_secs_f64());
        if until > from {
            let label = text(request.to_string()).strong().tone(colour(client));
            let bar = either([label, text("")]).underlined(colour(client), Line::Thick);
            events.push(Event::span((lane(client), since.max(from)), until, bar));
            events.extend(end.map(|end| Event::instant((lane(client), until), end)));
        }
    };
    let mut pending = None;
    for (at, _, line) in run.log().filter(|(_, node, _)| *node == client) {
        match line {
            LogLine::Sent(request, 1, _) => pending = Some((*at, *request)),
            LogLine::Ended(request, receipt) => {
                let end = match receipt {
                    Some(reply) if reply.request == *request => sign(Sign::Check, colour(client)),
                    Some(_) => sign(Sign::Check, Tone::Bad),
                    // A client that gives up does not know whether its request was executed.
                    None => text("?").strong().filled(Tone::Bad).round(),
                };
                if let Some((since, request)) = pending.take() {
                    wait(since, *at, request, Some(end));
                }
            }
            _ => {}
        }
    }
    if let Some((since, request)) = pending {
        wait(since, run.now(), request, None);
    }
    events
}

/// The server's executions and cached replies on the timeline.
fn server_events(run: &Scene<Rpc>, from: f64) -> Vec<Event<Block>> {
    let lines = run.log().filter(|(at, ..)| at.as_secs_f64() >= from);
    let events = lines.filter_map(|(at, _, line)| {
        let block = match line {
            LogLine::Executed(receipt, _) => entry(run, receipt.request, receipt.position),
            LogLine::Deduplicated(request, ..) => text(request.to_string())
                .filled(Tone::Paper)
                .line(Line::Dashed),
            _ => return None,
        };
        Some(Event::instant((lane(SERVER), at.as_secs_f64()), block))
    });
    let events: Vec<_> = events.collect();
    // The diagram leaves out a label that would overlap its neighbour, so put a dot under each
    // label to mark the event in any case.
    let dots = events
        .iter()
        .map(|event| Event::instant((event.lane, event.at), sign(Sign::Dot, Tone::Muted)));
    dots.chain(events.iter().cloned()).collect()
}

/// An execution at a position of the list, marked as an error if it is a duplicate.
fn entry(run: &Scene<Rpc>, request: RequestId, position: u32) -> Block {
    let label = text(request.to_string()).strong();
    if is_duplicate(run, position as usize - 1) {
        label.filled(Tone::Bad)
    } else {
        label.filled(colour(request.client))
    }
}

/// Rows for the latest executions, for the latest cached replies, and for their count alone.
fn lists(run: &Scene<Rpc>) -> [[Block; 2]; 3] {
    let store = &run.disk(SERVER).store;
    let first = store.list.len().saturating_sub(LIST_LENGTHS[0]);
    let list = store.list.iter_from(first).zip(first as u32 + 1..);
    let list = list.map(|(request, position)| entry(run, *request, position));
    let cached = store.kept.values();
    let cached = cached.flat_map(|receipts| receipts.iter().rev().take(LIST_LENGTHS[0]));
    let mut cached: Vec<_> = cached.collect();
    cached.sort_by_key(|receipt| receipt.position);
    let count = match store.kept() {
        1 => "1 reply".to_owned(),
        count => format!("{count}\u{a0}replies"),
    };
    let cached = cached
        .iter()
        .skip(cached.len().saturating_sub(LIST_LENGTHS[0]));
    let cached = cached.map(|receipt| text(receipt.request.to_string()).line(Line::Dashed));
    let heading = text("cached").quiet();
    let count = text(count).strong();
    [
        [text("executed").quiet(), latest(list.collect())],
        [
            heading.clone(),
            row([count.clone(), latest(cached.collect())]),
        ],
        [heading, count],
    ]
}

/// As many of the latest blocks as there is room for.
fn latest(all: Vec<Block>) -> Block {
    let last = |count: usize| row(all[all.len().saturating_sub(count)..].iter().cloned()).gap(0.3);
    either(LIST_LENGTHS.map(last)).wide(1.0)
}
