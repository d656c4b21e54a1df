//! Searches an attempt's trace for the expression functions `count`, `first` and `last`.

use faultline_sim::Time;
use faultline_systems::{Lab, LogEntry};

use crate::goals::expr::{Pick, Value};

/// The trace so far. Conditions are evaluated at every instant, so each search resumes where it
/// left off.
#[derive(Default)]
pub(crate) struct Events {
    log: Vec<LogEntry>,
    searches: Vec<Search>,
}

struct Search {
    fields: Vec<(String, Value)>,
    searched: usize,
    found: Vec<usize>,
}

impl Events {
    /// Counts the events that match `fields`, or reads a field of the first or last of them. The
    /// search ends at the lab's cursor, and starts at `begins` unless `fields` has an `after`
    /// bound.
    pub fn pick(
        &mut self,
        lab: &Lab,
        begins: Time,
        pick: &Pick,
        mut fields: Vec<(String, Value)>,
    ) -> Value {
        let mut bound =
            |name: &str, default: f64| match fields.iter().position(|(key, _)| key == name) {
                // A time bound with no value refers to an event that has yet to happen, so treat it
                // as infinitely late.
                Some(index) => fields.remove(index).1.number().unwrap_or(f64::MAX),
                None => default,
            };
        let after = bound("after", begins.as_secs_f64());
        let before = bound("before", f64::MAX);
        let index = self.search(lab, fields);
        let log = &self.log;
        let found = &self.searches[index].found;
        let from = found.partition_point(|&position| log[position].at.as_secs_f64() < after);
        let to = found.partition_point(|&position| {
            log[position].id <= lab.last_entry() && log[position].at.as_secs_f64() < before
        });
        let found = found.get(from..to).unwrap_or_default();
        let (picked, name) = match pick {
            Pick::Count => return found.len().into(),
            Pick::First(name) => (found.first(), name),
            Pick::Last(name) => (found.last(), name),
        };
        picked.map_or(Value::None, |&position| field(&log[position], name))
    }

    /// Brings a search up to date, and returns its index.
    fn search(&mut self, lab: &Lab, fields: Vec<(String, Value)>) -> usize {
        let known = self.log.last().map_or(0, |entry| entry.id);
        if known < lab.last_entry() {
            self.log.extend(lab.trace(known + 1, usize::MAX));
        }
        let index = self
            .searches
            .iter()
            .position(|search| search.fields == fields);
        let index = index.unwrap_or_else(|| {
            self.searches.push(Search {
                fields,
                searched: 0,
                found: Vec::new(),
            });
            self.searches.len() - 1
        });
        let Search {
            fields,
            searched,
            found,
        } = &mut self.searches[index];
        found.extend(
            (*searched..self.log.len()).filter(|&position| matches(&self.log[position], fields)),
        );
        *searched = self.log.len();
        index
    }
}

fn matches(event: &LogEntry, fields: &[(String, Value)]) -> bool {
    fields.iter().all(|(name, expected)| match expected {
        _ if name == "contains" => event.label.contains(&expected.name()),
        Value::List(_) => expected.contains(&field(event, name)),
        _ => expected.equals(&field(event, name)),
    })
}

/// A field of an event or of its payload. The prefix `payload_` selects a payload field whose name
/// clashes with one of the event's.
pub(crate) fn field(event: &LogEntry, name: &str) -> Value {
    let text = match name {
        "time" => return event.at.as_secs_f64().into(),
        "kind" => Some(event.kind),
        "label" => Some(&*event.label),
        "node" => event.node.as_deref(),
        "peer" => event.peer.as_deref(),
        "message" => event.message.as_deref(),
        _ => {
            let name = name.strip_prefix("payload_").unwrap_or(name);
            let found = event.fields.iter().find(|(key, _)| **key == *name);
            found.map(|(_, value)| unquoted(value))
        }
    };
    text.map_or(Value::None, Value::from)
}

/// Strips the quotation marks that the trace and the inspector put around Python strings.
pub(crate) fn unquoted(text: &str) -> &str {
    let inner = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote);
    inner('"').or_else(|| inner('\'')).unwrap_or(text)
}

/// The time at which a sent message has covered `fraction` of its flight; for any other event, the
/// event's own time.
pub(crate) fn time_in_flight(event: &LogEntry, fraction: f64) -> Time {
    match event.arrives.filter(|_| event.kind == "sent") {
        Some(arrives) => event.at + arrives.since(event.at).scaled(fraction),
        None => event.at,
    }
}
