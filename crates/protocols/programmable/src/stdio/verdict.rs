//! Turns the judge's findings into a verdict. It fails a program that Maelstrom would fail, apart
//! from the exceptions that [`caveats`] names.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_consistency::linearizability::Operation;
use faultline_runtime::code::Datum;
use faultline_runtime::text::counted;
use faultline_sim::Time;

use super::caveats;
use super::system::Stdio;
use crate::host::finding::{
    Category, Finding, FindingKind, NO_TIME, OUT_OF_BUDGET, Safety, Verdict,
};
use crate::host::history::{History, Outcome, Request, final_reads, numbered};
use crate::host::message::{entries, int, plain};
use crate::host::schema;
use crate::host::settings::Settings;
use crate::host::workload::{self, Workload, hash, kafka, register, set};

pub fn conclude(system: &Stdio) -> Verdict {
    let judge = &system.judge;
    let history = &judge.history[..];
    let settings = &*judge.settings;
    let incorrect = |finding| Verdict::Incorrect(Rc::new(finding));
    if let Some(finding) = judge.mistake(Category::Incorrect) {
        return incorrect(finding.clone());
    }
    // Maelstrom treats a malformed response as a failed request. So it fails the run only if it is
    // the request blamed for unavailability, a final read, or a read of a value that no client
    // writes.
    let unavailability = unavailability(system);
    let others =
        numbered(history).filter(|(_, request)| request.is_final || has_foreign_value(request));
    let blamed = unavailability.iter().filter_map(|finding| finding.blamed);
    let mut decisive = blamed.chain(others.map(|(index, _)| index));
    if let Some(finding) = decisive.find_map(|index| schema::invalid(history, index, settings)) {
        return incorrect(finding);
    }
    let (divergence, unread) = match (settings.workload, system.final_reads) {
        (_, None) => (None, None),
        (Workload::Kafka, _) => (lost_write(history, settings), failed_polls(history)),
        _ => (workload::divergence(history, settings), None),
    };
    let repaired = judge.last_fault.max(judge.last_return);
    let had_time = system.final_reads >= Some(repaired + settings.settle.scaled(0.5));
    match (divergence, unavailability, unread) {
        (Some(finding), ..) if had_time => incorrect(finding),
        (_, Some(finding), _) => Verdict::Unavailable(Rc::new(finding)),
        (.., Some(finding)) if had_time => Verdict::Unavailable(Rc::new(finding)),
        (Some(_), ..) => Verdict::Undecided(NO_TIME.into()),
        _ => match undecided_reason(system) {
            Some(reason) => Verdict::Undecided(reason.into()),
            None => Verdict::Passed(caveats::warning(system).map(Rc::new)),
        },
    }
}

/// Whether a `lin-kv` read returned something other than a number or null. Maelstrom accepts such a
/// response, and then fails the run because nobody wrote that value.
fn has_foreign_value(request: &Request) -> bool {
    let Outcome::Invalid(response, _) = &request.outcome else {
        return false;
    };
    request.body.get("key").is_some()
        && (request.body.kind(), response.kind()) == ("read", "read_ok")
        && !matches!(
            response.get("value"),
            None | Some(Datum::None | Datum::Int(_))
        )
}

/// The reason, if any, why a run without an anomaly has too little evidence to pass.
fn undecided_reason(system: &Stdio) -> Option<String> {
    let history = &system.judge.history[..];
    let settings = &*system.judge.settings;
    let workload = settings.workload;
    let advice = "Raise the rate or the time limit.";
    let is_unread = match workload {
        Workload::Kafka => !unseen(history).is_empty(),
        _ => system.final_reads.is_some() && final_reads(history).next().is_none(),
    };
    if is_unread {
        return Some("The final reads failed, so the nodes' state is unknown.".into());
    }
    let silent = caveats::silent_nodes(history, settings);
    let nodes = settings.nodes;
    if workload != Workload::Kafka && 2 * silent.len() > nodes as usize {
        let count = silent.len();
        let names = caveats::named(&silent, settings);
        return Some(format!(
            "The final reads failed at {count} of {nodes} nodes ({names}), so their state is unknown."
        ));
    }
    if system.judge.gave_up {
        return Some(OUT_OF_BUDGET.into());
    }
    let is_addition = |request: &Rc<Request>| set::added(workload, &request.body).is_some();
    match workload {
        Workload::Broadcast | Workload::GSet if !history.iter().any(is_addition) => Some(format!(
            "No value was added, so there was nothing to check. {advice}"
        )),
        _ if workload.is_transactional() && history.is_empty() => Some(format!(
            "No transaction was sent, so there was nothing to check. {advice}"
        )),
        Workload::LinKv => ["read", "cas"].into_iter().find_map(|kind| {
            let mut of_kind = history.iter().filter(|request| request.body.kind() == kind);
            let is_untested = of_kind.clone().next().is_some()
                && !of_kind.any(|request| register::has_succeeded(request));
            is_untested.then(|| {
                format!(
                    "Every {kind} request was rightly answered with an error, but Maelstrom needs \
                     one to succeed. {advice}"
                )
            })
        }),
        _ => None,
    }
}

/// Whether as many requests succeeded as the parameter `availability` asks for.
pub fn is_available(system: &Stdio) -> bool {
    is_enough(system.judge.succeeded, system)
}

/// Whether `count` successes would meet the required availability.
pub fn is_enough(count: u64, system: &Stdio) -> bool {
    let all = system.judge.invoked;
    all == 0 || count as f64 / all as f64 >= system.params.availability
}

/// The first request of a type that never succeeded.
pub fn never_served(history: &History) -> Option<Finding> {
    let registers = || {
        let mut kinds = ["read", "cas"].into_iter();
        kinds.find_map(|kind| register::never_succeeded(history, kind))
    };
    workload::never_served(history).or_else(registers)
}

fn unavailability(system: &Stdio) -> Option<Finding> {
    let history = &system.judge.history[..];
    never_served(history)
        .or_else(|| workload::first_failure(history).filter(|_| !is_available(system)))
        .or_else(|| unanswered_echo(system))
}

/// Finds an `echo` that failed. Maelstrom requires a response to every one, but it never stops a
/// node, so those that overlap a stop are excused here.
fn unanswered_echo(system: &Stdio) -> Option<Finding> {
    let history = &system.judge.history[..];
    let stops = &system.outages.stops;
    let overlaps_stop = |request: &Request| {
        let end = request.end.unwrap_or(Time::MAX);
        let mut stops = stops.iter();
        stops.any(|(from, until)| *from <= end && request.start <= *until)
    };
    let mut failed =
        numbered(history).filter(|(_, request)| request.body.kind() == "echo" && !request.is_ok());
    let (index, _) = failed.find(|(_, request)| !overlaps_stop(request))?;
    if stops.is_empty() {
        return workload::first_failure(history);
    }
    let text = "an echo request failed while every node was running".into();
    Some(Finding::of(
        FindingKind::Unavailable,
        text,
        history,
        &[index],
    ))
}

/// The acknowledged sends whose messages no poll has returned, with their logs.
fn unseen(history: &History) -> Vec<(usize, &Datum)> {
    let polls = history
        .iter()
        .filter(|request| request.body.kind() == "poll");
    let records = polls.flat_map(|poll| kafka::records(poll));
    let seen: BTreeSet<_> = records
        .map(|record| (hash(record.key), int(record.message)))
        .collect();
    let sends =
        numbered(history).filter(|(_, request)| request.body.kind() == "send" && request.is_ok());
    let unseen = sends.filter_map(|(index, send)| {
        let key = send.body.get("key")?;
        (!seen.contains(&(hash(key), send.body.number("msg")))).then_some((index, key))
    });
    unseen.collect()
}

/// The logs that have acknowledged messages which no poll has returned.
pub fn unread_logs(history: &History) -> Vec<Datum> {
    let keys: BTreeSet<_> = unseen(history).iter().map(|(_, key)| plain(key)).collect();
    keys.into_iter().map(Datum::Text).collect()
}

/// The first acknowledged message that no poll returned, although its log was polled to the end.
fn lost_write(history: &History, settings: &Settings) -> Option<Finding> {
    // For each node and log, the first and last of its final polls.
    let mut polls = BTreeMap::new();
    for (index, poll) in numbered(history).filter(|(_, request)| request.is_final) {
        for (key, _) in entries(poll.body.get("offsets")) {
            let (_, last) = polls
                .entry((poll.node, hash(key)))
                .or_insert((index, index));
            *last = index;
        }
    }
    unseen(history).into_iter().find_map(|(index, key)| {
        let send = &history[index];
        let &(first, last) = polls.get(&(send.node, hash(key)))?;
        let text = format!(
            "{} acknowledged message {} at offset {} of log {key}, but no poll ever returned it",
            settings.name(send.node),
            send.body.get("msg")?,
            send.result("offset")?
        );
        let is_lost = history[last].is_ok();
        is_lost.then(|| Finding::of(FindingKind::LostWrite, text, history, &[index, first]))
    })
}

/// Reports final polls that kept failing. Jepsen fails a log whose messages stay unseen, whatever
/// the reason.
fn failed_polls(history: &History) -> Option<Finding> {
    let (index, _) =
        numbered(history).rfind(|(_, request)| request.is_final && !request.is_ok())?;
    let count = unseen(history).len() as u64;
    let messages = counted(count, "acknowledged message", "acknowledged messages");
    let text = format!("the final polls kept failing, and never returned {messages}");
    (count > 0).then(|| Finding::of(FindingKind::Unavailable, text, history, &[index]))
}

/// Checks each key separately, with a budget of its own. It reads the judge's history, because the
/// kernel's record of operations ends at 10,000.
pub fn linearizability(history: &History, settings: &Settings) -> Safety {
    let mut keys = BTreeMap::<_, (Vec<usize>, Vec<Operation>)>::new();
    for (history_index, request) in numbered(history).filter(|(_, request)| !request.is_rejected())
    {
        if let Some(operation) = operation(request) {
            let (history_indices, operations) = keys.entry(request.body.number("key")).or_default();
            history_indices.push(history_index);
            operations.push(operation);
        }
    }
    let mut safety = Safety::Kept;
    for (history_indices, operations) in keys.values() {
        match register::check(
            operations,
            &|index| history_indices[index],
            history,
            settings,
        ) {
            Safety::Kept => {}
            Safety::Undecided => safety = Safety::Undecided,
            Safety::Violated(mut finding) => {
                let start = finding
                    .blamed
                    .map(|history_index| history[history_index].start);
                let earlier_writes = history_indices.iter().filter(|history_index| {
                    let kind = history[**history_index]
                        .outcome
                        .response()
                        .map(|body| body.kind());
                    matches!(kind, Some("write_ok" | "cas_ok"))
                        && history[**history_index].end < start
                });
                if let Some(write) =
                    earlier_writes.max_by_key(|history_index| history[**history_index].end)
                {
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
