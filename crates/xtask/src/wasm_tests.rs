//! The wasm-bindgen tests: the page's components and the fingerprints, in a headless browser.

use std::ffi::OsString;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result};

use crate::context::Context;
use crate::setup::browser;
use crate::setup::tools::TEST_RUNNER;
use crate::setup::wasm::Toolchain;
use crate::{filters, process, site};

/// The test programs, as cargo's arguments.
pub const PROGRAMS: [&str; 4] = ["--test", "components", "--test", "platforms"];
/// How wasm-bindgen-test begins the name of each test that a module exports.
const EXPORT: &[u8] = b"__wbgt_";

/// `cargo test --target wasm32-unknown-unknown`, on what the development site has compiled.
pub fn cargo(context: &Context) -> Result<Command> {
    let mut test = site::cargo_with_tests(context, &Toolchain::new(context)?, "test")?;
    test.args(PROGRAMS);
    Ok(test)
}

/// Runs them all, or those whose names contain one of `only`.
pub fn run(context: &Context, only: &[String]) -> Result<()> {
    let with = |arguments: &[&str]| -> Result<Command> {
        let mut test = cargo(context)?;
        browser::wasm_tests(context, &mut test)?;
        test.arg("--no-fail-fast").arg("--").args(arguments);
        Ok(test)
    };
    if only.is_empty() {
        return process::run(&mut with(&[])?);
    }
    let listing = process::capture(&mut with(&["--list"])?)?;
    filters::ensure_all_match(only, &listing, "wasm-bindgen")?;
    // The runner takes a single filter.
    (only.iter()).try_for_each(|name| process::run(&mut with(&[name])?))
}

/// The runner that `.cargo/config.toml` names, so that nobody has to install the right version of
/// wasm-bindgen's by hand.
pub fn run_module(context: &Context, module: &Path, arguments: &[OsString]) -> Result<()> {
    let bytes = fs::read(module).with_context(|| format!("reading {}", module.display()))?;
    if !has_tests(&bytes) {
        println!("no wasm-bindgen tests");
        return Ok(());
    }
    // Stay in the folder that cargo chose, because the runner serves the files of its working
    // directory.
    let mut runner = process::command(TEST_RUNNER.provide(context)?, Path::new("."));
    browser::for_wasm_tests(context, &mut runner)?;
    process::run(runner.arg(module).args(arguments))
}

fn has_tests(module: &[u8]) -> bool {
    module.windows(EXPORT.len()).any(|bytes| bytes == EXPORT)
}

#[cfg(test)]
mod tests {
    use super::has_tests;

    #[test]
    fn only_a_module_that_exports_a_test_needs_a_browser() {
        assert!(has_tests(b"\0asm\x07__wbgt__components::dialog::opens\0"));
        assert!(!has_tests(b"\0asm\x07main\0__wbindgen_malloc"));
    }
}
