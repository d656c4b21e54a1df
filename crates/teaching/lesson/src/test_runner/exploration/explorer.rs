//! Makes an exploration's runs one at a time, and describes their coverage.

use std::collections::{BTreeSet, VecDeque};
use std::iter;

use faultline_run::Runner;
use faultline_sim::{NodeId, Purpose, Stream};
use faultline_systems::Lab;
use faultline_systems::text::counted;

use super::short::{self, TargetedFault};
use super::varied;
use crate::suite::plan::{Method, Plan, Short};
use crate::suite::{Row, Scenario, Suite};
use crate::test_runner::case::Case;
use crate::test_runner::judge::{Outcome, Subject};
use crate::test_runner::timeline::CaseEvent;

/// Separates this random stream from the others with the same seed.
const STREAM: u64 = 0x7061_6972;
/// The most follow-up faults kept for each first fault. This bounds memory use when a program sends
/// many messages.
const SECOND_FAULTS_MAX: usize = 200;

/// Makes the runs of one exploring scenario, which is one row of the test report.
pub(crate) struct Explorer {
    id: String,
    name: String,
    method: Method,
    /// The cases that have runs left. With `Method::Varied`, each case has a single run.
    trials: VecDeque<Trial>,
    /// The seeds of the runs so far.
    seeds: Vec<u64>,
    tally: Tally,
}

/// Counts of the runs with no, one and two added faults, and of the single faults that are
/// possible.
#[derive(Default)]
struct Tally {
    fault_free: u64,
    single_faults: u64,
    pairs: u64,
    possible: u64,
}

/// A case, and the faults that it has yet to be tried with.
struct Trial {
    case: Case,
    runs_left: usize,
    single_faults: Vec<TargetedFault>,
    /// Each single fault that has been tried, with the faults that could follow it. The most
    /// promising of those comes last.
    pairs: VecDeque<(TargetedFault, Vec<TargetedFault>)>,
    /// The `TargetedFault::subject` of every fault that is possible in the fault-free run.
    fault_free_subjects: BTreeSet<(NodeId, String)>,
    random: Stream,
}

impl Explorer {
    /// Plans `runs` runs for each of `first_seeds`, using consecutive seeds from there; none if the
    /// scenario does not explore.
    pub fn new(
        suite: &Suite,
        scenario: &Scenario,
        first_seeds: &[u64],
        runs: usize,
    ) -> Result<Option<Self>, String> {
        let Some(Plan { method, .. }) = scenario.explore.clone() else {
            return Ok(None);
        };
        let runs_per_seed = match &method {
            Method::Varied(_) => 1,
            Method::Short(limits) => (limits.runs as usize).max(1),
        };
        let mut trials = VecDeque::new();
        for first in first_seeds {
            for (seed, planned_runs) in (*first..).zip((0..runs.max(1)).step_by(runs_per_seed)) {
                let case = Case::new(suite, scenario, seed)?;
                trials.push_back(Trial::new(
                    case,
                    runs_per_seed.min(runs.max(1) - planned_runs),
                ));
            }
        }
        Ok(Some(Self {
            id: scenario.id.clone(),
            name: scenario.name.clone(),
            method,
            trials,
            seeds: Vec::new(),
            tally: Tally::default(),
        }))
    }

    /// Makes the next run, if any is left. Exploration stops at the first run that does not pass.
    pub fn run(&mut self, runner: &dyn Runner, subject: &Subject) -> Option<(Case, Outcome)> {
        let trial = self.trials.front_mut()?;
        let faults = trial.next();
        let mut case = trial.case.clone();
        let mut next_faults = Vec::new();
        case.events.extend(faults.iter().map(|candidate| CaseEvent {
            commands: candidate.commands.clone(),
            is_repaired: true,
        }));
        let outcome = subject.run_and_inspect(runner, &self.id, &mut case, None, &mut |lab| {
            if let Method::Short(limits) = &self.method {
                next_faults = possible_faults(limits, lab, &faults);
            }
        });
        self.seeds.push(case.seed);
        match faults.len() {
            0 => {
                self.tally.fault_free += 1;
                self.tally.possible += next_faults.len() as u64;
            }
            1 => self.tally.single_faults += 1,
            _ => self.tally.pairs += 1,
        }
        trial.record_candidates(&faults, next_faults);
        if !outcome.failures.is_empty() {
            self.trials.clear();
        } else if trial.is_over() {
            self.trials.pop_front();
        }
        Some((case, outcome))
    }

    pub fn is_over(&self) -> bool {
        self.trials.is_empty()
    }

    /// Its row before any run.
    pub fn row(&self) -> Row {
        let mut row = Row {
            id: self.id.clone(),
            name: self.name.clone(),
            detail: String::new(),
            seeds: Vec::new(),
            runs: Vec::new(),
            failure: None,
        };
        self.update(&mut row);
        row
    }

    /// Updates its row with the finished and planned runs, and their coverage.
    pub fn update(&self, row: &mut Row) {
        let trials = self.trials.iter();
        let planned = trials.flat_map(|trial| iter::repeat_n(trial.case.seed, trial.runs_left));
        row.seeds = self.seeds.iter().copied().chain(planned).collect();
        row.detail = self.describe_coverage();
    }

    fn describe_coverage(&self) -> String {
        let Tally {
            fault_free,
            single_faults,
            pairs,
            possible,
        } = self.tally;
        if let Method::Varied(limits) = &self.method {
            let runs = counted(fault_free, "run", "runs");
            return format!("{runs} with varied {}", varied::aspects(limits));
        }
        let faults = counted(possible, "single fault", "single faults");
        let faults = if single_faults < possible {
            format!("{single_faults} of the {faults}")
        } else if possible > 1 {
            format!("all {faults}")
        } else {
            faults
        };
        let runs_text = counted(fault_free, "short run", "short runs");
        if pairs == 0 {
            format!("{faults} in {runs_text}")
        } else {
            format!(
                "{faults} in {runs_text}, and {}",
                counted(pairs, "pair", "pairs")
            )
        }
    }
}

/// The faults that could be added to a finished run that already has `faults`.
fn possible_faults(limits: &Short, lab: &Lab, faults: &[TargetedFault]) -> Vec<TargetedFault> {
    match faults {
        [] => short::single_faults(limits, lab),
        [first] => short::second_faults(limits, lab, first),
        _ => Vec::new(),
    }
}

impl Trial {
    fn new(case: Case, runs: usize) -> Self {
        Self {
            random: Stream::derive(case.seed, Purpose::Chaos, STREAM),
            case,
            runs_left: runs,
            single_faults: Vec::new(),
            pairs: VecDeque::new(),
            fault_free_subjects: BTreeSet::new(),
        }
    }

    /// The faults of its next run: none, then each single fault, then pairs, in round-robin order
    /// of their first fault.
    fn next(&mut self) -> Vec<TargetedFault> {
        self.runs_left -= 1;
        if let Some(single) = self.single_faults.pop() {
            return vec![single];
        }
        let Some((first, mut second_faults)) = self.pairs.pop_front() else {
            return Vec::new();
        };
        let pair = iter::once(first.clone())
            .chain(second_faults.pop())
            .collect();
        if !second_faults.is_empty() {
            self.pairs.push_back((first, second_faults));
        }
        pair
    }

    /// Records `next_faults`, the faults that could be added to the `faults` of the latest run.
    fn record_candidates(&mut self, faults: &[TargetedFault], mut next_faults: Vec<TargetedFault>) {
        // Shuffle, so that the faults tried are a fair sample if the run budget ends early.
        self.random.shuffle(&mut next_faults);
        match faults {
            [] => {
                self.fault_free_subjects = (next_faults
                    .iter()
                    .map(|candidate| candidate.subject.clone()))
                .collect();
                self.single_faults = next_faults;
            }
            [first] if !next_faults.is_empty() => {
                // Prefer events that only occur after a fault, such as a retry or a failover,
                // because they are the least tested.
                next_faults.sort_by_key(|candidate| {
                    !self.fault_free_subjects.contains(&candidate.subject)
                });
                next_faults.drain(..next_faults.len().saturating_sub(SECOND_FAULTS_MAX));
                self.pairs.push_back((first.clone(), next_faults));
            }
            _ => {}
        }
    }

    fn is_over(&self) -> bool {
        self.runs_left == 0 || self.single_faults.is_empty() && self.pairs.is_empty()
    }
}
