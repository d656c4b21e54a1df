//! The questions with which a lesson ends, under "Check yourself".

use serde::{Deserialize, Serialize};

/// A question about a situation that the lesson did not show. All its texts are plain.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Question {
    /// A stable name, under which the answer is saved.
    pub id: String,
    /// The situation and the question.
    pub ask: String,
    /// The options, in the order in which they are shown.
    pub options: Vec<String>,
    /// The index of the right one.
    pub answer: usize,
    /// Why it is right.
    pub why: String,
}

impl Question {
    #[doc(hidden)]
    pub fn new(id: String, ask: String, options: Vec<String>, answer: usize, why: String) -> Self {
        Self {
            id,
            ask,
            options,
            answer,
            why,
        }
    }
}
