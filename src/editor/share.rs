//! The dialog with the copy's link, and the other ways to hand it on.

use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_lesson::parser::folder::EDITS_FOLDER;
use faultline_saved_work::edits::{Edited, StoryName};
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::*;

use super::screen::{Msg, Open, Screen};
use super::{linked, story_folder};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::workspace::share::to_clipboard;

/// Some programs cut links that are longer than this.
const SHORT_CHARS: usize = 2_000;

pub fn content(open: &Open, link: &Scope<Screen>) -> Html {
    let edits = open.editor().edits();
    let Some(address) = edits.to_own_address() else {
        return Html::default();
    };
    let fits = StoryName::in_address(&address).is_none();
    let url = address.on(&dom::base_address());
    let long = (url.len() > SHORT_CHARS).then(|| {
        el("p").class("muted").text(format!(
            "This link is {} characters long, and some apps cut long links. If that happens, send the file instead.",
            url.len()
        ))
    });
    let field = el("input")
        .class("field")
        .id("link")
        .flag("readonly", true)
        .set("aria-label", "Link")
        .value(url.clone());
    let status = link.callback(Msg::Status);
    let copy = button_of("btn primary", "Copy link")
        .id("copy")
        .on_click(Callback::from(move |_| {
            let url = url.clone();
            let status = status.clone();
            spawn_local(async move {
                let text = if to_clipboard(&url).await {
                    "Copied."
                } else {
                    "Your browser blocked copying, so select the link and copy it yourself."
                };
                status.emit(text.to_owned());
            });
        }));
    let presented = edits.clone();
    let visit = el("a")
        .class("btn")
        .id("open-copy")
        .set("href", address.to_string())
        .on_click(Callback::from(move |_| linked::remember(&presented)))
        .text("Open it as a student would");
    let download = button_of("btn", "Download the file").on_click(link.callback(|_| Msg::Download));
    let file = if edits.story.is_some() {
        let story = open.editor().edited();
        let folder = story.fits_folder().then(|| export(open, link));
        part(
            "Keep it, or publish it",
            story_file_help(story, edits.has_scenes()),
        )
        .child(
            el("p")
                .class("row")
                .child(download.id("story-file"))
                .child_some(folder),
        )
    } else {
        part("Publish it in your course", format!("If you publish a site of your own, put the file in its folder lessons/{EDITS_FOLDER}, and the site shows your version of the lesson. The file includes your speaker notes, and opens in this editor again."))
            .child(el("p").child(download))
    };
    let about = if fits {
        el("p").text(
            "Students open this link on the same site. It holds your changes as they are now, \
             without your speaker notes, so send a new one if you change anything.",
        )
    } else {
        el("p").class("fault").id("too-long").text(
            "This story is too long for a link. Send its file instead, or publish it in your course.",
        )
    };
    el("div")
        .class("share")
        .child(about)
        .child_some(fits.then(|| el("p").class("row link-row").child(field).child(copy)))
        .child(
            el("p")
                .set("role", "status")
                .id("copied")
                .text(open.status.clone()),
        )
        .child_some(long)
        .child(
            part(
                "Print it, or use a live room",
                "Once it is open, its menu has the worksheet, the answer key and the live room."
                    .to_owned(),
            )
            .child(el("p").child(visit)),
        )
        .child(file)
        .into()
}

fn part(title: &'static str, text: String) -> El {
    el("section")
        .class("share-part")
        .child(el("h3").text(title))
        .child(el("p").class("muted").text(text))
}

fn story_file_help(story: &Edited, can_publish: bool) -> String {
    let mut text =
        "The file includes your speaker notes. Drop it on any Faultline site to open it."
            .to_owned();
    if can_publish {
        text += &format!(
            " In the folder lessons/{EDITS_FOLDER} of your own course, it is published on the Teach page."
        );
    }
    if !story.fits_folder() {
        return text;
    }
    text += " A lesson folder is a start for a lesson of your own, and holds up to eight steps with \
        their feedback and speaker notes.";
    let left_out = story.left_out_of_folder();
    if !left_out.is_empty() {
        text += &format!(" It leaves out {}.", left_out.join(", and "));
    }
    text
}

fn export(open: &Open, link: &Scope<Screen>) -> El {
    let edited = open.editor().edited();
    let story = edited.to_story();
    let wording = edited.wording();
    let base = Rc::new(match edited.lesson.scene(0) {
        Some(scene) => Lesson::standalone(&scene.run, scene.system.0),
        None => open.source.lesson().clone(),
    });
    let link = link.clone();
    button_of("btn", "Export a lesson folder")
        .id("story-export")
        .on_click(Callback::from(move |_| {
            let story = story.clone();
            let wording = wording.clone();
            let base = Rc::clone(&base);
            link.send_future(async move {
                Msg::Status(match story_folder::export(story, wording, &base).await {
                    Ok(name) => format!("Saved as {name}."),
                    Err(why) => format!("Not saved: {why}."),
                })
            });
        }))
}
