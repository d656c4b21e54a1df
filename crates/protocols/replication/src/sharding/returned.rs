//! Reads the value that a learner's `hash(key)` returned.

use faultline_runtime::code::{Datum, Opaque};

use super::hasher::TOO_BIG;
use super::hashing::Hash;

/// The hash that was returned for a key, or a message that says why the value is not a hash.
pub(crate) fn read(value: &Datum, key: &str) -> Result<Hash, String> {
    Hash::of_number(value).ok_or_else(|| refusal(value, key))
}

/// The same hash as four 64-bit words, for the engine, which does not depend on this crate.
pub fn words(value: &Datum, key: &str) -> Result<[u64; 4], String> {
    read(value, key).map(|hash| hash.0)
}

/// The message that says why a value is not a hash, with a hint. Where it can, the engine replaces
/// the hint with the exact line to write.
fn refusal(value: &Datum, key: &str) -> String {
    const MASK: &str = "; add & 0xFFFFFFFF to make it unsigned";
    let hint = match value {
        Datum::Other(Opaque::IntegerTooHigh) => return TOO_BIG.to_owned(),
        Datum::None => "; end the function with return",
        Datum::Int(_) | Datum::Other(Opaque::IntegerTooLow) => MASK,
        Datum::Float(number) if number.abs() < 1.0 => "; scale it up with int(x * 2**32)",
        Datum::Float(_) => "; convert it with int()",
        _ => "",
    };
    let description = match value {
        Datum::Float(_) => value.to_string(),
        _ => value.describe(),
    };
    format!(
        "hash must return a whole number from 0 to 2**256 - 1, but hash({key:?}) is \
         {description}{hint}"
    )
}
