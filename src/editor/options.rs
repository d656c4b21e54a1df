//! The answers to a question, in the editor's form.

use faultline_lesson::MAX_OPTIONS;
use faultline_saved_work::edits::{Editor, Field, Place};
use yew::html::Scope;
use yew::prelude::*;

use super::form::{action, id_of, typed};
use super::screen::{Msg, Open, Screen};
use crate::app::el::{El, button_of, el};

/// The first option has the id of the field, so that a problem can give it the focus.
fn option_id(index: usize) -> String {
    match index {
        0 => id_of(Field::Options),
        _ => format!("{}-{}", id_of(Field::Options), index + 1),
    }
}

impl Open {
    /// Shows which part of the open step's narration students' phones will display as the question
    /// in a live room, and how to change that.
    pub(super) fn phone_question(&self, link: &Scope<Screen>) -> Option<El> {
        let editor = self.editor();
        let (question, is_whole) = editor
            .phone_question()
            .filter(|_| !editor.options().0.is_empty())?;
        let help = "To choose other sentences, set them apart with blank lines in the narration. ";
        let use_whole = (!is_whole).then(|| {
            let change = Editor::ask_whole_narration;
            let focus = move |_| Msg::Edit(Box::new(change), Some(id_of(Field::Narration)));
            button_of("inline", "Use the whole narration")
                .id("ask-whole")
                .on_click(link.callback(focus))
        });
        Some(
            el("div")
                .class("advice")
                .child(el("b").text("Phones will ask"))
                .child(
                    el("p")
                        .id("phone-question")
                        .set("dir", "auto")
                        .child(Html::from(question)),
                )
                .child(el("p").class("help").text(help).child_some(use_whole)),
        )
    }

    pub(super) fn options(&self, link: &Scope<Screen>) -> El {
        let (options, answer) = self.editor().options();
        let count = options.len();
        let add = |label| {
            let add = move |_| Msg::Edit(Box::new(Editor::add_option), Some(option_id(count)));
            button_of("btn", label)
                .id("add-option")
                .on_click(link.callback(add))
        };
        if options.is_empty() {
            return el("div")
                .class("labelled")
                .child(add("Add a question"))
                .child(self.notes_on(Field::Options));
        }
        let option = |((index, text), letter): ((usize, String), char)| {
            let radio = el("input")
                .set("type", "radio")
                .set("name", "edit-answer")
                .id(format!("right-{}", index + 1))
                .set("aria-label", format!("Answer {letter} is right"))
                .checked(answer == Some(index))
                .on_change(
                    link.callback(move |_| Msg::edit(move |editor| editor.set_answer(index))),
                );
            let on_input = link.callback(move |event: InputEvent| {
                let text = typed(&event);
                Msg::edit(move |editor| editor.set_option(index, text))
            });
            let field = el("input")
                .id(option_id(index))
                .set("dir", "auto")
                .set("autocomplete", "off")
                .set("aria-label", format!("Answer {letter}"))
                .set("placeholder", format!("Answer {letter}"))
                .set(
                    "aria-describedby",
                    format!("{}-notes", id_of(Field::Options)),
                )
                .value(text)
                .on_input(on_input)
                .on_focus(link.callback(|_| Msg::Focused(Field::Options)));
            let remove = (count > 2).then(|| {
                let remove = move |_| {
                    Msg::Edit(
                        Box::new(move |editor| editor.remove_option(index)),
                        Some(option_id(0)),
                    )
                };
                button_of("remove", "\u{d7}")
                    .set("aria-label", format!("Remove answer {letter}"))
                    .on_click(link.callback(remove))
            });
            el("div")
                .class("field option")
                .child(radio)
                .child(field)
                .child_some(
                    (answer == Some(index)).then(|| el("span").class("muted").text("right")),
                )
                .child_some(remove)
        };
        let is_step = matches!(self.editor().selected(), Place::Step(_));
        let remove = || {
            action(
                link,
                "remove-question",
                "Remove the question",
                Editor::remove_question,
            )
        };
        let buttons = el("div")
            .class("row")
            .child_some((count < MAX_OPTIONS).then(|| add("Add an answer").class("inline")))
            .child_some(is_step.then(|| remove().class("inline")));
        el("div").class("labelled").child(
            el("fieldset")
                .child(el("legend").text("Answers"))
                .children(options.into_iter().enumerate().zip('A'..='Z').map(option))
                .child(self.notes_on(Field::Options))
                .child(buttons),
        )
    }
}
