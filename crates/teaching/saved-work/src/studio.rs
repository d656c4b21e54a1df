//! The designs that were made in the studio.
//!
//! A design's key is a hash of its text, so no write can replace other work. Two tabs that edit one
//! design end up with a design each, and a backup's designs are simply added to those that are here.

use crate::merge::Merged;
use crate::{Full, Store, history};

pub(crate) const KEY_PREFIX: &str = "faultline.studio.v1.";
/// Where the text editor keeps what has been typed and not yet applied.
pub const DRAFT: &str = "faultline.studio.draft";
/// The key prefix of any further unapplied texts, which are stored like designs: by hash, with a
/// timestamp.
const DRAFT_KEY_PREFIX: &str = "faultline.studio.drafts.v1.";

/// A design as it is stored.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct SavedDesign {
    /// Its key in the store.
    pub key: String,
    /// Milliseconds since 1970; 0 if that is unknown.
    pub saved_ms: u64,
    /// The design's file. It may be damaged, or from a later release.
    pub text: String,
}

impl SavedDesign {
    /// Whether it was typed in the text editor, and never applied.
    pub fn is_draft(&self) -> bool {
        self.key.starts_with(DRAFT_KEY_PREFIX)
    }

    /// Stores it again after it has been deleted.
    ///
    /// # Errors
    /// The store is full.
    pub fn restore(&self, store: &dyn Store) -> Result<(), Full> {
        write(store, &self.key, &self.text, self.saved_ms)
    }

    fn read(key: String, value: &str) -> Self {
        let dated = value
            .split_once('\n')
            .and_then(|(time, text)| Some((time.parse().ok()?, text)));
        let (saved_ms, text) = dated.unwrap_or((0, value));
        Self {
            key,
            saved_ms,
            text: text.to_owned(),
        }
    }
}

/// The key that a design has once it is saved.
pub fn key(text: &str) -> String {
    format!("{KEY_PREFIX}{:016x}", history::hash(text))
}

/// The key that a text has among the [`drafts`].
pub fn draft_key(text: &str) -> String {
    format!("{DRAFT_KEY_PREFIX}{:016x}", history::hash(text))
}

/// Every saved design, the latest first.
pub fn list(store: &dyn Store) -> Vec<SavedDesign> {
    latest_first(KEY_PREFIX, store.keys(), &|key| store.get(key))
}

/// Every unapplied text apart from the one under [`DRAFT`], the latest first.
pub fn drafts(store: &dyn Store) -> Vec<SavedDesign> {
    latest_first(DRAFT_KEY_PREFIX, store.keys(), &|key| store.get(key))
}

pub(crate) fn latest_first(
    prefix: &str,
    keys: Vec<String>,
    get: &dyn Fn(&str) -> Option<String>,
) -> Vec<SavedDesign> {
    let read = |key: String| get(&key).map(|value| SavedDesign::read(key, &value));
    let keys = keys.into_iter().filter(|key| key.starts_with(prefix));
    let mut all: Vec<_> = keys.filter_map(read).collect();
    all.sort_by(|a, b| (b.saved_ms, &a.key).cmp(&(a.saved_ms, &b.key)));
    all
}

/// Saves a design, and then removes the version that it replaces.
///
/// # Errors
/// The store is full; the earlier version stays.
pub fn save(
    store: &dyn Store,
    text: &str,
    now_ms: u64,
    replaces: Option<&str>,
) -> Result<(), Full> {
    let key = key(text);
    write(store, &key, text, now_ms)?;
    if let Some(old) = replaces.filter(|old| *old != key) {
        store.remove(old);
    }
    Ok(())
}

/// Adds a text to the [`drafts`].
///
/// # Errors
/// The store is full.
pub fn save_draft(store: &dyn Store, text: &str, now_ms: u64) -> Result<(), Full> {
    write(store, &draft_key(text), text, now_ms)
}

/// Merges a backup's unapplied text. If the editor has a different text, it stays, and the backup's
/// is added to the other drafts.
pub(crate) fn merge_draft(store: &dyn Store, other: &str) -> Result<Merged, Full> {
    match store.get(DRAFT) {
        None => history::save(store, DRAFT, other)?,
        Some(local) if local == other => {}
        Some(_) => save_draft(store, other, 0)?,
    }
    Ok(Merged::Done)
}

fn write(store: &dyn Store, key: &str, text: &str, now_ms: u64) -> Result<(), Full> {
    history::save(store, key, &format!("{now_ms}\n{text}"))
}
