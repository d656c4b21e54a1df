//! The course, and a device's storage in memory.
//!
//! The tests of `faultline-integration` include this too, with a real `crate::engine`.

pub mod experiments;
pub mod legibility;
mod tab;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::task::Poll;

use faultline_compiler::compile;
use faultline_lesson::Course;
use faultline_lesson::parser::Files;
use faultline_page::goal::Records;
use faultline_page::incident::Recorder;
use faultline_page::panel::Panel;
use faultline_page::studio::library::Storage;
use faultline_page::vote::Browser;
use faultline_run::{Recorded, RecordingRequest};
use faultline_saved_work::progress::{LessonProgress, Progress};
use faultline_saved_work::results::{self, GoalResult, Results};
use faultline_saved_work::{Full, Store};
use faultline_session::Session;

use crate::engine::{record, try_record};
pub use tab::{Tab, assert_says, copy_of, opening, original};

pub const SHARDING: &str = "#/05-sharding";
pub const BULLY: &str = "#/09-bully";
pub const LAST_STEP: &str = "#/09-bully?step=patience";
/// A question with three options, of which the second is right.
pub const QUESTION: &str = "#/17-agreement?step=written";
/// A goal of each kind that the lessons have: breaking, tuning and deciding.
pub const STALE_READ: &str = "#/06-quorums?step=in-both";
pub const TWO_STORES: &str = "#/06-quorums?step=compared";
pub const DIALS: &str = "#/06-quorums?step=dials";
pub const ROUTING: &str = "#/03-balancing?step=overloaded";
pub const EXERCISE: &str = "#/31-echo?step=empty";

pub static FILES: LazyLock<Files> = LazyLock::new(|| {
    faultline_compiler::course_files::read_folder(&checkout().join("lessons")).unwrap()
});
pub static COURSE: LazyLock<Course> = LazyLock::new(|| compile(&FILES).unwrap());

fn checkout() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// A file that an earlier release wrote.
pub fn pinned(file: &str) -> String {
    fs::read_to_string(checkout().join("tests/compat").join(file)).unwrap()
}

/// Presses keys at the first closing question, in presenter mode.
pub fn at_closing_question(keys: &str) -> Tab {
    let mut tab = Tab::present(LAST_STEP);
    tab.press("PageDown").rest().press(keys).rest();
    tab
}

/// The device's state, which outlasts a page.
#[derive(Default)]
pub struct Device {
    storage: RefCell<BTreeMap<String, String>>,
    /// While this is set, the storage refuses every write.
    pub is_full: Cell<bool>,
    /// How many warnings of full storage the reader has had.
    pub warnings: Cell<usize>,
    /// The time of day that goals read.
    pub clock_ms: Cell<u64>,
    pub progress: RefCell<Progress>,
    pub bookmarks: RefCell<String>,
    pub shows_tools: Cell<bool>,
    pub pinned_panel: Cell<Option<Panel>>,
    pub vote: RefCell<Option<String>>,
    pub lecture: RefCell<Option<String>>,
    /// While this is set, the presenter answers no when asked to confirm.
    pub declines: Cell<bool>,
    /// The last request to the live room, and the last file that was downloaded.
    pub room_request: RefCell<String>,
    pub download: RefCell<String>,
    /// The number of commands in each solved puzzle.
    pub puzzles: RefCell<Vec<usize>>,
}

impl Device {
    pub fn add_progress(&self, slug: &str, mut update: LessonProgress) {
        let mut progress = self.progress.borrow_mut();
        update.merge(progress.of(slug));
        progress.set(slug, update);
    }

    pub fn result(&self, slug: &str, goal: &str) -> Option<GoalResult> {
        let results = Results::parse(&self.get(&results::key(slug))?).unwrap();
        results.goal(goal).cloned()
    }
}

impl Store for Device {
    fn keys(&self) -> Vec<String> {
        self.storage.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.storage.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        if self.is_full.get() {
            return Err(Full);
        }
        let mut storage = self.storage.borrow_mut();
        storage.insert(key.to_owned(), text.to_owned());
        Ok(())
    }

    fn remove(&self, key: &str) {
        self.storage.borrow_mut().remove(key);
    }
}

impl Storage for Device {
    fn store(&self) -> &dyn Store {
        self
    }

    fn now_ms(&self) -> u64 {
        0
    }
}

impl Browser for Device {
    fn save(&self, record: &str) {
        self.lecture.replace(Some(record.to_owned()));
    }

    fn device(&self) -> &dyn Store {
        self
    }

    fn report_kept(&self, saved: Result<(), Full>) {
        Records::report(self, saved);
    }

    fn confirm(&self, _: &str) -> bool {
        !self.declines.get()
    }

    fn time_ms(&self) -> u64 {
        self.clock_ms.get()
    }

    fn tell_room(&self, request: &str) {
        self.room_request.replace(request.to_owned());
    }

    fn download(&self, csv: &str) {
        self.download.replace(csv.to_owned());
    }

    fn today(&self) -> String {
        "2026-03-09".to_owned()
    }
}

impl Records for Device {
    fn store(&self) -> &dyn Store {
        self
    }

    fn now_ms(&self) -> u64 {
        self.clock_ms.get()
    }

    fn report(&self, saved: Result<(), Full>) {
        assert!(saved.is_ok() || self.is_full.get());
        self.warnings
            .set(self.warnings.get() + usize::from(saved.is_err()));
    }

    fn solution(&self, slug: &str, goal: &str) -> Option<String> {
        self.result(slug, goal)?.link().map(str::to_owned)
    }

    fn save_result(&self, slug: &str, goal: &str, result: GoalResult) {
        let mut update = Results::default();
        update.note_goal(goal, result);
        update.save(self, slug).unwrap();
    }

    fn save_puzzle(&self, session: &Session) {
        self.puzzles.borrow_mut().push(session.command_count());
    }
}

/// A recorder whose recording is ready by the first poll.
#[derive(Default)]
pub struct InstantRecorder(Option<Recorded>);

impl Recorder for InstantRecorder {
    fn start(&mut self, request: RecordingRequest) -> bool {
        self.0 = Some(record(&request));
        true
    }

    fn poll(&mut self) -> Poll<Option<Recorded>> {
        Poll::Ready(self.0.take())
    }

    fn finish(&mut self) {}
}
