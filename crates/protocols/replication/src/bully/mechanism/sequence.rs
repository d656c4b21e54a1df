//! The latest election as a sequence diagram, which stays when its messages have arrived.

use faultline_runtime::text::listed;
use faultline_sim::{NodeId, Time};
use faultline_view::display::{Dash, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};
use faultline_view::{NodeStatus, Tone, Topology};

use crate::bully::election::{Kind, LatestElection, Step};
use crate::bully::picture::colour;
use crate::bully::process::id;

/// The widths of the columns of names and of times, in units.
const NAMES: f32 = 6.0;
const TIMES: f32 = 3.8;

/// The width that the diagram takes of a canvas.
pub(super) fn width(nodes: usize, canvas: f32, unit: f32) -> f32 {
    let least = (NAMES + 1.4 + 1.25 * nodes as f32) * unit;
    (canvas * 0.37).min(32.0 * unit).max(least)
}

pub(super) fn paint(election: &LatestElection, cluster: &Topology, panel: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    pen.panel(panel);
    pen.reserve(panel);
    let (rest, footer) = panel.inset(0.7 * unit, 0.4 * unit).split_bottom(1.4 * unit);
    tally(election, footer, pen);
    let (header, body) = rest.split_top(1.9 * unit);
    let nodes = cluster.nodes.len() as u32;
    let count = nodes as f32;
    let has_times = body.width >= (NAMES + TIMES + 2.0 * count) * unit;
    let times = if has_times { TIMES * unit } else { 0.0 };
    let lanes = body.split_left(times + NAMES * unit).1;
    let x = |node: NodeId| lanes.x + (node.0 as f32 + 0.5) * lanes.width / count;

    let (title, y) = (pen.small(Tone::Ink).bold(), header.center().y);
    let is_first = election.steps.iter().any(|step| step.at == Time::ZERO);
    let wordings = [
        if is_first {
            "At start-up"
        } else {
            "Latest election"
        },
        "Node",
    ];
    pen.text_within(
        &wordings,
        Point::new(header.x, y),
        title,
        x(NodeId(0)) - header.x - unit,
    );
    for (node, shown) in (0..).map(NodeId).zip(&cluster.nodes) {
        let is_down = shown.status == NodeStatus::Down;
        let tone = if is_down {
            Tone::Bad
        } else {
            colour(node, nodes)
        };
        let style = pen.body(tone).bold().centered();
        pen.text(&shown.label, Point::new(x(node), y), style);
        let lifeline = (
            Point::new(x(node), body.y),
            Point::new(x(node), body.bottom()),
        );
        let stroke = match is_down {
            true => Stroke::new(Tone::Bad, 1.2).dashed(Dash::Dotted),
            false => Stroke::new(Tone::Muted, 1.2).faded(0.3),
        };
        pen.list.segments([lifeline], stroke);
    }

    let rows = (body.height / (1.45 * unit)).max(1.0) as usize;
    let rows = rows.min(14);
    let pitch = body.height / rows as f32;
    let latest = election
        .steps
        .iter()
        .skip(election.steps.len().saturating_sub(rows));
    for (row, step) in latest.enumerate() {
        let y = body.y + (row as f32 + 0.5) * pitch;
        if has_times {
            let time = step.at.as_secs_f64();
            let wordings = [&*format!("{time:.2} s"), &format!("{time:.0} s"), ""];
            let at = Point::new(body.x + times - 0.6 * unit, y);
            pen.text_within(
                &wordings,
                at,
                pen.small(Tone::Muted).right(),
                times - 0.6 * unit,
            );
        }
        let style = match step.kind {
            Kind::Election | Kind::Coordinator => pen.small(colour(step.node, nodes)).bold(),
            Kind::Ok => pen.small(Tone::Ink).bold(),
            _ => pen.small(Tone::Muted),
        };
        pen.text(name(step.kind), Point::new(body.x + times, y), style);
        signs(*step, nodes, &|node| Point::new(x(node), y), pen);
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

/// One row: a disc where a message starts, and an arrowhead or a cross where it ends.
fn signs(step: Step, nodes: u32, at: &dyn Fn(NodeId) -> Point, pen: &mut Pen) {
    let (own, size) = (at(step.node), pen.unit * 0.42);
    let is_reply = step.kind == Kind::Ok;
    let tone = if is_reply {
        Tone::Muted
    } else {
        colour(step.node, nodes)
    };
    let ends = step.peers().map(|(peer, _)| at(peer).x);
    let (left, right) = ends.fold((own.x, own.x), |span, x| (span.0.min(x), span.1.max(x)));
    let shaft = (
        Point::new(left + 2.0, own.y),
        Point::new(right - 2.0, own.y),
    );
    if left < right {
        pen.list.segments([shaft], Stroke::new(tone, 1.6));
    }
    for (peer, is_lost) in step.peers() {
        let (from, to) = if is_reply {
            (at(peer), own)
        } else {
            (own, at(peer))
        };
        if is_lost {
            pen.badge(at(peer), size, Badge::Cross, Tone::Bad);
            continue;
        }
        pen.list
            .arrows([(to, from.direction_to(to))], size * 1.5, tone.into());
        if is_reply {
            let (paper, edge) = (
                Some(Tone::Paper.into()),
                Some(pen.outline(colour(peer, nodes))),
            );
            pen.list.circles([from], size * 0.75, paper, edge);
        }
    }
    match step.kind {
        Kind::Ok => {}
        Kind::Election => pen
            .list
            .circles([own], size * 0.85, Some(tone.into()), None),
        Kind::Coordinator => pen.badge(own, size * 1.25, Badge::Star, tone),
        _ => {
            let (paper, stroke) = (Some(Tone::Paper.into()), Stroke::new(Tone::Muted, 1.4));
            pen.list.circles([own], size * 1.1, paper, Some(stroke));
            let hands = [
                own.moved(0.0, -size * 0.7),
                own,
                own.moved(size * 0.55, size * 0.2),
            ];
            pen.list.polyline(hands, false, None, Some(stroke));
        }
    }
}

/// What the election has cost so far.
pub(super) fn tally(election: &LatestElection, row: Rect, pen: &mut Pen) {
    let [elections, oks, coordinators] = election.sent;
    let each = format!("{elections} Election, {oks} OK, {coordinators} Coordinator");
    let total = format!("{} messages", elections + oks + coordinators);
    let (long, medium) = (
        format!("Latest election: {each}"),
        format!("{total}: {each}"),
    );
    let wordings = [&*medium, &each, &total];
    let (at, style) = (Point::new(row.x, row.center().y), pen.small(Tone::Muted));
    match row.width >= pen.area.width && style.width(&long) <= row.width {
        true => _ = pen.text(&long, at, style),
        false => pen.text_within(&wordings, at, style, row.width),
    }
}

pub(super) fn sentence(step: &Step) -> String {
    let (node, kind) = (id(step.node), name(step.kind));
    let plural = if step.peers().count() > 1 { "s" } else { "" };
    let peers = listed(step.peers().map(|(peer, _)| id(peer)), "and");
    match step.kind {
        Kind::Election | Kind::Coordinator => {
            format!("Node {node} sent {kind} to node{plural} {peers}.")
        }
        Kind::Ok => format!("Node{plural} {peers} sent OK to node {node}."),
        Kind::PingTimeout => format!("Node {node} got no reply from its leader in time."),
        Kind::OkTimeout => format!("Node {node} got no OK in time."),
        Kind::CoordinatorTimeout => format!("Node {node} got no Coordinator message in time."),
    }
}
