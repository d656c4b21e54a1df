//! A copy of the site that a test may change.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use anyhow::{Context as _, Result};
use faultline_e2e::Visit;

/// A copy in a folder of its own.
pub struct SiteCopy(PathBuf);

impl SiteCopy {
    /// Copies the finished site.
    pub fn new(name: &str) -> Result<Self> {
        let copy = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name));
        copy.remove("")?;
        let dist = env::var_os("FAULTLINE_DIST").context("FAULTLINE_DIST is not set")?;
        copy_folder(Path::new(&dist), &copy.0)?;
        Ok(copy)
    }

    /// The copy's folder.
    pub fn folder(&self) -> &Path {
        &self.0
    }

    /// A visit that serves this copy.
    pub fn visit(&self) -> Visit {
        Visit {
            folder: Some(self.0.clone()),
            ..Visit::default()
        }
    }

    /// Removes a file that the published site keeps in the folder of its version.
    pub fn remove_asset(&self, name: &str) -> Result<()> {
        let folders = fs::read_dir(&self.0)?.flatten().map(|entry| entry.path());
        let mut files = folders
            .chain([self.0.clone()])
            .map(|folder| folder.join(name));
        let file = files.find(|file| file.is_file());
        Ok(fs::remove_file(
            file.with_context(|| format!("the site has no {name}"))?,
        )?)
    }

    /// Removes a file or folder from the copy. An empty name removes the whole copy.
    pub fn remove(&self, name: &str) -> Result<()> {
        let path = self.0.join(name);
        let removed = if path.is_dir() {
            fs::remove_dir_all(path)
        } else {
            fs::remove_file(path)
        };
        match removed {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error.into()),
            _ => Ok(()),
        }
    }
}

fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let to = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &to)?;
        } else {
            fs::copy(entry.path(), to)?;
        }
    }
    Ok(())
}
