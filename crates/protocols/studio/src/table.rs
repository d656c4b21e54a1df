//! An ordered map with integer keys, which checkpoints can copy cheaply.

use std::rc::Rc;

/// Entries whose numbers differ only in their last byte, sorted by that byte.
type Page<V> = Rc<Vec<(u8, V)>>;

/// An ordered map with integer keys and copy-on-write pages: clones share their pages, and a change
/// copies only the page that it touches.
#[derive(Clone)]
pub(crate) struct Table<V> {
    /// The pages, sorted by the numbers' high bytes. None is empty.
    pages: Vec<(u64, Page<V>)>,
    len: usize,
}

impl<V> Default for Table<V> {
    fn default() -> Self {
        Self {
            pages: Vec::new(),
            len: 0,
        }
    }
}

/// A binary search that first tries where the number would be if there were no gaps.
fn find<K: Copy + Ord + Into<u64>, V>(list: &[(K, V)], target: K) -> Result<usize, usize> {
    let guess = target.into() as usize;
    match list.get(guess) {
        Some((number, _)) if *number == target => Ok(guess),
        _ => list.binary_search_by_key(&target, |(number, _)| *number),
    }
}

impl<V: Clone> Table<V> {
    pub fn len(&self) -> usize {
        self.len
    }

    fn locate(&self, number: u64) -> Option<(usize, usize)> {
        let page = find(&self.pages, number >> 8).ok()?;
        Some((page, find(&self.pages[page].1, number as u8).ok()?))
    }

    pub fn get(&self, number: impl Into<u64>) -> Option<&V> {
        let (page, slot) = self.locate(number.into())?;
        Some(&self.pages[page].1[slot].1)
    }

    pub fn get_mut(&mut self, number: impl Into<u64>) -> Option<&mut V> {
        let (page, slot) = self.locate(number.into())?;
        Some(&mut Rc::make_mut(&mut self.pages[page].1)[slot].1)
    }

    pub fn get_or_insert_with(
        &mut self,
        number: impl Into<u64>,
        new: impl FnOnce() -> V,
    ) -> &mut V {
        let number: u64 = number.into();
        let page = find(&self.pages, number >> 8).unwrap_or_else(|page| {
            self.pages.insert(page, (number >> 8, Page::default()));
            page
        });
        let page = Rc::make_mut(&mut self.pages[page].1);
        let slot = find(page, number as u8).unwrap_or_else(|slot| {
            page.insert(slot, (number as u8, new()));
            self.len += 1;
            slot
        });
        &mut page[slot].1
    }

    pub fn insert(&mut self, number: impl Into<u64>, value: V)
    where
        V: Copy,
    {
        *self.get_or_insert_with(number, || value) = value;
    }

    pub fn remove(&mut self, number: impl Into<u64>) -> Option<V> {
        let (page, slot) = self.locate(number.into())?;
        let (_, value) = Rc::make_mut(&mut self.pages[page].1).remove(slot);
        if self.pages[page].1.is_empty() {
            self.pages.remove(page);
        }
        self.len -= 1;
        Some(value)
    }

    /// The entries whose numbers are at least `first`, in order.
    pub fn iter_from(&self, first: u64) -> impl Iterator<Item = (u64, &V)> {
        let start = self.pages.partition_point(|(high, _)| *high < first >> 8);
        self.pages[start..].iter().flat_map(move |(high, page)| {
            let number = move |low: u8| high << 8 | u64::from(low);
            let start = page.partition_point(|(low, _)| number(*low) < first);
            page[start..]
                .iter()
                .map(move |(low, value)| (number(*low), value))
        })
    }

    /// The bytes that a clone ends up owning if every page changes afterwards.
    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.pages[..]) + self.len * size_of::<(u8, V)>()
    }

    /// The bytes that a clone ends up owning if only pages at the ends change, as in a log or a
    /// queue.
    pub fn log_size_bytes(&self) -> usize {
        size_of_val(&self.pages[..]) + self.len.min(512) * size_of::<(u8, V)>()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::Table;

    proptest! {
        #[test]
        fn a_table_and_its_clones_behave_as_maps(
            changes in prop::collection::vec((0..4_u64, 0..6_u64, any::<Option<u8>>()), 0..60),
            first in 0..1_000_u64,
        ) {
            let mut table = Table::default();
            let mut map = BTreeMap::new();
            let mut clones = Vec::new();
            for (page, slot, value) in changes {
                let number = page * 254 + slot;
                match value {
                    Some(value) => {
                        table.insert(number, value);
                        map.insert(number, value);
                    }
                    None => prop_assert_eq!(table.remove(number), map.remove(&number)),
                }
                clones.push((table.clone(), map.clone()));
            }
            for (table, map) in clones {
                prop_assert_eq!(table.len(), map.len());
                let expected = map.range(first..).map(|(number, value)| (*number, value));
                prop_assert!(table.iter_from(first).eq(expected));
            }
        }
    }
}
