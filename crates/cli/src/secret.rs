//! Seeds that a student cannot guess.

use crate::failure::Failure;

/// A random seed. It has 53 bits, so that any reader of JSON keeps it exactly.
pub fn seed() -> Result<u64, Failure> {
    let bits = getrandom::u64().map_err(|why| Failure::Failed(format!("no random seed: {why}")));
    Ok(bits? >> 11)
}
