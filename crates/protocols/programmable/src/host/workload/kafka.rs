//! `kafka`: each log gives every message one offset, and polls return them in order without gaps.
//!
//! As in Maelstrom, a message need only be unique within its log.

use std::fmt::Display;

use faultline_derive::Choice;
use faultline_runtime::code::{Datum, Entries};

use super::{Index, hash};
use crate::host::finding::{Finding, FindingKind};
use crate::host::history::{History, Request, final_reads, numbered};
use crate::host::message::{Body, brief, entries, int, items, plain};
use crate::host::schema::{Field, is_list};
use crate::host::settings::Settings;

pub const LOGS_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum LogNames {
    #[choice("k1, k2 and so on")]
    Short,
    #[choice("Numbers, as in Maelstrom")]
    Numbers,
    #[choice("Words")]
    Words,
}

/// The keys of the logs that the parameters ask for.
pub fn logs(settings: &Settings) -> Vec<Datum> {
    let names = match settings.log_names {
        LogNames::Short => "k1 k2 k3 k4 k5 k6 k7 k8",
        LogNames::Numbers => "0 1 10 11 2 3 12 13",
        LogNames::Words => "orders eu/sales x Orders ad_views a:b re-tries app.log",
    };
    let names = names.split(' ').take(settings.keys as usize);
    names.map(|name| Datum::Text(name.into())).collect()
}

/// A log's key in a sentence. A numeric one keeps its quotes, to set it apart from offsets and
/// messages.
pub fn log_words(key: &Datum) -> String {
    match plain(key).parse::<u32>() {
        Ok(_) => key.to_string(),
        Err(_) => brief(key),
    }
}

pub fn send(key: Datum, message: i64) -> Body {
    Body::new("send", [("key", key)]).with("msg", Datum::Int(message))
}

pub fn commit(offsets: Entries) -> Body {
    Body::new("commit_offsets", [("offsets", Datum::Dict(offsets))])
}

pub fn list_offsets(keys: Vec<Datum>) -> Body {
    Body::new("list_committed_offsets", [("keys", Datum::List(keys))])
}

/// For each log that a client follows, the offset that it polls next.
#[derive(Clone, Debug, Default)]
pub struct Consumer(Entries);

impl Consumer {
    /// Follows these logs from the given offsets, or else from the start.
    pub fn new(keys: &[Datum], offsets: Option<&Datum>) -> Self {
        let position = |key| Datum::Int(offset_of(offsets, key).unwrap_or(0));
        Self(
            keys.iter()
                .map(|key| (key.clone(), position(key)))
                .collect(),
        )
    }

    pub fn poll(&self) -> Body {
        Body::new("poll", [("offsets", Datum::Dict(self.0.clone()))])
    }

    /// Moves past the messages of a response. Returns the last offset of each log that had any.
    pub fn advance(&mut self, response: &Body) -> Option<Entries> {
        let mut polled = Vec::new();
        for (key, pairs) in entries(response.get("msgs")) {
            if let Some((_, Datum::Int(next))) = self.0.iter_mut().find(|(log, _)| log == key)
                && let Some(last) = items(items(Some(pairs)).last()).first().and_then(int)
                && last >= *next
            {
                *next = last.saturating_add(1);
                polled.push((key.clone(), Datum::Int(last)));
            }
        }
        (!polled.is_empty()).then_some(polled)
    }
}

pub fn field(request: &str) -> Option<Field> {
    Some(match request {
        "send" => Field::number("offset"),
        "poll" => Field {
            name: "msgs",
            expected: "a dict with a list of [offset, message] pairs for each key",
            test: |logs, settings| is_dict_of(logs, |log| is_log(log, settings)),
        },
        "list_committed_offsets" => Field {
            name: "offsets",
            expected: "a dict with a whole number for each key",
            test: |offsets, _| is_dict_of(offsets, |offset| int(offset).is_some()),
        },
        _ => return None,
    })
}

fn is_log(value: &Datum, settings: &Settings) -> bool {
    let is_pair = |pair| matches!(items(Some(pair)), [Datum::Int(_), _]);
    is_list(value, settings) && items(Some(value)).iter().all(is_pair)
}

fn is_dict_of(value: &Datum, test: impl Fn(&Datum) -> bool) -> bool {
    matches!(value, Datum::Dict(entries) if entries.iter().all(|entry| test(&entry.1)))
}

/// A message that a response has placed at an offset.
pub struct Record<'a> {
    pub key: &'a Datum,
    pub offset: i64,
    pub message: &'a Datum,
}

/// The messages and offsets that a successful send or poll reveals.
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

pub fn check(history: &History, settings: &Settings) -> Result<(), Box<Finding>> {
    let logs = index_logs(history, settings)?;
    check_send_order(history, settings)?;
    for (index, _) in numbered(history) {
        check_poll_has_no_gaps(history, index, &logs, settings)?;
    }
    // Maelstrom does not check the results of `list_committed_offsets`, so skip that check for
    // programs written for it.
    if settings.is_external {
        Ok(())
    } else {
        check_committed_offsets(history, &logs, settings)
    }
}

/// For each log and offset, its message and the first request that reported it.
fn index_logs(history: &History, settings: &Settings) -> Result<Index, Box<Finding>> {
    let mut sends = Index::new();
    let mut logs = Index::new();
    let mut offsets = Index::new();
    for (index, request) in numbered(history) {
        if let (Some(key), Some(message)) = (request.body.get("key"), request.body.number("msg")) {
            sends.insert((message, hash(key)), (0, index));
        }
    }
    for (index, request) in numbered(history) {
        for record in records(request) {
            let Record { key, offset, .. } = record;
            let fail = |name, text, other| {
                let finding = Finding::new(name, text, history, &[other, index]);
                Box::new(finding.highlighting(log_words(key), &[record.message]))
            };
            let sent = int(record.message)
                .and_then(|number| Some((number, sends.get(&(number, hash(key)))?.1)));
            let Some((message, send)) = sent else {
                let node = settings.name(request.node);
                let message = settings.excerpt(record.message);
                let key = log_words(key);
                let text = format!("{node} returned {message}, which nobody had sent to {key}");
                return Err(fail("Invented message", text, index));
            };
            if history[send].is_rejected() {
                let node = settings.name(request.node);
                let text = format!("{node} returned message {message}, whose send was rejected");
                let finding = Finding::of(FindingKind::AbortedSend, text, history, &[send, index]);
                return Err(Box::new(
                    finding.highlighting(log_words(key), &[record.message]),
                ));
            }
            let (other, first) = *logs.entry((hash(key), offset)).or_insert((message, index));
            if other != message {
                let key = log_words(key);
                let text =
                    format!("messages {other} and {message} both have offset {offset} in {key}");
                let mut finding = fail("Offset conflict", text, first);
                finding.highlights.values.push(other.to_string());
                return Err(finding);
            }
            let (other, first) = *offsets
                .entry((message, hash(key)))
                .or_insert((offset, index));
            if other != offset {
                let key = log_words(key);
                let text = format!("message {message} is at offsets {other} and {offset} in {key}");
                return Err(fail("Duplicate", text, first));
            }
        }
    }
    Ok(logs)
}

fn check_send_order(history: &History, settings: &Settings) -> Result<(), Box<Finding>> {
    let mut latest = Index::new();
    for (index, request) in numbered(history) {
        if let (Some(key), Some(offset)) = (request.body.get("key"), request.result("offset"))
            && let Some(offset) = int(offset)
            && let Some((before, earlier)) =
                latest.insert((request.client.0.into(), hash(key)), (offset, index))
            && offset < before
        {
            let client = settings.name(request.client);
            let key = log_words(key);
            let text = format!("{client}'s sends to {key} got offset {before} and then {offset}");
            let finding = Finding::new("Out of order", text, history, &[earlier, index]);
            return Err(Box::new(finding));
        }
    }
    Ok(())
}

/// The offset that a request or response gives for a log.
pub fn offset_of(offsets: Option<&Datum>, key: &Datum) -> Option<i64> {
    int(&entries(offsets).iter().find(|entry| entry.0 == *key)?.1)
}

/// Checks that a poll skips no message. Offsets may be sparse, so a missing offset counts as a gap
/// only if another request shows a message there.
fn check_poll_has_no_gaps(
    history: &History,
    index: usize,
    logs: &Index,
    settings: &Settings,
) -> Result<(), Box<Finding>> {
    let poll = &history[index];
    for (key, pairs) in entries(poll.result("msgs")) {
        let from = offset_of(poll.body.get("offsets"), key).unwrap_or(0);
        let fail = |name, problem: String, other, messages: &[&dyn Display]| {
            let node = settings.name(poll.node);
            let key = log_words(key);
            let text = format!("{node}'s poll of {key} from offset {from} {problem}");
            let finding = Finding::new(name, text, history, &[other, index]);
            Err(Box::new(finding.highlighting(key, messages)))
        };
        let pairs = items(Some(pairs)).iter().map(|pair| items(Some(pair)));
        let returned = pairs.filter_map(|pair| Some((int(pair.first()?)?, pair.last()?)));
        let mut before = None;
        for (offset, message) in returned.clone() {
            match before.replace((offset, message)) {
                None if offset < from => {
                    return fail(
                        "Out of order",
                        format!("began at {offset}"),
                        index,
                        &[message],
                    );
                }
                Some((before, earlier)) if offset <= before => {
                    let problem = format!("returned offset {offset} after {before}");
                    return fail("Out of order", problem, index, &[earlier, message]);
                }
                _ => {}
            }
        }
        // Maelstrom lets a new consumer begin anywhere, as after a log has been trimmed.
        let trimmed = (returned.clone().next())
            .map(|(offset, _)| offset)
            .filter(|_| settings.is_external && from == 0);
        let known = logs.range((hash(key), trimmed.unwrap_or(from))..);
        let mut previous = &Datum::None;
        for ((offset, next), ((_, skipped), (message, source))) in returned.zip(known) {
            if *skipped != offset {
                let problem = format!("skipped message {message} at offset {skipped}");
                return fail(
                    "Skipped message",
                    problem,
                    *source,
                    &[previous, message, next],
                );
            }
            previous = next;
        }
    }
    Ok(())
}

/// Checks that no node lists a committed offset beyond any that a client has asked to commit, since
/// a consumer that resumed there would miss messages. One past such an offset is allowed, because
/// Maelstrom lets a consumer resume there.
fn check_committed_offsets(
    history: &History,
    logs: &Index,
    settings: &Settings,
) -> Result<(), Box<Finding>> {
    for (index, list) in numbered(history) {
        for (key, offset) in entries(list.result("offsets")) {
            let offset = int(offset).unwrap_or(0);
            let sent = history.partition_point(|request| Some(request.start) <= list.end);
            let covers = |request: &std::rc::Rc<Request>| {
                request.body.kind() == "commit_offsets"
                    && offset_of(request.body.get("offsets"), key)
                        .is_some_and(|at| at >= offset - 1)
            };
            // A log's offsets need not start at 0.
            let first = logs.range((hash(key), i64::MIN)..).next();
            let misses = first.is_some_and(|(first, _)| *first < (hash(key), offset));
            if misses && !history[..sent].iter().rev().any(covers) {
                let node = settings.name(list.node);
                let key = log_words(key);
                let text =
                    format!("{node} listed offset {offset} for {key}, which nobody had reached");
                let finding = Finding::new("Invented commit", text, history, &[index]);
                return Err(Box::new(finding.highlighting(key, &[])));
            }
        }
    }
    Ok(())
}

/// An acknowledged message that a node's final polls never return.
pub fn unseen(history: &History, settings: &Settings) -> Option<Finding> {
    settings.servers().find_map(|node| {
        let is_final_poll = |(_, poll): &(usize, &Request)| poll.is_final && poll.node == node;
        let first = numbered(history).find(is_final_poll)?;
        let last = numbered(history).rfind(is_final_poll)?;
        let mut seen = Index::new();
        for (index, poll) in final_reads(history).filter(is_final_poll) {
            for record in records(poll) {
                if let Some(message) = int(record.message) {
                    seen.insert((message, hash(record.key)), (0, index));
                }
            }
        }
        numbered(history).find_map(|(index, send)| {
            let message = send.body.number("msg")?;
            let offset = send.result("offset")?;
            let key = send.body.get("key")?;
            let is_due = last.1.is_ok() && send.end <= Some(first.1.start);
            (is_due && !seen.contains_key(&(message, hash(key)))).then(|| {
                let text = format!(
                    "{} acknowledged message {message} at offset {offset}, but the final polls at \
                     {} never return it",
                    settings.name(send.node),
                    settings.name(node)
                );
                Finding::of(FindingKind::LostWrite, text, history, &[index, first.0])
                    .highlighting(log_words(key), &[&message])
            })
        })
    })
}
