//! A network partition in canonical form, so that commands that spell it differently compare equal.

use faultline_run::TimedCommand;
use faultline_sim::{Fault, NodeId};
use faultline_systems::Lab;
use faultline_systems::commands::{Names, fault_text};

/// For each node, the index of the first node on its side.
#[derive(PartialEq)]
pub(super) struct Split(Vec<usize>);

impl Split {
    fn from_sides(sides: &[Option<usize>]) -> Self {
        let first = |side| sides.iter().position(|other| other == side);
        Self(sides.iter().filter_map(first).collect())
    }

    /// The lab's current partition.
    pub fn of(lab: &Lab) -> Self {
        let side = |node| Some(lab.kernel().network().group(node)? as usize);
        Self::from_sides(&lab.kernel().ids().map(side).collect::<Vec<_>>())
    }

    /// The partition that a command would create; none unless it is a partition command.
    pub fn read(lab: &Lab, command: &str) -> Option<Self> {
        let fault = TimedCommand::new(0, command).fault(Names(&lab.node_names()))?;
        let Ok(Fault::Partition { groups }) = fault else {
            return None;
        };
        let side = |node| groups.iter().position(|group| group.contains(&node));
        Some(Self::from_sides(
            &lab.kernel().ids().map(side).collect::<Vec<_>>(),
        ))
    }

    /// This partition with `node` moved to a side of its own; none if it is alone already.
    pub fn isolating(&self, node: NodeId) -> Option<Self> {
        Some(self.placing(node, None)).filter(|split| split != self)
    }

    /// This partition with `node` moved to the other side; none if that would end the partition.
    pub fn moving(&self, node: NodeId) -> Option<Self> {
        let other = self.0.iter().find(|side| **side != self.0[node.index()])?;
        Some(self.placing(node, Some(*other))).filter(Self::is_divided)
    }

    fn placing(&self, node: NodeId, side: Option<usize>) -> Self {
        let mut sides: Vec<_> = self.0.iter().copied().map(Some).collect();
        sides[node.index()] = side;
        Self::from_sides(&sides)
    }

    pub fn is_divided(&self) -> bool {
        !self.keeps_together(|_| true)
    }

    /// Whether the nodes with these indices are all on one side.
    pub fn keeps_together(&self, is_included: impl Fn(usize) -> bool) -> bool {
        let mut sides = (0..self.0.len())
            .filter(|node| is_included(*node))
            .map(|node| self.0[node]);
        sides
            .next()
            .is_none_or(|first| sides.all(|side| side == first))
    }

    pub fn command(&self, lab: &Lab) -> String {
        let mut groups = vec![Vec::new(); self.0.len()];
        for (node, side) in lab.kernel().ids().zip(&self.0) {
            groups[*side].push(node);
        }
        groups.retain(|group| !group.is_empty());
        groups.sort_by_key(Vec::len);
        // Omit the largest group, since the nodes that a command does not list form one group.
        groups.pop();
        fault_text(&Fault::Partition { groups }, Names(&lab.node_names()))
    }
}
