//! The home page.

use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::catalogue::Catalogue;
use super::loaded::use_loaded;
use super::review::{self, Reviewer};
use super::tour::{self, Tour};
use super::{paths, thumbnail, welcome};
use crate::app::el::{El, el};
use crate::app::outline;
use crate::app::{Site, dom, journey};
use crate::content::{LessonEntry, course};

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
}

/// A newcomer sees the tour first, and a returning learner their progress.
#[component]
pub fn Home(props: &Props) -> Html {
    let site = &props.site;
    // If the thumbnails fail to load, the tiles are shown without them.
    let has_pictures = use_loaded("thumbnails.bin", &thumbnail::ALL, true).is_ok();
    let reviewer = use_state(|| None::<Reviewer>);
    let loaded = reviewer.setter();
    use_effect_with(crate::app::results::may_exist(), move |&may_have_results| {
        if may_have_results {
            spawn_local(async move { loaded.set(review::load().await.ok()) });
        }
    });
    let update = use_force_update();
    let on_change = Callback::from(move |()| update.force_update());
    let wants_paths = use_mut_ref(|| false);
    let chosen_path = Rc::clone(&site.chosen_path);
    if paths::follow_link(&chosen_path) {
        *wants_paths.borrow_mut() = true;
    }
    let on_link = on_change.clone();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&dom::window(), "hashchange", move |_| on_link.emit(()));
        || drop(listener)
    });
    let on_choose = on_change.reform(move |id: &'static str| chosen_path.choose(id));
    let review = Rc::new(reviewer.map(|loaded| (loaded.read)()).unwrap_or_default());
    let review_section = match *reviewer {
        Some(reviewer) if !review.is_empty() => (reviewer.section)(Rc::clone(&review), on_change),
        _ => Html::default(),
    };
    let journey = journey::of(&site.progress, &site.chosen_path);
    let next = journey.next(outline::of_course()).map(LessonEntry);
    // Defer the catalogue until the first screen is drawn. Until then, an empty placeholder keeps
    // the later sections below the fold.
    let has_catalogue = use_state(|| false);
    let set_has_catalogue = has_catalogue.setter();
    use_memo((), |()| {
        Timeout::new(0, move || set_has_catalogue.set(true))
    });
    let has_paths = *has_catalogue;
    use_effect(move || {
        if has_paths && std::mem::take(&mut *wants_paths.borrow_mut()) {
            dom::scroll_soon("#paths");
        }
    });
    let catalogue = if *has_catalogue {
        html! { <Catalogue site={site.clone()} {next} {review} {on_choose} {has_pictures} /> }
    } else {
        el("div").class("catalogue").into()
    };
    let tour = tour::exists().then(|| html! { <Tour theme={site.theme} {has_pictures} /> });
    let is_returning = course().syllabus().any(|lesson| journey.is_begun(lesson));
    let (progress, front) = if is_returning {
        let progress = welcome::progress(site, &journey, next);
        (Some(progress), tour.map(second_screen))
    } else {
        let [promise, begin] = welcome::introduction(&journey, next);
        let front = el("section")
            .class("front")
            .set("aria-label", "Introduction")
            .child(promise)
            .child(begin);
        (None, Some(front.child_some(tour)))
    };
    el("div")
        .child_some(progress)
        .child(review_section)
        .child_some(front)
        .child(catalogue)
        .child(teaching())
        .into()
}

/// The tour beneath a returning learner's progress.
fn second_screen(tour: Html) -> El {
    let intro = el("div")
        .class("promise")
        .child(el("h2").text("Try an idea"))
        .child(el("p").text("Choose a system, break it and see what it does."));
    el("section").class("front again").child(intro).child(tour)
}

fn teaching() -> El {
    let intro =
        el("div")
            .child(el("h2").text("Teaching a class?"))
            .child(el("p").text(
                "Project a lesson, let phones vote, edit a copy or publish your own course.",
            ));
    let link = |address: &'static str| el("a").class("btn").set("href", address);
    el("section")
        .class("teaching")
        .child(intro)
        .child(link("#/teach").text("For instructors"))
        .child(link("join/").id("join-room").text("Join a room"))
}
