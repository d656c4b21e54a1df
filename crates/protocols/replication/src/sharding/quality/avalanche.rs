//! The strict avalanche criterion (Webster and Tavares 1986): flipping any bit of the key should
//! flip each bit of the hash half of the time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops;

use super::chance::{binomial_limits, poisson_limit};
use super::ignored::Ignored;
use super::probes::{CHARACTER_BITS, Character, SAMPLES_MAX, flipped, flips_of};
use super::{BORDERLINE_FACTOR, FALSE_ALARM_RATE, Probes, Range, has_too_few_distinct};
use crate::sharding::hashing::Hash;

/// The false-alarm rate for the test of how many flipped bits leave the hash unchanged.
const UNCHANGED_FALSE_ALARM_RATE: f64 = FALSE_ALARM_RATE / 10.0;
/// If flipping the same bit of a key leaves the hash unchanged in this many samples, the hash is
/// taken to ignore that bit, as `key.lower()` ignores the bit for case.
const RECURRING_FLIPS: usize = 8;
/// The verdict names a weak region of the grid only if at least this share of all pairs is biased.
/// Below that, it is more useful to name the single worst pair.
const REGION_MIN_BIASED_SHARE: f64 = 0.02;

/// How often each bit of the hash flips with each bit of some keys.
///
/// The results form a grid, with a cell for each pair of one key bit and one hash bit. Each pair
/// has an exact binomial test. The allowed false-alarm rate is divided equally among the pairs (the
/// Bonferroni correction), so one biased pair is enough to fail.
#[derive(Clone, Debug, PartialEq)]
pub struct Avalanche {
    pub(super) characters: Vec<Character>,
    pub(super) is_padded: bool,
    /// For each bit of `characters`, how many times flipping it flipped each bit of the hash, from
    /// the lowest.
    flips: Vec<Vec<u32>>,
    /// A random function's flip rate for each bit of the hash.
    ideal: Vec<f64>,
    /// For each sample count: the fewest and the most flips of each hash bit that chance explains.
    limits: BTreeMap<usize, Vec<[u32; 2]>>,
    biased_share: f64,
    pub(super) ignored: Option<Ignored>,
    /// Whether many of the tested texts have the same hash as another. Extra mixing at the end of
    /// the function cannot repair that, so it needs a different hint.
    pub(super) has_collisions: bool,
    pub(super) range: Range,
}

/// Where the bias lies.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Weakness {
    /// This many of the top bits never change.
    UnusedBits(usize),
    /// Every pair flips either always or never.
    Linear,
    /// The character at this position, counted from 0.
    Character(usize),
    LowBits,
    TopBits,
    /// No region stands out, and this is the worst pair.
    Pair {
        row: usize,
        bit: usize,
    },
}

impl Avalanche {
    /// Counts the flips, given the hash of each of the probes' [texts](Probes::texts).
    pub fn new(probes: &Probes, hashes: &[Hash]) -> Self {
        let characters = &probes.characters;
        let texts = probes.texts();
        let range = Range::of(hashes.iter().copied());
        let bits = range.standard().bits();
        let mut flips = vec![vec![0; bits as usize]; characters.len() * CHARACTER_BITS];
        // Collect the samples and the first sample's flipped copies, which are known to be distinct
        // texts.
        let mut distinct = Vec::new();
        let mut unchanged = Vec::new();
        let mut next = 0;
        for sample in 0..SAMPLES_MAX {
            let original = next;
            distinct.push(original);
            for flip in flips_of(characters, sample) {
                next += 1;
                distinct.extend((sample == 0).then_some(next));
                for (bit, count) in flips[flip.row].iter_mut().enumerate() {
                    *count += u32::from(hashes[original].differs_in(hashes[next], bit));
                }
                if hashes[original] == hashes[next] {
                    unchanged.push((original, flip));
                }
            }
            next += 1;
        }
        let by_chance = poisson_limit(
            next as f64 / range.standard().size(),
            UNCHANGED_FALSE_ALARM_RATE,
        );
        let ignored_flip = unchanged.get(by_chance).and_then(|(original, flip)| {
            let from = texts[*original].chars().nth(flip.position)?;
            Some(Ignored::Flip {
                position: flip.position,
                from,
                to: flipped(from, flip.mask),
                recurs: (unchanged.iter().filter(|(_, other)| other.row == flip.row)).count()
                    >= RECURRING_FLIPS,
            })
        });
        // A hash with few possible values often stays the same by chance when its key changes. So
        // for such a hash, report ignored input only if several keys show it.
        let is_rule = |ignored: &Ignored| ignored.has_evidence_in_several_keys(&probes.scanned);
        let ignored = (Ignored::find(&probes.scanned, &hashes[next..]).or(ignored_flip))
            .filter(|ignored| is_rule(ignored) || range.narrow_limit().is_none());
        let different: BTreeSet<Hash> = distinct.iter().map(|index| hashes[*index]).collect();
        let ideal = (0..bits).map(|bit| range.standard().chance_of_flip(bit));
        let mut grid = Self {
            characters: characters.clone(),
            is_padded: probes.is_padded,
            flips,
            ideal: ideal.collect(),
            limits: BTreeMap::new(),
            biased_share: 0.0,
            ignored,
            has_collisions: has_too_few_distinct(different.len(), distinct.len()),
            range,
        };
        for Character { samples, .. } in characters {
            if !grid.limits.contains_key(samples) {
                let limits =
                    (0..grid.bits()).map(|bit| grid.limits_of(*samples, bit, FALSE_ALARM_RATE));
                let limits = limits.collect();
                grid.limits.insert(*samples, limits);
            }
        }
        grid.biased_share = grid.biased_among(0..characters.len(), 0..grid.bits());
        grid
    }

    fn limits_of(&self, samples: usize, bit: usize, false_alarms: f64) -> [u32; 2] {
        let tail = false_alarms / (2 * self.flips.len() * self.bits()) as f64;
        binomial_limits(samples as u32, self.ideal[bit], tail)
    }

    /// How many bits of the hash are judged.
    pub fn bits(&self) -> usize {
        self.ideal.len()
    }

    /// How many characters the grid's keys have.
    pub(super) fn key_length(&self) -> usize {
        self.characters.last().map_or(0, |last| last.position + 1)
    }

    /// The share of all pairs of a key's bit and a hash's bit that are biased.
    pub fn biased_share(&self) -> f64 {
        self.biased_share
    }

    /// The share of pairs whose flip rate is further than `distance` from that of chance.
    pub(crate) fn share_beyond(&self, distance: f64) -> f64 {
        self.mean(0..self.characters.len(), 0..self.bits(), |row, bit| {
            f64::from(self.bias(row, bit).abs() > distance)
        })
    }

    /// Whether some part of a key has no effect on its hash.
    pub fn ignores_input(&self) -> bool {
        self.ignored.is_some()
    }

    /// Whether no pair is biased, and nothing is ignored.
    pub fn is_good(&self) -> bool {
        self.biased_share == 0.0 && !self.ignores_input()
    }

    fn samples(&self, row: usize) -> usize {
        self.characters[row / CHARACTER_BITS].samples
    }

    /// How often a bit of the hash flips with a row's bit of the key.
    pub(super) fn rate(&self, row: usize, bit: usize) -> f64 {
        f64::from(self.flips[row][bit]) / self.samples(row) as f64
    }

    /// How far a pair's flip rate is above that of a random function.
    pub(super) fn bias(&self, row: usize, bit: usize) -> f64 {
        self.rate(row, bit) - self.ideal[bit]
    }

    pub(super) fn is_biased(&self, row: usize, bit: usize) -> bool {
        let [min, max] = self.limits[&self.samples(row)][bit];
        !(min..=max).contains(&self.flips[row][bit])
    }

    /// The share of biased pairs in a region of the grid. `characters` index the grid's characters,
    /// not positions in the key.
    pub(super) fn biased_among(
        &self,
        characters: ops::Range<usize>,
        bits: ops::Range<usize>,
    ) -> f64 {
        self.mean(characters, bits, |row, bit| self.is_biased(row, bit).into())
    }

    fn mean(
        &self,
        characters: ops::Range<usize>,
        bits: ops::Range<usize>,
        of: impl Fn(usize, usize) -> f64,
    ) -> f64 {
        let count = characters.len() * CHARACTER_BITS * bits.len();
        let values = pairs(characters, bits).map(|(row, bit)| of(row, bit));
        values.sum::<f64>() / count as f64
    }

    fn biased_pairs(&self) -> impl Iterator<Item = (usize, usize)> {
        let pairs = pairs(0..self.characters.len(), 0..self.bits());
        pairs.filter(|(row, bit)| self.is_biased(*row, *bit))
    }

    /// Whether the hash fails by a single pair, and so narrowly that it may just be bad luck.
    pub(super) fn is_borderline(&self) -> bool {
        let mut biased = self.biased_pairs();
        let (Some((row, bit)), None) = (biased.next(), biased.next()) else {
            return false;
        };
        let [min, max] =
            self.limits_of(self.samples(row), bit, FALSE_ALARM_RATE * BORDERLINE_FACTOR);
        (min..=max).contains(&self.flips[row][bit])
    }

    /// Whether the last character has little effect on the top bits, which place a key on a ring.
    pub(super) fn last_character_misses_top_bits(&self) -> bool {
        let last = self.characters.len() - 1;
        let top = self.bits() - 4..self.bits();
        self.range.narrow_limit().is_none()
            && self.mean(last..last + 1, top, |row, bit| self.bias(row, bit)) < -0.2
    }

    pub(super) fn weakness(&self) -> Option<Weakness> {
        let size = |(row, bit): &(usize, usize)| self.bias(*row, *bit).abs();
        let (row, bit) =
            (self.biased_pairs()).max_by(|left, right| size(left).total_cmp(&size(right)))?;
        let is_unused = |bit: &usize| self.flips.iter().all(|row| row[*bit] == 0);
        let unused = (0..self.bits()).rev().take_while(is_unused).count();
        let is_certain = |(row, bit)| [0.0, 1.0].contains(&self.rate(row, bit));
        Some(if unused >= 4 {
            Weakness::UnusedBits(unused)
        } else if pairs(0..self.characters.len(), 0..self.bits()).all(is_certain) {
            Weakness::Linear
        } else {
            let region = self
                .worst_region()
                .filter(|_| self.biased_share >= REGION_MIN_BIASED_SHARE);
            region.unwrap_or(Weakness::Pair { row, bit })
        })
    }

    /// The character or the outer quarter of the hash with the most bias, if it stands out.
    fn worst_region(&self) -> Option<Weakness> {
        let count = self.characters.len();
        let bits = self.bits();
        let strength = |characters, bits| {
            self.mean(characters, bits, |row, bit| {
                f64::from(self.is_biased(row, bit)) * self.bias(row, bit).abs()
            })
        };
        let rows = (self.characters.iter().enumerate()).map(|(index, character)| {
            let weakness = Weakness::Character(character.position);
            (weakness, strength(index..index + 1, 0..bits))
        });
        let columns = [
            (Weakness::LowBits, 0..bits / 4),
            (Weakness::TopBits, bits - bits / 4..bits),
        ]
        .map(|(weakness, bits)| (weakness, strength(0..count, bits)));
        let regions = rows.chain(columns);
        let (weakness, worst) = regions.max_by(|left, right| left.1.total_cmp(&right.1))?;
        (worst >= 1.5 * strength(0..count, 0..bits)).then_some(weakness)
    }
}

/// Each row of some characters, with each of some bits of the hash.
fn pairs(
    characters: ops::Range<usize>,
    bits: ops::Range<usize>,
) -> impl Iterator<Item = (usize, usize)> {
    let rows = characters.start * CHARACTER_BITS..characters.end * CHARACTER_BITS;
    rows.flat_map(move |row| bits.clone().map(move |bit| (row, bit)))
}
