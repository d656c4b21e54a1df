//! Applying the changes to a lesson's closing questions.

use faultline_lesson::question::Question;
use faultline_sim::Fingerprint;

use super::texts::Texts;
use crate::edits::field::{Field, Place};
use crate::edits::file::Edits;
use crate::edits::problem::Problem;

/// Applies the changes to the closing questions. Added ones go at the end of the main part, which
/// every student takes.
pub(super) fn apply(
    edits: &Edits,
    questions: &mut Vec<Question>,
    main: Option<usize>,
    problems: &mut Vec<Problem>,
) -> usize {
    let is_new = |id: &str| questions.iter().all(|question| question.id != id);
    let added = edits
        .questions
        .iter()
        .filter(|entry| entry.added && is_new(&entry.id));
    let blank = |id| Question {
        id,
        ..Question::default()
    };
    let added: Vec<_> = added.map(|entry| blank(entry.id.clone())).collect();
    let mut deeper_questions = questions.split_off(main.unwrap_or(usize::MAX).min(questions.len()));
    questions.extend(added);
    for part in [&mut *questions, &mut deeper_questions] {
        part.retain_mut(|question| reword(edits, question, problems));
    }
    let main = questions.len();
    questions.append(&mut deeper_questions);
    main
}

/// Applies the changes to one question. Returns false if it is to be dropped, because it is skipped
/// or has no options.
fn reword(edits: &Edits, question: &mut Question, problems: &mut Vec<Problem>) -> bool {
    let mut texts = Texts::at(edits, Place::Question(question.id.clone()), problems);
    if texts.is_skipped() {
        return false;
    }
    texts.line(Field::Ask, &mut question.ask);
    texts.require(Field::Ask, &mut question.ask, "New question");
    let original_options = (question.options.clone(), question.answer);
    texts.options(&mut question.options, &mut question.answer);
    // Give the changed question a new id. Results are saved by id, and an answer to the original
    // says nothing about this question.
    if !original_options.0.is_empty()
        && original_options != (question.options.clone(), question.answer)
    {
        let mut hash = Fingerprint::new();
        hash.text(&question.id);
        question.options.iter().for_each(|option| hash.text(option));
        question.id = format!("edited-{:08x}", hash.value() as u32);
    }
    texts.optional_line(Field::Feedback, &mut question.why);
    if question.options.is_empty() {
        texts.report_missing(Field::Options);
    }
    !question.options.is_empty()
}
