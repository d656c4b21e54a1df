// The public API of faultline_declarations in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_declarations::{Checks, Problem};
use std::fmt::Debug;

// faultline_declarations

fn checks_fields(it: &Checks) {
    let Checks { liveness, checkers, .. } = it;
    has_type::<Vec<String>>(liveness);
    has_type::<Vec<String>>(checkers);
}
fn checks_traits() where Checks: Clone + Debug + Default + PartialEq + Send + Sync {}
fn call_checks(source: &str) -> Result<Checks, Problem> { faultline_declarations::checks(source) }
