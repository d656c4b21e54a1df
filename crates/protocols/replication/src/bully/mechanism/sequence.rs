//! Draws the latest election as a sequence diagram, which stays visible after its messages have
//! arrived.

use faultline_runtime::text::{listed, noun_for};
use faultline_sim::{NodeId, Time};
use faultline_view::display::{Point, Rect};
use faultline_view::lanes::{self, Arrow, Event, Lane, LaneDiagram, Symbol};
use faultline_view::mechanism::Pen;
use faultline_view::{NodeStatus, Tone, Topology};

use crate::bully::election::{Kind, LatestElection, Step};
use crate::bully::picture::colour;
use crate::bully::process::id;

/// The width of the diagram, on a canvas that is `canvas` wide.
pub(super) fn width(nodes: usize, canvas: f32, unit: f32) -> f32 {
    let min_width = lanes::steps_width(nodes) * unit;
    (canvas * 0.37).min(32.0 * unit).max(min_width)
}

pub(super) fn paint(election: &LatestElection, cluster: &Topology, panel: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    pen.panel(panel);
    pen.reserve(panel);
    let (rest, footer) = panel.inset(0.7 * unit, 0.4 * unit).split_bottom(1.4 * unit);
    tally(election, footer, pen);
    let title = if election.steps.iter().any(|step| step.at == Time::ZERO) {
        "At start-up"
    } else {
        "Latest election"
    };
    diagram(election, cluster).paint_steps(&[title, "Node"], rest, pen);
}

fn diagram(election: &LatestElection, cluster: &Topology) -> LaneDiagram<lanes::Step> {
    let colour = |node| colour(node, cluster.nodes.len() as u32);
    let nodes = (0..).map(NodeId).zip(&cluster.nodes);
    let lanes = nodes.map(|(node, view)| Lane {
        name: view.label.to_string(),
        tone: colour(node),
        is_down: view.status == NodeStatus::Down,
    });
    let mut events = Vec::new();
    let mut arrows = Vec::new();
    for (number, step) in election.steps.iter().enumerate() {
        let point_on = |node: NodeId| (node.index(), number as f64);
        let (symbol, tone) = match step.kind {
            Kind::Election => (Some(Symbol::Disc), colour(step.node)),
            Kind::Coordinator => (Some(Symbol::Star), colour(step.node)),
            Kind::Ok => (None, Tone::Ink),
            _ => (Some(Symbol::Clock), Tone::Muted),
        };
        let mark = lanes::Step {
            seconds: step.at.as_secs_f64(),
            name: name(step.kind),
            symbol,
            tone,
        };
        events.push(Event::instant(point_on(step.node), mark));
        for (peer, is_lost) in step.peers() {
            let arrow = match step.kind {
                Kind::Ok => Arrow::new(point_on(peer), point_on(step.node), Tone::Muted),
                _ => Arrow::new(point_on(step.node), point_on(peer), tone),
            };
            arrows.push(Arrow { is_lost, ..arrow });
        }
    }
    LaneDiagram {
        lanes: lanes.collect(),
        events,
        arrows,
    }
}

fn name(kind: Kind) -> &'static str {
    match kind {
        Kind::Election => "Election",
        Kind::Ok => "OK",
        Kind::Coordinator => "Coordinator",
        Kind::PingTimeout => "Ping timeout",
        Kind::OkTimeout => "No OK in time",
        Kind::CoordinatorTimeout => "No winner",
    }
}

/// Writes how many messages the election has taken so far.
pub(super) fn tally(election: &LatestElection, row: Rect, pen: &mut Pen) {
    let [elections, oks, coordinators] = election.sent;
    let by_kind = format!("{elections} Election, {oks} OK, {coordinators} Coordinator");
    let total = format!("{} messages", elections + oks + coordinators);
    let long = format!("Latest election: {by_kind}");
    let medium = format!("{total}: {by_kind}");
    let wordings = [&*medium, &by_kind, &total];
    let at = Point::new(row.x, row.center().y);
    let style = pen.small(Tone::Muted);
    if row.width >= pen.area.width && style.width(&long) <= row.width {
        _ = pen.text(&long, at, style);
    } else {
        pen.text_within(&wordings, at, style, row.width);
    }
}

pub(super) fn sentence(step: &Step) -> String {
    let node = id(step.node);
    let kind = name(step.kind);
    let count = step.peers().count();
    let peers = listed(step.peers().map(|(peer, _)| id(peer)), "and");
    match step.kind {
        Kind::Election | Kind::Coordinator => {
            format!(
                "Node {node} sent {kind} to {} {peers}.",
                noun_for(count, "node")
            )
        }
        Kind::Ok => format!(
            "{} {peers} sent OK to node {node}.",
            noun_for(count, "Node")
        ),
        Kind::PingTimeout => format!("Node {node} got no reply from its leader in time."),
        Kind::OkTimeout => format!("Node {node} got no OK in time."),
        Kind::CoordinatorTimeout => format!("Node {node} got no Coordinator message in time."),
    }
}
