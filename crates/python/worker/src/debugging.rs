//! Entry points for the debugger in `static/debugger`, which exchanges JSON with them, and for
//! recording a failed run so that the stage can show it.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_run::{EngineReply, ProgramError, RecordingRequest};
use faultline_script::debugger::{Debugger, Moment, Subject, View};
use faultline_script::{Limits, Python};
use faultline_systems::registry;
use js_sys::{Date, Function};
use wasm_bindgen::prelude::*;

use crate::{NAME, TIME_MAX_MS, heartbeat_clock, install, live};

/// The time limit for tracing. It is longer than for recording, so that a run that the stage could
/// record in time can also be traced.
const TRACE_TIME_MAX_MS: f64 = 4.0 * TIME_MAX_MS;

thread_local! {
    static DEBUGGER: RefCell<Option<Debugger>> = const { RefCell::new(None) };
}

/// Records a run up to its program's error. The reply is an error if the stage cannot show that.
#[wasm_bindgen]
pub fn record_failed(request: &[u8], heartbeat: Function) -> Vec<u8> {
    live::end();
    let recorded = decode_request(request)
        .ok()
        .and_then(|request| python(heartbeat).record_until_error(&request));
    let reply = EngineReply::Recorded(recorded.ok_or_else(ProgramError::default));
    postcard::to_vec(&reply).unwrap_or_default()
}

/// Traces one pane of a run, and returns the debugger's view at the cursor.
///
/// # Errors
/// A request that this version cannot read.
#[wasm_bindgen]
pub fn debug_run(
    request: &[u8],
    pane: usize,
    cursor: &str,
    heartbeat: Function,
) -> Result<String, JsError> {
    let subject = Subject::Run(decode_request(request)?, pane);
    open(subject, serde_json::from_str(cursor)?, heartbeat)
}

/// Traces a hash function on one key, and returns the debugger's view.
///
/// # Errors
/// None in practice: an error of the program is part of the view.
#[wasm_bindgen]
pub fn debug_hash(code: String, key: String, heartbeat: Function) -> Result<String, JsError> {
    open(Subject::Hash { code, key }, Moment::default(), heartbeat)
}

/// Applies a user's action, given as JSON, and returns the debugger's new view.
///
/// # Errors
/// An action that this version cannot read, or one before the first trace.
#[wasm_bindgen]
pub fn debug_act(action: &str, heartbeat: Function) -> Result<String, JsError> {
    let action = serde_json::from_str(action)?;
    DEBUGGER.with_borrow_mut(|debugger| {
        let debugger = debugger.as_mut().ok_or_else(|| JsError::new("no trace"))?;
        view_to_json(&debugger.update(&python(heartbeat), action))
    })
}

fn open(subject: Subject, cursor: Moment, heartbeat: Function) -> Result<String, JsError> {
    let debugger = Debugger::open(&python(heartbeat), subject, cursor, DEBUGGER.take());
    let view = debugger.view();
    DEBUGGER.set(Some(debugger));
    view_to_json(&view)
}

fn view_to_json(view: &View) -> Result<String, JsError> {
    Ok(serde_json::to_string(view)?)
}

fn decode_request(request: &[u8]) -> Result<RecordingRequest, JsError> {
    let request: RecordingRequest = postcard::from_bytes(request)?;
    install(&request.system, &request.protocol);
    Ok(request)
}

fn python(heartbeat: Function) -> Python<'static> {
    let beat = heartbeat_clock(heartbeat);
    let end = Date::now() + TRACE_TIME_MAX_MS;
    Python {
        systems: registry(),
        name: NAME,
        limits: Limits {
            clock: Some(Rc::new(move || beat() || Date::now() > end)),
            ..Limits::default()
        },
        progress: &|_| {},
    }
}
