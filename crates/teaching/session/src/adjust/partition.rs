//! Carrying a network partition over to another cluster.

use std::ops::Range;

use faultline_run::TimedCommand;
use faultline_sim::{Fault, NodeId};
use faultline_systems::commands::{Names, fault_text};

use super::cluster::Cluster;

/// In a larger cluster, one side is left unlisted to keep the command short.
const MAX_LISTED: usize = 12;

#[derive(Clone, PartialEq)]
pub(super) struct Partition {
    /// The side of each node.
    pub sides: Vec<usize>,
    /// How many sides the command lists. Unlisted nodes form one more side, with this index.
    listed: usize,
}

impl Partition {
    pub fn read(text: &str, cluster: &Cluster) -> Option<Self> {
        let fault = TimedCommand::new(0, text).fault(Names(&cluster.names))?;
        let Ok(Fault::Partition { groups }) = fault else {
            return None;
        };
        let listed = groups.len();
        let mut sides = vec![listed; cluster.names.len()];
        for (side, nodes) in groups.iter().enumerate() {
            for node in nodes {
                sides[node.index()] = side;
            }
        }
        Some(Self { sides, listed })
    }

    /// The command for this partition, reusing `text` if that still describes it; none if all nodes
    /// are on one side.
    pub fn rewrite(&self, text: &str, cluster: &Cluster) -> Option<String> {
        if self.sides.iter().all(|side| *side == self.sides[0]) {
            return None;
        }
        if Self::read(text, cluster).as_ref() == Some(self) {
            return Some(text.to_owned());
        }
        let unlisted = (self.sides.len() > MAX_LISTED).then(|| self.default_side());
        let mut groups = vec![Vec::new(); self.listed];
        for (node, &side) in self.sides.iter().enumerate() {
            if side < self.listed && Some(side) != unlisted {
                groups[side].push(NodeId(node as u32));
            }
        }
        groups.retain(|group| !group.is_empty());
        Some(fault_text(
            &Fault::Partition { groups },
            Names(&cluster.names),
        ))
    }

    /// Maps the partition to the `new` cluster by node name. Every node stays on its side, and new
    /// nodes join an existing side.
    pub fn by_name(&self, old: &Cluster, new: &Cluster) -> Self {
        let mut sides = vec![self.default_side(); new.names.len()];
        for (node, side) in self.sides.iter().enumerate() {
            if let Some(corresponding_node) = new.corresponding_node(old, node) {
                sides[corresponding_node] = *side;
            }
        }
        Self { sides, ..*self }
    }

    /// Scales the partition to the `new` cluster, so that every side keeps its share of each kind
    /// of node. `pairs` matches old nodes with the new nodes that should be on their sides, the
    /// most important first. None if the partition splits a kind of which only one node is left.
    pub fn by_share(&self, old: &Cluster, new: &Cluster, pairs: &[(usize, usize)]) -> Option<Self> {
        let mut scaled = self.by_name(old, new);
        for group in old.groups().into_iter().filter(|group| group.len() > 1) {
            let peers = new.peers(old, group.start);
            let largest = self.largest_side(&group);
            scaled.sides[peers.clone()].fill(largest);
            for side in (0..=self.listed).filter(|side| *side != largest) {
                let members: Vec<usize> = self.members(side, &group).collect();
                let Some(first) = members.first() else {
                    continue;
                };
                if peers.len() == 1 {
                    return None;
                }
                let is_at_end = members.len() > 1 && first + members.len() == group.end;
                // Prefer nodes that are paired with a member of this side, then those nearest to
                // the side's old position.
                let preference = |node: usize| {
                    let paired = pairs.iter().position(|(_, paired)| *paired == node);
                    let old_position = node - peers.start + group.start;
                    match paired {
                        Some(rank) if self.sides.get(pairs[rank].0) == Some(&side) => (0, rank),
                        Some(rank) => (4, pairs.len() - rank),
                        None if is_at_end => (1, peers.end - node),
                        None if members.binary_search(&old_position).is_ok() => (1, node),
                        None if old_position > *first => (2, node),
                        None => (3, peers.end - node),
                    }
                };
                let free = scaled.members(largest, &peers);
                let mut free: Vec<_> = free.map(|node| (preference(node), node)).collect();
                free.sort_unstable();
                // The largest side keeps at least one node.
                free.pop();
                free.truncate(scaled_size(members.len(), group.len(), peers.len()));
                for (_, node) in free {
                    scaled.sides[node] = side;
                }
            }
        }
        Some(scaled)
    }

    fn members(&self, side: usize, among: &Range<usize>) -> impl Iterator<Item = usize> {
        among.clone().filter(move |node| self.sides[*node] == side)
    }

    fn largest_side(&self, among: &Range<usize>) -> usize {
        let largest = (0..=self.listed).max_by_key(|side| self.members(*side, among).count());
        largest.unwrap_or_default()
    }

    /// The side that a new node joins.
    fn default_side(&self) -> usize {
        if self.sides.contains(&self.listed) {
            return self.listed;
        }
        self.largest_side(&(0..self.sides.len()))
    }
}

/// A side's size in a cluster of `new_total` nodes. An isolated node stays alone, and a minority
/// stays a minority.
fn scaled_size(size: usize, old_total: usize, new_total: usize) -> usize {
    if size == 1 {
        return 1;
    }
    let share = (size * new_total + old_total / 2) / old_total;
    let is_minority = 2 * size < old_total;
    share
        .min(new_total.saturating_sub(usize::from(is_minority)) / 2)
        .max(1)
}
