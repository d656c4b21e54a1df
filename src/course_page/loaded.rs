//! A hook that fetches a file of the course when it is first needed, and caches it.

use std::sync::OnceLock;

use serde::de::DeserializeOwned;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::app::el::{El, button_of, el};
use crate::content;

/// Returns the file's contents, or a placeholder to show until they have loaded. Nothing is fetched
/// until `is_needed` is true.
#[hook]
pub fn use_loaded<T>(
    file: &'static str,
    cache: &'static OnceLock<T>,
    is_needed: bool,
) -> Result<&'static T, El>
where
    T: DeserializeOwned + 'static,
{
    let has_failed = use_state(|| false);
    let failed = has_failed.setter();
    use_effect_with(is_needed && !*has_failed, move |&should_fetch| {
        if should_fetch && cache.get().is_none() {
            spawn_local(async move {
                let fetched = content::fetch(file).await;
                failed.set(fetched.map(|value| cache.get_or_init(|| value)).is_err());
            });
        }
    });
    cache.get().ok_or_else(|| {
        if *has_failed {
            let retry = Callback::from(move |_| has_failed.set(false));
            el("p")
                .class("loading")
                .set("role", "alert")
                .text("This did not load. Check your connection. ")
                .child(button_of("btn", "Try again").on_click(retry))
        } else {
            el("p").class("loading").text("Loading\u{2026}")
        }
    })
}
