//! Checks on the reads of a grow-only counter.

use std::collections::BTreeMap;

use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_runtime::code::Datum;
use faultline_sim::{Fault, NodeId, Span, Time};

use super::super::OwnNodes;
use super::super::variables::{Change, Variable, numbers, variables};
use super::CheckResult;
use super::trace::{Exchange, Message, Trace};
use crate::sentences::seconds;

/// The response to a request of this type, if the request succeeded.
fn success<'a>(exchange: &Exchange<'a>, kind: &str) -> Option<&'a Message> {
    let response = exchange
        .response
        .filter(|message| message.kind() != "error");
    response.filter(|_| exchange.request.kind() == kind)
}

/// The response to a read, and the count in it.
fn read<'a>(exchange: &Exchange<'a>) -> Option<(&'a Message, i64)> {
    let response = success(exchange, "read")?;
    Some((response, response.number("value")?))
}

fn wrong_read(text: String, response: &Message) -> Violation {
    let violation = Violation::new(text).in_call(response.sending());
    violation.on_line(response.line())
}

fn total(value: &Datum) -> i64 {
    numbers(value).into_iter().fold(0, i64::saturating_add)
}

/// Finds the variable that holds a program's count: the one whose numbers have added up to the
/// result of each of this node's reads so far.
fn find_count_variable(lab: &Lab, trace: &Trace, node: NodeId, until: Time) -> Option<Variable> {
    let exchanges = trace.exchanges();
    let mut reads: Vec<_> = exchanges.iter().filter_map(read).collect();
    reads.retain(|(response, _)| response.from == node && response.sent.at <= until);
    reads.sort_by_key(|(response, _)| response.sent);
    let mut replay = lab.clone();
    let mut candidates = None::<Vec<Variable>>;
    for (response, count) in &reads {
        replay.seek(response.sent.at, u64::MAX);
        let matching = variables(replay.scene(), node)
            .into_iter()
            .filter(|(variable, value)| {
                total(value) == *count
                    && candidates
                        .as_ref()
                        .is_none_or(|known| known.contains(variable))
            });
        candidates = Some(matching.map(|(variable, _)| variable).collect());
    }
    // Require a read above 0, because any empty variable adds up to 0.
    let has_counted = reads.iter().any(|(_, count)| *count > 0);
    candidates.filter(|_| has_counted)?.into_iter().next()
}

/// For a read that is too low, points the violation at the first call that lowered its node's
/// count. A node may forget others' additions in a crash, so a restart is blamed only if the count
/// falls below `own_total`, the node's own additions.
fn at_decrease(
    violation: Violation,
    lab: &Lab,
    trace: &Trace,
    read: &Message,
    own_total: Option<i64>,
) -> Violation {
    let Some(variable) = find_count_variable(lab, trace, read.from, read.sent.at) else {
        return violation;
    };
    let is_decrease = |change: &Change| {
        let after = total(&change.after);
        change.node == read.from
            && after < total(&change.before)
            && (!change.is_restart || own_total.is_some_and(|own_total| after < own_total))
    };
    let Some(change) = variable.changes(lab, read.sent.at).find(is_decrease) else {
        return violation;
    };
    variable.blame(
        violation,
        &change,
        &format!("{}.", describe_change(trace, &variable, &change)),
    )
}

/// For a read that is too high, points the violation at the first call that raised any node's count
/// beyond what clients had added.
pub fn at_excess(violation: Violation, lab: &Lab, node: NodeId, until: Time) -> Violation {
    let Ok(trace) = Trace::of(lab) else {
        return violation;
    };
    let Some(variable) = find_count_variable(lab, &trace, node, until) else {
        return violation;
    };
    let added = |at: Time| -> i64 {
        let requests = trace.run.system.judge.history.iter();
        let begun = requests.take_while(|request| request.start <= at);
        begun
            .filter_map(|request| request.body.number("delta"))
            .sum()
    };
    let is_excess = |change: &Change| total(&change.after) > added(change.at);
    let Some(change) = variable.changes(lab, until).find(is_excess) else {
        return violation;
    };
    let sentence = format!(
        "{}, although clients had added only {}.",
        describe_change(&trace, &variable, &change),
        added(change.at)
    );
    variable.blame(violation, &change, &sentence)
}

/// Describes a change of the count, as in "At 2.5 s, the total in n1's variable counts went from 9
/// to 7".
fn describe_change(trace: &Trace, variable: &Variable, change: &Change) -> String {
    format!(
        "At {}, the total in {}'s variable {} went from {} to {}",
        seconds(change.at),
        trace.run.name(change.node),
        variable.name(),
        total(&change.before),
        total(&change.after)
    )
}

/// The first of these additions that a node acknowledged without storing it or passing it on.
/// `count` is what the read that lacks them returned.
fn ignored_addition<'a>(
    lab: &Lab,
    trace: &Trace,
    exchanges: impl Iterator<Item = &'a Exchange<'a>>,
    count: i64,
) -> Option<Violation> {
    let mut replay = lab.clone();
    let mut had_effect = |exchange: &Exchange, ack: &Message| {
        let [before, after] = [exchange.received.at - Span::from_nanos(1), ack.sent.at].map(|at| {
            replay.seek(at, u64::MAX);
            let run = replay.scene::<OwnNodes>();
            (
                run.node(ack.from).state().clone(),
                run.disk(ack.from).entries.clone(),
            )
        });
        let passes_on = |message: &Message| {
            message.from == ack.from
                && !trace.is_client(message.to)
                && (exchange.received.at..=ack.sent.at).contains(&message.sent.at)
        };
        before != after || trace.messages.iter().any(passes_on)
    };
    // A node may rightly ignore a late request that its client has given up on.
    let was_counted = |exchange: &&Exchange| {
        let mut requests = trace.run.system.judge.history.iter();
        requests.any(|request| {
            request.is_ok()
                && (request.client, request.start)
                    == (exchange.request.from, exchange.request.sent.at)
        })
    };
    let additions = exchanges.filter(was_counted).filter_map(|exchange| {
        let ack = success(exchange, "add")?;
        let delta = exchange.request.number("delta")?;
        // An acknowledgement sent before this request arrived must have answered a duplicate of it,
        // so skip such additions.
        (delta > 0 && ack.sent > exchange.received).then_some((exchange, ack, delta))
    });
    let (stored, ignored): (Vec<_>, Vec<_>) =
        additions.partition(|(exchange, ack, _)| had_effect(exchange, ack));
    // If no addition had a visible effect, the program may be counting where its state does not
    // show, such as in a global variable. Blame an addition then only if the read returned zero and
    // no crash explains that.
    let (exchange, ack, delta) = ignored.first()?;
    let crash = trace.interruption(ack.from, ack.sent.at, lab.now());
    if stored.is_empty() && (count > 0 || crash.is_some()) {
        return None;
    }
    let text = format!(
        "{} received {}'s addition of {delta} at {} and acknowledged it, but its state did not \
         change.",
        trace.run.name(ack.from),
        trace.run.name(ack.to),
        seconds(exchange.received.at)
    );
    Some(Violation::new(text).in_call(exchange.request.handling()))
}

pub fn own_additions(lab: &Lab) -> CheckResult {
    let trace = Trace::of(lab)?;
    let exchanges = trace.exchanges();
    let addition = |exchange| Some((success(exchange, "add")?, exchange.request.number("delta")?));
    let additions: Vec<_> = exchanges.iter().filter_map(addition).collect();
    for exchange in &exchanges {
        let Some((response, count)) = read(exchange) else {
            continue;
        };
        let node = response.from;
        let earlier = additions.iter();
        let earlier = earlier.filter(|(ack, _)| ack.from == node && ack.sent < exchange.received);
        let own_total: i64 = earlier.map(|(_, delta)| delta).sum();
        if count < own_total {
            let name = trace.run.name(node);
            let at = seconds(response.sent.at);
            let mut text = format!(
                "{name} returned {count} at {at}, although it had acknowledged additions of {own_total} \
                 itself."
            );
            let earlier = exchanges
                .iter()
                .filter(|other| other.request.to == node && other.received < exchange.received);
            if let Some(ignored) = ignored_addition(lab, &trace, earlier, count) {
                return Err(ignored.and(&text).at(response.sent.at));
            }
            if let Some(crash) = trace.interruption(node, Time::ZERO, response.sent.at) {
                text += &format!(" It had crashed at {}.", seconds(crash));
            }
            let violation = wrong_read(text, response);
            return Err(at_decrease(
                violation,
                lab,
                &trace,
                response,
                Some(own_total),
            ));
        }
    }
    Ok(())
}

pub fn monotonic_reads(lab: &Lab) -> CheckResult {
    let trace = Trace::of(lab)?;
    let exchanges = trace.exchanges();
    let reads = exchanges
        .iter()
        .filter_map(|exchange| Some((exchange.received, read(exchange)?)));
    let by_arrival: BTreeMap<_, _> = reads.collect();
    let mut latest = BTreeMap::new();
    for (received, (response, count)) in by_arrival {
        let node = response.from;
        let now = response.sent.at;
        if let Some((before, higher)) = latest.insert(node, (response.sent, count))
            && count < higher
            && before < received
            && trace.interruption(node, before.at, now).is_none()
        {
            let text = format!(
                "{} returned {higher} at {}, but only {count} at {}. The counter went backwards.",
                trace.run.name(node),
                seconds(before.at),
                seconds(now)
            );
            let violation = wrong_read(text, response);
            return Err(at_decrease(violation, lab, &trace, response, None));
        }
    }
    Ok(())
}

pub fn converges(lab: &Lab) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let replicas = &run.system.replicas;
    let Some((node, count)) = replicas.first_undercount(run.config()) else {
        return Ok(());
    };
    let name = run.name(node);
    let added = replicas.added;
    let trace = Trace::of(lab)?;
    let mut responses = trace.messages.iter();
    let response = responses.rfind(|message| message.from == node && trace.is_client(message.to));
    let read_at = response.map_or(lab.now(), |message| message.sent.at);
    let mut text = format!(
        "The final read at {name} returned {count} at {}, but the acknowledged additions come to \
         {added}.",
        seconds(read_at)
    );
    if let Some(ignored) = ignored_addition(lab, &trace, trace.exchanges().iter(), count) {
        return Err(ignored.and(&text).at(read_at));
    }
    let mut inbound = trace.messages.iter();
    match inbound.rfind(|message| message.to == node && !trace.is_client(message.from)) {
        None => text += &format!(" No other node sent {name} anything."),
        Some(last) if last.dropped.is_some() => {
            let at = seconds(last.sent.at);
            let outcome = trace.why_undelivered(last);
            let sender = run.name(last.from);
            text += &format!(" {sender} last sent {name} an update at {at}, but {outcome}.");
            return Err(Violation::new(text)
                .in_call(last.sending())
                .on_line(last.line()));
        }
        Some(_) => {
            let crash = trace.faults.iter().find_map(|(at, fault)| match fault {
                Fault::Crash { node } => Some((run.name(*node), seconds(*at))),
                _ => None,
            });
            if let Some((crashed, at)) = crash {
                text += &format!(" Did everything survive the crash of {crashed} at {at}?");
            }
        }
    }
    let violation = Violation::new(text).at(read_at).on_node(node);
    Err(match response {
        Some(response) => at_decrease(violation, lab, &trace, response, None),
        None => violation,
    })
}
