//! An order of points that keeps to growing rules "this before that": Pearce and Kelly, "A dynamic
//! topological sort algorithm for directed acyclic graphs", 2007.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use crate::DependencyKind;

/// Sorts indices by a key, and then by themselves. The crate sorts only pairs of this type, since
/// each type adds a copy of the algorithm to the page's download.
pub fn sort_by_key(indices: &mut [usize], key: impl Fn(usize) -> u64) {
    let mut pairs: Vec<_> = indices.iter().map(|index| (key(*index), *index)).collect();
    pairs.sort_unstable();
    for (index, (_, sorted)) in indices.iter_mut().zip(pairs) {
        *index = sorted;
    }
}

/// Why a point is before another, and the key that they have in common.
pub type Why = Option<(DependencyKind, Option<usize>)>;

/// "This point before that one."
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    pub before: usize,
    pub after: usize,
    pub why: Why,
}

/// Points in an order that keeps to all rules.
pub struct Order {
    /// The place of each point.
    places: Vec<usize>,
    /// The rules that a point begins, and the points before it.
    after: Vec<Vec<Rule>>,
    before: Vec<Vec<usize>>,
    /// The rules' points, in the order in which they were added.
    added: Vec<(usize, usize)>,
    /// In which search each point was met last, and how many there were.
    met: Vec<usize>,
    searches: usize,
    /// How many rules were looked at.
    pub work: usize,
}

impl Order {
    /// Points in the order of their times, as far as these rules allow. They are not added yet.
    pub fn new(times: &[u64], rules: &[Rule]) -> Self {
        let mut after = vec![Vec::new(); times.len()];
        let mut waits_for = vec![0; times.len()];
        for rule in rules {
            after[rule.before].push(rule.after);
            waits_for[rule.after] += 1;
        }
        // Points in a cycle never have their turn, and stay at the end.
        let mut places = vec![times.len(); times.len()];
        let free = (0..times.len()).filter(|point| waits_for[*point] == 0);
        let mut free: BinaryHeap<_> = free.map(|point| Reverse((times[point], point))).collect();
        let mut next = 0;
        while let Some(Reverse((_, point))) = free.pop() {
            places[point] = next;
            next += 1;
            for &later in &after[point] {
                waits_for[later] -= 1;
                if waits_for[later] == 0 {
                    free.push(Reverse((times[later], later)));
                }
            }
        }
        for place in places.iter_mut().filter(|place| **place == times.len()) {
            *place = next;
            next += 1;
        }
        Self {
            places,
            after: vec![Vec::new(); times.len()],
            before: vec![Vec::new(); times.len()],
            added: Vec::new(),
            met: vec![0; times.len()],
            searches: 0,
            work: 0,
        }
    }

    pub fn place(&self, point: usize) -> usize {
        self.places[point]
    }

    /// Whether a rule can be added.
    pub fn allows(&mut self, rule: &Rule) -> bool {
        self.places[rule.before] < self.places[rule.after] || self.between(rule).is_some()
    }

    /// Adds a rule, unless it contradicts the others.
    pub fn add(&mut self, rule: Rule) -> bool {
        if self.places[rule.before] >= self.places[rule.after] {
            let Some(mut between) = self.between(&rule) else {
                return false;
            };
            // These points share their places anew.
            for points in &mut between {
                sort_by_key(points, |point| self.places[point] as u64);
            }
            let points = between.concat();
            let mut places: Vec<usize> = points.iter().map(|point| self.places[*point]).collect();
            sort_by_key(&mut places, |place| place as u64);
            for (point, place) in points.into_iter().zip(places) {
                self.places[point] = place;
            }
        }
        self.after[rule.before].push(rule);
        self.before[rule.after].push(rule.before);
        self.added.push((rule.before, rule.after));
        true
    }

    /// How many rules there are.
    pub fn len(&self) -> usize {
        self.added.len()
    }

    /// Takes back all rules but the first ones. The order keeps to what is left, too.
    pub fn truncate(&mut self, len: usize) {
        for (before, after) in self.added.drain(len..).rev() {
            self.after[before].pop();
            self.before[after].pop();
        }
    }

    /// Of the points between the two of a rule that goes against the order: those that lead to its
    /// first point, and those that follow from its second. None if the rule closes a cycle.
    fn between(&mut self, rule: &Rule) -> Option<[Vec<usize>; 2]> {
        let (low, high) = (self.places[rule.after], self.places[rule.before]);
        self.searches += 1;
        let mut later = vec![rule.after];
        let mut at = 0;
        while let Some(point) = later.get(at) {
            for next in self.after[*point].iter().map(|rule| rule.after) {
                self.work += 1;
                if self.places[next] <= high && self.met[next] != self.searches {
                    self.met[next] = self.searches;
                    later.push(next);
                }
            }
            at += 1;
        }
        if rule.before == rule.after || self.met[rule.before] == self.searches {
            return None;
        }
        let mut earlier = vec![rule.before];
        let mut at = 0;
        while let Some(point) = earlier.get(at) {
            for &next in &self.before[*point] {
                self.work += 1;
                if self.places[next] >= low && self.met[next] != self.searches {
                    self.met[next] = self.searches;
                    earlier.push(next);
                }
            }
            at += 1;
        }
        Some([earlier, later])
    }

    /// The shortest way round that a rule would close.
    pub fn cycle(&self, rule: Rule) -> Vec<Rule> {
        let mut reached: Vec<Option<Rule>> = vec![None; self.places.len()];
        let mut queue = VecDeque::from([rule.after]);
        while let Some(point) = queue.pop_front()
            && point != rule.before
        {
            for next in &self.after[point] {
                if reached[next.after].is_none() {
                    reached[next.after] = Some(*next);
                    queue.push_back(next.after);
                }
            }
        }
        let mut cycle = vec![rule];
        let mut point = rule.before;
        while point != rule.after {
            let Some(step) = reached[point] else { break };
            cycle.push(step);
            point = step.before;
        }
        cycle.reverse();
        cycle
    }
}
