//! Records the edits in one code editor as versions in the program's history.
//!
//! Every keystroke is saved at once. Typing updates the newest version in place; a new one begins
//! after a run, when another program takes the editor, when text is deleted, and every two minutes.

use crate::history::{self, Kind, Version};
use crate::{Full, Store};

/// Typing updates one version for at most this long.
const MAX_VERSION_AGE_MS: u64 = 120_000;
/// Deleting fewer bytes than this in a row counts as correcting a typo, and does not begin a new
/// version.
const MIN_DELETION_BYTES: usize = 8;
/// An edit of at most this many bytes may be a stray keystroke, so it does not replace a different
/// program that is stored as the learner's latest.
const MAX_STRAY_BYTES: usize = 3;

/// The text in one editor.
pub struct Draft {
    slug: String,
    editor: u64,
    versions_made: u32,
    text: String,
    /// The text that editing started from.
    base: String,
    /// The key of the version that typing updates, and when that began.
    open_version: Option<(String, u64)>,
    /// The text as it was before the current series of deletions; cleared once it has been saved.
    before_deletions: Option<String>,
    is_deleting: bool,
    /// The text that this editor last stored as the latest program.
    latest: String,
}

impl Draft {
    /// Starts tracking an editor that opens with `text`. `editor` is a random id, which keeps its
    /// versions apart from those of other editors.
    pub fn new(slug: &str, editor: u64, text: &str) -> Self {
        Self {
            slug: slug.to_owned(),
            editor,
            versions_made: 0,
            text: text.to_owned(),
            base: text.to_owned(),
            open_version: None,
            before_deletions: None,
            is_deleting: false,
            latest: String::new(),
        }
    }

    /// Replaces the editor's text with another program, such as an example, the solution or an
    /// older version.
    pub fn replace(&mut self, text: &str) {
        *self = Self {
            versions_made: self.versions_made,
            ..Self::new(&self.slug, self.editor, text)
        };
    }

    /// Goes back to an older version, which becomes the learner's latest program.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn restore(&mut self, store: &dyn Store, text: &str) -> Result<(), Full> {
        self.replace(text);
        self.make_latest(store)
    }

    /// Records that the learner has changed the text.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn edit(&mut self, store: &dyn Store, now_ms: u64, text: &str) -> Result<(), Full> {
        let before = std::mem::replace(&mut self.text, text.to_owned());
        let deleted = removed_bytes(&before, text);
        if deleted == 0 || !self.is_deleting {
            self.before_deletions = (deleted > 0).then(|| before.clone());
        }
        self.is_deleting = deleted > 0;
        let is_blank = text.trim().is_empty();
        if let Some((_, since)) = self.open_version {
            let before_deletions = self
                .before_deletions
                .take_if(|old| is_blank || removed_bytes(old, text) >= MIN_DELETION_BYTES);
            if deleted >= MIN_DELETION_BYTES || is_blank && deleted > 1 {
                // If most of the text was deleted, no later version continues it, so it is kept as
                // a draft rather than as an autosave, which could be evicted.
                let kind = if deleted * 2 > before.len() {
                    Kind::Draft
                } else {
                    Kind::Autosave
                };
                self.close_version(store, now_ms, kind, before)?;
            } else if let Some(old) = before_deletions {
                // Keep the text from before the deletions, since a held key may delete all of it.
                self.close_version(store, now_ms, Kind::Draft, old)?;
            } else if now_ms.abs_diff(since) >= MAX_VERSION_AGE_MS {
                self.close_version(store, now_ms, Kind::Autosave, before)?;
            }
        } else {
            // The previous text needs no saving: it is a closed version or the lesson's own
            // program.
            self.before_deletions = None;
        }
        if is_blank {
            return Ok(());
        }
        let (key, _) = self.open_version.get_or_insert_with(|| {
            self.versions_made += 1;
            let id = format!("{:x}-{:04}", self.editor, self.versions_made);
            (history::key(&self.slug, &id), now_ms)
        });
        let version = Version {
            saved_ms: now_ms,
            kind: Kind::Draft,
            code: text.to_owned(),
        };
        history::save(store, key, &version.to_string())?;

        let latest = history::latest(store, &self.slug);
        let continues = ["", &self.latest, &self.base].contains(&latest.as_str());
        if continues
            || removed_bytes(&self.base, text).max(removed_bytes(text, &self.base))
                > MAX_STRAY_BYTES
        {
            self.make_latest(store)?;
        }
        Ok(())
    }

    /// Records that the learner has run the text.
    ///
    /// # Errors
    /// It could not be saved.
    pub fn run(&mut self, store: &dyn Store, now_ms: u64) -> Result<(), Full> {
        if self.open_version.is_none() || self.text.trim().is_empty() {
            return Ok(());
        }
        self.close_version(store, now_ms, Kind::Ran, self.text.clone())?;
        self.make_latest(store)
    }

    fn close_version(
        &mut self,
        store: &dyn Store,
        saved_ms: u64,
        kind: Kind,
        code: String,
    ) -> Result<(), Full> {
        let version = Version {
            saved_ms,
            kind,
            code,
        };
        self.open_version.take().map_or(Ok(()), |(key, _)| {
            history::save(store, &key, &version.to_string())
        })
    }

    fn make_latest(&mut self, store: &dyn Store) -> Result<(), Full> {
        let stored = history::latest(store, &self.slug);
        if stored != self.latest {
            // An earlier release may have kept its only copy of a program under this key, so add
            // that text to the history before overwriting it.
            history::adopt(store, &self.slug, &Version::undated(&stored))?;
        }
        history::save(store, &history::latest_key(&self.slug), &self.text)?;
        self.latest.clone_from(&self.text);
        Ok(())
    }
}

/// How many bytes of `old` an edit removed: those between the prefix and the suffix that it shares
/// with `new`.
fn removed_bytes(old: &str, new: &str) -> usize {
    let is_same = |(left, right): &(u8, u8)| left == right;
    let start = old.bytes().zip(new.bytes()).take_while(is_same).count();
    let end = old
        .bytes()
        .rev()
        .zip(new.bytes().rev())
        .take_while(is_same)
        .count();
    old.len() - (start + end).min(old.len()).min(new.len())
}
