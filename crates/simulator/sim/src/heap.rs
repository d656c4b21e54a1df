//! A four-ary heap of keys: half as deep as a binary one, with the four children of a parent
//! side by side in memory.

use crate::queue::Key;

const ARITY: usize = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct Heap {
    keys: Vec<Key>,
}

impl Heap {
    pub(crate) fn len(&self) -> usize {
        self.keys.len()
    }

    #[inline]
    pub(crate) fn first(&self) -> Option<&Key> {
        self.keys.first()
    }

    pub(crate) fn push(&mut self, key: Key) {
        let mut index = self.keys.len();
        self.keys.push(key);
        while index > 0 {
            let parent = (index - 1) / ARITY;
            if !key.is_before(&self.keys[parent]) {
                break;
            }
            self.keys[index] = self.keys[parent];
            index = parent;
        }
        self.keys[index] = key;
    }

    pub(crate) fn pop(&mut self) -> Option<Key> {
        let last = self.keys.pop()?;
        let Some(&first) = self.keys.first() else {
            return Some(last);
        };
        // Sift the hole at the root down to where the last key belongs.
        let mut index = 0;
        loop {
            let children = index * ARITY + 1;
            let end = (children + ARITY).min(self.keys.len());
            let Some(smallest) = index_of_min(&self.keys, children, end) else {
                break;
            };
            if !self.keys[smallest].is_before(&last) {
                break;
            }
            self.keys[index] = self.keys[smallest];
            index = smallest;
        }
        self.keys[index] = last;
        Some(first)
    }

    pub(crate) fn take_all(&mut self, into: &mut Vec<Key>) {
        into.append(&mut self.keys);
    }

    pub(crate) fn size_bytes(&self) -> usize {
        self.keys.capacity() * size_of::<Key>()
    }
}

/// The index of the smallest key in a range; `None` if the range is empty.
#[inline]
fn index_of_min(keys: &[Key], start: usize, end: usize) -> Option<usize> {
    let mut smallest = start;
    for index in start + 1..end {
        if keys[index].is_before(&keys[smallest]) {
            smallest = index;
        }
    }
    (start < end).then_some(smallest)
}
