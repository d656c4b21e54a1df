//! Design briefs, which are goals whose answer is a design. Reads them, checks that they cannot be
//! won without the idea that they teach, and searches for designs that win by a loophole.

mod answer_key;
mod changes;
mod enlarged;
mod faults;
pub(super) mod file;
mod proof;
mod search;
mod terms;

pub use answer_key::AnswerKey;
pub(super) use changes::solution_as_changes;
pub(super) use proof::prove;
pub use search::Trick;

use faultline_lesson::parser::Diagnostics;

use super::links::check_lessons;
use super::{GoalsFile, Problem};
use crate::Selection;

impl GoalsFile<'_> {
    /// Keeps a brief's answer key and links, and reports the mistakes that show without running any
    /// design. There is no key if the brief's goal has a mistake of its own.
    pub(super) fn add_brief(
        &mut self,
        selection: &Selection,
        entry: &file::Brief,
        key: Option<Result<AnswerKey, Problem>>,
        diagnostics: &mut Diagnostics,
    ) {
        check_lessons(selection, &entry.lessons, &self.source, diagnostics);
        let slugs = entry.lessons.iter().map(|slug| slug.get_ref().clone());
        self.debrief_lessons.extend(slugs);
        match key {
            Some(Ok(key)) => {
                for (span, message) in key.mistakes(self.source.text) {
                    diagnostics.add(&self.source, span, message);
                }
                self.answer_keys.push(key);
            }
            Some(Err((span, message))) => diagnostics.add(&self.source, span, message),
            None => {}
        }
    }
}
