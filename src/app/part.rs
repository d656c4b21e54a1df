//! A part of a page whose code loads on demand.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::el::{button_of, el};
use crate::content::LoadFailed;
use crate::lesson_page::tools::Tools;

/// A table of functions that loads on demand.
pub trait Lazy: 'static {
    /// Loads the table, unless that has been done.
    fn load() -> impl Future<Output = Result<&'static Self, LoadFailed>>;

    /// The table, if it was loaded in advance. The part then renders at once, without a loading
    /// notice.
    fn preloaded() -> Option<&'static Self> {
        None
    }
}

/// Properties of a lazily loaded part.
#[derive(Properties)]
pub struct Props<T: Lazy = Tools> {
    /// Renders the part's contents from the table, once that has loaded.
    pub content: Callback<&'static T, Html>,
}

impl<T: Lazy> PartialEq for Props<T> {
    fn eq(&self, other: &Self) -> bool {
        self.content == other.content
    }
}

/// Renders the part's contents, or a loading notice until its code has loaded.
#[component]
pub fn Part<T: Lazy = Tools>(props: &Props<T>) -> Html {
    let loaded = use_state(|| T::preloaded().map(Ok));
    let load = {
        let loaded = loaded.clone();
        Callback::from(move |()| {
            let loaded = loaded.clone();
            spawn_local(async move { loaded.set(Some(T::load().await)) });
        })
    };
    {
        let load = load.clone();
        use_effect_with((), move |()| load.emit(()));
    }
    match *loaded {
        Some(Ok(tools)) => props.content.emit(tools),
        Some(Err(LoadFailed)) => el("p")
            .class("loading")
            .set("role", "alert")
            .text("This part did not load. Check your connection. ")
            .child(button_of("btn", "Try again").on_click(load.reform(|_| ())))
            .into(),
        None => el("p")
            .class("loading")
            .set("role", "status")
            .text("Loading\u{2026}")
            .into(),
    }
}
