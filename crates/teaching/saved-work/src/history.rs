//! The versions of a lesson's program.
//!
//! Each version has a key of its own, which only the editor that created it ever rewrites. Tabs
//! therefore need no lock, and cannot overwrite each other.

use std::fmt;

use crate::{Full, Store};

/// A version's key is this, the lesson's slug, a dot and an id.
const KEY_PREFIX: &str = "faultline.history.";
/// The first word of a stored version.
const FORMAT: &str = "1";

/// Why a version was kept.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Kind {
    /// It is where the learner stopped typing.
    Draft,
    /// The learner ran it.
    Ran,
    /// The learner typed on from here, and a later version has the result.
    Autosave,
}

impl Kind {
    fn word(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::Ran => "ran",
            Self::Autosave => "autosave",
        }
    }
}

/// A program as it once was.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Version {
    /// Milliseconds since 1970; 0 if it was saved without a time.
    pub saved_ms: u64,
    /// Why it was kept.
    pub kind: Kind,
    /// The program.
    pub code: String,
}

impl Version {
    pub(crate) fn undated(code: &str) -> Self {
        Self {
            saved_ms: 0,
            kind: Kind::Draft,
            code: code.to_owned(),
        }
    }

    /// Parses a stored version. A damaged value may still be someone's program, so its whole text
    /// is returned as the code.
    pub(crate) fn read(text: &str) -> Self {
        let parse = || {
            let (head, code) = text.split_once('\n')?;
            let (time, word) = head
                .strip_prefix(FORMAT)?
                .strip_prefix(' ')?
                .split_once(' ')?;
            let mut kinds = [Kind::Draft, Kind::Ran, Kind::Autosave].into_iter();
            Some(Self {
                saved_ms: time.parse().ok()?,
                kind: kinds.find(|kind| kind.word() == word)?,
                code: code.to_owned(),
            })
        };
        parse().unwrap_or_else(|| Self::undated(text))
    }
}

/// The stored form.
impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{FORMAT} {} {}\n{}",
            self.saved_ms,
            self.kind.word(),
            self.code
        )
    }
}

pub(crate) fn key(slug: &str, id: &str) -> String {
    format!("{KEY_PREFIX}{slug}.{id}")
}

pub(crate) fn is_version(key: &str) -> bool {
    key.starts_with(KEY_PREFIX)
}

pub(crate) fn latest_key(slug: &str) -> String {
    format!("faultline.code.{slug}")
}

/// The name that replaces a lesson's slug in the history of an edited `protocol.py`. A system's
/// lessons and its playground share that history, and no slug has a colon.
pub fn of_protocol(system: &str) -> String {
    format!("protocol:{system}")
}

/// The program that the learner wrote last in a lesson; empty if there is none.
pub fn latest(store: &dyn Store, slug: &str) -> String {
    store.get(&latest_key(slug)).unwrap_or_default()
}

/// The versions whose keys start with a prefix, each with its key, oldest first.
fn stored(store: &dyn Store, prefix: &str) -> Vec<(String, Version)> {
    let mut all: Vec<(String, Version)> = Vec::new();
    for key in store
        .keys()
        .into_iter()
        .filter(|key| key.starts_with(prefix))
    {
        let version = Version::read(&store.get(&key).unwrap_or_default());
        // Insert in order instead of calling `sort`, whose code would enlarge the WebAssembly that
        // the page downloads first.
        let at = all
            .partition_point(|(other, known)| (known.saved_ms, other) < (version.saved_ms, &key));
        all.insert(at, (key, version));
    }
    all
}

/// Every program saved for a lesson, newest first and each text once. That includes the single
/// copies that releases without a history kept.
pub fn versions(store: &dyn Store, slug: &str) -> Vec<Version> {
    let dated = stored(store, &key(slug, ""))
        .into_iter()
        .rev()
        .map(|(_, version)| version);
    let single = [
        latest_key(slug),
        format!("faultline.code.{slug}.other"),
        format!("faultline.ran.{slug}"),
    ];
    let single = single.iter().filter_map(|key| store.get(key));
    let mut all: Vec<Version> = Vec::new();
    for version in dated.chain(single.map(|code| Version::undated(&code))) {
        if !version.code.trim().is_empty() && all.iter().all(|known| known.code != version.code) {
            all.push(version);
        }
    }
    all
}

/// Adds a version that was written elsewhere, unless the history has its text.
pub(crate) fn adopt(store: &dyn Store, slug: &str, version: &Version) -> Result<(), Full> {
    let known = stored(store, &key(slug, ""));
    let covers = |other: &Version| {
        other.code == version.code && (other.kind != Kind::Autosave || other.kind == version.kind)
    };
    if version.code.trim().is_empty() || known.iter().any(|(_, other)| covers(other)) {
        return Ok(());
    }
    // Use the text's hash as the version's id, so that two tabs that add different texts at the
    // same moment cannot overwrite each other.
    let hash = hash(&version.code);
    save(
        store,
        &key(slug, &format!("{hash:x}")),
        &version.to_string(),
    )
}

/// FNV-1a, with 64 bits.
pub(crate) fn hash(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Stores any value. If the store is full, the oldest autosaves make room; no other version is ever
/// removed.
///
/// # Errors
/// Removing autosaves would not free enough space. They are then kept.
pub fn save(store: &dyn Store, key: &str, text: &str) -> Result<(), Full> {
    if store.set(key, text).is_ok() {
        return Ok(());
    }
    let mut bytes_needed = key.len() + text.len();
    let mut evicted = Vec::new();
    for (old_key, version) in stored(store, KEY_PREFIX) {
        if version.kind == Kind::Autosave && old_key != key && bytes_needed > 0 {
            bytes_needed = bytes_needed.saturating_sub(version.code.chars().count());
            store.remove(&old_key);
            evicted.push((old_key, version));
        }
    }
    let result = store.set(key, text);
    // A store does not report its free space, so only trying shows whether the eviction helped.
    if result.is_err() {
        for (old_key, version) in evicted {
            store.set(&old_key, &version.to_string())?;
        }
    }
    result
}
