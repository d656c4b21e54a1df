// The public API of faultline_systems in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_sim::Span;
use faultline_systems::stdio::{Finding, Request, Results, Validity};

// faultline_systems::stdio

fn results_fields(it: &Results) {
    let Results { validity, reason, rule, finding, requests, stable_latencies, lost, is_available, .. } = it;
    has_type::<Validity>(validity);
    has_type::<String>(reason);
    has_type::<String>(rule);
    has_type::<Option<Finding>>(finding);
    has_type::<Vec<Request>>(requests);
    has_type::<Vec<Span>>(stable_latencies);
    has_type::<Vec<i64>>(lost);
    has_type::<bool>(is_available);
}

// Modules and re-exports

reexports!(in_systems, faultline_systems = faultline_runtime: EarlyEnd SharedVec);
reexports!(in_systems_code, faultline_systems::code = faultline_runtime::code: TapePlayer=Player);
reexports!(in_systems_lab, faultline_systems::lab = faultline_runtime: EarlyEnd);
reexports!(in_systems_text, faultline_systems::text = faultline_runtime::text: readable);
reexports!(in_systems_typed, faultline_systems::typed = faultline_runtime::typed: UNDECIDED);
