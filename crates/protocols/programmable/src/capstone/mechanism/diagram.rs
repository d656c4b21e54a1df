//! Draws the client, and each replica beside a row of its versions.

use faultline_runtime::text::{listed, shortened};
use faultline_sim::{NodeId, Span};
use faultline_view::display::{Paint, Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Diagram, Pen, Side};
use faultline_view::{Label, Tone, Topology};

use super::{KEY_PREFIX, WRITE};
use crate::caption::{Caption, label_once, seconds};

const STALE: Tone = Tone::Series(2);

pub struct Store {
    pub call: Caption,
    pub keys: Vec<Label>,
    /// The index in `keys` of the most recently used key.
    pub current: Option<usize>,
    pub replicas: [Replica; 3],
    pub monkey: String,
    /// The next victim, and the share of the countdown that is left.
    pub next_kill: Option<(NodeId, f32)>,
}

pub struct Replica {
    pub name: &'static str,
    /// For each key, its version and whether that is the highest.
    pub versions: Vec<Option<(u64, bool)>>,
    /// The replica's value for the current key, if there is a current key.
    pub value: Option<Option<Label>>,
    pub is_down: bool,
    pub back_in: Option<Span>,
}

impl Diagram for Store {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        let unit = pen.unit;
        self.call.paint(pen);
        let (area, footer) = pen.area.split_bottom(unit * 1.6);
        let is_stacked = area.width < area.height * 1.4;
        let (stage, table) = if is_stacked {
            area.split_bottom(unit * 10.2)
        } else {
            area.split_right(
                (area.width * 0.55)
                    .clamp(unit * 23.5, unit * 36.0)
                    .min(area.width * 0.66),
            )
        };
        let (head, body) = table.split_top(unit * 1.4);
        let pitch = body.height / 3.0;
        let middle = |row: usize| body.y + (row as f32 + 0.5) * pitch;
        let radius = if is_stacked {
            unit * 1.4
        } else {
            (pitch * 0.3).min(unit * 2.0).min(stage.width * 0.12)
        };
        let place = |node: usize| match (is_stacked, node) {
            (true, 0) => Point::new(stage.center().x, stage.y + radius),
            (true, _) => stage
                .at(node as f32 * 0.3 - 0.1, 1.0)
                .moved(0.0, -radius * 2.3),
            (false, 0) => Point::new(stage.x + unit * 2.3, middle(1)),
            (false, _) => Point::new(stage.right() - radius * 1.8, middle(node - 1)),
        };
        let places = [0, 1, 2, 3].map(place);
        let mut layout = ClusterLayout::at(cluster, pen, stage, &places, radius);
        for spot in &mut layout.spots[if is_stacked { 0..1 } else { 1..4 }] {
            spot.side = Side::Left;
        }
        let mut topology = cluster.clone();
        label_once(&mut topology);
        layout.paint(&topology, pen);
        if let Some((victim, left)) = self.next_kill {
            pen.timer(places[victim.index()], radius * 1.42, left, Tone::Bad);
        }

        pen.panel(table);
        pen.reserve(table);
        let inner = table.inset(unit * 0.5, 0.0);
        let has_versions = pen.shows("versions");
        let columns = self.columns(inner, pen);
        if has_versions {
            self.paint_heading(&columns, head, table, pen);
        }
        for (row, replica) in self.replicas.iter().enumerate() {
            let mut at = Point::new(inner.x, middle(row));
            at.y -= if has_versions { unit * 0.6 } else { 0.0 };
            // Skip the name if "A is down" is written on the same line.
            if has_versions || !replica.is_down {
                pen.text(replica.name, at, pen.small(Tone::Ink).bold());
            }
            if has_versions {
                replica.paint_versions(&columns, at.y, pen);
                at.y += unit * 1.35;
            }
            at.x += unit * 2.0;
            self.paint_value(replica, at, inner.right() - at.x, pen);
        }
        self.paint_footer(footer, has_versions, pen);
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = vec![self.call.full.clone()];
        for replica in &self.replicas {
            let held = self.keys.iter().zip(&replica.versions);
            let held = held.filter_map(|(key, held)| {
                let (version, is_latest) = (*held)?;
                let stale = if is_latest { "" } else { " (stale)" };
                Some(format!("{key} at version {version}{stale}"))
            });
            sentences.push(match &*listed(held, "and") {
                "" => format!("Replica {} holds no keys.", replica.name),
                held => format!("Replica {} holds {held}.", replica.name),
            });
        }
        sentences.push(self.monkey.clone());
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        &["versions"]
    }
}

/// A key's index, and its column's left edge and width.
type Column = (usize, f32, f32);

impl Store {
    /// Splits the keys into pages that fit, and returns the columns of the current key's page.
    fn columns(&self, within: Rect, pen: &Pen) -> Vec<Column> {
        let versions = self
            .replicas
            .iter()
            .flat_map(|replica| replica.versions.iter().flatten());
        let highest = versions.fold(99, |max, (version, _)| max.max(*version));
        let min_width = pen.small(Tone::Ink).bold().width(&highest.to_string()) + 6.0;
        let within = within.split_left(pen.unit * 1.9).1;
        let columns_max = ((within.width / min_width) as usize).max(1);
        let pages = self.keys.len().div_ceil(columns_max).max(1);
        let page = self.keys.len().div_ceil(pages).max(1);
        let first = self.current.unwrap_or(0) / page * page;
        let width = (within.width / page as f32).min(min_width.max(pen.unit * 5.0));
        let keys = first..self.keys.len().min(first + page);
        keys.map(|key| (key, within.x + (key - first) as f32 * width, width))
            .collect()
    }

    fn paint_heading(&self, columns: &[Column], head: Rect, table: Rect, pen: &mut Pen) {
        let y = head.center().y + 2.0;
        pen.text(
            "key",
            Point::new(head.x + pen.unit * 0.5, y),
            pen.small(Tone::Muted),
        );
        for &(key, x, width) in columns {
            let mut style = pen.small(Tone::Muted).centered();
            if self.current == Some(key) {
                style = pen.small(Tone::Ink).bold().centered();
                let band = Rect::new(x, table.y + 3.0, width, head.height - 2.0);
                pen.list.rect(band, 4.0, Some(Paint::new(WRITE, 0.2)), None);
            }
            let name = &self.keys[key];
            let name = name.strip_prefix(KEY_PREFIX).unwrap_or(name);
            let at = Point::new(x + width / 2.0, y);
            pen.text_within(&[name, &shortened(name, 1)], at, style, width);
        }
    }

    fn paint_value(&self, replica: &Replica, at: Point, width: f32, pen: &mut Pen) {
        let muted = pen.small(Tone::Muted);
        if replica.is_down {
            let down = format!("{} is down", replica.name);
            let end = pen.text(&down, at, pen.small(Tone::Bad).bold()).right();
            if let Some(left) = replica.back_in {
                let at = Point::new(end + pen.unit * 0.5, at.y);
                pen.text(&format!("back in {}", seconds(left)), at, muted);
            }
        } else if let (Some(key), Some(value)) = (self.current, &replica.value) {
            let key = shortened(&self.keys[key], 16);
            let (full, short, style) = match value {
                Some(value) => (
                    format!("{key} = {value}"),
                    shortened(value, 16),
                    pen.small(Tone::Ink),
                ),
                None => (format!("{key} is missing"), "missing".into(), muted),
            };
            pen.text_within(&[&full, &short], at, style, width);
        }
    }

    /// Draws the monkey's countdown and, if there is room beside it, the legend of the versions.
    fn paint_footer(&self, row: Rect, has_versions: bool, pen: &mut Pen) {
        let unit = pen.unit;
        let y = row.center().y + 2.0;
        let left = self.next_kill.map_or(0.0, |(_, left)| left);
        pen.timer(
            Point::new(row.x + unit * 0.55, y),
            unit * 0.45,
            left,
            Tone::Bad,
        );
        let tone = self.next_kill.map_or(Tone::Muted, |_| Tone::Bad);
        let at = Point::new(row.x + unit * 1.5, y);
        let end = pen.text(&self.monkey, at, pen.small(tone)).right();
        if !has_versions || row.right() - end < unit * 8.0 {
            return;
        }
        for (label, tone, from) in [("latest", WRITE, 7.4), ("stale", STALE, 3.6)] {
            let rect = Rect::new(
                row.right() - from * unit,
                y - unit * 0.62,
                unit * 3.5,
                unit * 1.24,
            );
            pen.entry(rect, &[label], tone, tone == WRITE);
        }
    }
}

impl Replica {
    fn paint_versions(&self, columns: &[Column], y: f32, pen: &mut Pen) {
        for &(key, x, width) in columns {
            let middle = Point::new(x + width / 2.0, y);
            let Some((version, is_latest)) = self.versions[key] else {
                let faint = Paint::new(Tone::Muted, 0.4);
                pen.list.circles([middle], 2.0, Some(faint), None);
                continue;
            };
            let rect = Rect::around(middle, width / 2.0 - 1.0, pen.unit * 0.7);
            let tone = if is_latest { WRITE } else { STALE };
            let label = format!("v{version}");
            pen.entry(rect, &[&label, &label[1..]], tone, is_latest);
        }
    }
}
