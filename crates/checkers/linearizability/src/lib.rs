//! Decides whether a recorded history of clients' operations is linearizable.
//!
//! A history is linearizable if each operation can be given one moment between its start and its
//! end at which it takes effect, so that all answers are right (Herlihy and Wing, "Linearizability:
//! a correctness condition for concurrent objects", 1990).
//!
//! [`check`] is Wing and Gong's search for such an order of the operations, with what others have
//! added since:
//! - each key is searched by itself (Horn and Kroening, "Faster linearizability checking via
//!   P-compositionality", 2015; the checker Porcupine);
//! - an operation takes effect only when an answer asks for it, and what several orders lead to is
//!   followed once (Lowe, "Testing for linearizability", 2017: the just-in-time graph search);
//! - an order that can do no more than another one is dropped (`search.rs` says which);
//! - where timeouts leave too many orders, a single one is looked for depth first
//!   (`search/shortcut.rs`).
//!
//! The search goes through a history once, from answer to answer. So it knows the first answer
//! that no order explains, and needs memory for the operations that are open at one time only.
//!
//! [`Incremental`] gives the verdict after every answer of a history that is still growing.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

mod incremental;
mod key;
mod search;
mod state;

use std::collections::BTreeMap;

pub use incremental::Incremental;
use key::{Event, Key};
use search::{Budget, Search, WIDTHS};

/// What a key holds; `None` if it was never written.
pub type Value = Option<String>;

/// What a key is, and holds at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// A register, never written at the start.
    Register,
    /// A text of a key-value store, empty at the start. Its `get` is a read, its `put` a write.
    Kv,
}

/// What a client asked of one key, and what was answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Who asked. The verdict does not depend on it: a client's operations may overlap.
    pub client: u64,
    /// Keys are independent of each other.
    pub key: String,
    /// What was asked and answered.
    pub action: Action,
    /// When it was asked, in any unit.
    pub start: u64,
    /// When it was answered. An operation that was never answered may have taken effect at any
    /// time after its start, or never.
    /// One that ends when another starts is at the same time: either may be first.
    pub end: Option<u64>,
}

/// A request with its answer. The answer counts only if the operation has an end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Asks what the key holds.
    Read {
        /// The answer.
        result: Value,
    },
    /// Replaces what the key holds.
    Write {
        /// What it holds from then on.
        value: Value,
    },
    /// Adds to the end of the text that the key holds.
    Append {
        /// What is added.
        text: String,
    },
    /// Compare and set: replaces what the key holds if it is what was expected.
    Cas {
        /// What the key must hold.
        expected: Value,
        /// What it holds from then on.
        new: Value,
        /// The answer: whether it was replaced.
        changed: bool,
    },
}

/// What [`check`] found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// An order explains all answers.
    Linearizable,
    /// No order explains all answers.
    NotLinearizable {
        /// Whose answer is the first that no order explains, as a place in the history: up to
        /// this answer the history is not linearizable, up to just before it is.
        operation: usize,
        /// False if the search gave up before it was certain that no earlier answer is the first.
        is_first: bool,
        /// For a read: answers that could have been explained, as far as they are known.
        possible: Vec<Value>,
    },
    /// The search gave up.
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

/// Decides whether a history is linearizable. Its operations may stand in any order.
///
/// Deciding can take time that grows exponentially with the operations that are open at one time.
/// `go_on` is asked every few milliseconds, and the search gives up when it answers `false`.
/// It also gives up where it would need more than about a hundred megabytes.
pub fn check(model: Model, history: &[Operation], go_on: &mut dyn FnMut() -> bool) -> Verdict {
    check_borrowed(model, &history.iter().collect::<Vec<_>>(), go_on)
}

/// Like [`check`], for operations that are kept elsewhere and would be costly to copy.
pub fn check_borrowed(
    model: Model,
    history: &[&Operation],
    go_on: &mut dyn FnMut() -> bool,
) -> Verdict {
    let mut by_key: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, operation) in history.iter().enumerate() {
        by_key.entry(&operation.key).or_default().push(place);
    }
    let mut undecided: Vec<Key> = by_key
        .values()
        .map(|places| Key::new(model, history, places, None))
        .collect();
    let mut budget = Budget::new(go_on);
    let mut first = None;
    let mut uncertain = None;
    // A narrow search often finds an order, and a wide one can take all the time there is. So no
    // key is searched widely before all others were searched narrowly.
    for width in WIDTHS {
        undecided.retain(
            |key| match key.first_unexplained(first, width, &mut budget) {
                Unexplained::None => false,
                Unexplained::First(event) => {
                    first = Some(event);
                    false
                }
                Unexplained::GaveUp(event) => {
                    uncertain = uncertain.or(event);
                    true
                }
            },
        );
    }
    let is_first = undecided.is_empty();
    match first.or(uncertain) {
        None if is_first => Verdict::Linearizable,
        None => Verdict::Undecided,
        Some(event) => {
            let operation = event.operation;
            let places = &by_key[history[operation].key.as_str()];
            let possible = match history[operation].action {
                Action::Read { .. } => {
                    Key::new(model, history, places, Some(operation)).answers(event, &mut budget)
                }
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

/// The first answer of a key that no order explains.
enum Unexplained {
    /// There is none.
    None,
    First(Event),
    /// It was not found. If an event is given, there is one, and this may be it.
    GaveUp(Option<Event>),
}

impl Key<'_> {
    /// Searches the history before this event, or all of it.
    fn first_unexplained(
        &self,
        before: Option<Event>,
        width: usize,
        budget: &mut Budget,
    ) -> Unexplained {
        let until = before.map_or(self.events.len(), |event| self.place(event));
        let mut low = match self.search(until, width, budget) {
            Search::Explained(_) => return Unexplained::None,
            Search::GaveUp => return Unexplained::GaveUp(None),
            Search::Unexplained(at) => at,
        };
        // This search knew that a cas would be answered "not changed" later on. Where that was not
        // known yet, it might have changed the key, and so explain this answer: then a later one
        // is the first. Mostly this one is, so it is tried before the middle.
        let mut high = until - 1;
        let mut tried = low;
        while low < high {
            match self.search(tried + 1, width, budget) {
                Search::Explained(_) => low = tried + 1,
                Search::Unexplained(_) => high = tried,
                Search::GaveUp => return Unexplained::GaveUp(Some(self.events[low].0)),
            }
            tried = low.midpoint(high);
        }
        Unexplained::First(self.events[low].0)
    }

    /// What the operation that this key was made to ask about could have answered at this event.
    fn answers(&self, event: Event, budget: &mut Budget) -> Vec<Value> {
        let until = self.place(event) + 1;
        // It is a hint: a wide search for it would cost more than it is worth.
        let seen = WIDTHS[..3]
            .iter()
            .find_map(|width| match self.search(until, *width, budget) {
                Search::Explained(seen) => Some(seen),
                _ => None,
            });
        let seen = seen.into_iter().flatten();
        let mut answers: Vec<_> = seen.filter_map(|state| self.texts.value(state)).collect();
        answers.sort_unstable();
        answers.dedup();
        answers
    }

    /// How many events are before this one.
    fn place(&self, event: Event) -> usize {
        self.events.partition_point(|(other, _)| *other < event)
    }
}
