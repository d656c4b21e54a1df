//! Builds an edited lesson from an original and its edits.
//!
//! This never fails, so that a preview can follow every keystroke. A change that has an error is
//! reported, and the original stands in for it.
//!
//! It works on the compiled lesson, so the editor needs no sources, which contain the solutions.

mod labels;
mod markup;
mod questions;
mod route;
mod scenes;
mod steps;
mod texts;

use std::sync::Arc;

use faultline_input::nearest::did_you_mean;
use faultline_lesson::{Block, Inline, Lesson, MainPart};
use faultline_systems::text::shortened;

use crate::edits::field::{Field, Place};
use crate::edits::file::Edits;
use crate::edits::original::Original;
use crate::edits::problem::{Problem, Reporter, Severity};
pub use scenes::refused_scene;
pub(crate) use steps::CLOSING;
use texts::Texts;
pub(crate) use texts::read_label;

/// A lesson with its edits applied.
#[derive(Clone, Debug, PartialEq)]
pub struct Edited {
    /// The lesson with the edits.
    pub lesson: Lesson,
    /// The language of the changed texts; empty if it is not given.
    pub lang: String,
    /// The steps that have been changed or added.
    pub notes: Vec<StepNote>,
    /// The ids of the original's predictions whose results no longer come next.
    pub unanswered: Vec<String>,
    /// The id of the original's last step.
    pub original_end: Option<String>,
    /// The changes that could not be applied or need attention.
    pub problems: Vec<Problem>,
}

/// An edited step's data beyond that of an ordinary step.
#[derive(Clone, Debug, PartialEq)]
pub struct StepNote {
    /// The step's id.
    pub step: String,
    /// Whether any text that students see is the instructor's.
    pub is_reworded: bool,
    /// Whether it asks a question where the original asks none.
    pub adds_question: bool,
    /// The speaker's notes on it.
    pub notes: Vec<Block>,
}

impl Edited {
    /// The problems that keep the edited lesson from being shared or published.
    pub fn errors(&self) -> impl Iterator<Item = &Problem> {
        let problems = self.problems.iter();
        problems.filter(|problem| problem.severity == Severity::Error)
    }
}

impl Original {
    /// The lesson with these edits.
    pub fn apply(&self, edits: &Edits) -> Edited {
        if edits.story.is_some() && !self.lesson.steps.is_empty() {
            return self.for_story().apply(edits);
        }
        let mut problems = Vec::new();
        self.check_against_original(edits, &mut problems);
        self.check_labels(edits, &mut problems);
        let mut lesson = self.lesson.clone();
        let lang = self.reword_lesson(edits, &mut lesson, &mut problems);
        let (notes, unanswered, main_steps) = if edits.has_scenes() {
            let notes = scenes::apply(self, edits, &mut lesson, &mut problems);
            (notes, Vec::new(), None)
        } else {
            steps::apply(self, edits, &mut lesson, &mut problems)
        };
        let main_questions = lesson.main_part.map(|part| part.questions);
        let main_questions =
            questions::apply(edits, &mut lesson.questions, main_questions, &mut problems);
        lesson.main_part = main_steps.map(|steps| MainPart {
            steps,
            questions: main_questions,
        });
        let is_kept = |id: &str| lesson.steps.iter().any(|step| step.id == id);
        let mut goals = lesson.goals.to_vec();
        goals.retain(|goal| goal.is_challenge() || is_kept(&goal.id));
        labels::reword_goals(edits, &lesson, &mut goals, &mut problems);
        lesson.set_goals(goals);
        labels::reword_suites(edits, &mut lesson, &mut problems);
        if let Some(incident) = &mut lesson.incident {
            labels::reword_incident(
                edits,
                &self.lesson,
                &lesson.goals,
                Arc::make_mut(incident),
                &mut problems,
            );
        }
        add_to_notes(&mut lesson, &notes);
        Edited {
            lesson,
            lang,
            notes,
            unanswered,
            original_end: self.lesson.steps.last().map(|step| step.id.clone()),
            problems,
        }
    }

    /// Only the parts of a lesson that a story keeps: its system, controls, programs and terms.
    pub(crate) fn for_story(&self) -> Self {
        let source = &self.lesson;
        let lesson = Lesson {
            title: String::new(),
            subtitle: String::new(),
            promise: "A story, told step by step on a running system.".to_owned(),
            requires: Vec::new(),
            steps: Vec::new(),
            main_part: None,
            opening: source.opening.clone(),
            terms: source.terms.clone(),
            failures: source.failures.clone(),
            code: source.code.clone(),
            ..source.entry()
        };
        let mut original = self.clone();
        original.lesson = lesson;
        original
    }

    /// Reports the entries whose originals have changed or gone.
    fn check_against_original(&self, edits: &Edits, problems: &mut Vec<Problem>) {
        for (place, entry) in edits.entries() {
            let kind = place.kind();
            let exists = self.has(&place);
            let is_outdated = entry.rewords()
                && (entry.original.as_ref())
                    .is_some_and(|stored| *stored != self.fingerprint(&place));
            let (severity, message) = match (entry.added, exists) {
                (true, true) => (
                    Severity::Error,
                    format!(
                        "The lesson already has a {kind} with the id “{}”.",
                        entry.id
                    ),
                ),
                (false, true) if is_outdated => (
                    Severity::Outdated,
                    format!(
                        "The original {kind} has changed since you edited it. Your text is still used."
                    ),
                ),
                (false, false) if entry.original.is_some() => (
                    Severity::Orphaned,
                    format!(
                        "The lesson no longer has this {kind}, so your changes to it are not used."
                    ),
                ),
                // Only the editor writes a fingerprint, so an entry without one is probably a
                // mistake in a hand-written file.
                (false, false) => {
                    let lesson = &self.lesson;
                    let ids: Vec<&str> = match place {
                        Place::Step(_) => lesson.steps.iter().map(|step| &*step.id).collect(),
                        Place::Question(_) => lesson
                            .questions
                            .iter()
                            .map(|question| &*question.id)
                            .collect(),
                        _ => lesson.goals.iter().map(|goal| &*goal.id).collect(),
                    };
                    let hint = did_you_mean(&entry.id, ids);
                    (
                        Severity::Error,
                        format!("The lesson has no {kind} “{}”{hint}", entry.id),
                    )
                }
                _ => continue,
            };
            Reporter { place, problems }.add(None, severity, message);
        }
    }

    /// Reports each edited label whose original text the lesson no longer has at that place.
    fn check_labels(&self, edits: &Edits, problems: &mut Vec<Problem>) {
        for (place, entry) in edits.entries() {
            if entry.labels.is_empty() || !self.has(&place) {
                continue;
            }
            let known = self.labels(&place);
            let mut report = Reporter { place, problems };
            for words in entry.labels.keys() {
                if known.iter().all(|label| label.words != *words) {
                    let words = shortened(words, 60);
                    let message = format!(
                        "The lesson does not say “{words}” here, so your version of it is not used."
                    );
                    report.add(Some(Field::Labels), Severity::Orphaned, message);
                }
            }
        }
    }

    /// Rewords the title, the introduction and the recap, and returns the language.
    fn reword_lesson(
        &self,
        edits: &Edits,
        lesson: &mut Lesson,
        problems: &mut Vec<Problem>,
    ) -> String {
        let mut lang = String::new();
        let mut about = Texts::at(edits, Place::About, problems);
        about.line(Field::Title, &mut lesson.title);
        about.require(Field::Title, &mut lesson.title, "Untitled story");
        about.optional_line(Field::Subtitle, &mut lesson.subtitle);
        about.language(&mut lang);
        about.blocks(self, Field::Introduction, &mut lesson.intro);
        about.blocks(self, Field::Notes, &mut lesson.notes);
        let mut recap = Texts::at(edits, Place::Recap, problems);
        recap.blocks(self, Field::Text, &mut lesson.remember);
        recap.blocks(self, Field::Reading, &mut lesson.reading);
        lang
    }
}

/// The heading above the notes on a step. Exported stories contain it, and importing them relies on
/// it to split the notes.
pub(crate) fn notes_heading(number: usize) -> Block {
    Block::Heading(vec![Inline::Text(format!("Step {number}"))])
}

/// Appends each step's speaker notes to the lesson's own notes, which the answer key prints.
fn add_to_notes(lesson: &mut Lesson, notes: &[StepNote]) {
    for (step, number) in lesson.steps.iter().zip(1..) {
        let note = notes.iter().find(|note| note.step == step.id);
        if let Some(note) = note.filter(|note| !note.notes.is_empty()) {
            lesson.notes.push(notes_heading(number));
            lesson.notes.extend(note.notes.iter().cloned());
        }
    }
}
