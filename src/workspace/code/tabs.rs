//! The workspace's tabs, and their panels. The lesson page draws the Task panel, and the style
//! sheet shows that while its tab is selected.

use faultline_course::{ProgramError, Session};
use yew::prelude::*;

use super::{Code, Layout, Msg, designs};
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

/// Each tab with its name and the id of its panel.
const ALL: [(Tab, &str, &str); 3] = [
    (TASK, "Task", "task"),
    (API, "API", "code-api"),
    (OUTPUT, "Output", "code-out"),
];

fn offered(layout: Layout) -> &'static [(Tab, &'static str, &'static str)] {
    match layout {
        Layout::Workspace => &ALL,
        Layout::Drawer => &ALL[1..],
        Layout::Beside { .. } => &[],
    }
}

impl Code {
    /// The chosen tab if the layout has it, and otherwise the output.
    fn shown_tab(&self, layout: Layout) -> Tab {
        let chosen = offered(layout).iter().find(|one| one.0 == self.tab);
        chosen.map_or(OUTPUT, |one| one.0)
    }

    pub(super) fn tabs(&self, ctx: &Context<Self>) -> Option<El> {
        let (link, layout) = (ctx.link(), ctx.props().layout);
        let (tabs, shown) = (offered(layout), self.shown_tab(layout));
        let index = tabs.iter().position(|one| one.0 == shown)?;
        let badge = match self.last.printed.len() {
            _ if self.has_failed() => Some(el("small").class("fault").text("error")),
            0 => None,
            lines => Some(el("small").text(lines.to_string())),
        };
        let tab = |&(id, name, panel): &(Tab, &'static str, &'static str)| {
            button_of("tab", name)
                .id(id)
                .set("role", "tab")
                .set("aria-controls", panel)
                .state("aria-selected", id == shown)
                .set("tabindex", if id == shown { "0" } else { "-1" })
                .on_click(link.callback(move |_| Msg::Tab(id)))
        };
        let mut buttons: Vec<El> = tabs.iter().map(tab).collect();
        let output = buttons.pop()?.child_some(badge);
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
            .children(buttons)
            .child(output);
        let to_code = button_of("btn jump", "Code ↓")
            .id("code-to-editor")
            .on_click(Callback::from(|_| dom::reveal(".code-body")));
        Some(el("div").class("code-tabs").child(list).child(to_code))
    }

    pub(super) fn panels(&self, ctx: &Context<Self>) -> [El; 2] {
        let (link, layout) = (ctx.link(), ctx.props().layout);
        let player = &ctx.props().workspace.player;
        let has_tabs = !offered(layout).is_empty();
        let panel = |(tab, _, id): (Tab, &str, &'static str)| {
            el("div")
                .class("code-panel")
                .id(id)
                .set_some("role", has_tabs.then_some("tabpanel"))
                .set_some("aria-labelledby", has_tabs.then_some(tab))
                .set_some("tabindex", has_tabs.then_some("0"))
                .flag("hidden", tab != self.shown_tab(layout))
        };
        // editor.js defines this element.
        let reference = (self.shown_tab(layout) == API)
            .then(|| el("api-reference").set("system", player.read(Session::system).name));

        let fault = self.last.fault.as_ref();
        let error = fault.filter(|_| has_tabs || self.has_failed());
        let goal = (layout == Layout::Workspace && fault.is_none())
            .then(|| ctx.props().goal.clone())
            .flatten();
        let is_silent = has_tabs && fault.is_none() && self.last.printed.is_empty();
        let hint = is_silent.then(|| {
            let words = "Errors, and anything that you print(), appear here after a run.";
            el("p").class("muted").text(words)
        });
        let designs = designs::show(
            &self.designs,
            self.luck.as_ref(),
            player,
            &link.callback(Msg::Design),
        );
        let luck = self.luck.as_ref().map(|luck| {
            el("p")
                .id("code-luck-said")
                .set("role", "status")
                .text(luck.said("The last row shows the range"))
        });
        let output = panel(ALL[2])
            .child_some(error.map(|fault| self.error(ctx, fault)))
            .child_some(goal.map(|words| el("p").class("goal").text(words)))
            .child_some(self.printed())
            .child_some(self.ranks.show(player, &link.callback(Msg::Ranks)))
            .child_some(luck)
            .child_some(designs)
            .child_some(hint);
        [panel(ALL[1]).child_some(reference), output]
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
        let frames = frames.map(|one| frame(one.line, &one.function));
        let heading = (fault.traceback.len() > 1)
            .then(|| el("small").text("Traceback (most recent call last)"));
        el("div")
            .class_if("code-error", self.has_failed(), "failed")
            .id("code-error")
            .child(el("p").text(fault.message.clone()))
            .child_some(heading)
            .child(
                el("ol")
                    .children(frames)
                    .child_some(fault.traceback.is_empty().then(|| frame(fault.line, ""))),
            )
    }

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
