//! The editor's component: it opens a copy, and saves and previews every change to it.

use std::rc::Rc;

use faultline_saved_work::edits::{Editor, Edits, Entry, Field, Place, STORY};
use faultline_session::sharing::Address;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use yew::html::Scope;
use yew::prelude::*;

use super::draft::{Draft, own_stories};
use super::preview::{Device, Preview};
use super::queue;
use super::source::Source;
use super::{Request, adding, address_of, copies, go_with, linked, share};
use crate::app::el::el;
use crate::app::{Site, dom, header, opening, splash};
use crate::content::{LoadFailed, OpenError, systems};
use crate::workspace::download::File;

const TITLE: &str = "Edit a copy";
const OPEN_ROW: &str = ".places [aria-current]";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
    pub address: Address,
}

pub struct Screen {
    open: Result<Open, Closed>,
    _listeners: [EventListener; 3],
}

enum Closed {
    Loading,
    LoadFailed,
    NoLesson,
}

/// The editor with a copy in it.
pub struct Open {
    pub source: Rc<Source>,
    pub draft: Draft,
    pub preview: Preview,
    pub dialog: Option<Dialog>,
    /// Which of the three columns a phone shows.
    pub column: Column,
    /// The field that last had the focus. The preview brings its text into view.
    pub field: Option<Field>,
    /// Whether blank fields are marked as errors. This is set once they have blocked an action.
    pub marks_blanks: bool,
    /// The result message of the last button press.
    pub status: String,
    /// The id of the element to focus after the next render.
    focus: Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Dialog {
    Share,
    Copies,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Column {
    List,
    Form,
    Preview,
}

pub enum Msg {
    Loaded(Result<Option<Rc<Source>>, LoadFailed>),
    Retry,
    /// A change, and the id of the element to focus after it.
    Edit(queue::Change, Option<String>),
    /// The next change in the [`queue`].
    Queued,
    Select(Place),
    Focused(Field),
    AddStep,
    Recapture,
    /// Opens the selected step of a story in its playground.
    Reopen,
    /// Leaves for the playgrounds, whose next step is to go into this story.
    AddFromPlayground,
    /// Starts a story with what is in the preview.
    NewStory,
    /// Opens a story on one system as a story that can have any.
    Convert,
    Show(Option<Dialog>),
    Column(Column),
    Device(Device),
    /// The preview has something to report, or has another size.
    Previewed,
    Storage,
    Download,
    Present,
    Status(String),
    Dismiss,
    /// Makes the open copy the version that the site's links to the lesson's editor open.
    Prefer,
    DismissRival,
}

impl Msg {
    pub fn edit(change: impl FnOnce(&mut Editor) + 'static) -> Self {
        queue::push(Box::new(change));
        Self::Queued
    }
}

impl Component for Screen {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Retry);
        let storage = ctx.link().clone();
        let keys = ctx.link().clone();
        let on_key = move |event: &Event| {
            if let Some(msg) = event.dyn_ref().and_then(undo_key) {
                // The browser's own Undo knows only the field that has the focus.
                event.prevent_default();
                keys.send_message(msg);
            }
        };
        let closing = ctx.link().clone();
        let on_hide = move |_: &Event| {
            if let Some(Ok(open)) = closing.get_component().as_deref().map(|it| &it.open) {
                open.draft.save_queued(&open.source);
            }
        };
        let window = dom::window();
        let options = EventListenerOptions::enable_prevent_default();
        Self {
            open: Err(Closed::Loading),
            _listeners: [
                EventListener::new(&window, "storage", move |_| {
                    storage.send_message(Msg::Storage)
                }),
                EventListener::new_with_options(&window, "keydown", options, on_key),
                EventListener::new(&window, "pagehide", on_hide),
            ],
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { site, address } = ctx.props();
        match (msg, &mut self.open) {
            (Msg::Retry, open) => {
                *open = Err(Closed::Loading);
                site.on_present.emit(false);
                adding::forget_reopened();
                let request = site.handover.editor_request.take();
                let loaded = load(address.clone(), requested_story(request.as_ref()));
                site.handover.editor_request.set(request);
                let loaded = async { Msg::Loaded(loaded.await.map(|source| source.map(Rc::new))) };
                ctx.link().send_future(loaded);
            }
            (Msg::Loaded(Ok(Some(source))), open) => {
                queue::take();
                let opened = Open::new(ctx, source);
                if opened.draft.is_blank_playground() {
                    let _ = dom::window().location().replace(&super::address_of(STORY));
                }
                *open = Ok(opened);
            }
            (Msg::Loaded(Ok(None)), open) => *open = Err(Closed::NoLesson),
            (Msg::Loaded(Err(LoadFailed)), open) => *open = Err(Closed::LoadFailed),
            (msg, Ok(open)) => open.update(site, msg),
            (_, Err(_)) => return false,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Ok(open) = &mut self.open {
            open.preview
                .attach(ctx.link(), ctx.props().site.theme_choice.name());
            if let Some(id) = open.focus.take() {
                unfold(&id);
                dom::focus(&id);
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        splash::dismiss();
        let site = &ctx.props().site;
        let link = ctx.link();
        match &self.open {
            Ok(open) => open.view(site, link),
            Err(Closed::Loading) => opening::loading(site, TITLE),
            Err(Closed::LoadFailed) => {
                opening::load_failed(site, TITLE, link.callback(|_| Msg::Retry))
            }
            Err(Closed::NoLesson) => {
                let main = el("main").id("main").class("sorry").children([
                    el("h1").text("There is nothing to edit here"),
                    el("p").text("This site does not have the lesson in the address."),
                ]);
                html! { <>{ header::header(site, None) }{ main }</> }
            }
        }
    }
}

/// The story that a request brings, if any.
fn requested_story(request: Option<&Request>) -> Option<Edits> {
    let with_step = |step: &Entry| {
        let mut story = Edits::story("");
        story.append(step.clone(), 0).map(|_| story)
    };
    match request? {
        Request::File(text) => Edits::from_draft(text).ok(),
        Request::Converted(story) => Some(Edits::clone(story)),
        Request::NewStory(step) => with_step(step.as_ref()?),
        Request::PutBack(step) => with_step(step),
        Request::Moment(capture) => with_step(capture.step.as_ref()?),
        Request::NewCopy | Request::Story(_) | Request::Folder(_) => None,
    }
}

/// Loads the lesson in an address, or the systems of every story that the editor may open there.
async fn load(address: Address, requested: Option<Edits>) -> Result<Option<Source>, LoadFailed> {
    let (slug, system) = slug_and_system(&address);
    if slug != STORY {
        return Source::load(&slug, &system).await;
    }
    // The draft reports a link that cannot be read.
    let linked = match linked::edits_in(&address).await {
        Err(OpenError::LoadFailed) => return Err(LoadFailed),
        linked => linked.ok(),
    };
    let published = linked.as_ref().map(Edits::to_text);
    let own = own_stories().chain(requested).chain(linked);
    let stories: Vec<_> = own.chain([Edits::story("")]).collect();
    let names: Vec<_> = stories.iter().flat_map(Edits::systems).collect();
    let source = Source::of_stories(&names).await?;
    Ok(source.map(|source| Source {
        published,
        ..source
    }))
}

/// The slug in an address, and the system whose playground the editor opens if the course has no
/// lesson with that slug.
fn slug_and_system(address: &Address) -> (String, String) {
    let Address::Lesson { slug, .. } = address else {
        return Default::default();
    };
    let story = Edits::in_address(address)
        .ok()
        .flatten()
        .and_then(|edits| edits.story);
    let legacy_system = || {
        Some(
            address
                .saved_story()
                .ok()??
                .steps
                .swap_remove(0)
                .moment
                .system,
        )
    };
    let saved = || {
        let mut copies = super::draft::saved_copies()
            .into_iter()
            .map(|(_, edits)| edits);
        Some(copies.find(|edits| edits.lesson == *slug)?.story?.system)
    };
    let system = story
        .map(|story| story.system)
        .or_else(legacy_system)
        .or_else(saved);
    (slug.clone(), system.unwrap_or_else(|| slug.clone()))
}

fn undo_key(event: &KeyboardEvent) -> Option<Msg> {
    if !(event.ctrl_key() || event.meta_key()) || event.alt_key() {
        return None;
    }
    match (&*event.key().to_ascii_lowercase(), event.shift_key()) {
        ("z", false) => Some(Msg::edit(Editor::undo)),
        ("z", true) | ("y", false) => Some(Msg::edit(Editor::redo)),
        _ => None,
    }
}

impl Open {
    fn new(ctx: &Context<Screen>, source: Rc<Source>) -> Self {
        let Props { site, address } = ctx.props();
        let draft = Draft::open(&source, address, site.handover.editor_request.take());
        if draft.editor.edits().has_scenes() {
            dom::set_title("Edit a story");
        } else {
            dom::set_title(&format!("{TITLE}: {}", source.lesson().title));
        }
        let is_blank = draft.editor.is_added() && draft.editor.text(Field::Heading).is_empty();
        let mut open = Self {
            source,
            draft,
            preview: Preview::for_this_window(),
            dialog: None,
            column: Column::Form,
            field: None,
            marks_blanks: false,
            status: String::new(),
            focus: is_blank.then(|| super::form::id_of(Field::Heading)),
        };
        open.preview.show(&open.draft.editor, None);
        dom::show_soon(OPEN_ROW);
        open
    }

    pub fn editor(&self) -> &Editor {
        &self.draft.editor
    }

    fn update(&mut self, site: &Site, msg: Msg) {
        let before = self.editor().selected().clone();
        if !matches!(msg, Msg::Previewed | Msg::Storage | Msg::Focused(_)) {
            self.status.clear();
        }
        match msg {
            Msg::Edit(change, focus) => {
                change(&mut self.draft.editor);
                if focus.is_some() {
                    self.focus = focus;
                    self.column = Column::Form;
                }
            }
            Msg::Queued => {
                if let Some(change) = queue::pop() {
                    change(&mut self.draft.editor);
                }
            }
            Msg::Select(place) => {
                self.draft.editor.select(place);
                self.column = Column::Form;
            }
            Msg::Focused(field) => {
                // Capture the preview's changed run now, because typing reloads the step's saved
                // run and would lose the changes. A story's step would lose its earlier run instead.
                let keeps_changes = self.editor().is_added() && !self.editor().edits().has_scenes();
                if keeps_changes && std::mem::take(&mut self.preview.is_changed) {
                    self.recapture();
                }
                self.field = Some(field);
            }
            Msg::AddStep => {
                let capture = self.preview.capture().filter(|_| self.shows_stage());
                self.draft.editor.add_step(capture.as_ref(), dom::now_ms());
                self.marks_blanks = false;
                self.focus = Some(super::form::id_of(Field::Heading));
                self.column = Column::Form;
            }
            Msg::Recapture => self.recapture(),
            Msg::Reopen => {
                if self.reopen(&site.handover) {
                    return;
                }
            }
            Msg::AddFromPlayground => {
                self.draft.prefer();
                // A story that cannot be saved could not take the step, and a notice now says so.
                if !self.draft.is_unsaved {
                    self.draft.save();
                    return dom::go("#/playgrounds");
                }
            }
            Msg::NewStory => {
                let capture = self.preview.capture().filter(|_| self.shows_stage());
                let step = capture.and_then(|capture| capture.step).map(Box::new);
                return go_with(&site.handover, &address_of(STORY), Request::NewStory(step));
            }
            Msg::Convert => {
                let story = Box::new(self.source.original.with_scenes(self.editor().edits()));
                return go_with(
                    &site.handover,
                    &address_of(STORY),
                    Request::Converted(story),
                );
            }
            Msg::Show(Some(Dialog::Share)) if !self.is_ready("shared") => {}
            Msg::Show(dialog) => self.dialog = dialog,
            Msg::Column(column) => self.column = column,
            Msg::Device(device) => self.preview.device = device,
            Msg::Previewed => {
                if let Some(step) = self.preview.take_report() {
                    self.draft.editor.follow(&step);
                }
            }
            Msg::Storage => {
                self.draft.follow_storage();
                if self.lacks_system() {
                    // Another tab has added a step, so open the saved story afresh with its system.
                    return dom::announce("hashchange");
                }
            }
            Msg::Download => self.download(),
            Msg::Present if self.is_ready("presented") => return self.present(site),
            Msg::Status(message) => self.status = message,
            Msg::Dismiss => self.draft.notice = None,
            Msg::Prefer => self.draft.prefer(),
            Msg::DismissRival => self.draft.rival = None,
            Msg::Present | Msg::Loaded(_) | Msg::Retry => {}
        }
        if *self.editor().selected() != before {
            self.field = None;
            dom::show_soon(OPEN_ROW);
            if let Ok(Some(form)) = dom::document().query_selector(".form .scrolling") {
                form.set_scroll_top(0);
            }
        }
        self.draft.save();
        self.preview.show(&self.draft.editor, self.field);
    }

    fn lacks_system(&self) -> bool {
        let edits = self.editor().edits();
        let names = edits.systems();
        let mut needed = systems()
            .iter()
            .filter(|(name, _)| names.contains(&name.as_str()));
        edits.has_scenes()
            && needed.any(|(name, _)| self.source.original.system_named(name).is_none())
    }

    fn recapture(&mut self) {
        self.status = match self.preview.capture() {
            Some(capture) => {
                self.draft.editor.recapture(&capture);
                "This step now shows what is in the preview."
            }
            None => "The preview has not loaded yet.",
        }
        .to_owned();
    }

    /// Whether the copy can be given to others. If not, opens the form with its first problem.
    fn is_ready(&mut self, action: &str) -> bool {
        let first = self.editor().edited().errors().next().cloned();
        if let Some(problem) = &first {
            self.draft.editor.select(problem.place.clone());
            self.marks_blanks = true;
            let part = match problem.field {
                Some(field) => format!("“{}”", super::form::label_of(field, &problem.place)),
                None => format!("this {}", problem.place.kind()),
            };
            self.status = format!("It cannot be {action} yet. Look at {part}.");
            self.focus = problem.field.map(super::form::id_of);
            self.column = Column::Form;
        } else if let Err(why) = self.editor().edits().to_link()
            && !self.editor().edits().has_scenes()
        {
            self.status = format!("It cannot be {action}, because {why}.");
            return false;
        }
        first.is_none()
    }

    fn download(&mut self) {
        let edits = self.editor().edits();
        let mut file = File::new();
        let name = edits.file_name();
        *file.text() = edits.to_text();
        if !file.save(&name, "application/toml") {
            self.status = "Your browser blocked the download.".to_owned();
            return;
        }
        self.status = format!("Saved as {name}.");
        if self.editor().edited().errors().next().is_some() {
            self.status += " It still has problems, so a course cannot publish it yet.";
        }
        self.draft.mark_downloaded();
    }

    fn present(&self, site: &Site) {
        if let Some(address) = self.editor().edits().to_own_address() {
            linked::remember(self.editor().edits());
            dom::enter_full_screen();
            site.on_present.emit(true);
            let step = self.editor().resumed_step();
            let step = step.map(|(_, step)| format!("&step={}", step.id));
            dom::go(&format!("{address}{}", step.unwrap_or_default()));
        }
    }

    fn view(&self, site: &Site, link: &Scope<Screen>) -> Html {
        let column = match self.column {
            Column::List => "list",
            Column::Form => "form",
            Column::Preview => "preview",
        };
        let main = el("main")
            .id("main")
            .set("tabindex", "-1")
            .set("data-open-column", column)
            .children([self.list(link), self.form(link), self.preview(link)]);
        let on_close = link.callback(|()| Msg::Show(None));
        let dialog = self.dialog.map(|dialog| {
            let (id, title, content) = match dialog {
                Dialog::Share => (
                    "copy-share-dialog",
                    if self.editor().edits().story.is_some() {
                        "Share your story"
                    } else {
                        "Share your copy"
                    },
                    share::content(self, link),
                ),
                Dialog::Copies => (
                    "copies-dialog",
                    "Your copies and stories",
                    copies::content(self, &site.handover, link),
                ),
            };
            html! { <crate::app::dialog::Dialog {id} {title} {content} {on_close} /> }
        });
        el("div")
            .class("editor")
            .child(self.top(site, link))
            .child(self.notices(link))
            .child(self.column_switch(link))
            .child(main)
            .child_some(dialog)
            .into()
    }
}

/// Opens the collapsed section that contains a field, so that the field can take the focus.
fn unfold(id: &str) -> Option<()> {
    let section = dom::document().get_element_by_id(id)?.closest("details");
    section.ok()??.set_attribute("open", "").ok()
}
