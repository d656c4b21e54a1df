//! Finds the slip (a typical beginner's mistake) behind a failure, by experiment.
//!
//! The engine lists suspected slips, judging by a program's structure. Once the suite is over, each
//! is repaired in turn and the runs are repeated, so that the learner is only shown a repair that
//! works. If an error message already includes advice from the engine, that repair is tested in the
//! same way, and the advice is removed if it breaks a run that passed.
//!
//! A *control* is another edit that must fail the tests, such as deleting the suspected code. If a
//! control passes too, the tests are no evidence for the repair.

use std::collections::VecDeque;
use std::mem;

use faultline_run::Runner;
use faultline_run::slip::{Confidence, Slip, with_stop};

use crate::suite::{Failure, Kind, Options, Row, SEARCH, Verdict};
use crate::test_runner::case::Case;
use crate::test_runner::judge::{Outcome, Subject};

/// The search may make this many runs on top of three passes over the suite. Those passes allow for
/// one repair that is insufficient, one that is sufficient, and one control.
const EXTRA_RUNS: usize = 40;
/// The most lines that a program may have for the weakest suspicions (`Confidence::Possible`) to be
/// tried. A longer program is past the first exercises, and has too many operators to try changing.
const GUESSING_LINES_MAX: usize = 80;
/// A repair may multiply the messages of a run that already passed by this much, and add the second
/// number. One that sends more has hidden the slip under a flood.
const MESSAGES_ALLOWED: (u64, u64) = (3, 100);
/// The sentence appended to advice whose repair broke no passing run, but left a run failing.
const INSUFFICIENT_NOTE: &str = "That alone does not make the tests pass.";

/// One of the suite's runs.
struct PlannedRun {
    row: usize,
    /// Its index among the runs of its row.
    column: usize,
    case: Case,
}

/// A repair that is being tried: first on the run that failed, then on each of the suite's runs.
struct Trial {
    slip: Slip,
    /// How many of the trial's runs have been made or skipped.
    done: usize,
    is_sufficient: bool,
    /// Whether the repair has passed every run, and its last control is now being tried.
    is_trying_control: bool,
}

/// The search for a slip, one run at a time.
pub(crate) struct Adviser {
    plan: Vec<PlannedRun>,
    is_whole_suite: bool,
    /// The first of the most serious failures, until the search is over.
    failed: Option<(usize, Case, Failure)>,
    suspects: Option<VecDeque<Slip>>,
    trial: Option<Trial>,
    runs: usize,
    /// The best repair so far.
    best_repair: Option<Trial>,
    /// The messages that the learner's program sends in the first run that it passes.
    usual_messages: Option<u64>,
}

impl Adviser {
    pub fn new(plan: Vec<(usize, Case)>, options: &Options) -> Self {
        let mut planned: Vec<PlannedRun> = Vec::new();
        for (row, case) in plan {
            let column = planned.iter().filter(|earlier| earlier.row == row).count();
            planned.push(PlannedRun { row, column, case });
        }
        Self {
            plan: planned,
            is_whole_suite: options.only.is_empty(),
            failed: None,
            suspects: None,
            trial: None,
            runs: 0,
            best_repair: None,
            usual_messages: None,
        }
    }

    /// Records a run that did not pass.
    pub fn record_failure(&mut self, row: usize, case: &Case, failure: &Failure) {
        let is_worst =
            (self.failed.as_ref()).is_none_or(|(.., known)| failure.rank() < known.rank());
        if is_worst && failure.verdict == Verdict::Failed {
            self.failed = Some((row, case.clone(), failure.clone()));
        }
    }

    pub fn is_over(&self) -> bool {
        self.failed.is_none()
    }

    /// Makes the next run, or adds its advice to the rows; false if nothing was left to do.
    pub fn advance(
        &mut self,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &mut [Row],
    ) -> bool {
        let Some((.., failure)) = &self.failed else {
            return false;
        };
        let progress = if failure.has_advice {
            self.try_engine_advice(runner, subject, rows)
        } else {
            self.try_next_suspect(runner, subject, rows)
        };
        if progress.is_none() {
            self.conclude(rows);
        }
        true
    }

    fn conclude(&mut self, rows: &mut [Row]) {
        let (Some((.., failed)), Some(trial)) = (self.failed.take(), self.best_repair.take())
        else {
            return;
        };
        let failures = rows.iter_mut().filter_map(|row| row.failure.as_mut());
        let is_explained =
            |failure: &Failure| trial.is_sufficient || failure.rank() == failed.rank();
        for failure in failures.filter(|failure| is_explained(failure) && !failure.has_advice) {
            failure.found.extend([" ", &with_stop(&trial.slip.advice)]);
            // A partial repair applies only part of its advice. If it fails, do not call the advice
            // insufficient, since following all of it might have been enough.
            if !trial.is_sufficient && !trial.slip.is_partial {
                failure.found.extend([" ", INSUFFICIENT_NOTE]);
            }
            if failure.traceback.is_empty() {
                failure.line = Some(trial.slip.line);
            }
        }
    }

    /// Tries the advice that came with an error on the next run. The engine has already checked
    /// that the advice removes the error itself. Returns `None` when nothing is left to try.
    fn try_engine_advice(
        &mut self,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &mut [Row],
    ) -> Option<()> {
        let (_, case, failure) = self.failed.as_ref()?;
        let mut trial = self.trial.take().or_else(|| {
            let request = case.request(&subject.suite, &subject.code);
            let slip = runner.slip_behind(&request, subject.suite.steps)?;
            // Do not test a partial repair. It applies only part of the advice, so it is expected
            // to fail.
            (!slip.is_partial && failure.found.contains(&slip.advice)).then(|| Trial::new(slip))
        })?;
        let advice = format!(" {}", with_stop(&trial.slip.advice));
        let has_passed = |run: &PlannedRun| run.verdict(rows) == Some(Verdict::Passed);
        let (planned, outcome) = self.run_trial(&trial, runner, subject, rows)?;
        let has_failed = !outcome.failures.is_empty();
        let replacement = if has_failed && planned.is_some_and(has_passed) {
            String::new()
        } else {
            trial.is_sufficient &= !has_failed;
            if self.advance_trial(&mut trial, |run| !has_passed(run)) {
                self.trial = Some(trial);
                return Some(());
            }
            (!trial.is_sufficient).then(|| format!("{advice} {INSUFFICIENT_NOTE}"))?
        };
        for failure in rows.iter_mut().filter_map(|row| row.failure.as_mut()) {
            failure.found = failure.found.replace(&advice, &replacement);
        }
        None
    }

    /// Makes a trial's next run. Also returns its entry in the plan, or `None` for the run that
    /// originally failed.
    fn run_trial(
        &self,
        trial: &Trial,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &[Row],
    ) -> Option<(Option<&PlannedRun>, Outcome)> {
        let (row, case, _) = self.failed.as_ref()?;
        let control = trial
            .slip
            .controls
            .last()
            .filter(|_| trial.is_trying_control);
        let code = control.or(trial.slip.repaired.as_ref())?;
        let planned = trial.done.checked_sub(1).map(|index| &self.plan[index]);
        let outcome = match planned {
            Some(run) => run.execute(runner, subject, rows, code),
            // The case that failed already includes its random faults, so none are added.
            None => run_with_code(runner, subject, code, &rows[*row].id, case, None),
        };
        Some((planned, outcome))
    }

    /// Moves a trial on to its next run; false if there is none. Once a repair is known to be
    /// insufficient, runs whose failure would be no evidence against it are skipped.
    fn advance_trial(
        &self,
        trial: &mut Trial,
        is_uninformative: impl Fn(&PlannedRun) -> bool,
    ) -> bool {
        let ahead = self.plan[trial.done..].iter();
        let skipped = ahead.take_while(|run| !trial.is_sufficient && is_uninformative(run));
        trial.done += 1 + skipped.count();
        trial.done <= self.plan.len()
    }

    /// Makes the next run with a suspected slip repaired. Returns `None` when the search is over.
    fn try_next_suspect(
        &mut self,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &[Row],
    ) -> Option<()> {
        if self.runs == 3 * self.plan.len() + EXTRA_RUNS {
            return None;
        }
        self.runs += 1;
        let mut trial = (self.trial.take()).or_else(|| self.next_suspect(runner, subject))?;
        let (.., failure) = self.failed.as_ref()?;
        let (planned, outcome) = self.run_trial(&trial, runner, subject, rows)?;
        if let Some(other) = outcome.failures.first() {
            if trial.is_trying_control {
                // The control has failed, as it should.
                trial.slip.controls.pop();
                return self.start_next_control(trial);
            }
            let is_no_worse = trial.slip.confidence == Confidence::Certain
                && (other.kind != Kind::Error || trial.slip.is_partial)
                && !outcome.is_exhausted
                && match planned {
                    Some(run) => run.fails(runner, subject, rows),
                    None => other.found != failure.found,
                };
            if !is_no_worse {
                // This repair made the run hit a resource limit, and the original failure was an
                // error. Such runs are too slow to repeat for every guess, so drop the weakest
                // suspects.
                if outcome.is_exhausted && failure.kind == Kind::Error {
                    (self.suspects.as_mut()?)
                        .retain(|slip| slip.confidence != Confidence::Possible);
                }
                return Some(());
            }
            trial.is_sufficient = false;
        }
        if self.is_wasteful(&trial, &outcome, runner, subject, rows) {
            return Some(());
        }
        // A partial repair may fail any run because of the part that it leaves out.
        let is_partial = trial.slip.is_partial;
        let is_uninformative =
            |run: &PlannedRun| is_partial || run.verdict(rows) == Some(Verdict::Failed);
        if self.advance_trial(&mut trial, is_uninformative) {
            self.trial = Some(trial);
        } else if !trial.is_sufficient {
            self.best_repair.get_or_insert(trial);
        } else if !trial.is_trying_control {
            return self.start_next_control(trial);
        }
        // If no branch above applied, a control has passed every run. The tests then cannot tell it
        // from the repair, so the trial is dropped.
        Some(())
    }

    /// Whether the trial's latest run is the first that the learner's program passes, and the repair
    /// made it send far more messages. A certain slip is worth repairing at any cost.
    fn is_wasteful(
        &mut self,
        trial: &Trial,
        outcome: &Outcome,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &[Row],
    ) -> bool {
        let has_passed = |run: &PlannedRun| run.verdict(rows) == Some(Verdict::Passed);
        let first = self.plan.iter().position(has_passed);
        let Some(index) = first.filter(|index| index + 1 == trial.done) else {
            return false;
        };
        if trial.is_trying_control || trial.slip.confidence == Confidence::Certain {
            return false;
        }
        let usual = *self.usual_messages.get_or_insert_with(|| {
            let code = subject.code.clone();
            self.plan[index]
                .execute(runner, subject, rows, &code)
                .messages
        });
        let (factor, extra) = MESSAGES_ALLOWED;
        outcome.messages > factor * usual + extra
    }

    /// Begins the next control of a repair that passes every run. If no control is left, accepts
    /// the repair and returns `None`.
    fn start_next_control(&mut self, trial: Trial) -> Option<()> {
        if trial.slip.controls.is_empty() {
            self.best_repair = Some(trial);
            return None;
        }
        self.trial = Some(Trial {
            done: 0,
            is_trying_control: true,
            ..trial
        });
        Some(())
    }

    fn next_suspect(&mut self, runner: &dyn Runner, subject: &Subject) -> Option<Trial> {
        let suspects = (self.suspects).get_or_insert_with(|| runner.slips(&subject.code).into());
        let may_guess = self.is_whole_suite
            && self.best_repair.is_none()
            && subject.suite.protocol.is_empty()
            && subject.code.lines().count() <= GUESSING_LINES_MAX;
        let slip = suspects.pop_front()?;
        (may_guess || slip.confidence != Confidence::Possible).then(|| Trial::new(slip))
    }
}

impl Trial {
    fn new(slip: Slip) -> Self {
        Self {
            slip,
            done: 0,
            is_sufficient: true,
            is_trying_control: false,
        }
    }
}

impl PlannedRun {
    /// The verdict on the learner's own program, unless the suite ended before this run.
    fn verdict(&self, rows: &[Row]) -> Option<Verdict> {
        rows[self.row].runs.get(self.column).copied()
    }

    /// Whether the learner's own program fails this run.
    fn fails(&self, runner: &dyn Runner, subject: &mut Subject, rows: &[Row]) -> bool {
        match self.verdict(rows) {
            Some(verdict) => verdict != Verdict::Passed,
            None => {
                let learner_code = subject.code.clone();
                !self
                    .execute(runner, subject, rows, &learner_code)
                    .failures
                    .is_empty()
            }
        }
    }

    fn execute(
        &self,
        runner: &dyn Runner,
        subject: &mut Subject,
        rows: &[Row],
        code: &str,
    ) -> Outcome {
        let scenario = &rows[self.row].id;
        let attempt = (scenario == SEARCH).then_some(self.case.seed);
        run_with_code(runner, subject, code, scenario, &self.case, attempt)
    }
}

/// Makes a run with another program in place of the learner's.
fn run_with_code(
    runner: &dyn Runner,
    subject: &mut Subject,
    code: &str,
    scenario: &str,
    case: &Case,
    attempt: Option<u64>,
) -> Outcome {
    let learner_code = mem::replace(&mut subject.code, code.to_owned());
    let outcome = subject.run(runner, scenario, &mut case.clone(), attempt);
    subject.code = learner_code;
    outcome
}
