//! The bars above and beneath the editor: the file's name and buttons, and the status.

use faultline_page::program::origin;
use faultline_session::Session;
use faultline_systems::protocol;
use yew::prelude::*;

use super::wire::{AWAITS_BUILD, Loading};
use super::{Code, Layout, Msg, designs, measures};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::icon;

const HISTORY: &str = "M4 12a8 8 0 1 0 2.5-5.8L4 8.5M4 4v4.5h4.5M12 8v4.5l3 1.5";
const OPEN: &str = "M3 19V5h6l2 2.5h8V11M3 19l3-8h16l-3 8z";
const DOWNLOAD: &str = "M12 4v11M7.5 11l4.5 4.5 4.5-4.5M5 20h14";
const CLOSE: &str = "M6 6l12 12M18 6L6 18";
const GROW: &str = "M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6";
const SHRINK: &str = "M20 10h-6V4M14 10l6-6M4 14h6v6M10 14l-6 6";

impl Code {
    pub(super) fn toolbar(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let lesson = &ctx.props().lesson;
        let button =
            |id: &'static str, label: &'static str, title: &'static str, msg: fn() -> Msg| {
                button_of("btn", label)
                    .id(id)
                    .set("title", title)
                    .on_click(link.callback(move |_| msg()))
            };
        let tool = |id, path, name, msg| {
            button(id, "", name, msg)
                .class("btn quiet icon")
                .set("aria-label", name)
                .child(icon::outline(path))
        };
        let title = if self.file.is_protocol {
            "Go back to the original protocol. Your version is kept in the history"
        } else {
            "Go back to the starter code. Your version is kept in the history"
        };
        let reset = button("code-reset", "Reset", title, || Msg::Reset);
        let code = lesson.0.code.as_ref().filter(|_| !self.file.is_protocol);
        let solution = code.filter(|code| !code.solution.is_empty()).map(|_| {
            let has_attempted = self.code_state.has_attempted(&lesson.0.slug);
            let title = if has_attempted {
                "Show a working solution. Your version is kept in the history, and your progress \
                 will say that you viewed it"
            } else {
                "Run your own attempt first"
            };
            button("code-solution", "Solution", title, || Msg::Solution)
                .flag("disabled", !has_attempted)
        });
        let files = [
            tool("code-open", OPEN, "Open a .py file", || Msg::Open),
            tool("code-download", DOWNLOAD, "Download", || Msg::Download),
        ];
        let history = tool("code-history", HISTORY, "Version history", || {
            Msg::History(true)
        });
        let (path, name) = match (self.is_maximised, ctx.props().layout) {
            (true, _) => (SHRINK, "Restore the editor's size"),
            (false, Layout::Beside { expands: true }) => (GROW, "Open the coding workspace"),
            (false, _) => (GROW, "Maximise the editor"),
        };
        let title = "Run your program (Ctrl+Enter, or ⌘+Enter on a Mac)";
        let label = self.exercise(ctx).map_or("Run", |_| "Run tests");
        let run = button("code-run", label, title, || Msg::Run)
            .child(el("small").set("aria-hidden", "true").text("Ctrl+Enter"));
        let run_case = ctx.props().case.as_ref().map(|_| {
            let title = "Run your program in the case on the stage, without the other tests";
            button("code-run-case", "Run this case", title, || Msg::RunCase)
        });
        let to_task = button_of("btn jump", "Task ↑")
            .id("code-to-task")
            .on_click(Callback::from(|_| dom::reveal(".lesson > .event")));
        let closes = lesson.0.has_protocol && !lesson.0.is_coding_step(self.step);
        let close = closes.then(|| tool("code-close", CLOSE, "Close the editor", || Msg::Close));
        el("div")
            .class("code-head")
            .child(self.names(ctx))
            .children(files.map(|tool| tool.flag("disabled", !self.loaded)))
            .child(history)
            .child(tool("code-maximise", path, name, || Msg::Maximise))
            .child(close.map(Html::from).unwrap_or_default())
            .child(to_task)
            .child_some(self.examples(ctx))
            .child(reset)
            .child_some(solution)
            .child_some(run_case)
            .child(run)
    }

    /// The file's name, and in a protocol's exercise a way to read `protocol.py`.
    fn names(&self, ctx: &Context<Self>) -> El {
        if self.file.protocol().is_none() {
            return el("h2").text(self.file.name());
        }
        let name = |id: &'static str, name: String, reads: bool| {
            button_of("tab", name)
                .id(id)
                .state("aria-pressed", reads == self.reads_protocol)
                .on_click(ctx.link().callback(move |_| Msg::ReadProtocol(reads)))
        };
        el("div")
            .class("code-files")
            .set("role", "group")
            .set("aria-label", "Files")
            .child(name("file-own", self.file.name(), false))
            .child(name("file-protocol", protocol::FILE.to_owned(), true))
    }

    fn examples(&self, ctx: &Context<Self>) -> Option<El> {
        let choices = self.file.choices(&self.text);
        let option = |(index, (label, _)): (usize, (String, String))| {
            el("option").set("value", index.to_string()).text(label)
        };
        let first = el("option")
            .set("value", "")
            .flag("selected", true)
            .text("Load\u{2026}");
        let chosen = ctx.link().batch_callback(|event: Event| {
            let select = event.target_dyn_into::<web_sys::HtmlSelectElement>()?;
            let index = select.value().parse().ok();
            select.set_value("");
            index.map(Msg::Load)
        });
        (!choices.is_empty()).then(|| {
            el("select")
                .class("code-load")
                .id("code-load")
                .set("aria-label", "Load a program")
                .on_change(chosen)
                .child(first)
                .children(choices.into_iter().enumerate().map(option))
        })
    }

    pub(super) fn status_bar(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let stop = self.runs().then(|| {
            button_of("why", "Stop")
                .id("code-stop")
                .on_click(link.callback(|_| Msg::Stop))
        });
        let latest = self.file.latest_text();
        let restore = (!latest.is_empty() && latest != self.text).then(|| {
            button_of("why", "Restore my code")
                .id("code-own")
                .on_click(link.callback(move |_| Msg::Design(latest.clone())))
        });
        let player = &ctx.props().workspace.player;
        let staged = self.is_resumed.then(|| {
            let running = player.read(|session| session.code().to_owned());
            button_of("why", "Show the code that ran")
                .id("code-staged")
                .on_click(link.callback(move |_| Msg::Design(running.clone())))
        });
        let info = player.read(Session::system);
        // Do not offer "Try more seeds" in an exercise with tests. It repeats only the scenario on
        // the stage, and passing that with every seed would seem to overrule a failing test.
        let is_tested = self.exercise(ctx).is_some() && designs::is_judged(info);
        let is_offered =
            !self.measures.has_seed_results() && self.last.fault.is_none() && !self.runs();
        let seeds = (is_offered && !is_tested && !info.compares.is_empty()).then(|| {
            button_of("why", "Try more seeds")
                .id("code-luck-run")
                .set("title", "Repeat the run with different random seeds")
                .on_click(link.callback(|_| Msg::Measure(measures::Msg::MoreSeeds)))
        });
        let has_run = player.read(|session| !session.code().is_empty());
        let debug = (has_run && !self.debugger.is_open).then(|| {
            button_of("why", "Debug")
                .id("code-debug")
                .set(
                    "title",
                    "Step through the calls of your program in this run",
                )
                .on_click(link.callback(|_| Msg::Debug(None)))
        });
        // The style sheet shows it where the toolbar has no room for the icon.
        let download = button_of("why", "Download")
            .id("code-save")
            .flag("disabled", !self.loaded)
            .on_click(link.callback(|_| Msg::Download));
        el("div")
            .class("code-status")
            .child(self.status(ctx))
            .child_some(stop)
            .child_some(staged)
            .child_some(restore)
            .child_some(seeds)
            .child_some(debug)
            .child(download)
    }

    /// The status line: the engine's activity, or the outcome of the last run.
    fn status(&self, ctx: &Context<Self>) -> El {
        let line = el("div")
            .class("code-said")
            .id("code-said")
            .set("role", "status");
        let progress = |label: &'static str, done: f64| {
            el("progress")
                .set("max", "100")
                .set("value", ((done * 100.0) as u32).to_string())
                .set("aria-label", label)
        };
        let is_edited = self
            .highlight
            .as_ref()
            .is_some_and(|highlight| highlight.line.is_none());
        match (&self.refused, &self.last.fault, self.engine_status.loading) {
            (Some(why), ..) => line.child(el("span").class("fault").text(why.clone())),
            _ if self.reads_protocol => {
                line.text("Your program imports this file. It is read-only during the exercise.")
            }
            (_, None, Some(Loading::AwaitsBuild)) => line.text(AWAITS_BUILD),
            (_, None, Some(Loading::Downloading(done))) => {
                // A screen reader would announce every change of the number.
                let percent = format!("{}%", (done * 100.0) as u32);
                line.child(el("span").text("Loading Python\u{2026} "))
                    .child(el("span").set("aria-hidden", "true").text(percent))
                    .child(progress("Loading Python", done))
            }
            _ if self.engine_status.runs => line
                .child(el("span").text("Running your program\u{2026}"))
                .child(progress("Running your program", self.engine_status.done)),
            (_, Some(fault), _) => {
                let at = fault.line;
                let column = fault.column;
                line.child(
                    button_of("code-fault", self.last.message.clone())
                        .id("code-fault")
                        .set("title", "Go to the error")
                        .on_click(ctx.link().callback(move |_| Msg::GoTo(at, column))),
                )
            }
            _ if self.is_resumed && self.has_passed(ctx) => {
                line.text("Your program passed the tests. Run it to see it on the stage.")
            }
            _ if self.is_resumed => line.text("Your latest edits are not on the stage yet."),
            _ if is_edited => line.text("You have edited that line since the run. Run again."),
            _ => {
                let tip = ctx.props().workspace.player.read(origin::tip);
                let tip = tip
                    .filter(|_| ctx.props().layout == Layout::Workspace && !self.debugger.is_open);
                let message = match (self.last.message.as_str(), tip) {
                    ("", None) => "Python. Your edits are saved as you type.",
                    ("", _) => "Edits are saved as you type.",
                    (message, _) => message,
                };
                let origin = if self.is_from_link {
                    "This program was shared in a link. "
                } else {
                    ""
                };
                line.text(format!("{origin}{message} {}", tip.unwrap_or_default()))
            }
        }
    }
}
