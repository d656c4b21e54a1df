//! The placeholder shown while a page's lazily loaded code is downloading, or has failed to load.

use yew::prelude::*;

use super::Site;
use super::el::{El, button_of, el};
use super::header::header;

/// The placeholder while the page with this title is loading.
pub fn loading(site: &Site, title: &'static str) -> Html {
    let status = el("p").id("loading").set("role", "status");
    page(site, title, [status.text("Loading\u{2026}")])
}

/// The placeholder when the page's code failed to load; `retry` tries again.
pub fn load_failed(site: &Site, title: &'static str, retry: Callback<MouseEvent>) -> Html {
    let why = el("p").class("reason").id("why").set("role", "alert").text(
        "Part of this page did not load. Check your connection and try again. None of your work \
         has been lost.",
    );
    let try_again = button_of("black", "Try again").id("retry").on_click(retry);
    let course = el("a").class("btn").set("href", "#/").text("All lessons");
    let actions = el("div").class("row").children([try_again, course]);
    page(site, title, [why, actions])
}

fn page<const N: usize>(site: &Site, title: &'static str, body: [El; N]) -> Html {
    let main = el("main")
        .id("main")
        .class("sorry")
        .set("tabindex", "-1")
        .child(el("h1").text(title))
        .children(body);
    html! { <>{ header(site, None) }{ main }</> }
}
