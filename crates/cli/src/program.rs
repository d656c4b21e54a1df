//! Learner code on the command line: its file, and the engine that runs it.

use std::path::Path;
use std::rc::Rc;
use std::time::{Duration, Instant};

use faultline_course::{Engine as _, MAX_CODE_BYTES, Recorded, RecordingRequest};
use faultline_script::{Limits, Starlark};
use faultline_systems::{Lab, registry};

use crate::failure::{Failure, say};
use crate::input;

/// How long a pane's program may run.
const TIME_MAX: Duration = Duration::from_secs(10);
/// How a program is called that came with a link or a run file.
pub const UNNAMED: &str = "program";

/// Reads a program. Lines may end as on Windows.
pub fn read(path: &Path) -> Result<String, Failure> {
    let refused = |why: String| Failure::Refused(format!("--code {}: {why}", path.display()));
    let text = input::text(path, "a program", MAX_CODE_BYTES).map_err(refused)?;
    if text.trim().is_empty() {
        return Err(refused("the file is empty".into()));
    }
    Ok(text)
}

/// How a program is called in messages: by its file's name.
pub fn name(path: &Path) -> String {
    let name = path.file_name().unwrap_or(path.as_os_str());
    name.to_string_lossy().into_owned()
}

/// Starts a pane, with its program if it has one, and hands it to `work`.
///
/// # Errors
/// What is wrong with the program: `name:line:column: message`.
pub fn start<R>(
    run: &RecordingRequest,
    name: &str,
    work: impl FnOnce(&mut Lab) -> R,
) -> Result<R, Failure> {
    let done = engine(name).start(run, work);
    done.map_err(|fault| Failure::Refused(format!("{name}:{fault}")))
}

/// Asks a run's program all that the run will ask it. What a program that fails has printed is said.
///
/// # Errors
/// What is wrong with the program: `name:line:column: message`.
pub fn record(recording: &RecordingRequest, name: &str) -> Result<Recorded, Failure> {
    engine(name).record(recording).map_err(|fault| {
        fault.printed.iter().for_each(|line| say(line));
        Failure::Refused(format!("{name}:{fault}"))
    })
}

/// The engine for a run that begins now.
pub fn engine(name: &str) -> Starlark<'_> {
    let end = Instant::now() + TIME_MAX;
    Starlark {
        systems: registry(),
        name,
        limits: Limits {
            clock: Some(Rc::new(move || Instant::now() > end)),
            ..Limits::default()
        },
        progress: &|_| {},
    }
}
