//! What there is to see: who hears the news in which round, the spread beside the logistic curve,
//! the rows of the workshop's visualiser.

use faultline_runtime::panels::{expected, series, steps, table};
use faultline_runtime::text::grouped;
use faultline_runtime::{Scene, topology};
use faultline_sim::{Flight, NodeId, Status, Time};
use faultline_view::picture::*;
use faultline_view::{
    Label, NodeStatus, Panel, SeriesMark, Tone, Topology, TopologyCell, TopologyNode, View,
};

use super::process::{Message, Node};
use super::versions::Version;
use super::{Gossip, live, row as node_row};

/// Up to so many nodes each is shown by itself.
const ROWS_MAX: u32 = 16;
/// Up to so many nodes each shows its version vector.
const CELLS_MAX: u32 = 6;
/// The most rounds that are shown.
const ROUNDS_MAX: u64 = 24;
/// Points of the logistic curve, which goes on so far beyond its expected end.
const CURVE_POINTS: u32 = 64;
const CURVE_BEYOND: f64 = 1.25;
/// The most updates that are marked on the chart, the latest.
const MARKS_MAX: usize = 12;

pub(super) fn view(run: &Scene<Gossip>) -> View {
    let is_small = run.node_count() <= ROWS_MAX;
    let mut panels = vec![curve(run)];
    if is_small {
        let columns = [("node", false), ("port", true), ("state", false)];
        let rows = run.ids().map(|id| node_row(run, id));
        panels.push(table("What each node knows", columns, rows));
    }
    let dot = queue(1, [group(1, Tone::Series(0))]);
    View {
        headline: headline(run),
        legend: match is_small {
            true => Block::default(),
            false => row([dot, text("a machine hears the news")]),
        },
        stage: match is_small {
            true => Picture::new(cluster(cluster_of(run))),
            false => rounds(run),
        },
        cluster: cluster_of(run),
        panels,
        ..View::default()
    }
}

/// How many know the news, and after how many rounds all do.
fn headline(run: &Scene<Gossip>) -> Block {
    let census = run.system.census(run);
    let live = grouped(census.live.into());
    if run.system.news.is_none() || run.system.spread.goes_on() {
        let informed = grouped(census.informed.into());
        return figure(format!("{informed} of {live}")).and("machines know\nthe news");
    }
    let spread = run.system.spread.span(run.now()).unwrap_or_default();
    let rounds = spread
        .as_nanos()
        .div_ceil(run.config().period.as_nanos().max(1));
    figure(rounds.to_string()).and(format!("rounds until\nall {live} know"))
}

/// Each machine as a dot in the round in which it heard the last update.
fn rounds(run: &Scene<Gossip>) -> Picture {
    let Some(news) = run.system.news else {
        return Picture::new(text("No machine has news yet.").quiet());
    };
    let period = run.config().period;
    let passed = run.now().since(news.at).as_nanos() / period.as_nanos().max(1) + 1;
    let first = passed.saturating_sub(ROUNDS_MAX);
    let informed = |round: u64| {
        let until = news.at + period.scaled(round as f64);
        let points = run.system.informed.points();
        let known = points
            .iter()
            .rev()
            .find(|(at, _)| *at <= until && *at >= news.at);
        known.map_or(0, |(_, count)| *count as u32)
    };
    let column_of = |round: u64| {
        let count = informed(round + 1).saturating_sub(informed(round));
        let heap = group(count, Tone::Series(0));
        let heap = match count {
            0 => heap,
            _ => heap.label(grouped(count.into())),
        };
        let number = text((round + 1).to_string()).quiet().centred();
        column([dots([heap]), number.underlined(Tone::Ink, Line::Thin)]).gap(0.2)
    };
    let columns = (first..passed).map(column_of);
    let source = format!(
        "machine {} has news; each column is a round",
        news.node.0 + 1
    );
    Picture::new(column([row(columns).gap(0.5), text(source).quiet().optional()]).gap(0.4))
}

/// What each node would know if it knew all that any live node knows.
fn newest(run: &Scene<Gossip>) -> Vec<Version> {
    let known = |of: NodeId| live(run).map(|id| run.node(id).versions.of(of.0)).max();
    run.ids().map(|of| known(of).unwrap_or_default()).collect()
}

/// A node's version vector: a number for each node, full where nobody knows better.
fn cells(node: &Node, newest: &[Version]) -> Vec<TopologyCell> {
    let cell = |(of, newest): (u32, &Version)| {
        let version = node.versions.of(of);
        let fresh = version > Version::NONE && version >= *newest;
        TopologyCell {
            label: version.number.to_string().into(),
            tone: if fresh { Tone::Ok } else { Tone::Muted },
            solid: fresh,
        }
    };
    (0..).zip(newest).map(cell).collect()
}

fn cluster_of(run: &Scene<Gossip>) -> Topology {
    let system = &run.system;
    let captions = run.node_count() <= ROWS_MAX;
    let newest = if run.node_count() <= CELLS_MAX {
        newest(run)
    } else {
        Vec::new()
    };
    // One text for all nodes that are told apart by their fill alone.
    let [none, down, knows, not_yet, source] =
        ["", "down", "knows", "not yet", "the source"].map(Label::from);
    let node = |id: NodeId| {
        let state = run.node(id);
        let informed = system.is_known_to(state);
        let live = run.status(id) != Some(Status::Down);
        let (caption, tone) = match system.news {
            _ if !live => (&down, Tone::Muted),
            None => (&none, Tone::Ink),
            Some(news) if news.node == id && informed => (&source, Tone::Ok),
            Some(_) if informed => (&knows, Tone::Ok),
            Some(_) => (&not_yet, Tone::Muted),
        };
        // Without `..default()`, whose texts are new ones each time: there may be thousands.
        Some(TopologyNode {
            name: none.clone(),
            label: run.name(id),
            caption: if captions { caption } else { &none }.clone(),
            cells: if live {
                cells(state, &newest)
            } else {
                Vec::new()
            },
            state: none.clone(),
            status: NodeStatus::Up,
            tone,
            place: None,
            lead: false,
            filled: informed && live,
            role: none.clone(),
            kind: faultline_view::NodeKind::Server,
            candidate: false,
            timer: None,
            queue: None,
        })
    };
    // What brings the news to a node that has not heard it stands out.
    let message = |flight: &Flight<'_, Message>| match (flight.message.versions(), system.news) {
        (Some(versions), Some(news))
            if versions.of(news.node.0) >= news.version
                && !system.is_known_to(run.node(flight.to)) =>
        {
            Tone::Accent
        }
        _ => Tone::Muted,
    };
    topology(run, &run.names, none.clone(), node, message)
}

/// The informed over time, beside the logistic curve of the last update.
fn curve(run: &Scene<Gossip>) -> Panel {
    let (system, now) = (&run.system, run.now());
    let mut lines = Vec::new();
    if let Some(news) = system.news {
        lines.push(steps("informed", Tone::Accent, system.informed.line(now)));
        let longest = system.epidemic.spread_s() * CURVE_BEYOND;
        let length = now.since(news.at).as_secs_f64().max(longest);
        let point = |index: u32| {
            let seconds = length * f64::from(index) / f64::from(CURVE_POINTS);
            let at = news.at.as_secs_f64() + seconds;
            (at, system.epidemic.informed(seconds))
        };
        let points = (0..=CURVE_POINTS).map(point).collect();
        lines.push(expected("expected (logistic)", points));
    }
    let mut series = series("Informed nodes", "nodes", lines);
    let mark = |(at, node): &(Time, NodeId)| SeriesMark {
        x: at.as_secs_f64(),
        label: format!("update {}", node.0 + 1).into(),
    };
    let shown = system.updates.len().saturating_sub(MARKS_MAX);
    series.marks = system.updates[shown..].iter().map(mark).collect();
    Panel::Series(series)
}
