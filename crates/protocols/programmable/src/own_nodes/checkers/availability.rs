//! Whether clients get their responses.

use faultline_runtime::checker::Violation;
use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Time};

use super::super::judge::Failure;
use super::super::{OwnNodes, machines};
use super::Checked;
use super::trace::{Exchange, Trace, seconds, span};

/// Judged at the node, so that a message lost between it and its client is not held against it.
pub fn responds(lab: &Lab, limit: f64) -> Checked {
    let trace = Trace::of(lab)?;
    for exchange in trace.exchanges() {
        let Exchange {
            request,
            received,
            response,
        } = exchange;
        let deadline = received.at + span(limit);
        let in_time = response.filter(|one| one.sent.at <= deadline);
        let is_excused = || {
            deadline > lab.now()
                || (trace.interruption(request.to, received.at, deadline)).is_some()
        };
        if in_time.map_or_else(is_excused, |one| one.kind() != "error") {
            continue;
        }
        let (node, client) = (trace.run.name(request.to), trace.run.name(request.from));
        let (kind, at) = (request.kind(), seconds(received.at));
        let unmatched = trace.messages.iter().find(|one| {
            (one.from, one.to) == (request.to, request.from)
                && one.sent > received
                && one.number("in_reply_to").is_none()
        });
        let (outcome, shown) = match (response, unmatched) {
            _ if in_time.is_some() => ("and replied with an error.".into(), response),
            (Some(one), _) => (
                format!("but did not reply until {}.", seconds(one.sent.at)),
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
        let found = format!("{node} received {client}'s {kind} request at {at}, {outcome}");
        let violation = Violation::new(found).at(shown.map_or(deadline, |one| one.sent.at));
        return Err(violation.on_line(shown.and_then(|one| one.line())));
    }
    Ok(())
}

pub fn available(lab: &Lab, limit: f64) -> Checked {
    let run = lab.scene::<OwnNodes>();
    let judge = &run.system.judge;
    let last_fault = Trace::of(lab)?.last_fault();
    let from = last_fault.unwrap_or(Time::ZERO) + span(limit);
    let is_late = |(_, failure): &&(Time, Failure)| failure.sent >= from;
    let mut failures = judge.failures.iter().filter(is_late);
    if let Some((at, failure)) = failures.find(|(_, one)| can_serve(run, one)) {
        let (client, node) = (run.name(failure.client), run.name(failure.machine));
        let (request, sent) = (failure.ask.body(), seconds(failure.sent));
        let network = match last_fault {
            Some(at) => format!("The last fault or repair was at {}.", seconds(at)),
            None => "There had been no faults.".into(),
        };
        let found = format!(
            "{client} sent a {} request at {sent}, but got no successful response from {node}. \
             {network}",
            request.kind()
        );
        return Err(Violation::new(found).at(*at));
    }
    match judge.last_success {
        Some(sent) if sent >= from => Ok(()),
        _ => Err(Violation::undecided(format!(
            "No request after {} was completed, so availability could not be checked.",
            seconds(from)
        ))),
    }
}

/// Whether the faults that remain at the end leave the node in touch with its client and a majority.
fn can_serve(run: &Scene<OwnNodes>, failure: &Failure) -> bool {
    let (network, node) = (run.network(), failure.machine);
    let is_in_touch = |other: &NodeId| {
        run.running().any(|one| one == *other)
            && (*other == node || !network.is_cut(node, *other) && !network.is_cut(*other, node))
    };
    is_in_touch(&node)
        && is_in_touch(&failure.client)
        && machines(run).filter(is_in_touch).count() * 2 > run.config().nodes as usize
}
