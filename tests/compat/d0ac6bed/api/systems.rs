// The public API of faultline_systems in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_runtime::Values;
use faultline_sim::Time;
use faultline_systems::FirstSweep;
use faultline_systems::theory::{Conditions, Prediction};
use std::fmt::Debug;

// faultline_systems

fn first_sweep_fields(it: &FirstSweep) {
    let FirstSweep { metric, against, by, .. } = it;
    has_type::<&'static str>(metric);
    has_type::<&'static str>(against);
    has_type::<&'static str>(by);
}
fn first_sweep_traits() where FirstSweep: Clone + Copy + Debug + Send + Sync {}
fn call_first_sweep(system: &str) -> Option<FirstSweep> { faultline_systems::first_sweep(system) }

// faultline_systems::theory

fn conditions_fields<'a>(it: &Conditions<'a>) {
    let Conditions { values, commands, until, .. } = it;
    has_type::<&'a Values>(values);
    has_type::<&'a [(u64, String)]>(commands);
    has_type::<Time>(until);
}
fn conditions_new<'a>(values: &'a Values, commands: &'a [(u64, String)], until: Time) -> Conditions<'a> { <Conditions<'a>>::new(values, commands, until) }
fn conditions_traits<'a>(it: Conditions<'a>) -> impl Clone + Copy + Debug + Send + Sync { it }
fn prediction_fields(it: &Prediction) {
    let Prediction { name, value, .. } = it;
    has_type::<&'static str>(name);
    has_type::<f64>(value);
}
fn prediction_traits() where Prediction: Clone + Copy + Debug + PartialEq + Send + Sync {}
fn call_predict(system: &str, metric: &str, conditions: &Conditions<'_>) -> Option<Prediction> { faultline_systems::theory::predict(system, metric, conditions) }

// Modules and re-exports

use faultline_systems::stdio as _;
use faultline_systems::stdio::json as _;
use faultline_systems::stdio::transcript as _;
reexports!(in_systems_commands, faultline_systems::commands = faultline_runtime::commands: ANSWER);
reexports!(in_systems_hosted, faultline_systems::hosted = faultline_programmable::hosted: Judge);
reexports!(in_systems_own_nodes, faultline_systems::own_nodes = faultline_programmable::own_nodes:
    NEEDS_SERVICES);
reexports!(in_systems_panels, faultline_systems::panels = faultline_runtime::panels: newest
    stretch);
reexports!(in_systems_service, faultline_systems::service = faultline_load::service:
    expected_latency service_time);
reexports!(in_systems_stdio, faultline_systems::stdio = faultline_programmable::stdio: Finding
    Progress Request Results Status Validity body info progress results);
reexports!(in_systems_stdio_json, faultline_systems::stdio::json = faultline_programmable::stdio::json:
    object read value);
reexports!(in_systems_stdio_transcript, faultline_systems::stdio::transcript = faultline_programmable::stdio::transcript:
    Output tape);
reexports!(in_systems_text, faultline_systems::text = faultline_runtime::text: capitalised counted);
