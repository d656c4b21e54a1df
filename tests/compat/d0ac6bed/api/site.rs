// The public API of faultline_site in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_site::{Files, Site, SiteAddress};
use faultline_site::live::Live;
use std::fmt::{Debug, Display};
use std::path::Path;
use std::process::{Command, ExitStatus};
use std::str::FromStr;
use std::time::Duration;

// faultline_site

fn constant_notices() { has_type::<&'static str>(&faultline_site::NOTICES); }
fn constant_source() { has_type::<&'static str>(&faultline_site::SOURCE); }
fn site_file<'this>(this: &'this Site, name: &str) -> Option<&'this [u8]> { Site::file(this, name) }
fn site_insert(this: &mut Site, name: &str, content: Vec<u8>) { Site::insert(this, name, content) }
fn site_replace_articles(this: &mut Site, files: Files) { Site::replace_articles(this, files) }
fn site_at(this: Site, address: Option<SiteAddress>) -> Site { Site::at(this, address) }
fn site_address_type(it: &SiteAddress) {}
fn site_address_as_str(this: &SiteAddress) -> &str { SiteAddress::as_str(this) }
fn site_address_traits() where SiteAddress: Clone + Debug + FromStr<Err = String> + Send + Sync {}

// faultline_site::live

fn live_plan(this: &Live, steps: &[&str]) { Live::plan(this, steps) }
fn live_withhold(this: &Live, step: &str, prefixes: &'static [&'static str]) { Live::withhold(this, step, prefixes) }
fn live_step<T, E: Display>(this: &Live, name: &str, work: impl FnOnce() -> Result<T, E>) -> Result<T, E> { Live::step::<T, E>(this, name, work) }
fn live_run(this: &Live, command: &mut Command) -> std::io::Result<ExitStatus> { Live::run(this, command) }
fn call_spoken(time: Duration) -> String { faultline_site::live::spoken(time) }

// faultline_site::output

fn call_prepare(folder: &Path) -> Result<(), String> { faultline_site::output::prepare(folder) }
