//! Formats times, calls, lines and messages as text for the views.

use faultline_runtime::text::shortened;
use faultline_sim::{Entry, Kind};

use super::Link;
use crate::debugger::history::History;
use crate::trace::{Change, File, Origin, Place};

const FIELD_CHARS: usize = 2_000;

/// Formats a virtual time to the millisecond, since a call often follows its cause very closely.
pub fn time(nanos: u64) -> String {
    format!("{:.3}\u{a0}s", nanos as f64 / 1e9)
}

pub fn line(place: Place) -> String {
    match place.file {
        File::Program => format!("line\u{a0}{}", place.line),
        File::Protocol => format!("protocol.py:{}", place.line),
    }
}

/// The time of a call; empty for that of a pure function.
pub fn time_of(history: &History, index: usize) -> String {
    if history.is_timeless {
        String::new()
    } else {
        time(history.moments[index].at)
    }
}

/// Describes a call's trigger: "add from c2".
pub fn trigger(history: &History, index: usize) -> String {
    let call = history.call(index);
    let Some(entry) = history.trigger(index) else {
        return match call.origin {
            _ if call.resumes.is_some() && &*call.function == "<module>" => {
                "the program goes on".to_owned()
            }
            _ if call.resumes.is_some() => format!("{} goes on", call.function),
            Origin::Load(_) => "the program loads".to_owned(),
            _ if &*call.function == "<module>" => "the program starts".to_owned(),
            _ => format!("{}({})", call.function, call.arguments),
        };
    };
    match entry.kind {
        Kind::Delivered { id, from } => {
            let copy = if id.is_copy() { "duplicate " } else { "" };
            format!("{copy}{} from {}", label(entry), history.names().of(from))
        }
        Kind::TimerFired { .. } => {
            format!(
                "timer {}",
                timer_name(entry).unwrap_or_else(|| label(entry))
            )
        }
        Kind::Commanded => format!("command {}", label(entry)),
        Kind::Started => "start".to_owned(),
        _ => "restart".to_owned(),
    }
}

/// "n3 at 4.520 s: add from c2".
pub fn heading(history: &History, index: usize) -> String {
    let trigger = trigger(history, index);
    match (history.node(index), &*time_of(history, index)) {
        (_, "") => trigger,
        ("", time) => format!("At {time}: {trigger}"),
        (node, time) => format!("{node} at {time}: {trigger}"),
    }
}

/// A link to a change: "4.100 s, line 17".
pub fn change(history: &History, Change { call, place }: Change) -> Link {
    let parts = [
        time_of(history, call),
        place.map_or_else(|| trigger(history, call), line),
    ];
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    Link::to(parts.join(", "), call, place)
}

/// The type of an entry's message, command or timer.
pub fn label(entry: &Entry) -> String {
    let payload = entry.payload.as_ref();
    payload.map_or_else(String::new, |payload| payload.label().into_owned())
}

fn details(entry: &Entry) -> Vec<(String, String)> {
    let mut details = Vec::new();
    if let Some(payload) = &entry.payload {
        payload.details(&mut |name, value| details.push((name.to_owned(), value.to_string())));
    }
    details
}

/// A message's fields: `msg_id=2, delta=4`.
pub fn fields(entry: &Entry) -> String {
    let fields = details(entry).into_iter();
    let fields = fields.map(|(name, value)| format!("{name}={}", shortened(&value, FIELD_CHARS)));
    fields.collect::<Vec<_>>().join(", ")
}

/// The name of the program's timer that fired.
pub fn timer_name(entry: &Entry) -> Option<String> {
    let is_timer = matches!(entry.kind, Kind::TimerFired { .. });
    let mut details = details(entry).into_iter();
    details.find_map(|(field, value)| (is_timer && field == "name").then_some(value))
}
