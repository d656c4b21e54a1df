//! Runs an exercise's test suite for the Tests tab, which is JavaScript and so speaks JSON.

use faultline_lesson::suite::{Options, Suite, Verdict};
use faultline_lesson::test_runner::{Results, Testing};
use faultline_script::{Coverage, Limits, Python};
use faultline_systems::registry;
use js_sys::Function;
use wasm_bindgen::prelude::*;

use crate::{NAME, heartbeat_clock, install};

/// Tests a program. `report` gets the [`Results`] so far, before the first run and after every run.
/// `heartbeat` is called while a program makes progress, so that a slow program is not mistaken for
/// a stuck one.
///
/// # Errors
/// A suite that this version cannot read.
#[wasm_bindgen]
pub fn test(suite: &str, code: &str, report: &Function, heartbeat: Function) -> Result<(), String> {
    let suite = load(suite)?;
    let coverage = Coverage::start(&suite.protocol);
    let mut testing = Testing::new(suite.clone(), code, &Options::default())?;
    let python = engine(heartbeat);
    loop {
        let so_far = testing.report();
        let untested = (so_far.verdict == Verdict::Passed).then(|| coverage.untested_lines());
        let results = Results::new(&suite, so_far, untested.unwrap_or_default());
        let json = serde_json::to_string(&results).map_err(|why| why.to_string())?;
        let _ = report.call1(&JsValue::NULL, &json.into());
        if !testing.advance(&python) {
            return Ok(());
        }
    }
}

/// Judges one run, an encoded `RecordingRequest`, by the scenario with this name. Returns `null` for
/// a pass, or else the most serious failure with its `evidence`.
///
/// # Errors
/// The case cannot be read, or is not a fair test of the program.
#[wasm_bindgen]
pub fn retest(
    suite: &str,
    scenario: &str,
    request: &[u8],
    heartbeat: Function,
) -> Result<String, String> {
    let request = postcard::from_bytes(request).map_err(|why| why.to_string())?;
    let failure =
        faultline_lesson::test_runner::retest(load(suite)?, scenario, &request, &engine(heartbeat))
            .map_err(|why| why.to_string())?;
    serde_json::to_string(&failure).map_err(|why| why.to_string())
}

fn load(suite: &str) -> Result<Suite, String> {
    let suite: Suite = serde_json::from_str(suite).map_err(|why| why.to_string())?;
    install(&suite.system, &suite.protocol);
    Ok(suite)
}

fn engine(heartbeat: Function) -> Python<'static> {
    Python {
        systems: registry(),
        name: NAME,
        limits: Limits {
            clock: Some(heartbeat_clock(heartbeat)),
            ..Limits::default()
        },
        progress: &|_| {},
    }
}
