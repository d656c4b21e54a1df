// The public API of faultline_wasi in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_nodes::{Cluster, Mistake};
use faultline_wasi::Module;
use std::fmt::Debug;

// faultline_wasi

fn module_type(it: &Module) {}
fn module_bytes_max() { has_type::<usize>(&Module::BYTES_MAX); }
fn module_is_wasm(bytes: &[u8]) -> bool { Module::is_wasm(bytes) }
fn module_new(bytes: &[u8]) -> Result<Module, Mistake> { Module::new(bytes) }
fn module_hash(this: &Module) -> String { Module::hash(this) }
fn module_cluster(this: &Module, seed: u64, args: &[String]) -> impl Cluster + use<> { Module::cluster(this, seed, args) }
fn module_traits() where Module: Clone + Debug + Send + Sync {}
