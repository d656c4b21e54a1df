//! A dependency graph. Its vertices are *points*, and each edge is a *rule* that one point precedes
//! another.

use std::collections::{BinaryHeap, VecDeque};

use crate::isolation::DependencyKind;

/// The dependency behind a rule, with the key on which the two transactions conflict.
pub type Why = Option<(DependencyKind, Option<usize>)>;

/// An ordering constraint: point `before` precedes point `after`.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    pub before: usize,
    pub after: usize,
    pub why: Why,
}

impl Rule {
    /// The opposite constraint, which holds in every order that violates this one.
    pub fn reversed(self) -> Self {
        Self {
            before: self.after,
            after: self.before,
            why: None,
        }
    }
}

/// The end of a linked list of rules.
const NONE: usize = usize::MAX;

/// Rules, numbered in the order in which they were added.
pub struct Graph {
    pub rules: Vec<Rule>,
    /// The rules that lead to a point form a linked list. `heads` has the first rule for each
    /// point, and `links` has the next for each rule.
    heads: Vec<usize>,
    links: Vec<usize>,
    /// For each point, the number of the last walk (call of `path_against`) that reached it, and
    /// the rule that the walk followed to get there.
    reached: Vec<(usize, usize)>,
    walk_count: usize,
    /// The number of rules and points visited, for the work budget.
    pub work: usize,
}

impl Graph {
    pub fn new(points: usize, rules: Vec<Rule>) -> Self {
        let mut heads = vec![NONE; points];
        let link =
            |(number, rule): (usize, &Rule)| std::mem::replace(&mut heads[rule.after], number);
        Self {
            links: rules.iter().enumerate().map(link).collect(),
            heads,
            reached: vec![(0, 0); points],
            walk_count: 0,
            work: rules.len(),
            rules,
        }
    }

    /// The number of points, including those without rules.
    pub fn points(&self) -> usize {
        self.heads.len()
    }

    pub fn push(&mut self, rule: Rule) {
        self.links.push(self.heads[rule.after]);
        self.heads[rule.after] = self.rules.len();
        self.rules.push(rule);
    }

    /// Removes all but the first `len` rules.
    pub fn truncate(&mut self, len: usize) {
        for number in (len..self.rules.len()).rev() {
            self.heads[self.rules[number].after] = self.links[number];
        }
        self.rules.truncate(len);
        self.links.truncate(len);
    }

    /// Topologically sorts the points that have rules, keeping them in order of their deadlines
    /// (the times by which they had happened) as far as the rules allow. This is Kahn's algorithm,
    /// run backwards. If there is a cycle, the error lists the rules that lead to one.
    pub fn sorted(&mut self, deadlines: &[u64]) -> Result<Vec<usize>, Vec<usize>> {
        self.work += self.rules.len();
        let mut successors_left = vec![0_usize; deadlines.len()];
        for rule in &self.rules {
            successors_left[rule.before] += 1;
        }
        let mut ready = BinaryHeap::new();
        for (number, rule) in self.rules.iter().enumerate() {
            if successors_left[rule.after] == 0 && self.heads[rule.after] == number {
                ready.push((deadlines[rule.after], rule.after));
            }
        }
        let mut sorted = Vec::new();
        while let Some((_, point)) = ready.pop() {
            sorted.push(point);
            let mut number = self.heads[point];
            while let Some(&Rule { before, .. }) = self.rules.get(number) {
                successors_left[before] -= 1;
                if successors_left[before] == 0 {
                    ready.push((deadlines[before], before));
                }
                number = self.links[number];
            }
        }
        sorted.reverse();
        let is_unsorted = |number: &usize| successors_left[self.rules[*number].after] > 0;
        let unsorted: Vec<usize> = (0..self.rules.len()).filter(is_unsorted).collect();
        if unsorted.is_empty() {
            Ok(sorted)
        } else {
            Err(unsorted)
        }
    }

    /// Finds the first rule that closes a cycle, and returns the shortest cycle through it.
    /// `suspects` is the error from `sorted`. Rules are listed by kind of dependency, so this cycle
    /// uses the fewest kinds.
    pub fn first_cycle(&mut self, suspects: &[usize], deadlines: &[u64]) -> Vec<Rule> {
        let points = self.points();
        // The suspects lead to a cycle. Sorting them in reverse leaves only those that can also be
        // reached from a cycle, which are usually few.
        let reversed = suspects.iter().map(|number| self.rules[*number].reversed());
        let unsorted = Self::new(points, reversed.collect()).sorted(deadlines);
        let unsorted = unsorted.err().unwrap_or_default();
        let rules: Vec<Rule> = unsorted
            .iter()
            .map(|index| self.rules[suspects[*index]])
            .collect();
        let mut prefix = Self::new(points, Vec::new());
        let mut cyclic_len = rules.len();
        while prefix.rules.len() + 1 < cyclic_len {
            let acyclic_len = prefix.rules.len();
            let middle = acyclic_len.midpoint(cyclic_len);
            for rule in &rules[acyclic_len..middle] {
                prefix.push(*rule);
            }
            if prefix.sorted(deadlines).is_err() {
                cyclic_len = middle;
                prefix.truncate(acyclic_len);
            }
        }
        let closing = rules[cyclic_len - 1];
        let path = prefix.path_against(closing, &|_| true, &|_, rule| rule.why.is_some());
        self.work += 2 * suspects.len() + prefix.work;
        let path = path.into_iter().flatten().map(|number| rules[number]);
        path.chain([closing]).collect()
    }

    /// Finds a path of rules that would form a cycle with `rule`, using as few as possible for
    /// which `counts` is true. It walks backwards from `rule.before`, through points for which
    /// `within` is true.
    pub fn path_against(
        &mut self,
        rule: Rule,
        within: &dyn Fn(usize) -> bool,
        counts: &dyn Fn(usize, &Rule) -> bool,
    ) -> Option<Vec<usize>> {
        self.walk_count += 1;
        let mut queue = VecDeque::from([(rule.before, NONE)]);
        while !self.has_reached(rule.after) {
            let (point, via_rule) = queue.pop_front()?;
            if self.has_reached(point) {
                continue;
            }
            self.reached[point] = (self.walk_count, via_rule);
            let mut number = self.heads[point];
            while let Some(step) = self.rules.get(number) {
                self.work += 1;
                if within(step.before) {
                    if counts(number, step) {
                        queue.push_back((step.before, number))
                    } else {
                        queue.push_front((step.before, number))
                    }
                }
                number = self.links[number];
            }
        }
        let mut path = Vec::new();
        let mut point = rule.after;
        while point != rule.before {
            let (_, number) = self.reached[point];
            path.push(number);
            point = self.rules[number].after;
        }
        Some(path)
    }

    /// Whether the last call of `path_against` visited this point.
    pub fn has_reached(&self, point: usize) -> bool {
        self.reached[point].0 == self.walk_count
    }
}
