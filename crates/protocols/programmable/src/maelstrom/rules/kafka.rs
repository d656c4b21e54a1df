//! `kafka`: each log gives every message one offset, and polls return them in order without gaps.
//!
//! As in Maelstrom, a message need only be unique within its log.

use faultline_runtime::code::Datum;

use super::super::history::{History, Request, entries, int, items, log_number, log_words};
use super::super::settings::Settings;
use super::{Finding, Index, brief, final_reads, numbered};

/// A message that a response has placed at an offset.
pub struct Record<'a> {
    pub key: &'a Datum,
    pub offset: i64,
    pub message: &'a Datum,
}

fn log(key: &Datum) -> i64 {
    log_number(key) as i64
}

/// What a successful send or poll says about the logs.
pub fn records(request: &Request) -> Vec<Record<'_>> {
    let mut records = Vec::new();
    let mut add = |key, offset: Option<&Datum>, message| {
        if let (Some(key), Some(offset), Some(message)) = (key, offset.and_then(int), message) {
            records.push(Record {
                key,
                offset,
                message,
            });
        }
    };
    let sent = &request.body;
    add(sent.get("key"), request.result("offset"), sent.get("msg"));
    for (key, pairs) in entries(request.result("msgs")) {
        for pair in items(Some(pairs)).iter().map(|pair| items(Some(pair))) {
            add(Some(key), pair.first(), pair.last());
        }
    }
    records
}

pub fn check(history: &History, settings: &Settings) -> Result<(), Finding> {
    let logs = assemble(history, settings)?;
    ordered_sends(history, settings)?;
    for (place, _) in numbered(history) {
        contiguous(history, place, &logs, settings)?;
    }
    committed(history, &logs, settings)
}

/// For each log and offset, its message and the first request that says so.
fn assemble(history: &History, settings: &Settings) -> Result<Index, Finding> {
    let (mut sends, mut logs, mut offsets) = (Index::new(), Index::new(), Index::new());
    for (place, request) in numbered(history) {
        if let (Some(key), Some(message)) = (request.body.get("key"), request.body.number("msg")) {
            sends.insert((message, log(key)), (0, place));
        }
    }
    for (place, request) in numbered(history) {
        for record in records(request) {
            let Record { key, offset, .. } = record;
            let fail = |name, text, other| Err(Finding::new(name, text, history, &[other, place]));
            let sent = int(record.message).and_then(|it| Some((it, sends.get(&(it, log(key)))?.1)));
            let Some((message, send)) = sent else {
                let (node, message) = (settings.name(request.node), brief(record.message));
                let key = log_words(key);
                let text = format!("{node} returned {message}, which nobody had sent to {key}");
                return fail("Invented message", text, place);
            };
            if history[send].is_rejected() {
                let node = settings.name(request.node);
                let text = format!("{node} returned message {message}, whose send was rejected");
                return fail("Aborted read", text, send);
            }
            let (other, first) = *logs.entry((log(key), offset)).or_insert((message, place));
            if other != message {
                let key = log_words(key);
                let text =
                    format!("messages {other} and {message} both have offset {offset} in {key}");
                return fail("Offset conflict", text, first);
            }
            let (other, first) = *offsets
                .entry((message, log(key)))
                .or_insert((offset, place));
            if other != offset {
                let key = log_words(key);
                let text = format!("message {message} is at offsets {other} and {offset} in {key}");
                return fail("Duplicate", text, first);
            }
        }
    }
    Ok(logs)
}

fn ordered_sends(history: &History, settings: &Settings) -> Result<(), Finding> {
    let mut latest = Index::new();
    for (place, request) in numbered(history) {
        if let (Some(key), Some(offset)) = (request.body.get("key"), request.result("offset"))
            && let Some(offset) = int(offset)
            && let Some((before, earlier)) =
                latest.insert((request.client.0.into(), log(key)), (offset, place))
            && offset < before
        {
            let (client, key) = (settings.name(request.client), log_words(key));
            let text = format!("{client}'s sends to {key} got offset {before} and then {offset}");
            return Err(Finding::new(
                "Out of order",
                text,
                history,
                &[earlier, place],
            ));
        }
    }
    Ok(())
}

/// The offset that a request or response gives for a log.
pub fn offset_of(offsets: Option<&Datum>, key: &Datum) -> Option<i64> {
    int(&entries(offsets).iter().find(|entry| entry.0 == *key)?.1)
}

/// Offsets may be sparse, so a poll has a gap only where another request knows of a message.
fn contiguous(
    history: &History,
    place: usize,
    logs: &Index,
    settings: &Settings,
) -> Result<(), Finding> {
    let poll = &history[place];
    for (key, pairs) in entries(poll.result("msgs")) {
        let from = offset_of(poll.body.get("offsets"), key).unwrap_or(0);
        let fail = |name, what: String, other| {
            let (node, key) = (settings.name(poll.node), log_words(key));
            let text = format!("{node}'s poll of {key} from offset {from} {what}");
            Err(Finding::new(name, text, history, &[other, place]))
        };
        let pairs = items(Some(pairs)).iter();
        let offsets = pairs.filter_map(|pair| int(items(Some(pair)).first()?));
        let mut before = None;
        for offset in offsets.clone() {
            match before.replace(offset) {
                None if offset < from => {
                    return fail("Out of order", format!("began at {offset}"), place);
                }
                Some(before) if offset <= before => {
                    let what = format!("returned offset {offset} after {before}");
                    return fail("Out of order", what, place);
                }
                _ => {}
            }
        }
        let (Ok(first) | Err(first)) = logs.find_index(&(log(key), from));
        for (offset, known) in offsets.zip(first..) {
            if let Some(((_, skipped), (message, source))) = logs.get_indexed(known)
                && *skipped != offset
            {
                let what = format!("skipped message {message} at offset {skipped}");
                return fail("Skipped message", what, *source);
            }
        }
    }
    Ok(())
}

/// A consumer that resumed beyond what was processed would miss messages. Maelstrom lets it resume
/// just after the committed offset.
fn committed(history: &History, logs: &Index, settings: &Settings) -> Result<(), Finding> {
    for (place, list) in numbered(history) {
        for (key, offset) in entries(list.result("offsets")) {
            let offset = int(offset).unwrap_or(0);
            let sent = history.partition_point(|one| Some(one.start) <= list.end);
            let covers = |one: &std::rc::Rc<Request>| {
                one.body.kind() == "commit_offsets"
                    && offset_of(one.body.get("offsets"), key).is_some_and(|at| at >= offset - 1)
            };
            // A log's offsets need not start at 0.
            let is_missed = |&(other, at): &(i64, i64)| other == log(key) && at < offset;
            if !history[..sent].iter().rev().any(covers) && logs.keys().any(is_missed) {
                let (node, key) = (settings.name(list.node), log_words(key));
                let text =
                    format!("{node} listed offset {offset} for {key}, which nobody had reached");
                return Err(Finding::new("Invented commit", text, history, &[place]));
            }
        }
    }
    Ok(())
}

/// An acknowledged message that a node's final polls never return.
pub fn unseen(history: &History, settings: &Settings) -> Option<Finding> {
    settings.servers().find_map(|node| {
        let is_its = |(_, poll): &(usize, &Request)| poll.is_final && poll.node == node;
        let (first, last) = (
            numbered(history).find(is_its)?,
            numbered(history).rfind(is_its)?,
        );
        let mut seen = Index::new();
        for (place, poll) in final_reads(history).filter(is_its) {
            for record in records(poll) {
                if let Some(message) = int(record.message) {
                    seen.insert((message, log(record.key)), (0, place));
                }
            }
        }
        numbered(history).find_map(|(place, send)| {
            let (message, offset) = (send.body.number("msg")?, send.result("offset")?);
            let key = send.body.get("key")?;
            let is_due = last.1.is_ok() && send.end <= Some(first.1.start);
            (is_due && seen.get(&(message, log(key))).is_none()).then(|| {
                let text = format!(
                    "{} acknowledged message {message} at offset {offset}, but the final polls at \
                     {} never return it",
                    settings.name(send.node),
                    settings.name(node)
                );
                Finding::new("Lost write", text, history, &[place, first.0])
            })
        })
    })
}
