// The public API of faultline_linearizability in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_linearizability::{Action, Incremental, Model, Operation, Verdict};
use std::fmt::Debug;

// faultline_linearizability

fn call_check_borrowed(model: Model, history: &[&Operation], go_on: &mut dyn FnMut() -> bool) -> Verdict { faultline_linearizability::check_borrowed(model, history, go_on) }
fn incremental_type(it: &Incremental) {}
fn incremental_new(model: Model) -> Incremental { Incremental::new(model) }
fn incremental_begin(this: &mut Incremental, key: &str, action: &Action) -> usize { Incremental::begin(this, key, action) }
fn incremental_end(this: &mut Incremental, place: usize, action: &Action) { Incremental::end(this, place, action) }
fn incremental_abandon(this: &mut Incremental, place: usize) { Incremental::abandon(this, place) }
fn incremental_verdict(this: &Incremental) -> Verdict { Incremental::verdict(this) }
fn incremental_work(this: &Incremental) -> u64 { Incremental::work(this) }
fn incremental_size_bytes(this: &Incremental) -> usize { Incremental::size_bytes(this) }
fn incremental_traits() where Incremental: Clone + Debug + Send + Sync {}
