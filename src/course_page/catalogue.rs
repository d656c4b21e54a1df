//! The lesson catalogue: a path's lessons, all lessons by track, or search results.

use std::rc::Rc;
use std::sync::OnceLock;

use faultline_lesson::Track;
use faultline_saved_work::review::Review;
use faultline_session::reader::search::{Corpus, Index};
use faultline_systems::text::pluralise;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::loaded::use_loaded;
use super::tile::tile;
use super::{paths, results};
use crate::app::el::{El, button_of, el, search_field};
use crate::app::{Site, dom, journey};
use crate::content::{LessonEntry, course};

static CORPUS: OnceLock<Corpus> = OnceLock::new();
static INDEX: OnceLock<Index> = OnceLock::new();

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
    /// The lesson to take next.
    pub next: Option<LessonEntry>,
    pub review: Rc<Review<'static>>,
    /// The learner has chosen the path with this id.
    pub on_choose: Callback<&'static str>,
    /// Whether the thumbnails have loaded, so that the tiles are drawn again.
    pub has_pictures: bool,
}

#[component]
pub fn Catalogue(props: &Props) -> Html {
    let query = use_state(String::new);
    let is_searching = !query.trim().is_empty();
    let corpus = use_loaded("search.bin", &CORPUS, is_searching);
    let journey = journey::of(&props.site.progress, &props.site.chosen_path);
    let (status, content): (String, Html) = match corpus {
        _ if !is_searching => {
            let tracks = course().tracks.iter().map(|listed| track(props, listed));
            let lessons = match journey.path() {
                Some(path) => paths::lessons(props, &journey, path),
                None => {
                    let links = course().tracks.iter().map(track_link);
                    let links = el("nav")
                        .class("tracks")
                        .set("aria-label", "Tracks")
                        .children(links);
                    el("div").child(links).children(tracks)
                }
            };
            let cards = paths::cards(props, &journey);
            let status = match cards {
                Some(_) => "Choose a path".to_owned(),
                None => pluralise(course().lessons.len(), "lesson"),
            };
            (status, el("div").child_some(cards).child(lessons).into())
        }
        Err(placeholder) => (String::new(), placeholder.into()),
        Ok(corpus) => {
            let index = INDEX.get_or_init(|| Index::new(corpus));
            let hits = index.search(&query);
            let count = match hits.len() {
                0 => "No lessons found".to_owned(),
                count => format!("{} found", pluralise(count, "lesson")),
            };
            let term = index.term(&query);
            (
                count,
                results::view(&props.site, &props.review, &query, term, &hits),
            )
        }
    };
    let on_type = Callback::from(move |event: InputEvent| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        // When a search begins, scroll the field to the top, or the results would be out of sight
        // below the window.
        if !is_searching {
            field.scroll_into_view();
        }
        query.set(field.value());
    });
    let field = search_field("find", "Search the lessons", "Search\u{2026}").on_input(on_type);
    let bar = el("div")
        .class("catalogue-bar")
        .child(el("p").id("found").set("role", "status").text(status))
        .child(el("div").set("role", "search").child(field));
    html! { <>{ bar }{ el("div").class("catalogue").child(content) }</> }
}

/// A button that scrolls to a track. An anchor link would not work, because the site routes by URL
/// fragment.
fn track_link(track: &'static Track) -> El {
    let scroll_to_track = |_| {
        let id = format!("track-{}", track.id);
        if let Some(section) = dom::document().get_element_by_id(&id) {
            dom::focus(&id);
            section.scroll_into_view();
        }
    };
    button_of("plain", track.title.as_str()).on_click(Callback::from(scroll_to_track))
}

fn track(props: &Props, track: &'static Track) -> El {
    let lessons = course().lessons_of(track).map(LessonEntry);
    let tiles = lessons.map(|lesson| {
        tile(
            &props.site,
            &props.review,
            lesson,
            props.next == Some(lesson),
            None,
        )
    });
    let about = el("div")
        .child(el("h2").text(track.title.as_str()))
        .child(el("p").text(track.summary.as_str()));
    el("section")
        .class("track")
        .id(format!("track-{}", track.id))
        .set("tabindex", "-1")
        .child(about)
        .child(el("ul").children(tiles))
}
