//! Tapes: the engine's replies for the runs that a lesson's steps lead to, recorded in advance so
//! that the page can play them without the engine.
//!
//! A tape is one reply, in Postcard's format and compressed with zlib. `static/code/worker.js` looks
//! each request up in the index before it turns to the engine.

use faultline_run::{EngineReply, EngineRequest, Recorded, RecordingRequest};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use sha2::{Digest as _, Sha256};

/// The file that lists the names of all tapes.
pub const INDEX: &str = "index.json";

/// How many bytes of the SHA-256 make a name. `static/code/worker.js` uses the same.
const NAME_BYTES: usize = 12;
const COMPRESSION_LEVEL: u8 = 7;

/// The start of the SHA-256 of some bytes, in hexadecimal.
pub fn short_hash(bytes: &[u8]) -> String {
    let hash = Sha256::digest(bytes);
    let digits = hash[..NAME_BYTES].iter().map(|byte| format!("{byte:02x}"));
    digits.collect()
}

/// A request, encoded as the page sends it to the engine.
pub fn encode_request(request: &RecordingRequest) -> Vec<u8> {
    encoded(&EngineRequest::Record(request.clone()))
}

/// The name of the tape that answers a request. Its file is `NAME.bin`.
pub fn name(request: &RecordingRequest) -> String {
    short_hash(&encode_request(request))
}

/// The contents of a recording's file.
pub fn write(recorded: &Recorded) -> Vec<u8> {
    let reply = encoded(&EngineReply::Recorded(Ok(recorded.clone())));
    compress_to_vec_zlib(&reply, COMPRESSION_LEVEL)
}

/// The recording in a tape's file; none if it is damaged.
pub fn read(file: &[u8]) -> Option<Recorded> {
    match postcard::from_bytes(&decompress_to_vec_zlib(file).ok()?).ok()? {
        EngineReply::Recorded(recorded) => recorded.ok(),
        _ => None,
    }
}

pub(crate) fn encoded(value: &impl serde::Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("lessons and recordings are plain data")
}
