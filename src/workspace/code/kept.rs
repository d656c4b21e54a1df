//! The reader's last run and its outcome. This state outlives the editor, which may be closed and
//! reopened.

use std::cell::RefCell;

use faultline_page::program::case::Evidence;
use faultline_run::designs::Design;
use faultline_run::slip::with_stop;
use faultline_run::{ProgramError, RecordingRequest};
use yew::Callback;

/// How the last run of a program went.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunOutcome {
    /// The program's error, if any.
    pub fault: Option<ProgramError>,
    /// The program in which that happened, if it was run.
    pub failed_code: Option<String>,
    /// The run that failed, if the stage cannot show it.
    pub unstaged: Option<RecordingRequest>,
    /// The error, or how it went, in a sentence.
    pub message: String,
    /// The program's printed output.
    pub printed: Vec<String>,
    /// The design that it built, if that is to be compared with earlier designs.
    pub design: Option<Design>,
}

impl RunOutcome {
    /// Adapts the outcome to the editor's text, so that an error in a different program is not
    /// marked in it.
    pub fn for_text(self, text: &str) -> Self {
        match (&self.failed_code, &self.fault) {
            (Some(code), Some(fault)) if code != text => Self::with_message(&format!(
                "Before your latest edits, the program failed: {}",
                with_stop(&fault.message)
            )),
            _ => self,
        }
    }

    /// An outcome with only a message.
    pub fn with_message(message: &str) -> Self {
        Self {
            message: message.to_owned(),
            ..Self::default()
        }
    }
}

/// The state that the code editor shares with the recorder and the lesson's page.
///
/// The root component creates this, because it outlives an editor, and some of it a lesson.
#[derive(Default)]
pub struct CodeState {
    last: RefCell<RunOutcome>,
    /// The outcome of the run on the stage, if that ends in an error. It is kept apart from `last`,
    /// which later errors overwrite, so that it can be reported again.
    staged_error: RefCell<RunOutcome>,
    on_outcome: RefCell<Callback<()>>,
    on_run: RefCell<Callback<()>>,
    on_debug: RefCell<Callback<Evidence>>,
    /// The slugs of the lessons in which the reader has run a program of their own.
    attempted_lessons: RefCell<Vec<String>>,
    /// The program that the reader asked to run.
    attempted_code: RefCell<String>,
    /// The program that was running when the editor last checked.
    running_code: RefCell<String>,
    /// If a link's program raised an error, the step at which it did so and the lesson's own
    /// program, which runs in its place as a stand-in.
    stand_in: RefCell<Option<(usize, String)>>,
    /// A text for the editor to open with, which does not run.
    initial_text: RefCell<Option<String>>,
    /// The lessons whose programs a backup has restored, and no editor has shown yet.
    restored_lessons: RefCell<Vec<&'static str>>,
}

/// Compares by identity, so that a change of contents renders nothing again.
impl PartialEq for CodeState {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl CodeState {
    /// How the last run went.
    pub fn last(&self) -> RunOutcome {
        self.last.borrow().clone()
    }

    /// Keeps the last run's outcome from appearing in the next lesson.
    pub fn forget_last(&self) {
        self.last.take();
        self.stand_in.take();
        self.initial_text.take();
    }

    /// Stores a run's outcome, and notifies the editor.
    pub fn report(&self, last: RunOutcome) {
        *self.last.borrow_mut() = last;
        self.stand_in.take();
        let on_outcome = self.on_outcome.borrow().clone();
        on_outcome.emit(());
    }

    /// Reports a run that ended in an error, and is shown on the stage up to that error.
    pub fn report_staged_error(&self, last: RunOutcome) {
        *self.staged_error.borrow_mut() = last;
        self.repeat_staged_error();
    }

    /// Reports the stored error again, because the same run has been requested again.
    pub fn repeat_staged_error(&self) {
        let last = self.staged_error.borrow().clone();
        self.report(last);
    }

    /// Sets the callback that is called whenever a run ends.
    pub fn on_outcome(&self, notify: Callback<()>) {
        *self.on_outcome.borrow_mut() = notify;
    }

    /// Sets the callback that runs the editor's text.
    pub fn on_run(&self, run: Callback<()>) {
        *self.on_run.borrow_mut() = run;
    }

    /// Asks the editor to run its text, as its own button does.
    pub fn run(&self) {
        let run = self.on_run.borrow().clone();
        run.emit(());
    }

    /// Sets the callback that opens the editor's debugger.
    pub fn on_debug(&self, debug: Callback<Evidence>) {
        *self.on_debug.borrow_mut() = debug;
    }

    /// Asks the editor to open its debugger on a failure.
    pub fn debug(&self, evidence: Evidence) {
        let debug = self.on_debug.borrow().clone();
        debug.emit(evidence);
    }

    /// Records that the reader has run a program in a lesson, on this visit or an earlier one.
    pub fn unlock_solution(&self, slug: &str) {
        if !self.has_attempted(slug) {
            self.attempted_lessons.borrow_mut().push(slug.to_owned());
        }
    }

    /// Records that the reader has just run a program of their own in a lesson.
    pub fn note_attempt(&self, slug: &str, text: &str) {
        self.unlock_solution(slug);
        self.stand_in.take();
        self.attempted_code.replace(text.to_owned());
    }

    /// Whether the reader, rather than a button of the lesson, ran this program. Clears the record.
    pub fn take_attempt(&self, text: &str) -> bool {
        self.attempted_code.take() == text
    }

    /// Whether the reader has run a program of their own in this lesson.
    pub fn has_attempted(&self, slug: &str) -> bool {
        let slugs = self.attempted_lessons.borrow();
        slugs.iter().any(|attempted| attempted == slug)
    }

    /// Stores a text that failed, for the next editor to open with.
    pub fn set_initial_text(&self, text: String) {
        *self.initial_text.borrow_mut() = Some(text);
    }

    /// Takes the text that the editor is to open with, if there is one.
    pub fn take_initial_text(&self) -> Option<String> {
        self.initial_text.take()
    }

    /// Records the running program, and returns whether it has changed since the last call.
    pub fn note_running(&self, code: &str) -> bool {
        let mut previous = self.running_code.borrow_mut();
        let has_changed = *previous != code;
        if has_changed {
            *previous = code.to_owned();
        }
        has_changed
    }

    /// Records that a program only stands in for one whose error is being shown.
    pub fn note_stand_in(&self, step: usize, code: String) {
        *self.stand_in.borrow_mut() = Some((step, code));
    }

    /// Whether `code` is the stand-in, whose success must not replace the error being shown.
    pub fn is_stand_in(&self, step: usize, code: &str) -> bool {
        let stand_in = self.stand_in.borrow();
        matches!(&*stand_in, Some((at, text)) if *at == step && text == code)
    }

    /// Records the slugs of the lessons whose programs a backup has just restored.
    pub fn note_restored(&self, slugs: Vec<&'static str>) {
        *self.restored_lessons.borrow_mut() = slugs;
    }

    /// Whether a backup has just restored a lesson's program. Returns true only once per restore.
    pub fn take_restored(&self, slug: &str) -> bool {
        let mut slugs = self.restored_lessons.borrow_mut();
        slugs.extract_if(.., |restored| *restored == slug).count() > 0
    }
}
