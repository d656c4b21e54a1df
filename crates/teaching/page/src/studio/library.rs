//! Saving designs as they are edited, and the list of those that are saved.
//!
//! A *document* is a design through all its edits, and has one entry in the list. An example, a link
//! or a file begins a document of its own, which is saved from its first edit on.

use std::rc::Rc;

use faultline_design::{Design, EXAMPLES};
use faultline_storage::studio::{self, SavedDesign};
use faultline_storage::{Full, Store};

/// What the studio needs of the device.
pub trait Storage {
    /// Where designs are kept.
    fn store(&self) -> &dyn Store;
    /// Milliseconds since 1970.
    fn now_ms(&self) -> u64;
}

/// A line of the list.
pub struct Entry {
    /// As it is stored.
    pub saved: SavedDesign,
    /// None if this release cannot read it.
    pub design: Option<Design>,
}

/// See the [module](self).
pub struct Library {
    storage: Rc<dyn Storage>,
    /// For each document, the key that its next version replaces.
    documents: Vec<Option<String>>,
    current: usize,
    versions: Vec<Version>,
    has_failed: bool,
    entries: Vec<Entry>,
    deleted: Option<SavedDesign>,
}

/// A design that has been on the stage, and to which Undo may return.
struct Version {
    key: String,
    document: usize,
    /// The reader made it, or it came from the list.
    is_own: bool,
}

impl Library {
    pub(super) fn new(storage: Rc<dyn Storage>) -> Self {
        Self {
            storage,
            documents: Vec::new(),
            current: 0,
            versions: Vec::new(),
            has_failed: false,
            entries: Vec::new(),
            deleted: None,
        }
    }

    /// The saved designs, the latest first, as of when the list was opened.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The latest saved design and its text, until the reader edits or opens one.
    pub fn to_continue(&self) -> Option<(&Design, &str)> {
        if self.versions.len() > 1 || self.is_own() {
            return None;
        }
        self.entries
            .iter()
            .find_map(|entry| Some((entry.design.as_ref()?, entry.saved.text.as_str())))
    }

    /// Whether an entry is the design on the stage.
    pub fn is_open(&self, entry: &Entry) -> bool {
        self.versions
            .last()
            .is_some_and(|version| version.key == entry.saved.key)
    }

    /// Whether the design on the stage is the reader's work, rather than something just opened.
    pub fn is_own(&self) -> bool {
        self.versions.last().is_some_and(|version| version.is_own)
    }

    /// Whether the storage refused it.
    pub fn has_failed(&self) -> bool {
        self.has_failed && self.is_own()
    }

    /// Whether a deleted design can be brought back.
    pub fn can_undelete(&self) -> bool {
        self.deleted.is_some()
    }

    /// Begins a document.
    pub(super) fn open(&mut self, design: &Design) {
        let key = studio::key(&design.to_toml());
        let is_saved = self.storage.store().get(&key).is_some();
        self.current = self.documents.len();
        self.documents.push(is_saved.then(|| key.clone()));
        self.has_failed = false;
        self.note_version(key, is_saved);
    }

    /// Saves the next version of the current document.
    pub(super) fn save(&mut self, design: &Design) {
        let (text, store) = (design.to_toml(), self.storage.store());
        let (key, replaced) = (studio::key(&text), &mut self.documents[self.current]);
        // An edit may happen to arrive at another saved design, which the next must leave alone.
        let is_foreign = replaced.as_ref() != Some(&key) && store.get(&key).is_some();
        self.has_failed =
            studio::save(store, &text, self.storage.now_ms(), replaced.as_deref()) == Err(Full);
        if !self.has_failed {
            *replaced = (!is_foreign).then(|| key.clone());
        }
        self.note_version(key, true);
    }

    /// Follows a change from elsewhere, such as Undo, which may lead back to an earlier document.
    pub(super) fn follow(&mut self, design: &Design) {
        let key = studio::key(&design.to_toml());
        if self
            .versions
            .last()
            .is_some_and(|version| version.key == key)
        {
            return;
        }
        let known = self.versions.iter().find(|version| version.key == key);
        let (document, is_own) =
            known.map_or((self.current, true), |one| (one.document, one.is_own));
        self.current = document;
        match is_own {
            true => self.save(design),
            false => self.open(design),
        }
    }

    fn note_version(&mut self, key: String, is_own: bool) {
        self.versions.retain(|version| version.key != key);
        self.versions.push(Version {
            key,
            document: self.current,
            is_own,
        });
    }

    /// Numbers a design's title if an example or a saved design has it already.
    pub(super) fn with_free_title(&mut self, design: Design) -> Design {
        self.read_list();
        let saved = self
            .entries
            .iter()
            .filter_map(|entry| entry.design.as_ref());
        let examples = EXAMPLES.iter().map(|example| example.design().title);
        let taken: Vec<_> = saved.map(|one| one.title.clone()).chain(examples).collect();
        if !taken.contains(&design.title) {
            return design;
        }
        let numbered = design
            .title
            .rsplit_once(' ')
            .filter(|(_, last)| last.parse::<u8>().is_ok());
        let stem = numbered.map_or(design.title.as_str(), |(stem, _)| stem);
        let mut titles = (2..taken.len() + 3).map(|number| format!("{stem} {number}"));
        let title = titles.find(|title| !taken.contains(title));
        title
            .and_then(|title| design.retitle(&title).ok())
            .unwrap_or(design)
    }

    pub(super) fn read_list(&mut self) {
        let entry = |saved: SavedDesign| Entry {
            design: Design::parse(&saved.text).ok(),
            saved,
        };
        self.entries = studio::list(self.storage.store())
            .into_iter()
            .map(entry)
            .collect();
    }

    pub(super) fn delete(&mut self, key: &str) {
        let entry = self.entries.iter().find(|entry| entry.saved.key == key);
        self.deleted = entry.map(|entry| entry.saved.clone());
        self.storage.store().remove(key);
        self.read_list();
    }

    pub(super) fn undelete(&mut self) {
        let store = self.storage.store();
        self.deleted
            .take_if(|saved| studio::save(store, &saved.text, saved.saved_ms, None).is_ok());
        self.read_list();
    }
}
