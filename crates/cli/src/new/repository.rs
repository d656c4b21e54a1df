//! `faultline new --course`: starts a repository that publishes a course with a release archive.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;
use std::str::FromStr;

use super::{COURSE, cannot_write, create};
use crate::course::{COURSE_FILE, FOLDER, misnamed_course_file};
use crate::failure::Failure;

const WORKFLOW: &str = ".github/workflows/pages.yml";
/// The tag of this program's own release.
const RELEASE: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// A repository on GitHub, as `OWNER/NAME`. It has no characters that are special in YAML or a
/// shell.
#[derive(Clone)]
pub struct Repository(String);

#[derive(Debug, thiserror::Error)]
#[error("expected a repository on GitHub, such as my-university/faultline")]
pub struct InvalidRepository;

impl FromStr for Repository {
    type Err = InvalidRepository;

    /// Parses `OWNER/NAME`, or the address that a browser or `git remote` shows for the repository.
    fn from_str(text: &str) -> Result<Self, InvalidRepository> {
        let mut hosts = ["https://github.com/", "github.com/", "git@github.com:"].into_iter();
        let path = hosts.find_map(|host| text.strip_prefix(host));
        let path = path.unwrap_or(text).trim_end_matches('/');
        let path = path.strip_suffix(".git").unwrap_or(path);
        let (owner, name) = path.split_once('/').ok_or(InvalidRepository)?;
        let is_name = |text: &str, punctuation: &str| {
            let is_allowed = |c: char| c.is_ascii_alphanumeric() || punctuation.contains(c);
            text.contains(char::is_alphanumeric) && text.chars().all(is_allowed)
        };
        if is_name(owner, "-_") && is_name(name, "-_.") {
            Ok(Self(path.to_owned()))
        } else {
            Err(InvalidRepository)
        }
    }
}

/// Adds the files that a folder lacks, so an existing course can get the workflow too.
pub fn start(
    folder: &Path,
    releases: &Repository,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    check_folder(folder)?;
    for (name, text) in files(releases, has_lessons(folder)) {
        let path = folder.join(name);
        if path.symlink_metadata().is_ok() {
            writeln!(out, "Kept {}", path.display())?;
            continue;
        }
        let parent = path.parent().unwrap_or(folder);
        fs::create_dir_all(parent).map_err(|why| cannot_write(parent, &why))?;
        create(&path, &text)?;
        writeln!(out, "Created {}", path.display())?;
    }
    writeln!(
        out,
        "To publish it:\n\
         1. Push the folder to a private repository on GitHub, because it will hold your solutions \
         and notes. Until step 2, the workflow fails with a reminder.\n\
         2. Choose Settings, Pages, Source: GitHub Actions.\n\
         3. Choose Actions, Pages, Run workflow, or push again.\n\
         The workflow needs the published release {RELEASE} of {}.\n\
         Pages in a private repository needs GitHub Pro, Team or Enterprise; without those, push \
         only the output of `faultline site` to a public one.",
        releases.0
    )?;
    Ok(ExitCode::SUCCESS)
}

fn check_folder(folder: &Path) -> Result<(), Failure> {
    let problem = if folder.as_os_str().is_empty() {
        "the course's folder needs a name, such as cs425, or . for the current one".to_owned()
    } else if folder.join(WORKFLOW).symlink_metadata().is_ok() {
        let workflow = folder.join(WORKFLOW);
        format!(
            "{} exists already; move it away, or choose another folder",
            workflow.display()
        )
    } else if folder.join(COURSE_FILE).exists() {
        format!(
            "{} is a lessons folder; name it `lessons`, and specify the folder above it",
            folder.display()
        )
    } else {
        // Refuse a misnamed course file, because writing a new one beside it would hide the
        // author's own.
        return misnamed_course_file(&folder.join(FOLDER)).map_or(Ok(()), Err);
    };
    Err(Failure::Refused(problem))
}

/// Whether the folder already has lessons. If so, its course does not include the built-in ones by
/// default.
fn has_lessons(folder: &Path) -> bool {
    let mut entries = fs::read_dir(folder.join("lessons"))
        .into_iter()
        .flatten()
        .flatten();
    entries.any(|entry| entry.path().join("lesson.toml").is_file())
}

/// The files to write, as paths and contents. The workflow is last, so that a command which fails
/// earlier can be repeated.
fn files(releases: &Repository, has_lessons: bool) -> [(&'static str, String); 5] {
    let workflow = include_str!("repository/pages.yml")
        .replace("\"RELEASE\"", &format!("\"{RELEASE}\""))
        .replace("\"REPOSITORY\"", &format!("\"{}\"", releases.0));
    let course = if has_lessons {
        COURSE.to_owned()
    } else {
        COURSE.replace("include = []", "include = [\"all\"]")
    };
    let edits = include_str!("repository/edits.md");
    [
        ("README.md", include_str!("repository/README.md").to_owned()),
        (".gitignore", "/public\n".to_owned()),
        ("lessons/course.toml", course),
        ("lessons/edits/README.md", edits.to_owned()),
        (WORKFLOW, workflow),
    ]
}
