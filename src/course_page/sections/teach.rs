//! The page for instructors: presenting, rooms, editing, stories, teaching plans and publishing.

use std::rc::Rc;

use faultline_lesson::path::Path;
use faultline_lesson::{Lesson, Track};
use faultline_saved_work::edits::{STORY, StoryName};
use faultline_session::sharing::Address;
use faultline_systems::text::pluralise;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::card::{card, drawing, page, shelf};
use crate::app::el::{El, el};
use crate::app::{Site, dom};
use crate::content::{course, fetch};
use crate::editor;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
}

#[component]
pub fn Teach(props: &Props) -> Html {
    let site = &props.site;
    let chosen = use_state(|| course().syllabus().next());
    let published = use_state(Vec::new);
    let on_loaded = published.setter();
    use_effect_with((), move |()| {
        // Without the list, the page still leads to the reader's own stories.
        spawn_local(async move { on_loaded.set(fetch("stories.bin").await.unwrap_or_default()) });
    });
    let choose = chosen.setter();
    let on_choose = Callback::from(move |event: Event| {
        let slug = event.target_unchecked_into::<HtmlSelectElement>().value();
        choose.set(course().lesson(&slug));
    });
    let in_class = chosen.map(|lesson| {
        el("div")
            .child(lesson_list(lesson, on_choose))
            .child(actions(site, lesson))
    });
    page(
        "teach",
        "Any lesson can be your lecture. Students need only a browser, and nobody needs an account.",
    )
    .child_some(in_class)
    .child(stories(site, &published))
    .child_some(saved_copies())
    .child_some(plans())
    .child(publishing(*chosen))
    .into()
}

fn lesson_list(chosen: &Lesson, on_choose: Callback<Event>) -> El {
    let option = |lesson: &'static Lesson| {
        el("option")
            .set("value", lesson.slug.as_str())
            .flag("selected", lesson.slug == chosen.slug)
            .text(lesson.title.as_str())
    };
    let group = |track: &'static Track| {
        el("optgroup")
            .set("label", track.title.as_str())
            .children(course().lessons_of(track).map(option))
    };
    let list = el("select")
        .class("select")
        .id("teach-lesson")
        .on_change(on_choose)
        .children(course().tracks.iter().map(group));
    el("label")
        .class("row lesson-choice")
        .child(el("b").text("Choose a lesson"))
        .child(list)
}

/// The instructor's buttons. Presenter mode and live rooms exist only on a lesson's page, so their
/// links open `lesson`.
fn actions(site: &Site, lesson: &Lesson) -> El {
    let address = Address::lesson(&lesson.slug).to_string();
    let present = present_button(site, &address).id("present-lesson");
    let handover = Rc::clone(&site.handover);
    let host = button("host-room", &address, "Open a room")
        .on_click(in_this_tab(move || handover.opens_room.set(true)));
    let join = button("join-room", "join/", "Join a room");
    let edit = button(
        "edit-lesson",
        &editor::address_of(&lesson.slug),
        "Edit a copy",
    );
    el("ul").class("teach-actions").children([
        action(
            "present",
            "Project it",
            "The lesson fills the screen, and a remote\u{2019}s forward button plays it. Press R \
             for the speaker view, with the answers and your notes.",
            [present],
        ),
        action(
            "room",
            "Let the class vote",
            "Students scan a code and answer on their phones. In a lab, they work at their own \
             pace, and you see where they are stuck.",
            [host, join],
        ),
        action(
            "edit",
            "Make it your own",
            "Reword, reorder or add steps and questions in the page. Then present your copy, or \
             share it as a link.",
            [edit],
        ),
    ])
}

fn action<const N: usize>(
    picture: &str,
    title: &'static str,
    about: &'static str,
    buttons: [El; N],
) -> El {
    el("li")
        .child(drawing(picture))
        .child(el("h2").text(title))
        .child(el("p").text(about))
        .child(el("div").class("row").children(buttons))
}

fn button(id: &'static str, address: &str, label: &'static str) -> El {
    link_button(address, label).id(id)
}

fn link_button(address: &str, label: &'static str) -> El {
    el("a")
        .class("btn")
        .set("href", address.to_owned())
        .text(label)
}

fn present_button(site: &Site, address: &str) -> El {
    let on_present = site.on_present.clone();
    link_button(address, "Present").on_click(in_this_tab(move || {
        dom::enter_full_screen();
        on_present.emit(true);
    }))
}

/// The site's stories, given the name, title and first paragraph of each, and the way to one's own.
fn stories(site: &Site, published: &[(String, String, String)]) -> El {
    let story = |(name, title, about): &(String, String, String)| {
        let address = StoryName::Published(name).to_address().to_string();
        let buttons = [
            present_button(site, &address).id(format!("present-story-{name}")),
            link_button(&address, "Read"),
            link_button(&format!("{address}&edit"), "Make a copy").id(format!("copy-story-{name}")),
        ];
        el("div")
            .class("story-card")
            .child(el("h3").text(title.clone()))
            .child(el("p").text(about.clone()))
            .child(el("div").class("row").children(buttons))
    };
    let about = "A story is your own talk, made of runs of any systems, in one link. To begin one, \
                 press Add to a story in a playground, a lesson or the studio.";
    let own = button("own-stories", &editor::address_of(STORY), "Your stories");
    let content = el("div")
        .child(el("p").text(about))
        .children(published.iter().map(story))
        .child(el("div").class("row").child(own));
    shelf("Stories", content).id("stories")
}

/// A click handler that calls `prepare` unless a modifier key is held. Such a click opens the link
/// elsewhere, so this tab must stay as it is.
fn in_this_tab(prepare: impl Fn() + 'static) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            prepare();
        }
    })
}

/// Links to an instructor's copies, if this browser has any.
fn saved_copies() -> Option<El> {
    let mut slugs = editor::edited_lessons();
    slugs.retain(|slug| slug != STORY);
    let link = |slug: &String| {
        let lesson = course().lesson(slug);
        el("a")
            .class("btn")
            .set("href", editor::address_of(slug))
            .text(lesson.map_or(slug, |lesson| &lesson.title).clone())
    };
    let about = "The lessons that you have edited are saved in this browser.";
    let copies = el("div")
        .child(el("p").text(about))
        .child(el("div").class("row").children(slugs.iter().map(link)));
    (!slugs.is_empty()).then(|| shelf("Your copies", copies).id("own-copies"))
}

fn plans() -> Option<El> {
    let plan = |plan: &'static Path| {
        let link = el("a")
            .id(format!("path-{}", plan.id))
            .set("href", Address::of_path(&plan.id))
            .text(plan.title.as_str());
        let size = pluralise(plan.lessons.len(), "lesson");
        card(None, el("h3").child(link), plan.summary.as_str()).child(el("small").text(size))
    };
    let plans = &course().plans;
    let about = "A plan lists its lessons in order. Send its link to your students, and their home \
                 page will follow it.";
    let list = el("div").child(el("p").text(about)).child(
        el("ul")
            .class("link-cards")
            .children(plans.iter().map(plan)),
    );
    (!plans.is_empty()).then(|| shelf("Teaching plans", list).id("plans"))
}

fn publishing(lesson: Option<&Lesson>) -> El {
    let about = "The faultline command makes a static site of the lessons that you choose, edit or \
                 write, with or without solutions. Copy its folder to any web server.";
    let command = format!(
        "faultline site --only {} --title \"My course\" --no-solutions --out public",
        lesson.map_or("LESSON", |lesson| &lesson.slug)
    );
    let more = "It also grades homework. Its manual covers both, under \u{201c}Publishing a \
                course\u{201d} and \u{201c}Grading\u{201d}.";
    let content = el("div")
        .child(el("p").text(about))
        .child(el("pre").set("translate", "no").text(command))
        .child(el("p").text(more));
    shelf("Publish your own course", content).id("publishing")
}
