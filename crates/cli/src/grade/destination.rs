//! Checking and writing the file that `--out` names.

use std::fs;
use std::path::{self, Path};

use same_file::is_same_file;

use crate::failure::Failure;

/// Refuses, before any work is done, a file that is one of the inputs or lies within one.
pub fn check<'a>(out: &Path, inputs: impl IntoIterator<Item = &'a Path>) -> Result<(), Failure> {
    let folder = || path::absolute(out)?.with_file_name("").canonicalize();
    let resolved = out.canonicalize().or_else(|_| folder());
    let resolved = resolved.map_err(|_| refused(out, "its folder does not exist"))?;
    if out.is_dir() {
        return Err(refused(out, "it is a folder"));
    }
    // Comparing opens both paths, which for a pipe could wait for ever.
    let is_file_or_folder = |path: &&Path| path.is_file() || path.is_dir();
    for input in inputs.into_iter().filter(is_file_or_folder) {
        let mut ancestors = resolved.ancestors().filter(is_file_or_folder);
        if ancestors.any(|ancestor| is_same_file(ancestor, input).unwrap_or(false)) {
            let why = format!(
                "that would change the input {}; choose another place",
                input.display()
            );
            return Err(refused(out, &why));
        }
    }
    Ok(())
}

pub fn write(out: &Path, bytes: &[u8]) -> Result<(), Failure> {
    fs::write(out, bytes).map_err(|why| refused(out, &why.to_string()))
}

fn refused(out: &Path, why: &str) -> Failure {
    Failure::Refused(format!("cannot write {}: {why}", out.display()))
}
