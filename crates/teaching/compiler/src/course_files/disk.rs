//! Access to files. WebAssembly has none of its own, so there the host provides it.

use std::ffi::OsString;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::{fs, io, process};

/// A file or a folder within a folder.
pub struct Entry {
    /// Its name.
    pub name: OsString,
    /// A file's length; none for a folder.
    pub bytes: Option<u64>,
}

/// Somewhere that has files and folders.
pub trait Disk: Sync {
    /// A folder's entries.
    fn list(&self, folder: &Path) -> io::Result<Vec<Entry>>;

    /// A file's content.
    fn read(&self, file: &Path) -> io::Result<Vec<u8>>;

    /// Writes a file and any missing folders. Nobody can see it half written.
    fn write(&self, file: &Path, content: &[u8]) -> io::Result<()>;

    /// Deletes a file, or a folder with all that it contains.
    fn remove(&self, path: &Path) -> io::Result<()>;
}

/// The operating system's files.
pub struct FileSystem;

impl Disk for FileSystem {
    fn list(&self, folder: &Path) -> io::Result<Vec<Entry>> {
        let describe = |entry: io::Result<fs::DirEntry>| {
            let entry = entry?;
            // List a broken symlink as an empty file, so that it is an error only if it is read.
            let bytes = match fs::metadata(entry.path()) {
                Ok(data) => (!data.is_dir()).then_some(data.len()),
                Err(_) => Some(0),
            };
            let name = entry.file_name();
            Ok(Entry { name, bytes })
        };
        fs::read_dir(folder)?.map(describe).collect()
    }

    fn read(&self, file: &Path) -> io::Result<Vec<u8>> {
        fs::read(file)
    }

    fn write(&self, file: &Path, content: &[u8]) -> io::Result<()> {
        static WRITTEN: AtomicU64 = AtomicU64::new(0);
        let count = WRITTEN.fetch_add(1, Ordering::Relaxed);
        let partial = file.with_file_name(format!(".{}-{count}.partial", process::id()));
        file.parent().map_or(Ok(()), fs::create_dir_all)?;
        fs::write(&partial, content)?;
        fs::rename(partial, file)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        if path.is_dir() {
            fs::remove_dir_all(path)
        } else {
            fs::remove_file(path)
        }
    }
}
