// The public API of faultline_release in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_release::Source;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

// faultline_release

fn source_type(it: &Source) {}
fn source_complete(root: &Path) -> std::io::Result<Source> { Source::complete(root) }
fn source_of_page(root: &Path) -> std::io::Result<Source> { Source::of_page(root) }
fn source_files(this: &Source) -> &BTreeMap<String, Vec<u8>> { Source::files(this) }
fn source_write(this: &Source, folder: &Path) -> std::io::Result<()> { Source::write(this, folder) }
fn source_zip(this: &Source) -> std::io::Result<Vec<u8>> { Source::zip(this) }
fn source_is_in(this: &Source, zip: &[u8]) -> bool { Source::is_in(this, zip) }
fn source_traits() where Source: Eq + FromIterator<(String, Vec<u8>)> + PartialEq + Send + Sync {}
fn call_cache_folder() -> Option<PathBuf> { faultline_release::cache_folder() }

// faultline_release::executable

fn call_check_environment(program: &[u8]) -> Result<(), String> { faultline_release::executable::check_environment(program) }
fn call_check_glibc(program: &[u8]) -> Result<(), String> { faultline_release::executable::check_glibc(program) }

// faultline_release::node

fn call_check_version() -> Result<(), String> { faultline_release::node::check_version() }
