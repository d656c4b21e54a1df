//! The folder of tapes, each named by a hash of the request that it answers.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use faultline_course::{Engine as _, EngineReply, EngineRequest, Recorded, RecordingRequest};
use faultline_script::{Limits, Python};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use sha2::{Digest as _, Sha256};

use crate::Result;

/// How many bytes of the SHA-256 make a name. `static/code/worker.js` uses the same.
const NAME_BYTES: usize = 12;
const COMPRESSION_LEVEL: u8 = 7;

/// The start of the SHA-256 of some bytes, in hexadecimal.
pub fn short_hash(bytes: &[u8]) -> String {
    let hash = Sha256::digest(bytes);
    let digits = hash[..NAME_BYTES].iter().map(|byte| format!("{byte:02x}"));
    digits.collect()
}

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
        let bytes = postcard::to_allocvec(&EngineRequest::Record(request.clone()))?;
        let name = short_hash(&bytes);
        let file = self.folder.join(format!("{name}.bin"));
        let recorded = match read(&file) {
            Some(recorded) => recorded,
            None => write(&file, request)?,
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
        Ok(fs::write(self.folder.join("index.json"), index)?)
    }

    fn used(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.used.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn read(file: &Path) -> Option<Recorded> {
    let bytes = decompress_to_vec_zlib(&fs::read(file).ok()?).ok()?;
    match postcard::from_bytes(&bytes).ok()? {
        EngineReply::Recorded(recorded) => recorded.ok(),
        _ => None,
    }
}

fn write(file: &Path, request: &RecordingRequest) -> Result<Recorded> {
    // As in the page's worker, but without a time limit.
    let engine = Python {
        systems: faultline_systems::registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    };
    let recorded = engine.record(request)?;
    let reply = postcard::to_allocvec(&EngineReply::Recorded(Ok(recorded.clone())))?;
    fs::write(file, compress_to_vec_zlib(&reply, COMPRESSION_LEVEL))?;
    Ok(recorded)
}
