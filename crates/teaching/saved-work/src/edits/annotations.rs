//! Annotates an edited lesson with what the page needs to know about its changes.

use faultline_lesson::{Annotations, Lesson, Step};
use faultline_session::exports::html;

use crate::edits::apply::Edited;

impl Edited {
    /// The edited lesson with its annotations, as it is published or opened.
    pub fn annotated_lesson(&self) -> Lesson {
        Lesson {
            annotations: Some(self.annotations()),
            ..self.lesson.clone()
        }
    }

    fn annotations(&self) -> Annotations {
        let reworded = self.notes.iter().filter(|step| step.is_reworded);
        let with_notes = self.notes.iter().filter(|step| !step.notes.is_empty());
        let with_added_question = self.notes.iter().filter(|step| step.adds_question);
        let added_questions: Vec<_> = with_added_question.map(|step| step.step.clone()).collect();
        let is_reworded = |step: &&Step| reworded.clone().any(|note| note.step == step.id);
        let steps = self.lesson.steps.iter().filter(is_reworded);
        let with_one_word_button = steps.filter(|step| is_one_word(&step.action.label));
        let unannounced = with_one_word_button
            .map(|step| &step.id)
            .chain(&added_questions);
        Annotations {
            unannounced: unannounced.chain(&self.unanswered).cloned().collect(),
            added_questions,
            lang: self.lang.clone(),
            reworded: reworded.map(|step| step.step.clone()).collect(),
            notes: with_notes
                .map(|step| (step.step.clone(), html::blocks(&step.notes)))
                .collect(),
            original_end: self.original_end.clone(),
            ..Annotations::default()
        }
    }
}

/// Whether a label is a single word, such as "Next", "Weiter" or "下一步". A Chinese sentence has no
/// spaces either, so ideographs are counted too.
fn is_one_word(label: &str) -> bool {
    let is_ideograph = |letter: &char| ('\u{3040}'..='\u{9fff}').contains(letter);
    label.split_whitespace().count() == 1 && label.chars().filter(is_ideograph).count() <= 3
}
