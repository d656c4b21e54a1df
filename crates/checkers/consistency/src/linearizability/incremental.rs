//! Checks a history as it grows, with work in proportion to the new events.
//!
//! The search of a key ([`frontier`]) goes from event to event, like that of
//! [`check`](crate::linearizability::check).
//! It needs an operation's response from the moment that the operation starts, so each pending
//! operation saves the state of the search at its start. When the response arrives, only the events
//! since that start are searched again. Events before the oldest pending operation are discarded.

mod effect;
mod frontier;

use std::collections::VecDeque;

use crate::linearizability::{Action, Model, Verdict};
use effect::{Effect, Unanswered};
use frontier::Frontier;

/// An online linearizability checker, which takes invocations and responses in the order in which
/// they happen.
///
/// A response costs work in proportion to the events of its key since its operation began. Memory
/// levels off, provided that operations which time out are [abandoned](Self::abandon); only those
/// that may still take effect are kept. A clone continues exactly as the original does.
///
/// ```
/// use faultline_consistency::linearizability::{Action, Incremental, Model};
///
/// let mut checker = Incremental::new(Model::Register);
/// let write = Action::Write { value: Some("1".into()) };
/// let operation = checker.begin("x", &write);
/// checker.end(operation, &write);
/// let operation = checker.begin("x", &Action::Read { result: None });
/// checker.end(operation, &Action::Read { result: None });
/// assert_eq!(checker.verdict().is_linearizable(), Some(false));
/// ```
#[derive(Clone, Debug)]
pub struct Incremental {
    model: Model,
    /// The keys, in the order of their first use.
    keys: Vec<Key>,
    /// Indices of `keys`, in the order of their names.
    by_name: Vec<usize>,
    /// The pending operations, sorted by their index in the history.
    in_flight: Vec<InFlight>,
    begun: usize,
    /// How many keys are undecided.
    undecided: usize,
    /// The index of the first operation whose response is known to violate linearizability.
    first_violation: Option<usize>,
    work: u64,
}

/// An operation that has begun, and has been neither answered nor abandoned.
#[derive(Clone, Debug)]
struct InFlight {
    operation_index: usize,
    key: usize,
    /// The index of its start among the key's events.
    start: usize,
    /// Its possible effect while the response is unknown.
    effect: Option<Effect>,
}

#[derive(Clone, Debug)]
struct Key {
    name: String,
    /// The events since the start of the oldest pending operation.
    events: VecDeque<Event>,
    /// The number of earlier events, which have been discarded.
    discarded: usize,
    /// The state of the search after the last event.
    frontier: Frontier,
    unanswered: Unanswered,
}

#[derive(Clone, Debug)]
enum Event {
    /// The start of a pending operation, with the state of the search at that time.
    Waiting(Frontier),
    /// The start of an operation that will never get a response.
    Abandoned,
    /// The start of a completed operation, whose response is the event at index `response`.
    Start {
        operation_index: usize,
        effect: Effect,
        response: usize,
    },
    Response {
        operation_index: usize,
        /// How many operations had begun by then.
        begun: usize,
        /// The unanswered operations that had taken effect in every possible order by this
        /// response, and so cannot take effect again.
        used_up: Vec<(Effect, usize)>,
    },
}

impl Incremental {
    /// A checker that has seen nothing yet.
    pub fn new(model: Model) -> Self {
        Self {
            model,
            keys: Vec::new(),
            by_name: Vec::new(),
            in_flight: Vec::new(),
            begun: 0,
            undecided: 0,
            first_violation: None,
            work: 0,
        }
    }

    /// Records an invocation, ignoring any result in `action`. Returns the operation's index in the
    /// history, from 0.
    pub fn begin(&mut self, key: &str, action: &Action) -> usize {
        let operation_index = self.begun;
        self.begun += 1;
        if self.first_violation.is_some() {
            return operation_index;
        }
        let index = self.index_of(key);
        let effect = Effect::new(action).unanswered();
        let key = &mut self.keys[index];
        if let Some(effect) = &effect {
            key.unanswered.insert((effect.clone(), operation_index));
        }
        self.in_flight.push(InFlight {
            operation_index,
            key: index,
            start: key.discarded + key.events.len(),
            effect,
        });
        key.events.push_back(Event::Waiting(key.frontier.clone()));
        operation_index
    }

    /// Records the response in `action` for the operation at `operation_index`. Does nothing unless
    /// that operation is pending.
    pub fn end(&mut self, operation_index: usize, action: &Action) {
        let Some(operation) = self.take(operation_index) else {
            return;
        };
        let key = &mut self.keys[operation.key];
        self.undecided -= usize::from(key.frontier.is_undecided());
        key.process_response(operation, Effect::new(action), self.begun, &mut self.work);
        self.undecided += usize::from(key.frontier.is_undecided());
        if key.frontier.is_refuted() {
            self.first_violation = Some(operation_index);
            // No later event can change the verdict.
            (self.keys, self.by_name, self.in_flight) = Default::default();
        }
    }

    /// Marks the operation at `operation_index` as indeterminate, as after a timeout: it will get
    /// no response, but may still take effect at any time.
    pub fn abandon(&mut self, operation_index: usize) {
        if let Some(operation) = self.take(operation_index) {
            let key = &mut self.keys[operation.key];
            key.events[operation.start - key.discarded] = Event::Abandoned;
            key.discard_old_events();
        }
    }

    /// The verdict on the history so far. The `possible` list of a violation is always empty.
    ///
    /// The work per event is limited, so with very many concurrent operations on one key, the
    /// search drops some candidate orders. If all the remaining ones fail, the verdict is
    /// undecided, and [`check`](crate::linearizability::check) may still settle it from the whole
    /// history.
    pub fn verdict(&self) -> Verdict {
        match self.first_violation {
            Some(operation) => Verdict::NotLinearizable {
                operation,
                is_first: self.undecided == 0,
                possible: Vec::new(),
            },
            None if self.undecided > 0 => Verdict::Undecided,
            None => Verdict::Linearizable,
        }
    }

    /// The steps of the search so far, which are the same on every machine.
    pub fn work(&self) -> u64 {
        self.work
    }

    /// The approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        let key_size = |key: &Key| {
            size_of::<Key>()
                + key.events.len() * size_of::<Event>()
                + key.unanswered.len() * size_of::<(Effect, usize)>()
                + key.frontier.size_bytes()
        };
        let saved_frontier_size =
            |operation: &InFlight| self.keys[operation.key].frontier.size_bytes();
        let keys = self.keys.iter().map(key_size);
        keys.chain(self.in_flight.iter().map(saved_frontier_size))
            .sum()
    }

    fn index_of(&mut self, name: &str) -> usize {
        let by_name = |index: &usize| self.keys[*index].name.as_str().cmp(name);
        match self.by_name.binary_search_by(by_name) {
            Ok(found) => self.by_name[found],
            Err(gap) => {
                self.by_name.insert(gap, self.keys.len());
                self.keys.push(Key {
                    name: name.to_owned(),
                    events: VecDeque::new(),
                    discarded: 0,
                    frontier: Frontier::new((self.model == Model::Kv).then(|| "".into())),
                    unanswered: Unanswered::new(),
                });
                self.keys.len() - 1
            }
        }
    }

    fn take(&mut self, operation_index: usize) -> Option<InFlight> {
        let found = self
            .in_flight
            .binary_search_by_key(&operation_index, |operation| operation.operation_index);
        Some(self.in_flight.remove(found.ok()?))
    }
}

impl Key {
    /// Rewinds to an operation's start, and searches again now that its response is known.
    fn process_response(
        &mut self,
        operation: InFlight,
        effect: Effect,
        begun: usize,
        work: &mut u64,
    ) {
        let operation_index = operation.operation_index;
        let first = operation.start - self.discarded;
        let start = Event::Start {
            operation_index,
            effect,
            response: self.discarded + self.events.len(),
        };
        if let Event::Waiting(frontier) = std::mem::replace(&mut self.events[first], start) {
            self.frontier = frontier;
        }
        for event in self.events.range_mut(first..) {
            if let Event::Response { used_up, .. } = event {
                self.unanswered.extend(used_up.drain(..));
            }
        }
        if let Some(effect) = operation.effect {
            self.unanswered.remove(&(effect, operation_index));
        }
        self.events.push_back(Event::Response {
            operation_index,
            begun,
            used_up: Vec::new(),
        });
        for event in self.events.range_mut(first..) {
            *work += 1;
            match event {
                Event::Waiting(frontier) => frontier.clone_from(&self.frontier),
                Event::Abandoned => {}
                Event::Start {
                    operation_index,
                    effect,
                    response,
                } => self.frontier.start(*operation_index, effect, *response),
                Event::Response {
                    operation_index,
                    begun,
                    used_up,
                } => {
                    *work +=
                        self.frontier
                            .process_response(*operation_index, *begun, &self.unanswered)
                            as u64;
                    *used_up = self.frontier.take_used_up();
                    for operation in used_up {
                        self.unanswered.remove(operation);
                    }
                }
            }
        }
        self.discard_old_events();
    }

    /// Discards the events that no future response can rewind to.
    fn discard_old_events(&mut self) {
        let is_past = |event: &Event| !matches!(event, Event::Waiting(_));
        while self.events.front().is_some_and(is_past) {
            self.events.pop_front();
            self.discarded += 1;
        }
    }
}
