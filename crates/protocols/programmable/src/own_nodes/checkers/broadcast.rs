//! Checks whether, and how quickly, broadcast values reach every node.

use std::collections::BTreeSet;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Call, Violation};
use faultline_runtime::code::Datum;
use faultline_runtime::text::listed;
use faultline_sim::{NodeId, Span};

use super::super::OwnNodes;
use super::super::replicas::Broadcast;
use super::super::variables::{Change, Variable, links, numbers, occurrences, variables};
use super::CheckResult;
use super::trace::{Message, Trace};
use crate::sentences::seconds;

/// More nodes than this are counted instead of named.
const NAMES_MAX: usize = 4;

/// The text by which a failed check asks the stage to highlight the nodes and messages that have
/// this value.
pub fn mark(value: i64) -> String {
    format!("value {value}")
}

pub fn converges(lab: &Lab) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    match run.system.replicas.first_missing(run.config()) {
        Some((sent, lacking)) => {
            Err(explain(lab, &Trace::of(lab)?, sent, &lacking).marking(mark(sent.value)))
        }
        None => Ok(()),
    }
}

/// Explains why some nodes lack a value, by following it to the point where it was lost.
fn explain(lab: &Lab, trace: &Trace, sent: &Broadcast, lacking: &[NodeId]) -> Violation {
    let run = trace.run;
    let value = sent.value;
    let is_attempt = |message: &&Message| lacking.contains(&message.to) && message.mentions(value);
    let attempts: Vec<_> = trace.messages.iter().filter(is_attempt).collect();
    let final_reads = run.config().final_reads();
    let arrival = attempts.iter().find_map(|message| {
        let at = message.delivered?.at;
        (at < final_reads).then_some(message.handling())
    });
    if let Some(call @ Call { node, at, .. }) = arrival {
        let name = run.name(node);
        let received = seconds(at);
        return match trace.interruption(node, at, final_reads) {
            Some(crash) => Violation::new(format!(
                "{name} received {value} at {received}, but no longer had it after its crash at {}.",
                seconds(crash)
            )).at(crash).in_call(call),
            None => {
                let text = format!(
                    "{name} received {value} at {received}, but its final read does not include it."
                );
                at_removal(Violation::new(text).in_call(call), lab, trace, node, value)
            }
        };
    }
    let names = match lacking.len() {
        ..=NAMES_MAX => listed(lacking.iter().map(|node| run.name(*node)), "and"),
        count => format!("{} and {} other nodes", run.name(lacking[0]), count - 1),
    };
    if let Some(late) = attempts.iter().find(|message| message.dropped.is_none()) {
        let text = format!(
            "{names} had not received {value} by the final read at {}. {} sent it to {} at \
             {}, which was too late.",
            seconds(final_reads),
            run.name(late.from),
            run.name(late.to),
            seconds(late.sent.at)
        );
        return Violation::new(text)
            .at(final_reads)
            .in_call(late.sending())
            .on_line(late.line());
    }
    match attempts.last() {
        Some(last) => {
            let at = seconds(last.sent.at);
            let outcome = trace.why_undelivered(last);
            let text = format!(
                "{names} never received {value}. {} last sent it at {at}, but {outcome}.",
                run.name(last.from)
            );
            let violation = Violation::new(text).in_call(last.sending());
            at_abandonment(violation.on_line(last.line()), lab, trace, last, value)
        }
        None => {
            let violation = Violation::new(format!(
            "{names} never received {value}. {} got it from a client at {}, but no node sent it to \
             {}.",
            run.name(sent.origin),
            seconds(sent.received),
            if lacking.len() == 1 { &names } else { "them" }
        ))
        .at(sent.received)
        .on_node(sent.origin);
            at_dropped_note(violation, lab, trace, sent, lacking)
        }
    }
}

/// Points at the call in which a sender forgot that it still had to deliver a value, if there is one
/// after its `last` attempt.
fn at_abandonment(
    violation: Violation,
    lab: &Lab,
    trace: &Trace,
    last: &Message,
    value: i64,
) -> Violation {
    let mut replay = lab.clone();
    replay.seek(last.sent.at, u64::MAX);
    let in_the_end = variables(trace.run, last.from);
    let count = |contents: &Datum| occurrences(contents, &Datum::Int(value));
    let shrinks = |(variable, contents): &(Variable, Datum)| {
        let kept = in_the_end.iter().find(|(other, _)| other == variable);
        kept.is_some_and(|(_, kept)| count(kept) < count(contents))
    };
    // Another node's acknowledgement rightly removes the one entry that was kept for that node.
    let is_mistaken = |change: &Change| {
        let [before, after] = [&change.before, &change.after].map(count);
        let is_from_receiver = |message: &Message| {
            (message.from, message.to) == (last.to, last.from)
                && message
                    .delivered
                    .is_some_and(|moment| moment.at == change.at)
        };
        change.node == last.from
            && change.at >= last.sent.at
            && after < before
            && (after == 0 || after + 1 < before || trace.messages.iter().any(is_from_receiver))
    };
    let candidates = variables(replay.scene(), last.from).into_iter();
    let found = candidates.filter(shrinks).find_map(|(variable, _)| {
        let change = variable.changes(lab, lab.now()).find(is_mistaken)?;
        Some((variable, change))
    });
    blame_removal(violation, trace, found, value)
}

/// Points at the call in which a node dropped its note to send a value to one that is `lacking`,
/// before it had ever done so.
fn at_dropped_note(
    violation: Violation,
    lab: &Lab,
    trace: &Trace,
    sent: &Broadcast,
    lacking: &[NodeId],
) -> Violation {
    let is_dropped = |change: &Change| {
        lacking.iter().any(|node| {
            let note = [
                Datum::Text(trace.run.name(*node).to_string()),
                Datum::Int(sent.value),
            ];
            !change.is_restart && links(&change.before, &note) && !links(&change.after, &note)
        })
    };
    let found = (variables(trace.run, sent.origin).into_iter()).find_map(|(variable, _)| {
        let change = variable.changes(lab, lab.now()).find(is_dropped)?;
        Some((variable, change))
    });
    blame_removal(violation, trace, found, sent.value)
}

fn blame_removal(
    violation: Violation,
    trace: &Trace,
    removal: Option<(Variable, Change)>,
    value: i64,
) -> Violation {
    let Some((variable, change)) = removal else {
        return violation;
    };
    let sentence = format!(
        "At {}, {} removed {value} from its variable {}.",
        seconds(change.at),
        trace.run.name(change.node),
        variable.name()
    );
    variable.blame(violation.at(change.at), &change, &sentence)
}

/// Points at the call that removed a value from the variable which a node's final read returned.
fn at_removal(
    violation: Violation,
    lab: &Lab,
    trace: &Trace,
    node: NodeId,
    value: i64,
) -> Violation {
    let mut responses = trace.messages.iter().rev();
    let Some(read) =
        responses.find(|response| response.from == node && trace.is_client(response.to))
    else {
        return violation;
    };
    let mut replay = lab.clone();
    replay.seek(read.sent.at, u64::MAX);
    let returned = read.numbers();
    let variable = variables(replay.scene(), node)
        .into_iter()
        .find(|(_, contents)| {
            !returned.is_empty() && BTreeSet::from_iter(numbers(contents)) == returned
        });
    let Some((variable, _)) = variable else {
        return violation;
    };
    let is_removal = |change: &Change| {
        change.node == node
            && numbers(&change.before).contains(&value)
            && !numbers(&change.after).contains(&value)
    };
    let Some(change) = variable.changes(lab, read.sent.at).find(is_removal) else {
        return violation;
    };
    let at = seconds(change.at);
    let name = variable.name();
    let sentence = format!("At {at}, it removed {value} from its variable {name}.");
    variable.blame(violation.at(read.sent.at), &change, &sentence)
}

pub fn median_latency(lab: &Lab, limit: f64) -> CheckResult {
    let replicas = &lab.scene::<OwnNodes>().system.replicas;
    let median = replicas.latency(0.5);
    let sent = replicas
        .acknowledged()
        .find(|sent| sent.latency() == median);
    let Some(sent) = sent.filter(|_| median.as_millis_f64() >= limit) else {
        return Ok(());
    };
    let example = too_slow(lab, sent);
    let text = format!(
        "The median value took {:.0} ms to reach every node. {}",
        median.as_millis_f64(),
        example.found
    );
    Err(Violation {
        found: text,
        ..example
    })
}

pub fn max_latency(lab: &Lab, limit: f64) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let slowest = run
        .system
        .replicas
        .acknowledged()
        .max_by_key(|sent| sent.latency());
    let Some(sent) = slowest.filter(|sent| sent.latency().as_millis_f64() >= limit) else {
        return Ok(());
    };
    Err(too_slow(lab, sent))
}

fn too_slow(lab: &Lab, sent: &Broadcast) -> Violation {
    let run = lab.scene::<OwnNodes>();
    // Point at the moment just before the value arrives, so that the stage shows the node without
    // it.
    let at = sent
        .received
        .max(sent.received + sent.latency() - Span::from_millis(1));
    let text = format!(
        "{} got {} from a client at {}, but {} was still without it {:.0} ms later, at {}.",
        run.name(sent.origin),
        sent.value,
        seconds(sent.received),
        run.name(sent.straggler),
        sent.latency().as_millis_f64(),
        seconds(at)
    );
    Violation::new(text)
        .at(at)
        .on_node(sent.straggler)
        .marking(mark(sent.value))
}
