//! A lesson's prose as it stands in an article.

use faultline_lesson::{Block, Inline, Step};
use faultline_session::exports::html;
use faultline_view::svg::escaped;

pub fn blocks(blocks: &[Block]) -> String {
    // A table's empty corner cell is not a heading.
    relinked(&html::blocks(blocks)).replace("<th scope=col></th>", "<td></td>")
}

pub fn inlines(text: &[Inline]) -> String {
    relinked(&html::inlines(text))
}

pub fn words(words: &str) -> String {
    escaped(&html::unbroken(words))
}

/// Narration as HTML. Its highlighted words point at parts of a figure or a listing. Unless
/// `is_marked`, there is neither, so they become ordinary text.
pub fn narration(text: &[Inline], is_marked: bool) -> String {
    let displayed = |inline: &Inline| match inline {
        Inline::Strong(inner) if !is_marked => inner.clone(),
        other => vec![other.clone()],
    };
    relinked(&html::sentence(&Step {
        say: text.iter().flat_map(displayed).collect(),
        ..Step::default()
    }))
}

/// Plain texts as the items of a list.
pub fn items(texts: &[String]) -> String {
    let item = |text: &String| format!("<li>{}</li>", words(text));
    texts.iter().map(item).collect()
}

/// Points links to lessons at their articles. Plain replacement is safe, because any `<` that an
/// author wrote has been escaped.
fn relinked(html: &str) -> String {
    // The page for testing a node is not a lesson, so it has no article.
    let html = html.replace(
        "<a href=\"#/test\"",
        &format!("<a href=\"{}#/test\"", super::ROOT),
    );
    let mut pieces = html.split("<a href=\"#/");
    let mut relinked = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        relinked += "<a href=\"../";
        relinked += &piece.replacen('"', "/\"", 1);
    }
    relinked
}
