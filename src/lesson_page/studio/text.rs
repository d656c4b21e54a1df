//! The design as text.

use std::ops::Range;

use faultline_page::studio::StudioMessage;
use faultline_systems::text::capitalised;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::screen::StudioView;
use crate::app::dom;
use crate::app::el::{El, button_of, el};

const FIELD: &str = "design-text";
/// The most lines that are numbered. No real design is this long, but any text may be pasted.
const NUMBERED_LINES_MAX: usize = 5_000;

impl StudioView<'_> {
    pub fn text_editor(&self) -> El {
        let editor = self.studio.editor();
        let sender = &self.sender;
        let (about, apply) = if editor.is_of(self.studio.design()) {
            (
                "This is the design\u{2019}s file, which the command line can run too.",
                "Apply",
            )
        } else {
            (
                "This text is not the design on the stage, so it will open as a separate design.",
                "Open",
            )
        };
        let on_input = sender.with(|event: InputEvent| {
            StudioMessage::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let field = el("textarea")
            .id(FIELD)
            .set("aria-label", "The design, in TOML")
            .set("spellcheck", "false")
            .set("autocapitalize", "off")
            .state("aria-invalid", editor.error().is_some())
            .value(editor.text().to_owned())
            .on_input(on_input);
        // An invisible copy of the text wraps as the field does, and so places the line numbers.
        let faulty = editor.error().and_then(|error| error.line);
        let lines = editor
            .text()
            .split('\n')
            .zip(1..=NUMBERED_LINES_MAX)
            .map(|(line, number)| {
                el("div")
                    .flag("data-faulty", faulty == Some(number))
                    .text(line.to_owned())
            });
        let lines = el("div")
            .class("design-lines")
            .set("aria-hidden", "true")
            .children(lines);
        let field = el("div")
            .class("field design-source")
            .child(el("div").child(lines).child(field));
        let error = editor.error().map(|error| {
            let show = editor.error_range().map(|range| {
                button_of("why", "Show the line")
                    .id("show-line")
                    .on_click(Callback::from(move |_| show_line(&range)))
            });
            el("p")
                .class("fault")
                .id("text-error")
                .set("role", "alert")
                .child(el("span").text(capitalised(&error.to_string())))
                .child_some(show)
        });
        let storage_note = match editor.warning() {
            Some(text) => Some(el("p").class("fault").set("role", "alert").text(text)),
            None => editor.is_listed().then(|| {
                el("p")
                    .class("muted")
                    .text("Until you have finished, this text is kept under Designs.")
            }),
        };
        let discard = editor.is_edited().then(|| {
            button_of("btn", "Discard my changes")
                .id("discard-text")
                .on_click(sender.sends(StudioMessage::DiscardText))
        });
        let apply = button_of("btn primary", apply)
            .id("apply-text")
            .on_click(sender.sends(StudioMessage::ApplyText));
        el("div")
            .class("text-editor")
            .child(el("p").class("muted").text(about))
            .child(field)
            .child_some(error)
            .child_some(storage_note)
            .child(el("div").class("row").child(apply).child_some(discard))
    }
}

fn show_line(range: &Range<u32>) {
    if let Some(field) = dom::document().get_element_by_id(FIELD) {
        let field: HtmlTextAreaElement = field.unchecked_into();
        let _ = field.focus();
        let _ = field.set_selection_range(range.start, range.end);
        dom::show_soon(".design-lines [data-faulty]");
    }
}
