// The public API of faultline_sim in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_sim::{Outbox, Process};

// faultline_sim

fn outbox_records_operations<'a, P: Process>(this: &Outbox<'a, P>) -> bool { <Outbox<'a, P>>::records_operations(this) }

// Modules and re-exports

reexports!(in_sim_property, faultline_sim::property = faultline_sim::property: LivenessState=Goal);
