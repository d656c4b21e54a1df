//! An operation's effect on a key. Values are stored in full. The batch checker merges values that
//! no response tells apart, but this checker cannot, because it has not seen the later responses.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::linearizability::{Action, Value};

/// A [`Value`] that is cheap to copy.
pub type Held = Option<Arc<str>>;

/// The operations without a response that may still take effect, each with its index.
pub type Unanswered = BTreeSet<(Effect, usize)>;

/// An operation's effect on a key. The derived ordering groups effects that leave the same value,
/// and puts appends last.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// A read with this result.
    Read(Held),
    /// A cas that did not find `expected`.
    Refused {
        expected: Held,
        new: Held,
    },
    /// A write if `expected` is `None`, and otherwise a cas that succeeded.
    Set {
        new: Held,
        expected: Option<Held>,
    },
    Append(Arc<str>),
}

impl Effect {
    pub fn new(action: &Action) -> Self {
        let share = |value: &Value| value.as_deref().map(Arc::from);
        match action {
            Action::Read { result } => Self::Read(share(result)),
            Action::Write { value } => Self::write(share(value)),
            Action::Append { text } => Self::Append(text.as_str().into()),
            Action::Cas {
                expected,
                new,
                changed,
            } => {
                let (expected, new) = (share(expected), share(new));
                if *changed {
                    Self::swap(expected, new)
                } else {
                    Self::Refused { expected, new }
                }
            }
        }
    }

    pub fn write(new: Held) -> Self {
        let expected = None;
        Self::Set { new, expected }
    }

    fn swap(expected: Held, new: Held) -> Self {
        let expected = Some(expected);
        Self::Set { new, expected }
    }

    /// The operation's possible effect if its response is unknown; `None` if it can have none.
    pub fn unanswered(self) -> Option<Self> {
        match self {
            Self::Read(_) => None,
            Self::Refused { expected, new } => Some(Self::swap(expected, new)),
            Self::Set { .. } | Self::Append(_) => Some(self),
        }
    }

    /// The value after the operation; `None` if it changes nothing or cannot apply to this value.
    pub fn apply(&self, current: &Held) -> Option<Held> {
        match self {
            Self::Read(_) | Self::Refused { .. } => None,
            Self::Set { new, expected } => {
                let finds = expected.as_ref().is_none_or(|expected| expected == current);
                finds.then(|| new.clone())
            }
            Self::Append(text) => {
                let before = current.as_deref().unwrap_or_default();
                Some(Some([before, text].concat().into()))
            }
        }
    }

    /// Whether the operation could take effect on this value, match its response, and leave the
    /// value unchanged.
    pub fn is_unnoticed(&self, current: &Held) -> bool {
        match self {
            Self::Read(result) => result == current,
            Self::Refused { expected, .. } => expected != current,
            Self::Set { new, .. } => new == current && self.apply(current).is_some(),
            Self::Append(text) => text.is_empty() && current.is_some(),
        }
    }

    pub fn changes_nothing(&self) -> bool {
        matches!(self, Self::Read(_) | Self::Refused { .. })
    }

    pub fn is_write(&self) -> bool {
        matches!(self, Self::Set { expected: None, .. })
    }

    pub fn is_append(&self) -> bool {
        matches!(self, Self::Append(_))
    }
}
