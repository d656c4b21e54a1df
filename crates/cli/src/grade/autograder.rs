//! `faultline autograder`: packs `grade` and a course for Gradescope.

use std::io::{Cursor, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use faultline_lesson::parser::Files;
use faultline_release::executable::check_glibc;
use zip::result::ZipResult;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::Task;
use crate::course::{lesson_named, read_files, suite_of};
use crate::failure::{Failure, say};
use crate::{destination, input};

const SETUP_SCRIPT: &str = include_str!("autograder/setup.sh");
const RUN_SCRIPT: &str = include_str!("autograder/run_autograder");
const EXECUTABLE_BYTES_MAX: usize = 1 << 30;

/// Write a Gradescope autograder for an exercise or for goals.
///
/// The zip file holds Faultline and your lessons, so it needs no network. It also holds the
/// solutions and the seed: do not give it to students.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    task: Task,
    /// The zip file to write.
    #[arg(long, value_name = "FILE", default_value = "autograder.zip")]
    out: PathBuf,
    /// This release's `faultline` for x86-64 Linux; defaults to the one that is running.
    #[arg(long, value_name = "FILE")]
    executable: Option<PathBuf>,
}

const EXAMPLES: &str = "\
Examples:
  faultline autograder 34-cut-cable --points 20 --seed random
  faultline autograder 09-bully --goal two-leaders --executable linux/faultline";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let task = &args.task;
    let course = task.course()?;
    let lesson = lesson_named(&course, &task.lesson)?;
    if task.required_goals(lesson)?.is_empty() {
        crate::evidence::note_if_missing(&suite_of(lesson, task.step.as_deref())?);
    }
    let folder = task.lessons.folder();
    let executable = args
        .executable
        .clone()
        .map_or_else(std::env::current_exe, Ok)?;
    destination::check(
        &args.out,
        folder.as_deref().into_iter().chain([&*executable]),
    )?;
    let lessons = folder.as_deref().map(read_files).transpose()?;
    let script = RUN_SCRIPT.replace("@TASK@", &arguments(task, lessons.is_some())?);
    let program = read_linux_executable(&executable)?;
    if let Err(why) = check_glibc(&program) {
        say(&format!(
            "warning: {} {why}; for Gradescope's default image, name the Linux archive's \
             faultline with --executable",
            executable.display()
        ));
    }
    let zip = pack(&script, &program, &lessons.unwrap_or_default());
    destination::write(
        &args.out,
        &zip.map_err(|why| Failure::Failed(why.to_string()))?,
    )?;
    writeln!(
        out,
        "Wrote {}. Upload it to a Gradescope programming assignment worth {} points.",
        args.out.display(),
        task.max_points()
    )?;
    Ok(ExitCode::SUCCESS)
}

/// The task as arguments of `grade`, quoted for a shell.
fn arguments(task: &Task, has_lessons: bool) -> Result<String, Failure> {
    let mut args = vec![
        task.lesson.clone(),
        format!("--seed={}", task.seed),
        format!("--points={}", task.max_points()),
        format!("--site={}", task.site),
    ];
    args.extend(task.step.iter().map(|id| format!("--step={id}")));
    args.extend(task.goal.iter().map(|id| format!("--goal={id}")));
    args.extend(has_lessons.then(|| "--lessons=source/lessons".to_owned()));
    shlex::try_join(args.iter().map(String::as_str)).map_err(Failure::refused)
}

fn read_linux_executable(executable: &Path) -> Result<Vec<u8>, Failure> {
    let refused = |why: &str| Failure::Refused(format!("{}: {why}", executable.display()));
    let bytes = input::bytes(executable, "an executable", EXECUTABLE_BYTES_MAX);
    let bytes = bytes.map_err(|why| refused(&why))?;
    // An ELF header names its machine at offset 18.
    if bytes.starts_with(b"\x7fELF") && bytes.get(18..20) == Some(&[0x3e, 0]) {
        Ok(bytes)
    } else {
        Err(refused(
            "Gradescope runs x86-64 Linux; name that archive's faultline with --executable",
        ))
    }
}

fn pack(script: &str, executable: &[u8], lessons: &Files) -> ZipResult<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let uncompressed = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, text) in [("setup.sh", SETUP_SCRIPT), ("run_autograder", script)] {
        zip.start_file(name, uncompressed.unix_permissions(0o755))?;
        // A checkout on Windows may have changed the line ends.
        zip.write_all(text.replace("\r\n", "\n").as_bytes())?;
    }
    zip.start_file("faultline", uncompressed.unix_permissions(0o755))?;
    zip.write_all(executable)?;
    for (path, text) in lessons {
        zip.start_file(format!("lessons/{path}"), uncompressed)?;
        zip.write_all(text.as_bytes())?;
    }
    Ok(zip.finish()?.into_inner())
}
