//! A list that grows with a run, and that checkpoints and messages can clone cheaply.

use std::fmt;
use std::ops::{Index, IndexMut};
use std::sync::Arc;

/// The number of index bits that each level of the tree uses. A node has up to `WIDTH` children or
/// items.
const BITS: u32 = 5;
const WIDTH: usize = 1 << BITS;

/// A persistent vector: clones share their items, so a clone takes constant time and memory, and a
/// change copies only the few nodes of a tree that lead to its item.
#[derive(Clone)]
pub struct SharedVec<T> {
    root: Arc<Node<T>>,
    /// How far to shift an index right to select a child of the root.
    shift: u32,
    len: usize,
}

/// A leaf has only items, and any other node only children.
#[derive(Clone)]
struct Node<T> {
    children: Vec<Arc<Node<T>>>,
    items: Vec<T>,
}

impl<T> Node<T> {
    fn with_children(children: Vec<Arc<Self>>) -> Arc<Self> {
        let items = Vec::new();
        Arc::new(Self { children, items })
    }
}

impl<T> Default for SharedVec<T> {
    fn default() -> Self {
        Self {
            root: Node::with_children(Vec::new()),
            shift: 0,
            len: 0,
        }
    }
}

impl<T> SharedVec<T> {
    /// How many items there are.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The item at an index, if there is one.
    pub fn get(&self, index: usize) -> Option<&T> {
        (index < self.len).then(|| &self[index])
    }

    /// The items, from the first to the last.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.iter_from(0)
    }

    /// The items from an index on, without passing over those before it.
    pub fn iter_from(
        &self,
        first: usize,
    ) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        (first..self.len).map(|index| &self[index])
    }
}

impl<T: Clone> SharedVec<T> {
    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        if self.len == WIDTH << self.shift {
            self.root = Node::with_children(vec![Arc::clone(&self.root)]);
            self.shift += BITS;
        }
        self.leaf_mut(self.len).push(item);
        self.len += 1;
    }

    /// The leaf for an index. It is created if the index is the first of a new leaf.
    fn leaf_mut(&mut self, index: usize) -> &mut Vec<T> {
        let mut node = Arc::make_mut(&mut self.root);
        let mut shift = self.shift;
        while shift > 0 {
            let child = (index >> shift) % WIDTH;
            if child == node.children.len() {
                node.children.push(Node::with_children(Vec::new()));
            }
            node = Arc::make_mut(&mut node.children[child]);
            shift -= BITS;
        }
        &mut node.items
    }
}

impl<T> Index<usize> for SharedVec<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        assert!(index < self.len, "an index beyond the end of a list");
        let mut node = &*self.root;
        let mut shift = self.shift;
        while shift > 0 {
            node = &node.children[(index >> shift) % WIDTH];
            shift -= BITS;
        }
        &node.items[index % WIDTH]
    }
}

impl<T: Clone> IndexMut<usize> for SharedVec<T> {
    fn index_mut(&mut self, index: usize) -> &mut T {
        assert!(index < self.len, "an index beyond the end of a list");
        &mut self.leaf_mut(index)[index % WIDTH]
    }
}

impl<T: PartialEq> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<T: Eq> Eq for SharedVec<T> {}

impl<T: fmt::Debug> fmt::Debug for SharedVec<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_behaves_like_a_vec_and_clones_are_independent() {
        let mut shared = SharedVec::default();
        let mut plain = Vec::new();
        let mut clones = Vec::new();
        for number in 0..40_000_usize {
            if number.is_power_of_two() || number % 9_973 == 0 {
                clones.push((shared.clone(), plain.clone()));
            }
            shared.push(number);
            plain.push(number);
            shared[number / 3] = number;
            plain[number / 3] = number;
        }
        for (mut shared, mut plain) in clones.into_iter().chain([(shared, plain)]) {
            shared.push(7);
            plain.push(7);
            assert!(shared.iter().eq(&plain));
            let half = plain.len() / 2;
            assert!(shared.iter_from(half).rev().eq(plain[half..].iter().rev()));
            assert_eq!(shared.get(plain.len()), None);
        }
    }

    #[test]
    fn a_change_after_a_clone_copies_one_leaf() {
        let item = Arc::new(());
        let mut list = SharedVec::default();
        (0..5_000).for_each(|_| list.push(Arc::clone(&item)));
        let before = (list.clone(), Arc::strong_count(&item));
        list.push(Arc::clone(&item));
        assert!(Arc::strong_count(&item) - before.1 <= WIDTH);
    }
}
