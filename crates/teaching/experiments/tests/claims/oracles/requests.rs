//! Follows clients' requests through a trace, for the systems that serve requests.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;

/// A request that has waited longer than this is unanswered, and not just in flight.
const PATIENCE: Span = Span::from_secs(5);

/// The precision of the systems' histograms.
pub const PERCENTILE_TOLERANCE: f64 = 0.02;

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
