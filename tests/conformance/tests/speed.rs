//! The kernel's workloads in WebAssembly, measured; `cargo xtask bench --wasm` reads the output.
#![cfg(target_arch = "wasm32")]

use faultline_sim::workloads::{NAMES, Options, SEED, run};
use wasm_bindgen_test::{console_log, wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// Rounds that are not measured, because the browser first runs unoptimised WebAssembly while it
/// optimises.
const WARM_UP_ROUNDS: usize = 3;

/// Rounds that are measured, as many as in `faultline bench --limit`.
const MEASURED_ROUNDS: usize = 7;

#[wasm_bindgen_test]
fn workloads() {
    let window = web_sys::window().expect("a page has a window");
    let performance = window.performance().expect("every browser has this clock");
    let mut clock = || performance.now() / 1e3;
    for trace in [false, true] {
        for name in NAMES {
            let options = Options {
                trace,
                limit: true,
                ..Options::default()
            };
            for round in 0..WARM_UP_ROUNDS + MEASURED_ROUNDS {
                let report = run(name, SEED, &options, &mut clock).expect("a workload's name");
                if round >= WARM_UP_ROUNDS {
                    let line = serde_json::to_string(&report).expect("a report is plain data");
                    console_log!("{line}");
                }
            }
        }
    }
}
