//! `faultline lint`: checks the lessons.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_compiler::Selection;
use faultline_lesson::parser::Files;
use faultline_lesson::{Course, Lesson};
use faultline_run::{ProgramError, Recorded, RecordingRequest, Runner};
use faultline_systems::Lab;
use faultline_systems::text::pluralise;

use crate::course::{Base, COURSE_FILE, built_in, is_course, locate, nearest_folder, stray_edits};
use crate::failure::{Failure, one_line, say};
use crate::site::broker_diagnostic;
use crate::{program, progress};

/// Check lesson folders for problems.
///
/// Each problem is reported on one line as `file:line:column: message`, which editors and CI
/// services can parse. The exit code is 0 if there are no problems, and 1 otherwise.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The folder that contains the lesson folders, or one of those to play only that lesson;
    /// defaults to the nearest `lessons` in or above the current directory.
    folder: Option<PathBuf>,
    /// The same, spelt as in the other commands.
    #[arg(long, value_name = "FOLDER", conflicts_with = "folder", hide = true)]
    lessons: Option<PathBuf>,
    /// Play only the lessons that differ from the built-in ones, for a copy of the whole course.
    #[arg(long)]
    changed: bool,
    #[command(flatten)]
    base: Base,
}

const EXAMPLES: &str = "\
Examples:
  faultline lint
  faultline lint ../my-course/lessons";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let given = args.folder.clone().or_else(|| args.lessons.clone());
    let folder = given.or_else(nearest_folder).ok_or_else(|| {
        Failure::refused("there is no folder named lessons in or above this directory; specify one")
    })?;
    // Someone who has unpacked a story may name the folder above the lessons, or the lesson's own.
    let candidates = [folder.clone(), folder.join("lessons"), folder.join("..")];
    let candidates = &candidates[..2 + usize::from(folder.join("lesson.toml").is_file())];
    let with_file = candidates
        .iter()
        .find(|candidate| candidate.join(COURSE_FILE).is_file());
    let course_folder =
        with_file.or_else(|| candidates.iter().find(|candidate| is_course(candidate)));
    let is_lesson = course_folder == Some(&folder.join(".."));
    let lesson_folder = fs::canonicalize(&folder).ok().filter(|_| is_lesson);
    let only = lesson_folder.as_ref().and_then(|folder| folder.file_name());
    let is_wanted = |slug: &str| only.is_none_or(|only| only == slug);
    let folder = course_folder.unwrap_or(&folder);
    let selection = args.base.select_folder(folder)?;
    let parsed = selection.parse();
    // Built-in lessons were checked before the release.
    let unchanged = match parsed.unedited().filter(|_| args.changed) {
        Some(course) => unchanged(&selection, course, &built_in()?),
        None => Vec::new(),
    };
    let bar = progress::bar("Playing lessons", selection.slugs().len());
    let should_play = |slug: &str| {
        bar.inc(1);
        is_wanted(slug)
            && !selection.is_included(slug)
            && !unchanged.iter().any(|same| same == slug)
    };
    let mut diagnostics = parsed.lint(&should_play, Some(&Engine));
    drop(bar);
    diagnostics.extend(broker_diagnostic(&selection));
    if let Some(course) = parsed.unedited() {
        diagnostics.extend(faultline_assembler::article::lint(&selection, course));
    }
    let located = diagnostics
        .iter()
        .map(|diagnostic| locate(Some(folder), &selection, diagnostic));
    let strays = stray_edits(folder)
        .into_iter()
        .map(|stray| one_line(&stray.to_string()));
    let diagnostics: Vec<_> = located.chain(strays).collect();
    for diagnostic in &diagnostics {
        writeln!(out, "{diagnostic}")?;
    }
    for warning in parsed.edit_warnings() {
        say(&one_line(&format!(
            "warning: {}",
            locate(Some(folder), &selection, warning)
        )));
    }
    let paths = selection.files().keys();
    let slugs = paths.filter_map(|path| path.strip_suffix("/lesson.toml"));
    let lessons = slugs.filter(|slug| is_wanted(slug)).count();
    writeln!(
        out,
        "{} checked: {}",
        pluralise(lessons, "lesson"),
        match diagnostics.len() {
            0 => "no problems".to_owned(),
            count => pluralise(count, "problem"),
        }
    )?;
    Ok(if diagnostics.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(1)
    })
}

/// The lessons whose files are identical to a built-in lesson's. Their protocol, which may be in
/// another lesson's folder, must be unchanged too.
fn unchanged(selection: &Selection, course: &Course, built_in: &Files) -> Vec<String> {
    let is_unchanged = |lesson: &&Lesson| {
        let folder = format!("{}/", lesson.slug);
        let [current, original] = [selection.files(), built_in].map(|files| {
            let files = files.iter();
            files.filter(|(path, _)| path.starts_with(&folder))
        });
        let protocol = lesson.protocol();
        current.eq(original)
            && (protocol.is_empty() || built_in.values().any(|text| text == protocol))
    };
    let lessons = course.lessons.iter().filter(is_unchanged);
    lessons.map(|lesson| lesson.slug.clone()).collect()
}

/// Runs the lessons' Python programs for the lesson compiler.
pub struct Engine;

impl faultline_run::Engine for Engine {
    fn record(&self, recording: &RecordingRequest) -> Result<Recorded, ProgramError> {
        faultline_run::Engine::record(&program::engine(program::UNNAMED), recording)
    }

    fn runner(&self) -> Option<&dyn Runner> {
        Some(self)
    }
}

impl Runner for Engine {
    fn run(
        &self,
        recording: &RecordingRequest,
        steps: u64,
        work: &mut dyn FnMut(&mut Lab),
    ) -> Result<(), ProgramError> {
        program::engine(program::UNNAMED).run(recording, steps, work)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_changes_with_its_files_and_with_its_protocol() {
        let mut files = built_in().unwrap();
        for (path, text) in files.clone() {
            if let Some(name) = path.strip_prefix("47-paxos/")
                && name != "protocol.py"
            {
                files.insert(format!("99-same-protocol/{name}"), text);
            }
        }
        let slugs = ["01-nodes", "47-paxos", "99-same-protocol"].map(String::from);
        let mut selection = Selection::new(files.clone(), Files::new());
        selection.keep_only(&slugs).unwrap();
        let course = selection.compile().unwrap().course;
        let unchanged_apart_from = |file: &str| {
            let mut original = files.clone();
            original.get_mut(file).unwrap().push('\n');
            unchanged(&selection, &course, &original)
        };
        assert_eq!(unchanged_apart_from("course.toml"), slugs);
        assert_eq!(unchanged_apart_from("01-nodes/lesson.md"), slugs[1..]);
        assert_eq!(unchanged_apart_from("47-paxos/protocol.py"), slugs[..1]);
    }
}
