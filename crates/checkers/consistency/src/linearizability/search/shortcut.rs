//! Decides long histories in which many operations are never answered.
//!
//! In such histories the number of configurations explodes, because they differ in which unanswered
//! operations have taken effect (been *spent*, or used up). Two cheaper searches avoid that. One
//! can prove the history linearizable, and the other can refute it:
//!
//! 1. A depth-first search looks for a single order. It spends an unanswered operation only after
//!    it has backtracked a little, so that enough remain for the responses that need them.
//! 2. If that gets stuck at a response, a search in which unanswered operations are never used up
//!    is run as far as that response. If even this cannot explain it, no order can.
//!
//! When neither succeeds, the full search continues.

use super::{Budget, Configurations, Marks, NEVER, Open, Search, Unanswered, Values, done};
use crate::linearizability::key::Key;
use crate::linearizability::state::State;

/// The number of responses that the search backtracks over before it spends an unanswered
/// operation.
const SPEND_PENALTY: isize = 6;

/// The maximum number of responses that the depth-first search can backtrack over.
const BACKTRACK_MAX: usize = 256;

/// The maximum number of ways to explain one response that the depth-first search considers.
const MAX_BRANCHES: usize = 24;

/// Whether the full search of this many events is likely to cost more than the shortcut.
pub fn is_worth_trying(events: usize, width: usize) -> bool {
    events.saturating_mul(width) >= 1 << 16
}

/// The interval from one response to the next.
struct Interval<'a> {
    /// The index of the response that ends it.
    end: usize,
    /// The operations that start in it and will be answered.
    started: Vec<Open<'a>>,
    /// The open operations at its end that will be answered.
    awaited: Vec<Open<'a>>,
    /// The configurations already reached at the end of this interval, so that none is explored
    /// twice.
    seen: Configurations,
}

/// A configuration at the start of an interval, from which the search can continue.
struct Branch {
    interval: usize,
    values: Values,
    marks: Marks,
    /// How many unanswered operations it has spent.
    spent: isize,
    /// Whether it may spend more unanswered operations in this interval. Each branch is first tried
    /// without spending any.
    may_spend: bool,
}

impl Branch {
    fn priority(&self) -> isize {
        self.interval as isize - SPEND_PENALTY * (self.spent + isize::from(self.may_spend))
    }
}

/// The first `until` events of a key, divided into intervals as far as the search has reached.
struct Intervals<'a> {
    key: &'a Key<'a>,
    until: usize,
    width: usize,
    all: Vec<Interval<'a>>,
    /// The operations that never get a response, sorted by effect, each with the index of its
    /// start.
    unanswered: Vec<(Open<'a>, usize)>,
}

impl<'a> Intervals<'a> {
    /// Adds the next interval; false if no response is left.
    fn extend(&mut self) -> bool {
        let (from, mut awaited) = match self.all.last() {
            Some(last) => (last.end + 1, last.awaited.clone()),
            None => (0, Vec::new()),
        };
        awaited.retain(|open| open.response >= from);
        let mut started = Vec::new();
        for at in from..self.until {
            let (event, index) = self.key.events[at];
            if event.is_response {
                if let Some(old) = self.all.len().checked_sub(BACKTRACK_MAX) {
                    let old = &mut self.all[old];
                    old.started = Vec::new();
                    old.awaited = Vec::new();
                    old.seen = Configurations::new(0);
                }
                self.all.push(Interval {
                    end: at,
                    started,
                    awaited,
                    seen: Configurations::new(self.width),
                });
                return true;
            }
            match Open::new(&self.key.operations[index], self.until) {
                Some(new) if new.response == NEVER => {
                    let list = &mut self.unanswered;
                    let position = list.partition_point(|(old, _)| old.effect <= new.effect);
                    list.insert(position, (new, at));
                }
                Some(new) => {
                    awaited.insert(new.insertion_index(&awaited), new);
                    started.push(new);
                }
                None => {}
            }
        }
        false
    }

    /// The branches that a branch leads to in the next interval, apart from those already seen.
    fn expand(&mut self, branch: &Branch, budget: &mut Budget) -> Vec<Branch> {
        let key = self.key;
        let interval = &mut self.all[branch.interval];
        let mut before = Configurations::new(MAX_BRANCHES);
        before.add(branch.values, &branch.marks, budget);
        for new in &interval.started {
            key.start(new, &mut before);
        }
        let mut open = interval.awaited.clone();
        if branch.may_spend {
            budget.spend(self.unanswered.len());
            for (candidate, start) in &self.unanswered {
                let is_duplicate =
                    |last: &Open| (last.effect, last.response) == (candidate.effect, NEVER);
                if *start < interval.end
                    && !branch.marks[done(candidate.slot)]
                    && !open.last().is_some_and(is_duplicate)
                {
                    open.push(*candidate);
                }
            }
        }
        let answered = &key.operations[key.events[interval.end].1];
        let after = key.process_response(answered, &open, before, Unanswered::Once, budget);
        let spendable = &open[interval.awaited.len()..];
        let mut next = Vec::new();
        for (values, mark_sets) in after.by_state {
            for marks in mark_sets {
                if interval.seen.add(values, &marks, budget) {
                    let spent = spendable.iter().filter(|open| marks[done(open.slot)]);
                    next.push(Branch {
                        interval: branch.interval + 1,
                        values,
                        spent: branch.spent + spent.count() as isize,
                        marks,
                        may_spend: false,
                    });
                }
            }
        }
        next
    }
}

impl Key<'_> {
    /// The result of [`Self::search`] with unlimited width, if the two cheap searches can determine
    /// it.
    pub(super) fn shortcut(
        &self,
        until: usize,
        width: usize,
        budget: &mut Budget,
    ) -> Option<Search> {
        match self.find_one_order(until, width, budget) {
            Ok(seen) => Some(Search::Explained(seen.into_iter().collect())),
            Err(stuck) => match self.sweep(until, stuck + 1, width, Unanswered::Repeatedly, budget)
            {
                Search::Unexplained(at) => Some(Search::Unexplained(at)),
                Search::Explained(_) | Search::GaveUp => None,
            },
        }
    }

    /// Finds one order, and returns the state that [`crate::linearizability::key::Effect::ReadAny`]
    /// saw in it. The error is the index of the first response that the search could not get past.
    fn find_one_order(
        &self,
        until: usize,
        width: usize,
        budget: &mut Budget,
    ) -> Result<Option<State>, usize> {
        let mut intervals = Intervals {
            key: self,
            until,
            width: width.min(self.configurations_max() / BACKTRACK_MAX).max(1),
            all: Vec::new(),
            unanswered: Vec::new(),
        };
        // Sorted with the highest priority last.
        let mut branches = vec![Branch {
            interval: 0,
            values: (self.initial, None),
            marks: Marks::with_capacity(2 * self.slots),
            spent: 0,
            may_spend: false,
        }];
        let branches_max = self.configurations_max().min(8 * BACKTRACK_MAX);
        // The number of steps since the search last reached a new interval.
        let mut steps_without_progress = 0;
        while let Some(mut branch) = branches.pop() {
            if branch.interval == intervals.all.len() {
                if !intervals.extend() {
                    return Ok(branch.values.1);
                }
                steps_without_progress = 0;
            }
            steps_without_progress += 1;
            if budget.is_over || steps_without_progress > 4 * width + intervals.all.len() / 4 {
                break;
            }
            if branch.interval + BACKTRACK_MAX < intervals.all.len() {
                continue;
            }
            let mut next = intervals.expand(&branch, budget);
            if !branch.may_spend {
                branch.may_spend = true;
                next.push(branch);
            }
            for new in next {
                let position = branches.partition_point(|old| old.priority() <= new.priority());
                branches.insert(position, new);
            }
            if branches.len() > branches_max {
                branches.drain(..branches_max / 2);
            }
        }
        Err(intervals.all.last().map_or(0, |last| last.end))
    }
}

#[cfg(test)]
mod tests {
    use rand::{RngExt, SeedableRng};
    use rand_pcg::Pcg64Mcg;

    use super::*;
    use crate::linearizability::{Action, Model, Operation};

    /// Operations with arbitrary responses, of which about half never arrive.
    fn history(rng: &mut Pcg64Mcg) -> Vec<Operation> {
        let operation = |position: u64| {
            let [a, b] = [0; 2].map(|_| Some(rng.random_range(0..3).to_string()));
            let start = 2 * position + rng.random_range(0..3);
            Operation {
                client: 0,
                key: String::new(),
                action: match rng.random_range(0..7) {
                    0 | 1 => Action::Read { result: a },
                    2..5 => Action::Write { value: a },
                    5 if position == 5 => Action::Append { text: "1".into() },
                    _ => Action::Cas {
                        expected: a,
                        new: b,
                        changed: rng.random(),
                    },
                },
                start,
                end: {
                    let end = start + rng.random_range(0..6);
                    rng.random_ratio(3, 5).then_some(end)
                },
            }
        };
        (0..14).map(operation).collect()
    }

    #[test]
    fn the_shortcut_agrees_with_the_full_search() {
        let mut explained = 0;
        let mut unexplained = 0;
        let mut undecided = 0;
        for seed in 0..3_000 {
            let history = history(&mut Pcg64Mcg::seed_from_u64(seed));
            let indices: Vec<usize> = (0..history.len()).collect();
            let history: Vec<&Operation> = history.iter().collect();
            let key = Key::new(Model::Register, &history, &indices, None);
            let until = key.events.len() - seed as usize % 4;
            let mut should_continue = || true;
            let budget = &mut Budget::new(&mut should_continue);
            // With so few events, `search` at width 2,000 does not use the shortcut, so it is an
            // independent reference.
            match (
                key.shortcut(until, 64, budget),
                key.search(until, 2_000, budget),
            ) {
                (Some(Search::Explained(_)), Search::Explained(_)) => explained += 1,
                (Some(Search::Unexplained(a)), Search::Unexplained(b)) if a == b => {
                    unexplained += 1
                }
                (None, _) => undecided += 1,
                _ => panic!("seed {seed}: {history:?}"),
            }
        }
        let counts = [explained, unexplained, undecided];
        assert!(
            explained > 500 && unexplained > 500 && undecided > 0,
            "{counts:?}"
        );
    }
}
