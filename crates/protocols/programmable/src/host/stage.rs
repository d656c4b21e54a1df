//! How messages and clients look on the stage.

use faultline_runtime::MessageStyle;
use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{Flight, NodeId};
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
    let style = match body.number("in_reply_to").is_some() || name.ends_with("_ok") {
        true => MessageStyle::reply(name),
        false => MessageStyle::request(name),
    };
    let style = style.tone(tone(settings, flight.from, flight.to, body));
    let telling = ["msg", "to", "value"].map(|name| Some((name, body.get(name)?)));
    let detail = match telling.into_iter().flatten().next().or(body.payload()) {
        None | Some((_, Datum::Dict(_)) | ("keys", _)) => return style,
        Some(("txn", operations)) => {
            let brief = |one| match items(Some(one)) {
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

/// Draws a cluster with each client's name on its screen, since the room beside it is needed.
pub fn paint(cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
    let first = cluster
        .nodes
        .partition_point(|node| node.kind != NodeKind::Client);
    let (mut shown, clients) = (cluster.clone(), &cluster.nodes[first..]);
    for client in &mut shown.nodes[first..] {
        client.label = Label::default();
    }
    label_once(&mut shown);
    layout.paint(&shown, pen);
    // Either every client has room for its name, or none is named.
    let style = pen.scaled(0.0, Tone::Ink).centered();
    let widest = clients.last().map_or(0.0, |last| style.width(&last.name));
    for (client, spot) in clients.iter().zip(&layout.spots[first..]) {
        let (wide, high) = spot.half;
        if high >= style.size * 0.7 && widest <= wide * 1.4 {
            pen.text(&client.name, spot.center.moved(0.0, -high * 0.2), style);
        }
    }
}
