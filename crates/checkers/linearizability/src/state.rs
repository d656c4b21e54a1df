//! What a key holds, as far as answers can tell.

use crate::Value;

/// What a key holds. Texts that no answer can tell apart, now or after more was appended, are one
/// state: most orders of concurrent appends lead to the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It was never written.
    Unwritten,
    /// The first `length` bytes of a known text, the first in order that begins with them.
    Known { text: usize, length: usize },
    /// A text with which no known text begins.
    Unknown,
}

/// The known texts, in order: those that an answer can depend on.
pub struct Texts<'a>(Vec<&'a str>);

impl<'a> Texts<'a> {
    pub fn new(mut texts: Vec<&'a str>) -> Self {
        texts.sort_unstable();
        texts.dedup();
        Self(texts)
    }

    /// The state of a key that holds this.
    pub fn state(&self, value: &Value) -> State {
        match value {
            None => State::Unwritten,
            Some(text) => self.continued(0, 0, text),
        }
    }

    /// What a key in this state holds, if that is known.
    pub fn value(&self, state: State) -> Option<Value> {
        match state {
            State::Unwritten => Some(None),
            State::Known { text, length } => Some(Some(self.0[text][..length].to_owned())),
            State::Unknown => None,
        }
    }

    /// The state after an append.
    pub fn append(&self, state: State, more: &str) -> State {
        match state {
            State::Unwritten => self.continued(0, 0, more),
            State::Known { text, length } => self.continued(text, length, more),
            State::Unknown => State::Unknown,
        }
    }

    /// The state of the first `length` bytes of a text, the first that begins with them, and
    /// `more`.
    fn continued(&self, text: usize, length: usize, more: &str) -> State {
        let Some(begin) = self.0.get(text).map(|text| &text.as_bytes()[..length]) else {
            return State::Unknown;
        };
        // Texts that begin alike stand together, in the order of what follows.
        let rest = |text: &&'a str| text.as_bytes().strip_prefix(begin);
        let candidates = &self.0[text..];
        let skipped = candidates
            .partition_point(|text| rest(text).is_some_and(|rest| rest < more.as_bytes()));
        match candidates.get(skipped).and_then(rest) {
            Some(rest) if rest.starts_with(more.as_bytes()) => State::Known {
                text: text + skipped,
                length: length + more.len(),
            },
            _ => State::Unknown,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_is_what_answers_can_tell() {
        let texts = Texts::new(vec!["b", "abd", "abc", "", "abc"]);
        let state = |text: &str| texts.state(&Some(text.to_owned()));
        assert_eq!(texts.append(state("a"), "bc"), state("abc"));
        assert_eq!(texts.append(state("ab"), ""), state("ab"));
        assert_eq!(texts.append(state("ab"), "d"), state("abd"));
        assert_ne!(state("abc"), state("abd"));
        assert_ne!(state("ab"), state("a"));
        // Nobody ever reads anything that begins so.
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
