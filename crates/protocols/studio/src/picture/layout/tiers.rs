//! Which tier each part is in, and the order within each tier.

use faultline_design::{Design, Kind};

use super::card::Contents;

/// A design as a graph whose edges all join neighbouring tiers. Its first nodes are the parts, and
/// the others are the lanes in which connections pass a tier.
pub(super) struct Tiers {
    /// What each part's card must hold.
    pub contents: Vec<Contents>,
    /// The nodes of each tier, in order.
    pub members: Vec<Vec<usize>>,
    /// The tier of each node.
    pub tier: Vec<usize>,
    /// For each node, those that lead to it.
    pub parents: Vec<Vec<usize>>,
    /// For each connection, its nodes from end to end.
    pub paths: Vec<Vec<usize>>,
}

impl Tiers {
    pub fn of(design: &Design) -> Self {
        let mut tier = design.tiers();
        let mut parents = vec![Vec::new(); tier.len()];
        let mut paths = Vec::new();
        for connection in &design.connections {
            let mut path = vec![connection.from];
            for passed in tier[connection.from] + 1..tier[connection.to] {
                path.push(tier.len());
                tier.push(passed);
                parents.push(Vec::new());
            }
            path.push(connection.to);
            for pair in path.windows(2) {
                parents[pair[1]].push(pair[0]);
            }
            paths.push(path);
        }
        let mut members = vec![Vec::new(); tier.iter().max().map_or(0, |last| last + 1)];
        for (node, tier) in tier.iter().enumerate() {
            members[*tier].push(node);
        }
        let contents = design.parts.iter().map(Contents::of).collect();
        let mut tiers = Self {
            contents,
            members,
            tier,
            parents,
            paths,
        };
        tiers.order();
        tiers
    }

    /// The part that a node is, or that its lane leads to.
    fn part(&self, node: usize) -> usize {
        let is_lane = node >= self.contents.len();
        let path = self
            .paths
            .iter()
            .find(|path| is_lane && path.contains(&node));
        path.map_or(node, |path| path[path.len() - 1])
    }

    /// The side of the main line that a node keeps to: caches before it, and queues after it.
    pub fn side(&self, node: usize) -> i8 {
        match self.contents[self.part(node)].kind {
            Kind::Cache => -1,
            Kind::Queue => 1,
            _ => 0,
        }
    }

    /// Sorts each tier by the mean position of its parents, which avoids most crossings. Ties go
    /// by the design's order, to which edits only append, so an edit does not shuffle a tier.
    fn order(&mut self) {
        let mut position = vec![0; self.tier.len()];
        for tier in 0..self.members.len() {
            let mut members = std::mem::take(&mut self.members[tier]);
            members.sort_by_key(|&node| {
                let parents = &self.parents[node];
                let sum: usize = parents.iter().map(|parent| position[*parent]).sum();
                (
                    sum * 1_000 / parents.len().max(1),
                    self.side(node),
                    self.part(node),
                )
            });
            for (index, node) in members.iter().enumerate() {
                position[*node] = index;
            }
            self.members[tier] = members;
        }
    }

    /// How many connections arrive at a tier or pass it.
    pub fn arrivals(&self, tier: usize) -> usize {
        self.members[tier]
            .iter()
            .map(|node| self.parents[*node].len())
            .sum()
    }
}
