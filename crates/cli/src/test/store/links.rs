//! The fixed names for a test's folder, such as `store/latest`.
//!
//! Windows lets few users create symbolic links, and some file systems have none.

#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_dir as symlink;
use std::path::Path;
use std::{fs, io};

use walkdir::WalkDir;

/// The file that marks a folder as our copy, which the next test may replace.
const COPY_MARKER: &str = ".copy-of";

/// Creates or replaces a link. An existing file or folder is left alone, unless it is our own copy.
pub fn link(target: &Path, name: &Path) -> io::Result<()> {
    if name.is_symlink() {
        // Windows treats a link to a folder as a folder.
        fs::remove_file(name).or_else(|_| fs::remove_dir(name))?;
    } else if name.join(COPY_MARKER).is_file() {
        fs::remove_dir_all(name)?;
    }
    symlink(target, name)
}

/// Gives a finished test another name. The results are safe in their own folder even if this fails.
pub fn link_or_copy(target: &Path, name: &Path) {
    let _ = link(target, name).or_else(|_| copy(target, name));
}

/// Copies a folder in place of a link. As with a link, `target` is relative to the folder that
/// holds `name`.
fn copy(target: &Path, name: &Path) -> io::Result<()> {
    let source = name.with_file_name(target);
    fs::create_dir(name)?;
    fs::write(name.join(COPY_MARKER), format!("{}\n", target.display()))?;
    for entry in WalkDir::new(&source).min_depth(1) {
        let entry = entry?;
        let from = entry.path();
        let to = name.join(from.strip_prefix(&source).map_err(io::Error::other)?);
        if entry.file_type().is_dir() {
            fs::create_dir(to)?;
        } else if fs::hard_link(from, &to).is_err() {
            fs::copy(from, to)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_stands_in_for_a_link_and_only_our_own_is_replaced() {
        let root = std::env::temp_dir().join(format!("faultline-links-{}", std::process::id()));
        let [first, second] = ["echo/1", "echo/2"].map(Path::new);
        for run in [first, second] {
            fs::create_dir_all(root.join(run).join("logs")).unwrap();
            fs::write(root.join(run).join("logs/n1"), run.to_str().unwrap()).unwrap();
        }
        let log = |folder: &str| fs::read_to_string(root.join(folder).join("logs/n1")).unwrap();

        copy(first, &root.join("latest")).unwrap();
        assert_eq!(log("latest"), "echo/1");
        link_or_copy(second, &root.join("latest"));
        assert_eq!([log("latest"), log("echo/1")], ["echo/2", "echo/1"]);
        link_or_copy(Path::new("2"), &root.join(first));
        assert_eq!(log("echo/1"), "echo/1");
        fs::remove_dir_all(root).unwrap();
    }
}
