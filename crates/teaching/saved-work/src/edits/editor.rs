//! The state of the lesson editor, without a DOM: the edits so far, the form that is open, and undo
//! and redo.

mod labels;
mod outline;
mod scenes;
mod structure;

use faultline_lesson::{MAX_OPTIONS, plain, sentences};

use crate::edits::apply::Edited;
use crate::edits::field::{Field, Place};
use crate::edits::file::{Edits, Entry};
use crate::edits::original::Original;
use crate::edits::problem::Problem;
pub use labels::LabelField;
pub use outline::Row;
pub use structure::Capture;

/// How many changes can be undone.
const MAX_UNDO: usize = 200;

/// An edited copy of a lesson, open in the editor.
pub struct Editor {
    original: Original,
    edits: Edits,
    edited: Edited,
    selected: Place,
    undo: Vec<(Edits, Place)>,
    redo: Vec<(Edits, Place)>,
    /// The field that was changed last. Consecutive typing in it is merged into one undo step.
    typing: Option<(Place, Field)>,
}

impl Editor {
    /// Opens edits of a lesson, at its first step.
    pub fn new(original: &Original, edits: Edits) -> Self {
        let original = match edits.story {
            Some(_) => original.for_story(),
            None => original.clone(),
        };
        let mut editor = Self {
            edited: original.apply(&edits),
            original,
            edits,
            selected: Place::About,
            undo: Vec::new(),
            redo: Vec::new(),
            typing: None,
        };
        editor.selected = editor.steps().into_iter().next().unwrap_or(Place::About);
        editor
    }

    /// The changes so far.
    pub fn edits(&self) -> &Edits {
        &self.edits
    }

    /// The lesson with the changes so far applied.
    pub fn edited(&self) -> &Edited {
        &self.edited
    }

    /// The place whose form is open.
    pub fn selected(&self) -> &Place {
        &self.selected
    }

    /// Opens another place's form, if there is such a place.
    pub fn select(&mut self, place: Place) {
        if self.original.has(&place) || self.edits.entry(&place).is_some() {
            self.selected = place;
            self.typing = None;
        }
    }

    fn entry(&self) -> Option<&Entry> {
        self.edits.entry(&self.selected)
    }

    /// The texts that the open form has.
    pub fn fields(&self) -> Vec<Field> {
        let id = self.selected.id().unwrap_or_default();
        let is_step = matches!(self.selected, Place::Step(_));
        let is_goal = self.original.lesson.goal(id).is_some();
        let is_exercise = self
            .original
            .lesson
            .step(id)
            .is_some_and(|step| step.by_code);
        let asks = !self.options().0.is_empty();
        let is_last = (self.edited.lesson.steps.last()).is_some_and(|step| step.id == id);
        let is_orphan = !self.original.has(&self.selected) && !self.is_added();
        let is_offered = |field: Field| match field {
            _ if is_orphan => false,
            Field::Button => !asks && !is_last,
            Field::Options => !is_step || !(is_goal || is_exercise),
            Field::Feedback => asks,
            Field::Labels => !self.original.labels(&self.selected).is_empty(),
            Field::Rules | Field::Hints => {
                is_goal && !self.original.text(&self.selected, field).is_empty()
            }
            Field::Subtitle => self.edits.story.is_none(),
            _ => true,
        };
        let is_hidden =
            |field: Field| !is_orphan && matches!(field, Field::Button | Field::Feedback);
        let is_edited =
            |field| !is_hidden(field) && self.entry().is_some_and(|entry| entry.has(field));
        let fields = self.selected.fields().iter().copied();
        fields
            .filter(|field| is_offered(*field) || is_edited(*field))
            .collect()
    }

    /// A text of the open form.
    pub fn text(&self, field: Field) -> String {
        self.text_at(&self.selected, field)
    }

    fn text_at(&self, place: &Place, field: Field) -> String {
        let edited = self.edits.entry(place).and_then(|entry| entry.get(field));
        edited.map_or_else(|| self.unedited_text(place, field), str::to_owned)
    }

    /// A field's text when it is unedited. A button's depends on the step that follows it.
    fn unedited_text(&self, place: &Place, field: Field) -> String {
        if field != Field::Button {
            return self.original.text(place, field);
        }
        let mut edits = self.edits.clone();
        edits.entry_mut(place).button = None;
        let lesson = self.original.apply(&edits).lesson;
        let step = place.id().and_then(|id| lesson.step(id));
        step.map_or_else(
            || self.original.text(place, field),
            |step| step.action.label.clone(),
        )
    }

    /// The original's text, if the open form has changed it.
    pub fn replaced_text(&self, field: Field) -> Option<String> {
        self.entry().filter(|entry| entry.has(field))?;
        let text = match field {
            Field::Options => self.original.options(&self.selected).0.join(" · "),
            _ => self.original.text(&self.selected, field),
        };
        Some(text).filter(|text| !text.is_empty())
    }

    /// Changes a text of the open form.
    pub fn set_text(&mut self, field: Field, text: String) {
        let text = text.replace('\r', "");
        let edited = (text != self.unedited_text(&self.selected, field)).then_some(text);
        self.change_entry(Some(field), |entry| entry.set(field, edited));
    }

    /// The options of the open form's question, and the index of the right one.
    pub fn options(&self) -> (Vec<String>, Option<usize>) {
        let edited = self
            .entry()
            .and_then(|entry| Some((entry.options.clone()?, entry.answer_index())));
        edited.unwrap_or_else(|| self.original.options(&self.selected))
    }

    /// The open step's question as phones show it, and whether that is its whole narration.
    pub fn phone_question(&self) -> Option<(String, bool)> {
        let Place::Step(id) = &self.selected else {
            return None;
        };
        let say = &self.edited.lesson.step(id)?.say;
        let question = sentences::plain_question(say);
        let letters = |text: &str| text.chars().filter(|sign| sign.is_alphanumeric()).count();
        let is_whole = letters(&question) >= letters(&plain(say));
        (!question.is_empty()).then_some((question, is_whole))
    }

    /// Makes phones show the open step's whole narration, by putting a blank line before it.
    pub fn ask_whole_narration(&mut self) {
        let text = self.text(Field::Narration);
        let lines: Vec<_> = text
            .lines()
            .filter(|line| !line.trim().is_empty())
            .collect();
        self.typing = None;
        self.set_text(Field::Narration, format!("\n{}", lines.join("\n")));
    }

    /// Changes the words of an option.
    pub fn set_option(&mut self, index: usize, text: String) {
        self.change_options(Some(Field::Options), |options, _| {
            if let Some(option) = options.get_mut(index) {
                *option = text;
            }
        });
    }

    /// Marks an option as the right one.
    pub fn set_answer(&mut self, index: usize) {
        self.change_options(None, |_, answer| *answer = Some(index));
    }

    /// Adds a blank option, or a question with two, of which neither is right yet.
    pub fn add_option(&mut self) {
        self.change_options(None, |options, _| {
            options.resize((options.len() + 1).clamp(2, MAX_OPTIONS), String::new());
        });
    }

    /// Removes an option.
    pub fn remove_option(&mut self, index: usize) {
        self.change_options(None, |options, answer| {
            if index < options.len() {
                options.remove(index);
                *answer = answer.filter(|right| *right != index);
                *answer = answer.map(|right| right - usize::from(right > index));
            }
        });
    }

    /// Gives a step a button in place of its question.
    pub fn remove_question(&mut self) {
        self.change_options(None, |options, answer| {
            *options = Vec::new();
            *answer = None;
        });
    }

    fn change_options(
        &mut self,
        typed_field: Option<Field>,
        change: impl FnOnce(&mut Vec<String>, &mut Option<usize>),
    ) {
        let (mut options, mut answer) = self.options();
        change(&mut options, &mut answer);
        let (original_options, original_answer) = self.original.options(&self.selected);
        self.change_entry(typed_field, |entry| {
            if options == original_options && answer == original_answer {
                entry.options = None;
                entry.answer = None;
            } else {
                entry.set_options(options, answer);
            }
        });
    }

    /// Whether the open form is of a step or a question that the original does not have.
    pub fn is_added(&self) -> bool {
        self.entry().is_some_and(|entry| entry.added)
    }

    /// Whether the open form has any change.
    pub fn is_changed(&self) -> bool {
        self.entry().is_some()
    }

    /// Whether the open step, challenge or question is marked to be left out.
    pub fn is_skipped(&self) -> bool {
        self.entry().is_some_and(|entry| entry.skip)
    }

    /// Toggles whether the open step, challenge or question is left out. Its texts are kept either
    /// way.
    pub fn toggle_skip(&mut self) {
        if self.selected.id().is_some() && !self.is_added() {
            self.change_entry(None, |entry| entry.skip = !entry.skip);
        }
    }

    /// Drops all of the open form's changes, which deletes what was added.
    pub fn restore(&mut self) {
        let rows = self.rows();
        let before = rows
            .iter()
            .take_while(|row| row.place != self.selected)
            .last();
        let is_deleted = !self.original.has(&self.selected);
        self.change_entry(None, |entry| *entry = Entry::default());
        if is_deleted {
            self.selected = before.map_or(Place::About, |row| row.place.clone());
        }
    }

    /// Records that the open form's changes are meant for the current original, so that they are no
    /// longer reported as outdated.
    pub fn keep_changes(&mut self) {
        let fingerprint = self.original.fingerprint(&self.selected);
        self.change_entry(None, |entry| entry.original = Some(fingerprint));
    }

    /// The open form's problems with a text, or else with the place as a whole.
    pub fn problems(&self, field: Option<Field>) -> impl Iterator<Item = &Problem> {
        let problems = self.edited.problems.iter();
        problems.filter(move |problem| problem.place == self.selected && problem.field == field)
    }

    fn change_entry(&mut self, typed_field: Option<Field>, change: impl FnOnce(&mut Entry)) {
        let place = self.selected.clone();
        let mut edits = self.edits.clone();
        let entry = edits.entry_mut(&place);
        if !entry.added && entry.original.is_none() && self.original.has(&place) {
            entry.original = Some(self.original.fingerprint(&place));
        }
        change(entry);
        edits.drop_unchanged();
        let typing = typed_field.map(|field| (place, field));
        if typing.is_some() && typing == self.typing {
            self.set_edits(edits);
        } else if edits != self.edits {
            self.replace(edits);
            self.typing = typing;
        }
    }

    /// Takes other edits of the same lesson, such as another tab's, as a change that can be undone.
    pub fn replace(&mut self, edits: Edits) {
        if self.undo.len() == MAX_UNDO {
            self.undo.remove(0);
        }
        self.undo.push((self.edits.clone(), self.selected.clone()));
        self.redo.clear();
        self.typing = None;
        self.set_edits(edits);
    }

    fn set_edits(&mut self, edits: Edits) {
        self.edited = self.original.apply(&edits);
        self.edits = edits;
        if !self.original.has(&self.selected) && self.entry().is_none() {
            self.selected = Place::About;
        }
    }

    /// Whether there is a change to undo, and one to redo.
    pub fn history(&self) -> (bool, bool) {
        (!self.undo.is_empty(), !self.redo.is_empty())
    }

    /// Takes the last change back, and opens the form in which it was made.
    pub fn undo(&mut self) {
        if let Some(before) = self.undo.pop() {
            let now = self.restore_snapshot(before);
            self.redo.push(now);
        }
    }

    /// Redoes the last undone change.
    pub fn redo(&mut self) {
        if let Some(after) = self.redo.pop() {
            let now = self.restore_snapshot(after);
            self.undo.push(now);
        }
    }

    fn restore_snapshot(&mut self, (edits, place): (Edits, Place)) -> (Edits, Place) {
        let now = (
            self.edits.clone(),
            std::mem::replace(&mut self.selected, place),
        );
        self.typing = None;
        self.set_edits(edits);
        now
    }
}
