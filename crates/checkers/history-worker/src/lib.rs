//! The history checker's WebAssembly entry point, which static/history/worker.js calls. It is a
//! separate module so that checking a history does not download the Python engine.

#![cfg(target_arch = "wasm32")]

use faultline_history::timeline::Timeline;
use faultline_history::{Initial, Options, Recording, Transactions, read};
use js_sys::{Date, Function};
use wasm_bindgen::prelude::*;

/// Reads a file and calls `on_read` with the timeline of the `chosen` history and the titles of all
/// its histories. Then checks that history for up to `budget_ms`, and returns the finding. Both
/// results are JSON.
///
/// # Errors
/// The file was refused. The error gives the line and the cause.
#[wasm_bindgen]
pub fn check(
    bytes: &[u8],
    chosen: usize,
    initial: Option<String>,
    budget_ms: f64,
    on_read: &Function,
) -> Result<String, JsValue> {
    let options = Options {
        kind: None,
        initial: initial.as_deref().map(Initial::from),
    };
    let recording = read(bytes, &options).map_err(|error| error.to_string())?;
    let show = |timeline: Timeline, titles: Vec<String>| {
        let json = serde_json::to_string(&(timeline, titles)).map_err(|error| error.to_string())?;
        on_read.call1(&JsValue::NULL, &json.into())?;
        let deadline = Date::now() + budget_ms;
        Ok::<_, JsValue>(move || Date::now() < deadline)
    };
    let finding = match recording {
        Recording::Operations(history) => {
            let mut should_continue = show(history.timeline(), Vec::new())?;
            history.finding(&history.check(&mut should_continue))
        }
        Recording::Transactions(histories) => {
            let titles = histories.iter().map(Transactions::title).collect();
            let history = histories.get(chosen).ok_or("there is no such history")?;
            let mut should_continue = show(history.timeline(), titles)?;
            history.finding(&history.check(&mut should_continue))
        }
    };
    Ok(serde_json::to_string(&finding).map_err(|error| error.to_string())?)
}
