//! The range of a hash function's output, as estimated from the hashes that it has returned.

use faultline_runtime::text::shortened;

use crate::sharding::hashing::Hash;

/// A hash with fewer bits than this is too narrow, and is compared with a random 32-bit function.
const BITS_MIN: u32 = 24;
const ORDINARY_BITS: u32 = 32;
/// If the largest hash is at least this fraction of the next power of two, the range is taken to
/// extend to that power.
const NEARLY_FULL: f64 = 0.95;
const HEX_DIGITS_MAX: usize = 16;

/// The numbers from 0 to the largest hash.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Range {
    largest: Hash,
    size: f64,
}

impl Range {
    /// The range that just holds these hashes.
    pub fn of(hashes: impl IntoIterator<Item = Hash>) -> Self {
        let largest = hashes.into_iter().max().unwrap_or_default();
        let size = to_float(largest) + 1.0;
        let full = power_of_two(largest.bits());
        let size = if size >= full * NEARLY_FULL {
            full
        } else {
            size
        };
        Self { largest, size }
    }

    /// All numbers of `bits` bits, from 1 to 256.
    pub fn of_bits(bits: u32) -> Self {
        let word = |index: usize| {
            let unused = (64 * (4 - index as u32)).saturating_sub(bits);
            u64::MAX.checked_shr(unused).unwrap_or(0)
        };
        Self::of([Hash(std::array::from_fn(word))])
    }

    /// How many bits the largest hash has.
    pub fn bits(self) -> u32 {
        self.largest.bits()
    }

    /// Where a hash lies on a ring that is fitted to the range, as a fraction of a turn in [0, 1).
    pub fn turn(self, hash: Hash) -> f64 {
        (to_float(hash) / self.size).min(1.0 - f64::from(f32::EPSILON))
    }

    /// The hash at a fraction of a turn in [0, 1).
    pub fn at(self, turn: f64) -> Hash {
        let mut rest = turn * self.size;
        Hash([192, 128, 64, 0].map(|shift| {
            let word = libm::floor(rest / power_of_two(shift));
            rest -= word * power_of_two(shift);
            word as u64
        }))
    }

    /// Whether some hashes would not survive a mask of 32 bits.
    pub(super) fn is_wide(self) -> bool {
        self.bits() > ORDINARY_BITS
    }

    /// The largest hash, if the range is too small to be of use.
    pub(super) fn narrow_limit(self) -> Option<u64> {
        (self.bits() < BITS_MIN).then_some(self.largest.0[3])
    }

    /// The range of the ideal random function with which the hash is compared: this range, or 32
    /// bits if this one is too narrow.
    pub(super) fn standard(self) -> Self {
        self.narrow_limit()
            .map_or(self, |_| Self::of_bits(ORDINARY_BITS))
    }

    pub(super) fn size(self) -> f64 {
        self.size
    }

    /// How often two random numbers in the range differ in a bit, counted from the lowest. That is
    /// less than half of the time for the top bits, unless the range ends at a power of two.
    pub(super) fn chance_of_flip(self, bit: u32) -> f64 {
        let half = power_of_two(bit);
        let periods = libm::floor(self.size / (2.0 * half));
        let rest = self.size - periods * 2.0 * half;
        let is_set = (periods * half + (rest - half).max(0.0)) / self.size;
        2.0 * is_set * (1.0 - is_set)
    }
}

fn power_of_two(exponent: u32) -> f64 {
    libm::ldexp(1.0, exponent as i32)
}

fn to_float(hash: Hash) -> f64 {
    const WORD: f64 = (1u128 << 64) as f64;
    hash.0
        .iter()
        .fold(0.0, |high, word| high * WORD + *word as f64)
}

/// A hash in hexadecimal, shortened if it is long.
pub fn short_hex(hash: Hash) -> String {
    let hex = hash.hex();
    let digits = &hex[hex.len() - (hash.bits().div_ceil(4) as usize).max(1)..];
    format!("0x{}", shortened(digits, HEX_DIGITS_MAX))
}
