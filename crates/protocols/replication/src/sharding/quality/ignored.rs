//! Finds the parts of a key that have no effect on its hash. The evidence is the *scan* in
//! `probes.rs`, which changes each character of some keys in turn.

use std::collections::BTreeSet;

use super::probes::{ABOVE_A_BYTE, flipped, scan_masks};
use crate::sharding::hashing::Hash;

/// A part of the key that has no effect on the hash. Positions are counted from 0.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Ignored {
    Everything,
    First(usize),
    Last(usize),
    AllButFirst(usize),
    AllButLast(usize),
    NonAscii,
    Positions(Vec<usize>),
    /// One ignored character of one key, reported when no general rule fits all keys.
    Example {
        key: String,
        position: usize,
    },
    /// Flipping one bit of a character left the hash unchanged, although the character as a whole
    /// is not ignored.
    Flip {
        position: usize,
        from: char,
        to: char,
        /// Whether that bit has no effect in other keys too. If not, it may be a mere collision.
        recurs: bool,
    },
}

/// A character of a scanned key.
struct ScannedChar<'a> {
    key: &'a [char],
    position: usize,
    is_ignored: bool,
    /// Whether a bit above its lowest byte has no effect; none if it has only one byte.
    is_truncated: Option<bool>,
}

impl ScannedChar<'_> {
    fn characters_after(&self) -> usize {
        self.key.len() - 1 - self.position
    }
}

impl Ignored {
    /// Finds the simplest rule that fits every character, given the hashes of the scan.
    pub fn find(keys: &[Vec<char>], mut hashes: &[Hash]) -> Option<Self> {
        let mut scanned = Vec::new();
        for key in keys {
            let original = hashes.split_off_first()?;
            for (position, masks) in scan_masks(key).enumerate() {
                let changed = hashes.split_off(..masks.len())?;
                let high = masks.iter().position(|mask| *mask == ABOVE_A_BYTE);
                scanned.push(ScannedChar {
                    key,
                    position,
                    is_ignored: changed.iter().all(|hash| hash == original),
                    is_truncated: high.map(|index| changed[index] == *original),
                });
            }
        }
        let ignored = || scanned.iter().filter(|character| character.is_ignored);
        let positions: BTreeSet<usize> = ignored().map(|character| character.position).collect();
        let from_end: BTreeSet<usize> = ignored().map(ScannedChar::characters_after).collect();
        let Some(example) = ignored().next() else {
            return Self::truncated(&scanned);
        };
        let rules = [
            Self::Everything,
            Self::Last(1),
            Self::AllButFirst(*positions.first()?),
            Self::First(positions.last()? + 1),
            Self::AllButLast(*from_end.first()?),
            Self::Last(from_end.last()? + 1),
            Self::NonAscii,
            Self::Positions(positions.into_iter().collect()),
        ];
        let fits = |rule: &Self| {
            (scanned.iter()).all(|character| rule.covers(character) == character.is_ignored)
        };
        Some(rules.into_iter().find(fits).unwrap_or(Self::Example {
            key: example.key.iter().collect(),
            position: example.position,
        }))
    }

    /// Finds a hash that keeps one byte of every wide character, as `ord(char) & 0xFF` does.
    fn truncated(scanned: &[ScannedChar]) -> Option<Self> {
        let mut wide = scanned
            .iter()
            .filter(|character| character.is_truncated.is_some());
        let are_all = wide
            .clone()
            .all(|character| character.is_truncated == Some(true));
        let ScannedChar { key, position, .. } = *wide.next().filter(|_| are_all)?;
        Some(Self::Flip {
            position,
            from: key[position],
            to: flipped(key[position], ABOVE_A_BYTE),
            recurs: true,
        })
    }

    fn covers(&self, scanned_char: &ScannedChar) -> bool {
        match self {
            Self::Everything => true,
            Self::First(count) => scanned_char.position < *count,
            Self::Last(count) => scanned_char.characters_after() < *count,
            Self::AllButFirst(count) => scanned_char.position >= *count,
            Self::AllButLast(count) => scanned_char.characters_after() >= *count,
            Self::NonAscii => !scanned_char.key[scanned_char.position].is_ascii(),
            Self::Positions(positions) => positions.binary_search(&scanned_char.position).is_ok(),
            Self::Example { .. } | Self::Flip { .. } => false,
        }
    }

    /// Whether this finding has evidence in at least three of the scanned keys.
    pub fn has_evidence_in_several_keys(&self, keys: &[Vec<char>]) -> bool {
        let has_evidence = |key: &&Vec<char>| match self {
            Self::Positions(positions) => positions.last().is_some_and(|last| *last < key.len()),
            rule => (0..key.len()).any(|position| {
                rule.covers(&ScannedChar {
                    key,
                    position,
                    is_ignored: true,
                    is_truncated: None,
                })
            }),
        };
        keys.iter().filter(has_evidence).count() >= 3
    }

    /// Whether this finding holds for every scanned key, as opposed to being a single example.
    pub fn is_rule(&self) -> bool {
        !matches!(self, Self::Example { .. } | Self::Flip { .. })
    }
}
