//! The systems that run a learner's program, as their clients see them.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use super::cluster::Cluster;
use super::requests::{PERCENTILE_TOLERANCE, percentile};
use crate::trace::{Trace, field, node, optional_field};

/// When the clients of a workload begin.
const WORKLOAD_START: Time = Time::from_millis(500);
/// The errors that are ordinary results in a key-value store: no such key, and a failed comparison.
const RESULT_CODES: [u32; 2] = [20, 22];

/// Adds the counts of the requests that were first sent before a time, and returns the latencies of
/// those that succeeded.
fn add_requests(trace: &Trace, before: Time, facts: &mut Facts) -> Vec<Span> {
    let is_at_client = |entry: &&LogEntry| node(entry).starts_with('c');
    let ending: BTreeSet<u64> = trace.ending_replies().map(|reply| reply.id).collect();
    let mut open: BTreeMap<&str, &LogEntry> = BTreeMap::new();
    let (mut latencies, mut errors) = (Vec::new(), 0_usize);
    for entry in trace.entries.iter().filter(is_at_client) {
        let is_over = ending.contains(&entry.id)
            || entry.kind == "timer_fired" && *entry.label == *"Overdue"
            || entry.kind == "timer_cancelled" && open.contains_key(node(entry));
        match entry.kind {
            "sent" => _ = open.entry(node(entry)).or_insert(entry),
            "restarted" => _ = open.remove(node(entry)),
            _ if is_over && let Some(sent) = open.remove(node(entry)) => {
                let code = optional_field(entry, "code");
                let is_ok = *entry.label == format!("{}_ok", sent.label)
                    || code.is_some_and(|code| RESULT_CODES.contains(&code));
                if sent.at < before && is_ok {
                    latencies.push(entry.at.since(sent.at));
                } else if sent.at < before {
                    errors += 1;
                }
            }
            _ => {}
        }
    }
    facts.add("commands_processed", latencies.len());
    facts.add("errors", errors);
    facts.expect_headline(&[latencies.len(), latencies.len() + errors]);
    latencies
}

pub fn add_lab(trace: &Trace, facts: &mut Facts) {
    // The final reads are for the checker, and are not counted.
    add_requests(trace, WORKLOAD_START + trace.values.span("lasts"), facts);
    match trace.values.choice("workload") {
        "none" => facts.expect_headline(&[facts.count("messages_received")]),
        "unique-ids" => facts.expect_headline(&[facts.count("commands_processed")]),
        // These headlines are the checker's account of the values.
        "broadcast" | "g-counter" => facts.headline_numbers = None,
        _ => {}
    }
}

pub fn add_maelstrom(trace: &Trace, facts: &mut Facts) {
    let latencies = add_requests(trace, Time::MAX, facts);
    let median = percentile(latencies.into_iter(), 0.5);
    facts.add_within("latency_ms_p50", median, PERCENTILE_TOLERANCE);
    // Only a service has a name such as "lin-kv".
    let responses = trace
        .of_kind("sent")
        .filter(|sent| node(sent).contains('-'));
    facts.add("service_requests", responses.count());
}

pub fn add_capstone(trace: &Trace, facts: &mut Facts) {
    let mut cluster = Cluster::default();
    trace.entries.iter().for_each(|entry| cluster.follow(entry));
    let is_outage = |entry: &LogEntry| ["crashed", "paused"].contains(&entry.kind);
    if !trace.at_node("client").any(is_outage) {
        for (figure, words) in [
            ("writes_ok", "Write Success"),
            ("writes_failed", "was not stored"),
        ] {
            facts.add(figure, trace.labelled("noted", words).count());
        }
    }
    let replicas = ["A", "B", "C"].into_iter();
    facts.add(
        "alive",
        replicas.filter(|name| cluster.is_running(name)).count(),
    );
}

/// Counts the requests of the latest simulation.
pub fn add_datacenter(trace: &Trace, facts: &mut Facts) {
    let mut open: BTreeSet<u32> = BTreeSet::new();
    let (mut sent, mut answered) = (0_u64, 0_u64);
    for entry in trace.at_node("users") {
        match (entry.kind, &*entry.label) {
            ("command", "Begin") => (open, sent, answered) = Default::default(),
            ("sent", "Request") => sent += 1,
            // Only this timer shows a request's number within the whole run.
            ("timer_set", "Unanswered") => _ = open.insert(field(entry, "number")),
            ("timer_fired", "Unanswered") => _ = open.remove(&field(entry, "number")),
            ("delivered", "Done") => answered += u64::from(open.remove(&field(entry, "number"))),
            ("restarted", _) | ("delivered", "Overflow") => open.clear(),
            _ => {}
        }
    }
    facts.add("requests_sent", sent);
    facts.add("requests_ok", answered);
    let start = trace.labelled("command", "Begin").last();
    let is_latest = |report: &LogEntry| start.is_some_and(|start| report.id > start.id);
    facts.add(
        "overflowed",
        trace.labelled("sent", "Overflow").any(is_latest),
    );
}
