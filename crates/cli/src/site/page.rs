//! Finding the built page, into which a course is put.

use std::env;
use std::path::{Path, PathBuf};

use faultline_site::{INDEX, Site};

use crate::failure::{Failure, say};

/// The page's folder in the release archive, beside the executable.
const IN_ARCHIVE: &str = "page";
/// Where `cargo xtask build` puts it in a checkout.
const IN_CHECKOUT: &str = "dist";

/// Reads the page in this folder, or else the one that belongs to the executable.
pub fn read(given: Option<&Path>) -> Result<Site, Failure> {
    let mut page = match given {
        Some(folder) => {
            Site::read(folder).map_err(|why| Failure::Refused(format!("--page: {why}")))
        }
        None => Site::read(&find()?).map_err(Failure::Failed),
    }?;
    // A development build has these for its tests.
    page.replace_folder("conformance", Default::default());
    Ok(page)
}

fn find() -> Result<PathBuf, Failure> {
    // The executable may have been started through a link.
    let program = env::current_exe().and_then(|path| path.canonicalize());
    let beside = program.unwrap_or_default().with_file_name(IN_ARCHIVE);
    if beside.join(INDEX).is_file() {
        return Ok(beside);
    }
    let here = env::current_dir().unwrap_or_default();
    let mut folders = beside.ancestors().chain(here.ancestors());
    let Some(checkout) = folders.find(|folder| is_checkout(folder)) else {
        return Err(Failure::Failed(format!(
            "there is no built page at {}; keep the release archive's {IN_ARCHIVE} folder beside \
             the executable, or name it with --page",
            beside.display()
        )));
    };
    let built = checkout.join(IN_CHECKOUT);
    if !built.join(INDEX).is_file() {
        return Err(Failure::Failed(format!(
            "there is no built page at {}; run `cargo xtask build`, or name one with --page",
            built.display()
        )));
    }
    say(&format!(
        "note: using the page in {}; after changing the Rust code, run `cargo xtask build` again",
        built.display()
    ));
    Ok(built)
}

fn is_checkout(folder: &Path) -> bool {
    folder.join("crates/xtask").is_dir() && folder.join("static/sw.js").is_file()
}
