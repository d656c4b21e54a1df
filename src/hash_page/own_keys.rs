//! The learner's own keys: pasted, chosen as a file or dropped on the page.

use std::rc::Rc;

use faultline_hashes::key_file::{self, BYTES_MAX, KEYS_MAX, KeyFile, KeyFileError, Table};
use faultline_systems::text::{counted, grouped};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::{JsString, Reflect, Uint8Array};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, HtmlDialogElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::columns::ColumnChoice;
use super::screen::{Msg, Screen};
use crate::app::dom;
use crate::app::el::{button_of, el, refused};

pub const DIALOG: &str = "hash-keys-dialog";
const TEXT_AREA: &str = "hash-keys-text";
/// Browsers take seconds to lay out a much longer text area, so more than this bypasses it.
const EDITABLE_BYTES: usize = 30_000;
/// Extensions of dropped files that are left for the editor or another page to open.
const NOT_KEYS: [&str; 5] = [".py", ".json", ".toml", ".wasm", ".faultline"];

type OnKeys = Callback<Msg>;

/// Treats a file dropped anywhere as keys, before the editor or the site can handle the drop.
pub fn listen_for_drops(on_keys: OnKeys) -> EventListener {
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    EventListener::new_with_options(&dom::window(), "drop", options, move |event| {
        let file = event
            .dyn_ref::<DragEvent>()
            .and_then(|drag| drag.data_transfer()?.files()?.get(0));
        if let Some(file) =
            file.filter(|file| !NOT_KEYS.iter().any(|ending| file.name().ends_with(ending)))
        {
            event.prevent_default();
            event.stop_propagation();
            open(file, on_keys.clone());
        }
    })
}

/// Has the browser close the dialog, so that it gives the focus back.
pub fn close_dialog() {
    if let Some(dialog) = dom::document().get_element_by_id(DIALOG) {
        dialog.unchecked_into::<HtmlDialogElement>().close();
    }
}

fn open(file: File, on_keys: OnKeys) {
    spawn_local(async move {
        let text = match contents(&file).await {
            Some(bytes) => key_file::text_of(&bytes).map_err(|error| error.to_string()),
            None => Err("the browser could not read it".to_owned()),
        };
        on_keys.emit(match text {
            Ok(text) => read(&text, &file.name()),
            Err(cause) => Msg::Keys(Err(format!("Could not use {}: {cause}.", file.name()))),
        });
    });
}

/// Reads a file's bytes. A huge file is cut off one byte past the limit, enough to get it refused.
async fn contents(file: &File) -> Option<Vec<u8>> {
    let start = file.slice_with_i32_and_i32(0, BYTES_MAX as i32 + 1).ok()?;
    Some(Uint8Array::new(&JsFuture::from(start.array_buffer()).await.ok()?).to_vec())
}

/// Parses a text as keys. `source` names the text in error messages.
fn read(text: &str, source: &str) -> Msg {
    if text.len() > BYTES_MAX {
        return keys_message(Err(KeyFileError::TooLarge), source);
    }
    let table = Table::new(text);
    if table.has_several_columns() {
        Msg::AskForColumn(Some(Rc::new(table)))
    } else {
        keys_message(table.whole_lines(), source)
    }
}

fn keys_message(keys: Result<KeyFile, KeyFileError>, source: &str) -> Msg {
    Msg::Keys(keys.map_err(|error| format!("Could not use {source}: {error}.")))
}

/// The text area's contents, with the paste in place of its selection.
fn with_typed_keys(pasted: &str) -> Option<String> {
    let area = dom::document().get_element_by_id(TEXT_AREA)?;
    let area: HtmlTextAreaElement = area.unchecked_into();
    // The selection is counted in UTF-16.
    let typed = JsString::from(area.value());
    let before = String::from(typed.slice(0, area.selection_start().ok()??));
    let after = String::from(typed.slice(area.selection_end().ok()??, typed.length()));
    Some(key_file::with_paste(&before, pasted, &after))
}

fn pasted_text(event: &Event) -> Option<String> {
    let data = Reflect::get(event, &"clipboardData".into()).ok()?;
    data.dyn_into::<DataTransfer>()
        .ok()?
        .get_data("text/plain")
        .ok()
}

#[derive(PartialEq, Properties)]
struct Props {
    keys: Option<Rc<[String]>>,
    table: Option<Rc<Table>>,
    refusal: Option<String>,
    on_keys: OnKeys,
}

#[component]
fn KeysForm(props: &Props) -> Html {
    let text = use_state(|| {
        let text = props.keys.as_ref().map(|keys| keys.join("\n"));
        text.filter(|text| text.len() <= EDITABLE_BYTES)
            .unwrap_or_default()
    });
    let on_keys = props.on_keys.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener =
            EventListener::new_with_options(&dom::document(), "paste", options, move |event| {
                if let Some(pasted) =
                    pasted_text(event).filter(|pasted| pasted.len() > EDITABLE_BYTES)
                {
                    event.prevent_default();
                    let text = with_typed_keys(&pasted).unwrap_or(pasted);
                    on_keys.emit(read(&text, "these keys"));
                }
            });
        || drop(listener)
    });
    use_effect_with(props.table.is_none(), |is_typing| {
        if *is_typing {
            dom::focus(TEXT_AREA);
        }
    });
    let placeholder = (props.keys.as_ref())
        .filter(|_| text.is_empty())
        .map(|keys| {
            let keys = counted(keys.len() as u64, "key", "keys");
            format!("These will replace your {keys}.")
        });
    let set_text = text.setter();
    let area = el("textarea")
        .id(TEXT_AREA)
        .set_some("placeholder", placeholder)
        .class("field")
        .set("rows", "9")
        .set("wrap", "off")
        .set("spellcheck", "false")
        .set("autocapitalize", "off")
        .flag("autofocus", true)
        .value((*text).clone())
        .on_input(Callback::from(move |event: InputEvent| {
            set_text.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        }));
    let on_keys = props.on_keys.clone();
    let chooser = el("input")
        .id("hash-keys-file")
        .set("type", "file")
        .on_change(Callback::from(move |event: Event| {
            let files = event.target_unchecked_into::<HtmlInputElement>().files();
            if let Some(file) = files.and_then(|files| files.get(0)) {
                open(file, on_keys.clone());
            }
        }));
    let submit = button_of("btn primary", "Use these keys")
        .id("hash-keys-use")
        .on_click(props.on_keys.reform(move |_| read(&text, "these keys")));
    let about = format!(
        "Paste up to {} keys, one to a line, or drop a file anywhere on the page. A spreadsheet \
         saved as CSV works too.",
        grouped(KEYS_MAX as u64)
    );
    let refusal = (props.refusal.clone()).map(|refusal| refused(refusal.into()));
    if let Some(table) = props.table.clone() {
        let on_keys = props
            .on_keys
            .reform(|keys| keys_message(keys, "these keys"));
        let on_back = props.on_keys.reform(|()| Msg::AskForColumn(None));
        return el("div")
            .class("hash-form")
            .key("columns")
            .child(el("div").child_some(refusal))
            .child(html! { <ColumnChoice {table} {on_keys} {on_back} /> })
            .into();
    }
    el("div")
        .class("hash-form")
        .child(el("label").set("for", TEXT_AREA).text(about))
        .child(area)
        .child_some(refusal)
        .child(
            el("div")
                .class("row")
                .child(submit)
                .child(el("label").text("or open a file: ").child(chooser)),
        )
        .child(
            el("p")
                .class("muted")
                .text("Your keys stay in this tab, unless you choose to put them in a link."),
        )
        .into()
}

impl Screen {
    pub(super) fn keys_form(&self) -> Html {
        let refusal = self.keys_note.clone().and_then(Result::err);
        let keys = self.own_keys.clone();
        let table = self.table.clone();
        let on_keys = self.link.callback(|message: Msg| message);
        html! { <KeysForm {keys} {table} {refusal} {on_keys} /> }
    }
}
