//! An instructor's edited copies of lessons. Each is saved under an id of its own, so it never
//! takes the place of a lesson or of another copy.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use crate::merge::Merged;
use crate::{Full, Store, history};

/// The key prefix of copies that were begun in this browser; the id follows.
const KEY_PREFIX: &str = "faultline.copy.v1.";
/// The key prefix of copies that have an [`Origin`].
const IMPORTED_KEY_PREFIX: &str = "faultline.copy.v2.";
const DOWNLOADED: &str = "downloaded";
const EDITED: &str = "edited";

/// Where a copy came from, if it was not begun in this browser.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Origin {
    /// A file of edits, or a story's folder.
    File,
    /// A link that was opened in the editor.
    Link,
    /// A backup, restored when this browser already had a copy of the lesson.
    Backup,
}

impl Origin {
    const ALL: [Self; 3] = [Self::File, Self::Link, Self::Backup];

    /// The origin's name, both as stored and as shown to the user.
    pub fn name(self) -> &'static str {
        match self {
            Self::File => "file",
            Self::Link => "link",
            Self::Backup => "backup",
        }
    }
}

/// A copy as it is stored: a line with the time and a few words, then its file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Saved {
    /// The copy's id, as used in URLs.
    pub id: String,
    /// When it was last edited (or imported, if never edited), in milliseconds since 1970.
    pub changed_ms: u64,
    /// Whether it has been downloaded since then.
    pub is_downloaded: bool,
    /// Where the copy came from; `None` if it was begun in this browser.
    pub origin: Option<Origin>,
    /// False for an imported copy that is still as it arrived.
    pub is_edited: bool,
    /// Its file of edits.
    pub file: String,
}

/// The copy's id in a storage key; `None` if the key is not a copy's.
pub(crate) fn id_in(key: &str) -> Option<&str> {
    key.strip_prefix(KEY_PREFIX)
        .or(key.strip_prefix(IMPORTED_KEY_PREFIX))
}

fn keys_of(id: &str) -> [String; 2] {
    [KEY_PREFIX, IMPORTED_KEY_PREFIX].map(|start| format!("{start}{id}"))
}

fn lesson_in(file: &str) -> Option<&str> {
    let (_, rest) = file.split_once("\nlesson = \"")?;
    Some(rest.split_once('"')?.0)
}

/// The slugs of the lessons that have copies. Every lesson's page calls this, so it searches the
/// files for the slug instead of parsing them.
pub fn lessons(store: &dyn Store) -> Vec<String> {
    let lesson = |key: String| {
        id_in(&key)?;
        lesson_in(&store.get(&key)?).map(str::to_owned)
    };
    let mut slugs: Vec<_> = store.keys().into_iter().filter_map(lesson).collect();
    slugs.sort();
    slugs.dedup();
    slugs
}

impl Saved {
    fn parse(key: &str, text: &str) -> Option<Self> {
        let (head, file) = text.split_once('\n')?;
        let mut words = head.split(' ');
        let mut copy = Self {
            id: id_in(key)?.to_owned(),
            changed_ms: words.next()?.parse().ok()?,
            is_downloaded: words.next() == Some(DOWNLOADED),
            origin: None,
            is_edited: true,
            file: file.to_owned(),
        };
        if key.starts_with(IMPORTED_KEY_PREFIX) {
            let name = words.next()?;
            copy.origin = Some(
                Origin::ALL
                    .into_iter()
                    .find(|origin| origin.name() == name)?,
            );
            copy.is_edited = words.next() == Some(EDITED);
        }
        Some(copy)
    }

    /// The copy with an id, if it can be read.
    pub fn load(store: &dyn Store, id: &str) -> Option<Self> {
        let read = |key: &String| Self::parse(key, &store.get(key)?);
        keys_of(id).iter().find_map(read)
    }

    /// All copies, the latest first. An imported file does not record when it was written, so
    /// unedited imports come after all the copies whose age is known.
    pub fn all(store: &dyn Store) -> Vec<Self> {
        let read = |key: String| {
            id_in(&key)?;
            Self::parse(&key, &store.get(&key)?)
        };
        let mut all: Vec<_> = store.keys().into_iter().filter_map(read).collect();
        all.sort_by_key(|copy| (copy.is_undated(), std::cmp::Reverse(copy.changed_ms)));
        all
    }

    /// Whether `changed_ms` is merely the time of import, so that the copy's real age is unknown.
    pub fn is_undated(&self) -> bool {
        !self.is_edited && self.origin != Some(Origin::Backup)
    }

    /// Saves a file as a new copy, or in place of the `former` version of one. If another tab has
    /// changed that copy meanwhile, this one gets a new id, so that both are kept.
    ///
    /// # Errors
    /// There is no room; what was stored stays as it is.
    pub fn save(
        store: &dyn Store,
        former: Option<&Self>,
        file: String,
        now_ms: u64,
    ) -> Result<Self, Full> {
        let is_current = |former: &&Self| {
            Self::load(store, &former.id).is_none_or(|stored| stored.file == former.file)
        };
        let id = former.filter(is_current).map(|former| former.id.clone());
        let copy = Self {
            id: id.unwrap_or_else(|| free_id(store, &file, now_ms)),
            changed_ms: now_ms,
            is_downloaded: false,
            origin: former.and_then(|former| former.origin),
            is_edited: true,
            file,
        };
        copy.write(store)?;
        Ok(copy)
    }

    /// Saves a file from elsewhere as a new copy. Until it is edited, it sorts after the copies
    /// whose age is known, so it does not take over as its lesson's default.
    ///
    /// # Errors
    /// There is no room.
    pub fn import(
        store: &dyn Store,
        origin: Origin,
        file: String,
        now_ms: u64,
    ) -> Result<Self, Full> {
        let copy = Self {
            id: free_id(store, &file, now_ms),
            changed_ms: now_ms,
            is_downloaded: origin == Origin::File,
            origin: Some(origin),
            is_edited: false,
            file,
        };
        copy.write(store)?;
        Ok(copy)
    }

    /// Notes that its file has been downloaded, or came from a file.
    ///
    /// # Errors
    /// There is no room.
    pub fn mark_downloaded(&mut self, store: &dyn Store) -> Result<(), Full> {
        self.is_downloaded = true;
        let is_stored = Self::load(store, &self.id).is_some_and(|stored| stored.file == self.file);
        if is_stored { self.write(store) } else { Ok(()) }
    }

    /// Deletes it.
    pub fn delete(&self, store: &dyn Store) {
        keys_of(&self.id).iter().for_each(|key| store.remove(key));
    }

    fn write(&self, store: &dyn Store) -> Result<(), Full> {
        let mark = if self.is_downloaded {
            DOWNLOADED
        } else {
            "changed"
        };
        let [mut key, imported] = keys_of(&self.id);
        let mut head = format!("{} {mark}", self.changed_ms);
        if let Some(origin) = self.origin {
            let state = if self.is_edited { EDITED } else { "unedited" };
            key = imported;
            head += &format!(" {} {state}", origin.name());
        }
        history::save(store, &key, &format!("{head}\n{}", self.file))
    }
}

fn is_taken(store: &dyn Store, id: &str) -> bool {
    keys_of(id).iter().any(|key| store.get(key).is_some())
}

fn free_id(store: &dyn Store, file: &str, now_ms: u64) -> String {
    let mut hasher = DefaultHasher::new();
    loop {
        (file, now_ms).hash(&mut hasher);
        let id = format!("{:08x}", hasher.finish() as u32);
        if !is_taken(store, &id) {
            return id;
        }
    }
}

/// Restores a copy from a backup, keeping its timestamp. If its id is taken by a different version,
/// both are kept. The restored copy gets the origin `Backup` if its lesson is in `edited_here`, the
/// lessons that had copies before the restore.
pub(crate) fn merge(
    store: &dyn Store,
    key: &str,
    text: &str,
    edited_here: &[String],
) -> Result<Merged, Full> {
    let Some(mut copy) = Saved::parse(key, text) else {
        return Ok(Merged::Unreadable);
    };
    if Saved::all(store)
        .iter()
        .all(|local| local.file != copy.file)
    {
        if is_taken(store, &copy.id) {
            copy.id = free_id(store, &copy.file, copy.changed_ms);
        }
        let lesson = lesson_in(&copy.file);
        if !copy.is_undated() && edited_here.iter().any(|slug| Some(&**slug) == lesson) {
            copy.origin = Some(Origin::Backup);
            copy.is_edited = false;
        }
        copy.write(store)?;
    }
    Ok(Merged::Done)
}
