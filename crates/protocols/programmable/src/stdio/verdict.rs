//! What the judge's findings add up to, asking no more of a program than Maelstrom does.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_linearizability::Operation;
use faultline_runtime::code::Datum;
use faultline_runtime::text::grouped;

use super::system::Stdio;
use crate::host::finding::{Category, Finding, OUT_OF_BUDGET, Safety, Verdict};
use crate::host::history::{History, Outcome, Request, final_reads, numbered};
use crate::host::message::{int, plain};
use crate::host::schema;
use crate::host::settings::Settings;
use crate::host::workload::{self, Workload, hash, kafka, register};

pub const UNAVAILABLE: &str = "Unavailable";

pub fn conclude(system: &Stdio) -> Verdict {
    let judge = &system.judge;
    let (history, settings) = (&judge.history[..], &*judge.settings);
    let incorrect = |finding| Verdict::Incorrect(Rc::new(finding));
    if let Some(finding) = judge.mistake(Category::Incorrect) {
        return incorrect(finding.clone());
    }
    // Maelstrom takes a malformed response for a failed request, so it decides the verdict only
    // where that failure does.
    let unavailability = unavailability(system);
    let finals = numbered(history).filter(|(_, one)| one.is_final);
    let blamed = unavailability.iter().filter_map(|one| one.blamed);
    let mut decisive = blamed.chain(finals.map(|(place, _)| place));
    if let Some(finding) = decisive.find_map(|place| schema::invalid(history, place, settings)) {
        return incorrect(finding);
    }
    let (divergence, is_unread) = match (settings.workload, system.final_reads) {
        (_, None) => (None, false),
        (Workload::Kafka, _) => (lost_write(history, settings), !unseen(history).is_empty()),
        _ => (
            workload::divergence(history, settings),
            final_reads(history).next().is_none(),
        ),
    };
    let repaired = judge.last_fault.max(judge.last_return);
    let had_time = system.final_reads >= Some(repaired + settings.settle.scaled(0.5));
    match (divergence, unavailability) {
        (Some(finding), _) if had_time => incorrect(finding),
        (_, Some(finding)) => Verdict::Unavailable(Rc::new(finding)),
        (Some(_), _) => {
            Verdict::Undecided("The nodes had no time to converge after the last fault.")
        }
        _ if is_unread => {
            Verdict::Undecided("The final reads failed, so the nodes' state is unknown.")
        }
        _ if judge.gave_up => Verdict::Undecided(OUT_OF_BUDGET),
        _ => Verdict::Passed(warning(history, settings).map(Rc::new)),
    }
}

/// The share of the requests that must succeed.
pub fn required_share(system: &Stdio) -> f64 {
    // Maelstrom wants every echo, but then it never stops a node.
    match system.params.workload == Workload::Echo && system.judge.stops.is_empty() {
        true => 1.0,
        false => system.params.availability,
    }
}

fn unavailability(system: &Stdio) -> Option<Finding> {
    let judge = &system.judge;
    let is_short = (judge.succeeded as f64) < required_share(system) * judge.invoked as f64;
    let too_many = || workload::first_failure(&judge.history).filter(|_| is_short);
    workload::never_served(&judge.history).or_else(too_many)
}

/// What the author of a program that has passed should still know.
fn warning(history: &History, settings: &Settings) -> Option<Finding> {
    if history.is_empty() {
        return Some(Finding::new("Idle", "no request was sent".into(), &[], &[]));
    }
    if let Some(silence) = workload::silence(history, settings) {
        return Some(silence);
    }
    let mut malformed =
        numbered(history).filter(|(_, one)| matches!(one.outcome, Outcome::Invalid(..)));
    let (first, _) = malformed.next()?;
    let mut finding = schema::invalid(history, first, settings)?;
    finding.text = match malformed.count() as u64 + 1 {
        1 => format!("one response was malformed: {}", finding.text),
        count => format!(
            "{} responses were malformed: {}",
            grouped(count),
            finding.text
        ),
    };
    Some(finding)
}

/// The acknowledged sends whose messages no poll has returned, with their logs.
fn unseen(history: &History) -> Vec<(usize, &Datum)> {
    let polls = history.iter().filter(|one| one.body.kind() == "poll");
    let records = polls.flat_map(|poll| kafka::records(poll));
    let seen: BTreeSet<_> = records
        .map(|one| (hash(one.key), int(one.message)))
        .collect();
    let sends = numbered(history).filter(|(_, one)| one.body.kind() == "send" && one.is_ok());
    let unseen = sends.filter_map(|(place, send)| {
        let key = send.body.get("key")?;
        (!seen.contains(&(hash(key), send.body.number("msg")))).then_some((place, key))
    });
    unseen.collect()
}

/// The logs that have such messages.
pub fn unread_logs(history: &History) -> Vec<Datum> {
    let keys: BTreeSet<_> = unseen(history).iter().map(|(_, key)| plain(key)).collect();
    keys.into_iter().map(Datum::Text).collect()
}

/// The first such message, if its log was polled to the end.
fn lost_write(history: &History, settings: &Settings) -> Option<Finding> {
    let (place, key) = *unseen(history).first()?;
    let send = &history[place];
    let mut polls = numbered(history).filter(|(_, poll)| {
        poll.is_final
            && poll.node == send.node
            && kafka::offset_of(poll.body.get("offsets"), key).is_some()
    });
    let first = polls.next()?;
    let (_, last) = polls.next_back().unwrap_or(first);
    let text = format!(
        "{} acknowledged message {} at offset {} of log {key}, but no poll ever returned it",
        settings.name(send.node),
        send.body.get("msg")?,
        send.result("offset")?
    );
    last.is_ok()
        .then(|| Finding::new("Lost write", text, history, &[place, first.0]))
}

/// Gives each key a budget of its own. The kernel's record would end at 10,000 operations.
pub fn linearizability(history: &History, settings: &Settings) -> Safety {
    let mut keys = BTreeMap::<_, (Vec<usize>, Vec<Operation>)>::new();
    for (place, request) in numbered(history).filter(|(_, one)| !one.is_rejected()) {
        if let Some(operation) = operation(request) {
            let (places, operations) = keys.entry(request.body.number("key")).or_default();
            places.push(place);
            operations.push(operation);
        }
    }
    let mut safety = Safety::Kept;
    for (places, operations) in keys.values() {
        match register::check(operations, &|index| places[index], history, settings) {
            Safety::Kept => {}
            Safety::Undecided => safety = Safety::Undecided,
            Safety::Violated(mut finding) => {
                let start = finding.blamed.map(|place| history[place].start);
                let earlier_writes = places.iter().filter(|place| {
                    let kind = history[**place].outcome.response().map(|body| body.kind());
                    matches!(kind, Some("write_ok" | "cas_ok")) && history[**place].end < start
                });
                if let Some(write) = earlier_writes.max_by_key(|place| history[**place].end) {
                    finding.requests.insert(0, *write);
                }
                return Safety::Violated(finding);
            }
        }
    }
    safety
}

fn operation(request: &Request) -> Option<Operation> {
    let (key, invoked) = register::invocation(&request.body)?;
    let completed = register::completion(&request.body, &request.outcome);
    let end = request.end.filter(|_| completed.is_some());
    Some(Operation {
        client: request.client.0.into(),
        key,
        action: completed.unwrap_or(invoked),
        start: request.start.as_nanos(),
        end: end.map(|end| end.as_nanos()),
    })
}
