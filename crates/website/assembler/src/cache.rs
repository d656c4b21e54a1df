//! A cache of tapes, stills, illustrations and test results. The key of each entry is a hash of all
//! its inputs.
//!
//! A finished site lists the cache key of each generated file, so a later build can reuse those
//! files. The release archive contains such a site, and a prepared cache with the entries that are
//! not files of the site.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};

use faultline_compiler::course_files::disk::Disk;

use crate::tape::{encoded, short_hash};

/// The file in which a site lists its tapes and articles by key, so that another can reuse them.
pub const INVENTORY: &str = "course/inventory.json";

/// The hash of the source code that generates the cached files; see `build.rs`.
const CODE_HASH: &str = env!("FAULTLINE_CODE");
/// The file that lists the code hashes that have used this cache, the latest first.
const RECENT_VERSIONS_FILE: &str = "recent.txt";
/// How many versions of the code the cache keeps: enough to switch back and forth between branches.
const VERSIONS_MAX: usize = 4;

/// The cache key for the result that this version of the code makes from `inputs`.
pub(crate) fn key(inputs: &impl serde::Serialize) -> String {
    short_hash(&encoded(&(CODE_HASH, inputs)))
}

fn file(folder: &Path, key: &str) -> PathBuf {
    folder.join(CODE_HASH).join(key)
}

/// A folder that is safe to delete, and that several programs may use at once.
pub struct Cache {
    disk: &'static dyn Disk,
    folder: Option<PathBuf>,
    /// Another cache's folder, which is only read.
    prepared: Option<PathBuf>,
    /// Entries adopted from a site, and entries that could not be written to the folder.
    memory: Mutex<BTreeMap<String, Vec<u8>>>,
    cleanup: Once,
}

impl Cache {
    /// Creates a cache. Without a folder, it is kept only in memory.
    pub fn new(disk: &'static dyn Disk, folder: Option<PathBuf>) -> Self {
        Self {
            disk,
            folder,
            prepared: None,
            memory: Mutex::default(),
            cleanup: Once::new(),
        }
    }

    /// Also looks in the folder of another cache, which need not exist and is never changed.
    #[must_use]
    pub fn with_prepared(self, folder: PathBuf) -> Self {
        Self {
            prepared: Some(folder),
            ..self
        }
    }

    /// Adds the tapes and articles of a finished site, given its files by address.
    pub fn adopt<'a>(&self, site: impl Fn(&str) -> Option<&'a [u8]>) {
        let inventory = serde_json::from_slice(site(INVENTORY).unwrap_or_default());
        let inventory: BTreeMap<String, String> = inventory.unwrap_or_default();
        let entry = |(address, key): (String, _)| Some((key, site(&address)?.to_vec()));
        self.memory()
            .extend(inventory.into_iter().filter_map(entry));
    }

    pub(crate) fn get(&self, key: &str) -> Option<Vec<u8>> {
        let known = self.memory().get(key).cloned();
        let mut folders = self.folder.iter().chain(&self.prepared);
        known.or_else(|| folders.find_map(|folder| self.disk.read(&file(folder, key)).ok()))
    }

    pub(crate) fn put(&self, key: &str, content: &[u8]) {
        self.cleanup.call_once(|| self.forget_old_versions());
        let folder = self.folder.as_ref();
        let written = folder.map(|folder| self.disk.write(&file(folder, key), content));
        if !matches!(written, Some(Ok(()))) {
            self.memory().insert(key.to_owned(), content.to_vec());
        }
    }

    fn memory(&self) -> MutexGuard<'_, BTreeMap<String, Vec<u8>>> {
        self.memory.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Deletes the entries of all but the latest versions. Errors are ignored, since they only
    /// waste space.
    fn forget_old_versions(&self) {
        let Some(folder) = &self.folder else {
            return;
        };
        let recent = self
            .disk
            .read(&folder.join(RECENT_VERSIONS_FILE))
            .unwrap_or_default();
        let recent = String::from_utf8_lossy(&recent);
        let others = recent.lines().filter(|version| *version != CODE_HASH);
        let retained: Vec<_> = [CODE_HASH]
            .into_iter()
            .chain(others)
            .take(VERSIONS_MAX)
            .collect();
        let _ = (self.disk).write(
            &folder.join(RECENT_VERSIONS_FILE),
            retained.join("\n").as_bytes(),
        );
        for entry in self.disk.list(folder).unwrap_or_default() {
            if entry.bytes.is_none() && !retained.iter().any(|version| entry.name == *version) {
                let _ = self.disk.remove(&folder.join(entry.name));
            }
        }
    }
}
