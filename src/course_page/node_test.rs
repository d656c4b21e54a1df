//! The frame of the page that tests the reader's own node, and the way there.

use faultline_sharing::Address;
use yew::prelude::*;

use super::section;
use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::app::{Site, dom};
use crate::content;
use crate::lesson_page::node_test::{ADDRESS, Stepping, TITLE};

/// The tester is a custom element, which `static/test/page.js` defines.
pub fn page(site: &Site, header: Html, main: El) -> Html {
    dom::set_title(TITLE);
    if Address::step_in(&dom::fragment()).is_some() {
        let site = site.clone();
        let content = Callback::from(move |part: &'static Stepping| (part.page)(&site));
        return html! { <Part<Stepping> {content} /> };
    }
    if site.room {
        site.on_project.emit(false);
    }
    let waiting = "Loading the tester\u{2026} If this takes long, check your connection and \
                   reload the page.";
    // The key keeps it apart from the history page's script: an element runs only one.
    let script = el("script")
        .key("tester")
        .set("type", "module")
        .set("src", content::address("test/page.js"));
    html! { <>{ header }{ main.child(el("node-tester").text(waiting)).child(script) }</> }
}

/// Its section of the home page.
pub fn link() -> El {
    let about = "Written in Go, Rust or any other language.";
    let link = el("a")
        .class("btn")
        .id("test-node")
        .set("href", ADDRESS)
        .text(TITLE);
    let hint = el("p").text("Or drop its .wasm module anywhere on this page.");
    let row = el("div").class("row").child(link).child(hint);
    section("Real programs", about).class("track").child(row)
}

/// Its link in the header of the page at an address.
pub fn header_link(address: &Address) -> El {
    let is_current = matches!(address, Address::Lesson { .. });
    el("a")
        .class("plain widest-only")
        .set("href", ADDRESS)
        .set_some("aria-current", is_current.then_some("page"))
        .text("Test a node")
}
