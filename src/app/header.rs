//! The logo and the site menu, and the header that holds them on pages without a bar of their own.

use faultline_session::sharing::Address;
use faultline_session::sharing::menu::{ENTRIES, Entry};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::el::{El, button_of, el};
use super::icon::mark;
use super::{Site, dom};

const LINKS_ID: &str = "site-links";

/// The header of a page that belongs under the `current` entry, if any.
pub fn header(site: &Site, current: Option<Entry>) -> Html {
    let is_embedded = Address::parse(&dom::fragment()).is_ok_and(|address| address.embeds());
    el("header")
        .class("top")
        .child(logo(el("span")))
        .child_some((!is_embedded && !site.is_presenting).then(|| menu(site, current)))
        .into()
}

/// The logo in a page's own bar, where a phone has no room for the name.
pub fn home_link() -> El {
    logo(el("span").class("wide-only"))
}

fn logo(name: El) -> El {
    el("a")
        .class("logo")
        .set("href", "#/")
        .set("aria-label", dom::site_name() + ", all lessons")
        .child(mark())
        .child(name.text(dom::site_name()))
}

/// A link of the site menu.
pub fn link(entry: Entry) -> El {
    el("a").set("href", entry.address).text(entry.label)
}

/// The button for the dialog of `static/shared/offline.js`, which `static/page/start.js` loads.
pub fn offline_button(id: &'static str) -> El {
    button_of("", "Use offline")
        .id(id)
        .on_click(Callback::from(|_| {
            // The dialog can then give the focus back to the menu's button, which stays in view.
            close_menu();
            dom::announce("offline-dialog");
        }))
}

/// Matches [`faultline_session::sharing::menu::html`], which writes the static pages' menu, and
/// adds *Use offline* for a phone, whose footer is a long way down.
fn menu(site: &Site, current: Option<Entry>) -> El {
    let item = |entry| {
        let link = link(entry)
            .set_some("aria-current", (current == Some(entry)).then_some("page"))
            .on_click(Callback::from(|_| close_menu()));
        el("li").child(link)
    };
    let label = format!("Theme: {}", site.theme_choice.name());
    let theme = el("button")
        .id("theme")
        .set("type", "button")
        .set("title", label.clone())
        .on_click(site.on_theme.reform(|_| ()))
        .child(el("span").text(label));
    let toggle = button_of("", "Menu")
        .id("menu-toggle")
        .set("popovertarget", LINKS_ID);
    let links = el("ul")
        .id(LINKS_ID)
        .flag("popover", true)
        .children(ENTRIES.map(item))
        .child(el("li").child(offline_button("menu-offline")))
        .child(el("li").child(theme));
    el("nav")
        .class("site-menu")
        .set("aria-label", "Site")
        .children([toggle, links])
}

/// Closes the menu's popover, which would otherwise stay open because the header survives
/// navigation.
fn close_menu() {
    if let Some(links) = dom::document().get_element_by_id(LINKS_ID) {
        let _ = links.unchecked_into::<HtmlElement>().hide_popover();
    }
}
