//! Finding the slip behind a failure by experiment.
//!
//! The engine suspects slips from a program's structure. Once the suite is over, each is repaired in
//! turn and the failing run is made again, so that the learner hears only of one that matters.

use std::collections::VecDeque;
use std::mem;

use faultline_curriculum::suite::{Failure, Kind, Options, Row, SEARCH, Verdict};
use faultline_run::Runner;
use faultline_run::slip::{Confidence, Slip, with_stop};

use crate::case::Case;
use crate::judge::Subject;

/// The runs that may be made, beyond as many as the suite has.
const EXTRA_RUNS: usize = 40;
/// A longer program is past the first exercises, and has too many operators to try.
const GUESSING_LINES_MAX: usize = 80;
/// Follows advice that no run has confirmed.
const UNTRIED: &str = "The failure may also have another cause.";

/// The search for a slip, one run at a time.
pub(crate) struct Adviser {
    /// All the suite's runs, each with its row.
    plan: Vec<(usize, Case)>,
    is_whole_suite: bool,
    /// The first of the most serious failures, until the search is over.
    failed: Option<(usize, Case, Failure)>,
    suspects: Option<VecDeque<Slip>>,
    /// How many runs the first suspect's repair has passed.
    passes: usize,
    runs: usize,
    culprit: Option<Slip>,
}

impl Adviser {
    pub fn new(plan: Vec<(usize, Case)>, options: &Options) -> Self {
        Self {
            plan,
            is_whole_suite: options.only.is_empty(),
            failed: None,
            suspects: None,
            passes: 0,
            runs: 0,
            culprit: None,
        }
    }

    /// Takes note of a run that did not pass.
    pub fn note(&mut self, row: usize, case: &Case, failure: &Failure) {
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
        if self.try_next(runner, subject, rows).is_some() {
            return true;
        }
        let Some((.., failed)) = self.failed.take() else {
            return false;
        };
        if let Some(slip) = &self.culprit {
            let failures = rows.iter_mut().filter_map(|row| row.failure.as_mut());
            for failure in failures.filter(|one| one.rank() == failed.rank() && !has_advice(one)) {
                failure.found.extend([" ", &with_stop(&slip.advice)]);
                if slip.repaired.is_none() {
                    failure.found.extend([" ", UNTRIED]);
                } else if failure.traceback.is_empty() {
                    failure.line = Some(slip.line);
                }
            }
        }
        true
    }

    /// None when the search is over.
    fn try_next(&mut self, runner: &dyn Runner, subject: &mut Subject, rows: &[Row]) -> Option<()> {
        let (failed_row, failed_case, failure) = self.failed.as_ref()?;
        if has_advice(failure) || self.runs == self.plan.len() + EXTRA_RUNS {
            return None;
        }
        let suspects = self
            .suspects
            .get_or_insert_with(|| runner.slips(&subject.code).into());
        let slip = suspects.pop_front()?;
        let may_guess = self.is_whole_suite
            && self.culprit.is_none()
            && subject.suite.protocol.is_empty()
            && subject.code.lines().count() <= GUESSING_LINES_MAX;
        let further_runs = match slip.confidence {
            Confidence::Certain => 0,
            // The failing run may check too little to tell a repair from a program that does nothing.
            Confidence::Likely => usize::from(rows[*failed_row].id == SEARCH),
            Confidence::Possible => may_guess.then_some(self.plan.len())?,
        };
        let Some(repaired) = slip.repaired.clone() else {
            // Had it caused an error, the engine would have said so.
            if failure.kind != Kind::Error {
                self.culprit.get_or_insert(slip);
            }
            return Some(());
        };
        let (row, mut case) = match self.passes {
            0 => (*failed_row, failed_case.clone()),
            passes => self.plan[passes - 1].clone(),
        };
        // The failing run has its random faults already.
        let attempt = (self.passes > 0 && rows[row].id == SEARCH).then_some(case.seed);
        let own = mem::replace(&mut subject.code, repaired);
        let outcome = subject.run(runner, &rows[row].id, &mut case, attempt);
        subject.code = own;
        self.runs += 1;
        match outcome.findings.first() {
            None if self.passes == further_runs => {
                self.culprit = Some(slip);
                return None;
            }
            None => {
                self.passes += 1;
                suspects.push_front(slip);
            }
            Some(other) => {
                self.passes = 0;
                if slip.confidence == Confidence::Certain
                    && outcome.has_started
                    && other.failure.found != failure.found
                {
                    self.culprit.get_or_insert(slip);
                }
            }
        }
        // A run that uses up a limit is too slow to repeat for every guess.
        if outcome.is_exhausted && failure.kind == Kind::Error {
            suspects.retain(|one| one.confidence != Confidence::Possible);
        }
        Some(())
    }
}

fn has_advice(failure: &Failure) -> bool {
    failure.found.contains(Slip::OPENING)
}
