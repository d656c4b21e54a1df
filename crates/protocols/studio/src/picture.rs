//! Draws the studio's stage: a design as cards and connections, with the run's measurements on
//! each.

mod badges;
mod cards;
mod connections;
mod database;
mod figures;
mod labels;
mod layout;
mod messages;
mod results;
mod safeguards;
mod sheet;
mod tags;
mod title;
mod workers;
mod zones;

use faultline_runtime::{ClusterView, Scene};
use faultline_view::display::{Anchor, Point, Rect, Size};
use faultline_view::legibility::SMALLEST_TEXT;
use faultline_view::mechanism::{Badge, Diagram, Mechanism, Pen, TextStyle};
use faultline_view::{NodeKind, Tone, Topology, TopologyNode, View};

use crate::design::{Design, Kind};

pub use layout::{Layout, needed};
pub use results::{Trend, charts};
pub use sheet::Sheet;

use crate::Studio;
use crate::diagnosis::culprit;
use crate::moment::Moment;

/// The colour of traffic.
const TRAFFIC_TONE: Tone = Tone::Series(0);
/// The colour of retries, and of whatever is near its limit.
const WARNING_TONE: Tone = Tone::Series(2);
/// The colour of a slow part, and of whatever waits for another part.
const WAITING_TONE: Tone = Tone::Series(3);

/// The mark that highlights a part; see [`Focus`](faultline_view::mechanism::Focus).
pub fn part_mark(design: &Design, part: usize) -> String {
    format!("part:{}", design.parts[part].id())
}

/// The mark that highlights a connection.
pub fn connection_mark(design: &Design, connection: usize) -> String {
    let connection = &design.connections[connection];
    let [from, to] = [connection.from, connection.to].map(|part| design.parts[part].id());
    format!("connection:{from}:{to}")
}

pub(crate) fn view(run: &Scene<Studio>) -> View {
    let moment = Moment::of(run);
    let culprit = culprit(run, &moment);
    View {
        headline: results::headline(&moment.status),
        stage: results::picture(run, &moment.status),
        cluster: cluster(run, &moment),
        mechanism: Mechanism::new(Architecture { moment, culprit }),
        ..View::default()
    }
}

/// The topology of the cluster. It includes every machine, so a node's index in it is its number.
fn cluster(run: &Scene<Studio>, moment: &Moment) -> Topology {
    let node = |node| {
        let machine = moment.machine(node);
        Some(TopologyNode {
            kind: match moment.kind(moment.part_of(node)) {
                Kind::Clients => NodeKind::Client,
                Kind::Database => NodeKind::Storage,
                _ => NodeKind::Box,
            },
            role: figures::role(machine.role).into(),
            ..TopologyNode::default()
        })
    };
    let is_cut = |from, to| moment.cuts.binary_search(&(from, to)).is_ok();
    ClusterView::of(run)
        .nodes(node)
        .messages(|flight| messages::style(flight.message))
        .links(is_cut)
        .build()
}

struct Architecture {
    moment: Moment,
    /// The part at fault. It is found without the full explanation, whose code loads with the
    /// editor and so is absent on a lesson's first visit.
    culprit: Option<usize>,
}

impl Architecture {
    /// The parts that are selected or named, or else the one that has a problem.
    fn highlighted(&self, pen: &Pen) -> Vec<usize> {
        let design = &self.moment.design;
        let is_marked = |part: &usize| {
            pen.is_marked(&part_mark(design, *part)) || pen.is_marked(&self.moment.label(*part))
        };
        let mut parts: Vec<usize> = self.moment.parts().filter(is_marked).collect();
        let mut connections = 0..design.connections.len();
        if parts.is_empty()
            && !connections.any(|connection| pen.is_marked(&connection_mark(design, connection)))
        {
            parts.extend(self.culprit);
        }
        parts
    }
}

impl Diagram for Architecture {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        // Lay out for the whole canvas, including the pen's margin, because the page does the same
        // for its buttons.
        let canvas = Size {
            width: pen.area.right() + pen.area.x,
            height: pen.area.bottom() + pen.area.y,
            scale: pen.scaled(0.0, Tone::Ink).size / SMALLEST_TEXT,
        };
        let moment = &self.moment;
        let highlighted = self.highlighted(pen);
        let layout = &Layout::new(&moment.design, canvas);
        pen.unit = layout.sizes.unit;
        let mut painter = Painter {
            pen,
            moment,
            layout,
            cluster,
        };
        // Register the machines' targets before the messages, so that the keyboard reaches them
        // first, but draw the cards later, so that messages pass beneath them.
        painter.machine_targets();
        let arrowheads = painter.connections();
        painter.messages();
        for part in moment.parts() {
            painter.card(part, highlighted.contains(&part));
        }
        // Arrowheads lie over a highlighted card's halo.
        for (connection, head) in arrowheads.into_iter().enumerate() {
            painter.arrowhead(connection, head);
        }
        painter.connection_labels();
        painter.safeguards();
        painter.zone_key();
    }

    fn describe(&self) -> Vec<String> {
        let moment = &self.moment;
        let mut sentences = vec![match self.culprit {
            Some(part) => format!("The main problem is at {}.", moment.label(part)),
            None => format!("The design has {} parts.", moment.parts().len()),
        }];
        sentences.extend(zones::faults(moment).map(|fault| fault + "."));
        for part in moment.parts() {
            sentences.push(figures::describe(moment, part));
            sentences.extend(zones::describe(moment, part));
            sentences.extend(workers::describe(moment, part));
            sentences.extend(safeguards::describe(moment, part));
            let outgoing = moment.design.outgoing(part);
            sentences.extend(outgoing.map(|connection| labels::describe(moment, connection)));
        }
        sentences
    }
}

/// The state that all the drawing code shares.
struct Painter<'a, 'p> {
    pen: &'a mut Pen<'p>,
    moment: &'a Moment,
    layout: &'a Layout,
    cluster: &'a Topology,
}

impl Painter<'_, '_> {
    /// The style of figures and captions. Bad news is bold, so that colour is not the only sign.
    fn small(&self, tone: Tone) -> TextStyle {
        let style = TextStyle {
            size: self.layout.sizes.small,
            ..self.pen.body(tone)
        };
        if tone == Tone::Bad || tone == WAITING_TONE {
            style.bold()
        } else {
            style
        }
    }

    /// Draws the first wording that fits a row.
    fn write(&mut self, wordings: &[String], row: Rect, style: TextStyle) {
        let across = match style.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => 0.5,
            Anchor::End => 1.0,
        };
        let wordings: Vec<&str> = wordings.iter().map(String::as_str).collect();
        self.pen
            .text_within(&wordings, row.at(across, 0.5), style, row.width + 0.1);
    }

    /// A badge with a rim that sets it off from what lies beneath.
    fn badge(&mut self, at: Point, radius: f32, (sign, tone): (Badge, Tone)) {
        self.pen
            .list
            .circles([at], radius * 1.18, Some(Tone::Paper.into()), None);
        self.pen.badge(at, radius, sign, tone);
        self.pen.reserve(Rect::around(at, radius, radius));
    }
}
