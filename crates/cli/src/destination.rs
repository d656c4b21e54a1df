//! Checking and writing the file that `--out` names.

use std::fs::{self, File};
use std::io::{self, Write as _};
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
    replace(out, bytes).map_err(|why| refused(out, &why.to_string()))
}

/// Writes beside a file and then renames, so that a failed write leaves the earlier file whole.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let earlier = fs::metadata(path).ok();
    let path = match &earlier {
        // A device or a pipe, such as /dev/stdout, cannot be replaced.
        Some(earlier) if !earlier.is_file() => return fs::write(path, bytes),
        Some(earlier) if earlier.permissions().readonly() => {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        Some(_) => path.canonicalize()?,
        None => path::absolute(path)?,
    };
    // Unlike an ordinary temporary file, this one gets the permissions of any new file.
    let folder = path.with_file_name("");
    let mut partial = tempfile::Builder::new().make_in(folder, |path| File::create_new(path))?;
    if let Some(earlier) = earlier {
        partial.as_file().set_permissions(earlier.permissions())?;
    }
    partial.as_file_mut().write_all(bytes)?;
    partial.as_file().sync_all()?;
    partial.persist(path)?;
    Ok(())
}

fn refused(out: &Path, why: &str) -> Failure {
    Failure::Refused(format!("cannot write {}: {why}", out.display()))
}
