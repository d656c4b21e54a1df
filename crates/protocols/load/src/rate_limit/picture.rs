//! The results: how many requests each client sends and gets through, against its limit.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Span};
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::display::Dash;
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::{Block, Picture, column, either, figure, text};
use faultline_view::{Label, Tone, View};

use super::history::period;
use super::limiter::{Algorithm, Decision};
use super::mechanism::{self, PASSED};
use super::process::{Key, Node, SERVER};
use super::{RateLimit, client_title, clients, tally};
use crate::charts::{heaps, if_tall, stacked};
use crate::recorders::SHOWN_SECONDS;

/// The headline looks for a burst in this many windows, cut into this many moments.
const SHOWN_WINDOWS: f64 = 1.5;
const MOMENTS: u32 = 22;
const SENT: Tone = Tone::Series(2);

pub(super) fn view(run: &Scene<RateLimit>) -> View {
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
        stage: stage(run),
        cluster,
        mechanism: Mechanism::new(limiter),
        panels: vec![table("Clients", columns, clients(run).map(row_of))],
        ..View::default()
    }
}

/// The peak that a recent burst left on the chart or, without one, how many of the greediest
/// client's requests got through. Under a shared limit, the good user's matter more.
fn headline(run: &Scene<RateLimit>) -> Block {
    let settings = run.config();
    // A small pane has room for only this client's chart.
    let client = NodeId(run.node_count() - 1);
    let peak = recent_peak(run, client);
    if settings.key == Key::User && peak.min(largest_burst(run, client)) >= settings.capacity {
        let passed = match settings.algorithm {
            Algorithm::LeakyBucket => "accepted",
            _ => "passed",
        };
        let period = period(settings.quota.window());
        // The limit is per window, so it says nothing about a period of another length.
        let limit = if settings.quota.window() == Span::from_secs(period) {
            format!(", limit\u{a0}{}", settings.capacity)
        } else {
            String::new()
        };
        let who = client_title(client);
        let brief = figure(peak.to_string()).and(format!("{passed} in {period}\u{a0}s"));
        return either([
            brief.clone().and(format!("{limit}\n({who}'s peak)")),
            brief.and(format!("\n({who})")),
        ]);
    }
    let tallies = clients(run).map(|(name, id)| (tally(run, &name), client_title(id)));
    let ([sent, allowed, rejected], who) = tallies
        .take(if settings.key == Key::Address {
            1
        } else {
            usize::MAX
        })
        .max_by_key(|([sent, ..], _)| *sent)
        .unwrap_or_default();
    let [sent, allowed, rejected] = [sent, allowed, rejected].map(grouped);
    figure(allowed)
        .and(format!("passed, of the {}'s {sent};\n", who.to_lowercase()))
        .and(format!("{rejected} rejected"))
        .strong()
}

/// The recent moments, of equal length, the last of which is now: when the first begins and how long
/// each is, in seconds.
fn moments(run: &Scene<RateLimit>) -> (f64, f64) {
    let shown = run.config().quota.window().as_secs_f64() * SHOWN_WINDOWS;
    let from = (run.clock_of(SERVER).as_secs_f64() - shown).max(0.0);
    (from, shown / f64::from(MOMENTS))
}

/// The highest recent point of the line of a client's requests that passed.
fn recent_peak(run: &Scene<RateLimit>, id: NodeId) -> u32 {
    let (from, _) = moments(run);
    let length = run.clock_of(SERVER).as_secs_f64() - from;
    let since = run.now().as_secs_f64() - length;
    let line = run.system.history(id).rates.line(1, run.now());
    let recent = line.into_iter().filter(|(at, _)| *at >= since);
    recent.map(|(_, passed)| passed as u32).max().unwrap_or(0)
}

/// The most requests of a client that got through in two adjacent moments.
fn largest_burst(run: &Scene<RateLimit>, id: NodeId) -> u32 {
    let (from, length) = moments(run);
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
    let sums = counts.windows(2).map(|some| some.iter().sum());
    sums.max().unwrap_or_default()
}

/// A chart for each client, the most demanding first. A small pane has their totals instead, and
/// so has a shared limit, where the question is who got how much of it.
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
    let last = run.node_count() - 1;
    // The others matter only once they have been rejected.
    let others = (1..last).rev().map(NodeId).filter(|id| {
        let [.., rejected] = tally(run, &run.name(*id));
        rejected > 0
    });
    let others: Vec<NodeId> = others.collect();
    let form = match run.config().key {
        Key::User => {
            let charts = stacked(
                rates(run, NodeId(last)),
                others.iter().map(|id| rates(run, *id)),
            );
            let low = others.is_empty().then(|| outcomes(run, NodeId(last)));
            either([if_tall(charts)].into_iter().chain(low))
        }
        Key::Address => column(clients(run).map(|(_, id)| outcomes(run, id).boxed())),
    };
    Picture::new(either([form, column(clients(run).map(totals)).gap(0.3)]))
}

/// A dot for each of a client's requests.
fn outcomes(run: &Scene<RateLimit>, client: NodeId) -> Block {
    let name = run.name(client);
    let [_, allowed, rejected] = tally(run, &name);
    column([
        text(client_title(client)).strong().node(name),
        heaps(&[
            (allowed, "passed", PASSED),
            (rejected, "rejected", Tone::Bad),
        ]),
    ])
    .gap(0.2)
}

/// What a client sent and what passed, in the period before each moment.
fn rates(run: &Scene<RateLimit>, client: NodeId) -> Chart {
    let settings = run.config();
    let period = period(settings.quota.window());
    let unit = match period {
        1 => "requests per second".into(),
        _ => format!("requests per {period} s"),
    };
    let passed = match settings.algorithm {
        Algorithm::LeakyBucket => "Accepted",
        _ => "Passed",
    };
    let line = |counter| run.system.history(client).rates.line(counter, run.now());
    let period = period as f64;
    // Steady traffic needs room for its ripples, while a rare burst should stay in sight.
    let is_steady = settings.bad_every.as_secs_f64() < period;
    let longest = if is_steady {
        SHOWN_SECONDS.min(12.0 * period)
    } else {
        SHOWN_SECONDS
    };
    let shown = 3.0 * period..=longest;
    run.time_chart(Axis::new(client_title(client), &unit).whole(), shown)
        .line(Line::new(passed, PASSED, line(1)).area())
        .line(Line::new("Sent", SENT, line(0)).dashed(Dash::Dashed))
        .level("Sustained rate", settings.refill * period)
}
