//! The infection tree of the last update: who first informed whom, and when.

use faultline_sim::{NodeId, Time};

/// The first time that a node received the update.
#[derive(Clone, Copy, Debug)]
pub struct Infection {
    pub node: NodeId,
    pub at: Time,
    /// Its informant's index in [`Tree::infections`]; none for the origin.
    pub parent: Option<u16>,
    /// The number of hops from the origin to this node.
    pub hops: u16,
}

#[derive(Clone, Debug, Default)]
pub struct Tree {
    /// The infections in chronological order, so a parent comes before its children.
    pub infections: Vec<Infection>,
    /// Each node's index in `infections`.
    indexes: Vec<Option<u16>>,
    /// The first infection with the most hops.
    deepest: usize,
}

impl Tree {
    pub fn new(nodes: u32) -> Self {
        Self {
            indexes: vec![None; nodes as usize],
            ..Self::default()
        }
    }

    fn index_of(&self, node: NodeId) -> Option<u16> {
        *self.indexes.get(node.index())?
    }

    pub fn contains(&self, node: NodeId) -> bool {
        self.index_of(node).is_some()
    }

    pub fn add(&mut self, node: NodeId, informant: Option<NodeId>, at: Time) {
        let parent = informant.and_then(|informant| self.index_of(informant));
        let hops = parent.map_or(0, |parent| self.infections[usize::from(parent)].hops + 1);
        if hops > self.depth() {
            self.deepest = self.infections.len();
        }
        self.indexes[node.index()] = Some(self.infections.len() as u16);
        self.infections.push(Infection {
            node,
            at,
            parent,
            hops,
        });
    }

    pub fn parent(&self, child: &Infection) -> Option<&Infection> {
        self.infections.get(usize::from(child.parent?))
    }

    /// The hops of the longest chain.
    pub fn depth(&self) -> u16 {
        self.infections
            .get(self.deepest)
            .map_or(0, |infection| infection.hops)
    }

    /// The longest chain as indexes into `infections`, from its end back to the origin.
    pub fn longest_chain(&self) -> impl Iterator<Item = usize> {
        let end = (!self.infections.is_empty()).then_some(self.deepest);
        std::iter::successors(end, |index| self.infections[*index].parent.map(usize::from))
    }

    /// A row for each infection, such that no branches cross when time runs to the right. Children
    /// take turns above and below their parent, the earliest outermost.
    pub fn rows(&self) -> Vec<u16> {
        let mut sizes = vec![1_u16; self.infections.len()];
        for (index, infection) in self.infections.iter().enumerate().rev() {
            if let Some(parent) = infection.parent {
                sizes[usize::from(parent)] += sizes[index];
            }
        }
        // For each subtree: the range of rows not yet assigned to its children, and whether its
        // next child goes above.
        let mut free: Vec<(u16, u16, bool)> = Vec::with_capacity(sizes.len());
        let mut root_range = (0, sizes.len() as u16, true);
        for (infection, size) in self.infections.iter().zip(sizes) {
            let (low, high, above) = match infection.parent {
                Some(parent) => &mut free[usize::from(parent)],
                None => &mut root_range,
            };
            let first = if *above { *low } else { *high - size };
            if *above {
                *low += size;
            } else {
                *high -= size;
            }
            *above = !*above;
            let next = *above;
            free.push((first, first + size, next));
        }
        free.into_iter().map(|(row, ..)| row).collect()
    }
}
