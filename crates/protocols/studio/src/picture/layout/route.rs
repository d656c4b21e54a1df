//! Computes the curves of the connections, and the positions of their insert buttons.

use faultline_view::display::{Bounds, Point, Rect};

use super::place::Places;
use super::plan::Plan;
use super::tiers::Tiers;

/// How many straight pieces make a curve.
const CURVE_SEGMENTS: u8 = 20;
/// The length of an arrowhead, in units.
const ARROWHEAD_UNITS: f32 = 0.62;

/// The path that a connection takes from one part to another.
#[derive(Clone, Debug)]
pub struct Route {
    pub points: Vec<Point>,
    /// The tip of the arrowhead, whose base is the last of those points.
    pub tip: Point,
    /// The bounding box of the points, which lets most searches skip them.
    bounds: Rect,
    vertical: bool,
    pub plus: Point,
    /// The position of `plus`, the insert button, as a fraction of the path's length.
    pub plus_share: f32,
}

impl Route {
    fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        self.points.windows(2).map(|pair| (pair[0], pair[1]))
    }

    pub fn length(&self) -> f32 {
        self.segments().map(|(from, to)| from.distance(to)).sum()
    }

    /// The point and the heading at a fraction of the path's length.
    pub fn at(&self, share: f32) -> (Point, Point) {
        let mut remaining = self.length() * share.clamp(0.0, 0.9999);
        for (from, to) in self.segments() {
            if remaining < from.distance(to) {
                let heading = from.direction_to(to);
                return (from.along(heading, remaining), heading);
            }
            remaining -= from.distance(to);
        }
        (self.points[0], Point::new(1.0, 0.0))
    }

    /// Like `at`, for the route including its arrowhead.
    pub fn towards_tip(&self, share: f32) -> (Point, Point) {
        let length = self.length();
        let base = self.points[self.points.len() - 1];
        let travelled = share * (length + base.distance(self.tip));
        let heading = base.direction_to(self.tip);
        if travelled < length {
            self.at(travelled / length)
        } else {
            (base.along(heading, travelled - length), heading)
        }
    }

    pub fn distance(&self, at: Point) -> f32 {
        let distances = self
            .segments()
            .map(|(from, to)| Bounds::Line { from, to }.distance(at));
        distances.fold(f32::MAX, f32::min)
    }

    pub fn crosses(&self, rect: Rect) -> bool {
        if !self.bounds.overlaps(&rect) {
            return false;
        }
        // A route never turns back, so only a few of its pieces are level with the rectangle.
        let along = |at: Point| if self.vertical { at.y } else { at.x };
        let first = self.points[1..].partition_point(|at| along(*at) < along(rect.at(0.0, 0.0)));
        self.points[first..]
            .windows(2)
            .take_while(|ends| along(ends[0]) <= along(rect.at(1.0, 1.0)))
            .any(|ends| rect.is_crossed_by((ends[0], ends[1])))
    }
}

pub(super) fn all(tiers: &Tiers, plan: &Plan, places: &Places) -> Vec<Route> {
    let route = |path: &Vec<usize>| {
        let points = corners(path, tiers, plan, places);
        let base = points[points.len() - 1];
        let points: Vec<_> = points.iter().map(|at| plan.oriented(at.x, at.y)).collect();
        Route {
            vertical: plan.vertical,
            bounds: bounds(&points),
            points,
            tip: plan.oriented(base.x + ARROWHEAD_UNITS * plan.sizes.unit, base.y),
            plus: Point::default(),
            plus_share: 0.5,
        }
    };
    let mut routes: Vec<Route> = tiers.paths.iter().map(route).collect();
    // Place the buttons of short connections first, because they have the fewest possible places.
    let mut order: Vec<usize> = (0..routes.len()).collect();
    order.sort_by_cached_key(|index| routes[*index].length() as u64);
    let mut taken = Vec::new();
    for index in order {
        place_plus(&mut routes[index], &taken, places, plan.sizes.plus_radius());
        taken.push(routes[index].plus);
    }
    routes
}

fn bounds(points: &[Point]) -> Rect {
    let (mut low, mut high) = (points[0], points[0]);
    for at in points {
        low = Point::new(low.x.min(at.x), low.y.min(at.y));
        high = Point::new(high.x.max(at.x), high.y.max(at.y));
    }
    Rect::new(low.x, low.y, high.x - low.x, high.y - low.y).inset(-1.0, -1.0)
}

/// A connection's corners, with x along the flow and y across it.
fn corners(path: &[usize], tiers: &Tiers, plan: &Plan, places: &Places) -> Vec<Point> {
    let body = |part: usize| {
        let rect = places.cards[part].body();
        let corner = plan.oriented(rect.x, rect.y);
        let size = plan.oriented(rect.width, rect.height);
        Rect::new(corner.x, corner.y, size.x, size.y)
    };
    // Connections that share a side of a card spread out along it, in the order of their far ends.
    let port = |part: usize, towards: usize, sharing: usize| {
        let half = body(part).height / 2.0;
        let offset = places.across[towards] - places.across[part];
        let shift = if sharing > 1 {
            0.8 * half * offset / (offset.abs() + 2.0 * half)
        } else {
            0.0
        };
        places.across[part] + shift
    };
    let (from, to) = (path[0], path[path.len() - 1]);
    let mut lines: Vec<f32> = path.iter().map(|node| places.across[*node]).collect();
    lines[0] = port(from, path[1], tiers.children[from].len());
    lines[path.len() - 1] = port(to, path[path.len() - 2], tiers.parents[to].len());

    let source = body(from);
    let first = tiers.tier[from];
    let offset = lines[1] - places.across[from];
    let exits_sideways = tiers.may_exit_sideways(from, path[1])
        && f32::from(tiers.side(path[1])) * offset > source.height / 2.0 + 2.0 * plan.sizes.unit;
    // If several connections leave by the same side of a card, the one that goes furthest sideways
    // starts nearest the card's beginning, so that they do not cross.
    let siblings = tiers.children[from].iter();
    let outer =
        siblings.filter(|other| (places.across[**other] - places.across[path[1]]) * offset > 0.0);
    let turn = 0.9 - 0.8 / (2 + outer.count()) as f32;
    let stack = if plan.vertical {
        places.cards[to].overhang()
    } else {
        0.0
    };
    let base = body(to).x - stack - ARROWHEAD_UNITS * plan.sizes.unit;
    // Clients are drawn as a laptop, whose screen is narrower than its base, so start the line at
    // the edge of the screen.
    let exit = if places.cards[from].is_centred() {
        0.89
    } else {
        1.0
    };
    let mut points = vec![if exits_sideways {
        source.at(turn, if offset < 0.0 { 0.0 } else { 1.0 })
    } else {
        Point::new(source.at(exit, 0.0).x, lines[0])
    }];
    for (step, pair) in lines.windows(2).enumerate() {
        let start = Point::new(places.along[first + step].1, pair[0]);
        let end = Point::new(places.along[first + step + 1].0.min(base), pair[1]);
        if step == 0 && exits_sideways {
            let start = points[0];
            let corner = Point::new(points[0].x, end.y);
            points.extend(bezier([
                start,
                start.toward(corner, 0.8),
                end.toward(corner, 0.8),
                end,
            ]));
        } else if (end.y - start.y).abs() > 0.1 {
            let half = (end.x - start.x) / 2.0;
            points.extend(bezier([
                start,
                start.moved(half, 0.0),
                end.moved(-half, 0.0),
                end,
            ]));
        }
    }
    points.push(Point::new(base, lines[path.len() - 1]));
    points.dedup_by(|a, b| a.distance(*b) < 0.01);
    points
}

/// A cubic Bézier curve, by de Casteljau's construction.
fn bezier([a, b, c, d]: [Point; 4]) -> impl Iterator<Item = Point> {
    (0..=CURVE_SEGMENTS).map(move |step| {
        let t = f32::from(step) / f32::from(CURVE_SEGMENTS);
        let middle = b.toward(c, t);
        a.toward(b, t)
            .toward(middle, t)
            .toward(middle.toward(c.toward(d, t), t), t)
    })
}

/// Puts the button as near to the middle as keeps it clear of the cards and the other buttons.
fn place_plus(route: &mut Route, taken: &[Point], places: &Places, radius: f32) {
    let mut best = f32::MIN;
    for step in 1..46_u8 {
        let share = 0.5 + f32::from(step / 2) * if step % 2 == 0 { 0.02 } else { -0.02 };
        let at = route.at(share).0;
        let cards = places.cards.iter().map(|card| {
            let Rect {
                x,
                y,
                width,
                height,
            } = card.rect;
            let stack = card.overhang();
            Bounds::Rect(Rect::new(x, y - stack, width + stack, height + stack)).distance(at)
                - radius
        });
        // Touching a card is worse than being rather close to another button.
        let buttons = taken
            .iter()
            .map(|other| (other.distance(at) - 2.8 * radius) / 4.0);
        let clearance = cards.chain(buttons).fold(0.0, f32::min);
        if clearance > best {
            best = clearance;
            route.plus = at;
            route.plus_share = share;
        }
        if clearance >= 0.0 {
            break;
        }
    }
}
