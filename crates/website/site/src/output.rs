//! Writing a site into a folder that may also hold other people's files.
//!
//! A list in the folder records the hash of every file that was written. Only a file that still
//! has such a hash is ever replaced or deleted.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Component, Path};

use sha2::{Digest as _, Sha256};

use crate::{Files, INDEX, SERVICE_WORKER, cannot, short_hash};

/// The list: a hash and a name on each line.
pub const LIST: &str = ".faultline-site";
/// The temporary name under which each file is written, so that an interruption leaves no
/// half-written file.
const TEMPORARY_FILE: &str = ".faultline-site.partial";

/// Names with their hashes.
type FileHashes = BTreeSet<(String, String)>;

/// Writes a site, and deletes what an earlier call wrote that is no longer part of it.
///
/// # Errors
/// A file of somebody else's is in the way, in which case nothing is changed, or writing failed.
pub fn write(folder: &Path, files: &Files) -> Result<(), String> {
    let old = read_list(folder);
    let entry = |(name, content): (&String, &Vec<u8>)| (name.clone(), hash(content));
    let new: FileHashes = files.iter().map(entry).collect();
    let both = &old | &new;
    for name in files.keys() {
        check_replaceable(folder, name, &old, &both)?;
    }
    write_atomically(folder, LIST, format_list(&both).as_bytes())?;
    // Write the root's files last, so that a server never has a page whose files are missing.
    let (nested, root): (Vec<_>, Vec<_>) = files.iter().partition(|(name, _)| name.contains('/'));
    for (name, content) in nested.into_iter().chain(root) {
        write_atomically(folder, name, content)?;
    }
    for (name, _) in &old {
        if !files.contains_key(name) && is_ours(folder, name, &both) {
            remove(folder, name)?;
        }
    }
    write_atomically(folder, LIST, format_list(&new).as_bytes())
}

/// Creates the folder, and finds the likeliest obstacles to [`write()`] before a long build.
///
/// # Errors
/// The folder holds somebody else's site, or cannot be written to.
pub fn prepare(folder: &Path) -> Result<(), String> {
    let old = read_list(folder);
    for name in [INDEX, SERVICE_WORKER] {
        check_replaceable(folder, name, &old, &old)?;
    }
    write_atomically(folder, LIST, format_list(&old).as_bytes())
}

fn check_replaceable(
    folder: &Path,
    name: &str,
    old: &FileHashes,
    ours: &FileHashes,
) -> Result<(), String> {
    let path = folder.join(name);
    if path.symlink_metadata().is_err() || is_ours(folder, name, ours) {
        return Ok(());
    }
    let why = if old.iter().any(|(written, _)| written == name) {
        "has been changed since Faultline wrote it"
    } else {
        "was not written by Faultline"
    };
    Err(format!(
        "{} {why}; move it away, or choose another folder",
        path.display()
    ))
}

fn is_ours(folder: &Path, name: &str, ours: &FileHashes) -> bool {
    let content = fs::read(folder.join(name));
    content.is_ok_and(|content| ours.contains(&(name.to_owned(), hash(&content))))
}

fn hash(content: &[u8]) -> String {
    short_hash(Sha256::new().chain_update(content))
}

fn format_list(written: &FileHashes) -> String {
    let lines = written
        .iter()
        .map(|(name, hash)| format!("{hash} {name}\n"));
    lines.collect()
}

fn read_list(folder: &Path) -> FileHashes {
    let is_inside = |name: &str| {
        (Path::new(name).components()).all(|part| matches!(part, Component::Normal(_)))
    };
    let text = fs::read_to_string(folder.join(LIST)).unwrap_or_default();
    let entries = text.lines().filter_map(|line| line.split_once(' '));
    let entries = entries.filter(|(_, name)| is_inside(name));
    entries
        .map(|(hash, name)| (name.to_owned(), hash.to_owned()))
        .collect()
}

fn write_atomically(folder: &Path, name: &str, content: &[u8]) -> Result<(), String> {
    let path = folder.join(name);
    let partial = folder.join(TEMPORARY_FILE);
    let parent = path.parent().unwrap_or(folder);
    fs::create_dir_all(parent).map_err(|why| match why.kind() {
        ErrorKind::AlreadyExists => format!("{} is not a folder", parent.display()),
        _ => cannot("create", parent, why),
    })?;
    fs::write(&partial, content)
        .and_then(|()| fs::rename(&partial, &path))
        .map_err(|why| cannot("write", &path, why))
}

/// Deletes a file, and the folders that this leaves empty.
fn remove(folder: &Path, name: &str) -> Result<(), String> {
    let path = folder.join(name);
    fs::remove_file(&path).map_err(|why| cannot("delete", &path, why))?;
    for parent in path
        .ancestors()
        .skip(1)
        .take_while(|ancestor| *ancestor != folder)
    {
        if fs::remove_dir(parent).is_err() {
            break;
        }
    }
    Ok(())
}
