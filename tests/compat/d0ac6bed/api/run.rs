// The public API of faultline_run in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_run::{ProgramError, TimedCommand};
use faultline_run::explore::{Exploration, Turbulence};
use faultline_run::format::storage::Version;
use faultline_run::format::sweep::{Line, Sweep};
use faultline_runtime::Lab;
use faultline_sim::{FaultKind, Time};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::ops::Range;

// faultline_run

fn program_error_engine_fault() { has_type::<&'static str>(&ProgramError::ENGINE_FAULT); }
fn program_error_is_engine_fault(this: &ProgramError) -> bool { ProgramError::is_engine_fault(this) }

// faultline_run::explore

fn exploration_is_idle(this: &Exploration) -> bool { Exploration::is_idle(this) }
fn turbulence_type(it: &Turbulence) {}
fn turbulence_new(kinds: Vec<FaultKind>, targets: Vec<String>, window: Range<Time>) -> Turbulence { Turbulence::new(kinds, targets, window) }
fn turbulence_targets(this: &Turbulence) -> &[String] { Turbulence::targets(this) }
fn turbulence_inject(this: &Turbulence, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Vec<TimedCommand>> { Turbulence::inject(this, lab, seed, events_max) }
fn turbulence_traits() where Turbulence: Clone + Debug + PartialEq + Send + Sync {}

// faultline_run::format::storage

fn version_fields(it: &Version) {
    let Version = it;
}

// faultline_run::format::sweep

fn line_fields(it: &Line) {
    let Line { title, pane, set, metric, colour } = it;
    has_type::<String>(title);
    has_type::<u8>(pane);
    has_type::<Vec<(String, String)>>(set);
    has_type::<Option<String>>(metric);
    has_type::<Option<u8>>(colour);
}
fn line_traits() where Line: DeserializeOwned + Send + Serialize + Sync {}
fn sweep_fields(it: &Sweep) {
    let Sweep { run, seeds, param, values, ticks, metric, lines, axes, scale, range, levels, selected, caption, hides_theory } = it;
    has_type::<faultline_run::format::v1::Run>(run);
    has_type::<u64>(seeds);
    has_type::<String>(param);
    has_type::<Vec<String>>(values);
    has_type::<Vec<String>>(ticks);
    has_type::<String>(metric);
    has_type::<Vec<Line>>(lines);
    has_type::<[(String, Option<String>, Option<bool>); 2]>(axes);
    has_type::<Option<f64>>(scale);
    has_type::<Option<(f64, f64)>>(range);
    has_type::<Vec<(String, f64)>>(levels);
    has_type::<Option<u32>>(selected);
    has_type::<String>(caption);
    has_type::<bool>(hides_theory);
}
fn sweep_traits() where Sweep: DeserializeOwned + Send + Serialize + Sync {}

// faultline_run::format::v0

fn run_traits<C>(it: faultline_run::format::v0::Run<C>) -> impl Send where C: Send { it }
fn run_traits_2<C>(it: faultline_run::format::v0::Run<C>) -> impl Sync where C: Sync { it }
fn run_traits_3<C>(it: faultline_run::format::v0::Run<C>) -> impl DeserializeOwned where C: DeserializeOwned { it }
