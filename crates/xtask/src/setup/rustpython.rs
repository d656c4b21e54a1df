//! A one-line correction to RustPython for 32-bit targets.
//!
//! RustPython 0.5 packs two reference counts into one word, which leaves 15 bits for the strong
//! count on wasm32. Every object refers to its type, so a program with 32,768 live integers would
//! abort in the browser. The weak count is never incremented, so we give its bits to the strong one.
//! The corrected copy lives in the target folder and reaches cargo as a path override, which leaves
//! `Cargo.lock` and native builds alone.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use faultline_site::short_hash;
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::context::Context;
use crate::process;
use crate::site::copy_folder;

const PACKAGE: &str = "rustpython-common";
const VERSION: &str = "0.5.0";
const FILE: &str = "src/refcount.rs";
const ORIGINAL: &str = "const WEAK_WIDTH: u32 = TOTAL_COUNT_WIDTH / 2;";
const CORRECTED: &str =
    "const WEAK_WIDTH: u32 = if usize::BITS == 32 { 1 } else { TOTAL_COUNT_WIDTH / 2 };";

/// The value of cargo's `--config` that substitutes the corrected package.
pub fn path_override(context: &Context) -> Result<String> {
    let folder = context.wasm_target().join(copy_name(CORRECTED));
    if !folder.exists() {
        // Renamed last, so that an interrupted copy does not count as done.
        let partial = context.wasm_target().join(format!("{PACKAGE}-partial"));
        copy_folder(&source(context)?, &partial)?;
        let text = fs::read_to_string(partial.join(FILE))?;
        ensure!(text.contains(ORIGINAL), "{PACKAGE} has changed in {FILE}");
        fs::write(partial.join(FILE), text.replace(ORIGINAL, CORRECTED))?;
        fs::rename(partial, &folder)?;
    }
    let path = toml::Value::from(folder.to_string_lossy().into_owned());
    Ok(format!("paths=[{path}]"))
}

/// The name of the corrected copy's folder. It includes a hash of the correction, so that a copy
/// with another correction is never reused.
fn copy_name(corrected: &str) -> String {
    let patch = [FILE, ORIGINAL, corrected].join("\n");
    let hash = short_hash(Sha256::new_with_prefix(patch));
    format!("{PACKAGE}-{VERSION}-{hash}")
}

/// Where cargo has unpacked the package.
fn source(context: &Context) -> Result<PathBuf> {
    let line = "cargo metadata --format-version 1 --filter-platform wasm32-unknown-unknown";
    let metadata = process::capture(&mut process::from_line(line, &context.root))?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let mut packages = metadata["packages"].as_array().into_iter().flatten();
    packages
        .find(|package| package["name"] == PACKAGE && package["version"] == VERSION)
        .and_then(|package| Path::new(package["manifest_path"].as_str()?).parent())
        .map(Path::to_path_buf)
        .with_context(|| format!("Cargo.lock has no {PACKAGE} {VERSION}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_correction_gets_another_copy() {
        assert_ne!(copy_name(CORRECTED), copy_name(ORIGINAL));
    }
}
