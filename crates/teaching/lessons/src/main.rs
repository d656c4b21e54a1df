//! Compiles the lesson folders to the files that the page fetches:
//! `compile-lessons <lessons> [<output>]`.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use faultline_compiler::compile;
use faultline_lessons::{page_files, playgrounds, read_folder};

fn main() -> ExitCode {
    let mut arguments = env::args_os().skip(1).map(PathBuf::from);
    let Some(lessons) = arguments.next() else {
        eprintln!("usage: compile-lessons <lessons> [<output>]");
        return ExitCode::from(2);
    };
    // A hook of trunk's is told in the environment where the site is put together.
    let staging =
        || env::var_os("TRUNK_STAGING_DIR").map(|site| PathBuf::from(site).join("course"));
    let Some(output) = arguments.next().or_else(staging) else {
        eprintln!("no output folder given");
        return ExitCode::from(2);
    };
    match write(&lessons, &output) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

fn write(lessons: &Path, output: &Path) -> Result<(), String> {
    let sources = read_folder(lessons)?;
    let course = compile(&sources).map_err(|faults| {
        let lines = faults
            .iter()
            .map(|fault| format!("{}/{fault}", lessons.display()));
        lines.collect::<Vec<_>>().join("\n")
    })?;
    let files = page_files(&sources, &course, &playgrounds());
    fs::create_dir_all(output)
        .and_then(|()| {
            files
                .iter()
                .try_for_each(|(name, bytes)| fs::write(output.join(name), bytes))
        })
        .map_err(|error| format!("cannot write to {}: {error}", output.display()))
}
