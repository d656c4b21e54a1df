//! The search for an order of the transactions that a level allows.
//!
//! It starts from the order in which they ended, as far as the known rules allow, and replays that
//! up to the first violation of the level. A violation has only a few possible repairs, each of
//! which is a rule that one point precedes another. Often all but one contradict the existing
//! rules; if several remain, the search guesses. A repair moves only nearby points, and the replay
//! resumes from there.
//!
//! When no repair is left, the search learns which rules cannot hold together and undoes the guess
//! responsible, as a SAT solver does (conflict-driven clause learning). So it never tries
//! combinations of unrelated guesses.

use std::mem::take;

use crate::isolation::graph::{Graph, Rule};
use crate::isolation::order::Order;
use crate::isolation::replay::Replay;
use crate::isolation::rules::{Points, deadlines, in_time, known};
use crate::isolation::versions::Reading;
use crate::isolation::{Anomaly, Dependency, Level, Transaction};

/// The work between two polls of `should_continue`, which takes a few milliseconds.
const WORK_PER_POLL: usize = 1 << 20;

/// Counts work, and polls the caller to learn when to give up.
pub struct Budget<'a> {
    should_continue: &'a mut dyn FnMut() -> bool,
    work: usize,
    pub is_over: bool,
}

impl<'a> Budget<'a> {
    pub fn new(should_continue: &'a mut dyn FnMut() -> bool) -> Self {
        Self {
            should_continue,
            work: 0,
            is_over: false,
        }
    }

    pub fn spend(&mut self, work: usize) {
        self.work += work;
        if self.work >= WORK_PER_POLL && !self.is_over {
            self.work = 0;
            self.is_over = !(self.should_continue)();
        }
    }
}

/// The result of a search.
pub enum Found {
    /// The level allows the history.
    Order,
    /// The level forbids the history, as this anomaly shows.
    Nothing(Anomaly),
    GaveUp,
}

/// Searches for an order that a level allows, giving up after `work_max` work.
pub fn search(
    transactions: &[Transaction],
    reading: &Reading,
    level: Level,
    work_max: usize,
    budget: &mut Budget,
) -> Found {
    let points = Points::new(level);
    let deadlines = deadlines(points, transactions, reading);
    let mut graph = Graph::new(deadlines.len(), known(transactions, reading, level));
    let mut sorted = match graph.sorted(&deadlines) {
        Ok(sorted) => sorted,
        Err(suspects) => {
            let cycle = graph.first_cycle(&suspects, &deadlines);
            budget.spend(graph.work);
            return Found::Nothing(anomaly(&cycle, points, reading));
        }
    };
    if matches!(level, Level::SnapshotIsolation | Level::Serializable) && reading.has_registers {
        // These levels ignore real time, so a wrong guess about a register's write order can make
        // the search backtrack a long way. Most systems do write in real-time order, so try such
        // orders first.
        let known = graph.rules.len();
        for rule in in_time(points, transactions, reading, &|transaction| {
            !reading.keys_written[transaction].is_empty()
        }) {
            graph.push(rule);
        }
        if let Ok(real_time_order) = graph.sorted(&deadlines) {
            let mut search = Search::new(reading, level, Order::new(graph, real_time_order));
            if search.run(work_max, budget).is_ok_and(|is_found| is_found) {
                return Found::Order;
            }
            graph = search.order.graph;
            sorted = search.order.points;
        }
        graph.truncate(known);
    }
    match Search::new(reading, level, Order::new(graph, sorted)).run(work_max, budget) {
        Ok(true) => Found::Order,
        Ok(false) => Found::GaveUp,
        Err(cycle) => Found::Nothing(anomaly(&cycle, points, reading)),
    }
}

fn anomaly(cycle: &[Rule], points: Points, reading: &Reading) -> Anomaly {
    let dependencies = cycle.iter().filter_map(|rule| {
        let (kind, key) = rule.why?;
        Some(Dependency {
            first: points.transaction(rule.before),
            kind,
            key: key.map(|key| reading.writers[key].key.clone()),
        })
    });
    Anomaly::Cycle(dependencies.collect())
}

/// Why the search added a rule.
struct Reason {
    /// The earlier rules that ruled out every other repair. They do not apply if this rule is a
    /// guess.
    causes: Vec<usize>,
    /// The learnt conflict that the rule repairs; `None` if it is a dependency between
    /// transactions.
    conflict: Option<usize>,
}

/// A clause learnt from rules that cannot hold together.
struct Conflict {
    /// Every allowed order satisfies at least one of these.
    repairs: Vec<Rule>,
    /// The dependency cycle that led to the conflict, kept as evidence.
    cycle: Vec<Rule>,
}

struct Search<'a> {
    order: Order,
    replay: Replay<'a>,
    /// The number of rules known at the start. `reasons` explains the later ones.
    known: usize,
    reasons: Vec<Reason>,
    /// The numbers of the rules that are guesses.
    guesses: Vec<usize>,
    conflicts: Vec<Conflict>,
    /// The learnt conflicts to check at each point.
    watched: Vec<Vec<usize>>,
}

impl<'a> Search<'a> {
    fn new(reading: &'a Reading, level: Level, order: Order) -> Self {
        Self {
            known: order.graph.rules.len(),
            replay: Replay::new(reading, level),
            reasons: Vec::new(),
            guesses: Vec::new(),
            conflicts: Vec::new(),
            watched: vec![Vec::new(); order.places.len()],
            order,
        }
    }

    /// Returns true if it found an allowed order, and false if it gave up. If no such order exists,
    /// the error is a cycle.
    fn run(&mut self, mut work_left: usize, budget: &mut Budget) -> Result<bool, Vec<Rule>> {
        while let Some(point) = self.replay.next(&self.order) {
            if budget.is_over || work_left == 0 {
                return Ok(false);
            }
            let result = self.step(point);
            let work = take(&mut self.order.graph.work) + take(&mut self.replay.work);
            budget.spend(work);
            work_left = work_left.saturating_sub(work);
            result?;
        }
        Ok(true)
    }

    /// Runs the next point, or repairs the order.
    fn step(&mut self, point: usize) -> Result<(), Vec<Rule>> {
        for &conflict in &self.watched[point] {
            self.replay.work += 1;
            let repairs = &self.conflicts[conflict].repairs;
            if !repairs.iter().any(|rule| self.order.keeps(rule)) {
                return self.repair(&repairs.clone(), Some(conflict));
            }
        }
        let result = self.replay.step(&self.order);
        result.or_else(|repairs| self.repair(&repairs, None))
    }

    /// Of the repairs that the existing rules do not contradict, adds the one that moves a point
    /// the shortest distance.
    fn repair(&mut self, repairs: &[Rule], conflict: Option<usize>) -> Result<(), Vec<Rule>> {
        let places = &self.order.places;
        let mut nearest: Vec<usize> = (0..repairs.len()).collect();
        nearest.sort_by_key(|&index| places[repairs[index].before] - places[repairs[index].after]);
        // The rules before the first guess hold in every allowed order.
        let first_guess = self.guesses.first().copied().unwrap_or(usize::MAX);
        let mut chosen = None;
        let mut causes = Vec::new();
        for rule in nearest.into_iter().map(|index| repairs[index]) {
            match self
                .order
                .path_against(rule, &|number, _| number >= first_guess)
            {
                Some(path) => {
                    causes.extend(path.into_iter().filter(|number| *number >= first_guess))
                }
                None if chosen.is_none() => chosen = Some(rule),
                None => {
                    self.guesses.push(self.order.graph.rules.len());
                    break;
                }
            }
        }
        if let Some(rule) = chosen {
            self.add(rule, Reason { causes, conflict });
            return Ok(());
        }
        let cycle = match conflict {
            Some(conflict) => self.conflicts[conflict].cycle.clone(),
            None => self.cycle(repairs[0]),
        };
        self.learn(causes, cycle)
    }

    fn add(&mut self, rule: Rule, reason: Reason) {
        self.replay.rewind(rule.after, &self.order);
        self.order.add(rule);
        self.reasons.push(reason);
    }

    /// Learns a clause from the rules in `conflicting`. It replaces rules with their causes
    /// until only one was added at or after the latest guess involved, then backtracks and adds the
    /// reverse of that rule. If no guess is involved, no order exists, and `cycle` is the error.
    fn learn(&mut self, mut conflicting: Vec<usize>, cycle: Vec<Rule>) -> Result<(), Vec<Rule>> {
        let decision_level = |number: usize| self.guesses.partition_point(|guess| *guess <= number);
        let (last, backtrack_level) = loop {
            self.replay.work += conflicting.len();
            conflicting.sort_unstable();
            conflicting.dedup();
            let Some(last) = conflicting.pop() else {
                return Err(cycle);
            };
            let backtrack_level = conflicting
                .last()
                .map_or(0, |number| decision_level(*number));
            if backtrack_level < decision_level(last) {
                break (last, backtrack_level);
            }
            conflicting.extend(&self.reasons[last - self.known].causes);
        };
        let reversed = |number: &usize| self.order.graph.rules[*number].reversed();
        let rule = reversed(&last);
        let repairs: Vec<Rule> = conflicting.iter().map(reversed).chain([rule]).collect();
        let conflict = self.conflicts.len();
        for repair in &repairs {
            self.watched[repair.after].push(conflict);
        }
        self.conflicts.push(Conflict { repairs, cycle });
        let len = self.guesses[backtrack_level];
        self.guesses.truncate(backtrack_level);
        self.order.graph.truncate(len);
        self.reasons.truncate(len - self.known);
        // The order satisfied the reversed rule until `last` was added, so no earlier rules
        // contradict it.
        self.add(
            rule,
            Reason {
                causes: conflicting,
                conflict: Some(conflict),
            },
        );
        Ok(())
    }

    /// The shortest cycle that a rule would close. A learnt rule cannot be described as a
    /// dependency, so if the cycle contains one, this returns the cycle from which that rule was
    /// learnt.
    fn cycle(&mut self, rule: Rule) -> Vec<Rule> {
        let counts = |number, rule: &Rule| number >= self.known || rule.why.is_some();
        let path = self.order.path_against(rule, &counts).unwrap_or_default();
        let learnt = |number: &usize| self.reasons[number.checked_sub(self.known)?].conflict;
        if let Some(conflict) = path.iter().find_map(learnt) {
            return self.conflicts[conflict].cycle.clone();
        }
        let rules = path.iter().map(|number| self.order.graph.rules[*number]);
        rules.chain([rule]).collect()
    }
}
