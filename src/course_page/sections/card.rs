//! The markup that the site menu's pages share.

use yew::AttrValue;

use crate::app::el::{El, el};
use crate::content;

/// The start of a page, beneath its title.
pub fn page(id: &'static str, lede: &'static str) -> El {
    el("div")
        .class("section-page")
        .id(id)
        .child(el("p").class("section-lede").text(lede))
}

/// Cards or other content under a heading.
pub fn shelf(title: impl Into<AttrValue>, content: El) -> El {
    el("section")
        .class("shelf")
        .child(el("h2").text(title))
        .child(content)
}

/// A card. Clicking anywhere on it follows the link in its heading.
pub fn card(picture: Option<El>, heading: El, line: impl Into<AttrValue>) -> El {
    el("li")
        .class("link-card")
        .child_some(picture)
        .child(heading)
        .child(el("p").text(line))
}

/// A picture in `static/sections`. It needs no text, because a title stands beside it.
pub fn drawing(name: &str) -> El {
    let image = el("img")
        .set("alt", "")
        .set("src", content::address(&format!("sections/{name}.svg")));
    el("div").class("thumbnail").child(image)
}
