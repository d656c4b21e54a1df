//! The history of one key, made ready for the search.

use crate::state::{State, Texts};
use crate::{Action, Model, Operation, Value};

/// The start or the answer of an operation. At the same time, starts come before answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    pub time: u64,
    pub is_answer: bool,
    /// The operation's place in the whole history.
    pub operation: usize,
}

/// What an operation does to a key, and in which states its answer is right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect<'a> {
    /// A read that answered with this state.
    Read(State),
    /// A read of which is asked what it could have answered.
    ReadAny,
    /// A cas that did not find the first state; else it would have left the second.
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
                match changed {
                    true => Self::Swap(expected, new),
                    false => Self::Refused(expected, new),
                }
            }
        }
    }

    /// What the operation may do if its answer is not known; `None` if that is nothing.
    pub fn unanswered(self) -> Option<Self> {
        match self {
            Self::Read(_) | Self::ReadAny => None,
            Self::Refused(expected, new) => Some(Self::Swap(expected, new)),
            Self::Swap(..) | Self::Write(_) | Self::Append(_) => Some(self),
        }
    }

    /// The state that the operation makes of this one, if it can do anything here.
    pub fn apply(self, state: State, texts: &Texts) -> Option<State> {
        match self {
            Self::Read(_) | Self::Refused(..) => None,
            Self::ReadAny => Some(state),
            Self::Swap(expected, new) => (state == expected).then_some(new),
            Self::Write(new) => Some(new),
            Self::Append(text) => Some(texts.append(state, text)),
        }
    }

    /// Whether the operation could take effect in this state and nobody would notice: its answer
    /// is right, and the state stays as it is.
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

    /// Whether any number of such operations could take effect just before a write, in any state,
    /// and nobody would notice.
    pub fn is_blind(self) -> bool {
        matches!(self, Self::Write(_) | Self::Append(_))
    }
}

/// An operation of one key.
pub struct KeyOperation<'a> {
    pub effect: Effect<'a>,
    /// The place of its answer among the key's events.
    pub answer: Option<usize>,
    /// A number that no other operation has while this one is open.
    pub slot: usize,
}

/// The history of one key.
pub struct Key<'a> {
    /// In order, each with the place of its operation in `operations`.
    pub events: Vec<(Event, usize)>,
    pub operations: Vec<KeyOperation<'a>>,
    /// As many as operations are open at one time.
    pub slots: usize,
    /// The state before the first operation.
    pub initial: State,
    pub texts: Texts<'a>,
}

impl<'a> Key<'a> {
    /// Takes the operations at these places out of a history.
    /// The answer of the one at `asked` does not count: what it could be is asked.
    pub fn new(
        model: Model,
        history: &[&'a Operation],
        places: &[usize],
        asked: Option<usize>,
    ) -> Self {
        let texts = places
            .iter()
            .flat_map(|place| texts_in(&history[*place].action, asked.is_some()))
            .collect();
        let texts = Texts::new(texts);
        let mut operations: Vec<_> = places
            .iter()
            .map(|place| KeyOperation {
                effect: match asked == Some(*place) {
                    true => Effect::ReadAny,
                    false => Effect::new(&history[*place].action, &texts),
                },
                answer: None,
                slot: 0,
            })
            .collect();

        let mut events = Vec::new();
        for (index, place) in places.iter().enumerate() {
            let Operation { start, end, .. } = *history[*place];
            let event = |time, is_answer| Event {
                time,
                is_answer,
                operation: *place,
            };
            events.push((event(start, false), index));
            events.extend(end.map(|end| (event(end.max(start), true), index)));
        }
        events.sort_unstable();

        let mut free = Vec::new();
        let mut slots = 0;
        for (at, (event, index)) in events.iter().enumerate() {
            let operation = &mut operations[*index];
            if event.is_answer {
                operation.answer = Some(at);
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

/// The texts that an answer can depend on; with `written` also those that are written, so that
/// they can be told.
fn texts_in(action: &Action, written: bool) -> impl Iterator<Item = &str> {
    let (answer, new): (&Value, &Value) = match action {
        Action::Read { result } => (result, &None),
        Action::Write { value } => (&None, value),
        Action::Append { .. } => (&None, &None),
        Action::Cas { expected, new, .. } => (expected, new),
    };
    let new = new.iter().filter(move |_| written);
    answer.iter().chain(new).map(String::as_str)
}
