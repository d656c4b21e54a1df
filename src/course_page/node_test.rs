//! The frame of the page that tests the reader's own node.

use faultline_session::sharing::Address;
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::app::{Site, dom};
use crate::content;
use crate::lesson_page::node_test::{Stepping, TITLE};

/// The whole page, if the address asks to step through a test.
pub fn workspace(site: &Site) -> Option<Html> {
    dom::set_title(TITLE);
    Address::step_in(&dom::fragment())?;
    let site = site.clone();
    let content = Callback::from(move |part: &'static Stepping| (part.page)(&site));
    Some(html! { <Part<Stepping> {content} /> })
}

/// The tester is a custom element, which `static/test/page.js` defines.
pub fn tester(site: &Site, main: El) -> El {
    if site.is_presenting {
        site.on_present.emit(false);
    }
    let waiting = "Loading the tester\u{2026} If this takes long, check your connection and \
                   reload the page.";
    // The key stops Yew from reusing the history page's script element, which would not run a
    // second script.
    let script = el("script")
        .key("tester")
        .set("type", "module")
        .set("src", content::address("test/page.js"));
    main.child(el("node-tester").text(waiting)).child(script)
}
