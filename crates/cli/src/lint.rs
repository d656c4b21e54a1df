//! `faultline lint`: checks the lessons.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_course::{ProgramError, Recorded, RecordingRequest, Runner};
use faultline_script::ErrorCause;
use faultline_systems::Lab;
use faultline_systems::text::pluralise;

use crate::course::{COURSE_FILE, is_course, locate, nearest_folder, select};
use crate::failure::Failure;
use crate::program;

/// Check lesson folders for problems.
///
/// Each problem is reported on one line as `file:line:column: message`, which editors and CI
/// services can parse. The exit code is 0 if there are no problems, and 1 otherwise.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The folder that contains the lesson folders; defaults to the nearest `lessons` in or above
    /// the current directory.
    folder: Option<PathBuf>,
    /// The same, spelt as in the other commands.
    #[arg(long, value_name = "FOLDER", conflicts_with = "folder", hide = true)]
    lessons: Option<PathBuf>,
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
    // Who has unpacked a story may name the folder above the lessons, or the lesson's own.
    let near = [folder.clone(), folder.join("lessons"), folder.join("..")];
    let near = &near[..2 + usize::from(folder.join("lesson.toml").is_file())];
    let with_file = near.iter().find(|one| one.join(COURSE_FILE).is_file());
    let near = with_file.or_else(|| near.iter().find(|one| is_course(one)));
    let folder = near.unwrap_or(&folder);
    let selection = select(folder)?;
    // Built-in lessons were checked before the release.
    let mut faults = selection.lint(&|slug| !selection.is_included(slug), Some(&Engine));
    faults.extend(faultline_article::lint(&selection));
    for fault in &faults {
        writeln!(out, "{}", locate(Some(folder), &selection, fault))?;
    }
    let paths = selection.files().keys();
    let lessons = paths.filter(|path| path.ends_with("/lesson.toml")).count();
    writeln!(
        out,
        "{} checked: {}",
        pluralise(lessons, "lesson"),
        match faults.len() {
            0 => "no problems".to_owned(),
            count => pluralise(count, "problem"),
        }
    )?;
    Ok(if faults.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(1)
    })
}

/// Plays the lessons' programs.
pub struct Engine;

impl faultline_course::Engine for Engine {
    fn record(&self, recording: &RecordingRequest) -> Result<Recorded, ProgramError> {
        faultline_course::Engine::record(&program::engine(program::UNNAMED), recording)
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

    fn run_or_diagnose(
        &self,
        recording: &RecordingRequest,
        steps: u64,
        work: &mut dyn FnMut(&mut Lab),
    ) -> Result<(), (ProgramError, ErrorCause)> {
        program::engine(program::UNNAMED).run_or_diagnose(recording, steps, work)
    }
}
