//! `faultline lint`: checks the lessons.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_course::{ProgramError, Recorded, RecordingRequest, Runner, lint};
use faultline_systems::Lab;

use crate::course::{nearest_folder, read_files};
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
}

const EXAMPLES: &str = "\
Examples:
  faultline lint
  faultline lint ../my-course/lessons";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let folder = args.folder.clone().or_else(nearest_folder).ok_or_else(|| {
        Failure::refused("there is no folder named lessons in or above this directory; specify one")
    })?;
    // Who has unpacked a story may name the folder above the lessons, or the lesson's own.
    let near = [folder.clone(), folder.join("lessons"), folder.join("..")];
    let near = near
        .into_iter()
        .take(2 + usize::from(folder.join("lesson.toml").is_file()))
        .find(|one| one.join("course.toml").is_file());
    let folder = near.unwrap_or(folder);
    let files = read_files(&folder)?;
    let faults = lint(&files, Some(&Engine));
    for fault in &faults {
        writeln!(
            out,
            "{}{}{fault}",
            folder.display(),
            std::path::MAIN_SEPARATOR
        )?;
    }
    let lessons = files
        .keys()
        .filter(|path| path.ends_with("/lesson.toml"))
        .count();
    writeln!(
        out,
        "{} checked: {}",
        counted(lessons, "lesson"),
        match faults.len() {
            0 => "no problems".to_owned(),
            count => counted(count, "problem"),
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
}

pub fn counted(count: usize, what: &str) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}
