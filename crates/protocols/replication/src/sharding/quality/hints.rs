//! The hints that tell a learner how to repair a weak hash function. Code is between backticks.

use super::Range;
use super::ignored::Ignored;

pub const READ_EVERY_CHARACTER: &str = "More mixing at the end cannot bring back what was \
    ignored. Loop over every character of the key, exactly as it is, with \
    `h = ((h ^ ord(char)) * 0x01000193) & 0xFFFFFFFF`. The XOR (^) mixes the character in, and \
    the mask (&) keeps 32 bits.";
const KEEP_KEYS_APART: &str = "More mixing at the end cannot separate equal hashes. Loop over the \
    whole key with `h = ((h ^ ord(char)) * 0x01000193) & 0xFFFFFFFF`, which multiplies by a large \
    odd number after each character, and keep all 32 bits.";
const USE_32_BITS: &str = "Use all 32 bits: drop any small modulus or mask, and multiply after \
    each character, as in `h = ((h ^ ord(char)) * 0x01000193) & 0xFFFFFFFF`.";
pub const MIX_UPWARDS: &str = "Multiplying by a large odd number carries low bits up to the top. \
    Try `h = (h * 0x85EBCA6B) & 0xFFFFFFFF` just before you return.";
/// The hint for a hash whose high bits do not affect its low bits. It suggests three steps, because
/// a lone `h ^= h >> 16` would undo the same line if the program already ends with it.
pub const MIX_DOWNWARDS: &str = "Multiplying only carries bits upwards, and shifts carry them \
    down. Try `h ^= h >> 16`, `h = (h * 0x85EBCA6B) & 0xFFFFFFFF` and `h ^= h >> 13` just before \
    you return.";
pub const MIX_AGAIN: &str = "Add a round of mixing just before you return: `h ^= h >> 15` shifts \
    the top bits down and mixes them in, and then `h = (h * 0xC2B2AE35) & 0xFFFFFFFF` carries bits \
    up.";
const FOLD_AND_MIX: &str = "Just before you return, fold all the bits into 32 with a large prime, \
    `h %= 0xFFFFFFFB`. Then mix them with `h ^= h >> 15` and `h = (h * 0xC2B2AE35) & 0xFFFFFFFF`.";

pub fn for_ignored(ignored: &Ignored) -> &'static str {
    match ignored {
        Ignored::Flip { recurs: false, .. } => KEEP_KEYS_APART,
        _ => READ_EVERY_CHARACTER,
    }
}

/// The hint for a function that gives different texts the same hash.
pub fn for_collisions(range: Range) -> &'static str {
    range
        .narrow_limit()
        .map_or(KEEP_KEYS_APART, |_| USE_32_BITS)
}

/// The hint for a poorly mixed hash. The `usual` hint assumes 32 bits. Following it would make a
/// hash with few possible values merely look wider, and its mask would cut off the top of a wider
/// hash, so those get other hints.
pub fn for_mixing(range: Range, usual: &'static str) -> &'static str {
    if range.narrow_limit().is_some() {
        USE_32_BITS
    } else if range.is_wide() {
        FOLD_AND_MIX
    } else {
        usual
    }
}
