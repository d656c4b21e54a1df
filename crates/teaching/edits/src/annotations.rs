//! The data that the page needs about an edited lesson, beyond the lesson itself.

use faultline_curriculum::Step;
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
    /// The ids of the steps to which the instructor has added a question.
    added_questions: Vec<String>,
    /// The ids of the steps whose text does not say what plays after them; see
    /// [`Self::is_unannounced`].
    unannounced: Vec<String>,
}

impl Annotations {
    /// The annotations of an edited lesson.
    pub fn of(edited: &Edited) -> Self {
        let reworded = edited.notes.iter().filter(|step| step.is_reworded);
        let with_notes = edited.notes.iter().filter(|step| !step.notes.is_empty());
        let with_added_question = edited.notes.iter().filter(|step| step.adds_question);
        let added_questions: Vec<_> = with_added_question.map(|step| step.step.clone()).collect();
        let is_reworded = |step: &&Step| reworded.clone().any(|note| note.step == step.id);
        let steps = edited.material.lesson.steps.iter().filter(is_reworded);
        let with_one_word_button = steps.filter(|step| is_one_word(&step.action.label));
        let unannounced = with_one_word_button
            .map(|step| &step.id)
            .chain(&added_questions);
        Self {
            unannounced: unannounced.chain(&edited.unanswered).cloned().collect(),
            added_questions,
            lang: edited.lang.clone(),
            reworded: reworded.map(|step| step.step.clone()).collect(),
            notes: with_notes
                .map(|step| (step.step.clone(), html::blocks(&step.notes)))
                .collect(),
            original_end: edited.original_end.clone(),
        }
    }

    /// Drops the speaker's notes, for a site that withholds the lesson's notes.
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

/// Whether a label is a single word, such as "Next", "Weiter" or "下一步". A Chinese sentence has no
/// spaces either, so ideographs are counted too.
fn is_one_word(label: &str) -> bool {
    let is_ideograph = |letter: &char| ('\u{3040}'..='\u{9fff}').contains(letter);
    label.split_whitespace().count() == 1 && label.chars().filter(is_ideograph).count() <= 3
}
