//! A protocol's latest events: its own sentences, or else what its nodes send and record.

use faultline_runtime::Scene;
use faultline_runtime::panels::newest;
use faultline_sim::{NodeId, Time};

use super::process::Line;
use super::{Hosted, plain};
use crate::sentences::{logged, quoted, sent};

/// A node's name in a sentence: "Node A" and "Node P1", but just "Alice" and "DB". If there are
/// several classes, the last word of the node's class replaces "Node": "Client A", or "Server T"
/// for a `TimeServer`.
pub fn title(run: &Scene<Hosted>, node: NodeId) -> String {
    let name = run.name(node);
    let is_word = name.bytes().filter(u8::is_ascii_alphabetic).count() > 1;
    let class = &run.config().class(node).name;
    let kind = match class.rfind(|letter: char| letter.is_ascii_uppercase()) {
        Some(at) if run.config().protocol.classes.len() > 1 && at + 1 < class.len() => &class[at..],
        _ => "Node",
    };
    if is_word && name.starts_with(|initial: char| initial.is_ascii_uppercase()) {
        name.to_string()
    } else {
        format!("{kind} {name}")
    }
}

pub fn latest(run: &Scene<Hosted>, count: usize) -> Vec<(Time, String)> {
    let observer = &run.system.observer;
    let mut events = observer.journal.latest(count);
    events.extend(logged(run, &run.system.lines, count));
    if !observer.has_narration {
        let messages = run.log().rev().filter_map(|(at, from, line)| match line {
            Line::Sent(to, packet) => Some(((*at, *from, packet.body.kind()), *to)),
            _ => None,
        });
        events.extend(sent(run, messages, count));
        events.extend(run.narrate_log(count, |node, line| {
            let (verb, object) = match line {
                Line::Commanded(body) => ("gets the command", body.kind().replace('_', "-")),
                Line::Recorded(event) => ("records", plain(event.first()?)),
                _ => return None,
            };
            Some(format!("{} {verb} {}.", run.title(node), quoted(&object)))
        }));
    }
    newest(events, count)
}
