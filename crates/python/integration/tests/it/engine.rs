//! What a `Tab` has in place of the page's worker.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use faultline_course::{Engine as _, Recorded, RecordingRequest};

/// Each request is recorded once for all tests, because an incident's takes seconds.
pub fn record(request: &RecordingRequest) -> Recorded {
    static TAPES: Mutex<BTreeMap<Vec<u8>, Vec<u8>>> = Mutex::new(BTreeMap::new());
    let mut tapes = TAPES.lock().unwrap_or_else(PoisonError::into_inner);
    let key = postcard::to_allocvec(request).unwrap();
    let tape = tapes.entry(key).or_insert_with(|| {
        let recorded = faultline_tapes::engine().record(request).unwrap();
        postcard::to_allocvec(&recorded).unwrap()
    });
    postcard::from_bytes(tape).unwrap()
}
