//! Reads the value that a learner's `hash(key)` returned.

use faultline_runtime::code::Datum;

use super::hasher::{TOO_BIG, is_too_big};
use super::hashing::Hash;

pub(crate) fn read(value: &Datum, text: &str) -> Result<Hash, String> {
    Hash::of_number(value).ok_or_else(|| {
        if is_too_big(value) {
            return TOO_BIG.to_owned();
        }
        let hint = match value {
            Datum::None => "; end the function with return",
            Datum::Int(_) => "; % (2**32) of a negative number is not negative",
            Datum::Large(_) => "; & 0xFFFFFFFF keeps a number small",
            Datum::Float(_) => "; use // for integer division",
            _ => "",
        };
        format!(
            "hash must return a whole number from 0 to 2**256 - 1, but hash({text:?}) is \
                     {}{hint}",
            value.describe()
        )
    })
}
