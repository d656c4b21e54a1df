//! The engine that a `Tab` uses in place of the page's worker.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use faultline_run::{Engine as _, Recorded, RecordingRequest};

pub fn record(request: &RecordingRequest) -> Recorded {
    try_record(request).unwrap()
}

/// Each request is recorded once for all tests, because an incident's takes seconds.
pub fn try_record(request: &RecordingRequest) -> Result<Recorded, String> {
    static TAPES: Mutex<BTreeMap<Vec<u8>, Vec<u8>>> = Mutex::new(BTreeMap::new());
    let mut tapes = TAPES.lock().unwrap_or_else(PoisonError::into_inner);
    let key = postcard::to_vec(request).unwrap();
    if let Some(tape) = tapes.get(&key) {
        return Ok(postcard::from_bytes(tape).unwrap());
    }
    let recorded = faultline_tapes::engine().record(request);
    let recorded = recorded.map_err(|error| format!("{error:?}"))?;
    tapes.insert(key, postcard::to_vec(&recorded).unwrap());
    Ok(recorded)
}
