//! The systems beyond the seven key topics. Their requests, elections and leaders are counted from
//! the trace. A figure that the trace does not show, such as a balance, comes from a separate
//! replay, which still pins its run and its period.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};
use faultline_systems::{Lab, LogEntry, MetricValue};
use faultline_view::comparison::Headline;

use super::Facts;
use crate::trace::Trace;

pub fn add(trace: &Trace, lab: &Lab, facts: &mut Facts) {
    match lab.info().name {
        "raft" => raft(trace, facts),
        "kv" => facts.add("answered", answers(trace).len()),
        "stampede" => stampede(trace, facts),
        "registry" => registry(trace, facts),
        "transactions" => facts.add("aborts", notes(trace, ": aborts").count()),
        _ => {}
    }
    for (name, value) in lab.metrics() {
        facts
            .figures
            .entry(name.to_string())
            .or_insert((value, 0.0));
    }
    if let Some(headline) = Headline::of(&lab.view()) {
        facts.add("headline", headline.brief().as_str());
    }
    let number = |name: &str| match facts.figures[name].0 {
        MetricValue::Int(count) => count as f64,
        MetricValue::Float(measure) => measure,
        MetricValue::Text(_) => panic!("{name} is not a number"),
    };
    match lab.info().name {
        "canary" => facts.add("canary_percent", number("weight_canary") * 100.0),
        "stampede" => facts.add("unanswered", number("requests") - number("answered")),
        _ => {}
    }
}

fn field<'a>(entry: &'a LogEntry, name: &str) -> &'a str {
    let found = entry.fields.iter().find(|(field, _)| **field == *name);
    found.map_or("", |(_, value)| value)
}

fn node(entry: &LogEntry) -> &str {
    entry.node.as_deref().unwrap_or_default()
}

fn labelled<'a>(
    trace: &'a Trace,
    kind: &'a str,
    label: &'a str,
) -> impl Iterator<Item = &'a LogEntry> {
    trace
        .of_kind(kind)
        .filter(move |entry| *entry.label == *label)
}

fn notes<'a>(trace: &'a Trace, words: &'a str) -> impl Iterator<Item = &'a LogEntry> {
    trace
        .of_kind("noted")
        .filter(move |entry| entry.label.contains(words))
}

/// The deliveries of a reply that made a client stop waiting, which it does by cancelling a timer.
fn ending_replies<'a>(trace: &'a Trace, label: &'a str) -> Vec<&'a LogEntry> {
    let causes = trace
        .of_kind("timer_cancelled")
        .filter_map(|entry| entry.cause);
    let causes: BTreeSet<u64> = causes.collect();
    let replies = labelled(trace, "delivered", label);
    replies.filter(|reply| causes.contains(&reply.id)).collect()
}

fn answers(trace: &Trace) -> Vec<&LogEntry> {
    let mut replies = ending_replies(trace, "Reply");
    // Servers forward requests among themselves too.
    replies.retain(|reply| node(reply).parse::<u32>().is_err());
    replies
}

fn stampede(trace: &Trace, facts: &mut Facts) {
    facts.add("requests", labelled(trace, "sent", "Get").count());
    facts.add("db_queries", labelled(trace, "sent", "Query").count());
}

fn registry(trace: &Trace, facts: &mut Facts) {
    facts.add("calls", labelled(trace, "sent", "Lookup").count());
    facts.add("calls_ok", ending_replies(trace, "CallReply").len());
    let timeouts = labelled(trace, "timer_fired", "Timeout").count();
    facts.add(
        "calls_failed",
        timeouts + ending_replies(trace, "Entries").len(),
    );
}

/// A Raft leader's term, and when it last heard from each other node.
struct Office<'a> {
    term: u32,
    since: Time,
    heard: BTreeMap<&'a str, Time>,
}

fn raft(trace: &Trace, facts: &mut Facts) {
    let mut leaders: BTreeMap<&str, Office> = BTreeMap::new();
    let mut leaderless = Span::ZERO;
    let mut last = Time::ZERO;
    for entry in &trace.entries {
        if leaders.is_empty() {
            leaderless += entry.at.since(last);
        }
        last = entry.at;
        let term = entry.label.strip_prefix("leads in term ");
        match (entry.kind, term, leaders.get_mut(node(entry))) {
            ("noted", Some(term), _) => {
                let office = Office {
                    term: term.parse().unwrap(),
                    since: entry.at,
                    heard: BTreeMap::new(),
                };
                leaders.insert(node(entry), office);
            }
            ("delivered", _, Some(office)) if *entry.label == *"AppendReply" => {
                if field(entry, "term") == office.term.to_string() {
                    office
                        .heard
                        .insert(entry.peer.as_deref().unwrap(), entry.at);
                }
            }
            // Only a node that does not lead has an election timer.
            ("timer_set", ..) if *entry.label == *"Election" => drop(leaders.remove(node(entry))),
            // The draws never resume a node.
            ("crashed" | "restarted" | "paused", ..) => drop(leaders.remove(node(entry))),
            _ => {}
        }
    }
    if leaders.is_empty() {
        leaderless += trace.end.since(last);
    }
    let timeout = trace.values.span("election_timeout");
    let patience = timeout.max(trace.values.span("heartbeat_every")) * 2;
    let is_recent = |at: &&Time| trace.end.since(**at) <= patience;
    let stranded = leaders.iter().find(|(_, office)| {
        let voters = 1 + office.heard.values().filter(is_recent).count() as i64;
        !is_recent(&&office.since) && 2 * voters <= trace.values.int("nodes")
    });
    let newest = leaders.iter().max_by_key(|(_, office)| office.term);
    for (name, found) in [("stranded_leader", stranded), ("leader", newest)] {
        facts.add(name, found.map_or(0_u32, |(node, _)| node.parse().unwrap()));
    }
    facts.add("leaders", leaders.len());
    facts.add("leaderless_ms", leaderless);
    facts.add("elections", notes(trace, "wants to lead").count());

    let answers = answers(trace);
    let requests = labelled(trace, "sent", "Request").filter(|sent| node(sent) == "client");
    let latest = requests.last().map(|sent| field(sent, "number"));
    let restart = trace
        .of_kind("restarted")
        .filter(|entry| node(entry) == "client")
        .last();
    let is_latest = |entry: &&LogEntry| {
        node(entry) == "client"
            && Some(field(entry, "number")) == latest
            && restart.is_none_or(|restart| entry.id > restart.id)
    };
    let first_sent = labelled(trace, "sent", "Request").find(is_latest);
    let open = first_sent.filter(|_| !answers.iter().any(is_latest));
    let wait = open.map(|sent| trace.end.since(sent.at));
    facts.add(
        "unanswered_ms",
        wait.filter(|wait| *wait > timeout).unwrap_or_default(),
    );
    facts.add("answered", answers.len());
}
