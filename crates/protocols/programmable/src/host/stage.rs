//! How messages, nodes and clients look on the stage.

use faultline_runtime::MessageStyle;
use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{Flight, NodeId};
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Pen};
use faultline_view::{Label, NodeKind, Tone, Topology};

use super::message::{Body, abridged, items, plain};
use super::settings::{Role, Settings};
use crate::caption::label_once;

pub fn tone(settings: &Settings, from: NodeId, to: NodeId, body: &Body) -> Tone {
    match settings.role(from.max(to)) {
        _ if body.kind() == "error" => Tone::Bad,
        Role::Server => Tone::Series(0),
        Role::Service(_) => Tone::Series(2),
        Role::Client(_) => Tone::Series(1),
    }
}

pub fn style(settings: &Settings, flight: &Flight<'_, Body>) -> MessageStyle {
    let body = flight.message;
    let name: String = match body.kind() {
        "list_committed_offsets" => "list".into(),
        "list_committed_offsets_ok" => "list_ok".into(),
        kind => shortened(&kind.replace("_offsets", ""), 20),
    };
    let style = if body.number("in_reply_to").is_some() || name.ends_with("_ok") {
        MessageStyle::reply(name)
    } else {
        MessageStyle::request(name)
    };
    let style = style.tone(tone(settings, flight.from, flight.to, body));
    let informative = ["msg", "to", "value"].map(|name| Some((name, body.get(name)?)));
    let detail = match informative.into_iter().flatten().next().or(body.payload()) {
        None | Some((_, Datum::Dict(_)) | ("keys", _)) => return style,
        Some(("txn", operations)) => {
            let brief = |operation| match items(Some(operation)) {
                [function, key, _] => format!("{} k{}", plain(function), plain(key)),
                _ => "?".into(),
            };
            let operations = items(Some(operations)).iter().take(4).map(brief);
            operations.collect::<Vec<_>>().join(", ")
        }
        Some((name, value)) => format!("{name}: {}", abridged(value, 3)),
    };
    style.detail(shortened(&detail, 17))
}

/// Draws a cluster with each client's name on its laptop's screen, since the room beside the laptop
/// is needed.
pub fn paint(cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
    let first = cluster
        .nodes
        .partition_point(|node| node.kind != NodeKind::Client);
    let mut topology = cluster.clone();
    let clients = &cluster.nodes[first..];
    for client in &mut topology.nodes[first..] {
        client.label = Label::default();
    }
    label_once(&mut topology);
    layout.paint(&topology, pen);
    // Either every client has room for its name, or none is named.
    let style = pen.scaled(0.0, Tone::Ink).centered();
    let widest = clients.last().map_or(0.0, |last| style.width(&last.name));
    for (client, spot) in clients.iter().zip(&layout.spots[first..]) {
        let (half_width, half_height) = spot.half;
        if half_height >= style.size * 0.7 && widest <= half_width * 1.4 {
            pen.text(
                &client.name,
                spot.center.moved(0.0, -half_height * 0.2),
                style,
            );
        }
    }
}

/// Lays out a cluster without clients, with its services on the right. `arrange` gives the
/// servers' places and radius in the room that is left.
pub fn with_services(
    cluster: &Topology,
    nodes: usize,
    area: Rect,
    pen: &Pen,
    arrange: &dyn Fn(Rect) -> (Vec<Point>, f32),
) -> ClusterLayout {
    let unit = pen.unit;
    let services = cluster.nodes.len() - nodes;
    let (servers, aside) = area.split_right(if services > 0 { unit * 5.2 } else { 0.0 });
    let (mut places, radius) = arrange(servers);
    places.extend((0..services).map(|service| aside.at(0.5, middle(service, services))));
    let mut layout = ClusterLayout::at(cluster, pen, servers, &places, radius);
    for spot in &mut layout.spots[nodes..] {
        spot.half = (unit * 2.3, unit * 0.9);
    }
    layout
}

/// The places and the radius of nodes in a grid.
pub fn grid(nodes: usize, columns: usize, area: Rect, pen: &Pen) -> (Vec<Point>, f32) {
    let rows = nodes.div_ceil(columns);
    let place = |node| {
        area.at(
            middle(node % columns, columns),
            middle(node / columns, rows),
        )
    };
    let pitch = (area.width / columns as f32).min(area.height / rows as f32);
    let radius = (pitch * 0.4).min(pen.unit * 1.3);
    ((0..nodes).map(place).collect(), radius)
}

/// The centre of part `part` out of `parts` equal parts, from 0 to 1.
fn middle(part: usize, parts: usize) -> f32 {
    (part as f32 + 0.5) / parts as f32
}
