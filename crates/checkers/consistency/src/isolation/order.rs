//! A topological order of points that is maintained as rules are added.

use crate::isolation::graph::{Graph, Rule};

/// An order of points that satisfies all the graph's rules, and remains valid when rules are
/// removed.
pub struct Order {
    pub graph: Graph,
    /// The point at each position, and the position of each point.
    pub points: Vec<usize>,
    pub places: Vec<usize>,
}

impl Order {
    /// Starts from the graph's sorted points.
    pub fn new(graph: Graph, points: Vec<usize>) -> Self {
        let mut places = vec![0; graph.points()];
        for (position, point) in points.iter().enumerate() {
            places[*point] = position;
        }
        Self {
            graph,
            points,
            places,
        }
    }

    pub fn keeps(&self, rule: &Rule) -> bool {
        self.places[rule.before] < self.places[rule.after]
    }

    /// A path of rules that contradicts `rule`, if there is one. The path uses as few rules as
    /// possible for which `counts` is true.
    pub fn path_against(
        &mut self,
        rule: Rule,
        counts: &dyn Fn(usize, &Rule) -> bool,
    ) -> Option<Vec<usize>> {
        let first = self.places[rule.after];
        self.graph
            .path_against(rule, &|point| self.places[point] >= first, counts)
    }

    /// Adds a rule that the current order violates, but that closes no cycle. `rule.before` moves
    /// in front of `rule.after`, along with the points that must precede it. Points outside that
    /// range do not move.
    pub fn add(&mut self, rule: Rule) {
        let against = self.path_against(rule, &|_, _| false);
        assert!(against.is_none(), "the rule closes a cycle");
        let (first, last) = (self.places[rule.after], self.places[rule.before]);
        let between = self.points[first..=last].iter();
        let (moved, passed): (Vec<usize>, Vec<usize>) =
            between.partition(|point| self.graph.has_reached(**point));
        for (position, point) in (first..).zip(moved.into_iter().chain(passed)) {
            self.points[position] = point;
            self.places[point] = position;
        }
        self.graph.work += last - first;
        self.graph.push(rule);
    }
}
