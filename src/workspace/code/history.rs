//! The version history of a lesson's program: a list, a preview and a button to restore.

use faultline_saved_work::exercises::Exercises;
use faultline_saved_work::history::{Kind, Version, versions};
use faultline_systems::text::counted;
use js_sys::Date;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::app::dialog::Dialog;
use crate::app::dom;
use crate::app::el::{button_of, el};
use crate::app::storage::Local;

const ID: &str = "history-dialog";

/// The dialog for the history of this name. `on_restore` gets the chosen program.
pub fn dialog(name: String, on_restore: Callback<String>, on_close: Callback<()>) -> Html {
    let content = html! { <History {name} {on_restore} /> };
    html! { <Dialog id={ID} title="Version history" {content} {on_close} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    name: String,
    on_restore: Callback<String>,
}

struct History {
    versions: Vec<Version>,
    chosen: usize,
}

impl Component for History {
    type Message = usize;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            versions: versions(&Local, &ctx.props().name),
            chosen: 0,
        }
    }

    fn update(&mut self, _: &Context<Self>, chosen: usize) -> bool {
        self.chosen = chosen;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Some(selected) = self.versions.get(self.chosen) else {
            let text = "Nothing here yet. Your program is saved in this browser as you type.";
            return el("p").text(text).into();
        };
        let exercises = Exercises {
            store: &Local,
            slug: &ctx.props().name,
        };
        let row = |(index, version): (usize, &Version)| {
            let radio = el("input")
                .set("type", "radio")
                .set("name", "version")
                .checked(index == self.chosen)
                .on_change(ctx.link().callback(move |_| index));
            el("label")
                .child(radio)
                .child(el("span").text(saved_at(version)))
                .child(el("small").text(summary(version, &exercises)))
        };
        let list = el("div")
            .class("versions")
            .set("role", "radiogroup")
            .set("aria-label", "Versions, newest first")
            .children(self.versions.iter().enumerate().map(row));
        let preview = el("pre")
            .id("history-code")
            .set("tabindex", "0")
            .set("role", "region")
            .set("aria-label", "The selected version")
            .text(selected.code.clone());
        let code = selected.code.clone();
        let restore = ctx.props().on_restore.reform(move |_| {
            // The editor cannot take the focus while a modal dialog is open.
            if let Some(dialog) = dom::document().get_element_by_id(ID) {
                dialog.unchecked_into::<HtmlDialogElement>().close();
            }
            code.clone()
        });
        let note = format!(
            "{} saved in this browser. Restoring one keeps all the others.",
            counted(self.versions.len() as u64, "version", "versions")
        );
        el("div")
            .child(el("p").class("muted").text(note))
            .child(el("div").class("history").children([list, preview]))
            .child(
                button_of("black", "Restore this version")
                    .id("history-restore")
                    .on_click(restore),
            )
            .into()
    }
}

fn saved_at(version: &Version) -> String {
    match version.saved_ms {
        0 => "Saved earlier".to_owned(),
        ms => Date::new(&(ms as f64).into())
            .to_locale_string("default", &JsValue::UNDEFINED)
            .into(),
    }
}

fn summary(version: &Version, exercises: &Exercises) -> String {
    let kind = match version.kind {
        _ if exercises.has_passed(None, &version.code) => "Passed the tests",
        Kind::Draft => "Draft",
        Kind::Ran => "You ran this",
        Kind::Autosave => "Autosave",
    };
    format!(
        "{kind} · {}",
        counted(version.code.lines().count() as u64, "line", "lines")
    )
}
