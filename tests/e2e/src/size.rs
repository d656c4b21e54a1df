//! Download sizes of the published site.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};

/// The download budget for the Python engine and the editor in `code/`. It is separate from the
/// page's, because they load in the background.
pub const ENGINE_BYTES_MAX: usize = 5_500_000;

/// A file's size after `gzip -9`, which a web server sends.
pub fn gzip_bytes(file: &Path) -> Result<usize> {
    const HEADER_AND_TRAILER: usize = 18;
    const LEVEL: u8 = 9;
    let content = fs::read(file).with_context(|| format!("reading {file:?}"))?;
    Ok(miniz_oxide::deflate::compress_to_vec(&content, LEVEL).len() + HEADER_AND_TRAILER)
}

/// The total gzipped size of the files in `code/`, without the tapes, which belong to their
/// lessons.
pub fn engine_gzip_bytes(site: &Path) -> Result<usize> {
    // The engine's module has a folder of its own, beside the version's.
    let folders = fs::read_dir(site)?.flatten();
    let folders = folders.flat_map(|folder| fs::read_dir(folder.path().join("code")));
    let files = folders.flatten().flatten();
    let files: Vec<_> = files.filter(|file| file.file_name() != "tapes").collect();
    let mut names = files.iter().map(fs::DirEntry::file_name);
    ensure!(
        names.any(|name| name == "engine_bg.wasm"),
        "the site has no engine"
    );
    files.iter().map(|file| gzip_bytes(&file.path())).sum()
}
