//! One client's messages on a timeline, which shows why a request ran twice or never.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Time};
use faultline_view::Tone;
use faultline_view::picture::*;

use super::picture::{colour, is_duplicate};
use super::process::{Line as Happened, Order, SERVER, Semantics};
use super::{Letter, Rpc};

const CLIENT: NodeId = NodeId(1);
/// How many timeouts of the past are shown.
const SHOWN_TIMEOUTS: f64 = 3.0;
/// How many of the latest orders on the list are shown, depending on the room.
const LIST_SHOWN: [usize; 7] = [16, 10, 7, 4, 3, 2, 1];

fn lane(node: NodeId) -> String {
    format!("lane {node}")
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
    let client = row_of(run, CLIENT, track(from, to, waits(run, CLIENT, from)));
    let server = row_of(run, SERVER, track(from, to, done(run, from)));
    let lanes = grid([client, server]).gap(0.6).high(1.0);
    let [list, kept, count] = lists(run);
    // Only a server that answers retries from its cache has a use for these rows.
    let caches = settings.semantics == Semantics::ExactlyOnce;
    let both = grid([list].into_iter().chain(caches.then_some(kept))).gap(0.4);
    let count = caches.then(|| row(count).gap(0.4));
    let full = column([lanes.clone(), both.clone()]).gap(0.8);
    // In a low pane, the lanes tell the story of one order best, and the lists that of many.
    let low = (run.system.orders.totals.orders <= 1)
        .then(|| column([lanes].into_iter().chain(count)).gap(0.1));
    let picture = Picture::new(either([full].into_iter().chain(low).chain([both])));
    let letters = run
        .system
        .letters
        .iter()
        .map(|(end, letter)| (letter, Some(*end)));
    let under_way = run.system.under_way.iter().map(|letter| (letter, None));
    letters
        .chain(under_way)
        .filter(|(letter, _)| letter.sent.as_secs_f64() >= from)
        .map(|(letter, end)| drawn(run, letter, end))
        .fold(picture, Picture::link)
}

fn row_of(run: &Scene<Rpc>, id: NodeId, track: Block) -> [Block; 2] {
    let name = text(run.name(id)).strong();
    let name = either([name.clone().size(TextSize::Large), name]);
    [name.node(run.name(id)), track.named(lane(id)).high(1.0)]
}

/// A message as a line from lane to lane; one that is lost ends half-way.
fn drawn(run: &Scene<Rpc>, letter: &Letter, end: Option<Time>) -> Link {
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
    let line = link((lane(from), sent), (lane(to), arrives));
    let line = line.tone(colour(CLIENT)).line(Line::Thick);
    let gone = ((run.now().as_secs_f64() - sent) / (arrives - sent).max(1e-9)) as f32;
    match (letter.is_lost, gone) {
        (true, 0.5..) => line.lost(0.5),
        (_, ..1.0) => line.message(letter.id.to_string(), gone),
        _ => line,
    }
}

/// For how long a client waited for each answer, and whether that was its own.
fn waits(run: &Scene<Rpc>, client: NodeId, from: f64) -> Vec<(f64, f64, Block)> {
    let mut shown = Vec::new();
    let mut wait = |since: Time, until: Time, order: Order, end: Option<Block>| {
        let (since, until) = (since.as_secs_f64(), until.as_secs_f64());
        if until > from {
            let words = text(order.to_string()).strong().tone(colour(client));
            let bar = either([words, text("")]).underlined(colour(client), Line::Thick);
            shown.push((since.max(from), until, bar));
            shown.extend(end.map(|end| (until, until, end)));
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
fn done(run: &Scene<Rpc>, from: f64) -> Vec<(f64, f64, Block)> {
    let lines = run.log().filter(|(at, ..)| at.as_secs_f64() >= from);
    let shown = lines.filter_map(|(at, _, line)| {
        let block = match line {
            Happened::Done(receipt, _) => entry(run, receipt.order, receipt.place),
            Happened::Repeated(order, ..) => text(order.to_string())
                .filled(Tone::Paper)
                .line(Line::Dashed),
            _ => return None,
        };
        Some((at.as_secs_f64(), at.as_secs_f64(), block))
    });
    let shown: Vec<_> = shown.collect();
    // A name that would overlap its neighbour is left out, and the dot beneath it remains.
    let dots = shown
        .iter()
        .map(|(at, ..)| (*at, *at, sign(Sign::Dot, Tone::Muted)));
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
