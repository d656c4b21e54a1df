//! The page that lists the tools.

use faultline_session::sharing::Address;

use super::card::{card, drawing, page};
use crate::app::el::{El, el};
use crate::hash_page;
use crate::lesson_page::{node_test, studio};

pub fn view() -> El {
    let tool =
        |id: &'static str, picture, address: &str, title: &'static str, line: &'static str| {
            let link = el("a").id(id).set("href", address.to_owned()).text(title);
            card(Some(drawing(picture)), el("h2").child(link), line)
        };
    let tools = [
        tool(
            "open-studio",
            "studio",
            studio::ADDRESS,
            "Studio",
            "Design a system from services, caches, queues and shards, without code. Then load it \
             and break it.",
        ),
        tool(
            "open-hashes",
            "hashes",
            faultline_hashes::ADDRESS,
            hash_page::TITLE,
            "Write a hash function in Python, see how evenly it spreads keys, and compare it with \
             well-known ones.",
        ),
        tool(
            "test-node",
            "tester",
            node_test::ADDRESS,
            node_test::TITLE,
            "Run your Go or Rust program as a cluster on a faulty network, and rewind to see why \
             it failed.",
        ),
        tool(
            "check-history",
            "history",
            &Address::History.to_string(),
            "Check a history",
            "Find stale reads and lost updates in a history from Jepsen, Maelstrom or your own \
             tests.",
        ),
    ];
    let hint =
        "To open a design, a .wasm module, a recording or a history, drop its file on any page.";
    page(
        "tool-list",
        "Try your own designs, programs and data. They all stay on this device.",
    )
    .child(el("ul").class("link-cards").children(tools))
    .child(el("p").class("muted wide-only").text(hint))
}
