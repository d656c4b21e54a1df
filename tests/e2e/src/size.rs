//! Download sizes of the published site.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};

/// The Python engine and the editor in `code/` load in the background, and have their own budget.
pub const ENGINE_BYTES_MAX: usize = 5_000_000;

/// A file's size after `gzip -9`, which a web server sends.
pub fn gzip_bytes(file: &Path) -> Result<usize> {
    const HEADER_AND_TRAILER: usize = 18;
    const LEVEL: u8 = 9;
    let content = fs::read(file).with_context(|| format!("reading {file:?}"))?;
    Ok(miniz_oxide::deflate::compress_to_vec(&content, LEVEL).len() + HEADER_AND_TRAILER)
}

/// The same for all files in `code/`, without the tapes, which belong to their lessons.
pub fn engine_gzip_bytes(site: &Path) -> Result<usize> {
    let mut folders = fs::read_dir(site)?.flatten();
    let files = folders.find_map(|folder| fs::read_dir(folder.path().join("code")).ok());
    let files = files.context("the site has no engine")?.flatten();
    let files = files.filter(|file| file.file_name() != "tapes");
    files.map(|file| gzip_bytes(&file.path())).sum()
}
