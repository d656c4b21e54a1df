//! Draws the nodes and services, beside a list of the latest messages. A node's state is hidden in
//! its process, so the node is labelled with its latest response to a read. Clients' messages take
//! no time, and are only listed.

use faultline_runtime::code::Datum;
use faultline_runtime::text::{grouped, pluralise, shortened};
use faultline_runtime::{ClusterView, Scene};
use faultline_sim::NodeId;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Diagram, Mechanism, Pen};
use faultline_view::{NodeKind, Tone, Topology, TopologyNode};

use super::schedule::Phase;
use super::system::Stdio;
use super::{json, topology};
use crate::caption::Caption;
use crate::host::message::{Body, items};
use crate::host::process::Line;
use crate::host::settings::Role;
use crate::host::stage::{self, style, tone};
use crate::host::workload::{Workload, set};

/// Up to this many nodes stand on a ring, with labels and every link. More stand in a grid.
const RING_MAX: usize = 7;
const LISTED_MAX: usize = 16;
const CHARS_MAX: usize = 60;

struct Stage {
    caption: Caption,
    nodes: usize,
    columns: usize,
    /// The newest first.
    deliveries: Vec<Delivery>,
}

struct Delivery {
    route: String,
    description: String,
    tone: Tone,
}

pub fn view(run: &Scene<Stdio>) -> (Topology, Mechanism) {
    let settings = run.config();
    let params = &run.system.params;
    let nodes = settings.nodes as usize;
    let has_grid =
        params.workload == Workload::Broadcast && params.topology == topology::Topology::Grid;
    let mut cluster = ClusterView::of(run)
        .nodes(|id| node(run, id))
        .messages(|flight| style(settings, flight))
        .links(|from, to| match nodes {
            _ if from.index() >= nodes => false,
            ..=RING_MAX => true,
            _ => has_grid && params.topology.neighbours(from, settings).contains(&to),
        })
        .build();
    // Only the nodes belong to a side of a partition, since the services stay reachable from every
    // side.
    cluster.sides.truncate(nodes);
    let deliveries = run.log().rev().filter_map(|(_, to, line)| match line {
        Line::Received(from, body) => Some(Delivery {
            route: format!("{} → {}", run.name(*from), run.name(*to)),
            description: describe_body(body),
            tone: tone(settings, *from, *to, body),
        }),
        _ => None,
    });
    let stage = Stage {
        caption: caption(run),
        nodes,
        columns: settings.side() as usize,
        deliveries: deliveries.take(LISTED_MAX).collect(),
    };
    (cluster, Mechanism::new(stage))
}

fn node(run: &Scene<Stdio>, id: NodeId) -> Option<TopologyNode> {
    let mut node = TopologyNode {
        tone: Tone::Ink,
        ..TopologyNode::default()
    };
    match run.config().role(id) {
        Role::Service(service) if run.system.judge.used[service as usize] => {
            node.kind = NodeKind::Box
        }
        Role::Server => {
            // Show a partition's side by colour, since no straight line divides nodes that were
            // picked at random.
            if run.network().group(id) == Some(0) {
                node.tone = Tone::Series(3);
                node.filled = true;
            }
            if run.config().nodes as usize <= RING_MAX && run.is_up(id) {
                node.caption = status(run, id).into();
            }
        }
        _ => return None,
    }
    Some(node)
}

fn status(run: &Scene<Stdio>, id: NodeId) -> String {
    let system = &run.system;
    let workload = run.config().workload;
    let requests_to_node = system
        .judge
        .recent()
        .rev()
        .filter(|(_, request)| request.node == id);
    let read = requests_to_node
        .filter_map(|(_, request)| request.result(set::elements(workload).name))
        .next();
    match (workload, read) {
        _ if system.setup.is_pending(id) => "starting".into(),
        (Workload::Broadcast | Workload::GSet, Some(_)) => {
            format!("read: {}", pluralise(items(read).len(), "value"))
        }
        (Workload::GCounter | Workload::PnCounter, Some(total)) => format!("read: {total}"),
        (Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter, None) => {
            "not read yet".into()
        }
        _ => format!("{} sent", grouped(system.traffic[id.index()].0)),
    }
}

fn describe_body(body: &Body) -> String {
    let mut description = body.kind().to_owned();
    let fields = body
        .fields()
        .filter(|(name, _)| !matches!(*name, "msg_id" | "in_reply_to"));
    for (name, value) in fields.take(4) {
        description += &match value {
            Datum::List(all) if all.len() > 4 => {
                format!(" {name}={}", pluralise(all.len(), "item"))
            }
            Datum::Dict(all) if all.len() > 4 => format!(" {name}={}", pluralise(all.len(), "key")),
            _ => format!(" {name}={}", json::value(value)),
        };
    }
    shortened(&description, CHARS_MAX)
}

fn caption(run: &Scene<Stdio>) -> Caption {
    let caption = |full: &str, short: &str, tone| Caption::new(full.into(), short.into(), tone);
    if run.network().is_partitioned() {
        let full = "Partition: the tinted nodes cannot reach the others.";
        return caption(full, "The tinted nodes are cut off.", Tone::Bad);
    }
    if run.network().has_cuts() {
        let full = "Partition: some links between nodes are cut.";
        return caption(full, "Some links are cut.", Tone::Bad);
    }
    let (full, short) = match run.system.phase {
        Phase::Starting => (
            "The nodes are starting, and must answer init.",
            "The nodes are starting.",
        ),
        Phase::Sending { .. } => (
            "Clients (c1, c2 and so on) are sending requests.",
            "Clients are sending requests.",
        ),
        Phase::Draining => (
            "The clients are waiting for their last responses.",
            "The last requests are open.",
        ),
        Phase::Recovering { round: 0, .. } => (
            "The nodes have 10 s to catch up before the final reads.",
            "The nodes have 10 s to catch up.",
        ),
        Phase::Recovering { .. } | Phase::Reading { .. } => (
            "The final reads check what each node has.",
            "The final reads are running.",
        ),
        Phase::Over => ("The test is over.", "The test is over."),
    };
    caption(full, short, Tone::Ink)
}

impl Stage {
    fn layout(&self, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
        stage::with_services(cluster, self.nodes, area, pen, &|servers| {
            if self.nodes > RING_MAX {
                return stage::grid(self.nodes, self.columns, servers, pen);
            }
            let ring = Topology {
                nodes: cluster.nodes[..self.nodes].to_vec(),
                ..Topology::default()
            };
            let ring = ClusterLayout::new(&ring, pen, servers);
            let places = ring.spots.iter().map(|spot| spot.center).collect();
            (places, ring.radius.max(pen.unit * 0.9))
        })
    }

    fn paint_deliveries(&self, rect: Rect, pen: &mut Pen) {
        pen.panel(rect);
        pen.reserve(rect);
        let inner = rect.inset(pen.unit * 0.5, pen.unit * 0.2);
        let style = pen.small(Tone::Ink);
        let pitch = style.size * 1.45;
        let row = |index: usize| Point::new(inner.x, inner.y + pitch * (index as f32 + 0.5));
        let headings = ["Messages delivered, newest first", "Latest messages"];
        pen.text_within(&headings, row(0), pen.small(Tone::Muted), inner.width);
        let routes = self
            .deliveries
            .iter()
            .map(|delivery| style.bold().width(&delivery.route));
        let indent = routes.fold(0.0, f32::max) + pen.unit * 0.5;
        for (delivery, index) in self
            .deliveries
            .iter()
            .zip(1..(inner.height / pitch) as usize)
        {
            pen.text(&delivery.route, row(index), pen.small(delivery.tone).bold());
            let mut wordings = (3..=CHARS_MAX)
                .rev()
                .map(|chars| shortened(&delivery.description, chars));
            if let Some(description) =
                wordings.find(|description| style.width(description) <= inner.width - indent)
            {
                pen.text(&description, row(index).moved(indent, 0.0), style);
            }
        }
    }
}

impl Diagram for Stage {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        self.caption.paint(pen);
        pen.legend(cluster);
        let bounds = pen.area;
        let is_tall = bounds.width < bounds.height * 1.5;
        let (area, panel) = match (self.nodes <= 2, is_tall) {
            (true, true) => bounds.split_bottom(bounds.height * 0.55),
            (false, true) => bounds.split_bottom(bounds.height * 0.3),
            (true, false) => bounds.split_right(bounds.width * 0.5),
            (false, false) => bounds.split_right(bounds.width * 0.4),
        };
        self.paint_deliveries(panel, pen);
        stage::paint(cluster, &self.layout(cluster, area, pen), pen);
    }

    fn describe(&self) -> Vec<String> {
        let deliveries = self.deliveries.iter().take(4);
        let sentences = deliveries
            .map(|delivery| format!("Delivered, {}: {}.", delivery.route, delivery.description));
        [self.caption.full.clone()]
            .into_iter()
            .chain(sentences)
            .collect()
    }
}
