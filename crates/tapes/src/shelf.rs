//! The folder of tapes, each named by a hash of the request that it answers.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use faultline_course::{Recorded, RecordingRequest};
use faultline_tapes::{INDEX, Result, name, read, record};

/// Tapes on the disk.
pub struct Shelf {
    folder: PathBuf,
    /// The names of those that were asked for.
    used: Mutex<BTreeSet<String>>,
}

impl Shelf {
    /// Opens a folder, and deletes the tapes in it unless they are still valid.
    pub fn open(folder: &Path, is_valid: bool) -> Result<Self> {
        fs::create_dir_all(folder)?;
        let shelf = Self {
            folder: folder.to_owned(),
            used: Mutex::default(),
        };
        if !is_valid {
            shelf.close()?;
        }
        Ok(shelf)
    }

    /// The reply to a request: from its tape, which is recorded first if necessary.
    pub fn get(&self, request: &RecordingRequest) -> Result<Recorded> {
        let name = name(request)?;
        let file = self.folder.join(format!("{name}.bin"));
        let recorded = match fs::read(&file).ok().and_then(|tape| read(&tape)) {
            Some(recorded) => recorded,
            None => {
                let (recorded, tape) = record(request)?;
                fs::write(file, tape)?;
                recorded
            }
        };
        self.used().insert(name);
        Ok(recorded)
    }

    /// Writes the index, and deletes the tapes that were not asked for.
    pub fn close(&self) -> Result<()> {
        for entry in fs::read_dir(&self.folder)? {
            let entry = entry?;
            let file_name = entry.file_name();
            let name = file_name
                .to_str()
                .and_then(|name| name.strip_suffix(".bin"));
            if name.is_some_and(|name| !self.used().contains(name)) {
                fs::remove_file(entry.path())?;
            }
        }
        let index = serde_json::to_vec(&*self.used())?;
        Ok(fs::write(self.folder.join(INDEX), index)?)
    }

    fn used(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.used.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
