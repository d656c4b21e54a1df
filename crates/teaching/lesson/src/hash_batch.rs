//! The hash playground's requests to the Python engine, and their responses.

use faultline_run::ProgramError;
use serde::{Deserialize, Serialize};

/// Keys for a program to hash. The program is loaded afresh for each batch.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct HashBatch {
    /// The program, which defines `hash(key)`.
    pub code: String,
    /// The arguments, in order.
    pub keys: Vec<String>,
}

/// The response to a [`HashBatch`].
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct HashedBatch {
    /// Each key's hash, with its most significant word first. Meaningless after an error.
    pub hashes: Vec<[u64; 4]>,
    /// The first lines that the program printed.
    pub printed: Vec<String>,
    /// A sentence about an evident mistake in a program that nevertheless runs.
    pub advice: Option<String>,
    /// Why the program could not hash all the keys.
    pub error: Option<ProgramError>,
}
