//! The drop-down menus of the header and the column.

use faultline_session::sharing::Address;
use faultline_session::sharing::menu::ENTRIES;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{AttrValue, Callback};

use crate::app::el::{El, button_of, el};
use crate::app::{Site, dom, header};

/// The menu in a page's own bar: the site menu, then the page's [groups](group).
pub fn more(site: &Site, groups: impl IntoIterator<Item = El>) -> El {
    let links = || group(dom::site_name(), ENTRIES.map(header::link)).class("site-group");
    let groups = el("div")
        .class("menu-groups")
        .child_some((!site.is_presenting).then(links))
        .children(groups);
    el("details")
        .class("menu")
        .id("more")
        .child(el("summary").class("plain").id("more-toggle").text("Menu"))
        .child(groups)
}

/// The item that goes on to the next theme.
pub fn theme(site: &Site) -> El {
    button_of("", format!("Theme: {}", site.theme_choice.name()))
        .id("theme")
        .on_click(site.on_theme.reform(|_| ()))
}

pub fn glossary() -> El {
    let address = Address::Glossary(String::new()).to_string();
    el("a").set("href", address).text("Glossary")
}

/// Related items under a title.
pub fn group(title: impl Into<AttrValue>, items: impl IntoIterator<Item = El>) -> El {
    let title = title.into();
    el("div")
        .child(el("p").set("aria-hidden", "true").text(title.clone()))
        .child(list(items).set("aria-label", title))
}

pub fn list(items: impl IntoIterator<Item = El>) -> El {
    el("ul").children(items.into_iter().map(|item| el("li").child(item)))
}

/// Makes an item close the header's menu, which would cover what the item opens.
pub fn closing(item: El) -> El {
    item.on_click(Callback::from(|_| close()))
}

/// Closes the header's menu on a press elsewhere. It stays open beneath a dialog, which gives the
/// focus back to the item that opened it.
pub fn close_on_outside_press() -> EventListener {
    EventListener::new(&dom::document(), "pointerdown", |event| {
        let target = event.target().and_then(|target| target.dyn_into().ok());
        let is_outside = |target: Element| matches!(target.closest("#more, dialog"), Ok(None));
        if target.is_some_and(is_outside)
            && let Some(menu) = dom::document().get_element_by_id("more")
        {
            let _ = menu.remove_attribute("open");
        }
    })
}

fn open_menu() -> Option<Element> {
    dom::document().query_selector(".menu[open]").ok().flatten()
}

pub fn is_open() -> bool {
    open_menu().is_some()
}

pub fn close() {
    if let Some(menu) = open_menu() {
        dom::focus_from(".menu[open]", ".menu[open] > summary");
        let _ = menu.remove_attribute("open");
    }
}
