//! Runs one case, and checks it against the suite's requirements.

use faultline_run::explore::{inject_random_faults, is_driven};
use faultline_run::slip::with_stop;
use faultline_run::{ErrorCause, ProgramError, Runner, TimedCommand};
use faultline_sim::Time;
use faultline_systems::checker::Violation;
use faultline_systems::commands::Names;
use faultline_systems::text::grouped;
use faultline_systems::{Lab, find, hosted};

use crate::suite::{Failure, Kind, Requirement, Suite, Verdict};
use crate::test_runner::case::Case;
use crate::test_runner::requirement::check;
use crate::test_runner::timeline::CaseEvent;
use crate::test_runner::{evidence, occasion, omitted, runaway};
use crate::{Readings, fragment};

/// The most simulation events allowed in one run.
pub(crate) const EVENTS_MAX: u64 = 5_000_000;
const MILLISECOND_NS: u64 = 1_000_000;

/// A program under test.
pub(crate) struct Subject {
    pub suite: Suite,
    pub code: String,
}

/// The result of one run.
pub(crate) struct Outcome {
    /// The run's failures, the most serious first; empty if it passed.
    pub failures: Vec<Failure>,
    /// Whether the program got as far as starting a run.
    pub has_started: bool,
    /// Whether the program's messages or timers multiplied, or it reached the limit on steps,
    /// memory or events. Such runs are very slow.
    pub is_exhausted: bool,
    /// How many messages were sent.
    pub messages: u64,
}

impl Subject {
    /// Runs a case of a scenario, and adds any random faults to `case`. They come from the suite's
    /// fault search if `attempt`, the number of the search's try, is given, and otherwise from the
    /// case's own nemesis.
    pub fn run(
        &self,
        runner: &dyn Runner,
        scenario: &str,
        case: &mut Case,
        attempt: Option<u64>,
    ) -> Outcome {
        self.run_and_inspect(runner, scenario, case, attempt, &mut |_| {})
    }

    /// Like [`run`](Self::run), but also passes the run to `inspect` unless it is cut short.
    pub fn run_and_inspect(
        &self,
        runner: &dyn Runner,
        scenario: &str,
        case: &mut Case,
        attempt: Option<u64>,
        inspect: &mut dyn FnMut(&Lab),
    ) -> Outcome {
        let request = case.request(&self.suite, &self.code);
        let until = Time::from_nanos(case.until);
        let mut violations = Vec::new();
        let mut has_started = false;
        let mut is_finished = true;
        let mut must_repeat = false;
        let mut runaway = None;
        let mut is_cut_short = false;
        let mut names = Vec::new();
        let mut messages = 0;
        let result = runner.run(&request, self.suite.steps, &mut |lab| {
            has_started = true;
            if let Some((search, attempt)) = self.suite.search.as_ref().zip(attempt) {
                inject_random_faults(lab, &search.faults, attempt, until, EVENTS_MAX);
                case.events = lab_commands(lab);
                must_repeat = is_driven(lab);
            } else if let Some(nemesis) = case.nemesis.take() {
                let faults = nemesis.inject(lab, case.seed, EVENTS_MAX);
                must_repeat = is_driven(lab) && !faults.is_empty();
                case.events
                    .extend(faults.into_iter().map(|commands| CaseEvent {
                        commands,
                        is_repaired: true,
                    }));
            }
            if must_repeat {
                return;
            }
            runaway = runaway::watch(lab, until, EVENTS_MAX);
            if runaway.is_some() {
                violations = self.final_violations(scenario, lab);
                is_cut_short = !violations.is_empty();
                if is_cut_short {
                    names = lab.node_names();
                    return;
                }
                runaway.take_if(|runaway| matches!(runaway, runaway::Runaway::Flood));
            }
            let events = EVENTS_MAX.saturating_sub(lab.events());
            is_finished = lab.seek(until, events).reached;
            inspect(lab);
            messages = lab.kernel().counts().sent;
            names = lab.node_names();
            let readings = Readings::of(lab);
            let mut protocol = hosted::Judge::new(lab, case.last_fault());
            let requirements = self.suite.requirements.iter();
            for requirement in requirements.filter(|requirement| requirement.applies_to(scenario)) {
                if let Err(violation) = check(requirement, lab, &readings, protocol.as_mut()) {
                    violations.push((requirement, violation));
                }
            }
        });
        if must_repeat {
            // The program inserts commands of its own in reaction to faults, and did so before
            // these were added. Run it again, now that the case includes them.
            return self.run_and_inspect(runner, scenario, case, None, inspect);
        }
        // If the run was cut short by a violation, report that violation rather than the limit that
        // the program went on to reach.
        let result = if is_cut_short { Ok(()) } else { result };
        let result = result.and_then(|()| {
            if is_finished {
                Ok(())
            } else {
                Err(too_many_events())
            }
        });
        let is_exhausted = result.as_ref().is_err_and(|error| {
            use ErrorCause::{CallSteps, Events, Memory, RunSteps, Runaway};
            matches!(
                error.cause,
                CallSteps | RunSteps | Memory | Events | Runaway
            )
        });
        let names = Names(&names);
        let mut failures: Vec<_> = match result {
            Err(error @ ProgramError { cause, .. }) => {
                let mut violation = Violation::new(with_stop(&error.message))
                    .on_line(Some(error.line).filter(|line| *line > 0));
                violation.is_undecided = cause == ErrorCause::Engine;
                // Finding where an error occurred means repeating the run. Skip that if the run hit
                // a resource limit, because it would be too slow, unless it was only the step limit
                // of a single call.
                let is_quick = !is_exhausted || cause == ErrorCause::CallSteps;
                let mut has_advice = error.has_advice;
                if has_started && is_quick && !violation.is_undecided {
                    (violation, has_advice) = self.locate(runner, case, violation, &error);
                }
                let expected = "The program runs without errors.";
                let mut failure = self.failure(case, Kind::Error, expected, violation, names);
                failure.traceback = error.traceback;
                failure.has_advice = has_advice;
                vec![failure]
            }
            Ok(()) => (violations.into_iter())
                .map(|(violated, violation)| {
                    self.failure(case, violated.kind, &violated.text, violation, names)
                })
                .collect(),
        };
        failures.sort_by_key(Failure::rank);
        let mut has_run_away = false;
        if let Some(failure) = failures.first_mut()
            && failure.verdict == Verdict::Failed
            && has_started
        {
            if let Some(runaway) = runaway.filter(|_| failure.kind != Kind::Error) {
                failure.found += &format!(" {runaway}");
                has_run_away = true;
            }
            if let Some(note) = omitted::note(&self.suite, scenario, case, names) {
                failure.found.extend([" ", &note]);
            }
        }
        Outcome {
            failures,
            has_started,
            is_exhausted: is_exhausted || has_run_away,
            messages,
        }
    }

    /// The violations that the rest of an unfinished run could not undo.
    fn final_violations(&self, scenario: &str, lab: &Lab) -> Vec<(&Requirement, Violation)> {
        let readings = Readings::of(lab);
        let requirements = self.suite.requirements.iter();
        requirements
            .filter(|requirement| {
                requirement.applies_to(scenario) && runaway::is_final(requirement)
            })
            .filter_map(|requirement| {
                Some((requirement, check(requirement, lab, &readings, None).err()?))
            })
            .filter(|(_, violation)| !violation.is_undecided)
            .collect()
    }

    /// Repeats a run that ended in an error, to see where and when that happens. Also returns
    /// whether its description has advice.
    fn locate(
        &self,
        runner: &dyn Runner,
        case: &Case,
        mut violation: Violation,
        error: &ProgramError,
    ) -> (Violation, bool) {
        let request = case.request(&self.suite, &self.code);
        let until = Time::from_nanos(case.until);
        let done = runner.run(&request, self.suite.steps, &mut |lab| {
            violation = occasion::locate(violation.clone(), error, lab, until, EVENTS_MAX);
        });
        // Prefer the repeated run's error message. The engine tests any advice in a message by
        // rerunning the request, and only this second request includes the random faults.
        if let Some(again) = done.err().filter(|again| again.line == error.line) {
            let [old, new] = [error, &again].map(|error| with_stop(&error.message));
            violation.found = violation.found.replacen(&old, &new, 1);
            return (violation, again.has_advice);
        }
        (violation, error.has_advice)
    }

    fn failure(
        &self,
        case: &Case,
        kind: Kind,
        expected: &str,
        violation: Violation,
        names: Names,
    ) -> Failure {
        let evidence = evidence::of(&violation, names, case.until);
        // Rounded up, so that the event has happened by the reported time.
        let [at, shows_at] = [evidence.at, violation.at.map_or(case.until, Time::as_nanos)]
            .map(|at| at.next_multiple_of(MILLISECOND_NS));
        let mut run = case.run(&self.suite, &self.code, at);
        if let Some(system) = find(&run.system) {
            run = run.with_all_params(system);
        }
        let timed = |command: &TimedCommand| {
            (
                Time::from_nanos(command.at).to_string(),
                command.text.clone(),
            )
        };
        Failure {
            verdict: if violation.is_undecided {
                Verdict::Undecided
            } else {
                Verdict::Failed
            },
            kind,
            seed: case.seed,
            expected: expected.to_owned(),
            found: violation.found,
            at_ms: at / MILLISECOND_NS,
            line: violation.line,
            traceback: Vec::new(),
            schedule: run.commands.iter().map(timed).collect(),
            link: fragment::of_run(&run).ok(),
            has_advice: false,
            evidence: Some(evidence),
            shows_at,
        }
    }
}

fn too_many_events() -> ProgramError {
    ProgramError {
        message: format!("The run takes more than {} events", grouped(EVENTS_MAX)),
        cause: ErrorCause::Events,
        ..ProgramError::default()
    }
}

fn lab_commands(lab: &Lab) -> Vec<CaseEvent> {
    let commands = lab.commands().into_iter();
    let events = commands.map(|command| CaseEvent::single(command.at.as_nanos(), &command.text));
    events.collect()
}
