//! Records a protocol a slice at a time, for `static/code/live.js`.
//!
//! Between slices, that script may snapshot the engine's whole memory or restore an earlier
//! snapshot. So nothing here keeps a JavaScript value from one call to the next, because
//! wasm-bindgen's table of such values is not in the snapshot. The exception is the cached global
//! object, which `deadline` adds to the table before the first snapshot. Adding it also grows the
//! table to 128 slots, of which a call uses only a few.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_run::{EngineReply, EngineRequest, ProgramError, RecordingRequest};
#[cfg(target_arch = "wasm32")]
use faultline_script::memory::heap;
use faultline_script::{Live, leads_to};
use js_sys::Date;
use wasm_bindgen::prelude::*;

use crate::{deadline, engine, install};

/// The number of events between two checks of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u64 = 4;

thread_local! {
    static LIVE: RefCell<Option<Live>> = const { RefCell::new(None) };
    /// The current request's deadline. It is not stored in the recording's clock, because later
    /// requests continue the same recording with deadlines of their own.
    static DEADLINE_MS: Cell<f64> = const { Cell::new(0.0) };
}

fn decode_request(encoded: &[u8]) -> Option<RecordingRequest> {
    match postcard::from_bytes(encoded) {
        Ok(EngineRequest::Record(request)) => Some(request).filter(Live::suits),
        _ => None,
    }
}

pub(crate) fn end() {
    LIVE.take();
}

/// The end time of an encoded request or [`position`]; none unless it can be recorded live.
#[wasm_bindgen]
pub fn live_until(encoded: &[u8]) -> Option<f64> {
    decode_request(encoded).map(|request| request.until as f64)
}

/// The live recording's position, if there is one: an encoded request for the part of the run that
/// has been recorded so far.
#[wasm_bindgen]
pub fn position() -> Option<Vec<u8>> {
    let position = LIVE.with_borrow(|live| live.as_ref()?.position().cloned())?;
    postcard::to_vec(&EngineRequest::Record(position)).ok()
}

/// Whether a request's run passes through a position, or would if it went on for longer.
#[wasm_bindgen]
pub fn passes_through(encoded: &[u8], position: &[u8]) -> bool {
    decode_request(encoded)
        .zip(decode_request(position))
        .is_some_and(|(mut request, position)| {
            request.until = u64::MAX;
            leads_to(&position, &request)
        })
}

/// Records for about `slice_ms`, continuing a request that has already taken `spent_ms`. Returns
/// the encoded reply, or `None` if the recording is not finished yet.
#[wasm_bindgen]
pub fn advance(encoded: &[u8], spent_ms: f64, slice_ms: f64) -> Option<Vec<u8>> {
    let reply = match decode_request(encoded) {
        Some(request) => EngineReply::Recorded(match slice(&request, spent_ms, slice_ms) {
            Ok(false) => return None,
            Ok(true) => Ok(LIVE.with_borrow(|live| live.as_ref().map(Live::recorded))?),
            Err(error) => Err(error),
        }),
        None => EngineReply::Unknown,
    };
    Some(postcard::to_vec(&reply).unwrap_or_default())
}

/// Records a request's run for about `slice_ms`, but only up to the virtual time `until`. Returns
/// whether there is no more to do.
#[wasm_bindgen]
pub fn approach(encoded: &[u8], until: f64, slice_ms: f64) -> bool {
    decode_request(encoded).is_none_or(|mut request| {
        request.until = until as u64;
        slice(&request, 0.0, slice_ms) != Ok(false)
    })
}

fn slice(request: &RecordingRequest, spent_ms: f64, slice_ms: f64) -> Result<bool, ProgramError> {
    let now = Date::now();
    DEADLINE_MS.set(deadline(request, now - spent_ms));
    let mut python = engine(request, &|_| {});
    python.limits.clock = Some(Rc::new(|| Date::now() > DEADLINE_MS.get()));
    let can_continue = |live: &Live| live.position().is_some_and(|here| leads_to(here, request));
    let Some(mut live) = LIVE.take().filter(can_continue) else {
        install(&request.system, &request.protocol);
        // Return straight after loading so that a checkpoint can be taken, since loading is most of
        // what a short run costs.
        LIVE.set(Some(Live::start(&python, request)?));
        return Ok(false);
    };
    loop {
        let is_complete = live.advance(&python, request, EVENTS_PER_CLOCK_CHECK)?;
        if is_complete || Date::now() >= now + slice_ms {
            LIVE.set(Some(live));
            return Ok(is_complete);
        }
    }
}

/// The first address that a snapshot of the engine's memory must hold.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen]
pub fn state_start() -> usize {
    heap::extent().start
}

/// The address after the last one that a snapshot of the engine's memory must hold.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen]
pub fn state_end() -> usize {
    heap::extent().end
}

/// Tells the allocator that a memory snapshot has been restored. It must be the first call after
/// that.
///
/// # Safety
/// `end` is that snapshot's [`state_end`].
#[cfg(target_arch = "wasm32")]
#[expect(unsafe_code, reason = "only the host knows what it has put back")]
#[wasm_bindgen]
pub unsafe fn restored(end: usize) {
    unsafe { heap::reclaim(end) };
}
