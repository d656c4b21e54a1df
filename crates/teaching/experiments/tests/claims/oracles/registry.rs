//! The registry's entries, from its log, beside the nodes that are really running.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};

use super::Facts;
use super::cluster::Cluster;
use crate::trace::{Trace, node, peer};

pub fn add(trace: &Trace, facts: &mut Facts) {
    let mut cluster = Cluster::default();
    let mut listed = BTreeSet::new();
    let mut stopped: BTreeMap<&str, Time> = BTreeMap::new();
    let (mut expired_running, mut calls_to_dead, mut detected) = (0_u64, 0_u64, Span::ZERO);
    for entry in &trace.entries {
        cluster.follow(entry);
        if cluster.is_running(node(entry)) {
            stopped.remove(node(entry));
        } else {
            stopped.entry(node(entry)).or_insert(entry.at);
        }
        match (entry.kind, &Vec::from_iter(entry.label.split(' '))[..]) {
            ("crashed" | "restarted", _) if node(entry) == "registry" => listed.clear(),
            ("sent", ["Call"]) => calls_to_dead += u64::from(!cluster.is_running(peer(entry))),
            ("noted", [_, "Node", name, "registered", ..]) => _ = listed.insert(*name),
            ("noted", [_, "Node", name, "expired", ..]) => {
                listed.remove(name);
                match stopped.get(name) {
                    Some(at) => detected = entry.at.since(*at),
                    None => expired_running += 1,
                }
            }
            _ => {}
        }
    }
    let is_running_service = |name: &&str| name.starts_with("node") && cluster.is_running(name);
    let names = cluster.names.iter().copied();
    let running: BTreeSet<&str> = names.filter(is_running_service).collect();
    facts.add("registered", listed.len());
    facts.add("dead_entries", listed.difference(&running).count());
    facts.add("missing", running.difference(&listed).count());
    facts.add("expired_running", expired_running);
    facts.add("detected_ms", detected);
    facts.add("calls_to_dead", calls_to_dead);

    let ended_by = |label: &str| {
        let replies = trace.ending_replies();
        replies.filter(|reply| *reply.label == *label).count()
    };
    let timeouts = trace.labelled("timer_fired", "Timeout").count();
    facts.add("calls_ok", ended_by("CallReply"));
    facts.add("calls_failed", timeouts + ended_by("Entries"));
}
