//! Identifies the code that makes tapes and articles, by a hash of its source.
//!
//! Unlike a hash of the executable, it is the same natively and in WebAssembly, and it survives a
//! relink and any edit that cannot change the result.

use std::hash::Hasher as _;
use std::path::Path;
use std::{fs, io};

use twox_hash::XxHash64;

/// The folders of `crates` that this one and the Python engine build on.
const LAYERS: [&str; 6] = [
    "checkers",
    "protocols",
    "python",
    "simulator",
    "teaching",
    "website",
];
/// The crates in those folders that neither this crate nor the engine depends on. A test in xtask
/// checks the list.
const UNRELATED_CRATES: &str = include_str!("unrelated.txt");
/// The parts of a crate that are compiled into it.
const CRATE_PARTS: [&str; 5] = ["Cargo.toml", "build.rs", "fonts", "python", "src"];

fn main() -> io::Result<()> {
    let mut hash = XxHash64::with_seed(0);
    hash_path(Path::new("../../../Cargo.lock"), &mut hash)?;
    // These are compiled into `faultline_studio::design`.
    hash_path(Path::new("../../../examples/studio"), &mut hash)?;
    for layer in LAYERS.map(|layer| Path::new("../..").join(layer)) {
        for name in names_in(&layer)? {
            if UNRELATED_CRATES.lines().any(|unrelated| unrelated == name) {
                continue;
            }
            let parts = CRATE_PARTS.map(|part| layer.join(&name).join(part));
            for part in parts.iter().filter(|part| part.exists()) {
                hash_path(part, &mut hash)?;
            }
        }
    }
    println!("cargo::rustc-env=FAULTLINE_CODE={:016x}", hash.finish());
    Ok(())
}

fn hash_path(path: &Path, hash: &mut XxHash64) -> io::Result<()> {
    println!("cargo::rerun-if-changed={}", path.display());
    if path.is_dir() {
        for name in names_in(path)? {
            hash.write(name.as_bytes());
            hash_path(&path.join(name), hash)?;
        }
    } else {
        // Ignore line endings, because a page built on Linux also goes into the archive for
        // Windows.
        let mut content = fs::read(path)?;
        content.retain(|byte| *byte != b'\r');
        hash.write(&content);
    }
    Ok(())
}

/// The names in a folder, sorted, without the files that editors and Python leave there.
fn names_in(folder: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| !name.starts_with('.') && !name.ends_with('~') && name != "__pycache__");
    names.sort();
    Ok(names)
}
