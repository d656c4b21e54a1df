//! Listening for hot-keys, where nothing else on the page needs them.

use std::cell::Cell;
use std::rc::Rc;

pub use faultline_page::keys::Press;
use faultline_page::keys::{hand, meaning};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::Callback;

use crate::app::dom;

/// On what the meaning of a key depends.
#[derive(Clone, Copy, Default)]
pub struct Mode {
    /// Single letters, digits and signs mean something.
    pub letters: bool,
    /// Digits count hands.
    pub voting: bool,
}

/// Tells what the keys of this window mean, until it is dropped.
pub fn listen(mode: Rc<Cell<Mode>>, on_press: Callback<Press>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&dom::document(), "keydown", options, move |event| {
        if let Some(press) = event.dyn_ref().and_then(|event| read(event, mode.get())) {
            event.prevent_default();
            on_press.emit(press);
        }
    })
}

/// What a key press means, if it means anything: not within fields, nor where the focused
/// element has a use for the key itself, nor while a dialog is open. Single letters, digits and
/// signs can be switched off, for who speaks to the computer.
fn read(event: &KeyboardEvent, mode: Mode) -> Option<Press> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.default_prevented() {
        return None;
    }
    // It has the keys to itself, wherever in it the focus is.
    if dom::document()
        .query_selector("dialog[open]")
        .is_ok_and(|dialog| dialog.is_some())
    {
        return None;
    }
    let name = on_latin_keys(event.key(), &event.code());
    // The browser closes an open definition by itself.
    let definition = || {
        dom::document()
            .query_selector(":popover-open")
            .ok()
            .flatten()
    };
    if name == "Escape" && definition().is_some() {
        return None;
    }
    let is_sign = name.chars().count() == 1 && name != " ";
    if is_sign && !mode.letters {
        return None;
    }
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<HtmlElement>().ok());
    if target.is_some_and(|target| keeps(&target, &name)) {
        return None;
    }
    hand(&event.code(), event.shift_key())
        .filter(|_| mode.voting)
        .or_else(|| meaning(&name))
}

/// The letter that Latin keyboards have on the key, where this one has a letter of another script
/// there.
fn on_latin_keys(name: String, code: &str) -> String {
    match code.strip_prefix("Key") {
        Some(letter) if !name.is_ascii() => letter.to_owned(),
        _ => name,
    }
}

/// Whether an element needs the key for itself.
fn keeps(target: &HtmlElement, key: &str) -> bool {
    let selector = match key {
        " " | "Enter" => "button, a, summary, input, select, textarea, [role=application]",
        "ArrowLeft" | "ArrowRight" | "Home" | "End" => {
            "input, select, textarea, pre, [role=tab], [contenteditable]"
        }
        "PageDown" | "PageUp" | "Backspace" => "input, select, textarea",
        "Escape" if target.matches("#console-line, .room .drawer input") == Ok(true) => {
            return false;
        }
        // A vote's totals are digits, so the panels' letters can work from there.
        _ if matches!(meaning(key), Some(Press::Door(_)))
            && key.bytes().all(|byte| byte.is_ascii_alphabetic())
            && target.matches(".vote input") == Ok(true) =>
        {
            return false;
        }
        // A slider takes no letters, a field does.
        _ => "input:not([type=range]):not([type=checkbox]):not([type=radio]), select, textarea",
    };
    target.matches(selector).unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_alphabets_have_the_same_keys() {
        let read = |name: &str, code| on_latin_keys(name.to_owned(), code);
        assert_eq!(read("л", "KeyK"), "K");
        assert_eq!(read("k", "KeyE"), "k", "Dvorak's own letter counts");
        assert_eq!(read("?", "Minus"), "?");
    }
}
