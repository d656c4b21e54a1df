//! Modulo hashing as a worked example: small hashes, their remainders and their nodes.

use faultline_runtime::text::{listed, pluralise};
use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect};
use faultline_view::mechanism::{Badge, Pen};

use super::ring::marker;
use super::{Locator, StoreId, tone};

/// After this many hashes, the pattern for three and four nodes repeats.
const EXAMPLE_HASHES: usize = 12;

pub struct Remainders {
    /// The members before the last change, if there was one, and then the present ones.
    clusters: Vec<Vec<StoreId>>,
}

impl Remainders {
    /// The table for this change. None unless the whole repeating pattern fits, because a part of
    /// it would show the wrong share of moves.
    pub fn new(locator: &Locator) -> Option<Self> {
        let [before, after, _] = locator.placements();
        let mut clusters = vec![before.members.clone(), after.members.clone()];
        clusters.dedup();
        let pattern_fits = clusters
            .iter()
            .all(|members| EXAMPLE_HASHES.is_multiple_of(members.len()));
        pattern_fits.then_some(Self { clusters })
    }

    fn has_changed(&self) -> bool {
        self.clusters.len() > 1
    }

    fn moves(&self, hash: usize) -> bool {
        matches!(&self.clusters[..], [old, new] if owner(old, hash) != owner(new, hash))
    }

    /// How many of the example hashes change node, e.g. "9 of these 12".
    fn moving(&self) -> String {
        let count = (0..EXAMPLE_HASHES).filter(|hash| self.moves(*hash)).count();
        format!("{count} of these {EXAMPLE_HASHES}")
    }

    pub fn describe(&self) -> Vec<String> {
        let row = |members: &Vec<StoreId>| {
            let owners = listed((0..EXAMPLE_HASHES).map(|hash| owner(members, hash)), "and");
            let nodes = pluralise(members.len(), "node");
            let last = EXAMPLE_HASHES - 1;
            format!("With {nodes}, the hashes 0 to {last} go to {owners}.")
        };
        let moving = self
            .has_changed()
            .then(|| format!("{} change node.", self.moving()));
        self.clusters.iter().map(row).chain(moving).collect()
    }

    pub fn paint(&self, pen: &mut Pen) {
        let unit = pen.unit;
        let is_narrow = pen.area.width < 44.0 * pen.unit;
        let rows = self.rows();
        let height = (pen.area.height / rows.len() as f32).min(unit * 5.2);
        let half = (pen.area.width / 2.0 - 2.0).min(unit * 33.0);
        let table = Rect::around(pen.area.center(), half, height * rows.len() as f32 / 2.0);
        // On a phone each row's title stands above it, and elsewhere on its left.
        let cells = table
            .split_left(if is_narrow { 0.0 } else { table.width * 0.23 })
            .1;
        let drop = if is_narrow { unit * 0.7 } else { 0.0 };
        let pitch = cells.width / EXAMPLE_HASHES as f32;
        let radius = (pitch * 0.42).min(height * 0.3);
        let x = |hash: usize| cells.x + (hash as f32 + 0.5) * pitch;
        for hash in 0..EXAMPLE_HASHES {
            if pen.is_marked(&format!("hash {hash}")) {
                let column = Rect::new(x(hash) - pitch / 2.0, table.y, pitch, table.height);
                let glow = Paint::new(Tone::Mark, 0.35);
                let edge = pen.outline(Tone::Mark);
                pen.list.rect(column, unit * 0.5, Some(glow), Some(edge));
            }
        }
        let strong = pen
            .scaled((table.width / unit / 52.0).max(1.0), Tone::Ink)
            .bold();
        let number = pen.scaled((radius / unit).max(1.15), Tone::Ink).centered();
        for (index, (title, row)) in rows.into_iter().enumerate() {
            let y = table.y + (index as f32 + 0.5) * height + drop;
            let lift = if is_narrow { radius + unit } else { 0.0 };
            let title = pen.text(&title, Point::new(table.x, y - lift), strong);
            if let Row::Moves = row {
                pen.text(
                    "move",
                    Point::new(title.right() + unit * 0.35, y - lift),
                    strong,
                );
            }
            for hash in 0..EXAMPLE_HASHES {
                let at = Point::new(x(hash), y);
                match row {
                    Row::Hashes => _ = pen.text(&hash.to_string(), at, number.bold()),
                    Row::Remainders(count) => _ = pen.text(&(hash % count).to_string(), at, number),
                    Row::Owners(members) => {
                        let node = owner(members, hash);
                        marker(node, at, radius, tone(node), pen);
                    }
                    Row::Moves => paint_move_status(self.moves(hash), at, pitch, pen),
                }
            }
        }
    }

    fn rows(&self) -> Vec<(String, Row<'_>)> {
        let mut rows = vec![("The key's hash".to_owned(), Row::Hashes)];
        if let [members] = &self.clusters[..] {
            let count = members.len();
            rows.push((format!("Remainder (mod {count})"), Row::Remainders(count)));
            rows.push(("Node".to_owned(), Row::Owners(members)));
            return rows;
        }
        for (when, members) in ["Before", "Now"].into_iter().zip(&self.clusters) {
            rows.push((
                format!("{when} (mod {})", members.len()),
                Row::Owners(members),
            ));
        }
        rows.push((self.moving(), Row::Moves));
        rows
    }
}

#[derive(Clone, Copy)]
enum Row<'a> {
    Hashes,
    Remainders(usize),
    Owners(&'a [StoreId]),
    Moves,
}

fn owner(members: &[StoreId], hash: usize) -> StoreId {
    members[hash % members.len()]
}

/// Says whether a hash changes node: in a word if that fits the column, or else with a sign.
fn paint_move_status(moves: bool, at: Point, width: f32, pen: &mut Pen) {
    let (word, badge, tone) = if moves {
        ("moves", Badge::Cross, Tone::Bad)
    } else {
        ("stays", Badge::Check, Tone::Muted)
    };
    let style = pen.body(tone).bold().centered();
    if style.width("moves") < width * 0.9 {
        pen.text(word, at, style);
    } else {
        pen.badge(at, width * 0.3, badge, tone);
    }
}
