//! Lists the faults that could be added to a short run, each aimed at one message or handler call.

use std::ops::RangeInclusive;

use faultline_run::TimedCommand;
use faultline_sim::{Entry, EntryId, FaultKind, Kind, NodeId};
use faultline_systems::Lab;
use faultline_systems::commands::Names;
use faultline_systems::text::listed;

use super::{MILLISECOND_NS, describe_targets, targets};
use crate::suite::plan::Short;
use crate::suite::range::{TimeRange, in_words};

/// A fault that is aimed at one message or handler.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct TargetedFault {
    /// The fault, and its repair if it needs one.
    pub commands: Vec<TimedCommand>,
    /// The trace entry of the send, or of the event that was handled.
    entry: EntryId,
    /// The fault's target, regardless of time: a node, and a type of message or event.
    pub subject: (NodeId, String),
}

impl TargetedFault {
    /// Whether this fault's repair would also end the `later` fault, as `heal` ends every
    /// partition.
    fn cuts_short(&self, later: &Self) -> bool {
        match (&self.commands[..], &later.commands[..]) {
            ([_, repair], [fault, later_repair]) => {
                repair.text == later_repair.text && fault.at < repair.at
            }
            _ => false,
        }
    }
}

fn longest_ms(limits: &Short) -> u64 {
    let ranges = limits.outage.iter().chain(&limits.delay);
    ranges.map(|range| range.high).max().unwrap_or_default()
}

/// The latest time at which a second fault may strike, which is just after the latest possible
/// repair of a first fault.
fn second_until_ms(limits: &Short) -> u64 {
    limits.window.high + longest_ms(limits)
}

/// The time by which both faults of any pair are over, given that each begins in the
/// millisecond after its event.
pub(super) fn end_ms(limits: &Short) -> u64 {
    second_until_ms(limits) + longest_ms(limits) + 1
}

/// Every single fault that could be added to a fault-free run.
pub(super) fn single_faults(limits: &Short, lab: &Lab) -> Vec<TargetedFault> {
    candidates(limits, lab, limits.window.low..=limits.window.high)
}

/// Every second fault that could be added to a run that already has the fault `first`.
pub(super) fn second_faults(
    limits: &Short,
    lab: &Lab,
    first: &TargetedFault,
) -> Vec<TargetedFault> {
    let mut candidates = candidates(limits, lab, limits.window.low..=second_until_ms(limits));
    candidates.retain(|second| {
        let is_of_message = second.commands.len() == 1;
        second.entry > first.entry
            && !first.cuts_short(second)
            && (is_of_message || second.commands[0].at > first.commands[0].at)
    });
    candidates
}

fn candidates(limits: &Short, lab: &Lab, during_ms: RangeInclusive<u64>) -> Vec<TargetedFault> {
    let during = during_ms.start() * MILLISECOND_NS..=during_ms.end() * MILLISECOND_NS;
    let labels = lab.node_names();
    let targets = targets(lab, &limits.on);
    let names = Names(&labels);
    let servers = lab.fault_targets();
    let mut candidates: Vec<TargetedFault> = Vec::new();
    for entry in lab.entries(0, usize::MAX) {
        let Some(node) = entry
            .node
            .filter(|_| during.contains(&entry.time.as_nanos()))
        else {
            continue;
        };
        // Whole milliseconds read well on a timeline.
        let next_millisecond = (entry.time.as_nanos() + 1).next_multiple_of(MILLISECOND_NS);
        let faults = match entry.kind {
            Kind::Sent {
                id,
                to,
                arrives: Some(arrives),
            } if targets.contains(&node) || targets.contains(&to) => {
                let at = next_millisecond.min(arrives.as_nanos().saturating_sub(1));
                let is_internal = servers.contains(&node) && servers.contains(&to);
                message_faults(limits, &names.message(id), at, is_internal)
            }
            Kind::Started | Kind::Delivered { .. } | Kind::TimerFired { .. } | Kind::Commanded
                if targets.contains(&node) =>
            {
                node_faults(limits, &names.of(node), next_millisecond)
            }
            _ => continue,
        };
        for commands in faults {
            // Fault times are rounded up to whole milliseconds, so handlers that run within the
            // same one yield identical faults. Keep only the first.
            let earlier = candidates.iter().rev();
            let mut recent = earlier.take_while(|known| known.commands[0].at >= commands[0].at);
            if !recent.any(|known| known.commands == commands) {
                candidates.push(TargetedFault {
                    commands,
                    entry: entry.id,
                    subject: (node, label(entry)),
                });
            }
        }
    }
    candidates
}

fn message_faults(
    limits: &Short,
    message: &str,
    at: u64,
    is_internal: bool,
) -> Vec<Vec<TimedCommand>> {
    let delays = limits.delay.map_or_else(Vec::new, TimeRange::ends);
    let texts = limits.faults.iter().flat_map(|kind| match kind {
        FaultKind::Loss => vec![format!("drop {message}")],
        FaultKind::Latency => (delays.iter())
            .map(|delay| format!("delay {message} {delay}ms"))
            .collect(),
        // Duplicate only messages between servers, because a client's request must not be
        // repeated without the client's knowledge.
        FaultKind::Duplicate if is_internal => vec![format!("duplicate {message}")],
        _ => Vec::new(),
    });
    texts
        .map(|text| vec![TimedCommand::new(at, text)])
        .collect()
}

fn node_faults(limits: &Short, node: &str, at: u64) -> Vec<Vec<TimedCommand>> {
    let fault = |kind: &FaultKind| {
        let outage = limits.outage?;
        let (repair, lasts) = match kind {
            FaultKind::Crash => (format!("restart {node}"), outage.low),
            FaultKind::Pause => (format!("resume {node}"), outage.high),
            FaultKind::Partition => ("heal".to_owned(), outage.high),
            _ => return None,
        };
        Some(vec![
            TimedCommand::new(at, format!("{kind} {node}")),
            TimedCommand::new(at + lasts * MILLISECOND_NS, repair),
        ])
    };
    limits.faults.iter().filter_map(fault).collect()
}

/// Describes the limits in words, for the learner.
pub(super) fn describe(limits: &Short) -> String {
    let mut message_faults = Vec::new();
    let mut node_faults = Vec::new();
    for kind in &limits.faults {
        match (kind, limits.outage, limits.delay) {
            (FaultKind::Loss, ..) => message_faults.push("lost".to_owned()),
            (FaultKind::Duplicate, ..) => {
                message_faults.push("duplicated (unless it is a client's)".to_owned());
            }
            (FaultKind::Latency, _, Some(delay)) => {
                let delays = listed(delay.ends().into_iter().map(in_words), "or");
                message_faults.push(format!("delayed by {delays}"));
            }
            (FaultKind::Crash, Some(outage), _) => {
                node_faults.push(format!("crashes for {}", in_words(outage.low)));
            }
            (FaultKind::Pause, Some(outage), _) => {
                node_faults.push(format!("pauses for {}", in_words(outage.high)));
            }
            (FaultKind::Partition, Some(outage), _) => {
                node_faults.push(format!("is cut off for {}", in_words(outage.high)));
            }
            _ => {}
        }
    }
    let clauses = [
        ("one message is", message_faults),
        ("after one of its handlers, a node", node_faults),
    ];
    let clauses = clauses.into_iter().filter(|(_, faults)| !faults.is_empty());
    let clauses: Vec<_> = clauses
        .map(|(subject, faults)| format!("{subject} {}", listed(faults, "or")))
        .collect();
    format!(
        "A run is repeated with each possible fault from {}: {}.{} Any of the {} runs that are \
         left add a second fault.",
        limits.window,
        clauses.join("; or "),
        describe_targets(&limits.on),
        limits.runs
    )
}

/// An entry's kind, with the first word of its message, timer or command.
fn label(entry: &Entry) -> String {
    let payload = entry.payload.as_ref().map(|payload| payload.label());
    let first = payload.as_deref().and_then(|label| label.split(' ').next());
    format!("{} {}", entry.kind.name(), first.unwrap_or_default())
}
