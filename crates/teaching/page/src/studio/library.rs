//! Saving designs as they are edited, and the list of those that are saved.
//!
//! A design has one entry in the list through all its edits. An example, a link or a file gets an
//! entry of its own at its first edit. Only an edit, or undoing one, ever replaces an entry.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_saved_work::studio::{self, SavedDesign};
use faultline_saved_work::{Full, Store};
use faultline_studio::design::limits::TITLE_CHARS_MAX;
use faultline_studio::design::{Design, EXAMPLES};

/// The storage and the clock that the studio needs from the device.
pub trait Storage {
    /// Where designs are kept.
    fn store(&self) -> &dyn Store;
    /// Milliseconds since 1970.
    fn now_ms(&self) -> u64;
}

/// A line of the list.
pub struct Entry {
    /// The entry as it is stored.
    pub saved: SavedDesign,
    /// The parsed design; `None` for a draft, or if this release cannot read it.
    pub design: Option<Design>,
}

/// The saved designs, and which of them is on the stage.
pub struct Library {
    storage: Rc<dyn Storage>,
    /// The key of the design on the stage.
    shown_key: String,
    /// The key of the stored entry that the next save replaces.
    replaced_key: Option<String>,
    /// The keys of the designs that have been on the stage, and whether each is the reader's work.
    seen: BTreeMap<String, bool>,
    /// The pairs of design keys that have followed one another on the stage, and so that Undo may
    /// move between. The value is true if one is an edit of the other, and false if they are
    /// separate designs.
    transitions: BTreeMap<[String; 2], bool>,
    has_failed: bool,
    entries: Vec<Entry>,
    deleted: Option<SavedDesign>,
}

impl Library {
    pub(super) fn new(storage: Rc<dyn Storage>) -> Self {
        Self {
            storage,
            shown_key: String::new(),
            replaced_key: None,
            seen: BTreeMap::new(),
            transitions: BTreeMap::new(),
            has_failed: false,
            entries: Vec::new(),
            deleted: None,
        }
    }

    /// The drafts and then the saved designs, the latest first, as of when the list was opened.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The latest saved design and its text, until the reader edits or opens one.
    pub fn to_continue(&self) -> Option<(&Design, &str)> {
        if self.seen.len() > 1 || self.is_own() {
            return None;
        }
        self.entries
            .iter()
            .find_map(|entry| Some((entry.design.as_ref()?, entry.saved.text.as_str())))
    }

    /// Whether an entry is the design on the stage.
    pub fn is_open(&self, entry: &Entry) -> bool {
        self.shown_key == entry.saved.key
    }

    /// Whether the design on the stage is the reader's work, rather than something just opened.
    pub fn is_own(&self) -> bool {
        self.seen.get(&self.shown_key) == Some(&true)
    }

    /// Whether saving the reader's design on the stage has failed.
    pub fn has_failed(&self) -> bool {
        self.has_failed && self.is_own()
    }

    /// Whether a deleted design can be brought back.
    pub fn can_undelete(&self) -> bool {
        self.deleted.is_some()
    }

    /// Whether the design on the stage has an entry for its next version to replace.
    pub(super) fn has_entry(&self) -> bool {
        let key = self.replaced_key.as_ref();
        key.is_some_and(|key| self.storage.store().get(key).is_some())
    }

    /// Whether the design on the stage had an entry that another tab has since replaced or deleted.
    pub(super) fn is_outdated(&self) -> bool {
        self.replaced_key.is_some() && !self.has_entry()
    }

    /// Makes another design the one on the stage, without saving it.
    pub(super) fn open(&mut self, design: &Design) {
        let key = studio::key(&design.to_toml());
        let is_saved = self.storage.store().get(&key).is_some();
        self.replaced_key = is_saved.then(|| key.clone());
        self.has_failed = false;
        self.seen.insert(key.clone(), is_saved);
        self.move_to(key, false);
    }

    /// Saves the next version of the design on the stage.
    pub(super) fn save(&mut self, design: &Design) {
        let text = design.to_toml();
        let store = self.storage.store();
        let key = studio::key(&text);
        let replaced_key = &mut self.replaced_key;
        let was_stored = store.get(&key).is_some();
        // An edit may happen to match another saved design, which the next save must not replace.
        let is_foreign = was_stored && replaced_key.as_ref() != Some(&key);
        let outcome = studio::save(store, &text, self.storage.now_ms(), replaced_key.as_deref());
        self.has_failed = outcome.is_err() && !was_stored;
        if !self.has_failed {
            *replaced_key = (!is_foreign).then(|| key.clone());
        }
        self.seen.insert(key.clone(), true);
        self.move_to(key, true);
    }

    /// Saves a design so that neither it nor its next version replaces any other.
    pub(super) fn save_separately(&mut self, design: &Design) {
        self.open(design);
        self.replaced_key = None;
        self.save(design);
    }

    /// Updates the library after a change that was not an edit in the studio, such as Undo, which
    /// may lead back to another design. `is_fork` means that the previous design stays in another
    /// pane.
    pub(super) fn follow(&mut self, design: &Design, is_fork: bool) {
        let key = studio::key(&design.to_toml());
        if key == self.shown_key {
            return;
        }
        let is_own = self.seen.get(&key).copied();
        let is_edit =
            is_own.is_none() || self.transitions.get(&self.transition_to(&key)) == Some(&true);
        if is_fork || !is_edit || is_own == Some(false) {
            self.open(design);
        }
        if is_own != Some(false) {
            self.save(design);
        }
    }

    fn transition_to(&self, key: &str) -> [String; 2] {
        let shown_key = self.shown_key.as_str();
        [shown_key.min(key), shown_key.max(key)].map(str::to_owned)
    }

    fn move_to(&mut self, key: String, is_edit: bool) {
        let transition = self.transition_to(&key);
        *self.transitions.entry(transition).or_insert(true) &= is_edit;
        self.shown_key = key;
    }

    /// Numbers a design's title if an example or a saved design has it already.
    pub(super) fn with_unique_title(&mut self, design: Design) -> Design {
        self.read_list();
        let saved = self
            .entries
            .iter()
            .filter_map(|entry| entry.design.as_ref());
        let examples = EXAMPLES.iter().map(|example| example.design().title);
        let taken: Vec<_> = saved
            .map(|other| other.title.clone())
            .chain(examples)
            .collect();
        if !taken.contains(&design.title) {
            return design;
        }
        let numbered = design
            .title
            .rsplit_once(' ')
            .filter(|(_, last)| last.parse::<u8>().is_ok());
        let stem = numbered.map_or(design.title.as_str(), |(stem, _)| stem);
        let mut titles = (2..taken.len() + 3).map(|number| with_number(stem, number));
        let title = titles.find(|title| !taken.contains(title));
        title
            .and_then(|title| design.retitle(&title).ok())
            .unwrap_or(design)
    }

    pub(super) fn read_list(&mut self) {
        let entry = |saved: SavedDesign| Entry {
            design: Design::parse(&saved.text)
                .ok()
                .filter(|_| !saved.is_draft()),
            saved,
        };
        let store = self.storage.store();
        let all = studio::drafts(store).into_iter().chain(studio::list(store));
        self.entries = all.map(entry).collect();
    }

    /// Deletes an entry, which may make room for the design on the stage.
    pub(super) fn delete(&mut self, key: &str, shown_design: &Design) {
        if let Some(entry) = self.entries.iter().find(|entry| entry.saved.key == key) {
            self.deleted = Some(entry.saved.clone());
            self.storage.store().remove(key);
            self.replaced_key
                .take_if(|replaced_key| replaced_key == key);
        }
        if self.has_failed() {
            self.save(shown_design);
        }
        self.read_list();
    }

    pub(super) fn undelete(&mut self) -> Result<(), Full> {
        if let Some(saved) = &self.deleted {
            saved.restore(self.storage.store())?;
        }
        self.deleted = None;
        self.read_list();
        Ok(())
    }
}

/// Shortens a title as far as it must to make room for the number.
fn with_number(title: &str, number: usize) -> String {
    let suffix = format!(" {number}");
    let start: String = title.chars().take(TITLE_CHARS_MAX - suffix.len()).collect();
    format!("{}{suffix}", start.trim_end())
}
