//! The form of the open step, question, challenge, introduction or recap.

use faultline_page::preview::Unmarked;
use faultline_saved_work::edits::{Editor, Field, Place, Problem, Severity};
use web_sys::HtmlTextAreaElement;
use yew::html::Scope;
use yew::prelude::*;

use super::screen::{Msg, Open, Screen};
use crate::app::el::{El, button_of, el};

/// The id of a text's field.
pub fn id_of(field: Field) -> String {
    format!("edit-{}", field.key())
}

/// A field's label, the help beneath it, and its height in lines if it may have several.
fn describe(field: Field, place: &Place) -> (&'static str, &'static str, Option<u8>) {
    const MARKDOWN: &str = "Markdown: lists, `code` and [links](https://…) work.";
    match field {
        Field::Title => ("Title", "", None),
        Field::Subtitle => ("Subtitle", "", None),
        Field::Lang => (
            "Language",
            "If you are not writing in English, give its code, such as de or pt-BR. The stage's labels stay in English.",
            None,
        ),
        Field::Introduction => (
            "Introduction",
            "The worksheet and the article begin with this.",
            Some(5),
        ),
        Field::Heading => ("Heading", "", Some(1)),
        Field::Narration => (
            "Narration",
            "One paragraph; lists and links go under Why? below. **Bold** words are highlighted on the stage too, and a *term* opens its definition.",
            Some(4),
        ),
        Field::Button => ("Button", "", None),
        Field::Ask => ("Question", "", Some(3)),
        Field::Task => ("Task", "", Some(3)),
        Field::Options => ("Answers", "", None),
        Field::Feedback if matches!(place, Place::Question(_)) => (
            "Feedback",
            "Students read this after they have answered.",
            Some(2),
        ),
        Field::Feedback => (
            "Feedback",
            "Students read this after they have answered, above the next step's text.",
            Some(2),
        ),
        Field::Why => ("Why?", MARKDOWN, Some(3)),
        Field::Rules => (
            "Rules",
            "Write one on each line. They describe the goal, but do not change it.",
            Some(2),
        ),
        Field::Hints => (
            "Hints",
            "Write one on each line, from a nudge to almost the answer.",
            Some(3),
        ),
        Field::Labels => ("Other words", "", None),
        Field::Text => ("Recap", MARKDOWN, Some(8)),
        Field::Reading => ("Further reading", "", Some(4)),
        Field::Notes if *place == Place::About => (
            "Speaker notes on the whole lesson",
            "Your notes are left out of the link.",
            Some(3),
        ),
        Field::Notes => (
            "Speaker notes",
            "They appear in the speaker view and the answer key, and are left out of the link.",
            Some(2),
        ),
    }
}

/// A field's visible label.
pub fn label_of(field: Field, place: &Place) -> &'static str {
    describe(field, place).0
}

/// A button that changes the copy.
pub fn action(
    link: &Scope<Screen>,
    id: &'static str,
    label: impl Into<AttrValue>,
    change: fn(&mut Editor),
) -> El {
    button_of("btn", label)
        .id(id)
        .on_click(link.callback(move |_| Msg::edit(change)))
}

impl Open {
    pub(super) fn form(&self, link: &Scope<Screen>) -> El {
        let editor = self.editor();
        let is_step = matches!(editor.selected(), Place::Step(_));
        let is_extra = |field: &Field| is_step && matches!(field, Field::Why | Field::Notes);
        let (extras, main): (Vec<_>, Vec<_>) = editor.fields().into_iter().partition(is_extra);
        let field = |field: Field| match field {
            Field::Options => self.options(link),
            Field::Labels => self.labels(link),
            _ => self.field(link, field),
        };
        let is_faulty = extras
            .iter()
            .any(|field| editor.problems(Some(*field)).next().is_some());
        let extras = (!extras.is_empty()).then(|| {
            let summary = el("summary").id("edit-more").text("Why? and speaker notes");
            let summary = summary.child_some(is_faulty.then(|| el("b").class("fault").text(" !")));
            el("details")
                .child(summary)
                .children(extras.into_iter().map(field))
        });
        let place = editor.selected();
        let fields = el("div")
            .class("fields")
            .children(main.into_iter().map(field))
            .child_some(self.view_choice(link))
            .child_some(self.slider_choice(link));
        // Key the fields by the selected item, so that Yew creates new elements for each form.
        // Otherwise the browser's own state of a field would carry over to the next form.
        let fields = html! { <div key={format!("{place:?}")}>{ Html::from(fields) }</div> };
        let skipped = editor.is_skipped()
            && editor
                .problems(None)
                .all(|problem| problem.severity != Severity::Error);
        let skipped = skipped.then(|| {
            let advice = match place {
                Place::Step(_) => {
                    "Students do not see this step, but what it does to the run still happens."
                }
                _ => "Students do not see this.",
            };
            el("p").class("advice").text(advice)
        });
        let scrolling = el("div")
            .class("scrolling")
            .child_some(skipped)
            .child_some(self.stage_advice())
            .children(
                editor
                    .problems(None)
                    .map(|problem| self.place_problem(link, problem)),
            )
            .children([fields])
            .child_some(extras);
        el("section")
            .class("form")
            .set("aria-label", format!("The {}", place.kind()))
            .child(scrolling)
            .child(self.buttons(link))
    }

    /// Explains how changes made on the preview's stage relate to the open step.
    fn stage_advice(&self) -> Option<El> {
        let editor = self.editor();
        let advice = match editor.selected() {
            _ if editor.asks_about_earlier_run() => {
                "The class sees the earlier run while it answers, and the comparison afterwards."
            }
            _ if editor.asks_before_result() => {
                "The class sees the run up to this moment while it answers, and all of it afterwards."
            }
            _ if editor.edits().has_scenes() => return None,
            Place::Step(_) if editor.is_added() => {
                "To change what this step shows, act on the stage in the preview or move its \
                 timeline, then press \u{201c}Use the preview\u{2019}s moment\u{201d}. What you \
                 do there does not carry over to the next step."
            }
            Place::Step(_) if self.preview.is_changed => {
                "To keep what you have done in the preview, press \u{201c}Add a step here\u{201d}."
            }
            _ => return None,
        };
        Some(el("p").class("advice").text(advice))
    }

    /// A field's problems. A field that has yet to be filled in is not reported.
    fn problems_of(&self, field: Field) -> impl Iterator<Item = &Problem> {
        let editor = self.editor();
        let is_blank = match field {
            Field::Options => {
                editor
                    .options()
                    .0
                    .iter()
                    .filter(|option| !option.is_empty())
                    .count()
                    < 2
            }
            _ => editor.is_added() && editor.text(field).is_empty(),
        };
        editor
            .problems(Some(field))
            .filter(move |_| self.marks_blanks || !is_blank)
    }

    fn field(&self, link: &Scope<Screen>, field: Field) -> El {
        let editor = self.editor();
        let (label, help, lines) = describe(field, editor.selected());
        let id = id_of(field);
        let text = editor.text(field);
        let input = match lines {
            Some(min_rows) => {
                // For browsers that cannot size a field by its content.
                let wrapped: usize = text.lines().map(|line| line.chars().count() / 48 + 1).sum();
                el("textarea").set("rows", wrapped.clamp(min_rows.into(), 14).to_string())
            }
            None => el("input").set("autocomplete", "off"),
        };
        let on_input = link.callback(move |event: InputEvent| {
            let text = typed(&event);
            Msg::edit(move |editor| editor.set_text(field, text))
        });
        let lang = &editor.edited().lang;
        let input = input
            .class("field")
            .id(id.clone())
            .set("dir", "auto")
            .set_some("lang", (!lang.is_empty()).then(|| lang.clone()))
            .set("aria-describedby", format!("{id}-notes"))
            .state("aria-invalid", self.problems_of(field).next().is_some())
            .value(text)
            .on_input(on_input)
            .on_focus(link.callback(move |_| Msg::Focused(field)));
        let unmarked = self
            .preview
            .unmarked()
            .iter()
            .filter(|_| field == Field::Narration);
        let original_marks = editor.original_marks();
        let unmarked = unmarked.filter(|phrase| !original_marks.contains(&phrase.words));
        let notes = self
            .notes_on(field)
            .children(unmarked.map(|phrase| unmarked_phrase_note(link, phrase)))
            .child_some((!help.is_empty()).then(|| el("p").class("help").text(help)));
        el("div")
            .class("labelled")
            .child(el("label").set("for", id).text(label))
            .child(input)
            .child(notes)
            .child_some(
                self.sentence_choice(link)
                    .filter(|_| field == Field::Narration),
            )
            .child_some(
                self.phone_question(link)
                    .filter(|_| field == Field::Narration),
            )
    }

    /// The notes beneath a field: its problems, and the original text if that has changed.
    pub(super) fn notes_on(&self, field: Field) -> El {
        let editor = self.editor();
        let problem = |problem: &Problem| el("p").class("problem").text(problem.message.clone());
        let is_outdated = editor
            .problems(None)
            .any(|problem| problem.severity == Severity::Outdated);
        let original = editor.replaced_text(field).filter(|_| is_outdated);
        el("div")
            .id(format!("{}-notes", id_of(field)))
            .set("aria-live", "polite")
            .children(self.problems_of(field).map(problem))
            .child_some(original.map(|text| {
                el("p")
                    .class("advice")
                    .text(format!("The original now says: {text}"))
            }))
    }

    fn place_problem(&self, link: &Scope<Screen>, problem: &Problem) -> El {
        let class = if problem.severity == Severity::Error {
            "problem"
        } else {
            "advice"
        };
        let keep = (problem.severity == Severity::Outdated).then(|| {
            action(link, "keep-changes", "Keep my text", Editor::keep_changes).class("inline")
        });
        el("p")
            .class(class)
            .text(format!("{} ", problem.message))
            .child_some(keep)
    }

    fn buttons(&self, link: &Scope<Screen>) -> El {
        let editor = self.editor();
        let place = editor.selected();
        let row = el("div").class("row");
        let kind = place.kind();
        let is_orphan = editor
            .rows()
            .iter()
            .any(|row| row.place == *place && row.is_orphan);
        if editor.is_added() || is_orphan {
            let is_movable = matches!(place, Place::Step(_)) && !is_orphan;
            let reopen = editor.edits().has_scenes().then(|| {
                button_of("btn", "Open in its playground")
                    .id("reopen")
                    .on_click(link.callback(|_| Msg::Reopen))
            });
            let recapture = (!editor.asks_about_earlier_run()).then(|| {
                button_of("btn", "Use the preview\u{2019}s moment")
                    .id("recapture")
                    .on_click(link.callback(|_| Msg::Recapture))
            });
            let moves = [
                action(link, "move-up", "Move up", |editor| editor.move_step(true))
                    .state("aria-disabled", !editor.can_move(true)),
                action(link, "move-down", "Move down", |editor| {
                    editor.move_step(false)
                })
                .state("aria-disabled", !editor.can_move(false)),
            ];
            let buttons = reopen.into_iter().chain(recapture).chain(moves);
            return row.children(buttons.filter(|_| is_movable)).child(action(
                link,
                "delete-added",
                format!("Delete this {kind}"),
                Editor::restore,
            ));
        }
        let verb = if editor.is_skipped() {
            "Include"
        } else {
            "Skip"
        };
        let skip = place.id().map(|_| {
            action(
                link,
                "skip",
                format!("{verb} this {kind}"),
                Editor::toggle_skip,
            )
        });
        let restore = action(link, "restore", "Restore the original", Editor::restore)
            .state("aria-disabled", !editor.is_changed());
        row.child_some(skip)
            .child_some(editor.edits().story.is_none().then_some(restore))
    }
}

/// A warning that a bold phrase matches nothing on the stage, with a suggested replacement if there
/// is one.
fn unmarked_phrase_note(link: &Scope<Screen>, unmarked: &Unmarked) -> El {
    let phrase = unmarked.words.clone();
    let problem = el("p")
        .class("problem")
        .text(format!("\u{201c}{phrase}\u{201d} is not on the stage. "));
    let fix = unmarked.instead.clone().map(|suggestion| {
        let label = format!("Use \u{201c}{suggestion}\u{201d}");
        let old = format!("**{phrase}**");
        let new = format!("**{suggestion}**");
        button_of("inline", label).on_click(link.callback(move |_| {
            let old = old.clone();
            let new = new.clone();
            let change = move |editor: &mut Editor| {
                editor.set_text(
                    Field::Narration,
                    editor.text(Field::Narration).replace(&old, &new),
                );
            };
            Msg::Edit(Box::new(change), Some(id_of(Field::Narration)))
        }))
    });
    problem.child_some(fix)
}

/// The value of the event's target field. An `input` has the same property as a `textarea`.
pub fn typed(event: &Event) -> String {
    event.target_unchecked_into::<HtmlTextAreaElement>().value()
}
