//! Counts the keys on all disks. A write changes one key among up to 100,000, so only the words of
//! the bit sets that have changed are counted again.

use fixedbitset::Block;

use super::placement::{KeySet, StoreId};

/// How many words are compared at once.
const CHUNK_WORDS: usize = 64;

/// The counts of keys and copies under one placement. Another placement needs a new census.
#[derive(Clone, Default)]
pub struct Census {
    /// Each storage node's keys when they were last counted.
    disks: Vec<Vec<Block>>,
    /// Copies on all disks.
    pub copies: usize,
    /// The copies that are on a node where the placement says that their key belongs.
    pub placed: usize,
    /// The placed copies whose node did not hold them before the change.
    pub moved: usize,
    /// Keys with at least one copy.
    pub stored: usize,
}

impl Census {
    /// Updates the counts for one node, given the keys that it has, owns, and had before the
    /// change.
    pub fn update(
        &mut self,
        node: StoreId,
        stored_keys: &KeySet,
        owned_keys: &KeySet,
        previous_keys: &KeySet,
    ) {
        let node = node.index();
        let [stored_keys, owned_keys, previous_keys] =
            [stored_keys, owned_keys, previous_keys].map(KeySet::as_slice);
        if self.disks.len() <= node {
            self.disks.resize(node + 1, vec![0; owned_keys.len()]);
        }
        for start in (0..owned_keys.len()).step_by(CHUNK_WORDS) {
            let chunk = start..owned_keys.len().min(start + CHUNK_WORDS);
            if stored_keys.get(chunk.clone()) == self.disks[node].get(chunk.clone()) {
                continue;
            }
            for index in chunk {
                // An emptied disk's bit set has length 0, so missing words count as zero.
                let (old, new) = (
                    self.disks[node][index],
                    stored_keys.get(index).copied().unwrap_or(0),
                );
                if old == new {
                    continue;
                }
                self.disks[node][index] = 0;
                let elsewhere = self.disks.iter().fold(0, |keys, disk| keys | disk[index]);
                self.disks[node][index] = new;
                for (count, mask) in [
                    (&mut self.copies, Block::MAX),
                    (&mut self.placed, owned_keys[index]),
                    (&mut self.moved, owned_keys[index] & !previous_keys[index]),
                    (&mut self.stored, !elsewhere),
                ] {
                    *count += (new & mask).count_ones() as usize;
                    *count -= (old & mask).count_ones() as usize;
                }
            }
        }
    }
}
