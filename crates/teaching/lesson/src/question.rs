//! The questions with which a lesson ends, under "Check yourself".

use serde::{Deserialize, Serialize};

/// A question about a situation that the lesson did not show. All its texts are plain.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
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
