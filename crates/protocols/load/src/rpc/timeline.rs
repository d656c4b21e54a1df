//! One client's messages on a timeline, which shows why a request ran twice or never.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Time};
use faultline_view::Tone;
use faultline_view::lanes::{Arrow, Event, Lane, LaneDiagram};
use faultline_view::picture::*;

use super::picture::{colour, is_duplicate};
use super::process::{Line as Happened, Order, SERVER, Semantics};
use super::{Letter, Rpc};
use crate::charts::if_tall;

const CLIENT: NodeId = NodeId(1);
/// How many timeouts of the past are shown.
const SHOWN_TIMEOUTS: f64 = 3.0;
/// How many of the latest orders on the list are shown, depending on the room.
const LIST_SHOWN: [usize; 7] = [16, 10, 7, 4, 3, 2, 1];
/// The lanes, from top to bottom.
const LANES: [NodeId; 2] = [CLIENT, SERVER];

fn lane(node: NodeId) -> usize {
    usize::from(node == SERVER)
}

/// The client's lane above the server's, with the messages between them; beneath, the list.
pub(super) fn picture(run: &Scene<Rpc>) -> Picture {
    let settings = run.config();
    // Between requests the timeline stands still, so that the last exchange stays in sight.
    let is_idle = !run.disk(CLIENT).waits && run.system.under_way.is_empty();
    let now = match run.log().next_back() {
        Some((at, ..)) if is_idle => run.now().min(*at + settings.timeout),
        _ => run.now(),
    };
    let least = (settings.timeout + settings.latency.scaled(2.0)).as_secs_f64();
    let to = (now.as_secs_f64() + settings.latency.as_secs_f64()).max(least);
    let from = (to - settings.timeout.scaled(SHOWN_TIMEOUTS).as_secs_f64()).max(0.0);
    let letters = run.system.letters.iter();
    let ended = letters.map(|(end, letter)| arrow(run, letter, Some(*end)));
    let under_way = run.system.under_way.iter().map(|one| arrow(run, one, None));
    let diagram = LaneDiagram {
        lanes: LANES.map(|id| Lane::new(&*run.name(id))).into(),
        events: [waits(run, CLIENT, from), done(run, from)].concat(),
        arrows: ended.chain(under_way).collect(),
    };
    let (lanes, links) = diagram.blocks((from, to), run.now().as_secs_f64());
    let [list, kept, count] = lists(run);
    // Only a server that answers retries from its cache has a use for these rows.
    let caches = settings.semantics == Semantics::ExactlyOnce;
    let both = grid([list].into_iter().chain(caches.then_some(kept))).gap(0.4);
    let count = caches.then(|| row(count).gap(0.4));
    let full = if_tall(column([lanes.clone(), both.clone()]).gap(0.8));
    // In a low pane, the lanes tell the story of one order best, and the lists that of many.
    let low = (run.system.orders.totals.orders <= 1)
        .then(|| column([lanes].into_iter().chain(count)).gap(0.1));
    let picture = Picture::new(either([full].into_iter().chain(low).chain([both])));
    links.into_iter().fold(picture, Picture::link)
}

/// A message that has ended at some time, or is still in flight.
fn arrow(run: &Scene<Rpc>, letter: &Letter, end: Option<Time>) -> Arrow {
    let (from, to) = match letter.is_answer {
        true => (SERVER, CLIENT),
        false => (CLIENT, SERVER),
    };
    let flight = run.in_flight().find(|flight| flight.id == letter.id);
    let arrives = match (flight, end) {
        (Some(flight), _) => flight.arrives,
        (None, Some(end)) if !letter.is_lost => end,
        _ => letter.sent + run.config().latency,
    };
    let (sent, arrives) = (letter.sent.as_secs_f64(), arrives.as_secs_f64());
    Arrow {
        is_lost: letter.is_lost,
        id: letter.id.to_string(),
        ..Arrow::new((lane(from), sent), (lane(to), arrives), colour(CLIENT))
    }
}

/// For how long a client waited for each answer, and whether that was its own.
fn waits(run: &Scene<Rpc>, client: NodeId, from: f64) -> Vec<Event<Block>> {
    let mut shown = Vec::new();
    let mut wait = |since: Time, until: Time, order: Order, end: Option<Block>| {
        let (since, until) = (since.as_secs_f64(), until.as_secs_f64());
        if until > from {
            let words = text(order.to_string()).strong().tone(colour(client));
            let bar = either([words, text("")]).underlined(colour(client), Line::Thick);
            shown.push(Event::span((lane(client), since.max(from)), until, bar));
            shown.extend(end.map(|end| Event::instant((lane(client), until), end)));
        }
    };
    let mut asked = None;
    for (at, _, line) in run.log().filter(|(_, node, _)| *node == client) {
        match line {
            Happened::Asked(order, 1, _) => asked = Some((*at, *order)),
            Happened::Over(order, receipt) => {
                let end = match receipt {
                    Some(one) if one.order == *order => sign(Sign::Check, colour(client)),
                    Some(_) => sign(Sign::Check, Tone::Bad),
                    // A client that gives up does not know whether its request was executed.
                    None => text("?").strong().filled(Tone::Bad).round(),
                };
                if let Some((since, order)) = asked.take() {
                    wait(since, *at, order, Some(end));
                }
            }
            _ => {}
        }
    }
    if let Some((since, order)) = asked {
        wait(since, run.now(), order, None);
    }
    shown
}

/// What the server did when.
fn done(run: &Scene<Rpc>, from: f64) -> Vec<Event<Block>> {
    let lines = run.log().filter(|(at, ..)| at.as_secs_f64() >= from);
    let shown = lines.filter_map(|(at, _, line)| {
        let block = match line {
            Happened::Done(receipt, _) => entry(run, receipt.order, receipt.place),
            Happened::Repeated(order, ..) => text(order.to_string())
                .filled(Tone::Paper)
                .line(Line::Dashed),
            _ => return None,
        };
        Some(Event::instant((lane(SERVER), at.as_secs_f64()), block))
    });
    let shown: Vec<_> = shown.collect();
    // A name that would overlap its neighbour is left out, and the dot beneath it remains.
    let dots = shown
        .iter()
        .map(|one| Event::instant((one.lane, one.at), sign(Sign::Dot, Tone::Muted)));
    dots.chain(shown.iter().cloned()).collect()
}

/// An order on the list at a place; one that stands there already is wrong.
fn entry(run: &Scene<Rpc>, order: Order, place: u32) -> Block {
    let words = text(order.to_string()).strong();
    match is_duplicate(run, place as usize - 1) {
        true => words.filled(Tone::Bad),
        false => words.filled(colour(order.client)),
    }
}

/// Rows for the latest orders on the server's list, the latest answers that it keeps, and the
/// number of those alone.
fn lists(run: &Scene<Rpc>) -> [[Block; 2]; 3] {
    let store = &run.disk(SERVER).store;
    let first = store.list.len().saturating_sub(LIST_SHOWN[0]);
    let list = store.list.iter_from(first).zip(first as u32 + 1..);
    let list = list.map(|(order, place)| entry(run, *order, place));
    let kept = store.kept.values();
    let kept = kept.flat_map(|own| own.iter().rev().take(LIST_SHOWN[0]));
    let mut kept: Vec<_> = kept.collect();
    kept.sort_by_key(|receipt| receipt.place);
    let count = match store.kept() {
        1 => "1 reply".to_owned(),
        count => format!("{count}\u{a0}replies"),
    };
    let kept = kept.iter().skip(kept.len().saturating_sub(LIST_SHOWN[0]));
    let kept = kept.map(|one| text(one.order.to_string()).line(Line::Dashed));
    let (keeps, count) = (text("cached").quiet(), text(count).strong());
    [
        [text("executed").quiet(), latest(list.collect())],
        [keeps.clone(), row([count.clone(), latest(kept.collect())])],
        [keeps, count],
    ]
}

/// As many as there is room for.
fn latest(all: Vec<Block>) -> Block {
    let last = |count: usize| row(all[all.len().saturating_sub(count)..].iter().cloned()).gap(0.3);
    either(LIST_SHOWN.map(last)).wide(1.0)
}
