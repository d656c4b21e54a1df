//! Search results, with the reason for each match.

use faultline_lesson::glossary::Term;
use faultline_saved_work::review::Review;
use faultline_session::reader::search::{Field, Hit};
use yew::Html;

use super::tile::tile;
use super::{glossary, history_link, studio_link};
use crate::app::Site;
use crate::app::el::{El, el};
use crate::content::LessonEntry;

/// Words that somebody who is looking for the history checker would type.
const HISTORY_WORDS: &str = "edn elle histories history jepsen knossos maelstrom porcupine";
/// Words that somebody who is looking for the studio, its parts or its examples would type. Their
/// plurals match too.
const STUDIO_WORDS: &str = "architecture balancer bottleneck breaker build cache caching capacity \
    charged circuit client cold database design draw flash limiter neighbor neighbour noisy payment \
    queue retries retry router sale sandbox service shard sharded sharding shop storm studio";

/// The definition of the term that was searched for, if it is one, and the lessons.
pub fn view(
    site: &Site,
    review: &Review,
    query: &str,
    term: Option<&'static Term>,
    hits: &[Hit<'static>],
) -> Html {
    let is_typed = |word: &str| {
        query
            .split(' ')
            .any(|typed| typed.eq_ignore_ascii_case(word))
    };
    let history = HISTORY_WORDS.split(' ').any(is_typed).then(history_link);
    let studio = STUDIO_WORDS
        .split(' ')
        .any(|word| is_typed(word) || is_typed(&format!("{word}s")))
        .then(|| studio_link("found-studio"));
    let found = hits.iter().filter_map(|hit| {
        let lesson = LessonEntry::find(hit.slug)?;
        Some(tile(site, review, lesson, false, None).child(reason(hit)))
    });
    let hint = (hits.is_empty() && term.is_none() && history.is_none() && studio.is_none())
        .then(|| el("p").text("Try fewer words, or look the topic up in the glossary."));
    el("section")
        .class("results")
        .child(el("h2").class("said").text("Search results"))
        .child_some(term.map(|term| el("dl").child(glossary::entry(term).class("entry chosen"))))
        .child_some(history)
        .child_some(studio)
        .child(el("ol").children(found))
        .child_some(hint)
        .into()
}

/// The text that matched, with the matching words marked.
fn reason(hit: &Hit<'static>) -> El {
    let prefix = match hit.field {
        Field::Title => "Title: ",
        Field::Term => "Teaches: ",
        Field::Summary => "Summary: ",
        Field::Text => "In the text: ",
    };
    let mut reason = el("p").class("reason").child(el("b").text(prefix));
    let mut end = 0;
    for word in &hit.matches {
        reason = reason
            .child(el("span").text(&hit.text[end..word.start]))
            .child(el("mark").text(&hit.text[word.clone()]));
        end = word.end;
    }
    reason.child(el("span").text(&hit.text[end..]))
}
