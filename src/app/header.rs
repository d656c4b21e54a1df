//! The line at the top of every page that is no lesson's.

use yew::prelude::*;

use super::el::{button_of, el};
use super::icon::mark;
use super::{Site, dom};

/// Logo, the page's own buttons, and the colours.
pub fn header(site: &Site, buttons: Vec<Html>) -> Html {
    let logo = el("a")
        .class("logo")
        .set("href", "#/")
        .set("aria-label", dom::site_name() + ", all lessons")
        .child(mark())
        .child(el("span").text(dom::site_name()));
    let theme = button_of("plain", format!("Theme: {}", site.choice.name()))
        .id("theme")
        .on_click(site.on_theme.reform(|_| ()));
    el("header")
        .class("top")
        .child(logo)
        .child(el("span").class("space"))
        .children(buttons)
        .child(theme)
        .into()
}
