//! The texts that the avalanche test hashes.
//!
//! They serve two measurements. The *grid* records how often each bit of a key flips each bit of
//! the hash. It needs many samples for each bit, so it uses keys of one length, and only some of
//! the characters of very long ones. The cheaper *scan* looks for characters that the hash ignores,
//! by changing every character in keys of many lengths.

use std::collections::BTreeSet;
use std::iter;
use std::rc::Rc;

use faultline_sim::{Purpose, Stream};

use crate::sharding::hashing::Hash;

/// How many low bits of each character are flipped. Flipping one of these keeps the character's
/// length in UTF-8.
pub(super) const CHARACTER_BITS: usize = 7;
pub(super) const ABOVE_A_BYTE: u32 = 0x100;
/// Shorter keys have too few variations to sample.
const LENGTH_MIN: usize = 4;
const PADDING: char = '0';
pub(super) const SAMPLES_MAX: usize = 256;
const SAMPLES_MIN: usize = 64;
/// How many bytes may be hashed for the grid, and in `SCAN_BUDGET` for the scan. Python takes about
/// a second for a million.
const GRID_BUDGET: usize = 1_700_000;
const SCAN_BUDGET: usize = 300_000;
/// The overhead of one call to a learner's hash function, as the number of bytes that take as long
/// to hash.
const CALL_COST: usize = 16;
/// How many keys to scan besides one of each length, so that a finding has evidence from several
/// keys.
const FURTHER_SCANS: usize = 8;
/// The longest key that is scanned thoroughly. The scan's cost is quadratic, so in a longer key it
/// changes each character only once.
const THOROUGH_BYTES_MAX: usize = 1_000;
/// If a key is too long to scan thoroughly and is not ASCII, an excerpt of this many characters is
/// scanned thoroughly as well.
const EXCERPT_LENGTH: usize = 100;

/// A character whose bits are flipped for the grid.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Character {
    /// Counted from 0.
    pub position: usize,
    /// The number of sample keys in which this character is flipped.
    pub samples: usize,
}

/// Some keys, each followed by slightly changed copies.
pub struct Probes {
    texts: Rc<[String]>,
    /// The grid's characters, in order. The last of them ends the key.
    pub(super) characters: Vec<Character>,
    pub(super) is_padded: bool,
    /// The keys that the scan changes, the shortest first.
    pub(super) scanned: Vec<Vec<char>>,
}

impl Probes {
    /// Probes that resemble these keys, of which there is at least one.
    pub fn like(keys: &[String]) -> Self {
        let mut random = Stream::derive(0, Purpose::Workload, 0);
        let measured = keys.iter().map(|key| (key.chars().count(), key.as_str()));
        let mut keys: Vec<(usize, &str)> = measured.collect();
        random.shuffle(&mut keys);
        let mut lengths: Vec<usize> = keys.iter().map(|(length, _)| *length).collect();
        // Use the 90th percentile of the lengths, so that a few long outliers do not set it.
        let length = *lengths.select_nth_unstable(keys.len() * 9 / 10).1;
        let models = keys.iter().filter(|(key_length, _)| *key_length == length);
        let padded = |(_, key): &(usize, &str)| {
            let characters = key.chars().chain(iter::repeat(PADDING));
            characters.take(length.max(LENGTH_MIN)).collect()
        };
        let models: Vec<Vec<char>> = models.take(4 * SAMPLES_MAX).map(padded).collect();
        let mut scanned = keys_to_scan(&keys);
        let is_padded = length < LENGTH_MIN;
        scanned.extend(is_padded.then(|| models[0].clone()));
        scanned.sort_by_key(Vec::len);
        Self::new(&samples(&models, &mut random), is_padded, scanned)
    }

    /// Random keys of four ASCII characters. Grades depend on them, so they must not change.
    pub(crate) fn short() -> Self {
        let key = |sample: usize| {
            let bits = Hash::of(&sample.to_string()).0[0];
            let character = |index| char::from((bits >> (index * CHARACTER_BITS)) as u8 & 0x7F);
            (0..4).map(character).collect()
        };
        let samples: Vec<Vec<char>> = (0..SAMPLES_MAX).map(key).collect();
        Self::new(&samples, false, Vec::new())
    }

    fn new(samples: &[Vec<char>], is_padded: bool, scanned: Vec<Vec<char>>) -> Self {
        let total: usize = samples.iter().map(|key| bytes_of(key)).sum();
        let characters = grid_characters(samples[0].len(), total / samples.len());
        let mut texts = Vec::new();
        for (sample, key) in samples.iter().enumerate() {
            texts.push(key.iter().collect());
            let flips = flips_of(&characters, sample);
            texts.extend(flips.map(|flip| changed(key, flip.position, flip.mask)));
        }
        for key in &scanned {
            texts.push(key.iter().collect());
            for (position, masks) in scan_masks(key).enumerate() {
                texts.extend(masks.iter().map(|mask| changed(key, position, *mask)));
            }
        }
        Self {
            texts: texts.into(),
            characters,
            is_padded,
            scanned,
        }
    }

    /// Everything to hash: the grid's samples with their flips, and then the scan.
    pub fn texts(&self) -> &Rc<[String]> {
        &self.texts
    }
}

/// One flipped bit of a sample.
pub(super) struct Flip {
    pub row: usize,
    pub position: usize,
    pub mask: u32,
}

/// The bit flips that are applied to one sample key, in the order in which the flipped copies
/// follow it in `Probes::texts`.
pub(super) fn flips_of(characters: &[Character], sample: usize) -> impl Iterator<Item = Flip> {
    let numbered = characters.iter().enumerate();
    let sampled = numbered.filter(move |(_, character)| sample < character.samples);
    sampled.flat_map(|(index, character)| {
        (0..CHARACTER_BITS).map(move |bit| Flip {
            row: index * CHARACTER_BITS + bit,
            position: character.position,
            mask: 1 << bit,
        })
    })
}

/// The XOR masks that the scan applies to each character. Together they cover the bits that the
/// grid flips and, for a character above U+00FF, one bit above the lowest byte. A very long key
/// gets a single mask per character. That mask stays within one byte, so that changes to two bytes
/// cannot cancel out in the hash.
pub(super) fn scan_masks(key: &[char]) -> impl Iterator<Item = &'static [u32]> {
    let is_thorough = bytes_of(key) <= THOROUGH_BYTES_MAX;
    key.iter().map(move |character| -> &'static [u32] {
        if !is_thorough {
            &[0x3F]
        } else if u32::from(*character) > 0xFF {
            &[0x01, 0x7E, ABOVE_A_BYTE]
        } else {
            &[0x01, 0x7E]
        }
    })
}

fn bytes_of(key: &[char]) -> usize {
    key.iter().map(|character| character.len_utf8()).sum()
}

/// A character with the bits of `mask` flipped. The masks in use never produce a surrogate, because
/// the block of surrogates is aligned to 0x800.
pub(super) fn flipped(character: char, mask: u32) -> char {
    char::from_u32(u32::from(character) ^ mask).unwrap_or(char::REPLACEMENT_CHARACTER)
}

fn changed(key: &[char], position: usize, mask: u32) -> String {
    let (before, after) = (&key[..position], &key[position + 1..]);
    let character = flipped(key[position], mask);
    before.iter().chain([&character]).chain(after).collect()
}

/// The grid's sample keys: the `models` themselves, then scrambled copies if there are too few.
///
/// All samples have the same parity, so none is another with a bit flipped. Otherwise one pair of
/// keys could count twice, and the flips would vary more than independent trials do.
fn samples(models: &[Vec<char>], random: &mut Stream) -> Vec<Vec<char>> {
    let parity = |key: &[char]| {
        let ones = key
            .iter()
            .map(|character| u32::from(*character).count_ones());
        ones.sum::<u32>() % 2
    };
    let scrambled = models.iter().cycle().map(|model| -> Vec<char> {
        let scramble = |character: &char| flipped(*character, random.index(16) as u32);
        model.iter().map(scramble).collect()
    });
    let target_parity = parity(&models[0]);
    let mut seen = BTreeSet::new();
    (models.iter().cloned().chain(scrambled))
        .filter(|key| parity(key) == target_parity && seen.insert(key.clone()))
        .take(SAMPLES_MAX)
        .collect()
}

/// Chooses the characters to flip within the budget. Longer keys get fewer samples, and then only
/// evenly spaced characters. The last character keeps the most samples, because most hashes mix it
/// least.
fn grid_characters(length: usize, bytes: usize) -> Vec<Character> {
    let affordable = GRID_BUDGET / (CHARACTER_BITS * (bytes + CALL_COST));
    let samples = (affordable / length).clamp(SAMPLES_MIN, SAMPLES_MAX);
    let last = (affordable / samples).clamp(2, length) - 1;
    let last_samples = affordable.clamp(SAMPLES_MIN, SAMPLES_MAX);
    let character = |index: usize| Character {
        position: index * (length - 1) / last,
        samples: if index == last { last_samples } else { samples },
    };
    (0..=last).map(character).collect()
}

/// The longest key, one that is not ASCII, and as many other lengths as the budget allows.
fn keys_to_scan(keys: &[(usize, &str)]) -> Vec<Vec<char>> {
    let longest = keys.iter().max_by_key(|(length, _)| *length);
    let non_ascii = keys.iter().filter(|(_, key)| !key.is_ascii());
    let non_ascii = non_ascii.min_by_key(|(length, _)| *length);
    let non_ascii = non_ascii.map(|&(length, key)| {
        if key.len() <= THOROUGH_BYTES_MAX {
            return (length, key);
        }
        let rest = key.trim_start_matches(|character: char| character.is_ascii());
        let end = rest.char_indices().nth(EXCERPT_LENGTH);
        let excerpt = end.map_or(rest, |(end, _)| &rest[..end]);
        (excerpt.chars().count(), excerpt)
    });
    let mut lengths = BTreeSet::new();
    let mut cost = 0;
    let mut optional: Vec<_> = keys
        .iter()
        .filter(|(length, _)| lengths.insert(*length))
        .collect();
    optional.sort_unstable();
    optional.extend(keys.iter().rev().take(FURTHER_SCANS));
    let affordable = optional.into_iter().take_while(|(length, key)| {
        let changes = if key.is_ascii() { 2 } else { 3 };
        cost += changes * length * (key.len() + CALL_COST);
        cost <= SCAN_BUDGET
    });
    let chosen: BTreeSet<_> = affordable.chain(longest).chain(&non_ascii).collect();
    (chosen.iter().map(|(_, key)| key.chars().collect())).collect()
}
