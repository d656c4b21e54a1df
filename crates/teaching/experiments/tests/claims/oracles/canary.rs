//! The canary's rollout, from the votes and decisions that each node logs.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};

use super::Facts;
use super::cluster::{Cluster, events};
use crate::trace::{Trace, node, numbers};

const COORDINATOR: &str = "A";

#[derive(Default)]
struct Member<'a> {
    /// The highest version that it has committed, and that version's share of the traffic.
    committed: (u32, f64),
    /// The split that it has voted for, and has no decision on.
    in_doubt: Option<&'a str>,
    has_asked: bool,
}

impl Member<'_> {
    fn decide(&mut self, verb: &str, split: &str) {
        self.in_doubt = self.in_doubt.filter(|open| *open != split);
        let [version, percent] = numbers(split)[..] else {
            panic!("{split} is not a version and its share");
        };
        if ["COMMIT", "Commits"].contains(&verb) && version as u32 > self.committed.0 {
            self.committed = (version as u32, percent);
        }
    }
}

pub fn add(trace: &Trace, facts: &mut Facts) {
    let mut cluster = Cluster::default();
    let mut members: BTreeMap<&str, Member> = BTreeMap::new();
    let (mut aborts, mut rollbacks, mut is_rolling_back) = (0_u64, 0_u64, false);
    let (mut blocked, mut blocked_time, mut previous) = (0, Span::ZERO, Time::ZERO);
    for event in events(trace) {
        if blocked > 0 {
            blocked_time += event[0].at.since(previous);
        }
        previous = event[0].at;
        for entry in event {
            cluster.follow(entry);
            let member = members.entry(node(entry)).or_default();
            let (verb, rest) = entry.label.split_once(' ').unwrap_or_default();
            let split = rest.split_inclusive(')').next().unwrap_or_default();
            match (entry.kind, verb, &*event[0].label) {
                ("restarted", ..) if rest.ends_with("--empty") => *member = Member::default(),
                ("restarted", ..) => member.has_asked = false,
                ("sent", ..) if *entry.label == *"Ask" => member.has_asked = true,
                // A node that need not wait for the decision aborts without logging that.
                ("disk_written", _, "DecisionDue") => member.in_doubt = None,
                ("noted", "Votes", _) => {
                    member.in_doubt = split.strip_prefix("COMMIT on ").or(member.in_doubt);
                }
                ("noted", "Initiating" | "Extending" | "Rolling", _) => {
                    is_rolling_back = rest.starts_with("back");
                }
                ("noted", "COMMIT" | "ABORT" | "Commits" | "Aborts", _) => {
                    member.decide(verb, split);
                    aborts += u64::from(verb == "ABORT");
                    rollbacks += u64::from(verb == "COMMIT" && is_rolling_back);
                }
                _ => {}
            }
            // Any other write is a decision, after which a node starts asking afresh.
            if entry.kind == "disk_written" && *event[0].label != *"Prepare" {
                member.has_asked = false;
            }
        }
        let is_blocked = |(name, member): &(&&str, &Member)| {
            let is_stuck = member.has_asked || !cluster.is_running(COORDINATOR);
            cluster.is_running(name) && member.in_doubt.is_some() && is_stuck
        };
        blocked = members.iter().filter(is_blocked).count();
    }
    if blocked > 0 {
        blocked_time += trace.end.since(previous);
    }
    let splits = members.values().map(|member| member.committed);
    let (_, percent) = splits.max_by_key(|(version, _)| *version).unwrap();
    facts.add("canary_percent", percent);
    facts.add("aborts", aborts);
    facts.add("rollbacks", rollbacks);
    facts.add("blocked", blocked);
    facts.add("blocked_ms", blocked_time);
}
