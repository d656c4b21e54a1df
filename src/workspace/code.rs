//! Learner code in the page: the editor, and having runs recorded by the engine.
//!
//! The page's own program carries no engine. A run with a program is recorded by a Web Worker
//! ([`engine`]), and the session plays what comes back (`faultline_session::Session::play`).

mod case;
mod debugging;
mod designs;
pub mod editor;
mod engine;
pub mod errand;
mod exercise;
mod fields;
mod file;
mod history;
mod kept;
mod luck;
mod measures;
mod own;
mod ranks;
mod recording;
pub mod seeds;
mod tabs;
mod toolbar;
mod unrun;
mod waiting;
pub mod wire;

use std::rc::Rc;

use faultline_page::intent::Intent;
use faultline_page::panel::Panel;
use faultline_page::program;
use faultline_page::program::case::{Evidence, TestCase};
use faultline_page::program::origin::Origin;
use faultline_run::ProgramError;
use faultline_saved_work::draft::Draft;
use faultline_session::Session;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use super::intent::Workspace;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::app::storage::{self, Local};
use crate::content::{self, LessonRef};
use crate::lesson_page::tools::Tools;
pub use case::note as case_note;
use debugging::DebuggerState;
use editor::Editor;
use engine::EngineStatus;
pub use engine::prepare;
use file::File;
pub use history::dialog as history_dialog;
pub use kept::CodeState;
use measures::Measures;
use recording::describe_error;
pub use recording::record;
pub use waiting::{awaiting_build, content as waiting};

/// The pause in typing after which the text is checked for errors.
const TYPING_PAUSE_MS: u32 = 400;
/// How long to delay loading CodeMirror beside the stage, since its start-up blocks the browser. It
/// loads once the page has settled, or sooner if the pointer reaches it; until then there is a
/// plain text area.
const EDITOR_AFTER_MS: u32 = 2_500;

const LOAD_FAILED: &str = "That did not load. Check your connection, and try again.";

/// The address of one of the engine's or the editor's files.
fn address(file: &str) -> String {
    content::address(&format!("code/{file}"))
}

/// The editor's position on the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Layout {
    /// In the column of tools, in a lesson that is not about a program.
    Column,
    /// Beside the stage, with its output beneath it.
    Beside {
        /// Whether the page can change to the workspace.
        expands: bool,
    },
    /// The coding workspace: at full height, with tabs beneath the stage.
    Workspace,
    /// Hidden. A protocol's editor keeps its text and its position while it is closed.
    Closed,
}

/// The editor with its buttons, tabs and output.
pub fn content(props: Props) -> Html {
    html! { <Code ..props /> }
}

/// Properties of the code editor.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The run.
    pub workspace: Workspace,
    /// The lesson.
    pub lesson: LessonRef,
    /// The editor's position.
    pub layout: Layout,
    /// The test case whose run is on the stage, if any.
    pub case: Option<TestCase>,
    /// The state that outlives the editor.
    pub code_state: Rc<CodeState>,
}

/// The editor with its buttons.
struct Code {
    code_state: Rc<CodeState>,
    file: File,
    /// Whether an exercise's editor is showing `protocol.py` instead of the learner's text.
    reads_protocol: bool,
    text: String,
    /// Saves the text as it changes.
    draft: Draft,
    /// The edits that have not been run, as last saved in the browser tab's storage.
    unrun: Option<String>,
    /// The editor opened with unrun edits, and has not been used since.
    is_resumed: bool,
    /// The step is new, and the editor has yet to look for the learner's program there.
    has_arrived: bool,
    /// The learner's latest program when the editor opened.
    latest_at_opening: String,
    /// The text came in a link, and has not been touched.
    is_from_link: bool,
    shows_history: bool,
    host: NodeRef,
    editor: Option<Editor>,
    /// The source line that produced the selection.
    highlight: Option<Origin>,
    /// The highlight last sent to the editor, and the layout at that time.
    sent_highlight: Option<(Option<Origin>, Layout)>,
    is_maximised: bool,
    tab: tabs::Tab,
    /// The tab to return to once the error is fixed.
    tab_before_error: Option<tabs::Tab>,
    /// The step at the last update. When the step changes, the Task tab is selected again.
    step: usize,
    /// The learner has pressed Run, and the outcome has yet to come.
    awaits_run: bool,
    /// The tests are to run as soon as the editor's script, which runs them, is there.
    wants_tests: bool,
    /// Why a file could not be opened, or something did not load.
    refused: Option<String>,
    /// Whether CodeMirror has loaded.
    loaded: bool,
    /// The timer that will load CodeMirror; `None` once it has been requested.
    load: Option<Timeout>,
    engine_status: EngineStatus,
    last: kept::RunOutcome,
    /// The editor's text when the last run ended. A syntax check of that same text is ignored,
    /// because it would replace the run's more informative outcome.
    last_run_text: String,
    check_timer: Option<Timeout>,
    /// Recent designs, rankings, and runs with other seeds.
    measures: Measures,
    debugger: DebuggerState,
}

enum Msg {
    /// It is time to load CodeMirror.
    LoadEditor,
    /// CodeMirror has loaded, or failed to.
    Editor(bool),
    /// The text was edited.
    Text(String),
    /// Typing has paused.
    TypingPaused,
    /// The text has been checked; holds its error, if any.
    Checked(Option<ProgramError>),
    Run,
    /// Runs the text in the case on the stage, without the other tests.
    RunCase,
    Stop,
    /// Load the text at this index in the menu.
    Load(usize),
    /// Show a program that the reader wrote before.
    Design(String),
    /// The learner's program was put in the editor automatically, so they may wrongly assume that
    /// the stage runs it. If the stage is running a different program, the status bar says so.
    Resumed,
    /// Restore a version from the history.
    Restore(String),
    /// The version history opens or closes.
    History(bool),
    Reset,
    Solution,
    /// `protocol.py` is to be shown, or the exercise again.
    ReadProtocol(bool),
    Close,
    /// Move the editor's cursor to a line and a column.
    GoTo(u32, u32),
    Tab(tabs::Tab),
    /// Maximise or restore the editor.
    Maximise,
    /// A file is to be chosen.
    Open,
    /// A file was opened; holds its program, or the reason why it could not be read.
    Opened(Result<String, String>),
    Download,
    /// The tests' outcome: whether they passed, and a summary.
    Tested(bool, String),
    /// A failed test is to be shown.
    Show(JsValue),
    /// The case on the stage has been judged.
    Judged(JsValue),
    /// The debugger is to open, on a failure or at the cursor.
    Debug(Option<Evidence>),
    /// The debugger asks for something.
    Debugger(JsValue),
    Continue,
    /// Something did not load.
    LoadFailed,
    Measure(measures::Msg),
    EngineStatus(EngineStatus),
    RunEnded,
}

impl Component for Code {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let code_state = Rc::clone(&ctx.props().code_state);
        let engine_status = engine::watch(link.callback(Msg::EngineStatus));
        code_state.on_outcome(link.callback(|()| Msg::RunEnded));
        code_state.on_run(link.callback(|()| Msg::Run));
        code_state.on_debug(link.callback(|evidence| Msg::Debug(Some(evidence))));
        let Props {
            workspace,
            lesson,
            layout,
            ..
        } = ctx.props();
        let running = workspace.player.read(|session| session.code().to_owned());
        let after_ms = match layout {
            Layout::Beside { .. } => EDITOR_AFTER_MS,
            // The editor is closed now, but a later step will show it.
            Layout::Closed if lesson.0.shows_program() => EDITOR_AFTER_MS,
            Layout::Column | Layout::Workspace | Layout::Closed => 0,
        };
        let load = link.callback(|()| Msg::LoadEditor);
        code_state.note_running(&running);
        let initial_text = code_state.take_initial_text();
        let file = (workspace.player)
            .read(|session| File::of(lesson, session, initial_text.as_ref().unwrap_or(&running)));
        let step = workspace.player.read(Session::step_index);
        let first = file.first_text(&running);
        let resumed = unrun::text(&file, step, &running).filter(|text| *text != first);
        let is_resumed = initial_text.is_none() && resumed.is_some() && file.accepts(&running);
        let has_arrived = initial_text.is_none() && resumed.is_none();
        let text = initial_text.or(resumed).unwrap_or(first);
        if own::exercises(ctx).was_attempted() {
            code_state.unlock_solution(&lesson.0.slug);
        }
        let last = code_state.last().for_text(&text);
        let has_failed = last.fault.is_some();
        if designs::any_saved(&workspace.player) {
            link.send_message(Msg::Measure(measures::Msg::Design(None)));
        }
        Self {
            code_state,
            last_run_text: if has_failed {
                text.clone()
            } else {
                String::new()
            },
            tab: if has_failed { tabs::OUTPUT } else { tabs::TASK },
            tab_before_error: has_failed.then_some(tabs::TASK),
            step,
            highlight: workspace.origin(&text),
            draft: draft(&file, &text),
            unrun: None,
            is_resumed,
            has_arrived,
            latest_at_opening: file.latest_text(),
            is_from_link: text == running && !workspace.presenting && file.is_from_link(&running),
            file,
            reads_protocol: false,
            shows_history: false,
            text,
            host: NodeRef::default(),
            editor: None,
            sent_highlight: None,
            is_maximised: false,
            awaits_run: false,
            wants_tests: false,
            refused: None,
            loaded: false,
            load: Some(Timeout::new(after_ms, move || load.emit(()))),
            engine_status,
            last,
            check_timer: None,
            measures: Measures::default(),
            debugger: DebuggerState::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        // If a step's button, an undo or a link has brought another program, show that program.
        let running = ctx
            .props()
            .workspace
            .player
            .read(|session| session.code().to_owned());
        let Props {
            workspace, lesson, ..
        } = ctx.props();
        let is_new_program = self.code_state.note_running(&running) && running != self.text;
        let step = workspace.player.read(Session::step_index);
        let has_moved = std::mem::replace(&mut self.step, step) != step;
        let file = (workspace.player).read(|session| File::of(lesson, session, &running));
        if (is_new_program || has_moved) && file.is_protocol != self.file.is_protocol {
            self.switch(file, &running);
        } else if is_new_program && self.file.accepts(&running) {
            self.show(running);
        }
        if has_moved || ctx.props().layout == Layout::Closed {
            self.close_debugger();
        }
        if has_moved {
            self.has_arrived = true;
            self.tab = tabs::TASK;
            self.tab_before_error = None;
            self.wants_tests = false;
            self.reads_protocol = false;
        }
        self.is_maximised &= ctx.props().layout != Layout::Closed;
        self.highlight = workspace.origin(&self.text);
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        self.keep_unrun(ctx);
        self.open_own_program(ctx);
        let layout = &ctx.props().layout;
        let mut takes_focus = false;
        let host = self.host.cast::<Element>();
        if let (true, Some(host)) = (self.loaded, host)
            && !self
                .editor
                .as_ref()
                .is_some_and(|editor| editor.is_in(&host))
        {
            let link = ctx.link();
            let notify = link.callback(|event| match event {
                editor::Event::Changed(text) => Msg::Text(text),
                editor::Event::Run => Msg::Run,
                editor::Event::Opened(file) => Msg::Opened(file),
                editor::Event::Tested(has_passed, summary) => Msg::Tested(has_passed, summary),
                editor::Event::Show(test) => Msg::Show(test),
                editor::Event::Judged(result) => Msg::Judged(result),
                editor::Event::Debugger(request) => Msg::Debugger(request),
                editor::Event::Continue => Msg::Continue,
                editor::Event::Download => Msg::Download,
            });
            self.editor = Editor::new(&host, &self.text, self.file.api(), notify);
            // Take the focus only in the Code panel, which the reader has opened in order to type.
            // In the other layouts the editor appears without being asked for.
            takes_focus = *layout == Layout::Column;
            self.mark_error();
            self.sent_highlight = None;
            self.forget_debugged_run();
            if self.editor.is_none() {
                link.send_message(Msg::Editor(false));
            }
        }
        let Some(editor) = &self.editor else {
            return;
        };
        let exercise = self.exercise(ctx).unwrap_or_default();
        editor.set_exercise(&ctx.props().lesson.0.slug, exercise);
        let player = &ctx.props().workspace.player;
        editor.set_quoted(player.read(|session| session.focus().marks));
        if std::mem::take(&mut self.wants_tests) {
            editor.run_tests();
        }
        // Send the highlight again when the layout changes, because that may have scrolled its line
        // out of view.
        let current_highlight = Some((self.highlight.clone(), *layout));
        if self.sent_highlight != current_highlight {
            let Origin { line, note } = self.highlight.clone().unwrap_or_default();
            editor.set_lit(line, &note);
            self.sent_highlight = current_highlight;
        }
        if takes_focus {
            editor.focus();
        }
        self.sync_debugger(ctx);
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let workspace = &ctx.props().workspace;
        let is_replaced = matches!(
            msg,
            Msg::Load(_) | Msg::Design(_) | Msg::Restore(_) | Msg::Reset | Msg::Solution
        );
        let is_run = matches!(msg, Msg::Run | Msg::RunCase);
        if is_replaced || is_run {
            self.check_timer = None;
        }
        // CodeMirror also reports a change when we set its text ourselves, which is not an edit.
        let is_edit = matches!(&msg, Msg::Text(text) if *text != self.text);
        if is_replaced || is_edit || is_run {
            self.is_from_link = false;
            self.refused = None;
            self.is_resumed = false;
        }
        if is_replaced || is_run || matches!(msg, Msg::Opened(_) | Msg::GoTo(..)) {
            self.reads_protocol = false;
        }
        if is_replaced && let Some(editor) = &self.editor {
            editor.focus();
        }
        match msg {
            Msg::LoadEditor => {
                // A phone hides the program beside the stage until a step is about it. While it is
                // hidden, keep postponing the load.
                let is_hidden = matches!(ctx.props().layout, Layout::Beside { .. })
                    && dom::document()
                        .get_element_by_id("program")
                        .is_some_and(|element| element.client_width() == 0);
                match self.load.take() {
                    Some(_) if is_hidden => {
                        let again = ctx.link().callback(|()| Msg::LoadEditor);
                        self.load = Some(Timeout::new(TYPING_PAUSE_MS, move || again.emit(())));
                    }
                    Some(_) => editor::load(ctx.link().callback(Msg::Editor)),
                    None => {}
                }
                return false;
            }
            Msg::Editor(loaded) => {
                self.loaded = loaded;
                if !loaded && std::mem::take(&mut self.wants_tests) {
                    ctx.link().send_message(Msg::LoadFailed);
                }
            }
            Msg::Text(text) => {
                if text == self.text {
                    return false;
                }
                storage::report(self.draft.edit(&Local, dom::now_ms(), &text));
                self.text = text;
                self.keep_own_program(ctx);
                let link = ctx.link().clone();
                self.check_timer = Some(Timeout::new(TYPING_PAUSE_MS, move || {
                    link.send_message(Msg::TypingPaused)
                }));
            }
            Msg::TypingPaused => {
                self.check_timer = None;
                let system = workspace.player.read(Session::system).name;
                let notify = ctx.link().callback(Msg::Checked);
                engine::check(system, self.text.clone(), notify);
                return false;
            }
            Msg::Checked(fault) => {
                if self.last_run_text != self.text && self.last.fault != fault {
                    self.last = match fault {
                        None => kept::RunOutcome::default(),
                        Some(fault) => kept::RunOutcome {
                            message: format!("Line {}", describe_error(&fault)),
                            fault: Some(fault),
                            ..kept::RunOutcome::default()
                        },
                    };
                    self.mark_error();
                }
            }
            Msg::Run => self.run(ctx, self.exercise(ctx).is_some()),
            Msg::RunCase => self.run(ctx, false),
            Msg::Stop => {
                self.measures.stop();
                self.editor.iter().for_each(Editor::stop_tests);
                engine::stop();
            }
            Msg::Load(index) => {
                let choices = self.file.choices(&self.text);
                if let Some((_, code)) = choices.into_iter().nth(index) {
                    self.show(code);
                    workspace.intend(Intent::Saw(self.text.clone()));
                }
            }
            Msg::Design(code) => self.show(code),
            Msg::Resumed => {
                self.is_resumed = (workspace.player).read(|session| {
                    session.code() != self.text && self.file.accepts(session.code())
                });
            }
            Msg::Restore(code) => {
                storage::report(self.draft.restore(&Local, &code));
                self.show(code);
                self.keep_own_program(ctx);
                self.last =
                    kept::RunOutcome::with_message("Version restored. Press Run to try it.");
            }
            Msg::History(shows) => self.shows_history = shows,
            Msg::Reset => {
                self.show(self.file.original());
                // Otherwise the stage would keep running edits that the editor no longer shows.
                let is_edited = workspace.player.read(|session| session.code() != self.text);
                if self.file.is_protocol && is_edited {
                    workspace.intend(Intent::Code(self.text.clone()));
                }
            }
            Msg::ReadProtocol(reads) => self.reads_protocol = reads,
            Msg::Close => workspace.intend(Intent::CloseCode),
            Msg::Solution => {
                let player = &workspace.player;
                self.show(player.read(|session| session.solution().to_owned()));
                workspace.intend(Intent::Saw(self.text.clone()));
            }
            Msg::GoTo(line, column) => self
                .editor
                .iter()
                .for_each(|editor| editor.go_to(line, column)),
            Msg::Tab(tab) => {
                self.tab = tab;
                self.tab_before_error = None;
                self.debugger.is_open |= tabs::DEBUGGER.contains(&tab);
            }
            Msg::Maximise => match ctx.props().layout {
                Layout::Beside { expands: true } if !self.is_maximised => {
                    workspace.intend(Intent::Show(Panel::Code));
                }
                _ => self.is_maximised = !self.is_maximised,
            },
            Msg::Open => self.editor.iter().for_each(Editor::choose_file),
            Msg::Opened(Ok(text)) => {
                // Keep the current text in the version history, and make the file the next version.
                self.draft.replace(&self.text);
                storage::report(self.draft.edit(&Local, dom::now_ms(), &text));
                self.display(text);
                self.keep_own_program(ctx);
                self.last = kept::RunOutcome::with_message(
                    "File opened. Your earlier code is in the history.",
                );
            }
            Msg::Opened(Err(why)) => self.refused = Some(why),
            Msg::Download => {
                let name = self.file.name();
                self.editor.iter().for_each(|editor| editor.download(&name));
            }
            Msg::Tested(has_passed, summary) => self.tested(ctx, has_passed, summary),
            Msg::Show(test) => self.show_test(ctx, test),
            Msg::Judged(judged) => {
                let failure = fields::field(&judged, "failure");
                let result = case::result(fields::text(&judged, "code"), &failure);
                workspace.intend(Intent::CaseJudged(Box::new(result)));
            }
            Msg::Debug(evidence) => self.open_debugger(ctx, evidence),
            Msg::Debugger(request) => self.serve_debugger(ctx, &request),
            Msg::Continue => workspace.intend(Intent::Onward),
            Msg::LoadFailed => self.refused = Some(LOAD_FAILED.to_owned()),
            Msg::Measure(msg) => {
                if matches!(msg, measures::Msg::MoreSeeds) {
                    self.tab = tabs::OUTPUT;
                    self.is_maximised = false;
                }
                self.measures.update(msg, workspace, ctx.link());
            }
            Msg::EngineStatus(engine_status) => self.engine_status = engine_status,
            Msg::RunEnded => {
                // The measurements belong to another program.
                self.measures.forget();
                self.last = self.code_state.last().for_text(&self.text);
                if let design @ Some(_) = self.last.design.take() {
                    let msg = measures::Msg::Design(design);
                    self.measures.update(msg, workspace, ctx.link());
                }
                self.last_run_text.clone_from(&self.text);
                self.mark_error();
                self.show_outcome();
            }
        }
        self.highlight = workspace.origin(&self.text);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let layout = ctx.props().layout;
        let field = el("div")
            .class("code-editor")
            .id("code-editor")
            .node(&self.host)
            .flag("hidden", self.reads_protocol)
            .child(self.plain(ctx));
        // editor.js defines this element.
        let protocol = self.file.protocol().map(|source| {
            el("source-view")
                .class("code-editor")
                .id("code-source")
                .flag("hidden", !self.reads_protocol)
                .text(source)
        });
        let history = self.shows_history.then(|| {
            let name = self.file.key();
            let on_restore = ctx.link().callback(Msg::Restore);
            let on_close = ctx.link().callback(|()| Msg::History(false));
            let content = Callback::from(move |tools: &'static Tools| {
                (tools.history)(name.clone(), on_restore.clone(), on_close.clone())
            });
            html! { <Part<Tools> {content} /> }
        });
        let body = el("div")
            .class_if("code-body", self.is_maximised, "maximised")
            .child(self.toolbar(ctx))
            .child(field)
            .child(protocol.map(Html::from).unwrap_or_default())
            .child_some(self.debugger.is_open.then(|| editor::debugger_part("bar")))
            .child(self.status_bar(ctx))
            .child_some(history);
        // editor.js defines this element.
        let divider = (layout == Layout::Workspace).then(|| el("pane-divider").id("code-divider"));
        let player = &ctx.props().workspace.player;
        el("div")
            .class("code")
            .flag(
                "data-edited",
                player.read(|session| session.code() != self.text),
            )
            .child(body)
            .child_some(divider)
            .child_some(self.tabs(ctx))
            .children(
                (layout != Layout::Closed)
                    .then(|| self.panels(ctx))
                    .into_iter()
                    .flatten(),
            )
            .into()
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        // An editor in the column may be reopened. In any other layout, being destroyed means that
        // the learner has left the lesson.
        if ctx.props().layout != Layout::Column {
            self.code_state.forget_last();
        }
    }
}

impl Code {
    fn run(&mut self, ctx: &Context<Self>, with_tests: bool) {
        let workspace = &ctx.props().workspace;
        let lesson = &ctx.props().lesson;
        storage::report(self.draft.run(&Local, dom::now_ms()));
        self.keep_own_program(ctx);
        let (is_same, has_raised) = workspace.player.read(|session| {
            let is_same = session.code() == self.text && !session.needs_recording();
            (is_same, is_same && session.failed_at().is_some())
        });
        let is_exercise = self.exercise(ctx).is_some();
        // Skip an unchanged program, except in a programming lesson, whose step may be waiting for
        // it to be run.
        if is_same && !has_raised && !lesson.0.shows_program() && !is_exercise {
            self.last = kept::RunOutcome::with_message(
                "This program has already run. Edit it, then run it again.",
            );
            return;
        }
        if !self.file.is_protocol {
            self.code_state.note_attempt(&lesson.0.slug, &self.text);
            storage::report(own::exercises(ctx).note_attempt());
        }
        self.awaits_run = true;
        if with_tests {
            self.run_tests(ctx);
        }
        if has_raised {
            // An edit that was undone may have cleared the error, so it is reported again.
            self.code_state.repeat_staged_error();
        } else if is_same && !is_exercise {
            let notice = "This program has already run. Edit it, or press Solution.";
            self.code_state
                .report(kept::RunOutcome::with_message(notice));
        } else if is_same && self.last.fault.is_some() {
            self.code_state.report(kept::RunOutcome::default());
        }
        workspace.intend(Intent::Code(self.text.clone()));
    }

    /// Opens the lesson's other file in a new editor, so that undo cannot restore this file's text.
    fn switch(&mut self, file: File, running: &str) {
        let text = file.first_text(running);
        self.draft = draft(&file, &text);
        self.file = file;
        self.editor = None;
        self.check_timer = None;
        self.reads_protocol = false;
        self.shows_history = false;
        self.display(text);
    }

    fn keep_unrun(&mut self, ctx: &Context<Self>) {
        let player = &ctx.props().workspace.player;
        let note =
            player.read(|session| program::unrun::note(self.step, session.code(), &self.text));
        if note != self.unrun {
            unrun::keep(&self.file, note.as_deref());
            self.unrun = note;
        }
    }

    /// Shows another text.
    fn show(&mut self, text: String) {
        self.draft.replace(&text);
        self.display(text);
    }

    fn display(&mut self, text: String) {
        self.is_from_link = false;
        self.refused = None;
        self.is_resumed = false;
        self.text = text;
        if let Some(editor) = &self.editor {
            editor.set_text(&self.text);
        }
        self.last = kept::RunOutcome::default();
        self.mark_error();
    }

    /// Whether the error came from running the text, rather than from checking its syntax.
    fn has_failed(&self) -> bool {
        self.last.fault.is_some() && self.last_run_text == self.text
    }

    /// Shows the error of a run that has failed, or the stage after one that worked.
    fn show_outcome(&mut self) {
        let was_requested = std::mem::take(&mut self.awaits_run);
        if self.has_failed() {
            self.tab_before_error.get_or_insert(self.tab);
            self.tab = tabs::OUTPUT;
        } else if was_requested {
            let before = self.tab_before_error.take().unwrap_or(self.tab);
            // Unless the learner is watching the output, the verdict is what matters now.
            self.tab = if before == tabs::API {
                tabs::TASK
            } else {
                before
            };
            self.is_maximised = false;
            dom::show_soon(".workspace > .event");
        }
    }

    /// Marks what is wrong in the text.
    fn mark_error(&self) {
        if let Some(editor) = &self.editor {
            editor.set_fault(self.last.fault.as_ref());
        }
    }

    /// A plain text area, which is there until CodeMirror hides it.
    fn plain(&self, ctx: &Context<Self>) -> El {
        let notify = ctx.link().callback(|event| match event {
            editor::Event::Changed(text) => Msg::Text(text),
            _ => Msg::Run,
        });
        editor::plain(&self.text, &notify).on_pointer_move(ctx.link().callback(|_| Msg::LoadEditor))
    }

    /// Whether there is something to stop.
    fn runs(&self) -> bool {
        self.engine_status.runs || self.measures.runs()
    }
}

fn draft(file: &File, text: &str) -> Draft {
    // Not part of any run: the number only distinguishes this editor from those in other tabs.
    Draft::new(&file.key(), js_sys::Math::random().to_bits(), text)
}
