//! Checks that nodes stop resending a broadcast value that has arrived.
//!
//! Anti-entropy never stops and is allowed, so only traffic that looks like retries counts: repeats
//! of a request that was never answered, or repeats of several values in a separate message each.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_sim::{NodeId, Span, Time};

use super::CheckResult;
use super::broadcast::mark;
use super::trace::{Message, Trace, span};
use crate::sentences::seconds;

/// A message with the broadcast values in it, of which there is at least one.
struct Carrier<'a> {
    message: &'a Message,
    values: Vec<i64>,
}

/// A message that repeats one that arrived long before.
struct Resend<'a> {
    carrier: &'a Carrier<'a>,
    original: &'a Message,
    arrived: Time,
}

pub fn retries_stop(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let carriers = carriers(&trace);
    for resends in resends(&trace, &carriers, span(limit)) {
        let first = &resends[0];
        let last = &resends[resends.len() - 1];
        let is_ignored = is_unanswered(&trace, first.original);
        let contents = resends.iter().map(|resend| &resend.carrier.values);
        let singles: BTreeSet<_> = contents.filter(|values| values.len() == 1).collect();
        let is_retry = is_ignored || singles.len() > 1;
        if is_retry && !is_anti_entropy(&carriers, last.carrier.message, span(limit)) {
            return Err(explain(&trace, first, is_ignored));
        }
    }
    Ok(())
}

fn carriers<'a>(trace: &'a Trace) -> Vec<Carrier<'a>> {
    let received = &trace.run.system.replicas.broadcasts;
    let broadcast: BTreeSet<i64> = received.iter().map(|sent| sent.value).collect();
    let mut carriers = Vec::new();
    for message in &trace.messages {
        let numbers = message.numbers();
        let values: Vec<i64> = numbers.intersection(&broadcast).copied().collect();
        if !values.is_empty() && !message.is_duplicate && !trace.is_client(message.to) {
            carriers.push(Carrier { message, values });
        }
    }
    carriers
}

/// The resends of each link and message type, in the order in which they began. Only messages
/// after the last fault count, since an earlier acknowledgement may have been lost.
fn resends<'a>(trace: &Trace, carriers: &'a [Carrier<'a>], limit: Span) -> Vec<Vec<Resend<'a>>> {
    let recovered = trace.last_fault().unwrap_or(Time::ZERO);
    let mut originals = BTreeMap::new();
    let mut links: BTreeMap<(NodeId, NodeId, String), Vec<Resend<'a>>> = BTreeMap::new();
    for carrier in carriers {
        let message = carrier.message;
        let counts = message.sent.at > recovered && message.field("in_reply_to").is_none();
        let Some(delivered) = message.delivered.filter(|_| counts) else {
            continue;
        };
        let link = (message.from, message.to, message.kind());
        let key = (link.clone(), &carrier.values);
        let (original, arrived) = *originals.entry(key).or_insert((message, delivered.at));
        if message.sent.at > arrived + limit {
            let resend = Resend {
                carrier,
                original,
                arrived,
            };
            links.entry(link).or_default().push(resend);
        }
    }
    let mut links: Vec<_> = links.into_values().collect();
    links.sort_by_key(|resends| resends[0].carrier.message.sent);
    links
}

/// Whether a message asked for a reply and got none.
fn is_unanswered(trace: &Trace, request: &Message) -> bool {
    let id = request.field("msg_id");
    let answers = |reply: &Message| {
        (reply.from, reply.to) == (request.to, request.from) && reply.field("in_reply_to") == id
    };
    id.is_some() && !trace.messages.iter().any(answers)
}

/// Whether `last` is part of anti-entropy rather than a retry: from `period` before it onwards, its
/// sender sent out every value that it had received by then.
fn is_anti_entropy(carriers: &[Carrier], last: &Message, period: Span) -> bool {
    let is_old = |at: Time| at + period < last.sent.at;
    let mut known = BTreeSet::<i64>::new();
    let mut sent = BTreeSet::<i64>::new();
    for Carrier { message, values } in carriers {
        if message.to == last.from
            && message
                .delivered
                .is_some_and(|delivery| is_old(delivery.at))
        {
            known.extend(values);
        }
        if message.from == last.from && !is_old(message.sent.at) && message.kind() == last.kind() {
            sent.extend(values);
        }
    }
    known.is_subset(&sent)
}

fn explain(trace: &Trace, resend: &Resend, is_ignored: bool) -> Violation {
    let message = resend.carrier.message;
    let from = trace.run.name(message.from);
    let to = trace.run.name(message.to);
    let kind = message.kind();
    let cause = if is_ignored {
        format!("{to} never replied to that {kind} message.")
    } else {
        format!("Is every {kind} message acknowledged in time, and does {from} then stop?")
    };
    let text = format!(
        "{from} was still resending {} to {to} at {}, although it had arrived at {}. {cause}",
        resend.carrier.values[0],
        seconds(message.sent.at),
        seconds(resend.arrived)
    );
    let violation = Violation::new(text).marking(mark(resend.carrier.values[0]));
    if is_ignored {
        violation.in_call(resend.original.handling())
    } else {
        violation.in_call(message.sending()).on_line(message.line())
    }
}
