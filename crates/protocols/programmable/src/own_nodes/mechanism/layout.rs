//! Lays out the nodes, the clients and the table of their state.

use faultline_view::Topology;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Pen};

use super::Lab;
use super::table::Table;

pub fn arrange(
    lab: &Lab,
    cluster: &Topology,
    has_table: bool,
    pen: &Pen,
) -> (ClusterLayout, Option<Table>) {
    let bounds = pen.area;
    let unit = pen.unit;
    let is_one_row = lab.nodes <= 2 || lab.columns == Some(lab.nodes);
    let (area, table) = if !has_table {
        (bounds, None)
    } else if is_one_row {
        let (area, rect) = bounds.split_bottom((bounds.height * 0.42).min(unit * 9.0));
        (area, Some(Table::Beneath(rect)))
    } else if bounds.width < bounds.height * 1.5 {
        let height = (lab.nodes as f32 * 1.3 + 2.3) * unit;
        let (area, rect) = bounds.split_bottom(height.min(bounds.height * 0.6));
        (area, Some(Table::Rows(rect)))
    } else {
        let (area, rect) =
            bounds.split_right(bounds.width * if lab.spread.is_some() { 0.34 } else { 0.44 });
        (area, Some(Table::Rows(rect.split_left(unit * 0.6).1)))
    };
    let layout = match (lab.hub, lab.columns) {
        (Some(hub), _) => star(lab.nodes, hub.index(), cluster, area, pen),
        (_, Some(_)) if is_one_row => line(lab.nodes, cluster, area, pen),
        (_, Some(columns)) => grid(lab.nodes, columns, cluster, area, pen),
        (_, None) => ring(lab.nodes, cluster, area, pen),
    };
    (layout, table)
}

/// Nodes on an ellipse, each with its client on the outside.
fn ring(nodes: usize, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let unit = pen.unit;
    let has_clients = cluster.nodes.len() > nodes;
    let largest =
        area.height.min(area.width * 0.6) * if cluster.nodes.len() <= 2 { 0.2 } else { 0.095 };
    let radius = (largest * (6.0 / nodes as f32).min(1.0)).clamp(unit * 0.95, unit * 2.0);
    let width = area.width.min(unit * 56.0);
    let available = Rect::around(area.center(), width / 2.0, area.height / 2.0);
    let edge = radius + unit * 0.5;
    let margin = if has_clients {
        edge + width * 0.23
    } else if nodes <= 2 {
        width * 0.25
    } else {
        edge + unit * 2.0
    };
    let inner = available.inset(margin, radius + unit * 0.7);
    let inner = inner.split_bottom(unit * 0.8).0;
    let on_circle = |index: usize| {
        let turn = match nodes {
            1 => 0.25,
            // A diamond that is read from left to right.
            4 => [0.75, 0.0, 0.5, 0.25][index],
            _ => 0.75 + index as f32 / nodes as f32,
        };
        Point::default().at_turn(1.0, turn)
    };
    let circle: Vec<Point> = (0..nodes).map(on_circle).collect();
    let right = circle.iter().fold(0.5, |max, at| at.x.max(max));
    let top = circle.iter().fold(0.5, |max, at| at.y.max(max));
    let place = |at: &Point| inner.at((at.x + 1.0) / (right + 1.0), (at.y / top + 1.0) / 2.0);
    let mut places: Vec<Point> = circle.iter().map(place).collect();
    let is_left = |index: &usize| circle[*index].x + circle[*index].y * 0.01 < 0.0;
    for index in 0..cluster.nodes.len() - nodes {
        let node_position = places[index];
        let side = if is_left(&index) { -1.0 } else { 1.0 };
        places.push(match nodes {
            1 => Point::new(available.x + edge.max(width * 0.14), node_position.y),
            // Keep each client close to its node, so that a partition's straight line can pass
            // between the pairs.
            2..=6 => node_position.moved(side * (margin - edge), 0.0),
            // Space the clients evenly, because some would touch if each were level with its node.
            _ => {
                let beside = (0..nodes).filter(|other| is_left(other) == is_left(&index));
                let above = beside
                    .clone()
                    .filter(|other| places[*other].y < node_position.y);
                let down = (above.count() as f32 + 0.5) / beside.count() as f32;
                available.inset(edge, 0.0).at(0.5 + side / 2.0, down)
            }
        });
    }
    ClusterLayout::at(cluster, pen, area, &places, radius)
}

/// Nodes in a row, each beneath its client.
fn line(nodes: usize, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let unit = pen.unit;
    let row = area.split_left(Table::gutter(nodes, pen)).1;
    let pitch = row.width / nodes as f32;
    let radius = (pitch * 0.24).min(area.height * 0.15);
    let radius = radius.clamp(unit * 0.9, unit * 2.0);
    let place = |index: usize| {
        let y = if index >= nodes {
            area.y + radius
        } else if cluster.nodes.len() == nodes {
            area.center().y
        } else {
            area.bottom() - radius - unit * 1.2
        };
        Point::new(row.x + ((index % nodes) as f32 + 0.5) * pitch, y)
    };
    let places: Vec<Point> = (0..cluster.nodes.len()).map(place).collect();
    ClusterLayout::at(cluster, pen, area, &places, radius)
}

/// Nodes in rows, each with a small client to its upper left.
fn grid(nodes: usize, columns: usize, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let cell_width = area.width / columns as f32;
    let cell_height = area.height / nodes.div_ceil(columns) as f32;
    let radius = (cell_height * 0.32)
        .min(cell_width * 0.2)
        .min(pen.unit * 1.6);
    // A long line of nodes is laid out as a snake, so that its rows are linked only at their ends.
    let mut links = cluster.links.iter();
    let is_snake = links.any(|link| (link.a as usize + 1, link.b as usize) == (columns, columns));
    let shift = if cluster.nodes.len() > nodes {
        0.66
    } else {
        0.5
    };
    let place = |index: usize| {
        let row = index % nodes / columns;
        let mut column = index % nodes % columns;
        if is_snake && row % 2 == 1 {
            column = columns - 1 - column;
        }
        let corner = Point::new(
            area.x + column as f32 * cell_width,
            area.y + row as f32 * cell_height,
        );
        let node = corner.moved(cell_width * shift, cell_height * 0.62);
        if index < nodes {
            node
        } else {
            node.moved(-(cell_width * 0.46).min(radius * 4.0), -cell_height * 0.4)
        }
    };
    let places: Vec<Point> = (0..cluster.nodes.len()).map(place).collect();
    with_small_clients(
        ClusterLayout::at(cluster, pen, area, &places, radius),
        nodes,
    )
}

/// The hub in the middle, and the others around it with their small clients on the outside. The
/// hub's own client takes the place at the top.
fn star(nodes: usize, hub: usize, cluster: &Topology, area: Rect, pen: &Pen) -> ClusterLayout {
    let radius = area.width.min(area.height) / nodes as f32;
    let radius = radius.clamp(pen.unit * 0.95, pen.unit * 1.2);
    let place = |index: usize| {
        let position = (index + nodes - hub) % nodes;
        let depth = match index {
            _ if index == hub => return area.center(),
            _ if index >= nodes => 0.6,
            // Staggered, the nodes have room for their names even on a phone.
            _ if position % 2 == 1 => 2.5,
            _ => 4.3,
        };
        let at = Point::new(0.5, 0.5).at_turn(0.5, position as f32 / nodes as f32);
        area.inset(radius * depth, radius * depth).at(at.x, at.y)
    };
    let places: Vec<Point> = (0..cluster.nodes.len()).map(place).collect();
    let layout = ClusterLayout::at(cluster, pen, area, &places, radius);
    with_small_clients(layout, nodes)
}

fn with_small_clients(mut layout: ClusterLayout, nodes: usize) -> ClusterLayout {
    let radius = layout.radius;
    for spot in &mut layout.spots[nodes..] {
        spot.half = (radius * 0.55, radius * 0.42);
    }
    layout
}
