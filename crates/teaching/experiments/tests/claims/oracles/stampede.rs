//! The responses that the cache's clients get, and how long they wait.

use faultline_sim::Span;

use super::Facts;
use super::requests::Open;
use crate::trace::{Trace, field};

pub fn add(trace: &Trace, facts: &mut Facts) {
    let mut open = Open::default();
    let mut sources: Vec<String> = Vec::new();
    let (mut slowest, mut is_down) = (Span::ZERO, false);
    for entry in trace.at_node("clients") {
        match entry.kind {
            "sent" => _ = open.0.insert(field(entry, "number"), entry),
            "delivered" if let Some(sent) = open.0.remove(&field(entry, "number")) => {
                sources.push(field(entry, "from"));
                slowest = slowest.max(entry.at.since(sent.at));
            }
            "crashed" => is_down = true,
            "restarted" => (open, slowest, is_down) = Default::default(),
            _ => {}
        }
    }
    let from = |name: &str| sources.iter().filter(|source| *source == name).count();
    facts.add("answered", sources.len());
    facts.add("unanswered", facts.count("requests") - sources.len());
    facts.add("clients_down", is_down);
    facts.add("hits", from("cache"));
    facts.add("stale_served", from("stale cache"));
    facts.add("total_ms", open.waits(trace.end).fold(slowest, Span::max));
}
