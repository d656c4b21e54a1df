//! The page that replaces a lesson's last step once the lesson has ended. It adds an entry to the
//! browser's history, so that Back returns to the last step, and a reload does not.

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::tools::Tools;
use super::view::PageView;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::part::Part;

impl PageView<'_> {
    pub(super) fn end_page(&self) -> El {
        let props = self.recap();
        let back = button_of("back", "Back to the last step")
            .id("end-back")
            .on_click(props.on_back.reform(|_| ()));
        let content = Callback::from(move |tools: &'static Tools| (tools.end_page)(props.clone()));
        el("div")
            .id("end-page")
            .child(back)
            .child(html! { <Part<Tools> {content} /> })
    }
}

/// What the end page was showing, as its entry in the history records it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Entry {
    Questions,
    Recap,
}

impl Entry {
    /// Its `history.state`. That includes the run's address, which distinguishes one ending from
    /// another.
    fn marker(self) -> JsValue {
        format!("{} {}", self as u8, dom::fragment()).into()
    }
}

/// The history's current entry, if it is the end page's.
pub(super) fn entry() -> Option<Entry> {
    let state = dom::window().history().ok()?.state().ok()?;
    let mut entries = [Entry::Questions, Entry::Recap].into_iter();
    entries.find(|entry| entry.marker() == state)
}

/// Changes the end page's entry, if it has one. With `None`, it becomes an ordinary entry.
pub(super) fn rewrite_entry(changed: Option<Entry>) {
    if let Ok(history) = dom::window().history()
        && entry().is_some()
    {
        let _ = history.replace_state(&changed.map_or(JsValue::NULL, Entry::marker), "");
    }
}

/// Leaves the history entry for the end page, unless the browser's Back button has already done so.
pub(super) fn leave_entry() {
    if let Ok(history) = dom::window().history()
        && entry().is_some()
    {
        let _ = history.back();
    }
}

/// Has the browser's Back button call `on_back` instead of leaving the lesson.
pub(super) fn add_entry(on_back: Callback<()>) -> EventListener {
    let window = dom::window();
    let address = dom::fragment();
    // Add no entry inside an iframe, because that shares its history with the page around it.
    let is_top = window.top().ok().flatten().as_ref() == Some(&window);
    if let Ok(history) = window.history()
        && is_top
        && entry().is_none()
    {
        let _ = history.push_state(&Entry::Questions.marker(), "");
    }
    EventListener::new(&window, "popstate", move |_| {
        // If the address has changed, the reader has navigated elsewhere, and the root component
        // opens that page.
        if dom::fragment() == address {
            on_back.emit(());
        }
    })
}
