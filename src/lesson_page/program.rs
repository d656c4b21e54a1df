//! The editor beside the stage, and the notice on the stage while its run is being recorded.

use std::rc::Rc;

use yew::prelude::*;

use super::tools::CodeTools;
use super::view::PageView;
use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::workspace::code::{self, Layout};

impl PageView<'_> {
    pub(super) fn program(&self) -> El {
        let state = self.state;
        let workspace = self.workspace.clone();
        let lesson = self.lesson();
        let expands = state.has_room_for_tabs();
        let layout = if !state.reveals_editor() {
            Layout::Closed
        } else if expands && state.is_coding() {
            Layout::Workspace
        } else {
            Layout::Beside { expands }
        };
        let case = state.test_case();
        let code_state = Rc::clone(&self.site.code_state);
        let content = Callback::from(move |tools: &'static CodeTools| {
            (tools.code)(code::Props {
                workspace: workspace.clone(),
                lesson: lesson.clone(),
                layout,
                case: case.clone(),
                code_state: Rc::clone(&code_state),
            })
        });
        let class = if state.is_coding() {
            "program wide"
        } else if layout == Layout::Closed {
            "closed"
        } else if state.is_about_program_text() {
            "program"
        } else {
            // The class `aside` hides the program on a phone.
            "program aside"
        };
        el("section")
            .class(class)
            .id("program")
            .flag("hidden", layout == Layout::Closed)
            .set("aria-label", "Your program")
            .child(html! { <Part<CodeTools> {content} /> })
    }

    pub(super) fn case_note(&self) -> Option<Html> {
        let case = self.state.test_case()?;
        let tools = self.component.code_tools?;
        Some((tools.case)(&case, &self.workspace))
    }

    /// The notice over the stage while its picture is out of date, or not yet available.
    pub(super) fn waiting(&self) -> Option<Html> {
        let state = self.state;
        let tools = self.component.code_tools;
        if !state.session().needs_recording() {
            return None;
        }
        // In a lesson about the learner's program, the editor shows the recording's progress
        // itself. The stage then shows only the long wait for a development server to build the
        // engine.
        if !state.lesson().has_protocol && !state.content().is_playground() {
            return tools.map(|tools| (tools.awaiting_build)());
        }
        let status = match tools {
            Some(tools) => (tools.waiting)(),
            None => Html::from(el("span").text("Loading\u{2026}")),
        };
        let notice = el("p").class("waiting").id("waiting").set("role", "status");
        Some(notice.child(status).into())
    }
}
