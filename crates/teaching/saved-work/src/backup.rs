//! Everything that the browser has stored, as one file.
//!
//! A backup is version 2 of the progress file: version 1's `lessons`, plus `storage`, which holds
//! every stored text under its key. New kinds of stored data are backed up without a change here.

use std::collections::BTreeMap;

use faultline_lesson::{Course, Lesson, Step};
use faultline_run::format::progress_file::{LessonSteps, progress_file, read_progress_file};
use faultline_runtime::text::shortened;
use serde::Deserialize;
use serde_json::error::Category;
use serde_json::{Value, json};

use crate::merge::{Merged, merge};
use crate::progress::{LessonProgress, Progress};
use crate::recovery::{original_key, set_aside};
use crate::results::{self, Results};
use crate::{Full, PREFIX, Store, briefs, copies, exercises, history, studio};

const VERSION: u64 = 2;
/// The largest file that is read: several times what a browser stores for a site.
pub const MAX_BYTES: usize = 32 << 20;
/// The most stored values in a file.
const MAX_KEYS: usize = 100_000;

/// Why a text is not a backup.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("{0}")]
pub struct BackupError(String);

/// The contents of a backup or a progress file.
#[derive(Debug)]
pub struct Backup {
    /// The steps that are done, with their ids as in the file. These may be an earlier release's
    /// ids, which have yet to be migrated.
    pub progress: Progress,
    storage: BTreeMap<String, String>,
}

/// Versions 1 and 2 of the file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    product: String,
    version: u64,
    lessons: Value,
    #[serde(default)]
    storage: BTreeMap<String, String>,
}

/// The fields that every version has.
#[derive(Deserialize)]
struct Head {
    product: String,
    version: u64,
}

impl Backup {
    /// Makes a backup of a store. Progress is a separate argument because the page tracks it even
    /// when storage is unavailable.
    pub fn of(store: &dyn Store, progress: &Progress) -> Self {
        let ours = store
            .keys()
            .into_iter()
            .filter(|key| key.starts_with(PREFIX));
        Self {
            progress: progress.clone(),
            storage: ours
                .filter_map(|key| Some((key.clone(), store.get(&key)?)))
                .collect(),
        }
    }

    /// The file's text.
    pub fn to_text(&self) -> String {
        let steps = |(slug, lesson): (&str, &LessonProgress)| LessonSteps {
            slug: slug.to_owned(),
            done: lesson.done.clone(),
            guesses: lesson.stored_pairs(),
        };
        let lessons: Vec<_> = self.progress.lessons().map(steps).collect();
        let mut file: Value = serde_json::from_str(&progress_file(&lessons)).unwrap_or_default();
        file["version"] = json!(VERSION);
        file["storage"] = json!(self.storage);
        format!("{file:#}\n")
    }

    /// Reads a backup, or a progress file of any earlier release.
    ///
    /// # Errors
    /// Any other text, with what is wrong with it.
    pub fn from_text(text: &str) -> Result<Self, BackupError> {
        let not_a_backup = |why: &str| {
            BackupError(format!(
                "This is not a Faultline backup: {}.",
                shortened(why, 300)
            ))
        };
        if text.len() > MAX_BYTES {
            return Err(not_a_backup(&format!(
                "it is larger than {} MB",
                MAX_BYTES >> 20
            )));
        }
        if text.trim().is_empty() {
            return Err(not_a_backup("the file is empty"));
        }
        let head: Head = serde_json::from_str(text).map_err(|why| {
            let cause = match why.classify() {
                Category::Eof => "the file is incomplete",
                Category::Data => "it is another kind of JSON file",
                Category::Syntax | Category::Io => "it is not valid JSON",
            };
            not_a_backup(&format!("{cause} ({why})"))
        })?;
        if head.product != "Faultline progress" {
            return Err(not_a_backup(&format!(
                "its product field is {:?}. Open run files under Share in a lesson",
                head.product
            )));
        }
        if head.version > VERSION {
            return Err(BackupError(format!(
                "This backup (version {}) was made by a newer Faultline. Reload the page to \
                 update.",
                head.version
            )));
        }
        let file: File =
            serde_json::from_str(text).map_err(|why| not_a_backup(&why.to_string()))?;
        if file.storage.len() > MAX_KEYS {
            return Err(not_a_backup(&format!(
                "it has more than {MAX_KEYS} stored values"
            )));
        }
        if let Some(key) = file.storage.keys().find(|key| !key.starts_with(PREFIX)) {
            return Err(not_a_backup(&format!(
                "the key {key:?} does not start with {PREFIX:?}"
            )));
        }
        let as_version_1 = json!({ "product": file.product, "version": file.version.min(1), "lessons": file.lessons });
        let lessons = read_progress_file(&as_version_1.to_string())
            .map_err(|why| BackupError(why.to_string()))?;
        let mut progress = Progress::default();
        for LessonSteps {
            slug,
            done,
            guesses,
        } in lessons
        {
            progress.set(&slug, LessonProgress::from_stored(done, guesses));
        }
        Ok(Self {
            progress,
            storage: file.storage,
        })
    }

    /// Whether it holds more than progress.
    pub fn has_storage(&self) -> bool {
        !self.storage.is_empty()
    }

    /// The program that the learner wrote last in a lesson, if the backup has one.
    pub fn program(&self, slug: &str) -> Option<&str> {
        let code = self.storage.get(&history::latest_key(slug))?;
        Some(code.as_str()).filter(|code| !code.trim().is_empty())
    }

    /// The program that the page would show at the last exercise on which the learner has worked.
    /// A later experiment with one of the lesson's examples does not replace it.
    pub fn answer(&self, lesson: &Lesson) -> Option<&str> {
        let stored = |step: &Step| {
            self.storage
                .get(&exercises::program_key(&lesson.slug, &step.id))
        };
        let answer = lesson.steps.iter().rev().find_map(stored);
        answer
            .map(String::as_str)
            .or_else(|| self.program(&lesson.slug))
    }

    /// The `#/…` link to the learner's best solution of a goal, if the backup has one.
    pub fn goal_link(&self, slug: &str, id: &str) -> Option<String> {
        let results = Results::parse(self.storage.get(&results::key(slug))?)?;
        results.goal(id)?.link().map(str::to_owned)
    }

    /// The files of the designs that won a brief, the latest first, and then of the one in progress.
    pub fn brief_designs(&self, slug: &str, id: &str) -> Vec<String> {
        let stored = |prefix: &str| self.storage.get(&format!("{prefix}{slug}.{id}"));
        let wins = stored(briefs::WIN_KEY_PREFIX).and_then(|text| briefs::parse(text));
        let wins = wins.into_iter().flatten().rev().map(|win| win.design);
        wins.chain(stored(briefs::DRAFT_KEY_PREFIX).cloned())
            .collect()
    }

    /// The files of the designs that were saved in the studio, the latest first.
    pub fn studio_designs(&self) -> Vec<String> {
        let keys = self.storage.keys().cloned().collect();
        let saved = studio::latest_first(studio::KEY_PREFIX, keys, &|key| {
            self.storage.get(key).cloned()
        });
        saved.into_iter().map(|design| design.text).collect()
    }

    /// Merges the stored values into a store. Settings that the store has already stay as they are.
    ///
    /// # Errors
    /// The store filled up part way. Restoring the same file again is harmless.
    pub fn restore(&self, store: &dyn Store, course: &Course) -> Result<(), Full> {
        let edited_here = copies::lessons(store);
        for (key, text) in &self.storage {
            if let Some(original) = original_key(key) {
                set_aside(store, original, text)?;
                continue;
            }
            let merged = match copies::id_in(key) {
                Some(_) => copies::merge(store, key, text, &edited_here)?,
                None => merge(store, course, key, text)?,
            };
            match merged {
                Merged::Unreadable => set_aside(store, key, text)?,
                Merged::UnknownKind if store.get(key).is_none() => history::save(store, key, text)?,
                Merged::UnknownKind | Merged::Done => {}
            }
        }
        Ok(())
    }
}
