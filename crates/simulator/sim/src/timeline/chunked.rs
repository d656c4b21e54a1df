//! A double-ended list that is stored in small chunks.
//!
//! A full trace in one buffer takes about 20 MB. Every replay would need a contiguous free block of
//! that size, and WebAssembly's memory, which never shrinks, would grow whenever there was no such
//! block.

use std::collections::VecDeque;
use std::ops::Range;

const CHUNK_LEN: usize = 512;

#[derive(Clone)]
pub(super) struct Chunked<T> {
    /// The chunks, in order. All but the last are full.
    chunks: VecDeque<Vec<T>>,
    /// How many items of the first chunk have been removed.
    head: usize,
    len: usize,
}

impl<T> Chunked<T> {
    pub(super) fn new() -> Self {
        Self {
            chunks: VecDeque::new(),
            head: 0,
            len: 0,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    fn at(&self, index: usize) -> &T {
        let offset = self.head + index;
        &self.chunks[offset / CHUNK_LEN][offset % CHUNK_LEN]
    }

    pub(super) fn get(&self, index: usize) -> Option<&T> {
        (index < self.len).then(|| self.at(index))
    }

    pub(super) fn range(&self, range: Range<usize>) -> impl DoubleEndedIterator<Item = &T> {
        (range.start..range.end.min(self.len)).map(|index| self.at(index))
    }

    /// As [`slice::partition_point`].
    pub(super) fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            if is_before(self.at(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    pub(super) fn extend(&mut self, items: impl Iterator<Item = T>) {
        for item in items {
            match self.chunks.back_mut() {
                Some(last) if last.len() < CHUNK_LEN => last.push(item),
                _ => self.chunks.push_back(vec![item]),
            }
            self.len += 1;
        }
    }

    pub(super) fn remove_first(&mut self, count: usize) {
        let count = count.min(self.len);
        let head = self.head + count;
        self.chunks.drain(..head / CHUNK_LEN);
        self.head = head % CHUNK_LEN;
        self.len -= count;
    }

    pub(super) fn truncate(&mut self, len: usize) {
        self.len = self.len.min(len);
        let end = self.head + self.len;
        self.chunks.truncate(end.div_ceil(CHUNK_LEN));
        if let Some(partial) = self.chunks.get_mut(end / CHUNK_LEN) {
            partial.truncate(end % CHUNK_LEN);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_matches_a_vec_around_chunk_boundaries() {
        let sizes = [0, 1, CHUNK_LEN - 1, CHUNK_LEN, CHUNK_LEN + 1, 2 * CHUNK_LEN];
        let mut chunked = Chunked::new();
        let mut plain = Vec::new();
        let mut next = 0;
        for added in sizes {
            for removed in sizes {
                for cut in sizes {
                    chunked.extend(next..next + added);
                    plain.extend(next..next + added);
                    next += added;
                    chunked.remove_first(removed);
                    plain.drain(..removed.min(plain.len()));
                    let new_len = plain.len().saturating_sub(cut);
                    chunked.truncate(new_len);
                    plain.truncate(new_len);

                    assert!(chunked.range(0..usize::MAX).eq(&plain));
                    assert_eq!(chunked.get(plain.len()), None);
                    let is_early = |item: &usize| item + CHUNK_LEN < next;
                    assert_eq!(
                        chunked.partition_point(is_early),
                        plain.partition_point(is_early)
                    );
                    assert!(chunked.chunks.len() <= plain.len() / CHUNK_LEN + 2);
                }
            }
        }
    }
}
