//! Which tier each part is in, and the lanes in which connections pass a tier.

use super::contents::Contents;
use crate::design::{Design, Kind};
use crate::picture::labels;

/// A design as a graph whose edges all join neighbouring tiers. Its first nodes are the parts, and
/// the others are the lanes in which connections pass a tier.
pub(super) struct Tiers {
    /// The contents of each part's card.
    pub contents: Vec<Contents>,
    /// The nodes of each tier, in order.
    pub members: Vec<Vec<usize>>,
    /// The tier of each node.
    pub tier: Vec<usize>,
    /// For each node, those that lead to it.
    pub parents: Vec<Vec<usize>>,
    /// For each node, those that it leads to.
    pub children: Vec<Vec<usize>>,
    /// For each node, the part that it is, or that its lane leads to.
    pub part: Vec<usize>,
    /// For each connection, its nodes from end to end.
    pub paths: Vec<Vec<usize>>,
    /// For each tier, how many pairs of connections cross on their way to it.
    pub crossings: Vec<usize>,
    /// The ends of the connections that have a label and span only one gap between tiers, so that
    /// the label must fit there.
    pub labelled: Vec<(usize, usize)>,
    /// A chain has one main line, and needs no untangling.
    pub is_chain: bool,
    sides: Vec<i8>,
}

/// Which side of the main line a part goes on: -1 for caches and optional leaf services, 1 for
/// queues and outside services, and otherwise 0.
fn side_of(design: &Design, part: usize) -> i8 {
    let is_extra = || {
        design.outgoing(part).next().is_none()
            && design.incoming(part).all(|call| design.link(call).optional)
    };
    match design.parts[part].kind {
        Kind::Cache => -1,
        Kind::Service if is_extra() => -1,
        Kind::Queue | Kind::Outside => 1,
        _ => 0,
    }
}

impl Tiers {
    pub fn of(design: &Design) -> Self {
        let mut tier = design.tiers();
        let parts = 0..design.parts.len();
        let mut part: Vec<usize> = parts.clone().collect();
        let mut paths = Vec::new();
        for connection in &design.connections {
            let mut path = vec![connection.from];
            for passed in tier[connection.from] + 1..tier[connection.to] {
                path.push(tier.len());
                tier.push(passed);
                part.push(connection.to);
            }
            path.push(connection.to);
            paths.push(path);
        }
        let mut parents = vec![Vec::new(); tier.len()];
        let mut children = parents.clone();
        for pair in paths.iter().flat_map(|path| path.windows(2)) {
            parents[pair[1]].push(pair[0]);
            children[pair[0]].push(pair[1]);
        }
        let mut members = vec![Vec::new(); tier.iter().max().map_or(0, |last| last + 1)];
        for (node, tier) in tier.iter().enumerate() {
            members[*tier].push(node);
        }
        let mut tiers = Self {
            contents: Contents::all(design),
            crossings: vec![0; members.len()],
            labelled: Vec::new(),
            is_chain: design.is_chain(),
            sides: parts.map(|part| side_of(design, part)).collect(),
            members,
            tier,
            parents,
            children,
            part,
            paths,
        };
        tiers.order();
        for (index, path) in tiers.paths.iter().enumerate() {
            if path.len() == 2 && !labels::purpose(design.link(index)).is_empty() {
                tiers.labelled.push((path[0], path[1]));
            }
        }
        tiers
    }

    pub fn is_lane(&self, node: usize) -> bool {
        node >= self.contents.len()
    }

    /// The side of the main line that a node keeps to: -1, 0 or 1.
    pub fn side(&self, node: usize) -> i8 {
        self.sides[self.part[node]]
    }

    /// Whether a connection to one side can leave by that side of a card, with nothing in its way.
    pub fn may_exit_sideways(&self, from: usize, to: usize) -> bool {
        // Clients are excluded, because the name beside their laptop would be in the way.
        self.contents[self.part[from]].kind != Kind::Clients
            && self.side(to) != 0
            && self.members[self.tier[from]].len() == 1
    }

    /// How many connections arrive at a tier or pass it.
    pub fn arrivals(&self, tier: usize) -> usize {
        self.members[tier]
            .iter()
            .map(|node| self.parents[*node].len())
            .sum()
    }
}
