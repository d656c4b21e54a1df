//! The record of an instructor's changes, which an edited lesson carries.

use serde::{Deserialize, Serialize};

/// How an edited lesson differs from its original, and the speaker's notes on single steps.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Annotations {
    /// The language of the instructor's texts; empty if it is not given.
    pub lang: String,
    /// The ids of the steps whose text is in that language.
    pub reworded: Vec<String>,
    /// Steps' ids, each with its notes in HTML.
    pub notes: Vec<(String, String)>,
    /// The id of the original's last step.
    pub original_end: Option<String>,
    /// The ids of the steps to which the instructor has added a question.
    pub added_questions: Vec<String>,
    /// The ids of the steps whose text does not say what plays after them; see
    /// [`Self::is_unannounced`].
    pub unannounced: Vec<String>,
    /// The encoded edits from the link, if the lesson is somebody's edited copy.
    #[serde(skip)]
    pub copy: Option<String>,
    /// The original's steps that such a copy skips, each with the kept step whose completion counts
    /// for it.
    #[serde(skip)]
    pub skipped: Vec<(String, String)>,
}

impl Annotations {
    /// Whether any of a step's text is the instructor's.
    pub fn rewords(&self, step: &str) -> bool {
        self.reworded.iter().any(|id| id == step)
    }

    /// The language of a step's text, if it is the instructor's and they have named one.
    pub fn lang_of(&self, step: &str) -> Option<&str> {
        Some(&*self.lang).filter(|lang| self.rewords(step) && !lang.is_empty())
    }

    /// Whether the instructor has added a question to a step.
    pub fn adds_question(&self, step: &str) -> bool {
        self.added_questions.iter().any(|id| id == step)
    }

    /// Whether the page needs a generic heading while a step plays. It normally shows the button's
    /// label, or promises the answer to the step's question. In an edited step the label may be a
    /// single word, or the playback may not answer the question.
    pub fn is_unannounced(&self, step: &str) -> bool {
        self.unannounced.iter().any(|id| id == step)
    }

    /// Whether `step` is the last step of the original lesson.
    pub fn is_original_end(&self, step: &str) -> bool {
        self.original_end.as_deref() == Some(step)
    }

    /// The notes on a step, in HTML.
    pub fn notes_on(&self, step: &str) -> &str {
        let found = self.notes.iter().find(|(id, _)| id == step);
        found.map_or("", |(_, notes)| notes)
    }
}
