//! Finding the built page, into which a course is put.

use std::path::Path;
use std::{env, fs};

use faultline_site::live::Live;
use faultline_site::{INDEX, NOTICES, SOURCE, Site};

use super::{Purpose, archive, cache, own_source};
use crate::failure::{Failure, say};

/// Where `cargo xtask build` puts the page in a checkout.
const CHECKOUT_PAGE_FOLDER: &str = "dist";

/// The name of the step that builds the page. Its progress bar fills twice: once for the build
/// tools, and once for the page.
pub const BUILDING: &str = "Building the page in two rounds (first start only)";

pub enum Page {
    Built(Site),
    Unbuilt(cache::Entry),
}

impl Page {
    /// The page in this folder, or else the one that belongs to the executable. Builds nothing.
    pub fn find(given: Option<&Path>, purpose: Purpose) -> Result<Self, Failure> {
        if let Some(folder) = given {
            let page =
                Site::read(folder).map_err(|why| Failure::Refused(format!("--page: {why}")))?;
            return Ok(Self::Built(page));
        }
        let archive_page = archive::path(archive::PAGE);
        if archive_page.join(INDEX).is_file() {
            return Site::read(&archive_page)
                .map(Self::Built)
                .map_err(Failure::Failed);
        }
        if let Some(page) = in_checkout(&archive_page)? {
            return Ok(Self::Built(page));
        }
        let entry = cache::Entry::new(own_source::read()?, purpose)?;
        match entry.read() {
            Some(page) => Ok(Self::Built(page)),
            None if cache::has_cargo() => Ok(Self::Unbuilt(entry)),
            None => Err(Failure::Failed(format!(
                "there is no built page at {}, and no cargo on PATH to build one; keep the release \
                 archive's {} folder beside the executable, name it with --page, or \
                 install Rust",
                archive_page.display(),
                archive::PAGE
            ))),
        }
    }

    pub fn is_built(&self) -> bool {
        matches!(self, Self::Built(_))
    }

    /// Returns the page, building it if necessary. That takes minutes, so check everything else
    /// first.
    pub fn get_or_build(self, live: &Live) -> Result<Site, Failure> {
        match self {
            Self::Built(page) => Ok(page),
            Self::Unbuilt(entry) => live.step(BUILDING, || entry.build(live)),
        }
    }
}

/// Adds the source archive that the page's licence notices refer to, if it is missing, as it is
/// after `cargo xtask serve`.
pub fn add_missing_source(page: &mut Site) -> Result<(), Failure> {
    if page.file(NOTICES).is_some() && page.file(SOURCE).is_none() {
        page.insert(SOURCE, own_source::read()?.zip()?);
    }
    Ok(())
}

/// The built page in a checkout that contains the executable or the working directory. The checkout
/// may have changed since a release executable was built, so such an executable accepts only a page
/// that was built from its own source.
fn in_checkout(archive_page: &Path) -> Result<Option<Site>, Failure> {
    let here = env::current_dir().unwrap_or_default();
    let mut folders = archive_page.ancestors().chain(here.ancestors());
    let Some(checkout) = folders.find(|folder| is_checkout(folder)) else {
        return Ok(None);
    };
    let folder = checkout.join(CHECKOUT_PAGE_FOLDER);
    let Some(page) = read_release_build(&folder) else {
        return Ok(None);
    };
    if own_source::checkout().is_none() {
        let has_same_source = own_source::read()?.is_in(page.file(SOURCE).unwrap_or_default());
        return Ok(has_same_source.then_some(page));
    }
    say(&format!(
        "note: using the page in {}; after changing the Rust code, run `cargo xtask build` again",
        folder.display()
    ));
    Ok(Some(page))
}

/// Reads the page in `folder` if it is a release build. Trunk also uses that folder for the
/// development site, which has no source archive, and for pages with a nonce that only Trunk's
/// server fills in. Neither may be published.
fn read_release_build(folder: &Path) -> Option<Site> {
    let html = fs::read_to_string(folder.join(INDEX)).ok()?;
    let page = Site::read(folder).ok()?;
    (page.file(SOURCE).is_some() && !html.contains("'nonce-")).then_some(page)
}

fn is_checkout(folder: &Path) -> bool {
    folder.join("crates/xtask").is_dir() && folder.join("static/sw.js").is_file()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_trunk_serve_leaves_behind_is_not_published() {
        let dist = env::temp_dir().join(format!("faultline-dist-{}", std::process::id()));
        fs::create_dir_all(&dist).unwrap();
        let write = |name: &str, text: &str| fs::write(dist.join(name), text).unwrap();
        let html = include_str!("../../../../index.html");
        write(INDEX, html);
        write("sw.js", include_str!("../../../../static/sw.js"));
        write("app.js", "");
        assert!(read_release_build(&dist).is_none());
        write(SOURCE, "");
        assert!(read_release_build(&dist).is_some());
        write(INDEX, &html.replace("script-src", "script-src 'nonce-X'"));
        assert!(read_release_build(&dist).is_none());
        fs::remove_dir_all(dist).unwrap();
    }
}
