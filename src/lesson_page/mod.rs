//! The page of a lesson, story or playground.
//!
//! Its logic is [`LessonState`], which has no DOM. The component here passes messages to that,
//! performs its [effects], and has [`view`] draw it.

pub mod address_bar;
mod column;
mod commands;
mod completion;
pub mod control;
mod dialogs;
mod effects;
mod end_page;
mod ending;
mod experiment;
mod faults;
mod figures;
mod goal;
mod ink;
mod interim;
pub mod lab;
mod layout;
mod live_region;
mod measured;
pub mod menu;
pub mod node_test;
mod paper;
mod phone;
pub mod playground;
pub mod practice;
mod program;
mod recap;
mod rehearsal;
pub mod remote;
mod room_keys;
mod scenarios;
mod sentence;
mod settings;
mod speaker;
mod stages;
mod step_picker;
pub mod story;
pub mod studio;
mod sweeps;
mod text;
pub mod tools;
pub mod top;
mod view;
mod view_switch;
mod vote;
mod wake_lock;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_page::intent::Intent;
use faultline_page::keys::{Mode, Press};
use faultline_page::opening::Opening;
use faultline_page::speaker::Signal;
use faultline_page::{Control, Effect, Environment, LessonState, Message};
use faultline_session::Session;
use faultline_session::reader::walkthrough::Screens;
use faultline_session::sharing::Address;
use gloo_events::EventListener;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, Window};
use yew::prelude::*;

use crate::app::part::Lazy as _;
use crate::app::{Site, dom, error_pages, journey, opening, splash, warm_up};
use crate::content::{LessonEntry, LessonRef, LessonRun, OpenError, hashes, open};
use crate::sweep::StagedChart;
use crate::workspace::intent::Workspace;
use crate::workspace::player::Player;
use crate::workspace::{keys, panel};
use address_bar::AddressBar;
use effects::Timers;
use paper::Paper;
use rehearsal::Rehearsal;
use speaker::SpeakerLink;
use stages::Stages;
use tools::CodeTools;
use view::{DrawActivity, LoadedActivity, PageView};

/// Properties of a lesson's page.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// Site-wide state and callbacks.
    pub site: Site,
    /// The lesson.
    pub lesson: LessonEntry,
    /// Its address, perhaps with a run to open.
    pub address: Address,
    /// If set, supplies the page's run in place of the address.
    #[prop_or_default]
    pub guest: Option<Guest>,
    /// The lesson, if it was opened in advance.
    #[prop_or_default]
    pub prepared: Prepared,
}

/// A callback that opens the page on a run that does not come from the address, such as a practice
/// problem or a test of the reader's own node. The page does not ask the engine to record such a
/// run, so the guest must supply any recording that it needs.
#[derive(Clone)]
pub struct Guest(Rc<Opener>);

type Opener = dyn Fn(&mut LessonPage, &Context<LessonPage>);

impl PartialEq for Guest {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The component of a lesson's page.
pub struct LessonPage {
    lesson: Result<OpenLesson, Unopened>,
    rehearsal: Option<Rehearsal>,
    /// Counts updates, so that the workspace's components know when to read the run again.
    revision: u64,
    /// The renderer of the activity (a goal, an incident, the studio or the like that takes over
    /// the page), once it has loaded. The next two fields are also `None` until their code has
    /// loaded.
    draw_activity: Option<DrawActivity>,
    code_tools: Option<&'static CodeTools>,
    draw_vote: Option<vote::Draw>,
    /// The code that a story's scenes need, if this is such a story.
    story: Option<&'static story::StoryParts>,
    /// The notice that leads back to the sweep's chart or the story from which this run was opened.
    way_back: Html,
    /// The sweep's chart that is on the stage, if any.
    staged_chart: StagedChart,
    /// The document being printed.
    paper: Option<Html>,
    print_listener: Option<EventListener>,
    /// The control to focus once it has been rendered.
    pending_focus: Option<Control>,
    /// Whether the window is phone-sized, which changes the order of a goal's parts.
    is_phone: bool,
    /// Whether this browser has an edited copy of the lesson.
    has_copy: bool,
    /// Whether the reader has unfolded *More settings*, which outlasts a visit to another tab.
    shows_more_settings: Rc<Cell<bool>>,
    /// The index of the step that was drawn last.
    drawn_step: usize,
    time: NodeRef,
    scrub: NodeRef,
    stages: Stages,
    address_bar: AddressBar,
    speaker: SpeakerLink,
    timers: Timers,
    /// Shared with the listener for keys.
    key_mode: Rc<Cell<Mode>>,
    _listeners: [EventListener; 3],
    _keys: [EventListener; 3],
}

/// The state machine, and the player that drives its playback with animation frames.
#[derive(Clone)]
struct OpenLesson {
    state: Rc<RefCell<LessonState>>,
    player: Player,
}

/// Why a lesson cannot be shown.
pub enum Unopened {
    /// The lesson is still loading.
    Loading,
    /// A part of it did not load.
    LoadFailed,
    /// Its run cannot be shown; holds the reason, and the error pages that explain it.
    Broken(OpenError, &'static error_pages::Pages),
}

/// The result of opening a lesson: its run and, if that opens in the studio, the studio's
/// constructor.
type Opened = Result<(LessonRun, Option<studio::Start>), Unopened>;

/// A lesson that was opened before its page was created, with its address. The first page takes it.
#[derive(Clone, Default)]
pub struct Prepared(Option<Rc<Cell<Option<AddressedLesson>>>>);

type AddressedLesson = (Address, Opened);

impl PartialEq for Prepared {
    fn eq(&self, other: &Self) -> bool {
        self.0.as_ref().map(Rc::as_ptr) == other.0.as_ref().map(Rc::as_ptr)
    }
}

/// Opens an address's lesson in advance, for the page component that is about to be created.
pub async fn prepare(address: Address) -> Prepared {
    let Some(lesson) = LessonEntry::at(&address) else {
        return Prepared::default();
    };
    let is_converted = false;
    let opened = opened(lesson, address.clone(), is_converted).await;
    Prepared(Some(Rc::new(Cell::new(Some((address, opened))))))
}

/// Loads a lesson and opens the run in its address.
async fn opened(lesson: LessonEntry, address: Address, is_converted: bool) -> Opened {
    match open(lesson, &address, is_converted).await {
        Ok(opened) => {
            let LessonRun {
                lesson: lesson_ref,
                session,
                ..
            } = &opened;
            if session.needs_recording() {
                // The stage cannot be shown without the code tools, so download them while the page
                // is prepared.
                spawn_local(async { _ = CodeTools::load().await });
            }
            warm_up::stage(session).await;
            if is_studio(lesson_ref, session, &address) {
                let start = studio::load().await.map_err(|_| Unopened::LoadFailed)?;
                return Ok((opened, Some(start)));
            }
            if !lesson.is_in_course() {
                // Load the playground's toolbar now, because it would push the stage down if it
                // arrived after the first frame.
                let _ = playground::Playground::load().await;
            }
            Ok((opened, None))
        }
        Err(OpenError::LoadFailed) => Err(Unopened::LoadFailed),
        Err(why) => {
            let pages = error_pages::load()
                .await
                .map_err(|_| Unopened::LoadFailed)?;
            Err(Unopened::Broken(why, pages))
        }
    }
}

/// Whether a run opens in the studio. Stories and embedded stages show designs like any other system.
fn is_studio(lesson: &LessonRef, session: &Session, address: &Address) -> bool {
    let has_steps = lesson.is_in_course() || lesson.0.story.is_some();
    session.system().takes_design() && !has_steps && !address.embeds()
}

/// Messages of the lesson page.
pub enum Msg {
    /// A message for the state machine.
    State(Message),
    /// A change made from [outside the component](remote).
    Act(remote::Act),
    /// The run has been opened, or could not be.
    Opened(Box<Opened>),
    /// Render the piece of the page with this index in `rehearsal::PARTS` off screen, as a warm-up.
    Rehearse(usize),
    /// The lesson is to be loaded once more.
    Retry,
    /// The tools that record programs have loaded, or failed to.
    CodeTools(Option<&'static CodeTools>),
    /// The lesson's goals or incident have loaded, or did not.
    Activity(Option<LoadedActivity>),
    /// The code for class votes has loaded, or failed to.
    Voting(Option<vote::browser::Loaded>),
    /// The stage's size may have changed.
    Resized,
    /// The speaker's window has sent a heartbeat or an input.
    Speaker(Window, Signal),
    /// Prepare this document for printing.
    Print(Paper),
    /// The pages to print are ready, or did not load.
    Pages(Option<Html>),
    /// The browser has finished printing.
    Printed,
}

impl From<Message> for Msg {
    fn from(message: Message) -> Self {
        Self::State(message)
    }
}

impl Component for LessonPage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let key_mode = Rc::<Cell<Mode>>::default();
        let listen = |name, msg: fn() -> Msg| {
            let link = link.clone();
            EventListener::new(&dom::window(), name, move |_| link.send_message(msg()))
        };
        let listeners = [
            listen("fullscreenchange", || Message::FullScreenChanged.into()),
            listen("afterprint", || Msg::Printed),
            speaker::listen(link.callback(|(window, signal)| Msg::Speaker(window, signal))),
        ];
        let mut page = Self {
            lesson: Err(Unopened::Loading),
            rehearsal: None,
            revision: 0,
            draw_activity: None,
            code_tools: None,
            draw_vote: None,
            story: None,
            way_back: ctx.props().site.handover.way_back.take(),
            staged_chart: StagedChart::default(),
            paper: None,
            print_listener: None,
            pending_focus: None,
            is_phone: phone::is_phone(),
            has_copy: crate::editor::edited_lessons().contains(&ctx.props().lesson.0.slug),
            shows_more_settings: Rc::default(),
            drawn_step: 0,
            time: NodeRef::default(),
            scrub: NodeRef::default(),
            stages: Stages::default(),
            address_bar: AddressBar::new(),
            speaker: SpeakerLink::default(),
            timers: Timers::default(),
            _keys: keys::listen(key_mode.clone(), link.callback(Message::Press)),
            key_mode,
            _listeners: listeners,
        };
        let ready = ctx.props().prepared.0.as_deref().and_then(Cell::take);
        match ready.filter(|(address, _)| *address == ctx.props().address) {
            Some((_, opened)) => send_later(ctx, Msg::Opened(Box::new(opened))),
            None => match &ctx.props().guest {
                Some(Guest(open)) => open(&mut page, ctx),
                None => page.load(ctx),
            },
        }
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let theme = ctx.props().site.theme;
        let rehearsed = self.rehearsal.as_ref().map(|rehearsal| &rehearsal.lesson);
        if let Some(lesson) = self.lesson.as_ref().ok().or(rehearsed)
            && old.site.theme != theme
        {
            lesson.player.set_theme(theme);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if let Some(control) = self.pending_focus.take() {
            dom::focus(effects::id_of(control));
        }
        let Ok(lesson) = &self.lesson else {
            return;
        };
        self.update_key_mode(ctx, lesson);
        remote::note(Some((&lesson.state, ctx.link())));
        let step = lesson.state.borrow().session().step_index();
        if std::mem::replace(&mut self.drawn_step, step) != step {
            phone::rewind_text();
        }
        let time = self.time.cast::<Element>();
        if let (Some(time), Some(scrub)) = (time, self.scrub.cast::<HtmlInputElement>()) {
            lesson.player.attach_clock(time, scrub);
        }
        let workspace = self.workspace(ctx, lesson);
        self.stages.attach(&workspace, || {
            // Also measure right away, so that the first frame is painted in the right view.
            ctx.link().send_message(Msg::Resized);
            ctx.link().callback(|()| Msg::Resized)
        });
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::State(message) => return self.send(ctx, message),
            Msg::Act(act) => {
                if let Ok(lesson) = self.lesson.as_ref().cloned() {
                    let effects = act(&mut lesson.state.borrow_mut());
                    self.revision += 1;
                    self.perform_all(ctx, &lesson, effects);
                }
            }
            Msg::Opened(opened) => match *opened {
                Ok((run, start_studio)) => {
                    let session = &run.session;
                    let design_file = &ctx.props().site.handover.design_file;
                    let studio =
                        start_studio.map(|start| start(session, ctx.link(), design_file.take()));
                    self.open(ctx, run, studio);
                }
                Err(why) => self.lesson = Err(why),
            },
            Msg::Rehearse(index) => return self.rehearse(ctx, index),
            Msg::Retry => self.load(ctx),
            Msg::CodeTools(tools) => {
                self.code_tools = tools.or(self.code_tools);
                if tools.is_none() {
                    let notice = "The code runner did not load. Check your connection.";
                    ctx.props().site.on_notice.emit(notice.to_owned());
                }
                return self.send(ctx, Message::RecorderLoaded);
            }
            Msg::Activity(loaded) => {
                let (activity, draw) = loaded.map(|loaded| (loaded.activity, loaded.draw)).unzip();
                self.draw_activity = draw;
                return self.send(ctx, Message::ActivityLoaded(activity));
            }
            Msg::Voting(loaded) => {
                let (voting, draw) = loaded.unzip();
                self.draw_vote = draw;
                return self.send(ctx, Message::VotingLoaded(voting));
            }
            Msg::Resized => {
                let has_room = self.stages.has_room();
                let can_shrink = self.stages.can_shrink();
                let was_phone = std::mem::replace(&mut self.is_phone, phone::is_phone());
                return self.send(
                    ctx,
                    Message::Resized {
                        has_room,
                        can_shrink,
                    },
                ) || was_phone != self.is_phone;
            }
            Msg::Speaker(window, signal) => {
                let is_new = self.speaker.connect(window);
                return match signal {
                    Signal::Press(press) => self.send(ctx, Message::SpeakerPress(press)),
                    Signal::Question(json) => self.send(ctx, Message::SpeakerQuestion(json)),
                    Signal::Heartbeat if is_new => self.send(ctx, Message::SpeakerConnected),
                    Signal::Heartbeat => {
                        self.update_speaker_view();
                        false
                    }
                };
            }
            Msg::Print(paper) => {
                let again = ctx.link().callback(move |()| Msg::Print(paper));
                let is_early = self
                    .story
                    .is_some_and(|parts| (parts.call_when_ready)(again));
                if !is_early && let Ok(lesson) = &self.lesson {
                    paper.prepare(&lesson.state.borrow(), ctx.link().callback(Msg::Pages));
                }
            }
            Msg::Pages(None) => {
                let why = "The answer key did not load. Check your connection.";
                return self.send(ctx, Intent::Refuse(why.to_owned()).into());
            }
            Msg::Pages(pages) => {
                self.paper = pages;
                paper::print_soon();
            }
            Msg::Printed => self.paper = None,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if splash::is_shown() && matches!(self.lesson, Err(Unopened::Loading)) {
            return Html::default();
        }
        splash::dismiss();
        let Props { site, lesson, .. } = ctx.props();
        let loading = || opening::loading(site, &lesson.0.title);
        let load_failed = || {
            let retry = ctx.link().callback(|_| Msg::Retry);
            opening::load_failed(site, &lesson.0.title, retry)
        };
        match &self.lesson {
            Ok(open) => match &*open.state.borrow() {
                state if state.awaits_console() => loading(),
                state if state.lacks_console() => load_failed(),
                state => PageView::new(self, ctx, state, self.workspace(ctx, open)).page(),
            },
            Err(Unopened::Loading) => loading(),
            Err(Unopened::LoadFailed) => load_failed(),
            Err(Unopened::Broken(why, pages)) => (pages.broken_link)(site, *lesson, why),
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        remote::note(None);
        // Close the state explicitly, because a workspace component may keep the player, and so the
        // state, alive for a while.
        if let Ok(lesson) = &self.lesson {
            lesson.state.borrow_mut().close();
        }
    }
}

/// Sends the component a message in a task of its own.
fn send_later(ctx: &Context<LessonPage>, msg: Msg) {
    let link = ctx.link().clone();
    spawn_local(async move {
        dom::yield_to_browser().await;
        link.send_message(msg);
    });
}

impl LessonPage {
    /// Loads the lesson's system and opens the run.
    fn load(&mut self, ctx: &Context<Self>) {
        let Props {
            site,
            lesson,
            address,
            ..
        } = ctx.props();
        let is_converted = site.handover.converted_address.borrow().as_ref() == Some(address);
        let opened = opened(*lesson, address.clone(), is_converted);
        self.lesson = Err(Unopened::Loading);
        let link = ctx.link().clone();
        spawn_local(async move { link.send_message(Msg::Opened(Box::new(opened.await))) });
    }

    fn open(&mut self, ctx: &Context<Self>, run: LessonRun, guest: Option<LoadedActivity>) {
        let LessonRun {
            lesson,
            session,
            expected,
            comparison,
        } = run;
        let Props { site, address, .. } = ctx.props();
        let (guest, draw) = guest.map(|guest| (guest.activity, guest.draw)).unzip();
        let following = journey::of(&site.progress, &site.chosen_path).following(&lesson.0);
        let opening = Opening {
            lesson: Rc::clone(&lesson.0),
            comparison,
            is_in_course: lesson.is_in_course(),
            next_lesson: following.map(|next| next.slug.as_str()),
            session,
            expected,
            address: address.clone(),
            fragment: self.address_bar.take_opening(),
            has_read_still: interim::has_read_still(),
            is_presenting: site.is_presenting,
            shows_tools: panel::shows_tools(),
            has_room_for_column: column::fits_beside_stage(),
            pinned_panel: panel::pinned(),
            requested_panel: site.handover.panel.take(),
            saved_vote: effects::saved_vote(),
            has_lecture: vote::browser::has_lecture(),
            was_on_end_page: end_page::entry().is_some(),
            guest,
        };
        self.story = story::parts();
        let (state, effects) = LessonState::open(opening, self.environment(ctx));
        if state.content().is_story() {
            dom::document().set_title(&lesson.0.title);
        } else if state.content().is_playground() || state.content().copy().is_some() {
            dom::set_title(&state.content().title());
        }
        let has_steps = lesson.is_in_course() && !address.embeds() && !state.awaits_console();
        let state = Rc::new(RefCell::new(state));
        self.print_listener = Some(paper::listen(Rc::clone(&state)));
        let on_change = ctx.link().callback(|()| Message::Changed);
        let player = Player::new(state.clone(), site.theme, on_change);
        let lesson = OpenLesson { state, player };
        self.draw_activity = draw;
        if has_steps && splash::is_shown() {
            self.rehearsal = Some(Rehearsal { lesson, effects });
            send_later(ctx, Msg::Rehearse(0));
        } else {
            self.show(ctx, &lesson, effects);
        }
    }

    fn show(&mut self, ctx: &Context<Self>, lesson: &OpenLesson, effects: Vec<Effect>) {
        self.lesson = Ok(lesson.clone());
        self.perform_all(ctx, lesson, effects);
        if ctx.props().site.handover.opens_room.take() {
            ctx.link().send_message(Message::Press(Press::LiveRoom));
        }
    }

    /// Gives the state machine a message; returns whether the page is to be drawn again.
    fn send(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let Ok(lesson) = self.lesson.as_ref().cloned() else {
            return false;
        };
        let is_ring = || lesson.state.borrow().session().system().name == hashes::SYSTEM;
        if hashes::are_owed() && message.may_change_run() && is_ring() {
            let on_notice = ctx.props().site.on_notice.clone();
            ctx.link().send_future_batch(async move {
                let loaded = hashes::stop_deferring().await;
                let notice = "The rest of this lesson did not load. Check your connection.";
                let loaded = loaded.map_err(|_| on_notice.emit(notice.to_owned()));
                loaded.ok().map(|()| Msg::State(message))
            });
            return false;
        }
        let environment = self.environment(ctx);
        let effects = lesson.state.borrow_mut().update(message, environment);
        self.revision += 1;
        // Update the key mode now, because the next key press may come before `rendered`.
        self.update_key_mode(ctx, &lesson);
        self.perform_all(ctx, &lesson, effects)
    }

    fn environment(&self, ctx: &Context<Self>) -> Environment {
        let site = &ctx.props().site;
        Environment {
            screens: Screens {
                is_full_screen: dom::is_full_screen(),
                has_speaker: self.speaker.is_open(),
            },
            reduces_motion: dom::reduced_motion(),
            has_letter_keys: site.letter_keys,
            is_menu_open: menu::is_open(),
            progress: Rc::clone(&site.progress),
            summarise: playground::Playground::preloaded().map(|parts| parts.summarise),
            find_question: playground::Playground::preloaded().map(|parts| parts.find_question),
            enter_scene: self.story.map(|parts| parts.enter_scene),
            recorded_ahead: self.story.map(|parts| parts.recorded_ahead),
        }
    }

    fn update_key_mode(&self, ctx: &Context<Self>, lesson: &OpenLesson) {
        self.key_mode
            .set(lesson.state.borrow().key_mode(ctx.props().site.letter_keys));
    }

    fn update_speaker_view(&self) {
        if let Ok(lesson) = &self.lesson {
            self.speaker
                .update(&lesson.state.borrow(), &self.staged_chart);
        }
    }

    /// Builds the context that is passed to the workspace's components.
    fn workspace(&self, ctx: &Context<Self>, lesson: &OpenLesson) -> Workspace {
        let state = lesson.state.borrow();
        Workspace {
            player: lesson.player.clone(),
            moment: self.revision,
            selected: state.selection().selected().clone(),
            followed: state.stage_view().followed(state.session()),
            cutting: state.selection().is_partitioning(),
            presenting: state.is_presenting(),
            refused: state.status().refusal().map(|why| why.to_owned().into()),
            theme: ctx.props().site.theme,
            on_intent: ctx.link().callback(Message::Intent),
        }
    }
}
