//! The fields for the texts of a goal, a test suite or an incident, in the editor's form.

use faultline_saved_work::edits::{Field, LabelField, Section};
use yew::html::Scope;
use yew::prelude::*;

use super::form::{id_of, typed};
use super::screen::{Msg, Open, Screen};
use crate::app::el::{El, button_of, el};

/// Each section's title, and what to do in the preview to see its words.
const SECTIONS: [(Section, &str, &str); 7] = [
    (
        Section::Card,
        "Words on the goal\u{2019}s card",
        "Sentences that the page composes, such as those on a budget or on the runs that passed, stay in English.",
    ),
    (
        Section::Coaching,
        "Prompts that teach the controls",
        "Students get them one at a time.",
    ),
    (
        Section::Verdicts,
        "Verdicts",
        "To see one, play the goal in the preview.",
    ),
    (
        Section::Specification,
        "The exercise\u{2019}s goal and requirements",
        "They describe the tests, but do not change them. Keep any {} or {%}, where a failed test puts its figure.",
    ),
    (
        Section::Scenarios,
        "The tests\u{2019} names and descriptions",
        "",
    ),
    (Section::Console, "The console, in every step", ""),
    (Section::PostMortem, "The post-mortem", ""),
];
const PLACEHOLDERS: &str = "The run fills in {1}, {2} and so on, sometimes with a phrase that is \
    listed beneath the sentence. You can move them, or leave them out.";

impl Open {
    pub(super) fn labels(&self, link: &Scope<Screen>) -> El {
        let labels = self.editor().labels();
        // Jumping to a problem focuses the element with the field's id, so the first faulty label
        // gets that id.
        let first_faulty = labels.iter().position(|label| label.problem.is_some());
        let id = |index| {
            if first_faulty.unwrap_or_default() == index {
                id_of(Field::Labels)
            } else {
                format!("{}-{index}", id_of(Field::Labels))
            }
        };
        let section = |(section, title, help): (Section, &'static str, &'static str)| {
            let section_labels = labels.iter().enumerate();
            let section_labels: Vec<_> = section_labels
                .filter(|(_, label)| label.section == Some(section))
                .collect();
            section_labels.first()?;
            let is_faulty = section_labels
                .iter()
                .any(|(_, label)| label.problem.is_some());
            let has_placeholders = section_labels
                .iter()
                .any(|(_, label)| label.has_placeholders);
            let summary = el("summary")
                .text(title)
                .child_some(is_faulty.then(|| el("b").class("fault").text(" !")));
            let help = [help, if has_placeholders { PLACEHOLDERS } else { "" }].join(" ");
            let help = Some(help.trim().to_owned()).filter(|help| !help.is_empty());
            let fields = section_labels.into_iter();
            let details = el("details")
                .class("labels")
                .child(summary)
                .child_some(help.map(|help| el("p").class("help").text(help)))
                .children(fields.map(|(index, label)| field(link, id(index), label)));
            Some(details)
        };
        let dropped = labels.iter().filter(|label| label.section.is_none());
        el("div")
            .class("labelled")
            .children(SECTIONS.into_iter().filter_map(section))
            .children(dropped.map(|label| dropped_label(link, label)))
    }
}

fn field(link: &Scope<Screen>, id: String, label: &LabelField) -> El {
    let original = label.original.clone();
    let problem_id = format!("{id}-problem");
    let on_input = link.callback(move |event: InputEvent| {
        let original = original.clone();
        let text = typed(&event);
        Msg::edit(move |editor| editor.set_label(original, text))
    });
    let name = format!("In place of \u{201c}{}\u{201d}", label.original);
    let input = el("textarea")
        .class("field")
        .id(id)
        // For browsers that cannot size a field by its content.
        .set("rows", (label.text.chars().count() / 48 + 1).to_string())
        .set("dir", "auto")
        .set("aria-label", name)
        .set("aria-describedby", problem_id.clone())
        .state("aria-invalid", label.problem.is_some())
        .set("placeholder", label.original.clone())
        .value(label.text.clone())
        .on_input(on_input);
    let problem = label.problem.clone();
    el("div").child(input).child(
        el("div")
            .id(problem_id)
            .set("aria-live", "polite")
            .child_some(problem.map(|why| el("p").class("problem").text(why))),
    )
}

/// A note on the instructor's replacement for a text that a later release has reworded or removed.
fn dropped_label(link: &Scope<Screen>, label: &LabelField) -> El {
    let LabelField { original, text, .. } = label;
    let message = format!(
        "The lesson does not say \u{201c}{original}\u{201d} here, so your version is not used: \
         \u{201c}{text}\u{201d} "
    );
    let original = original.clone();
    let delete = button_of("inline", "Delete it").on_click(link.callback(move |_| {
        let original = original.clone();
        Msg::edit(move |editor| editor.set_label(original.clone(), original))
    }));
    el("p").class("advice").text(message).child(delete)
}
