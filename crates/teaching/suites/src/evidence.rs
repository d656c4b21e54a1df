//! The place in a failed run at which the page's *Show me* button opens it.

use faultline_curriculum::suite::Failure;
use faultline_systems::Lab;
use faultline_systems::checker::{Call, StageView, Violation};
use faultline_systems::commands::Names;
use serde::{Deserialize, Serialize};

/// The request, node and moment that a failure names, and how to show them.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Evidence {
    /// The exact time, in nanoseconds.
    pub at: u64,
    /// The end of the test's run, in nanoseconds.
    pub until: u64,
    /// The name of the node whose code should be looked at.
    pub node: Option<String>,
    /// The ID of the message concerned, as `Lab::message` takes it.
    pub message: Option<String>,
    /// The argument concerned, for a function that is called in batches, such as a hash.
    pub key: Option<String>,
    /// The name of a variable, in memory or on disk, that is worth comparing across the nodes.
    pub variable: Option<String>,
    /// The name of a variable of that node which holds a wrong value.
    pub suspect: Option<String>,
    /// The view that shows the failure; none to keep the view of the lesson's step.
    pub view: Option<StageView>,
    /// The labels that the stage should highlight, such as "value 17".
    pub marks: Vec<String>,
}

/// A failure with its evidence. `Failure` is a released type, so it cannot gain a field.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Finding {
    /// The failure.
    #[serde(flatten)]
    pub failure: Failure,
    /// Where *Show me* opens it.
    pub evidence: Evidence,
    /// When the violation becomes visible, in nanoseconds, which may be long after its cause.
    #[serde(skip)]
    pub(crate) shows_at: u64,
}

impl Evidence {
    pub(crate) fn new(violation: &Violation, names: Names, until: u64) -> Self {
        let clue = &violation.clue;
        Self {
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
}

/// Adds the message that a violation's node was handling, if the node made only one call at that time.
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
