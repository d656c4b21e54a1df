//! The course page: what one will learn here, and the lessons as a map. It is a part of the program
//! of its own, since who opens a lesson does not see it.

mod find;
mod thumbnail;
mod tile;

use faultline_course::{Address, Track};
use yew::prelude::*;

use crate::app::Site;
use crate::app::dialog::Dialog;
use crate::app::el::{El, button_of, el};
use crate::app::header::header;
use crate::app::part::Part;
use crate::content::{LessonRef, Unloaded, course, systems};
use crate::lazy::lazy;
use crate::lesson_page::tools::Tools;
use find::find;
use thumbnail::Thumbnail;
use tile::tile;

/// Makes the page.
pub type Page = fn(&Site) -> Html;

/// The lesson whose picture stands beside the first words: a crowd, and one door.
const TASTE: &str = "11-stampede";

/// The system whose playground the header leads to.
const FIRST_PLAYGROUND: &str = "raft";

lazy! { course_page:
    /// Loads the part, unless that has been done.
    ///
    /// # Errors
    /// It did not load.
    pub fn load() -> Result<Page, Unloaded> {
        Ok(page)
    }
}

/// All lessons.
fn page(site: &Site) -> Html {
    let lessons = &course().lessons;
    let steps = lessons
        .iter()
        .map(|lesson| (lesson.slug.as_str(), lesson.steps.len()));
    let next = site.progress.next(steps).and_then(LessonRef::find);
    let next = next.or_else(|| lessons.first().map(LessonRef));
    let tracks = course().tracks.iter().map(|one| track(site, one, next));
    let playground = el("a")
        .class("plain")
        .id("playground")
        .set("href", Address::lesson(FIRST_PLAYGROUND).to_string())
        .text("Playground");
    let main = el("main")
        .id("main")
        .class("course")
        .set("tabindex", "-1")
        .child(hero(site, next))
        .child(find())
        .child(el("div").class("map").children(tracks))
        .child(playgrounds());
    html! { <>{ header(site, vec![playground.into()]) }{ main }<Foot site={site.clone()} /></> }
}

fn hero(site: &Site, next: Option<LessonRef>) -> El {
    let words = el("div")
        .child(el("h1").text("Learn how many computers work as one, by breaking them."))
        .child(el("p").text(
            "Every big web site runs on hundreds of computers. Here you run a few, in your browser: nothing to \
             install, nothing to know beforehand.",
        ))
        .child_some(next.map(|lesson| begin(site, lesson)));
    let picture = LessonRef::find(TASTE).map(|lesson| {
        html! { <Thumbnail {lesson} theme={site.theme} class="hero-picture" /> }
    });
    el("section")
        .class("hero")
        .set("aria-label", "What this is")
        .child(words)
        .child_some(picture)
}

/// The way into the lesson that is next.
fn begin(site: &Site, lesson: LessonRef) -> El {
    let done = site.progress.of(&lesson.0.slug).done.len();
    let verb = match done {
        0 => "Begin",
        _ if done < lesson.0.steps.len() => "Go on",
        _ => "Again",
    };
    let link = el("a")
        .class("black")
        .id("begin")
        .set("href", Address::lesson(&lesson.0.slug).to_string())
        .text(verb);
    let about = format!("{} {} min", lesson.0.title, lesson.0.minutes);
    el("div")
        .class("begin")
        .child(link)
        .child(el("span").text(about))
}

fn track(site: &Site, track: &'static Track, next: Option<LessonRef>) -> El {
    let lessons = course().lessons.iter().map(LessonRef);
    let lessons = lessons.filter(|lesson| lesson.0.track == track.id);
    let tiles: Vec<Html> = lessons
        .map(|lesson| tile(site, lesson, next == Some(lesson)))
        .collect();
    let coming = tiles.is_empty();
    let about = match coming {
        true => format!("in the making: {}", track.summary),
        false => track.summary.clone(),
    };
    el("section")
        .class_if("track", coming, "coming")
        .child(
            el("h2")
                .text(track.title.as_str())
                .child(el("small").text(about)),
        )
        .child_some((!coming).then(|| el("ul").children(tiles)))
}

fn playgrounds() -> El {
    let link = |(name, title): &'static (String, String)| {
        el("a")
            .class("btn")
            .set("href", Address::lesson(name).to_string())
            .text(title.as_str())
    };
    let about =
        el("small").text("Every system without a script: change it, break it and share the run.");
    el("section")
        .class("track playgrounds")
        .child(el("h2").text("Playgrounds").child(about))
        .child(el("div").class("row").children(systems().iter().map(link)))
}

#[derive(PartialEq, Properties)]
struct FootProps {
    site: Site,
}

/// What is beneath the lessons: a promise, and the way to take progress along.
#[component]
fn Foot(props: &FootProps) -> Html {
    let open = use_state(|| false);
    let (show, hide) = (open.clone(), open.clone());
    let dialog = open.then(|| {
        let site = props.site.clone();
        let content = Callback::from(move |tools: &'static Tools| (tools.progress)(&site, true));
        let content = html! { <Part<Tools> {content} /> };
        let on_close = Callback::from(move |()| hide.set(false));
        html! { <Dialog id="progress-dialog" title="Your progress" {content} {on_close} /> }
    });
    el("footer")
        .class("foot")
        .child(el("p").text("Everything runs on this device. Nothing is sent anywhere."))
        .child(
            button_of("plain", "Your progress and backup")
                .id("your-progress")
                .on_click(Callback::from(move |_| show.set(true))),
        )
        .child_some(dialog)
        .into()
}
