//! Lists and changes the labels in the editor's open form: the texts of its goal, test suite or
//! incident.

use super::Editor;
use crate::edits::apply::read_label;
use crate::edits::field::Field;
use crate::edits::labels::Section;

/// A label as the form shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelField {
    /// Where students see it; none if the lesson no longer has it.
    pub section: Option<Section>,
    /// The original's words.
    pub original: String,
    /// The edited copy's words.
    pub text: String,
    /// Whether the run fills anything in.
    pub has_placeholders: bool,
    /// Why the copy's words cannot be used.
    pub problem: Option<String>,
}

impl Editor {
    /// The labels of the open form's goal, test suite or incident, followed by any edited labels
    /// that the lesson no longer has.
    pub fn labels(&self) -> Vec<LabelField> {
        let mut edited = (self.entry().map(|entry| entry.labels.clone())).unwrap_or_default();
        let mut fields = Vec::new();
        for label in self.original.labels(&self.selected) {
            let text = edited.remove(&label.words);
            fields.push(LabelField {
                section: Some(label.section),
                has_placeholders: label.placeholders.is_some_and(|count| count > 0),
                problem: text
                    .as_ref()
                    .and_then(|text| read_label(&label, text).err()),
                text: text.unwrap_or_else(|| label.words.clone()),
                original: label.words,
            });
        }
        fields.extend(edited.into_iter().map(|(original, text)| LabelField {
            section: None,
            original,
            text,
            has_placeholders: false,
            problem: None,
        }));
        fields
    }

    /// Changes a label. Setting it to the original's words removes the change.
    pub fn set_label(&mut self, original: String, text: String) {
        self.change_entry(Some(Field::Labels), |entry| {
            if text == original {
                entry.labels.remove(&original);
            } else {
                entry.labels.insert(original, text);
            }
        });
    }
}
