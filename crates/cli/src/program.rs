//! Learner code on the command line: its file, and the engine that runs it.

use std::cell::{Cell, OnceCell};
use std::env;
use std::path::Path;
use std::rc::Rc;
use std::time::{Duration, Instant};

use cpu_time::ThreadTime;
use faultline_lesson::Course;
use faultline_run::{
    ErrorCause, MAX_CODE_BYTES, Panes, ProgramError, Recorded, RecordingRequest, Run, StackFrame,
};
use faultline_script::{Diagnosis, Exceeded, Limits, Python};
use faultline_session::Session;
use faultline_sim::Span;
use faultline_systems::{Lab, protocol, registry};

use crate::failure::{Failure, one_line, say};
use crate::{fallback, input, watchdog};

/// How much CPU time a run's program may take, unless [`TIME_VARIABLE`] says otherwise.
pub const TIME_MAX: Duration = Duration::from_secs(10);
const TIME_VARIABLE: &str = "FAULTLINE_TIME_LIMIT";
/// The name in messages of a program that came with a link or a run file.
pub const UNNAMED: &str = "program";
/// The usual suggestion in the error for an exceeded limit.
const SHORTER_RUN: &str = "a shorter run (--until) or a lighter workload";
/// An environment variable with which tests provoke an engine failure. If it holds a program's file
/// name, the engine panics when it checks the clock during that program.
const PANIC_FOR_TESTS: &str = "FAULTLINE_TEST_PANIC";

/// Reads a program. Lines may end as on Windows.
pub fn read(path: &Path) -> Result<String, Failure> {
    let refused = |why: String| Failure::Refused(format!("--code {}: {why}", path.display()));
    let text = input::text(path, "a program", MAX_CODE_BYTES).map_err(refused)?;
    if text.trim().is_empty() {
        return Err(refused("the file is empty".into()));
    }
    Ok(text)
}

/// A program's name in messages: its file's name.
pub fn name(path: &Path) -> String {
    let name = path.file_name().unwrap_or(path.as_os_str());
    name.to_string_lossy().into_owned()
}

/// Sets the parameter that makes a system call the run's program, such as `policy=custom`, unless
/// it is among those `chosen` with --set or the run's panes compare its values.
pub fn select(run: &mut Run, course: &Course, chosen: &[(String, String)]) {
    // A run that does not open is refused, with its reason, when it is executed.
    let Ok(session) = Session::open(course, run.clone()) else {
        return;
    };
    let code = session.system().code.as_ref();
    if code.is_none_or(|code| (code.needs)(&session.values()).is_some()) {
        return;
    }
    let Some((param, (value, _))) = session.asking_choice() else {
        return;
    };
    let compared = run.panes.iter().flat_map(|pane| &pane.set);
    if !chosen
        .iter()
        .chain(compared)
        .any(|(name, _)| name == param.name)
    {
        run.set(Panes::All, &[(param.name.to_owned(), value.to_owned())]);
    }
}

/// Starts a pane, with its program if it has one, and hands it to `work`.
///
/// # Errors
/// The program's error: `name:line:column: message`.
pub fn start<R>(
    run: &RecordingRequest,
    name: &str,
    work: impl FnOnce(&mut Lab) -> R,
) -> Result<R, Failure> {
    start_suggesting(run, name, SHORTER_RUN, work)
}

/// Like [`start`], but if a limit is exceeded, the error suggests `suggestion` instead of a shorter
/// run.
pub fn start_suggesting<R>(
    run: &RecordingRequest,
    name: &str,
    suggestion: &str,
    work: impl FnOnce(&mut Lab) -> R,
) -> Result<R, Failure> {
    let name = display_name(run, name);
    let result = timed_engine(name)?.start_or_diagnose(run, work);
    result.map_err(|diagnosis| refusal(&diagnosis, run, name, suggestion))
}

/// Records a program's behaviour throughout a run. If it fails, its output goes to standard error.
///
/// # Errors
/// The program's error: `name:line:column: message`.
pub fn record(recording: &RecordingRequest, name: &str) -> Result<Recorded, Failure> {
    let name = display_name(recording, name);
    let recorded = timed_engine(name)?.record_or_diagnose(recording);
    recorded.map_err(|diagnosis| {
        if !is_protocol_over_limit(diagnosis.error.cause, recording) {
            explain(&diagnosis.error, &recording.code, name);
        }
        refusal(&diagnosis, recording, name, SHORTER_RUN)
    })
}

/// Whether the run's program is its lesson's protocol, unchanged.
fn is_protocol(run: &RecordingRequest) -> bool {
    !run.protocol.is_empty() && run.code == run.protocol
}

fn display_name<'a>(run: &RecordingRequest, name: &'a str) -> &'a str {
    if name == UNNAMED && is_protocol(run) {
        protocol::FILE
    } else {
        name
    }
}

/// Whether the lesson's own protocol reached a limit only because the run is long, in which case no
/// line is to blame.
fn is_protocol_over_limit(cause: ErrorCause, run: &RecordingRequest) -> bool {
    is_protocol(run) && Exceeded::of(cause).is_some()
}

fn refusal(diagnosis: &Diagnosis, run: &RecordingRequest, name: &str, suggestion: &str) -> Failure {
    let error = &diagnosis.error;
    if diagnosis.missing_parameter == Some(fallback::SERVICES) {
        return Failure::NeedsServices(format!("{name}:{error}"));
    }
    let Some(limit) = Exceeded::of(diagnosis.error.cause) else {
        return failure(diagnosis, name);
    };
    let remedy = match limit {
        Exceeded::Time => format!(", or allow more time, as in {TIME_VARIABLE}=5m"),
        _ => String::new(),
    };
    let advice = format!("Try {suggestion}{remedy}");
    Failure::Refused(match limit {
        _ if is_protocol(run) => format!("{name}: this run reached the {limit}. {advice}"),
        Exceeded::Memory => format!("{name}:{error}"),
        _ => format!("{name}:{error}. {advice}"),
    })
}

fn failure(diagnosis: &Diagnosis, name: &str) -> Failure {
    let text = format!("{name}:{}", diagnosis.error);
    match diagnosis.error.cause {
        ErrorCause::Engine => Failure::Undecided(text),
        _ => Failure::Refused(text),
    }
}

/// Writes a failed program's output to standard error, with a traceback if it has several frames.
pub fn explain(error: &ProgramError, code: &str, name: &str) {
    error.printed.iter().for_each(|line| say(line));
    if error.traceback.len() < 2 {
        return;
    }
    say("Traceback (most recent call last):");
    for StackFrame { function, line } in &error.traceback {
        let text = code.lines().nth(line.saturating_sub(1) as usize);
        say(&one_line(&format!(
            "  File \"{name}\", line {line}, in {function}"
        )));
        say(&one_line(&format!(
            "    {}",
            text.unwrap_or_default().trim()
        )));
    }
}

/// The engine with limits on steps and memory but none on time, so that its results are the same on
/// every machine.
pub fn engine(name: &str) -> Python<'_> {
    watchdog::start(name, 2);
    Python {
        systems: registry(),
        name,
        limits: Limits {
            clock: panicking_test_clock(name),
            ..Limits::default()
        },
        progress: &|_| {},
    }
}

/// The engine with a limit on CPU time as well, for a run that a user is waiting for.
pub fn timed_engine(name: &str) -> Result<Python<'_>, Failure> {
    let limit = time_limit()?;
    let mut engine = engine(name);
    engine.limits.clock.get_or_insert(Rc::new(cpu_timer(limit)));
    Ok(engine)
}

/// Says whether this thread has used `limit` of CPU time since the first call. Time spent waiting
/// for a core or for another thread's run does not count, so a busy machine cannot fail a program.
fn cpu_timer(limit: Duration) -> impl Fn() -> bool {
    let start = OnceCell::new();
    // Reading CPU time takes a system call, so it is put off until the limit could be reached.
    let next_reading = Cell::new(Instant::now());
    move || {
        let now = Instant::now();
        if now < next_reading.get() {
            return false;
        }
        let remaining = limit.saturating_sub(start.get_or_init(ThreadTime::now).elapsed());
        next_reading.set(now + remaining);
        remaining.is_zero()
    }
}

fn time_limit() -> Result<Duration, Failure> {
    let Some(given) = env::var_os(TIME_VARIABLE).filter(|given| !given.is_empty()) else {
        return Ok(TIME_MAX);
    };
    match given.to_string_lossy().parse::<Span>() {
        Ok(limit) => Ok(Duration::from_nanos(limit.as_nanos())),
        Err(why) => Err(Failure::Refused(format!("{TIME_VARIABLE}: {why}"))),
    }
}

/// A clock that panics when the engine reads it, if a test has asked for that.
pub fn panicking_test_clock(name: &str) -> Option<Rc<dyn Fn() -> bool>> {
    let is_requested = std::env::var(PANIC_FOR_TESTS).is_ok_and(|file| file == name);
    is_requested.then(|| Rc::new(|| -> bool { panic!("{PANIC_FOR_TESTS} is set") }) as _)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_limit_counts_work_and_not_waiting() {
        let limit = Duration::from_millis(100);
        let is_time_up = cpu_timer(limit);
        assert!(!is_time_up());
        std::thread::sleep(2 * limit);
        assert!(!is_time_up());
        while !is_time_up() {}
    }
}
