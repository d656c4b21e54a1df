//! Judging one failed case again, after the program has been edited.

use std::cmp::Reverse;

use faultline_run::{RecordingRequest, RunError, Runner, TimedCommand};
use faultline_sim::{Fault, MessageAction, Time};
use faultline_systems::commands::Names;
use faultline_systems::{Lab, registry};

use crate::suite::{Failure, Scenario, Suite};
use crate::test_runner::case::Case;
use crate::test_runner::judge::{EVENTS_MAX, Subject};

/// Why a case cannot be judged.
#[derive(Debug, thiserror::Error)]
pub enum RetestError {
    /// The suite has no readable scenario of this name.
    #[error("This exercise has no test named “{0}”.")]
    UnknownScenario(String),
    /// The run is of another system, or does not have exactly one pane.
    #[error("This run is not one of this exercise's tests.")]
    OtherRun,
    /// The system does not accept its parameters or commands.
    #[error("This case cannot be run: {0}")]
    Invalid(#[from] RunError),
    /// The case's random faults name messages by number. After the program's edit, one would
    /// duplicate a message to a client, which the tests never do.
    #[error("This case no longer applies, because “{0}” now strikes another message.")]
    Outdated(String),
}

/// Judges a run by the requirements of the scenario with this name, which also decides its length.
/// Returns the most serious failure, or none for a pass.
///
/// # Errors
/// The run is not a fair test of its program.
pub fn retest(
    suite: Suite,
    scenario: &str,
    request: &RecordingRequest,
    runner: &dyn Runner,
) -> Result<Option<Failure>, RetestError> {
    if request.system != suite.system || request.panes.len() != 1 {
        return Err(RetestError::OtherRun);
    }
    let (id, planned) = plan(&suite, scenario, request)
        .ok_or_else(|| RetestError::UnknownScenario(scenario.to_owned()))?;
    let mut case = planned.replaced_by(&request.panes[0]);
    let request = case.request(&suite, &request.code);
    let subject = Subject {
        suite,
        code: request.code.clone(),
    };
    let outcome = subject.run(runner, &id, &mut case, None);
    if !outcome.has_started {
        // The engine reports an invalid command as an error of the program. Start the run without
        // the program, so that such a command is reported as `Invalid` instead.
        request.start(registry(), 0, None)?;
    }
    let failure = outcome.failures.into_iter().next();
    if failure.is_some() && planned.nemesis.is_some() && !outcome.is_exhausted {
        let scripted = planned.commands();
        let mut stray = None;
        let mut random = case.commands();
        random.retain(|command| !scripted.contains(command));
        // Any error of the program is among the failures already.
        let _ = runner.run(&request, subject.suite.steps, &mut |lab| {
            stray = random
                .iter()
                .find(|command| duplicates_for_client(lab, command));
        });
        if let Some(command) = stray {
            return Err(RetestError::Outdated(command.text.clone()));
        }
    }
    Ok(failure)
}

/// Finds the scenario with this name, and returns its ID and its case before shrinking. If several
/// share the name, picks the one whose timeline is most like the run's.
fn plan(suite: &Suite, name: &str, request: &RecordingRequest) -> Option<(String, Case)> {
    let search = suite.search_scenario();
    let named = suite
        .scenarios
        .iter()
        .chain(&search)
        .filter(|scenario| scenario.name == name);
    let planned = |scenario: &Scenario| {
        Some((
            scenario.id.clone(),
            Case::new(suite, scenario, request.seed).ok()?,
        ))
    };
    named.filter_map(planned).min_by_key(|(_, case)| {
        let commands = case.commands();
        let run_commands = &request.panes[0].commands;
        let shared = commands
            .iter()
            .filter(|command| run_commands.iter().any(|(at, _)| *at == command.at));
        (Reverse(shared.count()), commands.len())
    })
}

/// Whether a recorded command would now duplicate a message addressed to a client. A nemesis never
/// does that, but commands identify messages by number, and an edited program numbers them
/// differently.
fn duplicates_for_client(lab: &mut Lab, command: &TimedCommand) -> bool {
    let names = lab.node_names();
    let Some(Ok(Fault::Message {
        id,
        action: MessageAction::Duplicate,
    })) = command.fault(Names(&names))
    else {
        return false;
    };
    lab.seek(Time::from_nanos(command.at), EVENTS_MAX);
    lab.message(&Names(&names).message(id))
        .is_some_and(|message| {
            message.end.is_none()
                && lab
                    .fault_targets()
                    .iter()
                    .all(|node| names[node.index()] != message.to)
        })
}
