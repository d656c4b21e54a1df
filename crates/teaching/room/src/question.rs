//! A question as the lesson page puts it to the room.

use std::fmt::{self, Display};
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

const OPTION_COUNT_RANGE: RangeInclusive<usize> = 2..=12;
/// The most bytes in a question's text and options. It leaves room for the rest of an announcement
/// within the message size limit.
const TEXT_BYTES_MAX: usize = 8_000;

/// How far a round has got.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    /// Voting is open. Ballots count only in this phase.
    Open,
    /// Voting is closed and the totals are final, unless the instructor reopens the round.
    Closed,
    /// Neighbours compare their answers.
    Discuss,
    /// The answer is on the projector.
    Revealed,
}

/// A question, and the state of its vote.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Question {
    /// The page's name for it, which students never receive.
    pub key: String,
    /// The question, in plain text.
    pub text: String,
    /// The options, in plain text.
    pub options: Vec<String>,
    /// 1 or 2.
    pub round: u8,
    /// The state of that round.
    pub phase: Phase,
    /// The right options, once they are revealed.
    #[serde(default)]
    pub correct: Vec<u8>,
    /// If the vote steers a goal's run, as one on a setting does, the option that was tried on the
    /// projector. It is set once the answer is revealed, and never for a quiz.
    #[serde(default)]
    pub played: Option<u8>,
    /// The right options in every phase, for the instructor's records. Students never receive it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub answer: Vec<u8>,
}

impl Question {
    /// Validates the question, and clears any public fields that would give the answer away early.
    pub(crate) fn checked(mut self) -> Result<Self, Refusal> {
        let bytes = self.text.len() + self.options.iter().map(String::len).sum::<usize>();
        if !OPTION_COUNT_RANGE.contains(&self.options.len()) {
            return Err(Refusal::Options(self.options.len()));
        }
        if bytes > TEXT_BYTES_MAX {
            return Err(Refusal::Length(bytes));
        }
        if !matches!(self.round, 1 | 2) {
            return Err(Refusal::Round(self.round));
        }
        if self.phase != Phase::Revealed {
            self.correct.clear();
            self.played = None;
        }
        Ok(self)
    }
}

/// Why a question cannot be put to the room.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Refusal {
    /// It has this many options.
    Options(usize),
    /// Its text and options have this many bytes.
    Length(usize),
    /// It names this round.
    Round(u8),
}

impl Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Options(count) => {
                let (min, max) = OPTION_COUNT_RANGE.into_inner();
                write!(
                    f,
                    "Phones can show {min} to {max} options, but this question has {count}."
                )
            }
            Self::Length(bytes) => write!(
                f,
                "Phones can show {TEXT_BYTES_MAX} bytes of text, but this question has {bytes}."
            ),
            Self::Round(round) => write!(f, "A question has two rounds, and no round {round}."),
        }
    }
}
