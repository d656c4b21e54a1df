//! Code that a lesson does not need at first. It loads when the first panel is opened.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_page::narration::StepList;
use faultline_page::panel::{Panel, Tab};
use faultline_page::program::case::{Evidence, TestCase};
use faultline_page::settings::Key;
use faultline_page::share::image::Subject;
use faultline_page::state::Modal;
use faultline_page::{LessonState, Message};
use faultline_run::Panes;
use faultline_saved_work::progress::Progress;
use faultline_sim::Time;
use futures_util::future::join3;
use web_sys::{File, Window};
use yew::prelude::*;

use super::remote::StateReader;
use super::{
    ending, faults, figures, paper, recap, room_keys, settings, speaker, step_picker, text, vote,
};
use crate::app::handover::Handover;
use crate::app::part::Lazy;
use crate::app::{Site, dom, progress_dialog};
use crate::content::{LessonRef, LoadFailed, hashes, load_style};
use crate::lazy::lazy;
use crate::sweep::StagedChart;
use crate::workspace::code::CodeState;
use crate::workspace::intent::Workspace;
use crate::workspace::{charts, code, console, log, share, spacetime};

/// Properties of a panel.
pub struct PanelProps {
    /// The run.
    pub workspace: Workspace,
    /// The lesson.
    pub lesson: LessonRef,
    /// The step that the learner is at.
    pub step: usize,
    /// Which panel.
    pub panel: Panel,
    /// False for *Faults* while it is closed but its search goes on.
    pub is_open: bool,
    /// The panes that the reader's commands go to.
    pub to: Panes,
    /// The parameter with an invalid value, and the reason.
    pub fault: Option<(&'static str, AttrValue)>,
    /// The result of a search.
    pub found: AttrValue,
    /// A notice on how the last change of a setting affected the run's commands.
    pub notice: Option<AttrValue>,
    /// The setting whose last change can be revised to apply only from the cursor onwards.
    pub revisable: Option<(Key, Panes)>,
    /// Whether the reader has unfolded *More settings*.
    pub shows_more_settings: Rc<Cell<bool>>,
    /// The playground's questions.
    pub questions: Html,
    /// Whether the run belongs to a step, and may hold the events of later ones.
    pub is_lesson: bool,
    /// The end of the period of the stage's result, if it shows one.
    pub period: Option<Time>,
    /// The lesson's state, from which a file of that result is made.
    pub state: StateReader,
    /// Holds the terminal while its panel is closed, and passes it to the next lesson.
    pub handover: Rc<Handover>,
    /// The state that outlives the code editor.
    pub code_state: Rc<CodeState>,
}

/// Properties of a dialog.
pub struct ModalProps {
    /// Which dialog.
    pub modal: Modal,
    /// Site-wide state and callbacks.
    pub site: Site,
    /// The run.
    pub workspace: Workspace,
    /// The lesson.
    pub lesson: LessonRef,
    /// Its steps.
    pub steps: StepList,
    /// The subject shown on the stage.
    pub stage: Subject,
    /// The sweep's chart that is on the stage, if any.
    pub staged_chart: StagedChart,
    /// The lesson's state.
    pub state: StateReader,
}

/// The entry points of the lazily loaded tools. They are plain functions, so calls are synchronous
/// once the code has loaded.
pub struct Tools {
    /// A panel's content.
    pub panel: fn(&PanelProps) -> Html,
    /// Renders a dialog's contents.
    pub modal: fn(&ModalProps) -> Html,
    /// A lesson's answer key, with its goals and its closing questions if it has them.
    pub key: fn(Rc<Lesson>, bool) -> paper::Key,
    /// Renders the progress dialog's contents, with or without a way to reset progress.
    pub progress: fn(&Site, bool) -> Html,
    /// Saves a backup; false if the browser cannot.
    pub backup: fn(&Progress) -> bool,
    /// Renders presenter mode's key reminder, given whether raised hands are being counted and why
    /// the last key did nothing.
    pub room_keys: room_keys::Draw,
    /// A learner's closing questions and recap.
    pub end_page: fn(recap::Props) -> Html,
    /// The closing questions and the recap in presenter mode.
    pub ending: fn(ending::Props) -> Html,
    /// Renders the speaker's window, given whether single letters are hot-keys.
    pub speaker: fn(bool) -> Html,
    /// Sends the current cue to the speaker's window.
    pub send_cue: fn(&Window, &LessonState, &StagedChart),
    /// Loads the code for class votes.
    pub voting: fn(Callback<Message>) -> vote::browser::Loading,
    /// Opens a run file, or says why not.
    pub open: fn(File, Rc<Handover>, Callback<String>),
    /// A program's version history, with what to call on restoring and on closing.
    pub history: fn(String, Callback<String>, Callback<()>) -> Html,
}

static TOOLS: Tools = Tools {
    panel,
    modal,
    key: paper::key,
    progress: progress_dialog::content,
    backup: progress_dialog::save,
    speaker: speaker::window::content,
    send_cue: speaker::send_cue,
    room_keys: room_keys::content,
    end_page: recap::content,
    ending: ending::content,
    voting: vote::browser::load,
    open: share::open,
    history: code::history_dialog,
};

/// Loads the tools, unless that has been done.
pub async fn load() -> Result<&'static Tools, LoadFailed> {
    let style = load_style("tools/style.css");
    let (tools, hashes, style) = join3(load_tools(), hashes::stop_deferring(), style).await;
    hashes.and(style).and(tools)
}

lazy! { tools:
    fn load_tools() -> Result<&'static Tools, LoadFailed> {
        Ok(&TOOLS)
    }
}

impl Lazy for Tools {
    async fn load() -> Result<&'static Self, LoadFailed> {
        load().await
    }
}

/// The tools that a lesson with a program needs from the start, without the panels.
pub struct CodeTools {
    /// The editor.
    pub code: fn(code::Props) -> Html,
    /// Records a run that has a program.
    pub record: fn(&Workspace, Rc<CodeState>),
    /// Starts to load the engine.
    pub prepare: fn(),
    /// Runs the editor's text.
    pub run: fn(&CodeState),
    /// Renders the status of a protocol's stage while it waits.
    pub waiting: fn() -> Html,
    /// Opens the editor's debugger on a failure.
    pub debug: fn(&CodeState, Evidence),
    /// Renders the outcome of the test case on the stage.
    pub case: fn(&TestCase, &Workspace) -> Html,
    /// Renders the status of any other stage while a development server builds the engine.
    pub awaiting_build: fn() -> Html,
}

lazy! { code_tools:
    fn load_code() -> Result<&'static CodeTools, LoadFailed> {
        Ok(&CodeTools {
            code: code::content,
            record: code::record,
            prepare: code::prepare,
            run: CodeState::run,
            debug: CodeState::debug,
            case: code::case_note,
            waiting: code::waiting,
            awaiting_build: code::awaiting_build,
        })
    }
}

impl Lazy for CodeTools {
    async fn load() -> Result<&'static Self, LoadFailed> {
        let tools = load_code().await;
        // Wait for a timer, so that the editor and the recorder each start in a task of their own,
        // after the page has rendered.
        dom::defer_update().await;
        tools
    }
}

fn panel(props: &PanelProps) -> Html {
    let workspace = &props.workspace;
    match props.panel {
        Panel::Faults => faults::content(props),
        Panel::Settings => settings::content(props),
        Panel::Inspect(Tab::Messages) => spacetime::content(workspace),
        Panel::Inspect(Tab::Log) => log::content(workspace),
        Panel::Inspect(Tab::Charts) => charts::content(workspace, &props.state, props.period),
        Panel::Inspect(Tab::Figures) => figures::content(props),
        Panel::Code => code::content(code::Props {
            case: None,
            workspace: workspace.clone(),
            lesson: props.lesson.clone(),
            layout: code::Layout::Column,
            code_state: Rc::clone(&props.code_state),
        }),
        Panel::Terminal => console::content(workspace, Rc::clone(&props.handover)),
        Panel::Why => text::why(&props.lesson, props.step),
        Panel::Words => text::in_words(workspace),
    }
}

fn modal(props: &ModalProps) -> Html {
    match props.modal {
        Modal::Steps => step_picker::content(props),
        Modal::Share => share::content(share::Props {
            workspace: props.workspace.clone(),
            lesson: props.lesson.clone(),
            stage: props.stage.clone(),
            staged_chart: props.staged_chart.clone(),
            state: props.state.clone(),
            handover: Rc::clone(&props.site.handover),
        }),
        Modal::Story => {
            let state = props.state.clone();
            let capture = Callback::from(move |()| state.read(LessonState::capture)?.step);
            crate::editor::add_to_story(capture, Rc::clone(&props.site.handover))
        }
        Modal::Backup => progress_dialog::content(&props.site, false),
        Modal::Help => text::help(),
        // These dialogs load and render separately.
        Modal::Recap | Modal::WhatIf => Html::default(),
    }
}
