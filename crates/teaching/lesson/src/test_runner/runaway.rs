//! Detects early that a program's messages or timers multiply, which makes its runs very slow.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use faultline_sim::{Described, Entry, Kind, Span, Time};
use faultline_systems::commands::Names;
use faultline_systems::text::grouped;
use faultline_systems::{Lab, checkers};

use crate::suite::{self, Requirement};

/// The name of the checker that limits a node's messages per second.
const NO_STORM: &str = "no-storm";
/// The number of events between two checks for a message storm.
const EVENTS_PER_CHECK: u64 = 256;
/// The fewest messages in a second, or timers running at once, that count as multiplying.
const RUNAWAY_MIN: usize = 100;
/// To count as multiplying, they must also be at least this many times the number of distinct
/// messages.
const COPIES_MIN: usize = 3;
/// How many events may follow a message storm before the run is abandoned as too slow. The node
/// that caused the storm is silenced, but it goes on retrying, so events keep coming.
const FLOOD_EVENTS: u64 = 20_000;

/// The way in which a program has run away.
pub(crate) enum Runaway {
    Timers {
        node: String,
        running: usize,
    },
    Messages,
    /// Messages that do not multiply, but never stop.
    Flood,
}

impl fmt::Display for Runaway {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Timers { node, running } => {
                let running = grouped(*running as u64);
                write!(
                    f,
                    "Your timers are multiplying: {node} soon had {running} running at once."
                )
            }
            Self::Messages => {
                f.write_str("Your messages are multiplying: each one that arrives leads to more.")
            }
            Self::Flood => f.write_str(
                "With this flood of messages the run took too long, so it was stopped early.",
            ),
        }
    }
}

/// Whether a violation of this requirement is final, so that the rest of the run cannot undo it.
pub(crate) fn is_final(requirement: &Requirement) -> bool {
    requirement.checker == NO_STORM
        || requirement.kind == suite::Kind::Safety && !requirement.checker.is_empty()
}

/// Runs towards a time, but stops at a message storm or at the program's error.
pub(crate) fn watch(lab: &mut Lab, until: Time, events_max: u64) -> Option<Runaway> {
    let no_storm = checkers(lab.info().name).find(|checker| checker.name == NO_STORM)?;
    while !lab.has_program_ended() && (no_storm.check)(lab, 0.0).is_ok() {
        let before = lab.events();
        lab.seek(until, EVENTS_PER_CHECK);
        if lab.events() == before || lab.events() >= events_max {
            return None;
        }
    }
    let runaway = diagnose(lab);
    if runaway.is_some() || lab.has_program_ended() {
        return runaway;
    }
    (!lab.seek(until, FLOOD_EVENTS).reached).then_some(Runaway::Flood)
}

/// Examines the busiest node's activity in the last second in which anything was sent.
fn diagnose(lab: &Lab) -> Option<Runaway> {
    let entries = || lab.entries(0, usize::MAX);
    let sends = || entries().filter(|entry| matches!(entry.kind, Kind::Sent { .. }));
    let end = sends().last()?.time;
    let mut by_node = BTreeMap::<_, Vec<&Entry>>::new();
    for entry in sends().filter(|entry| entry.time + Span::from_secs(1) >= end) {
        by_node.entry(entry.node?).or_default().push(entry);
    }
    let (node, sent) = by_node.into_iter().max_by_key(|(_, sent)| sent.len())?;
    let distinct: BTreeSet<_> = sent.iter().filter_map(|entry| contents(entry)).collect();
    let too_many = RUNAWAY_MIN.max(COPIES_MIN * distinct.len());
    if sent.len() < too_many {
        return None;
    }
    let mut timers = BTreeMap::<_, BTreeSet<_>>::new();
    let mut deliveries = BTreeSet::new();
    for entry in entries() {
        let running = timers.entry(entry.node).or_default();
        match entry.kind {
            Kind::TimerSet { id, due } if due >= lab.now() => running.insert(id),
            Kind::TimerCancelled { id } | Kind::TimerFired { id } => running.remove(&id),
            Kind::Delivered { .. } if entry.node == Some(node) => deliveries.insert(Some(entry.id)),
            _ => false,
        };
    }
    let (running, owner) = timers
        .iter()
        .map(|(owner, running)| (running.len(), *owner))
        .max()?;
    if running >= too_many {
        let node = Names(&lab.node_names()).of(owner?).to_string();
        return Some(Runaway::Timers { node, running });
    }
    let reactions = sent
        .iter()
        .filter(|entry| deliveries.contains(&entry.cause));
    // Many replies do not show that messages multiply if a fast timer elsewhere prompts them, so
    // also require that few timers have fired.
    let firings = entries().filter(|entry| {
        matches!(entry.kind, Kind::TimerFired { .. }) && entry.time + Span::from_secs(1) >= end
    });
    (reactions.count() >= too_many && firings.count() < RUNAWAY_MIN).then_some(Runaway::Messages)
}

/// A message's receiver, type and fields.
fn contents(entry: &Entry) -> Option<String> {
    let (Kind::Sent { to, .. }, Some(payload)) = (&entry.kind, &entry.payload) else {
        return None;
    };
    Some(format!("{to:?} {}", Described(&**payload)))
}
