//! One pane's whole trace, which is all that an oracle sees.

use std::collections::BTreeSet;
use std::str::FromStr;

use faultline_sim::{Process, Time};
use faultline_systems::code::Datum;
use faultline_systems::hosted::Hosted;
use faultline_systems::{Lab, LogEntry, System, Values};

/// Few enough that a lab still has their entries, and their lines of the log.
const EVENTS_PER_SLICE: u64 = 20;

type HostedLine = <<Hosted as System>::Process as Process>::Line;

pub struct Trace {
    pub entries: Vec<LogEntry>,
    /// The calls of `record()` in a protocol written in Python, as entries of the kind "recorded".
    /// The kernel logs these without tracing them, so they have no ID or cause.
    records: Vec<LogEntry>,
    pub values: Values,
    /// When the reader acted, and when the period ends.
    pub since: Time,
    pub end: Time,
}

impl Trace {
    /// Plays a lab from its start to `end`.
    pub fn of(lab: &mut Lab, since: Time, end: Time) -> Self {
        let mut trace = Self {
            entries: Vec::new(),
            records: Vec::new(),
            values: lab.values().clone(),
            since,
            end,
        };
        let mut lines_read = 0;
        loop {
            let is_over = lab.seek(end, EVENTS_PER_SLICE).reached;
            let entries = &mut trace.entries;
            entries.extend(lab.trace(entries.len() as u64 + 1, usize::MAX));
            let entry_count = entries.len() as u64;
            assert_eq!(entry_count, lab.last_entry(), "the trace has a gap");
            if lab.info().protocol.is_some() {
                lines_read = trace.add_records(lab, lines_read);
            }
            if is_over {
                return trace;
            }
        }
    }

    /// Reads on in a protocol's log, and returns how many lines that has had.
    fn add_records(&mut self, lab: &Lab, lines_read: u64) -> u64 {
        let run = lab.scene::<Hosted>();
        let lines = run.log_after(lines_read);
        let line_count = lines_read + lines.len() as u64;
        assert_eq!(line_count, run.line_count(), "the log has a gap");
        let text = |datum: &Datum| datum.to_string().trim_matches('"').to_owned();
        let field = |(name, value): &(Datum, Datum)| (text(name).into(), text(value).into());
        for (at, node, line) in lines {
            let HostedLine::Recorded(event) = line else {
                continue;
            };
            let [kind, Datum::Dict(fields)] = &event[..] else {
                panic!("not a kind and its fields: {event:?}");
            };
            self.records.push(LogEntry {
                id: 0,
                cause: None,
                at: *at,
                node: Some(run.names[node.index()].clone()),
                kind: "recorded",
                message: None,
                peer: None,
                arrives: None,
                label: text(kind).into(),
                fields: fields.iter().map(field).collect(),
            });
        }
        line_count
    }

    /// The entries of a kind, such as "sent", "delivered", "noted" or "recorded".
    pub fn of_kind<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a LogEntry> {
        let all = self.entries.iter().chain(&self.records);
        all.filter(move |entry| entry.kind == kind)
    }

    /// The entries of a kind that have this label or, for notes, contain these words.
    pub fn labelled<'a>(
        &'a self,
        kind: &'a str,
        label: &'a str,
    ) -> impl Iterator<Item = &'a LogEntry> {
        self.of_kind(kind).filter(move |entry| match kind {
            "noted" => entry.label.contains(label),
            _ => *entry.label == *label,
        })
    }

    /// The entries at one node.
    pub fn at_node<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a LogEntry> {
        self.entries.iter().filter(move |entry| node(entry) == name)
    }

    /// The deliveries that made a node stop waiting, which it does by cancelling a timer.
    pub fn ending_replies(&self) -> impl Iterator<Item = &LogEntry> {
        let cancellations = self.of_kind("timer_cancelled");
        let causes: BTreeSet<u64> = cancellations.filter_map(|entry| entry.cause).collect();
        let replies = self.of_kind("delivered");
        replies.filter(move |reply| causes.contains(&reply.id))
    }

    pub fn cause(&self, entry: &LogEntry) -> Option<&LogEntry> {
        self.entries.get(entry.cause? as usize - 1)
    }

    /// The entries for a node's immediate response to an entry.
    pub fn effects<'a>(&'a self, entry: &'a LogEntry) -> impl Iterator<Item = &'a LogEntry> {
        let later = self.entries[entry.id as usize..].iter();
        let at_once = later.take_while(|later| later.at == entry.at);
        at_once.filter(|later| later.cause == Some(entry.id))
    }
}

/// The node at which an entry happened; empty for a fault of the network.
pub fn node(entry: &LogEntry) -> &str {
    entry.node.as_deref().unwrap_or_default()
}

pub fn peer(entry: &LogEntry) -> &str {
    entry.peer.as_deref().unwrap_or_default()
}

/// A field of an entry's payload, if it has one of that name.
pub fn optional_field<T: FromStr>(entry: &LogEntry, name: &str) -> Option<T> {
    let (_, text) = entry.fields.iter().find(|(field, _)| **field == *name)?;
    let value = text.trim_matches('"').parse().ok();
    Some(value.unwrap_or_else(|| panic!("an unreadable {name} in {entry:?}")))
}

pub fn field<T: FromStr>(entry: &LogEntry, name: &str) -> T {
    optional_field(entry, name).unwrap_or_else(|| panic!("no {name} in {entry:?}"))
}

/// The numbers in a text, such as 1100 and 0.5 in "$1,100 after 0.5 s".
pub fn numbers(text: &str) -> Vec<f64> {
    let plain = text.replace(',', "");
    let words = plain.split(|letter: char| !letter.is_ascii_digit() && letter != '.');
    words.filter_map(|word| word.parse().ok()).collect()
}
