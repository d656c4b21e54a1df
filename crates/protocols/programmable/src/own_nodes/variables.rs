//! Following a program's own variables through a run, to find the call that corrupted one.

use std::iter::from_fn;
use std::rc::Rc;

use faultline_runtime::checker::Violation;
use faultline_runtime::code::{Datum, Entries};
use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Time};

use super::OwnNodes;
use crate::host::message::plain;
use crate::host::process::Node;

/// An attribute of a node, or a key of its disk.
#[derive(Clone, PartialEq)]
pub struct Variable {
    key: Datum,
    is_on_disk: bool,
}

/// A call that gave a variable another value.
pub struct Change {
    pub at: Time,
    pub node: NodeId,
    pub before: Datum,
    pub after: Datum,
    /// Whether the node has restarted since it had the earlier value.
    pub is_restart: bool,
}

/// A node's variables with their values; none in memory while it is down.
pub fn variables(run: &Scene<OwnNodes>, node: NodeId) -> Vec<(Variable, Datum)> {
    let mut found = Vec::new();
    for is_on_disk in [false, true] {
        let entries = entries_of(run, node, is_on_disk).into_iter();
        for (key, value) in entries.flat_map(|entries| entries.iter().cloned()) {
            found.push((Variable { key, is_on_disk }, value));
        }
    }
    found
}

fn entries_of(run: &Scene<OwnNodes>, node: NodeId, is_on_disk: bool) -> Option<&Rc<Entries>> {
    match run.node(node) {
        Node::Server(_) if is_on_disk => Some(&run.disk(node).entries),
        Node::Server(server) if !run.is_down(node) => Some(&server.handlers.state),
        _ => None,
    }
}

/// The whole numbers in a value, apart from the keys of its dictionaries.
pub fn numbers(value: &Datum) -> Vec<i64> {
    match value {
        Datum::Int(number) => vec![*number],
        Datum::List(items) => items.iter().flat_map(numbers).collect(),
        Datum::Dict(entries) => entries
            .iter()
            .flat_map(|(_, entry)| numbers(entry))
            .collect(),
        _ => Vec::new(),
    }
}

/// How often a number or a text occurs in a value, the keys of its dictionaries included.
pub fn occurrences(value: &Datum, part: &Datum) -> usize {
    match value {
        Datum::List(items) => items.iter().map(|item| occurrences(item, part)).sum(),
        Datum::Dict(entries) => (entries.iter())
            .map(|(key, entry)| occurrences(key, part) + occurrences(entry, part))
            .sum(),
        _ => usize::from(value == part),
    }
}

/// Whether one item or entry of a collection has all these parts, as `("n2", 7)` and `"n2": {7}` do.
pub fn links(collection: &Datum, parts: &[Datum]) -> bool {
    let has_all = |sides: &[&Datum]| {
        (parts.iter()).all(|part| sides.iter().any(|side| occurrences(side, part) > 0))
    };
    match collection {
        Datum::List(items) => items.iter().any(|item| has_all(&[item])),
        Datum::Dict(entries) => entries.iter().any(|(key, entry)| has_all(&[key, entry])),
        _ => false,
    }
}

impl Variable {
    pub fn name(&self) -> String {
        plain(&self.key)
    }

    /// Replays a run, and yields this variable's changes on all nodes in order.
    pub fn changes(&self, lab: &Lab, until: Time) -> impl Iterator<Item = Change> {
        let mut replay = lab.clone();
        replay.seek(Time::ZERO, u64::MAX);
        let nodes = lab.scene::<OwnNodes>().config().nodes as usize;
        let mut seen: Vec<Option<(Rc<Entries>, u32)>> = vec![None; nodes];
        from_fn(move || {
            loop {
                let run = replay.scene::<OwnNodes>();
                let at = replay.now();
                for node in run.config().servers() {
                    let Some(entries) = entries_of(run, node, self.is_on_disk) else {
                        continue;
                    };
                    let (Some(after), incarnation) =
                        (self.value_in(entries), run.incarnation(node))
                    else {
                        continue;
                    };
                    if let Some((old, old_incarnation)) =
                        seen[node.index()].replace((Rc::clone(entries), incarnation))
                        && !Rc::ptr_eq(&old, entries)
                        && let Some(before) = self.value_in(&old).filter(|before| *before != after)
                    {
                        let before = before.clone();
                        let after = after.clone();
                        let is_restart = incarnation != old_incarnation;
                        return Some(Change {
                            at,
                            node,
                            before,
                            after,
                            is_restart,
                        });
                    }
                }
                if replay.next_time().is_none_or(|next| next > until) || !replay.step() {
                    return None;
                }
            }
        })
    }

    /// Points a violation at one of its changes, which the sentence describes.
    pub fn blame(&self, violation: Violation, change: &Change, sentence: &str) -> Violation {
        let mut violation = violation.and(sentence).on_node(change.node).on_line(None);
        violation.clue.at = Some(change.at);
        violation.clue.message = None;
        violation.suspecting(&self.name())
    }

    fn value_in<'a>(&self, entries: &'a Entries) -> Option<&'a Datum> {
        let entry = entries.iter().find(|(key, _)| *key == self.key);
        entry.map(|(_, value)| value)
    }
}
