//! The playground's component, which passes the learner's actions to its state machine and
//! schedules the hashing.

use std::rc::Rc;

use faultline_hashes::key_file::{KeyFile, Table};
use faultline_hashes::{Action, Keys, Playground, Tab};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::html::Scope;
use yew::prelude::*;

use super::program::{Edit, Program};
use super::runner::{Report, Runner};
use super::{Staged, own_keys, resume, share, story, top};
use crate::app::dialog::Dialog;
use crate::app::el::el;
use crate::app::part::Part;
use crate::app::{Site, dom};
use crate::lesson_page::address_bar::AddressBar;
use crate::lesson_page::tools::Tools;
use crate::workspace::code::history_dialog;

/// The longest that one slice of work may block the page.
const SLICE_MS: f64 = 12.0;
/// The delay before the address is updated, because browsers limit how often it may be replaced.
const ADDRESS_DELAY_MS: u32 = 300;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub site: Site,
    /// In a story, the step to show. The page's own address and storage are then left alone.
    pub staged: Option<Staged>,
}

#[derive(Clone, Copy)]
pub enum Modal {
    Keys,
    Share,
    Story,
    History,
    OtherCode,
    Backup,
}

pub enum Msg {
    Act(Action),
    Edit(Edit),
    Run,
    /// Puts a program in the editor, and runs it.
    StartFrom(String),
    /// Keys have been pasted or dropped, or refused for this reason.
    Keys(Result<KeyFile, String>),
    /// Asks which column of a table holds the keys, or stops asking.
    AskForColumn(Option<Rc<Table>>),
    Open(Option<Modal>),
    ToggleHint,
    /// Turns presenter mode on or off; `true` if that was asked with a letter key.
    Present(bool),
    Escape,
    Report(Report),
    Work,
    WriteAddress,
}

pub struct Screen {
    pub playground: Playground,
    pub program: Program,
    pub runner: Runner,
    pub link: Scope<Self>,
    pub own_keys: Option<Rc<[String]>>,
    /// A note on how the learner's keys were changed when parsed, or why they were rejected.
    pub keys_note: Option<Result<String, String>>,
    /// The table whose column of keys the learner has yet to choose.
    pub table: Option<Rc<Table>>,
    pub shows_hint: bool,
    /// The next slice of work, if there may be more.
    pub work: Option<Timeout>,
    /// The learner has pressed *Run*, and the program has yet to hash the keys.
    awaits_success: bool,
    modal: Option<Modal>,
    /// None in a story.
    address_bar: Option<AddressBar>,
    address_timer: Option<Timeout>,
    _listeners: Option<[EventListener; 2]>,
}

impl Component for Screen {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let staged = ctx.props().staged.as_ref();
        let is_page = staged.is_none();
        let opening = staged.map_or_else(resume::opening, |step| resume::staged(&step.address));
        if let Some(notice) = opening.notice {
            ctx.props().site.on_run_notice.emit(notice);
        }
        if let Keys::Own(keys) = &opening.setup.keys
            && is_page
        {
            // Keys that came in a link are about to leave the address.
            resume::remember_keys(keys);
        }
        let versions = if is_page {
            resume::versions()
        } else {
            Vec::new()
        };
        let finished = staged.and_then(|step| step.finished.as_deref()).cloned();
        let mut screen = Self {
            playground: finished.unwrap_or_else(|| Playground::new(opening.setup, versions)),
            program: Program::new(opening.text, link),
            runner: Runner::new(link.callback(Msg::Report)),
            link: link.clone(),
            own_keys: opening.own_keys,
            keys_note: None,
            table: None,
            shows_hint: false,
            work: None,
            awaits_success: false,
            modal: None,
            address_bar: is_page.then(AddressBar::new),
            address_timer: None,
            _listeners: is_page.then(|| {
                [
                    own_keys::listen_for_drops(link.callback(|message: Msg| message)),
                    top::listen_for_keys(link.clone()),
                ]
            }),
        };
        if is_page {
            screen.runner.restart();
        }
        if opening.is_resumed {
            screen.write_address_soon();
        }
        screen.advance();
        screen
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        let site = &ctx.props().site;
        match message {
            Msg::Act(action) => self.act(action),
            Msg::Edit(edit) => self.program.update(edit),
            Msg::Run => self.run(),
            Msg::StartFrom(code) => {
                self.modal = None;
                self.program.replace(code);
                self.run();
            }
            Msg::Keys(Ok(file)) => {
                resume::remember_keys(&file.keys);
                let keys: Rc<[String]> = file.keys.into();
                self.act(Action::SetKeys(Keys::Own(Rc::clone(&keys))));
                self.own_keys = Some(keys);
                self.keys_note = Some(Ok(file.notes.join(" ")));
                own_keys::close_dialog();
            }
            Msg::Keys(Err(refusal)) => {
                self.keys_note = Some(Err(refusal));
                dom::show_soon("#refused");
            }
            Msg::AskForColumn(table) => {
                self.keys_note.take_if(|note| note.is_err());
                self.table = table;
                self.modal = Some(Modal::Keys);
            }
            Msg::Open(modal) => {
                self.table = None;
                self.keys_note.take_if(|note| note.is_err());
                self.modal = modal;
            }
            Msg::ToggleHint => {
                self.shows_hint = !self.shows_hint;
                dom::show_soon("#hash-hint");
            }
            Msg::Present(is_letter) if is_letter && !site.letter_keys => {}
            Msg::Present(_) => top::toggle_presenting(site),
            Msg::Escape => top::escape(site),
            Msg::Report(report) => {
                self.runner.handle_report(report, &mut self.playground);
                self.advance();
            }
            Msg::Work => self.advance(),
            Msg::WriteAddress => {
                let setup = self.playground.setup();
                if let Some(address_bar) = &mut self.address_bar {
                    address_bar.write(Some(&setup.to_page_address()));
                }
                resume::remember_text(self.program.text());
                resume::remember_chosen_key(&setup.key);
                return false;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let site = &ctx.props().site;
        if ctx.props().staged.is_some() {
            let dialog = self.modal.map(|modal| self.dialog(modal, site));
            return html! { <>{ self.results(site.theme) }{ self.sentence() }{ dialog }</> };
        }
        let is_busy = self.work.is_some() || self.playground.progress().is_some();
        let main = el("main")
            .id("main")
            .set("tabindex", "-1")
            .flag("data-busy", is_busy)
            .child(self.editor())
            .child(self.controls())
            .child(self.results(site.theme))
            .child(self.sentence())
            .child(self.scoreboard());
        el("div")
            .class_if("hashes", site.is_presenting, "projected")
            .child(self.top(site))
            .child(main)
            .child_some(self.modal.map(|modal| self.dialog(modal, site)))
            .into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let error = self.playground.rows()[0].error(Tab::Spread);
        let error = error.filter(|error| error.line > 0 && !self.is_edited());
        self.program.sync(error, &self.link);
        let setup = self.playground.setup();
        self.program.trace(&setup.code, &setup.key);
    }
}

impl Screen {
    /// Whether the editor holds something other than the program that ran.
    pub fn is_edited(&self) -> bool {
        self.program.text() != &*self.playground.setup().code
    }

    fn run(&mut self) {
        self.awaits_success = true;
        // A new program does not wait for the old one, which may never finish.
        if self.is_edited() && self.runner.is_stuck() {
            self.act(Action::Stop);
        }
        self.act(Action::Run(self.program.text().into()));
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::Stop => self.runner.restart(),
            Action::SetKeys(_) => self.keys_note = None,
            _ => {}
        }
        self.playground.apply(action);
        self.write_address_soon();
        self.advance();
    }

    fn write_address_soon(&mut self) {
        if let Some(address_bar) = &self.address_bar {
            address_bar.mark_stale();
            self.address_timer = Some(self.send_after(ADDRESS_DELAY_MS, Msg::WriteAddress));
        }
    }

    fn advance(&mut self) {
        self.runner.feed(&mut self.playground);
        let deadline = dom::clock_ms() + SLICE_MS;
        self.work = None;
        while self.work.is_none() && self.playground.work() {
            self.work = (dom::clock_ms() >= deadline).then(|| self.send_after(0, Msg::Work));
        }
        // Only a program that works is offered for comparison on a later visit.
        if self.awaits_success && self.playground.rows()[0].collisions.is_some() {
            self.awaits_success = false;
            resume::remember_versions(self.playground.versions());
            if !self.is_edited() {
                self.program.note_run();
            }
        }
    }

    fn send_after(&self, delay_ms: u32, message: Msg) -> Timeout {
        let link = self.link.clone();
        Timeout::new(delay_ms, move || link.send_message(message))
    }

    fn dialog(&self, modal: Modal, site: &Site) -> Html {
        let on_close = self.link.callback(|()| Msg::Open(None));
        let (id, title, content) = match modal {
            Modal::Keys => (own_keys::DIALOG, "Your own keys", self.keys_form()),
            Modal::Share => {
                let setup = self.playground.setup().clone();
                (
                    "hash-share-dialog",
                    "Share",
                    html! { <share::Share {setup} is_edited={self.is_edited()} /> },
                )
            }
            Modal::Story => {
                let setup = self.playground.setup().clone();
                let handover = site.handover.clone();
                let content = html! { <story::AddToStory {setup} {handover} /> };
                ("story-dialog", crate::lesson_page::story::ADD, content)
            }
            Modal::OtherCode => (
                "hash-code-dialog",
                "The other hash",
                self.other_code().into(),
            ),
            Modal::Backup => {
                let site = site.clone();
                let content =
                    Callback::from(move |tools: &'static Tools| (tools.progress)(&site, false));
                (
                    "progress-dialog",
                    "Your work",
                    html! { <Part<Tools> {content} /> },
                )
            }
            Modal::History => {
                return history_dialog(
                    resume::HISTORY.to_owned(),
                    self.link.callback(Msg::StartFrom),
                    on_close,
                );
            }
        };
        html! { <Dialog {id} {title} {content} {on_close} /> }
    }
}
