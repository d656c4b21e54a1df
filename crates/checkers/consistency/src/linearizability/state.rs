//! A key's value, reduced to what responses can distinguish.

use crate::linearizability::Value;

/// A key's value. Strings that no response can distinguish, now or after further appends, share one
/// state, so most orders of concurrent appends lead to the same state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It was never written.
    Unwritten,
    /// The first `length` bytes of the known text at index `text`, which is the first in sorted
    /// order with that prefix.
    Known { text: usize, length: usize },
    /// A string that is not a prefix of any known text.
    Unknown,
}

/// The known texts, sorted: the strings that a response can depend on.
pub struct Texts<'a>(Vec<&'a str>);

impl<'a> Texts<'a> {
    pub fn new(mut texts: Vec<&'a str>) -> Self {
        texts.sort_unstable();
        texts.dedup();
        Self(texts)
    }

    /// The state of a key with this value.
    pub fn state(&self, value: &Value) -> State {
        match value {
            None => State::Unwritten,
            Some(text) => self.state_after_append(0, 0, text),
        }
    }

    /// The value of a key in this state, if it is known.
    pub fn value(&self, state: State) -> Option<Value> {
        match state {
            State::Unwritten => Some(None),
            State::Known { text, length } => Some(Some(self.0[text][..length].to_owned())),
            State::Unknown => None,
        }
    }

    /// The state after an append.
    pub fn append(&self, state: State, suffix: &str) -> State {
        match state {
            State::Unwritten => self.state_after_append(0, 0, suffix),
            State::Known { text, length } => self.state_after_append(text, length, suffix),
            State::Unknown => State::Unknown,
        }
    }

    /// The state after appending `suffix` to the first `length` bytes of the known text at index
    /// `text`, which must be the first with that prefix.
    fn state_after_append(&self, text: usize, length: usize, suffix: &str) -> State {
        let Some(prefix) = self.0.get(text).map(|text| &text.as_bytes()[..length]) else {
            return State::Unknown;
        };
        // Texts with the same prefix are adjacent, sorted by their remainders.
        let rest = |text: &&'a str| text.as_bytes().strip_prefix(prefix);
        let candidates = &self.0[text..];
        let skipped = candidates
            .partition_point(|text| rest(text).is_some_and(|rest| rest < suffix.as_bytes()));
        match candidates.get(skipped).and_then(rest) {
            Some(rest) if rest.starts_with(suffix.as_bytes()) => State::Known {
                text: text + skipped,
                length: length + suffix.len(),
            },
            _ => State::Unknown,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_share_a_state_unless_a_response_can_distinguish_them() {
        let texts = Texts::new(vec!["b", "abd", "abc", "", "abc"]);
        let state = |text: &str| texts.state(&Some(text.to_owned()));
        assert_eq!(texts.append(state("a"), "bc"), state("abc"));
        assert_eq!(texts.append(state("ab"), ""), state("ab"));
        assert_eq!(texts.append(state("ab"), "d"), state("abd"));
        assert_ne!(state("abc"), state("abd"));
        assert_ne!(state("ab"), state("a"));
        // No known text has these prefixes.
        assert_eq!(texts.append(state("b"), "a"), State::Unknown);
        assert_eq!(state("ac"), State::Unknown);
        assert_eq!(texts.append(State::Unknown, "b"), State::Unknown);
        for text in ["", "a", "ab", "abc", "abd", "b"] {
            assert_eq!(texts.value(state(text)), Some(Some(text.to_owned())));
        }
        assert_eq!(
            Texts::new(vec![]).state(&Some(String::new())),
            State::Unknown
        );
    }
}
