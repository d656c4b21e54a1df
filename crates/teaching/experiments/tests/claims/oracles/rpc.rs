//! The fate of each remote call, from the clients' and the server's logs.

use std::collections::BTreeMap;

use super::Facts;
use crate::trace::{Trace, field, node, peer};

#[derive(Default)]
struct Call {
    executions: usize,
    is_given_up: bool,
    /// Whether its client was told of this call, and not of another; none without a reply.
    is_reply_right: Option<bool>,
}

pub fn add(trace: &Trace, facts: &mut Facts) {
    // A call's name, such as "A1", is used again after a restart, unlike its number.
    let mut calls: BTreeMap<(&str, u32), Call> = BTreeMap::new();
    let (mut latest, mut names) = (BTreeMap::new(), BTreeMap::new());
    for entry in &trace.entries {
        let client = node(entry);
        let own = (client, latest.get(client).copied().unwrap_or(0));
        match (entry.kind, &Vec::from_iter(entry.label.split(' '))[..]) {
            ("sent", ["Append"]) => {
                let number = field(entry, "number");
                latest.insert(client, number);
                calls.entry((client, number)).or_default();
            }
            ("noted", ["orders", name]) => _ = names.insert(client, *name),
            ("noted", [_, "is", "number", ..]) => {
                let request = trace.cause(entry).unwrap();
                let id = (peer(request), field(request, "number"));
                calls.entry(id).or_default().executions += 1;
            }
            ("noted", [.., "gives", _, "up"]) => calls.entry(own).or_default().is_given_up = true,
            ("noted", ["is", "told:", name, ..]) => {
                calls.entry(own).or_default().is_reply_right = Some(*name == names[client]);
            }
            _ => {}
        }
    }
    let count = |fits: fn(&&Call) -> bool| calls.values().filter(fits).count();
    let is_lost =
        |call: &&Call| call.executions == 0 && (call.is_given_up || call.is_reply_right.is_some());
    let repeats = calls.values().map(|call| call.executions.saturating_sub(1));
    facts.add("orders", calls.len());
    facts.add("answered", count(|call| call.is_reply_right.is_some()));
    facts.add("wrong", count(|call| call.is_reply_right == Some(false)));
    facts.add("lost", count(is_lost));
    facts.add(
        "unknown",
        count(|call| call.is_given_up && call.executions > 0),
    );
    facts.add("duplicates_applied", repeats.sum::<usize>());
}
