//! The strict avalanche criterion (Webster and Tavares 1986): flipping any bit of the key should
//! flip each bit of the hash half of the time.

use std::ops;

use super::Range;
use crate::sharding::hashing::Hash;

pub(super) const CHARACTERS: usize = 4;
/// Flipping the eighth bit would make a character that UTF-8 writes as two bytes.
pub(super) const CHARACTER_BITS: usize = 7;
const KEY_BITS: usize = CHARACTERS * CHARACTER_BITS;
const SAMPLES: usize = 256;
/// A flip rate that is further than this from chance is biased. It is four standard deviations.
pub(super) const BIAS_MAX: f64 = 0.125;
/// The share of biased pairs that sampling error explains.
const BIASED_BY_CHANCE: f64 = 0.003;

/// How often each bit of the hash flips with each bit of a short random key.
#[derive(Clone, Debug, PartialEq)]
pub struct Avalanche {
    /// For each bit of the key, the flips of each bit of the hash. Both start at the lowest bit.
    flips: Vec<Vec<u16>>,
    /// A random function's flip rate for each bit of the hash.
    ideal: Vec<f64>,
}

/// Where the bias lies. Characters are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Weakness {
    IgnoresCharacters,
    IgnoresCharacter(usize),
    /// So many of the top bits never change.
    UnusedBits(usize),
    /// Every pair flips either always or never.
    Linear,
    Character(usize),
    LowBits,
    TopBits,
    Scattered,
}

impl Avalanche {
    /// The keys to hash: each sample, followed by itself with each of its bits flipped.
    pub fn probes() -> Vec<String> {
        let key = |bits: u64| -> String {
            let character = |index| char::from((bits >> (index * CHARACTER_BITS)) as u8 & 0x7F);
            (0..CHARACTERS).map(character).collect()
        };
        let with_flips = |sample: usize| {
            let bits = Hash::of(&sample.to_string()).0[0];
            std::iter::once(bits).chain((0..KEY_BITS).map(move |bit| bits ^ (1 << bit)))
        };
        (0..SAMPLES).flat_map(with_flips).map(key).collect()
    }

    /// Counts the flips among the hashes of the [probes](Self::probes).
    pub fn new(hashes: &[Hash]) -> Self {
        let range = Range::of(hashes.iter().copied()).standard();
        let mut flips = vec![vec![0; range.bits() as usize]; KEY_BITS];
        for sample in hashes.chunks(KEY_BITS + 1) {
            for (row, flipped) in flips.iter_mut().zip(&sample[1..]) {
                for (bit, count) in row.iter_mut().enumerate() {
                    *count += u16::from(sample[0].differs_in(*flipped, bit));
                }
            }
        }
        let ideal = (0..range.bits())
            .map(|bit| range.chance_of_flip(bit))
            .collect();
        Self { flips, ideal }
    }

    /// How many bits of the hash are judged.
    pub fn bits(&self) -> usize {
        self.ideal.len()
    }

    /// The share of all pairs of a key's bit and a hash's bit that are biased.
    pub fn biased_share(&self) -> f64 {
        self.biased_among(0..CHARACTERS, 0..self.bits())
    }

    /// Whether no more pairs are biased than chance explains.
    pub fn is_good(&self) -> bool {
        self.biased_share() <= BIASED_BY_CHANCE
    }

    /// How much more often than by chance a bit of the hash flips with a bit of the key.
    pub(super) fn bias(&self, key_bit: usize, hash_bit: usize) -> f64 {
        f64::from(self.flips[key_bit][hash_bit]) / SAMPLES as f64 - self.ideal[hash_bit]
    }

    pub(super) fn biased_among(
        &self,
        characters: ops::Range<usize>,
        bits: ops::Range<usize>,
    ) -> f64 {
        self.mean(characters, bits, |bias| f64::from(bias.abs() > BIAS_MAX))
    }

    fn mean(
        &self,
        characters: ops::Range<usize>,
        bits: ops::Range<usize>,
        of: fn(f64) -> f64,
    ) -> f64 {
        let rows = characters.start * CHARACTER_BITS..characters.end * CHARACTER_BITS;
        let count = rows.len() * bits.len();
        let cells = rows.flat_map(|row| bits.clone().map(move |bit| of(self.bias(row, bit))));
        cells.sum::<f64>() / count as f64
    }

    /// Whether the last character has little say in the bits that place a key on a ring.
    pub(super) fn last_character_misses_top_bits(&self) -> bool {
        let top = self.bits() - 4..self.bits();
        self.mean(CHARACTERS - 1..CHARACTERS, top, |bias| bias) < -0.2
    }

    pub(super) fn weakness(&self) -> Option<Weakness> {
        if self.is_good() {
            return None;
        }
        let is_ignored = |rows: &[Vec<u16>]| rows.iter().flatten().all(|flips| *flips == 0);
        let is_unused = |bit: &usize| self.flips.iter().all(|row| row[*bit] == 0);
        let unused = (0..self.bits()).rev().take_while(is_unused).count();
        let is_certain = |flips: &u16| [0, SAMPLES].contains(&usize::from(*flips));
        Some(if is_ignored(&self.flips) {
            Weakness::IgnoresCharacters
        } else if let Some(character) = self.flips.chunks(CHARACTER_BITS).position(is_ignored) {
            Weakness::IgnoresCharacter(character)
        } else if unused >= 4 {
            Weakness::UnusedBits(unused)
        } else if self.flips.iter().flatten().all(is_certain) {
            Weakness::Linear
        } else {
            self.worst_quarter()
        })
    }

    /// The quarter of the grid with the most bias, if it stands out from the whole.
    fn worst_quarter(&self) -> Weakness {
        let bits = self.bits();
        let rows = (0..CHARACTERS).map(|index| {
            (
                Weakness::Character(index),
                self.biased_among(index..index + 1, 0..bits),
            )
        });
        let columns = [
            (Weakness::LowBits, 0..bits / 4),
            (Weakness::TopBits, bits - bits / 4..bits),
        ]
        .map(|(weakness, bits)| (weakness, self.biased_among(0..CHARACTERS, bits)));
        let worst = rows
            .chain(columns)
            .max_by(|left, right| left.1.total_cmp(&right.1));
        worst
            .filter(|(_, share)| *share >= 1.5 * self.biased_share())
            .map_or(Weakness::Scattered, |(weakness, _)| weakness)
    }
}
