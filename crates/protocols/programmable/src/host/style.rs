//! How messages look on a stage that has services.

use faultline_runtime::MessageStyle;
use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{Flight, NodeId};
use faultline_view::Tone;

use super::message::{Body, abridged, items, plain};
use super::settings::{Role, Settings};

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
    let name = match body.kind() {
        "list_committed_offsets" => "list".into(),
        "list_committed_offsets_ok" => "list_ok".into(),
        kind => shortened(&kind.replace("_offsets", ""), 16),
    };
    let style = match body.get("in_reply_to") {
        Some(_) => MessageStyle::reply(name),
        None => MessageStyle::request(name),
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
