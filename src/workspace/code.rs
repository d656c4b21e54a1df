//! Learner code in the page: the editor, and having runs recorded by the engine.
//!
//! The page's own program carries no engine. A run with a program is recorded by a Web Worker
//! ([`engine`]), and the session plays what comes back (`faultline_course::Session::play`).

mod designs;
mod editor;
mod engine;
mod history;
mod kept;
mod ranks;
mod recording;
pub mod seeds;
pub mod wire;

use faultline_course::designs::Designs;
use faultline_course::{ProgramError, Session};
use faultline_storage::draft::Draft;
use faultline_view::Selection;
use gloo_timers::callback::Timeout;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use super::intent::{Intent, Workspace};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::storage::{self, Local};
use crate::content::{self, LessonRef};
use editor::Editor;
use engine::Doing;
use ranks::Ranks;
pub use recording::record;
use recording::worded;
use seeds::Tally;

/// How long a text rests before it is checked for errors.
const REST_MS: u32 = 400;
/// CodeMirror keeps the browser busy while it begins. Beside the stage it does so when the page has
/// been drawn and is at rest; until then there is a plain field.
const EDITOR_AFTER_MS: u32 = 2_500;
/// Lines of what the program printed that are shown.
const PRINTED_MAX: usize = 200;

/// Where the engine and the editor stand in the site.
fn address(file: &str) -> String {
    content::address(&format!("code/{file}"))
}

fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// The editor with its buttons, for beneath the stage or beside it.
pub fn content(workspace: &Workspace, lesson: LessonRef) -> Html {
    html! { <Code workspace={workspace.clone()} {lesson} /> }
}

/// Runs what stands in the editor, as its own button does.
pub fn run() {
    kept::run();
}

/// The run, and the lesson with its programs.
#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
    lesson: LessonRef,
}

/// The editor with its buttons.
struct Code {
    text: String,
    /// Saves the text as it changes.
    draft: Draft,
    shows_history: bool,
    host: NodeRef,
    editor: Option<Editor>,
    /// The line that is lit in it.
    lit: Option<u32>,
    /// Whether CodeMirror is there.
    loaded: bool,
    _load: Timeout,
    doing: Doing,
    last: kept::Last,
    /// The text that stood there when a run ended: reading it without running it says less of it.
    ran: String,
    rest: Option<Timeout>,
    /// The program beside what is built in.
    ranks: Ranks,
    /// The reader's last designs.
    designs: Designs,
    /// What the program comes to in many runs, once that was asked for.
    luck: Option<Tally>,
}

enum Msg {
    /// CodeMirror is there, or is not to be had.
    Editor(bool),
    /// The reader wrote.
    Text(String),
    /// What was written has rested.
    Rested,
    /// What is wrong with it.
    Checked(Option<ProgramError>),
    Run,
    Stop,
    /// Another text: by its place in the menu.
    Load(usize),
    /// A program that the reader wrote before.
    Design(String),
    /// A version from the history.
    Restore(String),
    /// The version history opens or closes.
    History(bool),
    Reset,
    Solution,
    /// To where the fault is.
    GoTo,
    Ranks(ranks::Msg),
    /// To be run many times.
    Luck,
    /// What came of that.
    Lucky(seeds::Came),
    Doing(Doing),
    Came,
}

impl Component for Code {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let doing = engine::watch(link.callback(Msg::Doing));
        kept::watch(link.callback(|()| Msg::Came));
        kept::on_run(link.callback(|()| Msg::Run));
        let Props { workspace, lesson } = ctx.props();
        let running = workspace.player.read(|session| session.code().to_owned());
        let after_ms = match lesson.0.is_written() {
            true => EDITOR_AFTER_MS,
            false => 0,
        };
        let loaded = link.callback(Msg::Editor);
        let text = kept::first_text(*lesson, &running, &template(workspace));
        Self {
            // Not part of any run: the number only tells this editor from those in other tabs.
            draft: Draft::new(&lesson.0.slug, js_sys::Math::random().to_bits(), &text),
            shows_history: false,
            text,
            host: NodeRef::default(),
            editor: None,
            lit: None,
            loaded: false,
            _load: Timeout::new(after_ms, || editor::load(loaded)),
            doing,
            last: kept::last(),
            ran: String::new(),
            rest: None,
            ranks: Ranks::default(),
            designs: designs::kept(&workspace.player),
            luck: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        // A button of a step, an undo or a link brought another program: that is what is seen.
        let running = ctx
            .props()
            .workspace
            .player
            .read(|session| session.code().to_owned());
        if kept::brought(&running) && running != self.text && !running.is_empty() {
            self.show(running);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let host = self.host.cast::<Element>();
        if let (true, Some(host)) = (self.loaded, host)
            && !self
                .editor
                .as_ref()
                .is_some_and(|editor| editor.is_in(&host))
        {
            let link = ctx.link();
            let (changed, run) = (link.callback(Msg::Text), link.callback(|()| Msg::Run));
            self.editor = Editor::new(&host, &self.text, changed, run);
            // Who has opened the editor wants to write; beside the stage it is there anyway.
            if let Some(editor) = self
                .editor
                .as_ref()
                .filter(|_| !ctx.props().lesson.0.is_written())
            {
                editor.focus();
            }
            self.mark();
            self.lit = None;
            if self.editor.is_none() {
                link.send_message(Msg::Editor(false));
            }
        }
        let lit = self.made(&ctx.props().workspace);
        if self.lit != lit
            && let Some(editor) = &self.editor
        {
            editor.set_lit(lit);
            self.lit = lit;
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props {
            workspace, lesson, ..
        } = ctx.props();
        let is_replaced = matches!(
            msg,
            Msg::Load(_) | Msg::Design(_) | Msg::Restore(_) | Msg::Reset | Msg::Solution
        );
        if is_replaced || matches!(msg, Msg::Run) {
            self.rest = None;
        }
        if is_replaced && let Some(editor) = &self.editor {
            editor.focus();
        }
        match msg {
            Msg::Editor(loaded) => self.loaded = loaded,
            Msg::Text(text) => {
                if text == self.text {
                    return false;
                }
                storage::report(self.draft.edit(&Local, now_ms(), &text));
                self.text = text;
                let link = ctx.link().clone();
                self.rest = Some(Timeout::new(REST_MS, move || {
                    link.send_message(Msg::Rested)
                }));
            }
            Msg::Rested => {
                self.rest = None;
                let system = workspace.player.read(Session::system).name;
                let tell = ctx.link().callback(Msg::Checked);
                engine::check(system, self.text.clone(), tell);
                return false;
            }
            Msg::Checked(fault) => {
                if self.ran != self.text && self.last.fault != fault {
                    self.last = match fault {
                        None => kept::Last::default(),
                        Some(fault) => kept::Last {
                            said: format!("Line {}", worded(&fault)),
                            fault: Some(fault),
                            printed: Vec::new(),
                        },
                    };
                    self.mark();
                }
            }
            Msg::Run => {
                storage::report(self.draft.run(&Local, now_ms()));
                let is_same = workspace
                    .player
                    .read(|session| session.code() == self.text && !session.needs_recording());
                // In a lesson on programs it may be what the step waits for.
                if is_same && !lesson.0.is_written() {
                    self.last = kept::Last::said(
                        "This program has already run. Edit it, then run it again.",
                    );
                } else {
                    kept::attempt(&self.text);
                    if is_same {
                        let words = "This program has already run. Edit it, or press Solution.";
                        kept::came(kept::Last::said(words));
                    }
                    workspace.intend(Intent::Code(self.text.clone()));
                }
            }
            Msg::Stop => {
                self.ranks.stop();
                self.luck.iter_mut().for_each(Tally::stop);
                engine::stop();
            }
            Msg::Load(place) => {
                let choices = kept::choices(*lesson, &self.text);
                if let Some((_, code)) = choices.into_iter().nth(place) {
                    self.show(code);
                }
            }
            Msg::Design(code) => self.show(code),
            Msg::Restore(code) => {
                storage::report(self.draft.restore(&Local, &code));
                self.show(code);
                self.last = kept::Last::said("Version restored. Press Run to try it.");
            }
            Msg::History(shows) => self.shows_history = shows,
            Msg::Reset => {
                let text = kept::starter(*lesson, &template(workspace));
                self.show(text);
            }
            Msg::Solution => {
                if let Some(code) = &lesson.0.code {
                    self.show(code.solution.clone());
                }
            }
            Msg::GoTo => {
                if let (Some(fault), Some(editor)) = (&self.last.fault, &self.editor) {
                    editor.go_to(fault.line, fault.column);
                }
                return false;
            }
            Msg::Ranks(msg) => self
                .ranks
                .update(msg, workspace, &ctx.link().callback(Msg::Ranks)),
            Msg::Luck => {
                let runs = |session: &Session| session.recording_of_seeds(session.end());
                let tell = ctx.link().callback(Msg::Lucky);
                let recording = workspace.player.read(runs);
                self.luck = recording.map(|recording| Tally::new(recording, tell));
            }
            Msg::Lucky(came) => {
                if let Some(luck) = &mut self.luck {
                    luck.take(came);
                    if !luck.runs() {
                        dom::reveal_soon("#code-designs");
                    }
                }
            }
            Msg::Doing(doing) => self.doing = doing,
            Msg::Came => {
                // What was measured is of another program.
                self.ranks = Ranks::default();
                self.luck = None;
                self.designs = designs::kept(&workspace.player);
                self.last = kept::last();
                self.ran.clone_from(&self.text);
                self.mark();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let field = el("div")
            .class("code-editor")
            .id("code-editor")
            .node(&self.host)
            .child(self.plain(ctx));
        let tell = ctx.link().callback(Msg::Ranks);
        let ranks = self.ranks.show(&ctx.props().workspace.player, &tell);
        let said = el("div")
            .class("row")
            .child(self.said(ctx))
            .child_some(self.luck(ctx));
        let out = el("div")
            .class("code-out")
            .child(said)
            .child_some(self.printed())
            .child_some(ranks)
            .child_some(designs::show(
                &self.designs,
                self.luck.as_ref(),
                &ctx.props().workspace.player,
                &ctx.link().callback(Msg::Design),
            ));
        let own = kept::written(ctx.props().lesson);
        let hint = match own.is_empty() || own == self.text {
            true => el("span").text("You can edit this"),
            false => button_of("why", "Restore my code")
                .id("code-own")
                .on_click(ctx.link().callback(move |_| Msg::Design(own.clone()))),
        };
        let head = el("div")
            .class("code-head")
            .child(el("h2").text("Your program"))
            .child(hint);
        el("div")
            .class("code")
            .child(el("div").class("code-body").child(head).child(field))
            .child(
                el("div")
                    .class("code-side")
                    .child(self.tools(ctx))
                    .child(out),
            )
            .child_some(self.shows_history.then(|| {
                let link = ctx.link();
                let on_close = link.callback(|()| Msg::History(false));
                history::dialog(ctx.props().lesson, link.callback(Msg::Restore), on_close)
            }))
            .into()
    }
}

impl Code {
    /// Shows another text.
    fn show(&mut self, text: String) {
        self.draft.replace(&text);
        self.text = text;
        if let Some(editor) = &self.editor {
            editor.set_text(&self.text);
        }
        self.last = kept::Last::default();
        self.mark();
    }

    /// The line that made what is selected on the stage, if it stands here.
    fn made(&self, workspace: &Workspace) -> Option<u32> {
        let Selection::Node(name) = &workspace.selected.what else {
            return None;
        };
        workspace.player.read(|session| {
            let runs = session.played_code() == self.text;
            runs.then(|| session.lab(workspace.selected.pane).line_of(name))?
        })
    }

    /// Marks what is wrong in the text.
    fn mark(&self) {
        if let Some(editor) = &self.editor {
            editor.set_fault(self.last.fault.as_ref());
        }
    }

    fn tools(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let lesson = ctx.props().lesson;
        let plain = |id: &'static str, name: &'static str| {
            el("button")
                .class("btn")
                .id(id)
                .set("type", "button")
                .text(name)
        };
        let run = el("button")
            .class("btn")
            .id("code-run")
            .set("type", "button")
            .set(
                "title",
                "Run your program (Ctrl+Enter, or ⌘+Enter on a Mac)",
            )
            .on_click(link.callback(|_| Msg::Run))
            .text("Run");
        let stop = self
            .runs()
            .then(|| plain("code-stop", "Stop").on_click(link.callback(|_| Msg::Stop)));
        let reset = plain("code-reset", "Reset")
            .set(
                "title",
                "Go back to the starter code. Your version is kept in History",
            )
            .on_click(link.callback(|_| Msg::Reset));
        let history = plain("code-history", "History")
            .set("title", "Earlier versions of your program")
            .on_click(link.callback(|_| Msg::History(true)));
        let has_solution = lesson
            .0
            .code
            .as_ref()
            .is_some_and(|code| !code.solution.is_empty());
        let waits = !kept::attempted();
        let solution = has_solution.then(|| {
            plain("code-solution", "Solution")
                .flag("disabled", waits)
                .set(
                    "title",
                    match waits {
                        true => "Run your own attempt first",
                        false => "Show a working solution. Your version is kept in History",
                    },
                )
                .on_click(link.callback(|_| Msg::Solution))
        });
        let choices = kept::choices(lesson, &self.text);
        let load = (!choices.is_empty()).then(|| {
            let option = |(place, (label, _)): (usize, (String, String))| {
                el("option").set("value", place.to_string()).text(label)
            };
            let first = el("option")
                .set("value", "")
                .flag("selected", true)
                .text("Load\u{2026}");
            let chosen = link.batch_callback(|event: Event| {
                let select = event.target_dyn_into::<web_sys::HtmlSelectElement>()?;
                let place = select.value().parse().ok();
                select.set_value("");
                place.map(Msg::Load)
            });
            el("select")
                .class("code-load")
                .id("code-load")
                .set("aria-label", "Load a program")
                .on_change(chosen)
                .child(first)
                .children(choices.into_iter().enumerate().map(option))
        });
        el("div")
            .class("tools code-tools")
            .child(run)
            .child_some(stop)
            .child_some(load)
            .child(reset)
            .child_some(solution)
            .child(history)
    }

    /// A plain text area, which is there until CodeMirror hides it.
    fn plain(&self, ctx: &Context<Self>) -> El {
        let changed = ctx.link().batch_callback(|event: InputEvent| {
            let area = event.target_dyn_into::<HtmlTextAreaElement>()?;
            Some(Msg::Text(area.value()))
        });
        let keys = ctx.link().batch_callback(|event: KeyboardEvent| {
            event.stop_propagation();
            let runs = event.key() == "Enter" && (event.ctrl_key() || event.meta_key());
            runs.then_some(Msg::Run)
        });
        el("textarea")
            .id("code-text")
            .set("aria-label", "Your program, in Python syntax")
            .set("spellcheck", "false")
            .set("autocapitalize", "off")
            .value(self.text.clone())
            .on_input(changed)
            .on_key_down(keys)
    }

    /// How the last run went.
    fn said(&self, ctx: &Context<Self>) -> El {
        let line = el("div")
            .class("code-said")
            .id("code-said")
            .set("role", "status");
        if self.doing.runs {
            let done = (self.doing.done * 100.0) as u32;
            return line
                .child(
                    el("progress")
                        .set("max", "100")
                        .set("value", done.to_string())
                        .set("aria-label", "Running your program"),
                )
                .child(el("span").text("Running your program\u{2026}"));
        }
        match &self.last.fault {
            Some(_) => line.child(
                el("button")
                    .class("code-fault")
                    .id("code-fault")
                    .set("type", "button")
                    .set("title", "Go to the error")
                    .on_click(ctx.link().callback(|_| Msg::GoTo))
                    .text(self.last.said.clone()),
            ),
            None => line.text(self.last.said.clone()),
        }
    }

    /// Whether there is something to stop.
    fn runs(&self) -> bool {
        self.doing.runs || self.ranks.runs() || self.luck.as_ref().is_some_and(Tally::runs)
    }

    /// Where programs are compared: the button that has this one run many times, then how far that
    /// is.
    fn luck(&self, ctx: &Context<Self>) -> Option<El> {
        let compares = ctx.props().workspace.player.read(Session::system).compares;
        let ask = || {
            button_of("btn", "Try more seeds")
                .id("code-luck-run")
                .set("title", "Repeat the run with different random seeds")
                .on_click(ctx.link().callback(|_| Msg::Luck))
        };
        let said = |luck: &Tally| {
            let words = luck.said("The last row shows the range");
            el("p")
                .id("code-luck-said")
                .set("role", "status")
                .text(words)
        };
        (!compares.is_empty()).then(|| self.luck.as_ref().map_or_else(ask, said))
    }

    fn printed(&self) -> Option<El> {
        let lines = &self.last.printed;
        let shown = lines.iter().take(PRINTED_MAX).cloned().collect::<Vec<_>>();
        (!lines.is_empty()).then(|| {
            el("pre")
                .class("code-printed")
                .set("tabindex", "0")
                .set("aria-label", "Program output")
                .text(shown.join("\n"))
        })
    }
}

/// A program to begin with, where a lesson has none: the first function that the system asks for.
fn template(workspace: &Workspace) -> String {
    let info = workspace.player.read(Session::system);
    let functions = info.code.as_ref().map_or(&[][..], |code| code.functions);
    functions.first().map_or_else(String::new, |function| {
        format!(
            "# {}\ndef {}:\n    return None\n",
            function.help, function.usage
        )
    })
}
