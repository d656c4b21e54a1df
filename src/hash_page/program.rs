//! The learner's program: the editor, its version history and the last run's output.

use faultline_hashes::{Action, Tab};
use faultline_run::ProgramError;
use faultline_saved_work::draft::Draft;
use faultline_saved_work::history::{self, Kind};
use faultline_systems::sharding::known::KnownHash;
use yew::html::Scope;
use yew::prelude::*;

use super::screen::{Msg, Screen};
use super::{SYSTEM, resume};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::storage::{self, Local};
use crate::content::course;
use crate::lesson_page::control::select;
use crate::workspace::code::editor::{self, Editor, Event};
use crate::workspace::code::wire::{AWAITS_BUILD, Loading};

const FILE: &str = "hash.py";
const SUM: &str = "\
def hash(key: str) -> int:
    h = 0
    for char in key:
        h += ord(char)
    return h
";

pub enum Edit {
    Text(String),
    /// The editor's script has arrived.
    Loaded,
    ChooseFile,
    /// A file could not be opened, for this reason.
    Refused(String),
    Download,
}

pub struct Program {
    text: String,
    draft: Draft,
    /// The title and program of each entry in *Start from*.
    starters: Vec<(String, String)>,
    host: NodeRef,
    editor: Option<Editor>,
    is_loaded: bool,
    marked_error: Option<ProgramError>,
    refusal: Option<String>,
}

impl Program {
    pub fn new(text: String, link: &Scope<Screen>) -> Self {
        editor::load(
            link.batch_callback(|is_loaded: bool| is_loaded.then_some(Msg::Edit(Edit::Loaded))),
        );
        Self {
            draft: Draft::new(resume::HISTORY, js_sys::Math::random().to_bits(), &text),
            text,
            starters: starters(),
            host: NodeRef::default(),
            editor: None,
            is_loaded: false,
            marked_error: None,
            refusal: None,
        }
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn update(&mut self, edit: Edit) {
        self.refusal = None;
        match edit {
            Edit::Text(text) if text == self.text => {}
            Edit::Text(text) => {
                storage::report(self.draft.edit(&Local, dom::now_ms(), &text));
                resume::remember_text(&text);
                self.text = text;
            }
            Edit::Loaded => self.is_loaded = true,
            Edit::ChooseFile => self.editor.iter().for_each(Editor::choose_file),
            Edit::Refused(refusal) => self.refusal = Some(refusal),
            Edit::Download => self.editor.iter().for_each(|editor| editor.download(FILE)),
        }
    }

    /// Replaces the editor's text. The old text stays in the version history.
    pub fn replace(&mut self, text: String) {
        self.save_unless(|_| true);
        storage::report(self.draft.restore(&Local, &text));
        self.text = text;
        if let Some(editor) = &self.editor {
            editor.set_text(&self.text);
        }
    }

    pub fn note_run(&mut self) {
        self.refusal = None;
        self.save_unless(|kind| kind == Kind::Ran);
        storage::report(self.draft.run(&Local, dom::now_ms()));
    }

    /// Saves the editor's text to the version history, because a text that was not typed here, such
    /// as a link's, may not be there yet. Does nothing if the history has the text in a version
    /// whose kind satisfies `accepts_kind`.
    fn save_unless(&mut self, accepts_kind: fn(Kind) -> bool) {
        let versions = history::versions(&Local, resume::HISTORY);
        if !versions
            .iter()
            .any(|version| version.code == self.text && accepts_kind(version.kind))
        {
            storage::report(self.draft.edit(&Local, dom::now_ms(), &self.text));
        }
    }

    /// Mounts the editor once it has loaded, and marks the error in it.
    pub fn sync(&mut self, error: Option<&ProgramError>, link: &Scope<Screen>) {
        if let (true, None, Some(host)) = (self.is_loaded, &self.editor, self.host.cast()) {
            self.editor = Editor::new(&host, &self.text, SYSTEM, on_event(link));
        }
        if let Some(editor) = self
            .editor
            .as_ref()
            .filter(|_| self.marked_error.as_ref() != error)
        {
            editor.set_fault(error);
            self.marked_error = error.cloned();
        }
    }

    /// Gives the debugger the program that ran and the key to trace it on.
    pub fn trace(&self, code: &str, key: &str) {
        if let Some(editor) = &self.editor {
            editor.debugging().set_key(code, key);
        }
    }
}

fn on_event(link: &Scope<Screen>) -> Callback<Event> {
    link.batch_callback(|event| match event {
        Event::Changed(text) => Some(Msg::Edit(Edit::Text(text))),
        Event::Run => Some(Msg::Run),
        Event::Opened(Ok(code)) => Some(Msg::StartFrom(code)),
        Event::Opened(Err(refusal)) => Some(Msg::Edit(Edit::Refused(refusal))),
        Event::Tested(..)
        | Event::Show(_)
        | Event::Judged(_)
        | Event::Debugger(_)
        | Event::Continue
        | Event::Download => None,
    })
}

fn starters() -> Vec<(String, String)> {
    let known = KnownHash::ALL.map(|hash| (hash.title(), hash.python()));
    let supplied = [("Sum of the characters", SUM)].into_iter().chain(known);
    let lessons = course()
        .lessons
        .iter()
        .filter(|lesson| lesson.opening.system == SYSTEM);
    let from_lessons = lessons.map(|lesson| {
        (
            format!("Yours in \u{201c}{}\u{201d}", lesson.title),
            history::latest(&Local, &lesson.slug),
        )
    });
    supplied
        .map(|(title, code)| (title.to_owned(), code.to_owned()))
        .chain(from_lessons.filter(|(_, code)| !code.is_empty()))
        .collect()
}

impl Screen {
    pub(super) fn editor(&self) -> El {
        let starters = self.program.starters.clone();
        let titles = self
            .program
            .starters
            .iter()
            .map(|(title, _)| el("option").text(title.clone()));
        let start_from = select(
            el("select")
                .id("hash-start")
                .set("aria-label", "Start from another hash"),
            [el("option").text("Start from\u{2026}")]
                .into_iter()
                .chain(titles),
            0,
            self.link.batch_callback(move |index: usize| {
                Some(Msg::StartFrom(starters[index.checked_sub(1)?].1.clone()))
            }),
        );
        let run = button_of("btn primary", "Run")
            .id("code-run")
            .set("title", "Run (Ctrl+Enter)")
            .on_click(self.link.callback(|_| Msg::Run));
        let is_traced = self.playground.setup().tab == Tab::OneKey;
        let field = editor::plain(&self.program.text, &on_event(&self.link));
        el("section")
            .class("hash-program")
            .set("aria-label", "Your program")
            .child(
                el("div")
                    .class("hash-bar")
                    .child(el("h2").text(FILE))
                    .child(start_from)
                    .child(run),
            )
            .child(
                el("div")
                    .class("code-editor")
                    .id("code-editor")
                    .node(&self.program.host)
                    .child(field),
            )
            .child_some(is_traced.then(|| editor::debugger_part("bar")))
            .child_some(self.output())
            .child(self.status())
            .child_some(self.progress())
    }

    fn output(&self) -> Option<El> {
        let printed = self.playground.rows()[0].printed(self.playground.setup().tab);
        (!printed.is_empty()).then(|| {
            el("pre")
                .id("hash-output")
                .set("tabindex", "0")
                .set("role", "region")
                .set("aria-label", "What your program printed")
                .text(printed.join("\n"))
        })
    }

    fn status(&self) -> El {
        let playground = &self.playground;
        let yours = &self.playground.rows()[0];
        let error = yours
            .error(Tab::Spread)
            .and_then(|_| playground.obstacle(yours));
        let problem = self
            .program
            .refusal
            .clone()
            .or(error)
            .or_else(|| playground.remark());
        let edited = self
            .is_edited()
            .then_some("Edited. Press Run to see the effect.");
        el("div")
            .id("hash-status")
            .set("role", "status")
            .child_some(problem.map(|problem| el("p").class("fault").text(problem)))
            .child_some(edited.map(|edited| el("p").class("muted").text(edited)))
    }

    fn progress(&self) -> Option<El> {
        let (label, done) = match (self.playground.progress()?, self.runner.loading) {
            (_, Some(Loading::AwaitsBuild)) => (AWAITS_BUILD, 0.0),
            (_, Some(Loading::Downloading(share))) => ("Loading Python", share),
            (done, None) => ("Hashing", done),
        };
        let bar = el("progress")
            .set("max", "100")
            .set("value", ((done * 100.0) as u32).to_string());
        let stop = button_of("btn", "Stop")
            .id("code-stop")
            .on_click(self.link.callback(|_| Msg::Act(Action::Stop)));
        Some(
            el("div")
                .class("hash-progress")
                .child(el("label").text(label).child(bar))
                .child(stop),
        )
    }

    pub(super) fn other_code(&self) -> El {
        let code = self.playground.setup().other.code().to_owned();
        let listing = el("pre")
            .set("tabindex", "0")
            .set("role", "region")
            .set("aria-label", self.playground.title(1))
            .text(code.clone());
        let start = button_of("btn primary", "Start from this")
            .on_click(self.link.callback(move |_| Msg::StartFrom(code.clone())));
        let note = el("span")
            .class("muted")
            .text("Your program stays in the version history.");
        el("div")
            .class("hash-form")
            .child(listing)
            .child(el("div").class("row").child(start).child(note))
    }
}
