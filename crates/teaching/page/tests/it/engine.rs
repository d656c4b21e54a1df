//! These tests have no Python engine, so that `cargo test` need not compile it.

use faultline_run::{Recorded, RecordingRequest};

pub fn record(_: &RecordingRequest) -> Recorded {
    panic!("this test runs Python, so it belongs in crates/python/integration/tests/it/page");
}

pub fn try_record(request: &RecordingRequest) -> Result<Recorded, String> {
    Ok(record(request))
}
