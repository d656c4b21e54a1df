//! Counts the keys on all disks. A write changes one key among up to 100,000, so only that key's word
//! of the bit set is counted again.

use fixedbitset::Block;

use super::placement::{KeySet, STORES_MAX, StoreId};
use super::process::Disk;

const WORD_BITS: usize = Block::BITS as usize;

/// The counts of keys and copies under one placement. Another placement needs a new census.
#[derive(Clone, Default)]
pub struct Census {
    /// Each storage node's keys when they were last counted.
    disks: Vec<Vec<Block>>,
    /// Each storage node's incarnation and number of disk writes at that time.
    versions: [Option<(u32, u64)>; STORES_MAX as usize],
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
    /// Updates the counts for one node, given its disk, and the keys that it owns and had before
    /// the change.
    pub fn update(
        &mut self,
        node: StoreId,
        incarnation: u32,
        disk: &Disk,
        owned_keys: &KeySet,
        previous_keys: &KeySet,
    ) {
        let node = node.index();
        let [stored_keys, owned_keys, previous_keys] =
            [&disk.held, owned_keys, previous_keys].map(KeySet::as_slice);
        if self.disks.len() <= node {
            self.disks.resize(node + 1, vec![0; owned_keys.len()]);
        }
        let counted = self.versions[node].replace((incarnation, disk.writes));
        // A restart may have emptied the disk, which starts its count of writes again.
        let counted = counted.filter(|(earlier, _)| *earlier == incarnation);
        let words = match (
            counted.map(|(_, writes)| disk.writes - writes),
            disk.written_key,
        ) {
            (Some(0), _) => return,
            (Some(1), Some(key)) => key / WORD_BITS..key / WORD_BITS + 1,
            _ => 0..owned_keys.len(),
        };
        for index in words {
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
