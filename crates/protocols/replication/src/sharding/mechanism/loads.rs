//! Draws each node with a bar for its number of keys, above a grey bar for its number in an earlier
//! run.

use faultline_runtime::text::{counted, grouped};
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Pen};
use faultline_view::{Tone, Topology};

use super::ring::halo;
use super::{Shards, StoreId, tone};

/// A full-length bar stands for at least this multiple of a fair share, so that most rings are
/// drawn to the same scale.
const MIN_SCALE_IN_FAIR_SHARES: f32 = 2.2;
/// The counts of an earlier run are left out if the bars would be shorter than this, in units.
const MIN_BAR_WIDTH: f32 = 3.5;
/// The most nodes for which bars are drawn. On a narrow screen the bars go inside the hash ring,
/// where no more rows fit.
pub const NODES_MAX: usize = 6;

/// Fills `area` with the bars, and names the fair share in the line beneath it.
pub fn paint(shards: &Shards, cluster: &Topology, area: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let count = shards.loads.len() as f32;
    let keys = || shards.loads.iter().map(|(_, keys)| *keys);
    let max_keys = keys().max().unwrap_or(0);
    let fair = keys().sum::<usize>() as f32 / count;
    let before = |node: StoreId| {
        let name = node.to_string();
        let mut earlier = shards.loads_before.iter();
        let (_, keys) = earlier.find(|(other, _)| **other == *name)?;
        Some(*keys as usize)
    };
    let max_keys_before = shards
        .loads
        .iter()
        .filter_map(|(node, _)| before(*node))
        .max();
    let full = (fair * MIN_SCALE_IN_FAIR_SHARES)
        .max(max_keys.max(max_keys_before.unwrap_or(1)).max(1) as f32);
    let pitch = area.height / count;
    let radius = (pitch * 0.42).min(unit * 1.3).min(area.width * 0.07);
    let style = pen.scaled((area.width / unit / 20.0).clamp(1.0, 1.3), Tone::Ink);
    let is_narrow = area.width
        < unit
            * if max_keys_before.is_some() {
                18.0
            } else {
                12.0
            };
    let label = |keys: usize| {
        if is_narrow {
            grouped(keys as u64)
        } else {
            counted(keys as u64, "key", "keys")
        }
    };
    let quiet = pen.small(Tone::Muted);
    let earlier_label = |keys: usize| format!("was {}", grouped(keys as u64));
    let bars = area.split_left(radius * 2.6).1;
    let counts_width = style.bold().width(&label(max_keys)) + unit * 0.5;
    let earlier_label_width =
        max_keys_before.map(|keys| quiet.width(&earlier_label(keys)) + unit * 0.4);
    let earlier_label_width = earlier_label_width
        .filter(|width| bars.width - counts_width - width >= unit * MIN_BAR_WIDTH);
    let counts_end = area.right() - 2.0 - earlier_label_width.unwrap_or(0.0);
    let bars = bars
        .split_right(counts_width + earlier_label_width.unwrap_or(0.0))
        .0;

    // Each row begins with a real cluster node, which can be clicked and shows its faults.
    let mut nodes = Topology::default();
    let mut centers = Vec::new();
    for (index, &(node, keys)) in shards.loads.iter().enumerate() {
        let at = Point::new(area.x + radius, area.y + (index as f32 + 0.5) * pitch);
        halo(node, at, radius, pen);
        if let Some(cluster_node) = cluster.nodes.get(node.node().0 as usize) {
            nodes.nodes.push(cluster_node.clone());
            centers.push(at);
        }
        let mut bar = Rect::new(bars.x, at.y - radius * 0.65, bars.width, radius * 1.3);
        if let Some(keys) = before(node) {
            bar = Rect::new(bars.x, at.y - radius * 0.8, bars.width, radius * 1.1);
            let top = at.y + radius * 0.45;
            let width = bars.width * keys as f32 / full;
            let thin = Rect::new(bars.x, top, width, radius * 0.35);
            let grey = Some(Paint::new(Tone::Muted, 0.55));
            pen.list.rect(thin, (width / 2.0).min(2.0), grey, None);
            if earlier_label_width.is_some() {
                pen.text(
                    &earlier_label(keys),
                    Point::new(counts_end + unit * 0.4, at.y),
                    quiet,
                );
            }
        }
        pen.bar(bar, keys as f32 / full, tone(node));
        let style = if keys == max_keys {
            style.bold()
        } else {
            style
        };
        pen.text(&label(keys), Point::new(counts_end, at.y), style.right());
    }
    ClusterLayout::at(&nodes, pen, area, &centers, radius).paint_unlabelled(&nodes, pen);

    // With weights, each node's fair share is different.
    if shards.members.iter().all(|(_, weight)| *weight == 1) {
        let [top, bottom] = [0.0, 1.0].map(|down| bars.at(fair / full, down));
        pen.line(top, bottom, Stroke::new(Tone::Ink, 1.5));
        let label = format!("Fair share: {}", grouped(fair.round() as u64));
        pen.text(
            &label,
            bottom.moved(0.0, unit * 0.8),
            pen.body(Tone::Ink).centered(),
        );
    }
}
