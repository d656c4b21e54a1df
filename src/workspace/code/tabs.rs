//! The workspace's tabs, and their panels. The lesson page draws the Task panel, and the style
//! sheet shows that while its tab is selected.

use faultline_run::ProgramError;
use faultline_run::slip::with_stop;
use faultline_session::Session;
use yew::prelude::*;

use super::editor::debugger_part;
use super::{Code, Layout, Msg};
use crate::app::dom;
use crate::app::el::{El, button_of, el};

/// Lines of what the program printed that are shown.
const PRINTED_MAX: usize = 200;
/// The innermost frames of a traceback that are shown.
const FRAMES_MAX: usize = 20;

/// A tab, by the id of its button.
pub type Tab = &'static str;
pub const TASK: Tab = "tab-task";
pub const API: Tab = "tab-api";
pub const OUTPUT: Tab = "tab-output";
pub const TESTS: Tab = "tab-tests";
pub const CALLS: Tab = "tab-calls";
pub const STATE: Tab = "tab-state";
/// The tabs that open the debugger.
pub const DEBUGGER: [Tab; 2] = [CALLS, STATE];

/// Each tab with its name and the id of its panel.
const ALL: [(Tab, &str, &str); 6] = [
    (TASK, "Task", "task"),
    (API, "API", "code-api"),
    (OUTPUT, "Output", "code-out"),
    (TESTS, "Tests", "code-tests"),
    (CALLS, "Calls", "code-calls"),
    (STATE, "State", "code-state"),
];

impl Code {
    fn available_tabs(&self, ctx: &Context<Self>) -> Vec<(Tab, &'static str, &'static str)> {
        let layout = ctx.props().layout;
        let is_debugging = self.debugger.is_open;
        let is_offered = |tab: Tab| match (layout, tab) {
            (Layout::Closed, _) => false,
            (Layout::Beside { .. }, _) if !is_debugging => false,
            (_, TASK) => layout == Layout::Workspace,
            (_, TESTS) => layout != Layout::Column && self.exercise(ctx).is_some(),
            (_, CALLS) | (Layout::Column, STATE) => is_debugging,
            _ => true,
        };
        ALL.into_iter()
            .filter(|entry| is_offered(entry.0))
            .collect()
    }

    /// The chosen tab if the layout offers it, and otherwise Output. The Tests tab stays chosen
    /// even in a layout without tabs, where the test results replace the output.
    fn shown_tab(&self, ctx: &Context<Self>) -> Tab {
        let is_offered = self.available_tabs(ctx).iter().any(|tab| tab.0 == self.tab);
        if is_offered || self.tab == TESTS {
            self.tab
        } else {
            OUTPUT
        }
    }

    pub(super) fn tabs(&self, ctx: &Context<Self>) -> Option<El> {
        let link = ctx.link();
        let tabs = self.available_tabs(ctx);
        let shown = self.shown_tab(ctx);
        let index = tabs.iter().position(|tab| tab.0 == shown)?;
        let mut badge = match self.last.printed.len() {
            _ if self.has_failed() => Some(el("small").class("fault").text("error")),
            0 => None,
            PRINTED_MAX.. => Some(el("small").text(format!("{PRINTED_MAX}+"))),
            lines => Some(el("small").text(lines.to_string())),
        };
        let tab = |&(id, name, panel): &(Tab, &'static str, &'static str)| {
            // For a protocol, the Task tab shows the lesson's text or, in the playground, the
            // invariants.
            let lesson = &ctx.props().lesson;
            let name = if id != TASK || !self.file.is_protocol {
                name
            } else if lesson.is_in_course() || lesson.0.story.is_some() {
                "Lesson"
            } else {
                "Invariants"
            };
            button_of("tab", name)
                .id(id)
                .set("role", "tab")
                .set("aria-controls", panel)
                .state("aria-selected", id == shown)
                .set("tabindex", if id == shown { "0" } else { "-1" })
                .on_click(link.callback(move |_| Msg::Tab(id)))
                .child_some(badge.take_if(|_| id == OUTPUT))
        };
        let buttons: Vec<_> = tabs.iter().map(tab).collect();
        let keys = link.batch_callback(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" => index + 1,
                "ArrowLeft" => index + tabs.len() - 1,
                "Home" => 0,
                "End" => tabs.len() - 1,
                _ => return None,
            };
            event.prevent_default();
            let (id, ..) = tabs[next % tabs.len()];
            dom::focus(id);
            Some(Msg::Tab(id))
        });
        let list = el("div")
            .set("role", "tablist")
            .set("aria-label", "Workspace")
            .on_key_down(keys)
            .children(buttons);
        let to_code = button_of("btn jump", "Code ↓")
            .id("code-to-editor")
            .on_click(Callback::from(|_| dom::reveal(".code-body")));
        // editor.js defines this element.
        let count = el("test-count");
        Some(
            el("div")
                .class("code-tabs")
                .children([list, count, to_code]),
        )
    }

    pub(super) fn panels(&self, ctx: &Context<Self>) -> [El; 5] {
        let link = ctx.link();
        let workspace = &ctx.props().workspace;
        let player = &workspace.player;
        let shown = self.shown_tab(ctx);
        let info = player.read(Session::system);
        let has_tabs = !self.available_tabs(ctx).is_empty();
        let panel = |(tab, _, id): (Tab, &str, &'static str)| {
            el("div")
                .class("code-panel")
                .id(id)
                .set_some("role", has_tabs.then_some("tabpanel"))
                .set_some("aria-labelledby", has_tabs.then_some(tab))
                .set_some("tabindex", has_tabs.then_some("0"))
                .flag("hidden", tab != shown)
        };
        // editor.js defines these elements.
        let reference = (shown == API).then(|| el("api-reference").set("system", self.file.api()));
        let tests = panel(ALL[3])
            .child_some((shown == TESTS).then(|| el("test-results").flag("compact", !has_tabs)));

        let fault = self.last.fault.as_ref();
        let error = fault.filter(|_| has_tabs || self.has_failed());
        let is_silent = has_tabs && fault.is_none() && self.last.printed.is_empty();
        let hint = is_silent.then(|| {
            let text = "Errors, and anything that you print(), appear here after a run.";
            el("p").class("muted").text(text)
        });
        let [luck, designs] = self.measures.figures(info, link);
        let has_locals =
            self.has_failed() && fault.is_some_and(|fault| !fault.traceback.is_empty());
        // The debugger can add the node and time to each line of output, but has to trace the run
        // for that. In a layout without tabs, skip it until the learner has run a program of their
        // own.
        let has_attempted = self.code_state.has_attempted(&ctx.props().lesson.0.slug);
        let is_traced = shown == OUTPUT && (has_tabs || has_attempted);
        let traced = (is_traced && (has_locals || !self.last.printed.is_empty()))
            .then(|| debugger_part("output"));
        let output = panel(ALL[2])
            .child_some(error.map(|fault| self.error(ctx, fault)))
            .child_some(traced)
            .child_some(self.printed())
            .child_some(self.measures.ranks(workspace, link))
            .child_some(luck)
            .child_some(designs)
            .child_some(hint);
        [
            panel(ALL[1]).child_some(reference),
            output,
            tests,
            panel(ALL[4]).child_some((shown == CALLS).then(|| debugger_part("calls"))),
            panel(ALL[5]).child_some((shown == STATE).then(|| debugger_part("state"))),
        ]
    }

    /// An error with its traceback, in which each frame leads to its line.
    fn error(&self, ctx: &Context<Self>, fault: &ProgramError) -> El {
        let frame = |line: u32, function: &str| {
            let place = match function {
                "" | "<module>" => format!("Line {line}"),
                _ => format!("Line {line}, in {function}"),
            };
            let source = self.text.lines().nth(line.saturating_sub(1) as usize);
            let column = if line == fault.line { fault.column } else { 1 };
            el("li").child(
                button_of("", place)
                    .on_click(ctx.link().callback(move |_| Msg::GoTo(line, column)))
                    .child(el("code").text(source.unwrap_or_default().trim().to_owned())),
            )
        };
        let skipped = fault.traceback.len().saturating_sub(FRAMES_MAX);
        let frames = fault.traceback[skipped..].iter();
        let frames = frames.map(|call| frame(call.line, &call.function));
        let player = &ctx.props().workspace.player;
        let is_staged =
            player.read(|session| session.failed_at().is_some() && session.code() == self.text);
        let heading = (fault.traceback.len() > 1)
            .then(|| el("small").text("Traceback (most recent call last)"));
        el("div")
            .class_if("code-error", self.has_failed(), "failed")
            .id("code-error")
            .flag("data-staged", is_staged)
            .child(el("p").text(with_stop(&fault.message)))
            .child_some(heading)
            .child(
                el("ol")
                    .children(frames)
                    .child_some(fault.traceback.is_empty().then(|| frame(fault.line, ""))),
            )
    }

    /// The first lines of the program's output, shown until the debugger has all of them with their
    /// nodes and times.
    fn printed(&self) -> Option<El> {
        let lines = &self.last.printed;
        let shown = &lines[..lines.len().min(PRINTED_MAX)];
        (!lines.is_empty()).then(|| {
            el("pre")
                .class("code-printed")
                .set("tabindex", "0")
                .set("aria-label", "Program output")
                .text(shown.join("\n"))
        })
    }
}
