//! A suite being run, one run at a time, so that results can be shown as they arrive.

use std::collections::{BTreeMap, VecDeque};

use faultline_run::Runner;

use crate::suite::{Failure, Kind, Options, Report, Row, SEARCH, Suite, Verdict};
use crate::test_runner::advice::Adviser;
use crate::test_runner::case::Case;
use crate::test_runner::exploration::Explorer;
use crate::test_runner::judge::{Outcome, Subject};
use crate::test_runner::shrink::Shrinking;

/// The spacing of the private seeds that `Options::round` selects: round 7's begin at 7001.
const SEEDS_PER_ROUND: u64 = 1_000;

/// A suite being run.
pub struct Testing {
    subject: Subject,
    fail_fast: bool,
    adviser: Adviser,
    rows: Vec<Row>,
    /// The runs still to be made, each with its row.
    queue: VecDeque<(usize, Case)>,
    /// The scenarios generated from `[suites.explore]`. Each gets its row once all earlier rows
    /// have passed, and runs after the queue is empty.
    explorers: VecDeque<Explorer>,
    /// The ids of the explorers' rows, whether or not they ever begin.
    exploration_ids: Vec<String>,
    shrinking: Option<(usize, Shrinking)>,
    /// The worst verdict so far of each kind of requirement.
    kinds: BTreeMap<Kind, Verdict>,
}

impl Testing {
    /// Plans the runs of a program.
    ///
    /// # Errors
    /// A scenario that cannot be read. A suite that has been compiled has none.
    pub fn new(suite: Suite, code: &str, options: &Options) -> Result<Self, String> {
        let mut scenarios = suite.scenarios.clone();
        scenarios.extend(suite.search_scenario().filter(|_| !options.skip_search));
        scenarios.retain(|scenario| options.only.is_empty() || scenario.id == options.only);
        let mut first_seeds = vec![1, u64::from(options.round) * SEEDS_PER_ROUND + 1];
        first_seeds.dedup();
        let mut rows = Vec::new();
        let mut queue = Vec::new();
        let mut explorers = VecDeque::new();
        let mut exploration_ids = Vec::new();
        for scenario in scenarios {
            let index = rows.len();
            let is_search = scenario.id == SEARCH;
            let count = options.seeds.filter(|_| !is_search).or(scenario.seeds);
            let count = count.unwrap_or(suite.seeds) as usize;
            if let Some(explorer) = Explorer::new(&suite, &scenario, &first_seeds, count)? {
                explorers.push_back(explorer);
                exploration_ids.push(scenario.id);
                continue;
            }
            let seeds: Vec<u64> = match scenario.seed {
                Some(seed) => vec![seed],
                None => (first_seeds.iter())
                    .flat_map(|first| (*first..).take(count))
                    .collect(),
            };
            for (column, seed) in seeds.iter().enumerate() {
                let case = Case::new(&suite, &scenario, *seed)?;
                queue.push(((is_search, column), index, case));
            }
            rows.push(Row {
                id: scenario.id,
                name: scenario.name,
                detail: scenario.detail,
                seeds,
                runs: Vec::new(),
                failure: None,
            });
        }
        // Every scenario gets its first seed before any gets its second: failures show sooner.
        queue.sort_by_key(|(order, ..)| *order);
        let plan = queue.iter().map(|(_, row, case)| (*row, case.clone()));
        let kinds = suite.requirements.iter();
        let mut testing = Self {
            kinds: kinds
                .map(|requirement| (requirement.kind, Verdict::Passed))
                .collect(),
            subject: Subject {
                suite,
                code: code.to_owned(),
            },
            fail_fast: options.fail_fast,
            adviser: Adviser::new(plan.collect(), options),
            rows,
            queue: queue
                .into_iter()
                .map(|(_, row, case)| (row, case))
                .collect(),
            explorers,
            exploration_ids,
            shrinking: None,
        };
        testing.begin_exploring();
        Ok(testing)
    }

    /// Makes all remaining runs.
    pub fn finish(mut self, runner: &dyn Runner) -> Report {
        while self.advance(runner) {}
        self.report()
    }

    /// Makes the runs that decide the results, but not the runs that only look for advice.
    pub fn decide(&mut self, runner: &dyn Runner) -> Report {
        while self.shrink(runner) || self.test(runner) {}
        Report {
            is_over: true,
            ..self.report()
        }
    }

    /// Makes the next run; false if there was none.
    pub fn advance(&mut self, runner: &dyn Runner) -> bool {
        self.shrink(runner)
            || self.test(runner)
            || (self.adviser).advance(runner, &mut self.subject, &mut self.rows)
    }

    /// The results so far.
    pub fn report(&self) -> Report {
        let is_decided = |row: &Row| {
            let error = row
                .failure
                .as_ref()
                .filter(|failure| failure.kind == Kind::Error);
            row.runs.len() == row.seeds.len() && error.is_none()
        };
        let mut kinds = self.kinds.clone();
        for requirement in &self.subject.suite.requirements {
            let mut rows = (self.rows.iter())
                .filter(|row| requirement.applies_to(&row.id))
                .peekable();
            let awaits_exploration = rows.peek().is_none()
                && (self.exploration_ids.iter()).any(|id| requirement.applies_to(id));
            if awaits_exploration || !rows.all(is_decided) {
                worsen(&mut kinds, requirement.kind, Verdict::Undecided);
            }
        }
        let verdicts = self.rows.iter().map(Row::verdict);
        Report {
            verdict: verdicts.max().unwrap_or(Verdict::Undecided),
            kinds,
            rows: self.rows.clone(),
            is_over: self.queue.is_empty()
                && self.explorers.is_empty()
                && self.shrinking.is_none()
                && self.adviser.is_over(),
        }
    }

    fn test(&mut self, runner: &dyn Runner) -> bool {
        let Some((index, case, outcome)) = self.run_queued(runner).or_else(|| self.explore(runner))
        else {
            return false;
        };
        self.record(index, case, outcome);
        self.begin_exploring();
        true
    }

    fn run_queued(&mut self, runner: &dyn Runner) -> Option<(usize, Case, Outcome)> {
        let (index, mut case) = self.queue.pop_front()?;
        let id = &self.rows[index].id;
        let attempt = (id == SEARCH).then_some(case.seed);
        let outcome = self.subject.run(runner, id, &mut case, attempt);
        Some((index, case, outcome))
    }

    fn explore(&mut self, runner: &dyn Runner) -> Option<(usize, Case, Outcome)> {
        let explorer = self.explorers.front_mut()?;
        let (case, outcome) = explorer.run(runner, &self.subject)?;
        explorer.update(self.rows.last_mut()?);
        if explorer.is_over() {
            self.explorers.pop_front();
        }
        Some((self.rows.len() - 1, case, outcome))
    }

    /// Adds the next explorer's row once every earlier row has passed. A program that fails a
    /// scenario gets no exploration rows, because they would count against it too.
    fn begin_exploring(&mut self) {
        if self.rows.iter().any(|row| row.failure.is_some()) {
            self.explorers.clear();
        } else if self.rows.iter().all(|row| row.verdict() == Verdict::Passed) {
            self.rows.extend(self.explorers.front().map(Explorer::row));
        }
    }

    fn record(&mut self, index: usize, case: Case, outcome: Outcome) {
        let row = &mut self.rows[index];
        for failure in outcome
            .failures
            .iter()
            .filter(|failure| failure.kind != Kind::Error)
        {
            worsen(&mut self.kinds, failure.kind, failure.verdict);
        }
        let Some(failure) = outcome.failures.into_iter().next() else {
            row.runs.push(Verdict::Passed);
            return;
        };
        row.runs.push(failure.verdict);
        // Do not look for advice on a failure that exploration found. Its faults are timed
        // precisely, so almost any edit can avoid them, and would then be mistaken for a repair.
        if !case.is_explored {
            self.adviser.record_failure(index, &case, &failure);
        }
        let kind = failure.kind;
        let has_failed = failure.verdict == Verdict::Failed;
        let is_last = has_failed && self.fail_fast || !outcome.has_started || outcome.is_exhausted;
        if (row.failure.as_ref()).is_none_or(|known| failure.rank() < known.rank()) {
            if has_failed && !is_last {
                self.shrinking = Some((index, Shrinking::new(case, &failure)));
            }
            row.failure = Some(failure);
        }
        // Drop the runs that are now pointless: more seeds would only repeat an error, and the
        // fault search has nothing to add to a safety violation.
        let rows = &self.rows;
        self.queue.retain(|(other, _)| {
            let is_pointless = kind == Kind::Error && *other == index
                || kind <= Kind::Safety && has_failed && rows[*other].id == SEARCH;
            !is_last && !is_pointless
        });
    }

    fn shrink(&mut self, runner: &dyn Runner) -> bool {
        let Some((index, mut shrinking)) = self.shrinking.take() else {
            return false;
        };
        let Some(mut smaller) = shrinking.next() else {
            return true;
        };
        let row = &self.rows[index];
        let outcome = self.subject.run(runner, &row.id, &mut smaller, None);
        let is_same_failure = |failure: &Failure| {
            (row.failure.as_ref()).is_some_and(|known| {
                known.rank() == failure.rank() && known.expected == failure.expected
            })
        };
        // The failure must still be the run's most serious one, or judging the shrunk case again
        // would report a different failure.
        let failure = outcome.failures.into_iter().next().filter(is_same_failure);
        shrinking.record_result(failure.is_some().then_some(smaller));
        if failure.is_some() {
            self.rows[index].failure = failure;
        }
        self.shrinking = Some((index, shrinking));
        true
    }
}

fn worsen(kinds: &mut BTreeMap<Kind, Verdict>, kind: Kind, verdict: Verdict) {
    let known = kinds.entry(kind).or_insert(verdict);
    *known = verdict.max(*known);
}
