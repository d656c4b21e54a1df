//! Stable sorts that share one copy of the algorithm.
//!
//! The standard library compiles about 5 KB of WebAssembly for every call of a sort. These add a
//! few dozen bytes, and pay for it with an indirect call per comparison, so they suit short lists.

use core::cmp::Ordering;

/// Like the slice methods of the same names without `small_`, and stable.
pub trait SmallSort<T> {
    /// Sorts by a comparison.
    fn small_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key.
    fn small_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.small_sort_by(|a, b| key(a).cmp(&key(b)));
    }

    /// Sorts in ascending order.
    fn small_sort(&mut self)
    where
        T: Ord,
    {
        self.small_sort_by(T::cmp);
    }
}

impl<T> SmallSort<T> for [T] {
    fn small_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        for (a, b) in swaps(self.len(), &mut |a, b| compare(&self[a], &self[b])) {
            self.swap(a, b);
        }
    }
}

/// The swaps that sort a list, given a comparison of its items by their indices.
#[inline(never)]
fn swaps(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut order: Vec<usize> = (0..length).collect();
    order.sort_by(|a, b| compare(*a, *b));
    let mut swaps = Vec::new();
    for start in 0..length {
        // Follows each cycle of the permutation once, and leaves its places pointing to themselves.
        let mut place = start;
        while order[place] != start {
            swaps.push((place, order[place]));
            place = core::mem::replace(&mut order[place], place);
        }
        order[place] = place;
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_is_sorted_as_the_standard_stable_sort_does() {
        for length in 0..=6 {
            for digits in 0..4_usize.pow(length) {
                let item = |place| (digits / 4_usize.pow(place) % 4, place);
                let mut ours: Vec<_> = (0..length).map(item).collect();
                let mut standard = ours.clone();
                ours.small_sort_by_key(|(key, _)| *key);
                standard.sort_by_key(|(key, _)| *key);
                assert_eq!(ours, standard);
            }
        }
    }
}
