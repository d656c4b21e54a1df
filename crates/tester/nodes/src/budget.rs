//! Limits on traffic, which stop a message storm and bound a test's memory.

use std::collections::BTreeMap;

use faultline_runtime::text::grouped;
use faultline_sim::Time;

use crate::journal::Journal;
use crate::{Mistake, MistakeKind};

pub const MESSAGES_MAX: usize = 1_500_000;
const BYTES_MAX: usize = 192 << 20;
/// The most JSON values that clients and services may receive in all. They keep each message
/// parsed, which takes ten times as much memory as its text.
const VALUES_MAX: usize = 12_000_000;

/// How many messages each node may send each other node, per client request and per second. This is
/// far more than flooding every request and sending frequent heartbeats would take.
const MESSAGES_PER_REQUEST: f64 = 10.0;
const MESSAGES_PER_SECOND: f64 = 100.0;

/// Counts the messages that cause work or go unanswered, and decides when they are a storm.
pub struct Budget {
    pairs: f64,
    allowance: f64,
    spent: u64,
    values: usize,
}

impl Budget {
    pub fn new(servers: usize, is_deterministic: bool) -> Self {
        Self {
            pairs: (servers * servers) as f64,
            // A deterministic (WASI) node gets less, because the interpreter takes much longer per
            // message.
            allowance: if is_deterministic { 5_000.0 } else { 30_000.0 },
            spent: 0,
            values: 0,
        }
    }

    /// Counts a message from a node that reached a node or a client. Retries that a partition
    /// drops, and calls to a service, are not counted.
    pub const fn spend(&mut self) {
        self.spent += 1;
    }

    /// Counts the values in a message to a client or service, roughly.
    pub fn count_values(&mut self, body: &str) {
        self.values += body.bytes().filter(|byte| b",[{".contains(byte)).count();
    }

    pub fn check(&self, journal: &Journal, requests: u64, now: Time) -> Result<(), Mistake> {
        let seconds = now.as_secs_f64();
        let earned =
            self.pairs * (MESSAGES_PER_REQUEST * requests as f64 + MESSAGES_PER_SECOND * seconds);
        if self.spent as f64 > self.allowance + earned {
            let cause = format!(
                "The nodes are in a message storm: they sent {} messages in {seconds:.1} s{}.",
                grouped(self.spent),
                commonest_type_clause(journal)
            );
            let advice = "Forward a value only the first time that you see it, never reply to a \
                          reply, and wait before retrying.";
            return Err(Mistake::new(MistakeKind::Storm, cause, advice));
        }
        let limit = match (journal.messages.len(), journal.bytes) {
            (MESSAGES_MAX.., _) => grouped(MESSAGES_MAX as u64),
            (_, BYTES_MAX..) => format!("{} MiB of", BYTES_MAX >> 20),
            _ if self.values > VALUES_MAX => format!("{} values in", grouped(VALUES_MAX as u64)),
            _ => return Ok(()),
        };
        let cause = format!(
            "The test reached its limit of {limit} messages{}.",
            commonest_type_clause(journal)
        );
        let advice = "Look for a message storm, or lower the rate or the time limit.";
        Err(Mistake::new(MistakeKind::Limit, cause, advice))
    }
}

/// A clause that names the commonest type among the latest messages.
fn commonest_type_clause(journal: &Journal) -> String {
    let mut counts = BTreeMap::<String, usize>::new();
    for message in journal.messages.iter().rev().take(500) {
        let kind = message.kind();
        *counts
            .entry(kind.trim_end_matches("_ok").into())
            .or_default() += 1;
    }
    match counts.into_iter().max_by_key(|(_, count)| *count) {
        Some((kind, _)) if !kind.is_empty() => format!(", mostly about {kind:?}"),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_ends_once_clients_hold_too_many_values() {
        let mut budget = Budget::new(1, true);
        let journal = Journal::default();
        let list = format!("[{}0]", "0,".repeat(999));
        for _ in 0..12_000 {
            budget.count_values(&list);
        }
        assert!(budget.check(&journal, 0, Time::ZERO).is_ok());
        budget.count_values("[0]");
        let mistake = budget.check(&journal, 0, Time::ZERO).unwrap_err();
        assert!(mistake.cause.contains("12,000,000 values"), "{mistake}");
    }
}
