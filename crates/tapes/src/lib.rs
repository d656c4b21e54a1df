//! Tapes: the engine's replies for the runs that a lesson's steps lead to, recorded in advance so
//! that the page can play them without the engine.
//!
//! `static/code/worker.js` looks each request up in the index before it turns to the engine.

mod walk;

use std::error::Error;

use faultline_course::{Engine as _, EngineReply, EngineRequest, Recorded, RecordingRequest};
use faultline_script::{Limits, Python};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use sha2::{Digest as _, Sha256};

pub use walk::walk;

/// The file that lists the names of all tapes.
pub const INDEX: &str = "index.json";

/// How many bytes of the SHA-256 make a name. `static/code/worker.js` uses the same.
const NAME_BYTES: usize = 12;
const COMPRESSION_LEVEL: u8 = 7;

/// A result whose error is only ever shown.
pub type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The start of the SHA-256 of some bytes, in hexadecimal.
pub fn short_hash(bytes: &[u8]) -> String {
    let hash = Sha256::digest(bytes);
    let digits = hash[..NAME_BYTES].iter().map(|byte| format!("{byte:02x}"));
    digits.collect()
}

/// The name of the tape that answers a request. Its file is `NAME.bin`.
///
/// # Errors
/// The request cannot be encoded.
pub fn name(request: &RecordingRequest) -> Result<String> {
    let bytes = postcard::to_allocvec(&EngineRequest::Record(request.clone()))?;
    Ok(short_hash(&bytes))
}

/// The engine as in the page's worker, but without a time limit.
pub fn engine() -> Python<'static> {
    Python {
        systems: faultline_systems::registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    }
}

/// Runs a request, and returns the recording and its file's contents.
///
/// # Errors
/// What is wrong with the program.
pub fn record(request: &RecordingRequest) -> Result<(Recorded, Vec<u8>)> {
    let recorded = engine().record(request)?;
    let reply = postcard::to_allocvec(&EngineReply::Recorded(Ok(recorded.clone())))?;
    Ok((recorded, compress_to_vec_zlib(&reply, COMPRESSION_LEVEL)))
}

/// The recording in a tape's file; none if it is damaged.
pub fn read(file: &[u8]) -> Option<Recorded> {
    match postcard::from_bytes(&decompress_to_vec_zlib(file).ok()?).ok()? {
        EngineReply::Recorded(recorded) => recorded.ok(),
        _ => None,
    }
}
