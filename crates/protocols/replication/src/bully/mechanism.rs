//! Draws the election: who leads, who challenges whom, and who is waiting for a timeout.

mod cluster;
mod sequence;

use faultline_runtime::Scene;
use faultline_runtime::text::listed;
use faultline_sim::NodeId;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, ClusterLayout, Diagram, Mechanism, Pen, Side};
use faultline_view::{Label, NodeStatus, Tone, Topology};

use super::election::LatestElection;
use super::picture::colour;
use super::process::{Election, id};
use super::{Bully, followers, leaders};
use crate::halo;
pub(super) use cluster::{cluster, interest};

/// A running node's relation to another, drawn as a line between them.
#[derive(Clone, Copy, PartialEq)]
enum Relation {
    Follows,
    /// It has sent an Election or a ping, and the answer is outstanding.
    Awaits,
}

struct ElectionDiagram {
    nodes: u32,
    leaders: Vec<NodeId>,
    /// The banner's text, in a long and a short wording.
    banner_text: [String; 2],
    relations: Vec<(NodeId, Relation, NodeId)>,
    election: LatestElection,
}

pub(super) fn diagram(run: &Scene<Bully>) -> Mechanism {
    let mut relations = Vec::new();
    for node in run.running() {
        match (run.node(node).election, run.node(node).leader) {
            (Election::AwaitingAnswer(_), _) => {
                let higher = (node.0 + 1..run.node_count()).map(NodeId);
                relations.extend(higher.map(|other| (node, Relation::Awaits, other)));
            }
            (_, Some(leader)) if leader != node => match cluster::time_until_timeout(run, node) {
                Some(_) => relations.push((node, Relation::Awaits, leader)),
                None => relations.push((node, Relation::Follows, leader)),
            },
            _ => {}
        }
    }
    let leaders: Vec<NodeId> = leaders(run).collect();
    Mechanism::new(ElectionDiagram {
        nodes: run.node_count(),
        banner_text: banner_text(run, &leaders),
        leaders,
        relations,
        election: run.system.election.clone(),
    })
}

fn banner_text(run: &Scene<Bully>, leaders: &[NodeId]) -> [String; 2] {
    match *leaders {
        [] => {
            let why = if run.running().any(|node| run.node(node).in_election()) {
                "an election is under way"
            } else if run.running().next().is_none() {
                "no node is running"
            } else {
                "nobody has noticed yet"
            };
            [format!("No leader: {why}"), "No leader".to_owned()]
        }
        [leader] => {
            let short = format!("Node {} is the leader", id(leader));
            let detail = if followers(run, leader) < run.running().count() {
                ", but not every node knows"
            } else if run.running().all(|node| node <= leader) {
                ": it has the highest live ID"
            } else {
                ", although a higher node is up"
            };
            [format!("{short}{detail}"), short]
        }
        _ => {
            let names = listed(leaders.iter().copied().map(id), "and");
            let all = if leaders.len() == 2 { "both" } else { "all" };
            let short = format!("Split brain: {} leaders", leaders.len());
            [format!("Split brain: nodes {names} {all} lead"), short]
        }
    }
}

impl Diagram for ElectionDiagram {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        let unit = pen.unit;
        let mut area = pen.area;
        let shows_steps = pen.shows("sequence");
        let width = sequence::width(cluster.nodes.len(), area.width, unit);
        if shows_steps && area.width - width >= 26.0 * unit {
            let (rest, panel) = area.split_right(width);
            sequence::paint(&self.election, cluster, panel, pen);
            area = rest.split_right(0.5 * unit).0;
        } else if shows_steps && area.height >= 19.0 * unit {
            let (rest, row) = area.split_bottom(1.5 * unit);
            sequence::tally(&self.election, row, pen);
            area = rest;
        } else if !shows_steps {
            // The banner and the legend stay close to the cluster.
            area = area.inset((area.width - 50.0 * unit).max(0.0) / 2.0, 0.0);
        }
        let (banner, mut area) = area.split_top(2.0 * unit);
        self.banner(banner, pen);
        if area.height >= 22.0 * unit {
            let (rest, row) = area.split_bottom(1.5 * unit);
            legend(row, pen);
            area = rest;
        }
        let (layout, is_tight) = layout(cluster, area, pen);
        if let Some(top) = layout
            .spots
            .last()
            .filter(|top| top.side == Side::Right && self.nodes > 3)
        {
            // The messages that the top node drops are drawn beside it, so reserve that space to
            // keep its label off them.
            pen.reserve(top.rect().inset(-0.24 * layout.radius - 0.9 * unit, 0.0));
        }
        halo::around_named_nodes(cluster, &layout, pen);
        self.relations(&layout, pen);
        if is_tight {
            layout.paint(&without_details(cluster), pen);
        } else {
            layout.paint(cluster, pen);
        }
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = vec![format!("{}.", self.banner_text[0])];
        let [election, ok, coordinator] = self.election.sent;
        sentences.push(format!(
            "The latest election took {election} Election, {ok} OK and {coordinator} Coordinator \
             messages."
        ));
        let steps = &self.election.steps;
        let latest = steps.iter().skip(steps.len().saturating_sub(8));
        sentences.extend(latest.map(sequence::sentence));
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        &["sequence"]
    }
}

impl ElectionDiagram {
    fn banner(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let (badge, tone) = match *self.leaders {
            [] => (Badge::Minus, Tone::Muted),
            [leader] => (Badge::Star, colour(leader, self.nodes)),
            _ => (Badge::Cross, Tone::Bad),
        };
        let rect = rect.split_top(1.8 * unit).0;
        let mut style = pen.scaled(1.05, Tone::Ink).bold();
        if tone == Tone::Bad {
            let background = Paint::new(tone, 0.14);
            let edge = Stroke::new(tone, 1.5);
            pen.list
                .rect(rect, 0.4 * unit, Some(background), Some(edge));
            style.tone = tone;
        }
        let at = Point::new(rect.x + unit, rect.center().y);
        pen.badge(at, 0.6 * unit, badge, tone);
        let wordings = self.banner_text.each_ref().map(String::as_str);
        pen.text_within(
            &wordings,
            at.moved(unit, 0.0),
            style,
            rect.width - 2.2 * unit,
        );
        pen.reserve(rect);
    }

    fn relations(&self, layout: &ClusterLayout, pen: &mut Pen) {
        for &(node, relation, other) in &self.relations {
            let Some((from, to)) = layout.route(node.0, other.0) else {
                continue;
            };
            let clearance = layout.radius * 0.3;
            let shortened = to.along(to.direction_to(from), clearance);
            match relation {
                Relation::Follows => pen
                    .list
                    .segments([(from, to)], follows_stroke(colour(other, self.nodes), pen)),
                Relation::Awaits => {
                    pen.arrow(&[from, shortened], awaits_stroke(colour(node, self.nodes)))
                }
            }
        }
    }
}

fn follows_stroke(tone: Tone, pen: &Pen) -> Stroke {
    Stroke::new(tone, pen.unit * 0.4).faded(0.22)
}

fn awaits_stroke(tone: Tone) -> Stroke {
    Stroke::new(tone, 1.8).dashed(Dash::Dashed)
}

fn legend(row: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let style = pen.small(Tone::Muted);
    let mut at = Point::new(row.x, row.center().y + 2.0);
    let line = (at, at.moved(1.5 * unit, 0.0));
    pen.list.segments([line], follows_stroke(Tone::Muted, pen));
    at.x = pen
        .text("follows", at.moved(1.9 * unit, 0.0), style)
        .right()
        + unit;
    pen.arrow(&[at, at.moved(1.8 * unit, 0.0)], awaits_stroke(Tone::Muted));
    at.x = pen
        .text("awaits a reply", at.moved(2.2 * unit, 0.0), style)
        .right()
        + unit;
    pen.timer(at.moved(0.4 * unit, 0.0), 0.4 * unit, 0.7, Tone::Muted);
    pen.text("timeout", at.moved(1.2 * unit, 0.0), style);
}

/// A ring with the highest node on top, and whether it lacks room for two lines at every node.
fn layout(cluster: &Topology, area: Rect, pen: &Pen) -> (ClusterLayout, bool) {
    let count = cluster.nodes.len();
    let unit = pen.unit;
    let radius = (area.height * 0.62 / (count as f32 + 2.0)).clamp(0.85 * unit, 2.0 * unit);
    let rim = radius * 1.3;
    // Labels stand beside the ring where that leaves it wide enough, else above and below it.
    let beside = rim + 7.6 * unit;
    let is_beside = area.width - 2.0 * beside >= area.height * 0.6;
    let label = if count > 6 { 1.3 * unit } else { 2.5 * unit };
    // In a crowded ring, the top node's label goes above it. Beside the node, the label would
    // overlap the links to its neighbours.
    let is_top_above = !is_beside && count > 4;
    let above = if is_top_above { rim + label } else { rim };
    let (side_margin, below) = if is_beside {
        (beside, rim)
    } else {
        (3.8 * unit, rim + label)
    };
    let inner = area.inset(side_margin, 0.0).split_top(above).1;
    let inner = inner.split_bottom(below).0;
    let width = inner.width.min(inner.height * 1.8);
    let step = 1.0 / count as f32;
    let on_circle = |index: usize| Point::default().at_turn(1.0, (count - 1 - index) as f32 * step);
    let (max_x, max_y) = (0..count)
        .map(on_circle)
        .fold((0.01_f32, 0.0_f32), |max_so_far, at| {
            (max_so_far.0.max(at.x), max_so_far.1.max(at.y))
        });
    let position = |at: Point| match count {
        2 => inner.center().moved(-at.y * width / 2.0, 0.0),
        _ => Point::new(
            inner.center().x + at.x / max_x * width / 2.0,
            inner.y + (at.y + 1.0) / (max_y + 1.0) * inner.height,
        ),
    };
    let positions: Vec<Point> = (0..count).map(on_circle).map(position).collect();
    let mut layout = ClusterLayout::at(cluster, pen, area, &positions, radius);
    for spot in &mut layout.spots {
        let is_left = spot.center.x < inner.center().x - 1.0;
        let is_top = count > 2 && spot.center.y < inner.y + 1.0;
        spot.side = match (is_beside, is_left) {
            (true, true) => Side::Left,
            (true, false) => Side::Right,
            (false, _) if is_top && !is_top_above => Side::Right,
            (false, _) if spot.center.y < inner.center().y - 1.0 => Side::Above,
            (false, _) => Side::Below,
        };
    }
    let available_height = if is_beside {
        inner.height
    } else {
        inner.height * 0.8
    };
    let is_tight = count > 6 && !is_beside || available_height < count as f32 * 1.6 * unit;
    (layout, count > 4 && is_tight)
}

/// Drops most labels. Colours and lines still show who follows whom.
fn without_details(cluster: &Topology) -> Topology {
    let mut cluster = cluster.clone();
    for node in &mut cluster.nodes {
        node.state = Label::default();
        if node.status == NodeStatus::Up && !node.lead {
            node.role = Label::default();
        }
    }
    cluster
}
