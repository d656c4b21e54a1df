//! The dialog that lists the saved copies and stories, and starts or opens others.

use std::rc::Rc;

use faultline_page::versions::{are_versions, history, is_default};
use faultline_saved_work::copies::Saved;
use faultline_saved_work::edits::Edits;
use faultline_session::sharing::Story;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

use super::draft::{date_of, earlier_stories, saved_copies};
use super::screen::{Msg, Open, Screen};
use super::{Request, address_of, files, go_with};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::handover::Handover;
use crate::app::storage::Local;
use crate::content::course;

#[derive(PartialEq, Properties)]
struct Props {
    slug: String,
    is_lesson: bool,
    /// The id of the copy that is open, if it has been saved.
    open: Option<String>,
    handover: Rc<Handover>,
    on_new_story: Callback<MouseEvent>,
}

pub fn content(open: &Open, handover: &Rc<Handover>, link: &Scope<Screen>) -> Html {
    let on_new_story = link.callback(|_| Msg::NewStory);
    let slug = open.source.lesson().slug.clone();
    let is_lesson = open.source.is_lesson;
    let open = open.draft.saved.as_ref().map(|saved| saved.id.clone());
    html! { <Copies {slug} {is_lesson} {open} {on_new_story} handover={Rc::clone(handover)} /> }
}

#[component]
fn Copies(props: &Props) -> Html {
    let refusal = use_state(String::new);
    let redraw = use_force_update();
    let editor_address = address_of(&props.slug);
    let handover = &props.handover;
    let start = |id, text, request: fn() -> Request| {
        let editor_address = editor_address.clone();
        let handover = Rc::clone(handover);
        button_of("btn", text)
            .id(id)
            .on_click(Callback::from(move |_| {
                go_with(&handover, &editor_address, request())
            }))
    };
    let on_deleted = {
        let open = props.open.clone();
        let editor_address = editor_address.clone();
        Callback::from(move |id: String| {
            if open.as_ref() == Some(&id) {
                dom::go(&editor_address)
            } else {
                redraw.force_update()
            }
        })
    };
    let all = saved_copies();
    let copies = all.iter().map(|(saved, edits)| {
        let versions = all.iter().filter(|(_, other)| are_versions(other, edits));
        let status = RowStatus {
            is_open: props.open.as_ref() == Some(&saved.id),
            is_default: versions.count() > 1 && is_default(&all, saved, &edits.lesson),
        };
        row(saved, edits, status, &on_deleted)
    });
    let stories = earlier_stories(&props.slug);
    let rows: Vec<_> =
        copies
            .chain(stories.into_iter().map(|(slug, story)| {
                legacy_story_row(story, &address_of(&slug), Rc::clone(handover))
            }))
            .collect();
    let text = if rows.is_empty() {
        "Nothing is saved yet. A copy is saved as soon as you change it."
    } else {
        "These are saved in this browser, and are included in its backups."
    };
    let on_refused = refusal.setter();
    let handover = Rc::clone(handover);
    let on_pick = Callback::from(move |event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let list = field.files().into_iter();
        let picked = list
            .flat_map(|list| (0..list.length()).filter_map(move |index| list.get(index)))
            .collect();
        // So that the same file can be picked again.
        field.set_value("");
        let on_refused = on_refused.clone();
        let refuse = Callback::from(move |why| on_refused.set(why));
        files::open(picked, Rc::clone(&handover), refuse);
    });
    let picker = el("input")
        .id("open-edits")
        .set("type", "file")
        .set("accept", ".toml,.txt,.zip,.md,.py,.star")
        .flag("multiple", true)
        .on_change(on_pick);
    let starters = el("p")
        .class("row")
        .child_some(
            props
                .is_lesson
                .then(|| start("new-copy", "Start a new copy", || Request::NewCopy)),
        )
        .child(
            button_of("btn", "Start a story")
                .id("new-story")
                .on_click(props.on_new_story.clone()),
        );
    let another = el("section")
        .class("share-part")
        .child(el("h3").text("Start another"))
        .child(el("p").class("muted").text(
            "A copy begins with the lesson's steps. A story begins with what is in the preview.",
        ))
        .child(starters);
    let label = "Choose a file of edits, a story's zip file or the files in its folder.";
    let opener = el("section")
        .class("share-part")
        .child(el("h3").text("Open a file"))
        .child(
            el("p")
                .class("muted")
                .child(el("label").set("for", "open-edits").text(label)),
        )
        .child(el("p").child(picker))
        .child(
            el("p")
                .class("fault")
                .id("refused")
                .set("role", "alert")
                .text((*refusal).clone()),
        );
    el("div")
        .class("share")
        .child(el("p").text(text))
        .child(el("ul").class("copies").children(rows))
        .child(another)
        .child(opener)
        .into()
}

fn line(title: String, about: String) -> El {
    el("li").child(
        el("div")
            .child(el("b").text(title))
            .child(el("p").class("muted").text(about)),
    )
}

#[derive(Clone, Copy)]
struct RowStatus {
    is_open: bool,
    /// Whether the site's links to the lesson's editor open this copy. It is set only if several
    /// versions of the copy are saved.
    is_default: bool,
}

fn row(saved: &Saved, edits: &Edits, status: RowStatus, on_deleted: &Callback<String>) -> El {
    let lesson = course()
        .lesson(&edits.lesson)
        .map_or(&edits.lesson, |lesson| &lesson.title);
    let (kind, untitled) = match edits.story {
        Some(_) if edits.has_scenes() => ("A story".to_owned(), "Untitled story"),
        Some(_) => (format!("A story on {lesson}"), "Untitled story"),
        None => (format!("A copy of {lesson}"), &**lesson),
    };
    let title = edits.title().unwrap_or(untitled).to_owned();
    let history = history(saved, &date_of(saved));
    let downloaded = if saved.is_downloaded {
        "downloaded"
    } else {
        "not downloaded"
    };
    let about = format!("{kind}, {history}, {downloaded}");
    let shown_title = if status.is_default {
        format!("{title} (your default)")
    } else {
        title.clone()
    };
    let open = if status.is_open {
        el("span").class("muted").text("Open now")
    } else {
        el("a")
            .class("btn")
            .set(
                "href",
                format!("{}={}", address_of(&edits.lesson), saved.id),
            )
            .text("Open")
    };
    let saved = saved.clone();
    let on_deleted = on_deleted.clone();
    let question = format!("Delete “{title}” from this browser?");
    let delete = button_of("btn quiet", "Delete").on_click(Callback::from(move |_| {
        if dom::window().confirm_with_message(&question) == Ok(true) {
            saved.delete(&Local);
            on_deleted.emit(saved.id.clone());
        }
    }));
    line(shown_title, about).child(open).child(delete)
}

/// A story that an earlier release saved. It stays as it is, and opens as a new one.
fn legacy_story_row(story: Story, editor_address: &str, handover: Rc<Handover>) -> El {
    let title = if story.title.is_empty() {
        "Untitled story"
    } else {
        &story.title
    };
    let line = line(
        title.to_owned(),
        "A story from an earlier version of this site".to_owned(),
    );
    let editor_address = editor_address.to_owned();
    line.child(button_of("btn", "Open").on_click(Callback::from(move |_| {
        go_with(&handover, &editor_address, Request::Story(story.clone()))
    })))
}
