//! The positions of a cluster's nodes.

use crate::display::{Point, Rect};
use crate::mechanism::callout::Side;
use crate::mechanism::pen::Pen;
use crate::panel::{NodeKind, Topology, TopologyNode};

/// Up to this many nodes are placed on a ring; more fill an ellipse.
const MAX_RING_NODES: usize = 16;
/// The largest radius of a node, as a multiple of the font size.
const MAX_RADIUS: f32 = 2.0;
/// The golden angle in turns. As with a sunflower's seeds, it spreads any number of points evenly.
const GOLDEN_TURN: f32 = 0.381_966;

/// The position and size of one node.
#[derive(Clone, Copy, Debug)]
pub struct Spot {
    /// Its centre.
    pub center: Point,
    /// Half its width and half its height.
    pub half: (f32, f32),
    /// The preferred side for its label.
    pub side: Side,
    /// The rectangle in which its queue is drawn, if it has one.
    pub tray: Option<Rect>,
    round: bool,
}

impl Spot {
    /// The rectangle around the node.
    #[must_use]
    pub fn rect(&self) -> Rect {
        Rect::around(self.center, self.half.0, self.half.1)
    }

    /// Makes the node fill a rectangle, for a [`NodeKind::Box`] whose contents a diagram draws.
    pub fn fill(&mut self, rect: Rect) {
        self.center = rect.center();
        self.half = (rect.width / 2.0, rect.height / 2.0);
    }

    /// Where a link towards a point leaves the node: at the open end of its queue, if that faces
    /// the point.
    fn port(&self, toward: Point) -> Point {
        if let Some(tray) = self.tray.filter(|tray| toward.x < tray.x) {
            return Point::new(tray.x, tray.center().y);
        }
        let heading = self.center.direction_to(toward);
        let reach = if self.round {
            self.half.0
        } else {
            (self.half.0 / heading.x.abs()).min(self.half.1 / heading.y.abs())
        };
        self.center.along(heading, reach)
    }
}

/// The positions of all nodes, in the order of [`Topology::nodes`].
#[derive(Clone, Debug)]
pub struct ClusterLayout {
    /// One for each node.
    pub spots: Vec<Spot>,
    /// The radius of a server.
    pub radius: f32,
    /// The rectangle that a partition is drawn across.
    pub area: Rect,
}

impl ClusterLayout {
    /// Puts nodes at their [`place`](TopologyNode::place), or else on a ring. The margins do not
    /// depend on the labels, so that nodes do not move when their state changes.
    #[must_use]
    pub fn new(cluster: &Topology, pen: &Pen, area: Rect) -> Self {
        let nodes = &cluster.nodes;
        let unit = pen.unit;
        let is_placed = nodes.iter().any(|node| node.place.is_some());
        let largest = (MAX_RADIUS * unit).min(area.height.min(area.width) * 0.105);
        let is_crowd = nodes.len() > MAX_RING_NODES;
        let beside = !is_placed && area.width > 30.0 * unit;
        let rim = largest * 1.3 + 2.0;
        let (across, above, below) = match (is_crowd, is_placed, beside) {
            (true, false, _) => (unit * 1.3, unit * 1.3, unit * 1.3),
            (_, true, _) => (unit * 3.2, rim, rim + unit * 2.3),
            (_, _, true) => (rim + unit * 6.5, rim, rim),
            _ => (unit * 3.2, rim + unit * 1.2, rim + unit * 2.3),
        };
        let across = across.max(rim).min(area.width * 0.3);
        let squeeze = (area.height * 0.6 / (above + below)).min(1.0);
        let inner = Rect::new(
            area.x + across,
            area.y + above * squeeze,
            area.width - 2.0 * across,
            area.height - (above + below) * squeeze,
        );
        let place = |(index, node): (usize, &TopologyNode)| match node.place {
            Some((x, y)) => inner.at(x.clamp(0.0, 1.0), y.clamp(0.0, 1.0)),
            None if is_crowd => in_sunflower(inner, index, nodes.len()),
            None => on_ring(inner, index, nodes.len()),
        };
        let places: Vec<Point> = nodes.iter().enumerate().map(place).collect();
        let spacing = if is_crowd && !is_placed {
            (inner.width * inner.height * 0.6 / nodes.len() as f32).sqrt()
        } else {
            min_distance(&places)
        };
        let radius = largest.min(spacing * 0.36).max(1.2);
        let mut layout = Self::at(cluster, pen, area, &places, radius);
        if !is_placed {
            for spot in &mut layout.spots {
                spot.side = outward(spot.center, inner.center(), beside);
            }
        }
        layout
    }

    /// Puts nodes at given points, with their labels below them.
    #[must_use]
    pub fn at(cluster: &Topology, pen: &Pen, area: Rect, places: &[Point], radius: f32) -> Self {
        let spot = |(node, center): (&TopologyNode, &Point)| {
            let half = match node.kind {
                NodeKind::Server => (radius, radius),
                NodeKind::Client => (radius, radius * 0.75),
                NodeKind::Storage => (radius * 0.9, radius),
                NodeKind::Box => (radius * 1.25, radius),
            };
            let right = center.x - half.0 - pen.unit * 0.45;
            let length = (area.width * 0.2).min(pen.unit * 8.0).min(right - area.x);
            let height = (radius * 1.3).min(pen.unit * 1.35);
            let tray = Rect::new(right - length, center.y - height / 2.0, length, height);
            Spot {
                center: *center,
                half,
                side: Side::Below,
                tray: node.queue.map(|_| tray),
                round: node.kind == NodeKind::Server,
            }
        };
        Self {
            spots: cluster.nodes.iter().zip(places).map(spot).collect(),
            radius,
            area,
        }
    }

    /// The ends of the link from one node to another; `None` if they touch or one is unknown.
    #[must_use]
    pub fn route(&self, from: u32, to: u32) -> Option<(Point, Point)> {
        let (from, to) = (self.spots.get(from as usize)?, self.spots.get(to as usize)?);
        if from.center.distance(to.center) < 2.0 * self.radius {
            return None;
        }
        let end = to.port(from.center);
        let start = from.port(end);
        Some((start, to.port(start)))
    }

    /// Whether the nodes are too small for names, and drawn as dots.
    pub(super) fn is_crowd(&self, pen: &Pen) -> bool {
        self.radius < pen.unit * 0.62
    }
}

fn on_ring(within: Rect, index: usize, count: usize) -> Point {
    if count == 1 {
        return within.center();
    }
    // With an even count, rotate by half a step, so that the polygon has a flat top and two nodes
    // are side by side.
    let step = 1.0 / count as f32;
    let first = if count % 2 == 1 { 0.0 } else { -step / 2.0 };
    let on_circle = Point::default().at_turn(1.0, first + index as f32 * step);
    // Scale so that the nodes' polygon, rather than the circle through it, fills the height.
    let low = libm::cosf(core::f32::consts::PI * step).max(0.01);
    let high = if count % 2 == 1 { 1.0 } else { low };
    let down = match count {
        2 => 0.5,
        _ => (on_circle.y + high) / (high + low),
    };
    let width = match count {
        2 => within.width,
        _ => within.width.min(within.height * 1.9),
    };
    let x = within.center().x + on_circle.x * width / 2.0;
    Point::new(x, within.y + down * within.height)
}

fn in_sunflower(within: Rect, index: usize, count: usize) -> Point {
    let distance = ((index as f32 + 0.5) / count as f32).sqrt() / 2.0;
    let offset = Point::default().at_turn(distance, (index as f32 * GOLDEN_TURN) % 1.0);
    within.at(0.5 + offset.x, 0.5 + offset.y)
}

fn outward(place: Point, middle: Point, beside: bool) -> Side {
    if beside {
        if place.x < middle.x - 1.0 {
            Side::Left
        } else {
            Side::Right
        }
    } else if place.y < middle.y - 1.0 {
        Side::Above
    } else {
        Side::Below
    }
}

/// The minimum distance between two points. Each is compared only with the next 64, to bound the
/// cost.
fn min_distance(places: &[Point]) -> f32 {
    let mut minimum = f32::MAX;
    for (index, place) in places.iter().enumerate() {
        for other in places.iter().skip(index + 1).take(64) {
            minimum = minimum.min(place.distance(*other));
        }
    }
    minimum
}
