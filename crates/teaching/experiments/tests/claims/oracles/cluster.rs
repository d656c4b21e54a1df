//! Follows the nodes and the network through a trace: who is up, which links work, and which
//! messages are in flight.

use std::collections::{BTreeMap, BTreeSet};

use faultline_systems::LogEntry;

use crate::trace::{Trace, node};

/// The kinds of entry that only result from another.
const EFFECTS: [&str; 8] = [
    "sent",
    "dropped",
    "duplicated",
    "delayed",
    "timer_set",
    "timer_cancelled",
    "disk_written",
    "noted",
];

/// Splits a trace into events: a delivery, a timer, a command or a fault, followed by its effects.
pub fn events(trace: &Trace) -> impl Iterator<Item = &[LogEntry]> {
    trace
        .entries
        .chunk_by(|_, next| EFFECTS.contains(&next.kind))
}

#[derive(Default)]
pub struct Cluster<'a> {
    /// In the order in which they started.
    pub names: Vec<&'a str>,
    pub down: BTreeSet<&'a str>,
    paused: BTreeSet<&'a str>,
    sides: BTreeMap<&'a str, usize>,
    cuts: BTreeSet<(&'a str, &'a str)>,
    loses_everything: bool,
    sent: BTreeMap<&'a str, &'a LogEntry>,
    /// The entry that sent each message, or the original of a copy.
    pub in_flight: BTreeMap<&'a str, &'a LogEntry>,
}

impl<'a> Cluster<'a> {
    pub fn follow(&mut self, entry: &'a LogEntry) {
        let name = node(entry);
        let message = entry.message.as_deref().unwrap_or_default();
        let argument = entry.label.rsplit(' ').next().unwrap_or_default();
        match entry.kind {
            "started" if !self.names.contains(&name) => self.names.push(name),
            "crashed" => _ = self.down.insert(name),
            "paused" => _ = self.paused.insert(name),
            "restarted" | "resumed" => {
                self.down.remove(name);
                self.paused.remove(name);
            }
            "partitioned" => self.partition(argument),
            "link_set" => self.cuts.extend(argument.split_once('>')),
            "healed" => {
                self.sides.clear();
                self.cuts.clear();
            }
            "loss_set" => self.loses_everything = argument == "100",
            "sent" => {
                self.sent.insert(message, entry);
                self.in_flight
                    .extend(entry.arrives.map(|_| (message, entry)));
            }
            "duplicated" => _ = self.in_flight.insert(message, self.sent[argument]),
            "delivered" | "dropped" => _ = self.in_flight.remove(message),
            _ => {}
        }
    }

    /// Reads groups such as "1,2|3-9".
    fn partition(&mut self, groups: &str) {
        self.sides.clear();
        let index = |name| self.names.iter().position(|other| *other == name).unwrap();
        for (side, group) in groups.split('|').enumerate() {
            for range in group.split(',') {
                let (first, last) = range.split_once('-').unwrap_or((range, range));
                let members = &self.names[index(first)..=index(last)];
                self.sides.extend(members.iter().map(|name| (*name, side)));
            }
        }
    }

    pub fn is_running(&self, name: &str) -> bool {
        !self.down.contains(name) && !self.paused.contains(name)
    }

    pub fn is_cut(&self, from: &str, to: &str) -> bool {
        self.sides.get(from) != self.sides.get(to) || self.cuts.contains(&(from, to))
    }

    /// Whether `to` is running, and a request and its reply could get through.
    pub fn reaches(&self, from: &str, to: &str) -> bool {
        let is_cut = self.is_cut(from, to) || self.is_cut(to, from);
        self.is_running(to) && !is_cut && !self.loses_everything
    }
}
