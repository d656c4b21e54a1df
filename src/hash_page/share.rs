//! The link to what is on the screen, and whether it contains the learner's keys.

use faultline_hashes::{Keys, Setup};
use faultline_systems::text::counted;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{button_of, el};
use crate::workspace::share::to_clipboard;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub setup: Setup,
    /// Whether the editor has changes that have not been run.
    pub is_edited: bool,
}

#[component]
pub fn Share(props: &Props) -> Html {
    let wants_keys = use_state(|| false);
    let outcome = use_state(|| "");
    // Recompute the links when the setup changes, because a file of keys can be dropped on the page
    // while this dialog is open.
    let addresses = use_memo(props.setup.clone(), |setup| {
        [true, false].map(|has_keys| setup.to_address(has_keys).ok())
    });
    let [with_keys, Some(without_keys)] = &*addresses else {
        let message = "The programs are too long for a link. Download yours from the menu instead.";
        return el("p").text(message).into();
    };
    let address = with_keys
        .as_ref()
        .filter(|_| *wants_keys)
        .unwrap_or(without_keys);
    let link = dom::base_address() + address;

    let own_key_count = match &props.setup.keys {
        Keys::Own(keys) => Some(counted(keys.len() as u64, "key", "keys")),
        Keys::Preset(..) => None,
    };
    let about = match &own_key_count {
        None => "The link opens both hashes, with these keys and nodes.".to_owned(),
        Some(keys) if with_keys.is_none() => format!(
            "The link opens both hashes, but it cannot hold your {keys}. Send those as a file, \
             which can be dropped on the page."
        ),
        Some(keys) if *wants_keys => format!(
            "The link opens both hashes, and contains your {keys}. Anyone who has it can read them."
        ),
        Some(_) => "The link opens both hashes, with numbered keys instead of yours.".to_owned(),
    };
    let include = (own_key_count.is_some() && with_keys.is_some()).then(|| {
        let outcome = outcome.setter();
        let checkbox = el("input")
            .id("hash-share-keys")
            .set("type", "checkbox")
            .checked(*wants_keys);
        let toggle = Callback::from(move |_| {
            wants_keys.set(!*wants_keys);
            outcome.set("");
        });
        el("label")
            .child(checkbox.on_change(toggle))
            .text(" Include my keys")
    });
    let field = el("input")
        .id("hash-link")
        .class("field space")
        .set("aria-label", "Link")
        .flag("readonly", true)
        .value(link.clone())
        .on_focus(Callback::from(|event: FocusEvent| {
            event.target_unchecked_into::<HtmlInputElement>().select()
        }));
    let report = outcome.setter();
    let copy = button_of("btn primary", "Copy").on_click(Callback::from(move |_| {
        let link = link.clone();
        let report = report.clone();
        spawn_local(async move {
            if to_clipboard(&link).await {
                report.set("Copied.");
            } else {
                dom::focus("hash-link");
                report.set("The link is selected. Copy it from there.");
            }
        });
    }));
    let edited =
        "It has the program that you ran last. Press Run first to share your latest edits.";
    el("div")
        .class("hash-form")
        .child(el("p").id("hash-share-about").text(about))
        .child_some(props.is_edited.then(|| el("p").class("fault").text(edited)))
        .child_some(include)
        .child(el("div").class("row").child(field).child(copy))
        .child(el("p").set("role", "status").text(*outcome))
        .into()
}
