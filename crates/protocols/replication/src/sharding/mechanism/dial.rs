//! The simplest picture of a ring: a few nodes that sit on it, the client in the middle, and one key.

use faultline_runtime::Scene;
use faultline_runtime::text::listed;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{Callout, ClusterLayout, Pen, Side};
use faultline_view::{Label, Tone, Topology};

use super::super::hashing::Hash;
use super::lookup::{DRAG_HINTS, FIELD_HEIGHT, FIELD_WIDTH, Lookup, key_dot, key_field, name};
use super::ring::{Ring, glow, halo, origin};
use super::{Hasher, KeySet, OWNERS, Sharding, StoreId, Strategy, followed, tone};

/// The most nodes that a dial shows. SHA-256 puts a fifth node so close to the first that they
/// would cover each other.
const NODES_MAX: usize = 4;
/// Neighbours are drawn at least this many turns apart, to leave room for a key between them.
const MIN_GAP_TURNS: f32 = 0.072;
/// The key is drawn on a circle inside the ring. If that circle's radius is at least this many
/// units, the key's label has room to name its owner too.
const OWNER_LABEL_MIN_RADIUS: f32 = 8.4;

pub struct Dial {
    /// Each storage node's place in turns. One that has left is kept until its keys are gone.
    nodes: Vec<(StoreId, f32)>,
    /// The key that was located or looked up, and its place.
    key: Option<(String, f32)>,
}

impl Dial {
    /// The dial for a run. None unless the run has a SHA-256 ring of few nodes, with one point
    /// each.
    pub fn new(run: &Scene<Sharding>, held: &[KeySet]) -> Option<Self> {
        let keys = run.config();
        let nodes = run.system.nodes();
        let count = run.node_count() as usize - 1;
        let fits = keys.strategy == Some(Strategy::Ring)
            && matches!(keys.hasher, Hasher::Sha256)
            && nodes.placer.points().len() == nodes.members.len()
            && count <= NODES_MAX;
        let position = |node: StoreId| {
            let point = Hash::of(&format!("{}-0", node.long_name()));
            (node, point.turn() as f32)
        };
        let key = run
            .system
            .located
            .as_ref()
            .or(followed(run).map(|lookup| &lookup.key));
        let is_present = |node: &StoreId| nodes.has(*node) || held[node.index()].count_ones(..) > 0;
        let present = StoreId::all().take(count).filter(is_present);
        fits.then(|| Self {
            nodes: present.map(position).collect(),
            key: key.map(|key| (name(key), keys.hash(key).turn() as f32)),
        })
    }

    pub fn describe(&self, moved: Option<&Lookup>) -> String {
        let nodes = self
            .nodes
            .iter()
            .map(|(node, turn)| (format!("node {node}"), *turn));
        let moved = moved.and_then(Lookup::place);
        let moved = moved.map(|(name, turn)| (name.to_owned(), turn as f32));
        let positions = nodes.chain(self.key.clone()).chain(moved);
        let positions =
            positions.map(|(name, turn)| format!("{name} is at {:.0} degrees", turn * 360.0));
        format!("Clockwise from hash 0, {}.", listed(positions, "and"))
    }

    /// Draws the dial. `lookup` is the run's own lookup, and `moved` is that of the key that the
    /// reader has picked instead.
    pub fn paint(
        &self,
        ring: &Ring,
        lookup: &Lookup,
        moved: Option<&Lookup>,
        cluster: &Topology,
        pen: &mut Pen,
    ) {
        let unit = pen.unit;
        let shows_owners = pen.shows(OWNERS);
        let area = pen.area.split_bottom(unit * 0.9).0;
        let center = area.center();
        let orbit = (area.width - unit * 2.0).min(area.height) / 2.0 - unit * 1.9;
        // On a phone, node B's count needs the room on the right.
        let spare = area.width / 2.0 - orbit;
        let shift = (unit * 4.9 - spare).min(spare - unit).max(0.0);
        let center = center.moved(if shows_owners { -shift } else { 0.0 }, 0.0);
        let [inner, outer, rim] = [-0.3, 0.3, 0.7].map(|offset| orbit + offset * unit);
        if shows_owners {
            ring.paint_arcs(center, [inner, outer, rim], pen);
            ring.paint_dots(center, inner, pen);
        } else {
            let band = Stroke::new(Tone::Muted, outer - inner).faded(0.25);
            pen.list.circles([center], orbit, None, Some(band));
        }
        origin(center, outer, rim, pen);
        // Keeps labels off the band.
        for step in 0..64u8 {
            let at = center.at_turn(orbit, f32::from(step) / 64.0);
            pen.reserve(Rect::around(at, unit * 0.2, unit * 0.2));
        }
        let radius = (orbit * 0.125).min(unit * 1.6);
        let radii = [orbit - radius - unit * 0.7, outer];
        match moved {
            Some(moved) => self.paint_moved_key(moved, center, radii, pen),
            None => self.paint_key(lookup, center, radii, pen),
        }
        if pen.is_interactive() && (self.key.is_some() || moved.is_some()) {
            paint_corners(moved.map(Lookup::owner), orbit, pen);
        }

        let mut unlabelled = self.present_part(cluster);
        for node in &mut unlabelled.nodes {
            node.caption = Label::default();
            if !shows_owners {
                node.state = Label::default();
            }
        }
        let mut positions = vec![center];
        for &(node, turn) in &self.nodes {
            let at = center.at_turn(orbit, self.drawn_turn(node, turn));
            match moved {
                Some(moved) if moved.owner() == node => glow(at, radius, pen),
                Some(_) => {}
                None => halo(node, at, radius, pen),
            }
            positions.push(at);
        }
        let mut layout = ClusterLayout::at(&unlabelled, pen, area, &positions, radius);
        layout.spots[0].side = Side::Above;
        for (spot, (_, turn)) in layout.spots[1..].iter_mut().zip(&self.nodes) {
            spot.side = outwards(*turn);
        }
        layout.paint(&unlabelled, pen);
    }

    /// The cluster without the nodes that are gone.
    fn present_part(&self, cluster: &Topology) -> Topology {
        let stores = self.nodes.iter().map(|(node, _)| node.index() + 1);
        let kept: Vec<usize> = std::iter::once(0).chain(stores).collect();
        let renumber = |ends: [&mut u32; 2]| {
            ends.into_iter().all(|end| {
                let place = kept.iter().position(|old| *old == *end as usize);
                place.inspect(|place| *end = *place as u32).is_some()
            })
        };
        let mut part = cluster.clone();
        part.nodes = kept.iter().map(|old| cluster.nodes[*old].clone()).collect();
        part.sides = Vec::from_iter(
            kept.iter()
                .filter_map(|old| cluster.sides.get(*old))
                .copied(),
        );
        (part.links).retain_mut(|link| renumber([&mut link.a, &mut link.b]));
        (part.messages).retain_mut(|message| renumber([&mut message.from, &mut message.to]));
        (part.losses).retain_mut(|loss| renumber([&mut loss.from, &mut loss.to]));
        part
    }

    /// A node's true position in turns, unless it is gone.
    fn turn(&self, node: StoreId) -> Option<f32> {
        let found = self.nodes.iter().find(|(other, _)| *other == node);
        found.map(|(_, turn)| *turn)
    }

    /// The position at which a node is drawn, in turns. Close neighbours are nudged apart, but
    /// their circles still cover their true positions.
    fn drawn_turn(&self, node: StoreId, turn: f32) -> f32 {
        let others = self.nodes.iter().filter(|(other, _)| *other != node);
        let pushes = others.map(|(_, other)| {
            let apart = turn - other;
            ((MIN_GAP_TURNS - apart.abs()).max(0.0) / 2.0).copysign(apart)
        });
        turn + pushes.sum::<f32>()
    }

    /// Draws the run's key on the ring and, once the client asks for it, an arrow clockwise to its
    /// owner.
    fn paint_key(&self, lookup: &Lookup, center: Point, radii: [f32; 2], pen: &mut Pen) {
        let Some((name, turn)) = &self.key else {
            return;
        };
        let label = self.pin(*turn, lookup.request(), center, radii, pen);
        pen.callout(label.line(name.clone(), pen.body(Tone::Ink).bold()));
    }

    /// Draws the key that the reader picked, with its owner. The run's own key stays as an outline,
    /// because the lesson's text is about that one.
    fn paint_moved_key(&self, moved: &Lookup, center: Point, radii: [f32; 2], pen: &mut Pen) {
        let Some((name, turn)) = moved.place() else {
            return;
        };
        let run_key_label = self.key.as_ref().filter(|(run_key, _)| run_key != name);
        let run_key_label = run_key_label.map(|(run_key, turn)| {
            let [at, end] = radii.map(|radius| center.at_turn(radius, *turn));
            let paper = Some(Tone::Paper.into());
            let line = pen.outline(Tone::Muted);
            pen.line(at, end, line);
            pen.list.circles([at], pen.unit * 0.3, paper, Some(line));
            label_beside(at, *turn, pen).line(run_key.clone(), pen.small(Tone::Muted))
        });
        let owner = moved.owner();
        let label = self.pin(turn as f32, Some((1.0, owner)), center, radii, pen);
        let mut label = label.line(name.to_owned(), pen.body(Tone::Ink).bold());
        if radii[0] >= pen.unit * OWNER_LABEL_MIN_RADIUS {
            label = label.line(format!("on node {owner}"), pen.small(tone(owner)).bold());
        }
        pen.callout(label);
        if let Some(label) = run_key_label {
            pen.callout(label.optional(true));
        }
    }

    /// Draws the key as a yellow dot on the circle of radius `track`. `walk` gives the key's owner,
    /// and the fraction of the clockwise arrow towards it to draw. Returns an empty label for the
    /// key.
    fn pin(
        &self,
        turn: f32,
        walk: Option<(f32, StoreId)>,
        center: Point,
        [track, outer]: [f32; 2],
        pen: &mut Pen,
    ) -> Callout {
        let at = center.at_turn(track, turn);
        let line = pen.outline(Tone::Ink);
        pen.line(at, center.at_turn(outer, turn), line);
        if let Some((progress, owner)) = walk
            && let Some(position) = self.turn(owner)
        {
            // A node that was nudged away from a neighbour may be drawn just before a key that it
            // owns.
            let nudge = self.drawn_turn(owner, position) - position;
            let walk_turns = ((position - turn).rem_euclid(1.0) + nudge) * progress;
            if walk_turns > 0.0 {
                let steps = (walk_turns * 40.0).ceil() as u8;
                let corner = |step| {
                    center.at_turn(
                        track,
                        turn + walk_turns * f32::from(step) / f32::from(steps),
                    )
                };
                pen.arrow(&(0..=steps).map(corner).collect::<Vec<_>>(), line);
            }
        }
        key_dot(at, pen);
        pen.ring_key(at, center);
        label_beside(at, turn, pen)
    }
}

/// A label without text yet, on the inner side of a key.
fn label_beside(at: Point, turn: f32, pen: &mut Pen) -> Callout {
    let around = Rect::around(at, pen.unit * 0.6, pen.unit * 0.6);
    pen.reserve(around);
    Callout::new(around, outwards(turn + 0.5))
}

/// Draws the lower corners beside the ring. One has the hint to drag the key or, once it has been
/// moved, its owner. The other has the field for typing a key.
fn paint_corners(owner: Option<StoreId>, orbit: f32, pen: &mut Pen) {
    let unit = pen.unit;
    let margin = (pen.area.width / 2.0 - orbit - unit * 10.0).max(0.0);
    let row = pen.area.inset(margin, 0.0);
    let row = row.split_bottom(unit * FIELD_HEIGHT).1;
    let (label_text, style) = match owner {
        Some(node) => (format!("Owner: node {node}"), pen.body(tone(node)).bold()),
        None => (DRAG_HINTS[1].to_owned(), pen.small(Tone::Ink)),
    };
    pen.text(&label_text, row.at(0.0, 0.5), style);
    key_field(row.split_right(unit * FIELD_WIDTH).1, pen);
}

/// The side of a place on the ring that faces away from the middle.
fn outwards(turn: f32) -> Side {
    [Side::Above, Side::Right, Side::Below, Side::Left][(turn * 4.0).round() as usize % 4]
}
