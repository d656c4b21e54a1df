//! Who belongs to the cluster. A change of it is an entry of the log, one change at a time (the
//! dissertation's chapter 4).

use std::fmt::{self, Display};

use faultline_sim::NodeId;

/// A node with a vote, as long as it has the same disk: one whose disk was emptied has forgotten for
/// whom it voted and what it has confirmed, so it is another member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Voter {
    pub node: NodeId,
    pub disk: DiskId,
}

/// Which disk of a node: in which of its lives it was new. 0 before the first restart.
pub type DiskId = u32;

/// The members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Members {
    /// Those whose votes and copies count.
    pub voters: Vec<Voter>,
    /// Those that get the log first, to vote once they have it (section 4.2.1).
    pub learners: Vec<NodeId>,
}

impl Members {
    /// A cluster of nodes with new disks.
    pub fn first(nodes: impl Iterator<Item = NodeId>) -> Self {
        Self {
            voters: nodes.map(|node| Voter { node, disk: 0 }).collect(),
            learners: Vec::new(),
        }
    }

    /// How many voters are more than half of them.
    pub fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    pub fn has_voter(&self, node: NodeId, disk: DiskId) -> bool {
        self.voters.contains(&Voter { node, disk })
    }

    /// Voters and learners.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        let voters = self.voters.iter().map(|voter| voter.node);
        voters.chain(self.learners.iter().copied())
    }

    pub fn without(mut self, node: NodeId) -> Self {
        self.voters.retain(|voter| voter.node != node);
        self.learners.retain(|learner| *learner != node);
        self
    }

    pub fn with_learner(self, node: NodeId) -> Self {
        let mut members = self.without(node);
        members.learners.push(node);
        members
    }

    pub fn with_voter(self, node: NodeId, disk: DiskId) -> Self {
        let mut members = self.without(node);
        members.voters.push(Voter { node, disk });
        members.voters.sort_by_key(|voter| voter.node);
        members
    }
}

/// Such as "1, 2, 3 (4 learns)".
impl Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, voter) in self.voters.iter().enumerate() {
            write!(f, "{}{}", if place > 0 { ", " } else { "" }, voter.node)?;
        }
        self.learners
            .iter()
            .try_for_each(|node| write!(f, " ({node} learns)"))
    }
}
