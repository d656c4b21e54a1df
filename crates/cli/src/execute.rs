//! Executing a run from its start to its end.

use faultline_lesson::Course;
use faultline_run::{Run, RunError};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::design::DESIGN;
use faultline_systems::text::readable;
use faultline_systems::{ParamError, ParamKind, ParamSpec, find};

use faultline_input::nearest::did_you_mean;

use crate::failure::{Failure, one_line, say};
use crate::program;

/// The most events in one run, over all its panes. A run that needs more is a mistake or comes from
/// a malicious link, and without a limit it could go on for days.
const EVENTS_MAX: u64 = 200_000_000;
/// Events between two checks of the limit.
const EVENTS_PER_BATCH: u64 = 1_000_000;

/// Opens a run and runs it up to its cursor.
///
/// `program` is the program's name in messages.
pub fn execute(course: &Course, run: Run, program: &str) -> Result<Session, Failure> {
    let params = params_of(&run).unwrap_or_default();
    let mut session = Session::open(course, run)
        .map_err(|error| Failure::Refused(format!("{error}{}", hint(&error, params))))?;
    let until = session.opens_at();
    advance_to_cursor(&mut session, until, program)?;
    Ok(session)
}

/// Runs a session up to its cursor after it was opened or changed, first recording its program up
/// to `until` if that is needed.
pub fn advance_to_cursor(session: &mut Session, until: Time, program: &str) -> Result<(), Failure> {
    if let Some(recording) = session.recording(until) {
        let recorded = program::record(&recording, program)?;
        session.play(recorded).map_err(Failure::refused)?;
    }
    settle(session)
}

/// Runs a session up to its cursor, within the limit on events.
pub fn settle(session: &mut Session) -> Result<(), Failure> {
    while !session.settle(EVENTS_PER_BATCH).reached {
        if session.events() > EVENTS_MAX {
            return Err(Failure::Failed(format!(
                "stopped at {} after {EVENTS_MAX} events, the limit for one run; use a shorter \
                 --until",
                readable(session.now())
            )));
        }
    }
    Ok(())
}

/// Notes on standard error which commands had no effect, and why, and whether the program was never
/// called. Neither is an error, but the user probably did not intend it.
pub fn note_ineffective_inputs(session: &Session) {
    for command in session.commands() {
        if let Some(why) = &command.refused {
            let line = format!(
                "note: at {}, {:?} had no effect: {why}",
                readable(command.at),
                command.text
            );
            say(&one_line(&line));
        }
    }
    if session.asked_nothing() {
        let choice = session.asking_choice();
        let hint = choice.map_or_else(String::new, |(param, (value, _))| {
            format!("; use --set {}={value}", param.name)
        });
        say(&format!("note: the run never called the program{hint}"));
    }
}

/// Warns if a replay's fingerprint is not the saved one, and returns the saved one in that case.
pub fn warn_if_different(session: &Session, saved: Option<u64>) -> Option<u64> {
    let now = session.fingerprint();
    let saved = saved.filter(|saved| *saved != now)?;
    say(&format!(
        "warning: this run replays differently than when it was saved (fingerprint {now:016x}, \
         saved as {saved:016x}); either the simulator has changed (see CHANGELOG.md) or the run \
         was edited"
    ));
    Some(saved)
}

/// The parameters of a run's system, or of its design.
fn params_of(run: &Run) -> Option<&'static [ParamSpec]> {
    let system = find(&run.system)?;
    let design = run.params.iter().find(|(name, _)| name == DESIGN).cloned();
    let values = system.values(design.as_slice());
    Some(values.map_or(system.params, |values| values.specs()))
}

/// A "did you mean" suggestion for an unknown parameter or choice.
fn hint(error: &RunError, params: &[ParamSpec]) -> String {
    match error {
        RunError::Param(ParamError::UnknownName { given, .. }) => {
            did_you_mean(given, params.iter().map(|spec| spec.name))
        }
        RunError::Param(ParamError::NotAllowed { name, given, .. }) => {
            match params
                .iter()
                .find(|spec| spec.name == *name)
                .map(|spec| spec.kind)
            {
                Some(ParamKind::Choice { options, .. }) => {
                    did_you_mean(given, options.iter().map(|(option, _)| *option))
                }
                _ => String::new(),
            }
        }
        _ => String::new(),
    }
}
