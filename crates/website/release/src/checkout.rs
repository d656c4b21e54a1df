//! Which files of a checkout are Faultline's, as opposed to whatever else its owner keeps there.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::process::Command;

use walkdir::{DirEntry, WalkDir};

/// The files and folders at the top of a checkout that belong to the source.
const TOP_LEVEL_SOURCES: &str = ".cargo .ci .gitattributes .github .gitignore ARCHITECTURE.md CHANGELOG.md \
    CONTRIBUTING.md Cargo.lock Cargo.toml LICENSE README.md Trunk.toml crates docs \
    eslint.config.mjs examples index.html lessons mypy.ini package-lock.json package.json \
    requirements-dev.txt ruff.toml src static tests tsconfig.json webdriver.json";
/// Folders that tools make, at any depth.
const GENERATED_FOLDERS: [&str; 3] = ["target", "node_modules", "__pycache__"];
/// Git pathspecs for files that count as source even if they are untracked, because a build needs
/// new code before it has been added to git.
const NEW_CODE: [&str; 9] = [
    "crates/*/Cargo.toml",
    "crates/*/build.rs",
    "crates/*/programs/*.py",
    "crates/*/src/*.rs",
    "crates/python/script/python/*.py",
    "src/*.rs",
    "src/*.js",
    "static/*/*.css",
    "static/*/*.js",
];

/// The source files' paths, with `/` between folders. Links are never followed.
pub fn files(root: &Path) -> io::Result<Vec<String>> {
    let is_source = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        match entry.depth() {
            0 => true,
            1 => TOP_LEVEL_SOURCES
                .split_whitespace()
                .any(|known| known == name),
            _ => !name.starts_with('.') && !GENERATED_FOLDERS.contains(&&*name),
        }
    };
    let mut names = Vec::new();
    for entry in WalkDir::new(root).into_iter().filter_entry(is_source) {
        let entry = entry?;
        if entry.file_type().is_file()
            && let Some(name) = entry.path().strip_prefix(root).ok().and_then(Path::to_str)
        {
            names.push(name.replace('\\', "/"));
        }
    }
    if let Some(known) = known_to_git(root) {
        names.retain(|name| known.contains(name));
    }
    Ok(names)
}

/// The files that git knows. `None` for an unpacked download, even if it lies inside some other
/// repository.
fn known_to_git(root: &Path) -> Option<BTreeSet<String>> {
    let list = |options: &[&str], paths: &[&str]| {
        let mut git = Command::new("git");
        git.args(["ls-files", "-z"]).args(options).args(paths);
        let output = git.current_dir(root).output().ok()?;
        let text = String::from_utf8_lossy(&output.stdout);
        let names: BTreeSet<_> = text.split_terminator('\0').map(str::to_owned).collect();
        output.status.success().then_some(names)
    };
    let mut known = list(&[], &[]).filter(|tracked| tracked.contains("Cargo.lock"))?;
    known.extend(list(&["--others", "--exclude-standard"], &NEW_CODE)?);
    Some(known)
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::*;

    #[test]
    fn stray_and_ignored_files_are_left_out() {
        let root = &env::temp_dir().join(format!("faultline-checkout-{}", process::id()));
        let write = |names: &str| {
            for path in names.split(' ').map(|name| root.join(name)) {
                fs::create_dir_all(path.parent().unwrap()).unwrap();
                fs::write(path, "private.rs").unwrap();
            }
        };
        let found = || Vec::from_iter(BTreeSet::from_iter(files(root).unwrap())).join(" ");
        write(".gitignore Cargo.lock src/lib.rs");
        write(".env grades.csv hand-ins/ada.py static/.env target/a.rs crates/a/target/b.rs");
        assert_eq!(found(), ".gitignore Cargo.lock src/lib.rs");

        for arguments in [["init", "--quiet"], ["add", "."]] {
            let git = Command::new("git")
                .args(arguments)
                .current_dir(root)
                .status();
            assert!(git.unwrap().success());
        }
        write("src/new.rs src/private.rs src/ada.py lessons/ada.py static/token.txt");
        assert_eq!(found(), ".gitignore Cargo.lock src/lib.rs src/new.rs");
        fs::remove_dir_all(root).unwrap();
    }
}
