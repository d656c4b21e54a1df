//! The playground's toolbar, settings and questions, the wording of experiments, and the parsers of
//! typed values. A lesson loads this code only when its reader changes the run.

use std::sync::OnceLock;

use faultline_experiments::{FindQuestion, Question, Summarise, find_question, summarise};
use faultline_page::experiment::StepControl;
use faultline_page::faults::has_python_nodes;
use faultline_page::intent::Intent;
use faultline_run::{Recorded, RecordingRequest};
use faultline_session::Session;
use faultline_session::sharing::Address;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::scenarios::{question_list, scenario_bar};
use super::tools::PanelProps;
use super::{node_test, settings};
use crate::app::dom;
use crate::app::el::{El, el};
use crate::app::part::Lazy;
use crate::content::{LoadFailed, systems};
use crate::lazy::lazy;
use crate::workspace::code::errand::Errands;
use crate::workspace::intent::Workspace;
use crate::workspace::marks::editor;

/// The entry points of this module's lazily loaded code.
pub struct Playground {
    /// The choice of system, for the header.
    pub systems: fn(&'static str) -> Html,
    /// The toolbar. Like the list of questions, it is given the question that the current run
    /// answers.
    pub toolbar: fn(&Workspace, Option<&'static Question>) -> Html,
    pub questions: fn(&Workspace, Option<&'static Question>) -> Html,
    /// The *Settings* tab, with which a playground opens before the other tools have loaded.
    pub settings: fn(&PanelProps) -> Html,
    pub summarise: Summarise,
    pub find_question: FindQuestion,
    pub record_earlier_run: fn(RecordingRequest, Callback<Option<Recorded>>),
    /// Reads what was typed beside a step's slider.
    pub set_typed: fn(&StepControl, &str) -> Intent,
    /// Renders the form that edits a command on the timeline.
    pub mark_editor: fn(editor::Props) -> Html,
}

lazy! { playground:
    fn load() -> Result<&'static Playground, LoadFailed> {
        Ok(&Playground {
            systems: system_list,
            toolbar,
            questions: question_list,
            settings: settings::content,
            summarise,
            find_question,
            record_earlier_run: |request, on_done| {
                spawn_local(async move { on_done.emit(Errands::default().record(request).await) });
            },
            set_typed: StepControl::set,
            mark_editor: editor::content,
        })
    }
}

static LOADED: OnceLock<&Playground> = OnceLock::new();

impl Lazy for Playground {
    async fn load() -> Result<&'static Self, LoadFailed> {
        load().await.map(|parts| *LOADED.get_or_init(|| parts))
    }

    fn preloaded() -> Option<&'static Self> {
        LOADED.get().copied()
    }
}

fn toolbar(workspace: &Workspace, question: Option<&'static Question>) -> Html {
    let system = workspace.player.read(Session::system);
    let is_lab = system.protocol.is_none() && has_python_nodes(system);
    let test = is_lab.then(|| {
        el("a")
            .class("btn")
            .id("test-node")
            .set("href", node_test::ADDRESS)
            .text(node_test::TITLE)
    });
    el("div")
        .class("toolbar")
        .child(scenario_bar(workspace, question))
        .child_some(test)
        .into()
}

pub(super) fn chosen(event: &Event) -> usize {
    let list = event.target_unchecked_into::<HtmlSelectElement>();
    list.selected_index().max(0) as usize
}

pub(super) fn list(id: &'static str, label: &'static str) -> El {
    el("select")
        .class("select")
        .id(id)
        .set("aria-label", label)
        .set("title", label)
}

fn system_list(current: &'static str) -> Html {
    let option = |(name, title): (&'static str, &'static str)| {
        el("option").flag("selected", name == current).text(title)
    };
    let on_change = |event: Event| {
        if let Some((name, _)) = super::studio::with_studio_first(systems()).nth(chosen(&event)) {
            dom::go(&Address::lesson(name).to_string());
        }
    };
    list("system", "System")
        .on_change(Callback::from(on_change))
        .children(super::studio::with_studio_first(systems()).map(option))
        .into()
}
