//! The designs that were made in the studio.
//!
//! A design's key is a hash of its text, so no write can replace other work. Two tabs that edit one
//! design end up with a design each, and a backup's designs are simply added to those that are here.

use crate::{Full, Store, history};

const KEYS: &str = "faultline.studio.v1.";
/// Where the text editor keeps what has been typed and not yet applied.
pub const DRAFT: &str = "faultline.studio.draft";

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

/// The key that a design has once it is saved.
pub fn key(text: &str) -> String {
    format!("{KEYS}{:016x}", history::hash(text))
}

/// Every saved design, the latest first.
pub fn list(store: &dyn Store) -> Vec<SavedDesign> {
    let read = |key: String| {
        let value = store.get(&key)?;
        let dated = value
            .split_once('\n')
            .and_then(|(time, text)| Some((time.parse().ok()?, text)));
        let (saved_ms, text) = dated.unwrap_or((0, &value));
        Some(SavedDesign {
            key,
            saved_ms,
            text: text.to_owned(),
        })
    };
    let keys = store.keys().into_iter().filter(|key| key.starts_with(KEYS));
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
    history::save(store, &key, &format!("{now_ms}\n{text}"))?;
    if let Some(old) = replaces.filter(|old| *old != key) {
        store.remove(old);
    }
    Ok(())
}
