//! Checkers for an exercise in which the client n1 sends numbered orders to the server n4, through
//! the gateways n2 and n3.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_sim::{NodeId, Span, Time};

use super::CheckResult;
use super::trace::{Message, Trace, span};
use crate::sentences::{quoted, seconds};

const CLIENT: NodeId = NodeId(0);
const SERVER: NodeId = NodeId(3);
/// An attempt that was sent less than this long ago may still succeed.
const IN_FLIGHT_GRACE: Span = Span::from_secs(1);

/// The order number in a message of this type.
fn number(message: &Message, kind: &str) -> Option<String> {
    message.field("number").filter(|_| message.kind() == kind)
}

/// The orders that the client sent, with their numbers.
fn orders<'a>(trace: &'a Trace) -> impl Iterator<Item = (&'a Message, String)> {
    let messages = trace.messages.iter();
    let sent = messages.filter(|message| message.from == CLIENT && !message.is_duplicate);
    sent.filter_map(|message| Some((message, number(message, "order")?)))
}

fn blame(message: &Message, text: String) -> CheckResult {
    let violation = Violation::new(text).in_call(message.sending());
    Err(violation.on_line(message.line()))
}

pub fn distinct_orders(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let mut numbers = BTreeSet::new();
    for (message, number) in orders(&trace) {
        numbers.insert(number.clone());
        if numbers.len() as f64 > limit {
            let text = format!(
                "At {}, n1 sent order {number}, after {limit} other numbers. The server takes every \
                 new number for a new order.",
                seconds(message.sent.at)
            );
            return blame(message, text);
        }
    }
    Ok(())
}

pub fn uses_gateways(lab: &Lab) -> CheckResult {
    let trace = Trace::of(lab)?;
    let mut messages = trace.messages.iter();
    let Some(direct) = messages.find(|message| (message.from, message.to) == (CLIENT, SERVER))
    else {
        return Ok(());
    };
    let at = seconds(direct.sent.at);
    blame(
        direct,
        format!(
            "At {at}, n1 sent {} directly to n4.",
            quoted(&direct.kind())
        ),
    )
}

pub fn orders_sent(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let sent: Vec<_> = orders(&trace).collect();
    let Some((excess, order)) = sent.get(limit as usize) else {
        return Ok(());
    };
    let text = format!(
        "n1 sent {} order messages. It went over the limit at {}, with order {order}.",
        sent.len(),
        seconds(excess.sent.at)
    );
    blame(excess, text)
}

/// When the client received an acknowledgement of each order.
fn acknowledgements(trace: &Trace) -> BTreeMap<String, Time> {
    let mut times = BTreeMap::new();
    for message in trace.messages.iter().filter(|message| message.to == CLIENT) {
        if let (Some(order), Some(delivered)) = (number(message, "done"), message.delivered) {
            times.entry(order).or_insert(delivered.at);
        }
    }
    times
}

pub fn orders_stop(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let recovered = trace.last_fault().unwrap_or(Time::ZERO);
    let acknowledged = acknowledgements(&trace);
    for (message, order) in orders(&trace) {
        if let Some(&at) = acknowledged.get(&order)
            && message.sent.at > at.max(recovered) + span(limit)
        {
            let text = format!(
                "n1 was still resending order {order} at {}, although it had received the \
                 response at {}.",
                seconds(message.sent.at),
                seconds(at)
            );
            return blame(message, text);
        }
    }
    Ok(())
}

/// The orders that reached the server, without any that another node made up.
fn stored(trace: &Trace) -> BTreeSet<String> {
    let mut holders = BTreeSet::new();
    for message in trace
        .messages
        .iter()
        .filter(|message| message.delivered.is_some())
    {
        if let Some(order) = number(message, "order")
            && (message.from == CLIENT || holders.contains(&(message.from, order.clone())))
        {
            holders.insert((message.to, order));
        }
    }
    let at_server = holders.into_iter().filter(|(node, _)| *node == SERVER);
    at_server.map(|(_, order)| order).collect()
}

pub fn orders_arrive(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let stored = stored(&trace);
    if stored.len() as f64 >= limit {
        return Ok(());
    }
    let count = format!("n4 received {} of the {limit} orders.", stored.len());
    let lost = orders(&trace).find(|(_, number)| !stored.contains(number));
    let latest = || orders(&trace).last();
    let Some((_, order)) = lost.or_else(latest) else {
        let text = format!("n1 had not sent any order by {}.", seconds(lab.now()));
        return Err(Violation::new(text).on_node(CLIENT));
    };
    let is_about_order = |message: &&Message, kind| number(message, kind).as_ref() == Some(&order);
    if let Some(&at) = acknowledgements(&trace).get(&order) {
        let text = format!(
            "{count} n1 sent no new order after order {order} was acknowledged at {}.",
            seconds(at)
        );
        return Err(Violation::new(text).at(at).on_node(CLIENT));
    }
    let attempts = orders(&trace).filter(|(_, number)| *number == order);
    // An attempt that is still under way at the end explains nothing.
    let is_recent = |message: &Message| message.sent.at + IN_FLIGHT_GRACE > lab.now();
    let attempts = attempts.map(|(message, _)| message);
    let last = attempts.max_by_key(|message| (!is_recent(message), message.sent));
    let last = last.expect("the client sent this order");
    // The attempt may have failed on any hop, there or back.
    let hops = trace
        .messages
        .iter()
        .filter(|message| message.sent >= last.sent);
    let mut hops =
        hops.filter(|message| is_about_order(message, "order") || is_about_order(message, "done"));
    let outcome = match hops.find(|message| message.dropped.is_some()) {
        Some(hop) => trace.why_undelivered(hop),
        None => "no response came".into(),
    };
    let gateway = trace.run.name(last.to);
    let at = seconds(last.sent.at);
    let text = format!("{count} n1 last sent order {order} at {at}, to {gateway}, but {outcome}.");
    blame(last, text)
}
