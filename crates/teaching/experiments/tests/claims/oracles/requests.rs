//! Follows clients' requests through a trace, for the systems that serve requests.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::str::FromStr;

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use crate::trace::Trace;

/// A request that has waited longer than this is unanswered, and not just in flight.
const PATIENCE: Span = Span::from_secs(5);

/// The node at which an entry happened; empty for a fault of the network.
pub fn node(entry: &LogEntry) -> &str {
    entry.node.as_deref().unwrap_or_default()
}

pub fn field<T: FromStr<Err: Debug>>(entry: &LogEntry, name: &str) -> Option<T> {
    let (_, value) = entry.fields.iter().find(|(field, _)| **field == *name)?;
    Some(value.parse().unwrap())
}

pub fn cause<'a>(trace: &'a Trace, entry: &LogEntry) -> Option<&'a LogEntry> {
    trace.entries.get(entry.cause? as usize - 1)
}

/// What a node did at once in response to an entry.
pub fn effects<'a>(trace: &'a Trace, entry: &'a LogEntry) -> impl Iterator<Item = &'a LogEntry> {
    let later = trace.entries[entry.id as usize..].iter();
    let at_once = later.take_while(|later| later.at == entry.at);
    at_once.filter(|later| later.cause == Some(entry.id))
}

/// The nearest-rank percentile; zero if there are no samples.
pub fn percentile(latencies: impl Iterator<Item = Span>, share: f64) -> Span {
    let mut sorted: Vec<Span> = latencies.collect();
    sorted.sort();
    let rank = (share * sorted.len() as f64).ceil() as usize;
    sorted.get(rank.max(1) - 1).copied().unwrap_or_default()
}

/// One client's open requests: the entries that sent them, by number.
#[derive(Default)]
pub struct Open<'a>(pub BTreeMap<u32, &'a LogEntry>);

impl<'a> Open<'a> {
    /// Removes the requests that have waited for a whole timeout.
    pub fn expire(&mut self, now: Time, timeout: Span) -> Vec<(u32, &'a LogEntry)> {
        self.0
            .extract_if(.., |_, sent| sent.at + timeout <= now)
            .collect()
    }

    pub fn waits(&self, end: Time) -> impl Iterator<Item = Span> {
        self.0.values().map(move |sent| end.since(sent.at))
    }

    pub fn in_flight(&self, end: Time) -> usize {
        self.waits(end).filter(|wait| *wait <= PATIENCE).count()
    }
}

pub fn add_waiting(facts: &mut Facts, waits: &[Span], slowest: Span) {
    facts.add("waiting", waits.len());
    facts.add(
        "longest_wait_ms",
        waits.iter().copied().max().unwrap_or_default(),
    );
    facts.add("slowest_ms", slowest);
}
