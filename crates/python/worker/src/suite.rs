//! Runs an exercise's test suite for the Tests tab, which is JavaScript and so speaks JSON.

use faultline_curriculum::suite::{Options, Suite, Verdict};
use faultline_script::{Coverage, Limits, Python};
use faultline_suites::Testing;
use faultline_systems::registry;
use js_sys::Function;
use wasm_bindgen::prelude::*;

use crate::{NAME, heartbeat_clock, install};

/// Tests a program. `report` gets the results so far, before the first run and after every run.
/// Those of a pass also have `untested_lines`.
/// `heartbeat` is called while a program makes progress, so that slow is not taken for stuck.
///
/// # Errors
/// A suite that this version cannot read.
#[wasm_bindgen]
pub fn test(suite: &str, code: &str, report: &Function, heartbeat: Function) -> Result<(), String> {
    let suite: Suite = serde_json::from_str(suite).map_err(|why| why.to_string())?;
    install(&suite.system, &suite.protocol);
    let coverage = Coverage::start(&suite.protocol);
    let mut testing = Testing::new(suite, code, &Options::default())?;
    let python = Python {
        systems: registry(),
        name: NAME,
        limits: Limits {
            clock: Some(heartbeat_clock(heartbeat)),
            ..Limits::default()
        },
        progress: &|_| {},
    };
    loop {
        let results = testing.report();
        let mut json = serde_json::to_value(&results).map_err(|why| why.to_string())?;
        if results.verdict == Verdict::Passed {
            json["untested_lines"] = coverage.untested_lines().into();
        }
        let _ = report.call1(&JsValue::NULL, &json.to_string().into());
        if !testing.advance(&python) {
            return Ok(());
        }
    }
}
