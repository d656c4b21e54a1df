//! A vote as it is drawn, whether it is on a step, a goal's decision or a closing question.

use serde::{Deserialize, Serialize};

use crate::LessonState;
use crate::state::ClosingQuestion;

/// See the [module](self).
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Tally {
    /// Each choice with its hands.
    pub choices: Vec<(String, u32)>,
    /// Whether hands are still being counted.
    pub is_open: bool,
    /// The index of the right choice, once that is shown.
    pub right: Option<usize>,
}

impl Tally {
    /// A vote that is being counted; none without choices.
    pub fn open(choices: Vec<(String, u32)>) -> Option<Self> {
        (!choices.is_empty()).then_some(Self {
            choices,
            is_open: true,
            right: None,
        })
    }
}

impl ClosingQuestion {
    /// The vote on it, if there is one.
    pub fn tally(&self) -> Option<Tally> {
        self.has_vote.then(|| Tally {
            choices: self.choices.clone(),
            is_open: self.answer.is_none(),
            right: self.answer.as_ref().map(|(right, _)| *right),
        })
    }
}

impl LessonState {
    /// The vote on a step's question. It closes as the answer begins to play.
    pub fn tally(&self) -> Option<Tally> {
        let (vote, right) = self.walkthrough.shown_vote(self.session())?;
        Some(Tally {
            choices: vote.choices.clone(),
            is_open: self.is_voting(),
            right,
        })
    }
}
