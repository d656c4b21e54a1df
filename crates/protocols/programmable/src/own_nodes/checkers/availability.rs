//! Checks that clients get their responses.

use faultline_runtime::checker::Violation;
use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Time};

use super::super::OwnNodes;
use super::CheckResult;
use super::trace::{Exchange, Message, Trace, span};
use crate::host::calls::at_request;
use crate::host::history::Request;
use crate::sentences::seconds;

/// Checks that nodes respond within `limit` seconds. The time is measured at the node, so that a
/// message lost between it and its client is not held against it.
pub fn responds(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    for exchange in trace.exchanges() {
        let Exchange {
            request,
            received,
            response,
        } = exchange;
        let deadline = received.at + span(limit);
        let in_time = response.filter(|reply| reply.sent.at <= deadline);
        let is_excused = || {
            deadline > lab.now()
                || (trace.interruption(request.to, received.at, deadline)).is_some()
        };
        if in_time.map_or_else(is_excused, |reply| reply.kind() != "error") {
            continue;
        }
        let node = trace.run.name(request.to);
        let client = trace.run.name(request.from);
        let kind = request.kind();
        let at = seconds(received.at);
        let unmatched = trace.messages.iter().find(|message| {
            (message.from, message.to) == (request.to, request.from)
                && message.sent > received
                && message.number("in_reply_to").is_none()
        });
        let (outcome, evidence) = match (response, unmatched) {
            (Some(error), _) if in_time.is_some() => (
                format!(
                    "and replied with an error{} at {}.",
                    error
                        .field("code")
                        .map_or(String::new(), |code| format!(" (code {code})")),
                    seconds(error.sent.at)
                ),
                response,
            ),
            (Some(late), _) => (
                format!("but did not reply until {}.", seconds(late.sent.at)),
                response,
            ),
            (None, Some(_)) => (
                format!(
                    "and sent {client} a message that does not say which request it answers. \
                     Respond with reply() instead of send()."
                ),
                unmatched,
            ),
            (None, None) => ("but never replied.".into(), None),
        };
        let text = format!("{node} received {client}'s {kind} request at {at}, {outcome}");
        let violation =
            Violation::new(text).at(evidence.map_or(deadline, |message| message.sent.at));
        let error = in_time.map(Message::sending);
        let violation = violation.in_call(error.unwrap_or(request.handling()));
        return Err(violation.on_line(evidence.and_then(|message| message.line())));
    }
    Ok(())
}

pub fn available(lab: &Lab, limit: f64) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let judge = &run.system.judge;
    let last_fault = Trace::of(lab)?.last_fault();
    let from = last_fault.unwrap_or(Time::ZERO) + span(limit);
    let mut late = judge
        .history
        .iter()
        .filter(|request| request.start >= from && !request.is_final);
    let failures = late
        .clone()
        .filter(|request| !request.is_ok() && can_serve(run, request));
    let ended = failures.filter_map(|request| Some((request.end?, request)));
    if let Some((at, failure)) = ended.min_by_key(|(end, _)| *end) {
        let client = run.name(failure.client);
        let node = run.name(failure.node);
        let request = &failure.body;
        let sent = seconds(failure.start);
        let network = match last_fault {
            Some(at) => format!("The last fault or repair was at {}.", seconds(at)),
            None => "There had been no faults.".into(),
        };
        let text = format!(
            "{client} sent a {} request at {sent}, but got no successful response from {node}. \
             {network}",
            request.kind()
        );
        return Err(at_request(Violation::new(text).at(at), lab, failure));
    }
    if late.any(|request| request.is_ok()) {
        Ok(())
    } else {
        Err(Violation::undecided(format!(
            "No request after {} was completed, so availability could not be checked.",
            seconds(from)
        )))
    }
}

/// Whether, under the faults that remain at the end, the node can reach its client and a majority.
fn can_serve(run: &Scene<OwnNodes>, failure: &Request) -> bool {
    let network = run.network();
    let node = failure.node;
    let is_reachable = |other: &NodeId| {
        run.running().any(|running| running == *other)
            && (*other == node || !network.is_cut(node, *other) && !network.is_cut(*other, node))
    };
    is_reachable(&node)
        && is_reachable(&failure.client)
        && run.config().servers().filter(is_reachable).count() * 2 > run.config().nodes as usize
}
