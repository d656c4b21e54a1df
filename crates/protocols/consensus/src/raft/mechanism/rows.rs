//! Draws the cluster and the logs as one picture, for goals about logs: each node is at the start
//! of the row that shows its own log.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{Callout, ClusterLayout, Pen, Side};
use faultline_view::{NodeKind, NodeStatus, Tone, Topology, TopologyNode};

use super::logs::{CAPTION_HEIGHT, Columns, MIN_ENTRY_WIDTH, paint_legend};
use crate::raft::logs::Logs;

/// The minimum height of a row, in units.
const MIN_ROW_HEIGHT: f32 = 3.1;
/// The height of the legend, and of the line of terms, in units.
const NOTE_HEIGHT: f32 = 1.8;

/// Whether this drawing can be used: it needs enough room, and three or five servers.
pub(super) fn fit(cluster: &Topology, logs: &Logs, pen: &Pen) -> bool {
    let is_crowded = pen.is_narrow() && cluster.nodes.len() > 5;
    !is_crowded && matches!(logs.rows.len(), 3 | 5) && pen.area.height >= min_height(logs, pen.unit)
}

fn min_height(logs: &Logs, unit: f32) -> f32 {
    (CAPTION_HEIGHT + NOTE_HEIGHT + MIN_ROW_HEIGHT * logs.rows.len() as f32) * unit
}

/// Each server's horizontal position as a fraction of the cluster's width, chosen so that no link
/// passes behind a node.
fn x_fractions(servers: usize, has_client: bool) -> &'static [f32] {
    match (servers, has_client) {
        (3, false) => &[1.0, 0.0, 1.0],
        (3, true) => &[0.5, 1.0, 0.5],
        (_, false) => &[0.7, 0.0, 1.0, 0.0, 0.7],
        (_, true) => &[0.8, 0.3, 1.0, 0.3, 0.8],
    }
}

pub(super) fn paint(cluster: &Topology, logs: &Logs, pen: &mut Pen) {
    let unit = pen.unit;
    let count = logs.rows.len();
    let width = (pen.area.width * 0.5).max(4.0 * MIN_ENTRY_WIDTH * unit + 1.0) + 4.0;
    if !pen.is_narrow() && pen.area.height >= min_height(logs, unit) + 3.0 * NOTE_HEIGHT * unit {
        pen.legend(cluster);
        let (heading, rest) = pen.area.split_top(NOTE_HEIGHT * unit);
        paint_legend(heading.split_right(width).1, pen);
        pen.area = rest;
    }
    let (header, rest) = pen.area.split_top(CAPTION_HEIGHT * unit);
    let body = rest.split_bottom(NOTE_HEIGHT * unit).0;
    let (network, table) = body.split_right(width);
    let columns = Columns::new(logs, table.inset(2.0, 0.0), unit);
    columns.indexes(Point::new(table.x - 2.4 * unit, header.center().y), pen);
    columns.terms(logs, body.bottom() + 1.0, pen);
    pen.reserve(table);

    let pitch = body.height / count as f32;
    let radius = (pitch * 0.33).min(unit * if pen.is_narrow() { 1.25 } else { 1.9 });
    let inner = network.inset(radius * 1.25 + 0.5 * unit, 0.0);
    let client = cluster
        .nodes
        .first()
        .filter(|node| node.kind == NodeKind::Client);
    let mut positions = Vec::from_iter(client.map(|_| inner.at(0.0, 0.5)));
    let servers = cluster.nodes[positions.len()..]
        .iter()
        .zip(x_fractions(count, client.is_some()));
    let height = (pitch - 3.0).min(5.2 * unit);
    // Keep the rows in node order instead of grouping them by side, because here the links already
    // show a partition.
    let mut rows: Vec<_> = logs.rows.iter().collect();
    rows.sort_by_key(|row| row.node);
    for (index, ((node, x_fraction), row)) in servers.zip(rows).enumerate() {
        let at = inner.at(*x_fraction, (index as f32 + 0.5) / count as f32);
        let left = at.x - radius * 1.25 - 0.3 * unit;
        let band = Rect::new(left, at.y - height / 2.0, body.right() - left, height);
        pen.panel(band);
        let (line, cells) = band.split_top(height * 0.42);
        paint_status_line(node, Point::new(table.x + 4.0, line.center().y + 1.0), pen);
        columns.entries(row, cells.y, cells.height - 1.0, pen);
        positions.push(at);
    }
    let layout = ClusterLayout::at(cluster, pen, network, &positions, radius);
    layout.paint_unlabelled(cluster, pen);
    if let Some(client) = client {
        let label = Callout::new(Rect::around(positions[0], radius, radius), Side::Below)
            .line(client.label.clone(), pen.body(Tone::Ink).bold())
            .line(client.caption.clone(), pen.small(Tone::Muted));
        pen.callout(label);
    }
}

/// A server's role, term and vote, on one line.
fn paint_status_line(node: &TopologyNode, mut at: Point, pen: &mut Pen) {
    let (role, role_tone, term_tone) = match node.status {
        NodeStatus::Up => (&*node.role, Tone::Ink, node.tone),
        NodeStatus::Down => ("Crashed", Tone::Bad, Tone::Muted),
        NodeStatus::Paused => ("Paused", Tone::Muted, Tone::Muted),
    };
    for (text, style) in [
        (role, pen.small(role_tone).bold()),
        (&*node.state, pen.small(term_tone)),
    ] {
        at.x = pen.text(text, at, style).right() + 0.5 * pen.unit;
    }
    let available_width = pen.area.right() - at.x;
    pen.text_within(
        &[&node.caption, ""],
        at,
        pen.small(Tone::Muted),
        available_width,
    );
}
