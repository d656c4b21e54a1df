//! The history of one key, prepared for the search.

use crate::linearizability::state::{State, Texts};
use crate::linearizability::{Action, Model, Operation, Value};

/// An operation's start or response. At equal times, starts come before responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    pub time: u64,
    pub is_response: bool,
    /// The operation's index in the whole history.
    pub operation: usize,
}

/// An operation's effect on a key, and the states in which its response is valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect<'a> {
    /// A read that returned this state.
    Read(State),
    /// A read whose possible results are being computed.
    ReadAny,
    /// A cas that failed to find the first state, and would have written the second.
    Refused(State, State),
    /// A cas that found the first state and left the second.
    Swap(State, State),
    Write(State),
    Append(&'a str),
}

impl<'a> Effect<'a> {
    fn new(action: &'a Action, texts: &Texts) -> Self {
        match action {
            Action::Read { result } => Self::Read(texts.state(result)),
            Action::Write { value } => Self::Write(texts.state(value)),
            Action::Append { text } => Self::Append(text),
            Action::Cas {
                expected,
                new,
                changed,
            } => {
                let (expected, new) = (texts.state(expected), texts.state(new));
                if *changed {
                    Self::Swap(expected, new)
                } else {
                    Self::Refused(expected, new)
                }
            }
        }
    }

    /// The operation's possible effect if its response is unknown; `None` if it can have none.
    pub fn unanswered(self) -> Option<Self> {
        match self {
            Self::Read(_) | Self::ReadAny => None,
            Self::Refused(expected, new) => Some(Self::Swap(expected, new)),
            Self::Swap(..) | Self::Write(_) | Self::Append(_) => Some(self),
        }
    }

    /// The state after the operation; `None` for a read with a known result, a failed cas, or a cas
    /// that cannot succeed here.
    pub fn apply(self, state: State, texts: &Texts) -> Option<State> {
        match self {
            Self::Read(_) | Self::Refused(..) => None,
            Self::ReadAny => Some(state),
            Self::Swap(expected, new) => (state == expected).then_some(new),
            Self::Write(new) => Some(new),
            Self::Append(text) => Some(texts.append(state, text)),
        }
    }

    /// Whether the operation could take effect in this state unobservably: its response is valid,
    /// and the state is unchanged.
    pub fn is_unnoticed(self, state: State, texts: &Texts) -> bool {
        match self {
            Self::Read(result) => state == result,
            Self::ReadAny => false,
            Self::Refused(expected, _) => state != expected,
            Self::Swap(..) | Self::Write(_) | Self::Append(_) => {
                self.apply(state, texts) == Some(state)
            }
        }
    }

    /// Whether any number of such operations could take effect unobservably just before a write, in
    /// any state.
    pub fn is_blind(self) -> bool {
        matches!(self, Self::Write(_) | Self::Append(_))
    }
}

/// An operation of one key.
pub struct KeyOperation<'a> {
    pub effect: Effect<'a>,
    /// The index of its response among the key's events.
    pub response: Option<usize>,
    /// The operation's position in the search's bit sets. No other operation has the same slot
    /// while this one is open.
    pub slot: usize,
}

/// The history of one key.
pub struct Key<'a> {
    /// Sorted events, each with the index of its operation in `operations`.
    pub events: Vec<(Event, usize)>,
    pub operations: Vec<KeyOperation<'a>>,
    /// The maximum number of operations that are open at once.
    pub slots: usize,
    /// The state before the first operation.
    pub initial: State,
    pub texts: Texts<'a>,
}

impl<'a> Key<'a> {
    /// Extracts the operations at `indices` from a history. The result of the read at
    /// `queried_read` is ignored, so that the search can compute its possible results.
    pub fn new(
        model: Model,
        history: &[&'a Operation],
        indices: &[usize],
        queried_read: Option<usize>,
    ) -> Self {
        let texts = indices
            .iter()
            .flat_map(|history_index| {
                texts_in(&history[*history_index].action, queried_read.is_some())
            })
            .collect();
        let texts = Texts::new(texts);
        let mut operations: Vec<_> = indices
            .iter()
            .map(|history_index| KeyOperation {
                effect: if queried_read == Some(*history_index) {
                    Effect::ReadAny
                } else {
                    Effect::new(&history[*history_index].action, &texts)
                },
                response: None,
                slot: 0,
            })
            .collect();

        let mut events = Vec::new();
        for (index, history_index) in indices.iter().enumerate() {
            let Operation { start, end, .. } = *history[*history_index];
            let event = |time, is_response| Event {
                time,
                is_response,
                operation: *history_index,
            };
            events.push((event(start, false), index));
            events.extend(end.map(|end| (event(end.max(start), true), index)));
        }
        events.sort_unstable();

        let mut free = Vec::new();
        let mut slots = 0;
        for (at, (event, index)) in events.iter().enumerate() {
            let operation = &mut operations[*index];
            if event.is_response {
                operation.response = Some(at);
                free.push(operation.slot);
            } else {
                operation.slot = free.pop().unwrap_or(slots);
                slots = slots.max(operation.slot + 1);
            }
        }
        let initial = match model {
            Model::Register => None,
            Model::Kv => Some(String::new()),
        };
        Self {
            events,
            operations,
            slots,
            initial: texts.state(&initial),
            texts,
        }
    }
}

/// The strings that a response can depend on. With `include_written`, also those that are written,
/// so that they can be reported as possible results.
fn texts_in(action: &Action, include_written: bool) -> impl Iterator<Item = &str> {
    let (response, new): (&Value, &Value) = match action {
        Action::Read { result } => (result, &None),
        Action::Write { value } => (&None, value),
        Action::Append { .. } => (&None, &None),
        Action::Cas { expected, new, .. } => (expected, new),
    };
    let new = new.iter().filter(move |_| include_written);
    response.iter().chain(new).map(String::as_str)
}
