//! Finding a transaction that a node ran again after a service had stored its writes.
//!
//! Clients see only the resulting anomaly, often a cycle. The node's requests to the service show
//! its cause.

use std::collections::BTreeSet;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Call, Violation, field};
use faultline_runtime::code::Datum;
use faultline_sim::{Entry, EntryId, Kind, Time};

use super::super::Maelstrom;
use super::quotes;
use crate::host::calls::delivers;
use crate::host::finding::Finding;
use crate::host::history::{History, Request, numbered, seconds, transaction_name};
use crate::host::message::items;
use crate::host::settings::Role;

/// A compare-and-set that put one of a transaction's writes into a service.
struct StoredWrite<'a> {
    /// The service's `cas_ok`.
    reply: &'a Entry,
    key: i64,
    value: &'a Datum,
}

/// If a node applied a transaction twice before the anomaly, reports that as the anomaly's cause.
pub fn explain(lab: &Lab, finding: &Finding) -> Option<Violation> {
    let run = lab.scene::<Maelstrom>();
    let history = &run.system.judge.history;
    let settings = run.config();
    // Look at every writer of these keys, since a repeated write can also cause an anomaly among
    // other transactions.
    let writers = numbered(history).filter(|(_, request)| {
        let mut operations = request.operations();
        operations.any(|(function, key, _)| {
            function != "r" && finding.highlights.keys.contains(&format!("k{key}"))
        })
    });
    let involved = finding.requests.iter().copied();
    let mut suspects = involved.chain(writers.map(|(request_index, _)| request_index));
    suspects.find_map(|request_index| {
        let request = &history[request_index];
        let name = transaction_name(request_index);
        let effects = effects(lab, request);
        let stores = stored_writes(lab, request, &effects);
        let (first, others) = stores.split_first()?;
        let retry_request = retry(&effects, first.reply)?;
        if finding.at.is_some_and(|at| at < retry_request.time) {
            return None;
        }
        let is_same = |store: &&StoredWrite| (store.key, store.value) == (first.key, first.value);
        let consequence = match others.iter().find(is_same) {
            Some(second) => format!("stored it again at {}", seconds(second.reply.time)),
            None => later_read(lab, history, request, first.reply.time)?,
        };
        let node = settings.name(request.node);
        let service = settings.name(first.reply.node?);
        let message = format!(
            "{name} was applied twice: {service} stored its write of {} to k{} at {}. Without \
             {service}'s reply, {node} ran it again at {}, and {consequence}. {}{}",
            first.value,
            first.key,
            seconds(first.reply.time),
            seconds(retry_request.time),
            finding.sentence(),
            quotes::requests(finding, history, settings)
        );
        let violation = Violation {
            at: finding.at,
            ..Violation::new(message)
        };
        let line = retry_request.payload.as_ref()?.source_line();
        Some(violation.in_call(Call::of(retry_request)?).on_line(line))
    })
}

/// Finds a retry: the node's next request to a service after a reply that it never received, if
/// that request repeats its first one. A node that did receive the reply, or that asks for
/// something else, is not retrying.
fn retry<'a>(effects: &[&'a Entry], reply: &Entry) -> Option<&'a Entry> {
    let mut requests = (effects.iter().copied())
        .filter(|entry| matches!(entry.kind, Kind::Sent { to, .. } if Some(to) == reply.node));
    let first = requests.next()?;
    let next = requests.find(|request| request.id > reply.id)?;
    let has_received = effects.iter().any(|entry| {
        matches!(entry.kind, Kind::Delivered { .. })
            && entry.cause == Some(reply.id)
            && entry.id < next.id
    });
    let subject =
        |request: &Entry| Some((request.payload.as_ref()?.label(), field(request, "key")));
    (!has_received && subject(first) == subject(next)).then_some(next)
}

/// The entries of the trace that a request led to, in order.
fn effects<'a>(lab: &'a Lab, request: &Request) -> Vec<&'a Entry> {
    let mut causes = BTreeSet::new();
    let entries = lab.entries(0, usize::MAX).filter(|entry| {
        // Stop at the client: its next request is caused by this response, but is not an effect of
        // this request.
        let is_effect = entry.node != Some(request.client)
            && entry.cause.is_some_and(|cause| causes.contains(&cause));
        (is_effect || delivers(entry, request)) && causes.insert(entry.id)
    });
    entries.collect()
}

fn stored_writes<'a>(
    lab: &Lab,
    request: &'a Request,
    effects: &[&'a Entry],
) -> Vec<StoredWrite<'a>> {
    let settings = lab.scene::<Maelstrom>().config();
    let effect = |id: EntryId| effects.iter().find(|entry| entry.id == id);
    let mut stores = Vec::new();
    for &reply in effects {
        if matches!(reply.kind, Kind::Sent { .. })
            && reply
                .node
                .is_some_and(|node| matches!(settings.role(node), Role::Service(_)))
            && reply
                .payload
                .as_ref()
                .is_some_and(|payload| payload.label() == "cas_ok")
            && let Some(cas) = reply.cause.and_then(effect)
        {
            let writes = request
                .operations()
                .filter(|(function, ..)| *function != "r");
            let added = writes
                .filter(|(.., value)| mentions(cas, "to", value) > mentions(cas, "from", value));
            stores.extend(added.map(|(_, key, value)| StoredWrite { reply, key, value }));
        }
    }
    stores
}

/// How often a value occurs in a field of a message. It searches the text, because programs may
/// encode their data in any way, and no two writes have the same value.
fn mentions(entry: &Entry, name: &str, value: &Datum) -> usize {
    let text = field(entry, name).unwrap_or_default();
    let value = value.to_string();
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| *word == value).count()
}

/// Evidence that a transaction ran again after its writes were first stored at `stored`: a clause
/// about a value that it read, but that did not exist until then.
fn later_read(lab: &Lab, history: &History, request: &Request, stored: Time) -> Option<String> {
    let operations: Vec<_> = request.operations().collect();
    let mut reads = operations
        .iter()
        .enumerate()
        .filter(|(_, (function, ..))| *function == "r");
    reads.find_map(|(index, (_, key, read))| {
        let value = items(Some(read)).last().unwrap_or(read);
        let writes_this_value = |(function, written_key, written): (&str, i64, &Datum)| {
            function != "r" && (written_key, written) == (*key, value)
        };
        if operations[index..].iter().copied().any(writes_this_value) {
            return Some(format!("read back its own write of {value} to k{key}"));
        }
        let request_index = history
            .iter()
            .position(|other| other.operations().any(writes_this_value))?;
        let writer = &history[request_index];
        let at = stored_writes(lab, writer, &effects(lab, writer))
            .first()?
            .reply
            .time;
        let name = transaction_name(request_index);
        (at > stored).then(|| format!("read k{key}={value}, which {name} had written in between"))
    })
}
