//! The figures that count the entries of one kind and label.

use super::Facts;
use crate::trace::Trace;

/// A system, its figure, and the kind and label of the entries that it counts.
const COUNTS: &[[&str; 4]] = &[
    ["raft", "elections", "noted", "wants to lead"],
    ["transactions", "commits", "noted", ": is done"],
    ["transactions", "aborts", "noted", ": aborts"],
    ["registry", "calls", "sent", "Lookup"],
    ["stampede", "requests", "sent", "Get"],
    ["stampede", "db_queries", "sent", "Query"],
    ["two-generals", "suspicions", "recorded", "suspect"],
    ["clock-skew", "acknowledged", "sent", "write_ok"],
    ["crdts", "edits", "recorded", "edit"],
    ["leases", "rejected", "sent", "reject"],
    ["primary-backup", "timeouts", "recorded", "timeout"],
    ["isolation", "commits", "recorded", "committed"],
    ["isolation", "aborts", "recorded", "aborted"],
    ["sessions", "reads", "recorded", "shown"],
    ["sessions", "postponed", "recorded", "postponed"],
    ["total-order", "held_back", "recorded", "held"],
    ["snapshots", "audits", "recorded", "finished"],
    ["mapreduce", "failed_attempts", "recorded", "failed"],
    ["chain", "timeouts", "recorded", "timeout"],
    ["invalidation", "refused_fills", "recorded", "refuse"],
    ["outbox", "orders_shipped", "recorded", "shipped"],
    ["outbox", "repeats_ignored", "recorded", "repeat"],
    ["fsync", "fsyncs", "recorded", "fsync"],
];

pub fn add(system: &str, trace: &Trace, facts: &mut Facts) {
    facts.add("messages_sent", trace.of_kind("sent").count());
    facts.add("messages_received", trace.of_kind("delivered").count());
    for [_, figure, kind, label] in COUNTS.iter().filter(|[owner, ..]| *owner == system) {
        facts.add(figure, trace.labelled(kind, label).count());
    }
}
