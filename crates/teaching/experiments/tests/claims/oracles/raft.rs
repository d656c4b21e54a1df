//! Raft's leaders and its client, and the clients of the key-value store that is built on it.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use crate::trace::{Trace, field, node, numbers, peer};

/// The replies that ended a client's request.
fn answers(trace: &Trace) -> Vec<&LogEntry> {
    // Servers forward requests among themselves too.
    let is_client = |name: &str| name.parse::<u32>().is_err();
    let replies = trace.ending_replies();
    replies
        .filter(|reply| *reply.label == *"Reply" && is_client(node(reply)))
        .collect()
}

pub fn add_store(trace: &Trace, facts: &mut Facts) {
    let request = |entry: &LogEntry| (node(entry).to_owned(), field::<u64>(entry, "number"));
    let mut first_sent = BTreeMap::new();
    for sent in trace.labelled("sent", "Request") {
        first_sent.entry(request(sent)).or_insert(sent);
    }
    let answers = answers(trace);
    let read_latency = |reply: &&LogEntry| {
        let sent = first_sent[&request(reply)];
        let is_read = field::<String>(sent, "ask").ends_with('?');
        is_read.then(|| reply.at.since(sent.at).as_millis_f64())
    };
    let reads: Vec<f64> = answers.iter().filter_map(read_latency).collect();
    let is_final = |timeout: &&LogEntry| {
        let mut sent = trace.effects(timeout).filter(|entry| entry.kind == "sent");
        !sent.any(|retry| request(retry) == request(timeout))
    };
    let timeouts = trace.labelled("timer_fired", "Unanswered");
    facts.add("answered", answers.len());
    facts.add("given_up", timeouts.filter(is_final).count());
    facts.add(
        "read_ms",
        reads.iter().sum::<f64>() / reads.len().max(1) as f64,
    );
}

/// A Raft leader's term, and when it last heard from each other node.
struct Office<'a> {
    term: u32,
    since: Time,
    heard: BTreeMap<&'a str, Time>,
}

pub fn add(trace: &Trace, facts: &mut Facts) {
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
                if field::<u32>(entry, "term") == office.term {
                    office.heard.insert(peer(entry), entry.at);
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
    // A node that loses its disk forgets its term, which may have been the highest.
    if !trace
        .of_kind("restarted")
        .any(|entry| entry.label.ends_with("--empty"))
    {
        let candidacies = trace.labelled("noted", "wants to lead");
        let terms = candidacies.map(|note| numbers(&note.label)[0]);
        facts.add("term", terms.fold(0.0, f64::max));
    }

    let answers = answers(trace);
    let requests = trace
        .labelled("sent", "Request")
        .filter(|sent| node(sent) == "client");
    let latest = requests.last().map(|sent| field::<u64>(sent, "number"));
    let restart = trace
        .of_kind("restarted")
        .filter(|entry| node(entry) == "client")
        .last();
    let is_latest = |entry: &&LogEntry| {
        node(entry) == "client"
            && Some(field(entry, "number")) == latest
            && restart.is_none_or(|restart| entry.id > restart.id)
    };
    let first_sent = trace.labelled("sent", "Request").find(is_latest);
    let open = first_sent.filter(|_| !answers.iter().any(is_latest));
    let wait = open.map(|sent| trace.end.since(sent.at));
    facts.add(
        "unanswered_ms",
        wait.filter(|wait| *wait > timeout).unwrap_or_default(),
    );
    facts.add("answered", answers.len());
}
