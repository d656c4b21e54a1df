//! *Edit a copy*: the editor of lessons and stories, which loads on demand. Its logic is in
//! `faultline_saved_work::edits`.

mod adding;
mod copies;
mod draft;
mod files;
mod form;
mod frame;
mod labels;
pub mod linked;
mod list;
mod options;
mod preview;
mod queue;
mod scene;
mod screen;
mod share;
mod source;
mod story_folder;
mod top;

use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_saved_work::edits::{Capture, Edits, Entry};
use faultline_session::sharing::{Address, Story};
use futures_util::future::join;
use web_sys::File;
use yew::prelude::*;

use crate::app::handover::Handover;
use crate::app::part::{Lazy, Part};
use crate::app::storage::Local;
use crate::app::{Site, dom};
use crate::content::{LoadFailed, load_style};
use crate::lazy::lazy;
use crate::lesson_page::remote::StateReader;

/// The editor's entry points.
pub struct Entries {
    screen: fn(Site, Address) -> Html,
    open_files: fn(Vec<File>, Rc<Handover>, Callback<String>),
    add_to_story: fn(Callback<(), Option<Entry>>, Rc<Handover>) -> Html,
}

lazy! { editor:
    fn load() -> Result<&'static Entries, LoadFailed> {
        Ok(&Entries {
            screen: |site, address| html! { <screen::Screen {site} {address} /> },
            open_files: files::open,
            add_to_story: |capture, handover| html! { <adding::AddToStory {capture} {handover} /> },
        })
    }
}

impl Lazy for Entries {
    async fn load() -> Result<&'static Self, LoadFailed> {
        let (entries, style) = join(load(), load_style("editor/style.css")).await;
        style.and(entries)
    }
}

/// The editor's initial content, which does not fit in its address.
pub enum Request {
    /// Open the latest copy, and add this captured moment as a new step.
    Moment(Box<Capture>),
    NewCopy,
    /// A new story, with this as its first step.
    NewStory(Option<Box<Entry>>),
    /// Give the open step of a story this one's stage.
    PutBack(Box<Entry>),
    /// A story of format 9 that has been converted.
    Converted(Box<Edits>),
    /// The text of a file of edits.
    File(String),
    /// A story in the format of earlier releases.
    Story(Story),
    /// A story read from a lesson folder, with the lesson that holds the rest of its text.
    Folder(Box<(Story, Lesson)>),
}

/// The editor's address for a lesson, or for the stories.
pub fn address_of(slug: &str) -> String {
    format!("#/{slug}?edit")
}

fn go_with(handover: &Handover, address: &str, request: Request) {
    handover.editor_request.set(Some(request));
    dom::go(address);
}

/// The address at which the open lesson, copy or story is edited.
pub fn address_for(state: &faultline_page::LessonState) -> String {
    let lesson = state.lesson();
    let address = address_of(&lesson.slug) + "&step=" + state.session().step_id();
    match lesson.story.as_deref().or(state.content().copy()) {
        Some(code) => format!("{address}&story={code}"),
        None => address,
    }
}

/// The slugs of the lessons that this browser has copies of.
pub fn edited_lessons() -> Vec<String> {
    faultline_saved_work::copies::lessons(&Local)
}

/// Opens the editor with what is on the stage as a new step.
pub fn add_moment(lesson: &StateReader, handover: &Handover) {
    if let Some((address, capture)) = lesson.read(|state| (address_for(state), state.capture())) {
        go_with(handover, &address, Request::Moment(Box::new(capture)));
    }
}

/// The content of *Add to a story*, which calls `capture` once.
pub fn add_to_story(capture: Callback<(), Option<Entry>>, handover: Rc<Handover>) -> Html {
    let content = move |entries: &'static Entries| {
        (entries.add_to_story)(capture.clone(), Rc::clone(&handover))
    };
    let content = Callback::from(content);
    html! { <Part<Entries> {content} /> }
}

/// Opens a file of edits or a story's zip file in the editor, or says why not.
pub async fn open_file(file: File, handover: Rc<Handover>, refuse: Callback<String>) {
    match Entries::load().await {
        Ok(entries) => (entries.open_files)(vec![file], handover, refuse),
        Err(LoadFailed) => {
            refuse.emit("The editor did not load. Check your connection.".to_owned())
        }
    }
}

/// Whether the current address is the editor's.
pub fn serves() -> bool {
    Address::editor_in(&dom::fragment()).is_some()
}

/// The page, which opens afresh for each visit.
pub fn page(site: &Site, address: &Address, visit: u32) -> Html {
    let site = site.clone();
    let address = address.clone();
    let content = move |entries: &'static Entries| (entries.screen)(site.clone(), address.clone());
    let content = Callback::from(content);
    html! { <Part<Entries> key={visit} {content} /> }
}
