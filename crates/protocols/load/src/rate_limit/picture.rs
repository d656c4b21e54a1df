//! What there is to see: each client's requests as coins in the moment in which they got through,
//! over the level of its gate.

use faultline_runtime::panels::{bars, table};
use faultline_runtime::text::grouped;
use faultline_runtime::{Scene, topology};
use faultline_sim::{Flight, NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Tone, Topology, TopologyNode, View};

use super::limiter::Decision;
use super::process::{Message, Node, SERVER};
use super::{RateLimit, clients, level, tally};

/// So many windows are shown, in so many moments.
const SHOWN_WINDOWS: f64 = 1.5;
const MOMENTS: u32 = 22;
/// So many rows of dots need room at most, each this part of it.
const ROWS_MAX: u32 = 10;
const ROW: f32 = 0.3;
/// Refusals are counted over so many moments together.
const REFUSED_TOGETHER: u32 = 2;

pub(super) fn view(run: &Scene<RateLimit>) -> View {
    let answers = clients(run).flat_map(|(name, _)| {
        let [_, allowed, rejected] = tally(run, &name);
        [
            (format!("{name} 200"), Tone::Ok, allowed),
            (format!("{name} 429"), Tone::Bad, rejected),
        ]
    });
    let row_of = |(name, id): (Label, NodeId)| {
        let [sent, allowed, rejected] = tally(run, &name).map(|count| grouped(count).into());
        let last = match run.node(id) {
            Node::Client(client) => client.last_answer(),
            Node::Server(_) => String::new(),
        };
        [name, sent, allowed, rejected, last.into()]
    };
    let columns = [
        ("client", false),
        ("sent", true),
        ("200", true),
        ("429", true),
        ("last answer", false),
    ];
    let coin = queue(1, [group(1, Tone::Series(1))]);
    View {
        headline: headline(run),
        legend: row([
            coin,
            text("let through"),
            text("✕").strong().tone(Tone::Bad),
            text("refused"),
        ]),
        stage: stage(run),
        cluster: cluster_of(run),
        panels: vec![
            bars("Answers", "requests", answers),
            table("Clients", columns, clients(run).map(row_of)),
        ],
        ..View::default()
    }
}

/// How many got through at one moment or, while no burst is in sight, of all that the greediest
/// asked.
fn headline(run: &Scene<RateLimit>) -> Block {
    let most = highest(run, None, 2);
    if most >= run.config().capacity {
        return figure(most.to_string()).and("got through\nat once");
    }
    let tallies = clients(run).map(|(name, _)| tally(run, &name));
    let [sent, allowed, _] = tallies.max_by_key(|[sent, ..]| *sent).unwrap_or_default();
    figure(grouped(allowed)).and(format!("of {} requests\ngot through", grouped(sent)))
}

/// The moments shown, of equal length, the last of which is now: when the first begins and how long
/// each is, in seconds.
fn moments(run: &Scene<RateLimit>) -> (f64, f64) {
    let shown = run.config().quota.window().as_secs_f64() * SHOWN_WINDOWS;
    let from = (run.clock_of(SERVER).as_secs_f64() - shown).max(0.0);
    (from, shown / f64::from(MOMENTS))
}

/// The most requests of a client, or of any, that got through in so many of the moments shown.
fn highest(run: &Scene<RateLimit>, client: Option<NodeId>, together: usize) -> u32 {
    let (from, length) = moments(run);
    let of_client = |id: NodeId| {
        let decisions = run.system.history(id).decisions.iter();
        let passed = decisions.filter(|(_, one)| matches!(one, Decision::Pass { .. }));
        let mut counts = [0; MOMENTS as usize];
        for (at, _) in passed {
            let place = ((at.as_secs_f64() - from) / length) as i64;
            if let Ok(place) = usize::try_from(place)
                && let Some(count) = counts.get_mut(place)
            {
                *count += 1;
            }
        }
        let sums = counts.windows(together).map(|some| some.iter().sum());
        sums.max().unwrap_or_default()
    };
    let shown = clients(run).filter(|(_, id)| client.is_none_or(|one| one == *id));
    shown.map(|(_, id)| of_client(id)).max().unwrap_or_default()
}

fn stage(run: &Scene<RateLimit>) -> Picture {
    // Whom the limit is for comes first.
    let mut shown: Vec<_> = clients(run).collect();
    shown.reverse();
    let greedy = shown
        .first()
        .map(|(name, _)| name.clone())
        .unwrap_or_default();
    let rows = shown.into_iter().enumerate();
    let rows = rows.flat_map(|(row, (name, id))| client_rows(run, &name, id, row == 0));
    let capacity = run.config().capacity;
    let limit = format!("limit: {capacity} at once");
    Picture::new(grid(rows.collect::<Vec<_>>()).gap(0.35)).level(level_line(
        [format!("coins {greedy}")],
        capacity,
        limit,
    ))
}

/// What got through, what was refused, and the gate's level. The first client has the most room.
fn client_rows(
    run: &Scene<RateLimit>,
    name: &Label,
    client: NodeId,
    is_first: bool,
) -> Vec<[Block; 2]> {
    let (from, length) = moments(run);
    let to = from + length * f64::from(MOMENTS);
    let history = run.system.history(client);
    let tone = Tone::Series(client.0 as u8 - 1);
    let place = |at: Time| ((at.as_secs_f64() - from) / length) as i64;
    let count = |which: &dyn Fn(&Decision) -> bool, moment: u32, width: u32| {
        let within = i64::from(moment)..i64::from(moment + width);
        let decisions = history.decisions.iter();
        let counted = decisions.filter(|(at, one)| which(one) && within.contains(&place(*at)));
        counted.count() as u32
    };
    let at = |moment: u32| from + length * f64::from(moment);
    let coins = (0..MOMENTS).filter_map(|moment| {
        let at_once = |one: &Decision| matches!(one, Decision::Pass { wait: Span::ZERO });
        let waited = |one: &Decision| matches!(one, Decision::Pass { wait } if *wait > Span::ZERO);
        let groups = [
            group(count(&at_once, moment, 1), tone),
            group(count(&waited, moment, 1), tone).hollow(),
        ];
        let any = groups.iter().any(|group| group.count > 0);
        any.then(|| (at(moment), at(moment + 1), dots(groups)))
    });
    let refused = (0..MOMENTS)
        .step_by(REFUSED_TOGETHER as usize)
        .filter_map(|moment| {
            let refused = |one: &Decision| matches!(one, Decision::Refuse { .. });
            let words = match count(&refused, moment, REFUSED_TOGETHER) {
                0 => return None,
                1 => "✕".to_owned(),
                many => format!("✕{many}"),
            };
            let middle = at(moment) + length * f64::from(REFUSED_TOGETHER) / 2.0;
            Some((middle, middle, text(words).strong().tone(Tone::Bad)))
        });
    let capacity = f64::from(run.config().capacity.max(1));
    let line = history.line(from, run.clock_of(SERVER));
    let filled = (0..MOMENTS).filter_map(|moment| {
        let middle = at(moment) + length / 2.0;
        let known = line.iter().rev().find(|(at, _)| *at <= middle)?;
        let part = (known.1 / capacity) as f32;
        let bar = space().level(part.clamp(0.0, 1.0), Tone::Hair);
        (middle <= run.clock_of(SERVER).as_secs_f64()).then_some((at(moment), at(moment + 1), bar))
    });
    // The first has the line of the limit, too.
    let limit = if is_first { run.config().capacity } else { 1 };
    let height = highest(run, Some(client), 1).max(limit).min(ROWS_MAX) as f32;
    let title = match &**name {
        "good" => "good user",
        "bad" => "greedy user",
        _ => "one burst",
    };
    let [_, _, rejected] = tally(run, name);
    let refusals = match rejected {
        0 => text(""),
        many => text(format!("{} refused", grouped(many))).tone(Tone::Bad),
    };
    let coins = track(from, to, coins.collect::<Vec<_>>());
    let filled = track(from, to, filled.collect::<Vec<_>>());
    vec![
        [
            text(title)
                .strong()
                .tone(tone)
                .down(Align::End)
                .node(name.clone()),
            coins
                .underlined(Tone::Muted, Line::Thin)
                .high(height * ROW + 0.2)
                .named(format!("coins {name}")),
        ],
        [refusals, track(from, to, refused.collect::<Vec<_>>())],
        [
            text(level(run, client)).quiet().optional(),
            filled.high(0.4).optional(),
        ],
    ]
}

fn cluster_of(run: &Scene<RateLimit>) -> Topology {
    let tone = |id: NodeId| match id {
        SERVER => Tone::Ink,
        client => Tone::Series(client.0 as u8 - 1),
    };
    let node = |id: NodeId| {
        Some(TopologyNode {
            label: run.name(id),
            tone: tone(id),
            ..TopologyNode::default()
        })
    };
    let message = |flight: &Flight<'_, Message>| match flight.message {
        Message::Request { .. } => tone(flight.from),
        Message::OK { .. } => Tone::Ok,
        Message::TooManyRequests { .. } => Tone::Bad,
    };
    topology(run, &run.names, Label::default(), node, message)
}
