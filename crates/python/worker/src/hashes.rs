//! Hashes a batch of keys for the hash playground.

use faultline_lesson::hash_batch::{HashBatch, HashedBatch};
use faultline_script::{Clock, HashRunner, Source};
use faultline_systems::sharding;
use js_sys::Function;
use wasm_bindgen::prelude::*;

use crate::{NAME, heartbeat_clock, live};

/// Answers a [`HashBatch`] with a `Result<HashedBatch, String>`, both in postcard's format.
/// There is no time limit, because the page can stop the worker.
#[wasm_bindgen]
pub fn hash_batch(request: &[u8], heartbeat: Function) -> Vec<u8> {
    live::end();
    let reply = postcard::from_bytes(request)
        .ok()
        .and_then(|batch| hash(&batch, heartbeat_clock(heartbeat)))
        .ok_or("The Python engine could not read the keys. Reload the page.");
    postcard::to_vec(&reply).unwrap_or_default()
}

fn hash(batch: &HashBatch, clock: Clock) -> Option<HashedBatch> {
    let runner = HashRunner {
        spec: sharding::INFO.code.as_ref()?,
        read: sharding::returned::words,
        clock: Some(clock),
    };
    let source = Source {
        name: NAME,
        text: &batch.code,
    };
    Some(match runner.run(source, &batch.keys) {
        Ok(hashed) => HashedBatch {
            hashes: hashed.hashes,
            printed: hashed.printed,
            advice: hashed.advice,
            error: None,
        },
        Err(error) => HashedBatch {
            printed: error.printed.clone(),
            error: Some(error.into()),
            ..HashedBatch::default()
        },
    })
}
