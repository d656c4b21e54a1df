//! The drop-down menus of the header and the column.

use web_sys::Element;
use yew::Callback;

use crate::app::dom;
use crate::app::el::{El, el};

/// The header's menu, made of [groups](group).
pub fn more(groups: impl IntoIterator<Item = El>) -> El {
    el("details")
        .class("menu")
        .id("more")
        .child(el("summary").class("plain").id("more-toggle").text("More"))
        .child(el("div").class("menu-groups").children(groups))
}

/// Related items under a title.
pub fn group(title: &'static str, items: impl IntoIterator<Item = El>) -> El {
    el("div")
        .child(el("p").set("aria-hidden", "true").text(title))
        .child(list(items).set("aria-label", title))
}

pub fn list(items: impl IntoIterator<Item = El>) -> El {
    el("ul").children(items.into_iter().map(|item| el("li").child(item)))
}

/// Makes an item close the header's menu, which would cover what the item opens.
pub fn closing(item: El) -> El {
    item.on_click(Callback::from(|_| close()))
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
