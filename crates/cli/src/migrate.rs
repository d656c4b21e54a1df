//! `faultline migrate`: converts lesson folders of release 4f50318.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use faultline_compiler::course_files::{ORIGINAL_SUFFIX, read_folder};
use faultline_compiler::lint;
use faultline_compiler::migrate::{Migrated, is_current, migrate};
use faultline_systems::text::pluralise;

use crate::destination;
use crate::failure::{Failure, one_line};
use crate::lint::Engine;

/// Convert lesson folders from release 0.0.1 to the current format.
///
/// Lessons are converted in place, and the originals are kept as lesson.toml.orig and
/// lesson.md.orig. No text is lost. The report lists what the author should review. The exit code
/// is 1 if a lesson could not be converted.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A course folder or a single lesson folder.
    folder: PathBuf,
}

const EXAMPLES: &str = "\
Examples:
  faultline migrate lessons
  faultline migrate lessons/05-sharding";

const ADVICE: &str = "\
The originals are beside the new files, as lesson.toml.orig and lesson.md.orig.
Whatever was shortened is in lesson.md in full. In every converted lesson, also review:
  - the step headings, which were made from the button labels;
  - `teaches`, the search terms, which holds only the old short title;
  - the comments in lesson.toml, which are now at the top;
  - prose that describes the picture, since the stages have been redrawn.
`faultline storyboard LESSON` shows all steps on one page.";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let mut converted = Vec::new();
    let mut failed = false;
    for folder in lesson_folders(&args.folder)? {
        let name = folder.display();
        match convert(&folder) {
            Ok(None) => writeln!(out, "{name}: already in the current format")?,
            Ok(Some(lesson)) => {
                writeln!(out, "{name}: converted")?;
                for line in lesson.attention {
                    writeln!(out, "  - {line}")?;
                }
                converted.push(folder);
            }
            Err(why) => {
                failed = true;
                writeln!(out, "{name}: not converted: {}", one_line(&why))?;
            }
        }
    }
    writeln!(out, "\n{} converted.", pluralise(converted.len(), "lesson"))?;
    if !converted.is_empty() {
        writeln!(out, "{ADVICE}")?;
        for diagnostic in remaining_diagnostics(&converted).unwrap_or_else(|why| vec![why]) {
            writeln!(out, "To fix: {diagnostic}")?;
        }
    }
    Ok(ExitCode::from(u8::from(failed)))
}

/// The lessons in a lesson's folder, a course's folder, or the folder above `lessons`.
fn lesson_folders(given: &Path) -> Result<Vec<PathBuf>, Failure> {
    let is_lesson = |folder: &Path| folder.join("lesson.toml").is_file();
    if is_lesson(given) {
        return Ok(vec![given.to_owned()]);
    }
    for course in [given.to_owned(), given.join("lessons")] {
        let entries = fs::read_dir(course).into_iter().flatten().flatten();
        let mut lessons: Vec<_> = entries
            .map(|entry| entry.path())
            .filter(|path| is_lesson(path))
            .collect();
        if !lessons.is_empty() {
            lessons.sort();
            return Ok(lessons);
        }
    }
    Err(Failure::Refused(format!(
        "found no lesson.toml in {}; specify a course folder or a lesson folder",
        given.display()
    )))
}

/// Converts the lesson in `folder` in place. Returns `None` if it needs no conversion.
fn convert(folder: &Path) -> Result<Option<Migrated>, String> {
    let files = read_folder(folder)?;
    if files
        .get("lesson.toml")
        .is_some_and(|text| is_current(text))
    {
        return Ok(None);
    }
    let lesson = migrate(&files, &Engine)?;
    let new = [
        ("lesson.md", &lesson.prose),
        ("lesson.toml", &lesson.manifest),
    ];
    // Back up both originals before either file is replaced.
    for (name, _) in new {
        let original = format!("{name}{ORIGINAL_SUFFIX}");
        back_up(&folder.join(name), &folder.join(&original))
            .map_err(|why| format!("{original}: {why}"))?;
    }
    for (name, text) in new {
        destination::replace(&folder.join(name), text.as_bytes())
            .map_err(|why| format!("{name}: {why}"))?;
    }
    Ok(Some(lesson))
}

fn back_up(file: &Path, copy: &Path) -> io::Result<()> {
    if !copy.exists() {
        destination::replace(copy, &fs::read(file)?)?;
    } else if fs::read(copy)? != fs::read(file)? {
        return Err(io::Error::other(
            "it already exists with different contents; move it away first",
        ));
    }
    Ok(())
}

/// Lint's findings for these lessons, which are all in one course.
fn remaining_diagnostics(lessons: &[PathBuf]) -> Result<Vec<String>, String> {
    let lessons: Vec<_> = lessons.iter().flat_map(fs::canonicalize).collect();
    let course = lessons.first().and_then(|lesson| lesson.parent());
    let course = course
        .filter(|course| course.join("course.toml").is_file())
        .ok_or("there is no course.toml beside the lesson's folder; move it into a course")?;
    let mut diagnostics = lint(&read_folder(course)?, Some(&Engine));
    diagnostics.retain(|diagnostic| {
        diagnostic
            .file
            .split_once('/')
            .is_none_or(|(slug, _)| lessons.iter().any(|lesson| lesson.ends_with(slug)))
    });
    Ok(diagnostics.iter().map(ToString::to_string).collect())
}
