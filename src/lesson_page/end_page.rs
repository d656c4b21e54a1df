//! The page that replaces a lesson's last step once the lesson has ended. It adds an entry to the
//! browser's history, so that Back returns to the last step.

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

/// The `history.state` that identifies an entry as the end page's. It is the run's address, which
/// distinguishes one ending from another.
fn marker() -> JsValue {
    dom::fragment().into()
}

fn has_entry() -> bool {
    let state = dom::window().history().and_then(|history| history.state());
    state.is_ok_and(|state| state == marker())
}

/// Leaves the history entry for the end page, unless the browser's Back button has already done so.
pub(super) fn leave_entry() {
    if let Ok(history) = dom::window().history()
        && has_entry()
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
        && !has_entry()
    {
        let _ = history.push_state(&marker(), "");
    }
    EventListener::new(&window, "popstate", move |_| {
        // If the address has changed, the reader has navigated elsewhere, and the root component
        // opens that page.
        if dom::fragment() == address {
            on_back.emit(());
        }
    })
}
