// The public API of faultline_run in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_run::outcome::{Number, SeedResult};
use faultline_runtime::EarlyEnd;

// faultline_run::outcome

fn call_early_end(numbers: &[(String, Number)]) -> Option<EarlyEnd> { faultline_run::outcome::early_end(numbers) }
fn call_is_metric(name: &str) -> bool { faultline_run::outcome::is_metric(name) }
fn seed_result_early_end(this: &SeedResult, pane: usize) -> Option<EarlyEnd> { SeedResult::early_end(this, pane) }
