//! What there is to see: who asked whom when, what was lost on the way, and the server's list.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Tone, View};

use super::process::{Line as Happened, Order, SERVER, Semantics};
use super::{Letter, Rpc, mechanism};

/// So many time-outs of the past are shown.
const SHOWN_TIMEOUTS: f64 = 3.0;
/// So many clients have a lane of their own: two above the server's, two beneath.
const LANES_MAX: u32 = 4;
/// So many of the latest orders on the list are shown, where there is room.
const LIST_SHOWN: [usize; 7] = [16, 10, 7, 4, 3, 2, 1];
/// Lines of the log that are shown, the latest.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Rpc>) -> View {
    let row = |(at, node, line): &(Time, NodeId, Happened)| {
        let at = format!("{:.2}", at.as_secs_f64());
        [at.into(), run.name(*node), Label::from(line.to_string())]
    };
    let columns = [("time (s)", true), ("node", false), ("event", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![table(
            "What happened",
            columns,
            run.log().skip(earlier).map(row),
        )],
        ..View::default()
    }
}

/// How often the only order was done; or how many were done once, and what became of the others.
fn headline(run: &Scene<Rpc>) -> Block {
    let system = &run.system;
    if let (1, Some((order, fate))) = (system.orders.len(), system.orders.iter().next()) {
        let plural = if fate.times == 1 { "" } else { "s" };
        return figure(fate.times.to_string()).and(format!("execution{plural} of {order}"));
    }
    let once = system.count(|fate| fate.times == 1);
    let twice = system.count(|fate| fate.times > 1);
    let never = system.count(|fate| fate.is_over && fate.times == 0);
    // What nobody can judge yet counts for neither side.
    let all = (once + twice + never) as u64;
    let others = match (twice, never) {
        (0, 0) => "no duplicates".to_owned(),
        (twice, 0) => format!("{twice} duplicated"),
        (0, never) => format!("{never} lost"),
        (twice, never) => format!("{twice} duplicated, {never} lost"),
    };
    let share = format!("{once} of {}", grouped(all));
    let brief = text(share.clone()).strong().and(" ran once");
    let longer = brief.clone().and(format!(",\n{others}"));
    let full = figure(share)
        .and("requests ran once,\n")
        .and(others)
        .strong();
    either([full, longer, brief])
}

pub(super) fn colour(client: NodeId) -> Tone {
    Tone::Series((client.0 - 1) as u8 % 6)
}

/// Whether a client's lane is above the server's.
fn is_above(client: NodeId) -> bool {
    client.0 % 2 == 1
}

fn lane(node: NodeId) -> String {
    format!("lane {node}")
}

/// Lanes of the clients around the server's, with the messages between them; beneath, the list.
fn stage(run: &Scene<Rpc>) -> Picture {
    let (now, settings) = (run.now(), run.config());
    let least = (settings.timeout + settings.latency.scaled(2.0)).as_secs_f64();
    let to = (now.as_secs_f64() + settings.latency.as_secs_f64()).max(least);
    let from = (to - settings.timeout.scaled(SHOWN_TIMEOUTS).as_secs_f64()).max(0.0);
    let clients = (1..run.node_count()).take(LANES_MAX as usize).map(NodeId);
    let (above, beneath): (Vec<_>, Vec<_>) = clients.partition(|client| is_above(*client));
    let client = |id: &NodeId| row_of(run, *id, track(from, to, waits(run, *id, from)));
    let server = row_of(run, SERVER, track(from, to, done(run, from)));
    let rows = above.iter().map(client).chain([server]);
    let rows: Vec<_> = rows.chain(beneath.iter().map(client)).collect();
    let lanes = grid(rows).gap(0.6).high(1.0);
    let [list, kept, count] = lists(run);
    // Only a server that answers retries from its cache has a use for these rows.
    let caches = settings.semantics == Semantics::ExactlyOnce;
    let both = grid([list].into_iter().chain(caches.then_some(kept))).gap(0.4);
    let count = caches.then(|| row(count).gap(0.4));
    let full = column([lanes.clone(), both.clone()]).gap(0.8);
    // In a low pane, the lanes tell the story of one order best, and the lists that of many.
    let low =
        (run.system.orders.len() <= 1).then(|| column([lanes].into_iter().chain(count)).gap(0.1));
    let picture = Picture::new(either([full].into_iter().chain(low).chain([both])));
    let letters = run
        .system
        .letters
        .iter()
        .map(|(end, letter)| (letter, Some(*end)));
    let under_way = run.system.under_way.iter().map(|letter| (letter, None));
    letters
        .chain(under_way)
        .filter(|(letter, _)| letter.client.0 <= LANES_MAX && letter.sent.as_secs_f64() >= from)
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
        true => (SERVER, letter.client),
        false => (letter.client, SERVER),
    };
    let flight = run.in_flight().find(|flight| flight.id == letter.id);
    let arrives = match (flight, end) {
        (Some(flight), _) => flight.arrives,
        (None, Some(end)) if !letter.is_lost => end,
        _ => letter.sent + run.config().latency,
    };
    let (sent, arrives) = (letter.sent.as_secs_f64(), arrives.as_secs_f64());
    let line = link((lane(from), sent), (lane(to), arrives));
    let line = line.tone(colour(letter.client)).line(Line::Thick);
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
            // From below, answers come where the words would stand.
            let words = if is_above(client) {
                order.to_string()
            } else {
                String::new()
            };
            let words = text(words).strong().tone(colour(client));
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

/// Whether the order at an index of the server's list stands there earlier too.
pub(super) fn is_duplicate(run: &Scene<Rpc>, index: usize) -> bool {
    let list = &run.disk(SERVER).store.list;
    let Some(order) = list.get(index) else {
        return false;
    };
    let fate = run.system.orders.get(order);
    fate.is_some_and(|fate| fate.times > 1) && list[..index].iter().rev().any(|one| one == order)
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
    let list = store.list.iter().zip(1..);
    let list = list.skip(store.list.len().saturating_sub(LIST_SHOWN[0]));
    let list = list.map(|(order, place)| entry(run, *order, place));
    let mut kept: Vec<_> = store.kept.values().flatten().collect();
    kept.sort_by_key(|receipt| receipt.place);
    let count = match kept.len() {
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
