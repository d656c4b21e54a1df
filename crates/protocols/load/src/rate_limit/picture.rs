//! The result: each client's totals, and its requests as coins at the moment they got through.

use faultline_runtime::Scene;
use faultline_runtime::panels::{bars, table};
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Span};
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::*;
use faultline_view::{Label, Tone, View};

use super::limiter::{Algorithm, Decision};
use super::mechanism::{self, PASSED};
use super::process::{Node, SERVER};
use super::{RateLimit, client_title, clients, tally};

/// So many windows are shown, in so many moments.
const SHOWN_WINDOWS: f64 = 1.5;
const MOMENTS: u32 = 22;
/// Coins are stacked in so many columns, which divide a window evenly.
const STACKS: u32 = 12;
/// So many rows of dots need room at most, each this part of it.
const ROWS_MAX: u32 = 10;
const ROW: f32 = 0.3;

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
        ("last response", false),
    ];
    let (cluster, limiter) = mechanism::build(run);
    View {
        headline: headline(run),
        legend: row([queue(1, [group(1, PASSED)]), text("a request that passed")]),
        stage: stage(run),
        cluster,
        mechanism: Mechanism::new(limiter),
        panels: vec![
            bars("Responses", "requests", answers),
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
        return figure(most.to_string()).and(match run.config().algorithm {
            Algorithm::LeakyBucket => "accepted\nand queued",
            _ => "passed\nat once",
        });
    }
    let tallies = clients(run).map(|(name, id)| (tally(run, &name), client_title(id)));
    let ([sent, allowed, _], who) = tallies
        .max_by_key(|([sent, ..], _)| *sent)
        .unwrap_or_default();
    figure(grouped(allowed)).and(format!("of {} passed\n({who})", grouped(sent)))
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

/// A row of coins for each client or, where that does not fit, only its totals.
fn stage(run: &Scene<RateLimit>) -> Picture {
    let totals = |(name, id): (Label, NodeId)| {
        let [_, allowed, rejected] = tally(run, &name);
        let title = text(client_title(id)).strong().node(name).and(":");
        let passed = title
            .and(format!(" {}\u{a0}passed", grouped(allowed)))
            .tone(PASSED);
        match rejected {
            0 => passed,
            many => passed
                .and(",")
                .and(format!(" {}\u{a0}rejected", grouped(many)))
                .tone(Tone::Bad),
        }
    };
    let full = clients(run).flat_map(|(name, id)| [totals((name, id)), coins(run, id)]);
    let brief = clients(run).map(totals);
    Picture::new(either([column(full).gap(0.3), column(brief).gap(0.3)]))
}

/// A client's requests that passed, stacked at the moment they did. Those that had to wait are
/// hollow.
fn coins(run: &Scene<RateLimit>, client: NodeId) -> Block {
    let window = run.config().quota.window().as_secs_f64();
    let length = window * SHOWN_WINDOWS / f64::from(STACKS);
    let stack_of = |seconds: f64| (seconds / length) as u64;
    let first = stack_of(run.clock_of(SERVER).as_secs_f64()).saturating_sub(u64::from(STACKS) - 1);
    let mut counts = [[0; 2]; STACKS as usize];
    for (at, decision) in &run.system.history(client).decisions {
        if let Decision::Pass { wait } = decision
            && let Some(place) = stack_of(at.as_secs_f64()).checked_sub(first)
            && let Some(stack) = counts.get_mut(place as usize)
        {
            stack[usize::from(*wait > Span::ZERO)] += 1;
        }
    }
    let has_boundaries = run.config().algorithm == Algorithm::FixedWindow;
    let per_window = (f64::from(STACKS) / SHOWN_WINDOWS) as u64;
    let mut spans = Vec::new();
    for (place, [at_once, waited]) in (0..).zip(counts) {
        let at = place as f64;
        if has_boundaries && (first + place).is_multiple_of(per_window) {
            spans.push((at - 0.03, at + 0.03, space().filled(Tone::Muted)));
        }
        let groups = [group(at_once, PASSED), group(waited, PASSED).hollow()];
        spans.push((at, at + 1.0, dots(groups)));
    }
    let height = highest(run, Some(client), 1).clamp(1, ROWS_MAX) as f32;
    track(0.0, STACKS.into(), spans)
        .underlined(Tone::Muted, Line::Thin)
        .high(height * ROW + 0.2)
}
