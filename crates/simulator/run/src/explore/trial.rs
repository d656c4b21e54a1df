//! One run of a search.

use faultline_runtime::commands::Names;
use faultline_runtime::{Lab, PropertyState};
use faultline_sim::{Entry, Fault, FaultKind, Purpose, Stream, Time};

use super::messages::Adversary;
use super::nemesis::Nemesis;
use super::random::{self, FAULTS_MAX, Nodes};
use super::states::{self, Branch};
use super::{Claim, Strategy, Turbulence};
use crate::recording::RecordingRequest;

/// A run to be tried.
pub struct Trial {
    /// The run.
    pub run: RecordingRequest,
    pub(super) claim: Claim,
    pub(super) until: Time,
    pub(super) nemesis: Option<u64>,
    pub(super) strategy: Strategy,
    /// The time from which its states are collected for branching.
    pub(super) branches_from: Option<Time>,
    /// The maximum number of events, because some faults cause an endless stream of messages.
    pub(super) events_max: u64,
}

/// The result of a trial.
pub struct Outcome {
    /// The property that was violated first, and when.
    pub(super) violation: Option<(&'static str, Time)>,
    /// The faults of its nemesis, in the order they apply.
    pub(super) injected: Vec<(Time, Fault)>,
    pub(super) branches: Vec<Branch>,
}

impl Trial {
    /// Runs the trial on `lab`, which must have been started from [its run](Trial::run).
    pub fn outcome(&self, lab: &mut Lab) -> Outcome {
        let injected = self.nemesis.map(|seed| self.disturb(lab, seed));
        let events = self.events_max.saturating_sub(lab.events());
        lab.seek(self.until.max(lab.now()), events);
        // Check a recovery claim only once its deadline has passed, since until then even a correct
        // system may still be stuck.
        let due = self.claim.recovery.map(|within| self.end() + within);
        let due = due.unwrap_or(Time::ZERO);
        let reports = lab.properties().into_iter().filter(|_| due <= lab.now());
        let violation = reports.filter_map(|report| match report.state {
            PropertyState::Violated { at } if self.claim.properties.contains(&report.name) => {
                Some((report.name, at.max(due)))
            }
            _ => None,
        });
        let branches = |from| states::branches(lab, from, &self.claim.faults);
        Outcome {
            violation: violation.min_by_key(|(_, at)| *at),
            injected: injected.unwrap_or_default(),
            branches: self.branches_from.map(branches).unwrap_or_default(),
        }
    }

    /// The end of the period in which faults are injected.
    fn end(&self) -> Time {
        Time::from_nanos(self.run.until)
    }

    /// Runs the trial while its strategy adds faults, and returns those faults in the order they
    /// apply.
    fn disturb(&self, lab: &mut Lab, seed: u64) -> Vec<(Time, Fault)> {
        let kinds = &self.claim.faults;
        let nodes = Nodes::of(lab);
        let end = self.end();
        let mut faults = match self.strategy {
            Strategy::Nemesis => {
                let nemesis = Nemesis::new(seed, self.run.seed, kinds, nodes, end);
                run_with_nemesis(lab, nemesis, self.until.min(end), self.events_max)
            }
            Strategy::Messages => Adversary::new(seed, kinds, &nodes.targets, Time::ZERO..end)
                .run(lab, self.events_max),
            Strategy::Turbulence => Turbulence::new(kinds.clone(), Vec::new(), Time::ZERO..end)
                .episodes(lab, seed, self.events_max)
                .concat(),
        };
        faults.sort_by_key(|(at, _)| *at);
        faults
    }
}

/// Injects the faults of one attempt of a bounded search, running `lab` as far as that takes. Most
/// attempts have a nemesis, and every third has faults at random times.
///
/// A program that drives its run has finished before any fault is injected here. It gets no
/// nemesis, and the caller must start it again with the faults in place.
pub fn inject_random_faults(
    lab: &mut Lab,
    kinds: &[FaultKind],
    attempt: u64,
    end: Time,
    events_max: u64,
) {
    let random = &mut Stream::derive(lab.seed(), Purpose::Chaos, attempt);
    let nodes = Nodes::of(lab);
    if attempt.is_multiple_of(3) || is_driven(lab) {
        lab.seek(Time::ZERO, events_max);
        insert_faults(lab, random::faults(kinds, &nodes, end, random));
    } else {
        let nemesis = Nemesis::new(random.range(0, u64::MAX), lab.seed(), kinds, nodes, end);
        run_with_nemesis(lab, nemesis, end, events_max);
    }
}

/// Whether a program has driven this run. Its commands were reactions to the faults that it saw, so
/// they make no sense with other faults.
pub fn is_driven(lab: &Lab) -> bool {
    !lab.program_commands().is_empty()
}

fn run_with_nemesis(
    lab: &mut Lab,
    mut nemesis: Nemesis,
    until: Time,
    events_max: u64,
) -> Vec<(Time, Fault)> {
    let opening = insert_faults(lab, nemesis.opening());
    let reactions = react(lab, until, events_max, opening.len(), |entries| {
        nemesis.react_to(entries)
    });
    [opening, reactions.concat()].concat()
}

/// Advances one instant at a time and inserts the faults that `reaction` returns, until the run has
/// [`FAULTS_MAX`], of which it has `count` already. They are ordinary commands, so the run replays
/// without `reaction`.
pub(super) fn react(
    lab: &mut Lab,
    until: Time,
    events_max: u64,
    mut count: usize,
    mut reaction: impl FnMut(&[&Entry]) -> Option<Vec<(Time, Fault)>>,
) -> Vec<Vec<(Time, Fault)>> {
    let mut reactions = Vec::new();
    while let Some(next) = lab.next_time().filter(|next| *next <= until)
        && count < FAULTS_MAX
        && lab.events() < events_max
    {
        let first = lab.last_entry() + 1;
        lab.seek(next, events_max);
        let entries: Vec<_> = lab.entries(first, usize::MAX).collect();
        if let Some(faults) = reaction(&entries) {
            let injected = insert_faults(lab, faults);
            count += injected.len();
            reactions.push(injected);
        }
    }
    reactions
}

/// Inserts faults, and returns those that the system accepted.
pub(super) fn insert_faults(lab: &mut Lab, mut faults: Vec<(Time, Fault)>) -> Vec<(Time, Fault)> {
    let names = lab.node_names();
    faults.retain(|(at, fault)| {
        lab.insert(*at, &super::random::command_text(fault, Names(&names)))
            .is_ok()
    });
    faults
}
