//! Draws the rule that places the keys (a ring, sample hashes or a table of remainders) and the
//! loads that follow from it, without any traffic.

use faultline_runtime::text::counted;
use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;
use faultline_view::{Tone, Topology};

use super::ring::{CROWDED, Ring};
use super::samples::Samples;
use super::{Shards, loads};

/// From this width, in units, the bars stand beside the rule.
const WIDE_MIN_WIDTH: f32 = 34.0;

/// Draws the rule and the loads. Returns false, having drawn nothing, if this cluster has no such
/// picture.
pub fn paint(shards: &Shards, cluster: &Topology, pen: &mut Pen) -> bool {
    let has_bars = shards.loads.len() <= loads::NODES_MAX;
    match (&shards.ring, &shards.samples, &shards.remainders) {
        (Some(ring), ..) if has_bars => with_ring(shards, ring, cluster, pen),
        (_, Some(samples), _) if has_bars => with_samples(shards, samples, cluster, pen),
        (.., Some(remainders)) => remainders.paint(pen),
        _ => return false,
    }
    true
}

fn with_ring(shards: &Shards, ring: &Ring, cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let area = pen.area;
    let [amount, qualifier] = caption(shards, ring);
    let is_wide = area.width >= WIDE_MIN_WIDTH * unit;
    let (circle, beside) = columns(area.height.min(area.width * 0.52), pen);
    let hollow = ring.paint(
        if is_wide { circle } else { area },
        shards.lookup(),
        cluster,
        pen,
    );
    let (column, size) = if is_wide {
        (beside, (beside.width / unit / 16.0).clamp(1.0, 1.7))
    } else {
        (hollow.inset(hollow.width * 0.11, hollow.height * 0.14), 1.0)
    };
    let (title, bars) = column.split_top(unit * size * 1.8);
    let style = pen.scaled(size, Tone::Ink);
    let offset = style.bold().width(&amount) + style.size * 0.35;
    let spare = title.width - offset - style.width(&qualifier);
    let start = title
        .at(0.0, 0.5)
        .moved(if is_wide { 0.0 } else { spare / 2.0 }, 0.0);
    pen.text(&amount, start, style.bold());
    pen.text(&qualifier, start.moved(offset, 0.0), style);
    loads::paint(shards, cluster, bars.split_bottom(unit * 1.6).0, pen);
}

/// The ring's distinguishing feature, in two labels that a lesson can highlight separately.
fn caption(shards: &Shards, ring: &Ring) -> [String; 2] {
    let points = |weight: u8| {
        counted(
            u64::from(shards.virtual_nodes) * u64::from(weight),
            "point",
            "points",
        )
    };
    let heaviest = shards.members.iter().max_by_key(|(_, weight)| *weight);
    match (ring.crowd(), heaviest) {
        (Some(_), _) => ["Keys pile up".to_owned(), CROWDED.to_owned()],
        (_, Some(&(node, weight))) if weight > 1 => [points(weight), format!("for node {node}")],
        _ => [points(1), "per node".to_owned()],
    }
}

fn with_samples(shards: &Shards, samples: &Samples, cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let area = pen.area;
    let (table, bars) = if area.width >= WIDE_MIN_WIDTH * unit {
        let (table, bars) = columns((area.width * 0.44).min(unit * 20.0), pen);
        (Rect::new(table.x, bars.y, table.width, bars.height), bars)
    } else {
        let (table, rest) = area.split_top(area.height * 0.48);
        (table, rest.split_top(unit * 0.7).1.inset(unit * 0.4, 0.0))
    };
    pen.panel(table);
    samples.paint(table.inset(unit * 0.6, unit * 0.2), pen);
    loads::paint(shards, cluster, bars.split_bottom(unit * 1.6).0, pen);
}

/// A column of this width and the bars' column on its right, centred together.
fn columns(width: f32, pen: &Pen) -> (Rect, Rect) {
    let unit = pen.unit;
    let area = pen.area;
    let gap = area.width * 0.045;
    let margin = (area.width - width - gap - unit * 29.0).max(0.0) / 2.0;
    let (left, rest) = area.inset(margin, 0.0).split_left(width);
    let spare = (area.height - unit * 19.0).max(0.0);
    (left, rest.split_left(gap).1.inset(0.0, spare / 2.0))
}
