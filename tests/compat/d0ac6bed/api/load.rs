// The public API of faultline_load in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_runtime::Values;
use faultline_sim::Span;

// faultline_load::service

fn call_expected_latency(values: &Values) -> Option<Span> { faultline_load::service::expected_latency(values) }
fn call_service_time(values: &Values) -> Span { faultline_load::service::service_time(values) }
