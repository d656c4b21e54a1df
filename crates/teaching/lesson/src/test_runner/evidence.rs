//! The place in a failed run at which the page's *Show me* button opens it.

use faultline_systems::Lab;
use faultline_systems::checker::{Call, StageView, Violation};
use faultline_systems::commands::Names;

use crate::suite::Evidence;

/// Where a violation is to be shown, in a run that ends at `until`.
pub(crate) fn of(violation: &Violation, names: Names, until: u64) -> Evidence {
    let clue = &violation.clue;
    Evidence {
        at: clue.at.or(violation.at).map_or(until, |at| at.as_nanos()),
        until,
        node: clue.node.map(|node| names.of(node).to_string()),
        message: clue.message.map(|id| names.message(id)),
        key: clue.key.clone(),
        variable: clue.variable.map(str::to_owned),
        suspect: clue.suspect.clone(),
        view: clue.view.or(clue.node.map(|_| StageView::Cluster)),
        marks: clue.marks.clone(),
    }
}

/// Adds the message that a violation's node was handling, if the node made only one call at that
/// time.
pub(crate) fn with_message(violation: Violation, lab: &Lab) -> Violation {
    let (Some(at), Some(node), None) = (violation.at, violation.clue.node, violation.clue.at)
    else {
        return violation;
    };
    let mut calls = Call::triggers(lab, at)
        .filter_map(Call::of)
        .filter(|call| call.node == node);
    match (calls.next(), calls.next()) {
        (Some(call), None) => violation.in_call(call),
        _ => violation,
    }
}
