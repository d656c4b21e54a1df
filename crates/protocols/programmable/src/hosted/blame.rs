//! Finding the call of the learner's code behind a protocol's violation.

use std::iter::successors;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Call, Violation};
use faultline_sim::{Entry, EntryId, Kind, NodeId, Time};

use super::Hosted;
use super::cause::Cause;
use crate::sentences::{quoted, seconds};

/// Whether a learner's program may replace a node's class.
pub fn is_replaceable(lab: &Lab, node: NodeId) -> bool {
    !lab.scene::<Hosted>().system.setup.class(node).is_fixed
}

/// The node that runs the learner's code, if only one does.
pub fn only_suspect(lab: &Lab) -> Option<NodeId> {
    let mut nodes = lab.kernel().ids().filter(|node| is_replaceable(lab, *node));
    nodes.next().filter(|_| nodes.next().is_none())
}

/// The trace entry that triggered a handler call at this time, on `node` if one is given. Checkers
/// mostly judge messages, so calls that sent one are preferred. None if the candidates are on
/// several nodes.
pub fn trigger(lab: &Lab, at: Time, node: Option<NodeId>) -> Option<&Entry> {
    let triggers = Call::triggers(lab, at).filter(|entry| node.is_none() || entry.node == node);
    let mut triggers: Vec<_> = triggers.collect();
    let has_sent = |trigger: &&Entry| {
        let mut effects = lab
            .entries(trigger.id.0, usize::MAX)
            .take_while(|entry| entry.time == at);
        effects
            .any(|entry| entry.cause == Some(trigger.id) && matches!(entry.kind, Kind::Sent { .. }))
    };
    if triggers.iter().any(has_sent) {
        triggers.retain(has_sent);
    }
    let last = triggers.pop()?;
    triggers
        .iter()
        .all(|other| other.node == last.node)
        .then_some(last)
}

/// Blames a failed check on the handler call that `trigger` began. If that call ran on a node whose
/// class the learner cannot replace, this follows the causes back to a message sent by the
/// learner's code, and blames the call that sent it.
pub fn at_trigger(violation: Violation, lab: &Lab, trigger: &Entry) -> Violation {
    let entry = |id: EntryId| lab.entries(id.0, 1).find(|entry| entry.id == id);
    let mut causes = successors(Some(trigger), |effect| entry(effect.cause?));
    let origin = causes.find(|cause| {
        cause.node.is_some_and(|node| is_replaceable(lab, node))
            && (cause.id == trigger.id || matches!(cause.kind, Kind::Sent { .. }))
    });
    let Some((origin, call)) = origin.and_then(|origin| Some((origin, Call::of(origin)?))) else {
        return violation;
    };
    let (Kind::Sent { to, .. }, Some(payload)) = (&origin.kind, &origin.payload) else {
        return violation.in_call(call);
    };
    let run = lab.scene::<Hosted>();
    violation.in_call(call).and(&format!(
        "This goes back to the {} that {} sent to {} at {}.",
        quoted(&payload.label()),
        run.name(call.node),
        run.name(*to),
        seconds(call.at)
    ))
}

/// Points at the call that a violation names as its cause.
pub fn at_cause(mut violation: Violation, lab: &Lab, cause: &Cause) -> Violation {
    violation = match trigger(lab, cause.at, Some(cause.node)) {
        Some(trigger) => at_trigger(violation, lab, trigger),
        None => violation.in_call(Call {
            at: cause.at,
            node: cause.node,
            message: None,
        }),
    };
    match &cause.variable {
        Some(variable) => violation.suspecting(variable),
        None => violation,
    }
}

/// Points at the call that received what one node sent to another at a time.
pub fn at_receipt(
    violation: Violation,
    lab: &Lab,
    [sender, receiver]: [NodeId; 2],
    sent: Time,
) -> Violation {
    let mut entries = lab.entries(0, usize::MAX);
    let request = entries.find_map(|entry| match entry.kind {
        Kind::Sent { id, to, .. } if (id.from, to, entry.time) == (sender, receiver, sent) => {
            Some(id)
        }
        _ => None,
    });
    let delivery = entries
        .find(|entry| matches!(entry.kind, Kind::Delivered { id, .. } if Some(id) == request));
    let name = lab.scene::<Hosted>().name(receiver);
    match delivery.and_then(Call::of) {
        Some(call) => violation
            .in_call(call)
            .and(&format!("{name} received it at {}.", seconds(call.at))),
        None => violation.on_node(receiver),
    }
}
