//! The Markdown with which a story is written as a lesson folder. A
//! [`Story`](crate::sharing::Story) itself has only the plain texts that its links hold.

use faultline_lesson::staging::Staging;

/// A story's texts, as its lesson folder has them.
#[derive(Clone, Debug, Default)]
pub struct Wording {
    /// The subtitle, in plain text; may be empty.
    pub subtitle: String,
    /// The introduction, in Markdown; may be empty.
    pub introduction: String,
    /// The speaker's notes, in Markdown; may be empty.
    pub notes: String,
    /// One for each of the story's steps.
    pub steps: Vec<StepWording>,
}

/// A step's texts, and what its stage shows.
#[derive(Clone, Debug)]
pub struct StepWording {
    /// The heading, in plain text.
    pub heading: String,
    /// The button's label, in plain text; empty for a question or the last step.
    pub button: String,
    /// The narration, as one paragraph of Markdown.
    pub narration: String,
    /// The feedback on the answer, as one paragraph of Markdown; may be empty.
    pub feedback: String,
    /// The longer explanation, in Markdown; may be empty.
    pub why: String,
    /// The view, and the pane that is followed.
    pub staging: Staging,
}
