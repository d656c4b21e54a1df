//! The home page.

use std::rc::Rc;

use faultline_sharing::Address;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::catalogue::Catalogue;
use super::live_cluster::LiveCluster;
use super::review::{self, Reviewer};
use super::{paths, section};
use crate::app::el::{El, el};
use crate::app::outline::outline;
use crate::app::{Site, dom, journey, next_path};
use crate::content::{LessonRef, course};
use crate::editor;
use crate::lesson_page::{self, studio};

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
}

/// The parts of the home page that depend on the learner's progress.
#[component]
pub fn Home(props: &Props) -> Html {
    let site = &props.site;
    let reviewer = use_state(|| None::<Reviewer>);
    let loaded = reviewer.setter();
    use_effect_with(crate::app::results::may_exist(), move |&is_wanted| {
        if is_wanted {
            spawn_local(async move { loaded.set(review::load().await.ok()) });
        }
    });
    let update = use_force_update();
    let on_change = Callback::from(move |()| update.force_update());
    let wants_paths = use_mut_ref(|| false);
    if paths::follow_link() {
        *wants_paths.borrow_mut() = true;
    }
    let on_link = on_change.clone();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&dom::window(), "hashchange", move |_| on_link.emit(()));
        || drop(listener)
    });
    let on_choose = on_change.reform(journey::choose_path);
    let review = Rc::new(reviewer.map(|one| (one.read)()).unwrap_or_default());
    let section = match *reviewer {
        Some(reviewer) if !review.is_empty() => (reviewer.section)(Rc::clone(&review), on_change),
        _ => Html::default(),
    };
    let next = journey::of(&site.progress).next(outline());
    let next = next.or_else(|| course().syllabus().next()).map(LessonRef);
    // The first screen is drawn first. The empty catalogue keeps what follows it out of sight.
    let has_catalogue = use_state(|| false);
    let shown = has_catalogue.setter();
    use_memo((), |()| Timeout::new(0, move || shown.set(true)));
    let has_paths = *has_catalogue;
    use_effect(move || {
        if has_paths && std::mem::take(&mut *wants_paths.borrow_mut()) {
            dom::scroll_soon("#paths");
        }
    });
    let catalogue = match *has_catalogue {
        true => html! { <Catalogue site={site.clone()} {next} {review} {on_choose} /> },
        false => el("div").class("catalogue").into(),
    };
    html! {
        <>
            { hero(site, next) }
            { for own_copies().map(Html::from) }
            { section }
            { catalogue }
        </>
    }
}

fn hero(site: &Site, next: Option<LessonRef>) -> El {
    let studio = el("a")
        .class("btn")
        .id("begin-studio")
        .set("href", studio::ADDRESS)
        .text("Design a system in the studio");
    let hashes = el("a")
        .class("btn")
        .id("begin-hash")
        .set("href", faultline_hashes::ADDRESS)
        .text("Write a hash function");
    let begin = el("div")
        .class("begin")
        .child_some(next.map(|lesson| begin(site, lesson)))
        .child(studio)
        .child(hashes)
        .child(room_links(next));
    let title = dom::course_text("data-title", "Learn distributed systems by breaking them.");
    let description = dom::course_text(
        "data-description",
        "Watch computers work together, crash one, split the network and see what survives. Then \
         write the algorithm yourself. It all runs in your browser, and needs no prior knowledge.",
    );
    let words = el("div")
        .child(el("h1").text(title))
        .child(el("p").text(description))
        .child(begin);
    el("section")
        .class("hero")
        .set("aria-label", "Introduction")
        .child(words)
        .child(html! { <LiveCluster theme={site.theme} /> })
}

/// A room is held by a lesson's page, so the instructor's link leads through one.
fn room_links(lesson: Option<LessonRef>) -> El {
    let join = el("a").id("join-room").set("href", "join/");
    let open = lesson.map(|LessonRef(lesson)| {
        el("a")
            .id("host-room")
            .set("href", Address::lesson(&lesson.slug).to_string())
            .on_click(Callback::from(|event: MouseEvent| {
                // With one of these keys the link opens elsewhere, and this tab stays as it is.
                if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                    lesson_page::request_room();
                }
            }))
            .text("Open a room")
    });
    el("p")
        .class("in-class")
        .child(el("span").text("In a class?"))
        .child(join.text("Join a room"))
        .child_some(open)
}

fn begin(site: &Site, LessonRef(lesson): LessonRef) -> El {
    let journey = journey::of(&site.progress);
    let path = journey.next_path(outline());
    if let Some(next) = path.filter(|(_, first)| first.slug == lesson.slug) {
        return next_path::link(&journey, next).class("black").id("begin");
    }
    let words = match site.progress.lessons().next() {
        _ if journey.is_begun(lesson) => format!("Continue: {}", lesson.title),
        None => "Start the first lesson".to_owned(),
        Some(_) => format!("Next: {}", lesson.title),
    };
    el("a")
        .class("black")
        .id("begin")
        .set("href", journey::resume(&journey, lesson))
        .text(words)
}

/// The way back to an instructor's copies and stories, if this browser has any.
fn own_copies() -> Option<El> {
    let slugs = editor::edited_lessons();
    let link = |slug: &String| {
        let lesson = course().lesson(slug);
        el("a")
            .class("btn")
            .set("href", editor::address_of(slug))
            .text(lesson.map_or(slug, |lesson| &lesson.title).clone())
    };
    let about = "The lessons that you have edited, which are saved in this browser.";
    (!slugs.is_empty()).then(|| {
        section("Your copies", about)
            .class("track")
            .id("own-copies")
            .child(el("div").class("row").children(slugs.iter().map(link)))
    })
}
