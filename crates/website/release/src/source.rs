//! Faultline's source in memory.
//!
//! The page's source serves twice: an installed `faultline` builds its page from it, and every site
//! carries it, as the LGPL requires. Students can read it there, so it has no lessons or tests.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use crate::checkout;

/// The files that the page needs besides the crates and `static`.
const PAGE_FILES: [&str; 10] = [
    ".cargo/config.toml",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE",
    "docs/maelstrom.md",
    "docs/nodes.md",
    "index.html",
    "package-lock.json",
    "package.json",
    // esbuild reads it.
    "tsconfig.json",
];

/// Files that the page does without, but that Cargo must find to accept the workspace.
const PLACEHOLDERS: [&str; 6] = [
    "crates/cli/src/main.rs",
    "tests/conformance/src/lib.rs",
    "tests/conformance/tests/speed.rs",
    "tests/e2e/src/lib.rs",
    "tests/e2e/tests/browser.rs",
    "tests/e2e/tests/figures.rs",
];

/// Files by their paths in a checkout, with `/` between folders.
#[derive(PartialEq, Eq)]
pub struct Source(BTreeMap<String, Vec<u8>>);

/// How much of a file is taken.
enum Inclusion {
    Content,
    NameOnly,
    Excluded,
}

impl Source {
    /// All the source in a checkout.
    ///
    /// # Errors
    /// A file cannot be read.
    pub fn complete(root: &Path) -> io::Result<Self> {
        Self::read(root, |_| Inclusion::Content)
    }

    /// The part that `cargo xtask page` needs.
    ///
    /// # Errors
    /// A file cannot be read.
    pub fn of_page(root: &Path) -> io::Result<Self> {
        Self::read(root, inclusion_in_page)
    }

    fn read(root: &Path, inclusion: fn(&str) -> Inclusion) -> io::Result<Self> {
        let mut files = BTreeMap::new();
        for name in checkout::files(root)? {
            let content = match inclusion(&name) {
                Inclusion::Content => fs::read(root.join(&name))
                    .map_err(|why| io::Error::new(why.kind(), format!("{name}: {why}")))?,
                Inclusion::NameOnly => Vec::new(),
                Inclusion::Excluded => continue,
            };
            files.insert(name, content);
        }
        Ok(Self(files))
    }

    /// The files.
    pub fn files(&self) -> &BTreeMap<String, Vec<u8>> {
        &self.0
    }

    /// Writes the files into a folder.
    ///
    /// # Errors
    /// A file cannot be written.
    pub fn write(&self, folder: &Path) -> io::Result<()> {
        for (name, content) in &self.0 {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            fs::write(path, content)?;
        }
        Ok(())
    }
}

impl FromIterator<(String, Vec<u8>)> for Source {
    fn from_iter<I: IntoIterator<Item = (String, Vec<u8>)>>(files: I) -> Self {
        Self(files.into_iter().collect())
    }
}

fn inclusion_in_page(name: &str) -> Inclusion {
    let parts: Vec<_> = name.split('/').collect();
    match parts[..] {
        _ if PAGE_FILES.contains(&name) => Inclusion::Content,
        _ if PLACEHOLDERS.contains(&name) => Inclusion::NameOnly,
        ["crates" | "tests", _, "Cargo.toml"] => Inclusion::Content,
        // Omit the CLI, whose lesson templates have solutions and hidden tests.
        ["crates", "cli", ..] => Inclusion::Excluded,
        ["crates", "xtask", "tests", ..] | ["crates", _, _, "tests", ..] => Inclusion::Excluded,
        // Some playground programs solve exercises, and the page is compiled without their text.
        ["crates", "protocols", .., "programs", _] => Inclusion::NameOnly,
        ["crates" | "examples" | "src" | "static", ..] => Inclusion::Content,
        _ => Inclusion::Excluded,
    }
}
