//! The cluster: nodes, the links between them, and the messages on those links.

mod layout;
mod messages;
mod nodes;
mod partition;

pub use layout::{ClusterLayout, Spot};

use super::callout::{Callout, Side};
use super::controls::FAULT_BUTTONS;
use super::pen::Pen;
use crate::display::{Bounds, Dash, Point, Rect, Stroke, TargetKind};
use crate::panel::{Tone, Topology};
use partition::Split;

/// The command that a click on any drawn cut gives.
const HEAL: &str = "heal";
/// With more links than this, labels no longer try to avoid them.
const MAX_AVOIDED_LINKS: usize = 70;

impl Pen<'_> {
    /// Lays a cluster out in a rectangle and draws it. To draw beneath it, or to place the nodes
    /// yourself, use [`ClusterLayout`].
    pub fn cluster(&mut self, cluster: &Topology, area: Rect) -> ClusterLayout {
        let layout = ClusterLayout::new(cluster, self, area);
        layout.paint(cluster, self);
        layout
    }

    /// Lets a click on the line of a partition heal it.
    pub fn heal_target(&mut self, from: Point, to: Point) {
        if self.shows(FAULT_BUTTONS) {
            let bounds = Bounds::Line { from, to };
            self.list.add_target(TargetKind::Cut, bounds, HEAL, |out| {
                out.push_str("Click to heal the network");
            });
        }
    }
}

impl ClusterLayout {
    /// Draws links, partitions, nodes and messages.
    pub fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        let places: Vec<Point> = self.spots.iter().map(|spot| spot.center).collect();
        let splits = partition::find(&cluster.sides, &places, !self.is_crowd(pen));
        self.links(cluster, &splits, pen);
        let cuts = self.cuts(cluster, &splits, pen);
        // Add the nodes' targets first, so that the keyboard reaches them before messages. Paint
        // the nodes last, so that messages pass beneath them and their names.
        nodes::targets(self, cluster, pen);
        messages::paint(self, cluster, pen);
        messages::losses(self, cluster, &splits, pen);
        nodes::paint(self, cluster, pen);
        if let Some(at) = cuts {
            let side = if at.x < self.area.center().x {
                Side::Left
            } else {
                Side::Right
            };
            let around = Rect::around(at, pen.unit * 0.4, pen.unit * 0.4);
            let caption = match (cluster.sides.is_empty(), pen.is_narrow()) {
                (false, false) => "Heal the partition",
                _ => "Heal",
            };
            let heal = Callout::new(around, side).line(caption, pen.small(Tone::Bad).bold());
            pen.callout(heal.action(HEAL).optional(true));
        }
    }

    /// Like [`paint`](Self::paint), but without the labels beside the nodes, for a diagram that
    /// writes its own.
    pub fn paint_unlabelled(&self, cluster: &Topology, pen: &mut Pen) {
        let earlier = std::mem::take(&mut pen.callouts);
        self.paint(cluster, pen);
        pen.callouts.retain(Callout::is_optional);
        pen.callouts.extend(earlier);
    }

    fn links(&self, cluster: &Topology, splits: &[Split], pen: &mut Pen) {
        for cut in [false, true] {
            let links = cluster.links.iter().filter(|link| link.cut == cut);
            let routes: Vec<_> = links
                .filter_map(|link| self.route(link.a, link.b))
                .collect();
            let stroke = Stroke::new(Tone::Muted, (pen.unit * 0.09).max(1.0));
            let stroke = if cut {
                if splits.is_empty() {
                    stroke.dashed(Dash::Dotted)
                } else {
                    stroke.dashed(Dash::Dotted).faded(0.48)
                }
            } else {
                stroke.faded(0.3)
            };
            pen.list.segments(routes.iter().copied(), stroke);
            if cluster.links.len() <= MAX_AVOIDED_LINKS {
                pen.lines.extend(routes);
            }
        }
    }

    /// Draws a zigzag between the sides of a partition, and a short one across every other cut
    /// link. Returns the position for the *Heal* button.
    fn cuts(&self, cluster: &Topology, splits: &[Split], pen: &mut Pen) -> Option<Point> {
        let inner = self.area.inset(pen.unit * 0.5, pen.unit * 0.5);
        let mut zigzags: Vec<_> = splits
            .iter()
            .filter_map(|split| split.within(inner))
            .collect();
        for link in cluster.links.iter().filter(|link| link.cut) {
            if let Some((a, b)) = self.route(link.a, link.b)
                && partition::crossing(splits, a, b).is_none()
            {
                let middle = a.toward(b, 0.5);
                let across = a.direction_to(b).perpendicular();
                let reach = pen.unit.min(self.radius);
                zigzags.push((middle.along(across, -reach), middle.along(across, reach)));
            }
        }
        for &(from, to) in &zigzags {
            pen.zigzag(from, to);
            pen.heal_target(from, to);
        }
        let corner = Point::new(inner.right(), inner.y + pen.unit);
        let fallback = (!cluster.sides.is_empty()).then_some(corner);
        let near_the_top =
            |&(from, to): &(Point, Point)| from.along(from.direction_to(to), pen.unit);
        zigzags.first().map(near_the_top).or(fallback)
    }
}
