//! Checks whether a history of concurrent operations is linearizable.
//!
//! A history is *linearizable* if every operation appears to take effect atomically at some point
//! between its invocation and its response (Herlihy and Wing, "Linearizability: a correctness
//! condition for concurrent objects", 1990). Use [`check`] on a complete history of a register or a
//! key-value store, and [`Incremental`] on one that is still growing.
//!
//! # Example
//!
//! Both reads overlap the write, so either could return the old or the new value. But once one has
//! returned the new value, a later one must not return the old.
//!
//! ```text
//! time      0    10        20   30           40   50
//! client 0  |------------- write 1 ---------------|
//! client 1       |- read 1 |
//! client 2                      |- read None |
//! ```
//!
//! ```
//! use faultline_consistency::linearizability::{Action, Model, Operation, Verdict, check};
//!
//! let operation = |client, action, start, end| {
//!     Operation { client, key: "x".into(), action, start, end: Some(end) }
//! };
//! let history = [
//!     operation(0, Action::Write { value: Some("1".into()) }, 0, 50),
//!     operation(1, Action::Read { result: Some("1".into()) }, 10, 20),
//!     operation(2, Action::Read { result: None }, 30, 40),
//! ];
//!
//! // The closure can end a long search by returning false.
//! assert_eq!(check(Model::Register, &history[..2], &mut || true), Verdict::Linearizable);
//! let verdict = check(Model::Register, &history, &mut || true);
//! assert!(matches!(verdict, Verdict::NotLinearizable { operation: 2, .. }));
//! ```
//!
//! # Algorithm
//!
//! [`check`] is Wing and Gong's search for a linearization, with later improvements:
//! - each key is checked separately (Horn and Kroening, "Faster linearizability checking via
//!   P-compositionality", 2015; the checker Porcupine);
//! - an operation is linearized only when a response requires it, and each configuration is visited
//!   once (Lowe, "Testing for linearizability", 2017: the just-in-time graph search);
//! - a configuration that another subsumes is pruned (`search.rs`);
//! - if timeouts leave too many configurations, a depth-first search looks for a single
//!   linearization (`search/shortcut.rs`).
//!
//! The search takes the responses in order. It therefore finds the first that cannot be linearized,
//! and its configurations cover only the operations that are pending at one time.

mod incremental;
mod key;
mod search;
mod state;

use std::collections::BTreeMap;

pub use incremental::Incremental;
use key::{Event, Key};
use search::{Budget, Search, WIDTHS};

/// A key's value; `None` if it was never written.
pub type Value = Option<String>;

/// The sequential specification of each key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// A register, initially `None`.
    Register,
    /// A string in a key-value store, initially empty. Its `get` is a read, and its `put` a write.
    Kv,
}

/// An operation on one key, from its invocation to its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The invoking client. The verdict does not depend on it, so a client's operations may
    /// overlap.
    pub client: u64,
    /// Keys are independent of each other.
    pub key: String,
    /// The request and its result.
    pub action: Action,
    /// The time of the invocation, in any unit.
    pub start: u64,
    /// The time of the response. With `None` the operation is indeterminate: it may have taken
    /// effect at any time after `start`, or never. An operation that ends exactly when another
    /// starts is concurrent with it.
    pub end: Option<u64>,
}

/// A request with its result. The result is ignored unless the operation has an `end`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Reads the key's value.
    Read {
        /// The value returned.
        result: Value,
    },
    /// Overwrites the key's value.
    Write {
        /// The value written.
        value: Value,
    },
    /// Appends to the key's value.
    Append {
        /// The suffix appended.
        text: String,
    },
    /// Compare-and-set: overwrites the key's value if it equals `expected`.
    Cas {
        /// The value to compare with.
        expected: Value,
        /// The value written if the comparison succeeds.
        new: Value,
        /// The result: whether the comparison succeeded.
        changed: bool,
    },
}

/// The result of [`check`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history has a valid linearization.
    Linearizable,
    /// The history has no valid linearization.
    NotLinearizable {
        /// Index of the first operation that cannot be linearized: the history is linearizable
        /// until just before its response, but not with it.
        operation: usize,
        /// False if the search gave up before it could rule out an earlier violation.
        is_first: bool,
        /// For a read, values that it could legally have returned. The list may be incomplete.
        possible: Vec<Value>,
    },
    /// The search reached its limit of time or memory.
    Undecided,
}

impl Verdict {
    /// Whether the history is linearizable; `None` if that is undecided, which is evidence neither
    /// for the store nor against it.
    pub fn is_linearizable(&self) -> Option<bool> {
        match self {
            Self::Linearizable => Some(true),
            Self::NotLinearizable { .. } => Some(false),
            Self::Undecided => None,
        }
    }

    /// Its name in reports.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::NotLinearizable { .. } => "not-linearizable",
            Self::Undecided => "undecided",
        }
    }
}

/// Checks whether a history is linearizable. Its operations may be listed in any order.
///
/// The time needed can grow exponentially with the number of concurrent operations.
/// `should_continue` is polled every few milliseconds, and the search gives up when it returns
/// `false`. It also gives up if it would need more than about a hundred megabytes.
pub fn check(
    model: Model,
    history: &[Operation],
    should_continue: &mut dyn FnMut() -> bool,
) -> Verdict {
    check_borrowed(model, &history.iter().collect::<Vec<_>>(), should_continue)
}

/// Like [`check`], for operations that are kept elsewhere and would be costly to copy.
pub fn check_borrowed(
    model: Model,
    history: &[&Operation],
    should_continue: &mut dyn FnMut() -> bool,
) -> Verdict {
    let mut by_key: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, operation) in history.iter().enumerate() {
        by_key.entry(&operation.key).or_default().push(index);
    }
    let mut undecided: Vec<Key> = by_key
        .values()
        .map(|indices| Key::new(model, history, indices, None))
        .collect();
    let mut budget = Budget::new(should_continue);
    let mut first = None;
    let mut possibly_first = None;
    // The width limits how many configurations a search keeps. A narrow search often finds an
    // order, and a wide one can use up the whole budget, so search every key at one width before
    // trying the next.
    for width in WIDTHS {
        undecided.retain(
            |key| match key.first_unexplained(first, width, &mut budget) {
                Unexplained::None => false,
                Unexplained::First(event) => {
                    first = Some(event);
                    false
                }
                Unexplained::GaveUp(event) => {
                    possibly_first = possibly_first.or(event);
                    true
                }
            },
        );
    }
    let is_first = undecided.is_empty();
    match first.or(possibly_first) {
        None if is_first => Verdict::Linearizable,
        None => Verdict::Undecided,
        Some(event) => {
            let operation = event.operation;
            let indices = &by_key[history[operation].key.as_str()];
            let possible = match history[operation].action {
                Action::Read { .. } => Key::new(model, history, indices, Some(operation))
                    .possible_results(event, &mut budget),
                _ => Vec::new(),
            };
            Verdict::NotLinearizable {
                operation,
                is_first,
                possible,
            }
        }
    }
}

/// The first response of a key that no order explains.
enum Unexplained {
    /// Every response is explained.
    None,
    First(Event),
    /// The search gave up. If an event is given, a violation exists, and that event may be the
    /// first.
    GaveUp(Option<Event>),
}

impl Key<'_> {
    /// Finds the key's first unexplained response among the events before `before`, or among all
    /// events if that is `None`.
    fn first_unexplained(
        &self,
        before: Option<Event>,
        width: usize,
        budget: &mut Budget,
    ) -> Unexplained {
        let until = before.map_or(self.events.len(), |event| self.position_of(event));
        let mut low = match self.search(until, width, budget) {
            Search::Explained(_) => return Unexplained::None,
            Search::GaveUp => return Unexplained::GaveUp(None),
            Search::Unexplained(at) => at,
        };
        // The search above used the results of cas operations that fail after response `low`. In a
        // shorter prefix such a cas is still pending, so it might have changed the key and explain
        // that response, in which case a later response is the first violation. Binary search for
        // the first violation, starting with `low` because that is usually the answer.
        let mut high = until - 1;
        let mut probe = low;
        while low < high {
            match self.search(probe + 1, width, budget) {
                Search::Explained(_) => low = probe + 1,
                Search::Unexplained(_) => high = probe,
                Search::GaveUp => return Unexplained::GaveUp(Some(self.events[low].0)),
            }
            probe = low.midpoint(high);
        }
        Unexplained::First(self.events[low].0)
    }

    /// The results that the read given to `Key::new` as `queried_read` could have returned at this
    /// event.
    fn possible_results(&self, event: Event, budget: &mut Budget) -> Vec<Value> {
        let until = self.position_of(event) + 1;
        // The possible results are only a hint in the report, so try only the narrowest searches.
        let seen = WIDTHS[..3]
            .iter()
            .find_map(|width| match self.search(until, *width, budget) {
                Search::Explained(seen) => Some(seen),
                _ => None,
            });
        let seen = seen.into_iter().flatten();
        let mut possible_results: Vec<_> =
            seen.filter_map(|state| self.texts.value(state)).collect();
        possible_results.sort_unstable();
        possible_results.dedup();
        possible_results
    }

    /// The number of events before this one.
    fn position_of(&self, event: Event) -> usize {
        self.events.partition_point(|(other, _)| *other < event)
    }
}
