//! What the page needs of an edited lesson beyond the lesson itself.

use faultline_exports::html;
use serde::{Deserialize, Serialize};

use crate::apply::Edited;

/// The language of the instructor's texts, and the speaker's notes on single steps.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Annotations {
    lang: String,
    /// The ids of the steps whose text is in that language.
    reworded: Vec<String>,
    /// Steps' ids, each with its notes in HTML.
    notes: Vec<(String, String)>,
    /// The id of the original's last step.
    original_end: Option<String>,
}

impl Annotations {
    /// Those of an edited lesson.
    pub fn of(edited: &Edited) -> Self {
        let reworded = edited.notes.iter().filter(|step| step.is_reworded);
        let noted = edited.notes.iter().filter(|step| !step.notes.is_empty());
        Self {
            lang: edited.lang.clone(),
            reworded: reworded.map(|step| step.step.clone()).collect(),
            notes: noted
                .map(|step| (step.step.clone(), html::blocks(&step.notes)))
                .collect(),
            original_end: edited.original_end.clone(),
        }
    }

    /// The same for a site that withholds the lesson's notes.
    #[must_use]
    pub fn without_notes(self) -> Self {
        Self {
            notes: Vec::new(),
            ..self
        }
    }

    /// Whether any of a step's text is the instructor's.
    pub fn rewords(&self, step: &str) -> bool {
        self.reworded.iter().any(|id| id == step)
    }

    /// The language of a step's text, if it is the instructor's and they have named one.
    pub fn lang_of(&self, step: &str) -> Option<&str> {
        Some(&*self.lang).filter(|lang| self.rewords(step) && !lang.is_empty())
    }

    /// Whether the original ends with a step.
    pub fn is_original_end(&self, step: &str) -> bool {
        self.original_end.as_deref() == Some(step)
    }

    /// The notes on a step, in HTML.
    pub fn notes_on(&self, step: &str) -> &str {
        let found = self.notes.iter().find(|(id, _)| id == step);
        found.map_or("", |(_, notes)| notes)
    }
}
