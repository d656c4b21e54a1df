//! Finds a node size, and a side for each node's plate (its labels and rows), so that nothing
//! collides.
//!
//! The protocol gives the nodes' relative places, which are stretched as far as the room allows.
//! Each candidate layout has a cost, and plates are moved one at a time as long as the cost falls.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{Pen, Side};
use faultline_view::{Tone, Topology};

use super::actor::{Actor, Inside};
use super::backdrop::Region;
use super::plate;
use crate::hosted::mechanism::{items, side};

/// Candidate sizes: a node's radius in units of the font size, whether its plate is compact
/// (smaller type and no caption), and the cost of choosing it.
const SIZES: [(f32, bool, f32); 8] = [
    (2.4, false, 0.0),
    (1.95, false, 1.0),
    (1.55, false, 3.0),
    (1.2, false, 7.0),
    (1.55, true, 10.0),
    (1.2, true, 13.0),
    (0.95, true, 18.0),
    (0.75, true, 28.0),
];
/// Layout costs: for a collision, for a link through a plate, and for a plate on a different side
/// from the one that the protocol asks for or that its neighbours use.
const COLLISION_COST: f32 = 40.0;
const CROSSING_COST: f32 = 5.0;
const WRONG_SIDE_COST: f32 = 9.0;
const IRREGULARITY_COST: f32 = 1.2;
/// Lengths in units: a link that is long enough to follow a message along, and the greatest width
/// and height over which the nodes spread.
const PREFERRED_LINK_LENGTH: f32 = 7.0;
const SPREAD_MAX: (f32, f32) = (38.0, 20.0);
/// The room for a node's timer and badge, around a region's nodes, and for its name, in units.
const NODE_MARGIN: f32 = 0.45;
const REGION_MARGINS: (f32, f32) = (0.3, 1.15);
/// The room for the ring that is drawn around a node during a goal, in units.
const RING_MARGIN: f32 = 0.68;
/// The cost of a value that has to stand outside its node.
const VALUE_OUTSIDE_COST: f32 = 5.0;
/// The preferred gap between nodes, in units.
const PREFERRED_GAP: f32 = 2.2;
/// A row of at least this many nodes leaves no room for plates between them.
pub const LONG_ROW: usize = 4;

/// The rectangles that a node's parts occupy.
#[derive(Clone, Copy)]
pub struct Seat {
    pub body: Rect,
    pub inside: Inside,
    pub tray: Option<Rect>,
    pub plate: Rect,
    pub side: Side,
    /// The rectangle around the node's body and its queue.
    solid: Rect,
    /// The margin that is kept free around `solid`.
    rim: f32,
}

#[derive(Default)]
pub struct Plan {
    pub radius: f32,
    pub is_terse: bool,
    pub seats: Vec<Seat>,
    pub regions: Vec<Rect>,
    cost: f32,
}

fn union(a: Rect, b: Rect) -> Rect {
    let (x, y) = (a.x.min(b.x), a.y.min(b.y));
    Rect::new(
        x,
        y,
        a.right().max(b.right()) - x,
        a.bottom().max(b.bottom()) - y,
    )
}

/// How far two rectangles reach into each other; negative if they are apart.
fn overlap_depth(a: Rect, b: Rect) -> f32 {
    let across = a.right().min(b.right()) - a.x.max(b.x);
    across.min(a.bottom().min(b.bottom()) - a.y.max(b.y))
}

impl Seat {
    /// A node around the origin, whose plate has yet to be placed.
    fn new(actor: &Actor, radius: f32, is_terse: bool, pen: &Pen) -> Self {
        let (body, inside) = actor.body(radius, pen);
        let unit = pen.unit;
        let mut solid = body;
        let mut tray = None;
        if let Some(queue) = &actor.largest.queue {
            let (minimum, preferred) = items::bare_widths(queue, pen);
            let text_width = pen.small(Tone::Ink).bold().width(queue.words());
            let share = if is_terse {
                0.0
            } else {
                (radius / unit - 0.95).clamp(0.0, 1.0)
            };
            let length = (minimum + (preferred - minimum) * share).max(text_width);
            let height = unit * items::TRAY;
            let rect = Rect::new(
                body.x - unit * NODE_MARGIN - length,
                -height / 2.0,
                length,
                height,
            );
            let height = height + if text_width > 0.0 { unit * 1.2 } else { 0.0 };
            solid = union(body, Rect { height, ..rect });
            tray = Some(rect);
        }
        let (width, height) = plate::size(actor, inside, is_terse, pen);
        let plate = Rect::new(0.0, 0.0, width, height);
        Self {
            body,
            inside,
            tray,
            plate,
            side: Side::Below,
            solid,
            rim: unit * if is_terse { NODE_MARGIN } else { RING_MARGIN },
        }
    }

    fn put_plate(&mut self, side: Side) {
        let Rect { width, height, .. } = self.plate;
        let around = self.solid.inset(-self.rim * 1.3, -self.rim);
        // Beside a queue, a wide plate uses the room over or under it.
        let left = match self.tray {
            Some(_) => (around.right() - width).min(-width / 2.0),
            None => -width / 2.0,
        };
        (self.plate.x, self.plate.y) = match side {
            _ if height == 0.0 => (0.0, 0.0),
            Side::Left => (around.x - width, -height / 2.0),
            Side::Right => (around.right(), -height / 2.0),
            Side::Above => (left, around.y - height),
            Side::Below => (left, around.bottom()),
        };
        self.side = side;
    }

    fn footprint(&self) -> Rect {
        union(self.solid.inset(-self.rim, -self.rim), self.plate)
    }

    /// The point at which a link from another node ends, and the length of the link that this node
    /// hides.
    fn port(&self, other: &Self) -> (Point, f32) {
        match self.tray.filter(|tray| other.body.center().x < tray.x) {
            Some(tray) => (tray.at(0.0, 0.5), 0.0),
            None => (self.body.center(), self.body.height / 2.0),
        }
    }
}

/// Scales relative positions to fill one axis. Each item is its position, followed by the offsets
/// of its two edges. Returns the coordinate of position 0, and the distance to position 1.
fn stretch(extents: &[[f32; 3]], available: f32, max_spread: f32) -> (f32, f32) {
    let mut span = available * 4.0;
    for [place, begins, _] in extents {
        for [other, _, ends] in extents.iter().filter(|other| other[0] > place + 0.01) {
            span = span.min((available + begins - ends).clamp(0.0, max_spread) / (other - place));
        }
    }
    let mut first = f32::MAX;
    let mut last = f32::MIN;
    for [place, begins, ends] in extents {
        first = first.min(place * span + begins);
        last = last.max(place * span + ends);
    }
    ((available - first - last) / 2.0, span)
}

struct Search<'a, 'p> {
    actors: &'a [Actor],
    cluster: &'a Topology,
    regions: &'a [Region],
    area: Rect,
    pen: &'a Pen<'p>,
}

impl Search<'_, '_> {
    /// The room that a region takes around some of its contents.
    fn framed(&self, region: &Region, contents: Rect) -> Rect {
        let unit = self.pen.unit;
        let name = self.pen.small(Tone::Ink).bold().width(&region.name) + unit;
        let rect = contents.inset(
            ((contents.width - name) / 2.0).min(-unit * REGION_MARGINS.0),
            -unit * REGION_MARGINS.0 / 2.0,
        );
        Rect::new(
            rect.x,
            rect.y - unit * REGION_MARGINS.1,
            rect.width,
            rect.height + unit * REGION_MARGINS.1,
        )
    }

    /// Moves each node's rectangles from the origin to its position, and works out the cost of the
    /// resulting plan.
    fn place(&self, seats: &[Seat]) -> Plan {
        let area = self.area;
        let unit = self.pen.unit;
        let mut across = Vec::new();
        let mut down = Vec::new();
        for (index, (seat, actor)) in seats.iter().zip(self.actors).enumerate() {
            let mut rect = seat.footprint();
            if self
                .regions
                .iter()
                .any(|region| region.members.contains(&index))
            {
                rect = rect.inset(-unit * REGION_MARGINS.0, -unit * REGION_MARGINS.0 / 2.0);
                rect = union(
                    rect,
                    Rect {
                        y: rect.y - unit * REGION_MARGINS.1,
                        ..rect
                    },
                );
            }
            across.push([actor.place.x, rect.x, rect.right()]);
            down.push([actor.place.y, rect.y, rect.bottom()]);
        }
        let (left, width) = stretch(&across, area.width, unit * SPREAD_MAX.0);
        let (top, height) = stretch(&down, area.height, unit * SPREAD_MAX.1);
        let field = Rect::new(area.x + left, area.y + top, width, height);
        let mut plan = Plan {
            seats: seats.to_vec(),
            ..Plan::default()
        };
        for (seat, actor) in plan.seats.iter_mut().zip(self.actors) {
            let centre = field.at(actor.place.x, actor.place.y);
            for rect in [&mut seat.body, &mut seat.solid, &mut seat.plate]
                .into_iter()
                .chain(&mut seat.tray)
            {
                rect.x += centre.x;
                rect.y += centre.y;
            }
        }
        for region in self.regions {
            let members = region.members.iter().map(|at| plan.seats[*at].footprint());
            plan.regions.push(
                self.framed(region, members.reduce(union).unwrap_or(area))
                    .kept_within(area),
            );
        }
        plan.cost = self.collisions(&plan) + self.links(&plan.seats);
        plan
    }

    fn collisions(&self, plan: &Plan) -> f32 {
        let unit = self.pen.unit;
        let price = |depth: f32| {
            if depth > 0.1 {
                COLLISION_COST * (1.0 + depth / unit)
            } else {
                0.0
            }
        };
        let parts = |seat: &Seat| {
            [
                seat.solid.inset(-unit * 0.15, -unit * 0.1),
                seat.plate.inset(-unit * 0.2, 0.0),
            ]
        };
        let mut cost =
            VALUE_OUTSIDE_COST * f32::from(plan.seats.iter().any(|seat| !seat.inside.value));
        let mut crowding = 0.0_f32;
        for (index, seat) in plan.seats.iter().enumerate() {
            let bounds = union(self.area, seat.footprint());
            let own_parts = parts(seat);
            cost += price(bounds.width - self.area.width + bounds.height - self.area.height);
            for other in &plan.seats[..index] {
                crowding =
                    crowding.max(PREFERRED_GAP + overlap_depth(seat.body, other.body) / unit);
                for part in parts(other) {
                    cost += price(overlap_depth(own_parts[0], part))
                        + price(overlap_depth(own_parts[1], part));
                }
            }
            for (region, rect) in self.regions.iter().zip(&plan.regions) {
                if !region.members.contains(&index) {
                    cost += (price(overlap_depth(own_parts[0], *rect))
                        + price(overlap_depth(own_parts[1], *rect)))
                        / 4.0;
                }
            }
        }
        for (index, rect) in plan.regions.iter().enumerate() {
            for other in &plan.regions[..index] {
                cost += price(overlap_depth(*rect, *other) + 2.0) / 3.0;
            }
        }
        cost + 1.5 * crowding * crowding
    }

    /// The cost of links that are short, or that pass through plates.
    fn links(&self, seats: &[Seat]) -> f32 {
        let mut crossings = 0.0_f32;
        let mut shortest = PREFERRED_LINK_LENGTH;
        for link in &self.cluster.links {
            let (Some(a), Some(b)) = (seats.get(link.a as usize), seats.get(link.b as usize))
            else {
                continue;
            };
            let (from, near) = a.port(b);
            let (to, far) = b.port(a);
            shortest = shortest.min((from.distance(to) - near - far) / self.pen.unit);
            for seat in seats.iter().filter(|seat| seat.plate.height > 0.0) {
                crossings += f32::from(seat.plate.is_crossed_by((from, to)));
            }
        }
        CROSSING_COST * 2.0 * crossings.sqrt()
            + (PREFERRED_LINK_LENGTH - shortest) * (PREFERRED_LINK_LENGTH - shortest) * 0.45
    }

    /// Chooses the plates' sides by local search, starting from those that `rule` gives, and
    /// returns the cheapest plan found.
    fn descend(&self, seats: &mut [Seat], rule: fn(Point) -> Side) -> Plan {
        let usual = |actor: &Actor| match (actor.card.side, rule(actor.place)) {
            (Some(side), _) => (side, WRONG_SIDE_COST),
            (None, Side::Left) if actor.largest.queue.is_some() => {
                (over_or_under(actor.place), IRREGULARITY_COST)
            }
            (None, side) => (side, IRREGULARITY_COST),
        };
        for (seat, actor) in seats.iter_mut().zip(self.actors) {
            seat.put_plate(usual(actor).0);
        }
        let mut best = self.place(seats);
        let mut side_penalty = 0.0;
        for (index, (first, price)) in self.actors.iter().map(usual).enumerate() {
            for side in [Side::Below, Side::Above, Side::Right, Side::Left] {
                if side != first
                    && seats[index].plate.height > 0.0
                    && best.cost > side_penalty + price
                {
                    seats[index].put_plate(side);
                    let mut plan = self.place(seats);
                    plan.cost += side_penalty + price;
                    if plan.cost < best.cost {
                        best = plan;
                    }
                }
            }
            seats[index].put_plate(best.seats[index].side);
            side_penalty += price * f32::from(seats[index].side != first);
        }
        best
    }
}

fn over_or_under(place: Point) -> Side {
    if place.y < 0.4 {
        Side::Above
    } else {
        Side::Below
    }
}

/// A rule that puts plates to the left or right. It suits nodes in columns, on a stage that is too
/// low for plates above or below them.
fn beside(place: Point) -> Side {
    if place.x < 0.45 {
        Side::Left
    } else {
        Side::Right
    }
}

pub fn best(
    actors: &[Actor],
    cluster: &Topology,
    regions: &[Region],
    area: Rect,
    pen: &Pen,
) -> Plan {
    let search = Search {
        actors,
        cluster,
        regions,
        area,
        pen,
    };
    let rules: [fn(Point) -> Side; 3] = if levels(actors) == 1 || longest_row(actors) >= LONG_ROW {
        [over_or_under, side, beside]
    } else {
        [side, over_or_under, beside]
    };
    let mut best: Option<Plan> = None;
    for (radius, is_terse, price) in SIZES {
        let beats_best =
            |cost: f32, best: &Option<Plan>| best.as_ref().is_none_or(|best| cost < best.cost);
        if !beats_best(price, &best) {
            break;
        }
        let radius = radius * pen.unit;
        let mut seats: Vec<_> = actors
            .iter()
            .map(|actor| Seat::new(actor, radius, is_terse, pen))
            .collect();
        for (rank, rule) in rules.into_iter().enumerate() {
            let price = price + rank as f32 * IRREGULARITY_COST;
            if beats_best(price, &best) {
                let plan = search.descend(&mut seats, rule);
                let cost = plan.cost + price;
                if beats_best(cost, &best) {
                    best = Some(Plan {
                        radius,
                        is_terse,
                        cost,
                        ..plan
                    });
                }
            }
        }
    }
    let mut plan = best.unwrap_or_default();
    level_regions(&mut plan);
    plan
}

/// Gives regions that stand side by side one height, wherever that covers nothing else.
fn level_regions(plan: &mut Plan) {
    let Some(Rect { y, height, .. }) = plan.regions.iter().copied().reduce(union) else {
        return;
    };
    for index in 0..plan.regions.len() {
        let region = plan.regions[index];
        let taller = Rect {
            y,
            height,
            ..region
        };
        let nodes = plan.seats.iter().map(Seat::footprint);
        let mut extents = nodes.chain(plan.regions.iter().copied());
        if extents
            .all(|extent| region.inset(-1.0, -1.0).contains(&extent) || !taller.overlaps(&extent))
        {
            plan.regions[index] = taller;
        }
    }
}

fn are_level(a: &Actor, b: &Actor) -> bool {
    (a.place.y - b.place.y).abs() < 0.12
}

/// In how many rows the nodes stand.
fn levels(actors: &[Actor]) -> usize {
    let is_first = |at: &usize| {
        !actors[..*at]
            .iter()
            .any(|other| are_level(other, &actors[*at]))
    };
    (0..actors.len()).filter(is_first).count()
}

/// The most nodes that stand in one row.
pub fn longest_row(actors: &[Actor]) -> usize {
    let row = |actor| {
        actors
            .iter()
            .filter(|other| are_level(actor, other))
            .count()
    };
    actors.iter().map(row).max().unwrap_or(0)
}

/// The height that the nodes should keep when they share the stage with a board.
pub fn comfortable_height(actors: &[Actor], pen: &Pen) -> f32 {
    let rows = |actor: &Actor| {
        actor
            .largest
            .rows
            .iter()
            .map(|row| items::height(&row.items, pen))
            .sum()
    };
    let nodes = match levels(actors) {
        0 | 1 => 7.0,
        2 => 11.0,
        3 => 12.5,
        _ => 15.0,
    };
    nodes * pen.unit + actors.iter().map(rows).fold(0.0, f32::max)
}
